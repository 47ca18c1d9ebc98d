#include "ui/core/panes/confirm_deletion.h"

#include "ui/core/panes/dialogs.h"
#include "ui/core/style/theme.h"

#include <QCoreApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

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

QLineEdit* addTypedNameField(QVBoxLayout& column, const QString& cluster, const QString& name) {
    auto* prompt = new QLabel(
        ConfirmDeletion::tr("%1 is a production cluster. Type “%2” to confirm:").arg(cluster, name));
    prompt->setWordWrap(true);
    style::styleLabel(prompt, style::Text::strong, style::Tone::bad);
    auto* field = new QLineEdit;
    field->setObjectName(u"typedName"_s);
    field->setAccessibleName(prompt->text());
    column.addWidget(prompt);
    column.addWidget(field);
    return field;
}

} // namespace

void confirmDeletion(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                     std::function<void()> then) {
    auto* dialog = new QDialog(owner->window());
    dialog->setObjectName(u"confirmDeletion"_s);
    QVBoxLayout* column = beginDialog(dialog, deletion.title, deletion.consequences);
    const QString name = nameToType(cluster, deletion.name);
    QLineEdit* field = cluster.isProduction() ? addTypedNameField(*column, cluster.name(), name) : nullptr;
    // The names come from the cluster, so they must not be taken for markup.
    for (QLabel* label : dialog->findChildren<QLabel*>()) label->setTextFormat(Qt::PlainText);
    QPushButton* button =
        endDialog(dialog, deletion.actionText, "danger"_L1, [dialog, then = std::move(then)] {
            dialog->accept();
            then();
        });
    if (field) {
        const auto check = [button, field, name] { button->setEnabled(field->text() == name); };
        QObject::connect(field, &QLineEdit::textChanged, button, check);
        check();
        button->setDefault(true);
        field->setFocus();
    }
    QObject::connect(owner, &QObject::destroyed, dialog, &QDialog::reject);
    openDialog(cluster, dialog);
}

void confirmDeletionInProduction(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                                 std::function<void()> then) {
    if (!cluster.isProduction()) return then();
    confirmDeletion(cluster, owner, deletion, std::move(then));
}

} // namespace ui
