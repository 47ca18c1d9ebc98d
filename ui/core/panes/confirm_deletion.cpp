#include "ui/core/panes/confirm_deletion.h"

#include "ui/core/panes/dialog_frame.h"

#include <QCoreApplication>
#include <algorithm>
#include <utility>

namespace ui {

namespace {

struct ConfirmDeletion {
    Q_DECLARE_TR_FUNCTIONS(ui::ConfirmDeletion)
};

/// Kafka allows an empty group ID, which would confirm itself, and names that cannot be typed.
QString nameToType(const ClusterContext& cluster, const QString& name) {
    const bool isTypeable = !name.trimmed().isEmpty() && std::ranges::none_of(name, [](QChar character) {
        return character.category() == QChar::Other_Control;
    });
    return isTypeable ? name : cluster.name();
}

} // namespace

void confirmDeletion(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                     std::function<void()> then) {
    auto* dialog =
        withName(new DialogFrame(deletion.title, deletion.consequences, owner->window()), "confirmDeletion");
    const auto confirmed = [dialog, then = std::move(then)] {
        dialog->accept();
        then();
    };
    dialog->setSubmit(deletion.actionText, confirmed, DialogFrame::danger);
    if (const QString name = nameToType(cluster, deletion.name); cluster.isProduction())
        dialog->requireTypedName(name,
                                 ConfirmDeletion::tr("%1 is a production cluster. Type “%2” to confirm:")
                                     .arg(cluster.name(), name));
    QObject::connect(owner, &QObject::destroyed, dialog, &QDialog::reject);
    openDialog(cluster, dialog);
}

void confirmDeletionInProduction(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                                 std::function<void()> then) {
    if (!cluster.isProduction()) return then();
    confirmDeletion(cluster, owner, deletion, std::move(then));
}

} // namespace ui
