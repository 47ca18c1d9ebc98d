#include "ui/core/panes/confirm_deletion.h"

#include "api/change_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/style/format.h"

#include <QApplication>
#include <utility>

namespace ui {

namespace {

struct ConfirmDeletion {

    Q_DECLARE_TR_FUNCTIONS(ui::ConfirmDeletion)
};

/// Several resources are confirmed with the cluster's name.
void requireProductionName(DialogFrame& dialog, const QString& clusterName, const api::Impact& impact) {
    const std::vector<std::string> names = api::names_to_confirm(impact, clusterName.toStdString());
    const QString name = names.size() == 1 ? qt(names.front()) : clusterName;
    dialog.requireTypedName(
        name,
        ConfirmDeletion::tr("%1 is a production cluster. Type “%2” to confirm:").arg(clusterName, name));
}

DialogFrame* makeProductionDialog(const QString& clusterName, const api::Impact& impact, QWidget* window) {
    const QString title = ConfirmDeletion::tr("Change the production cluster %1?").arg(clusterName);
    auto* dialog = withName(new DialogFrame(title, {}, window), "confirmDeletion");

    const api::Text risk = api::impact_text(impact);
    const bool needsWarning = api::is_irreversible(impact) && !risk.english().contains("undone");
    dialog->addText(
        translated(needsWarning ? api::Text::join({risk, api::Text("This cannot be undone.")}) : risk));

    dialog->setSubmit(ConfirmDeletion::tr("Confirm"), [dialog] { dialog->accept(); }, DialogFrame::danger);
    requireProductionName(*dialog, clusterName, impact);
    return dialog;
}

/// Returns the nearest window of `context` that is still open, or else the one that the user works in.
QWidget* windowForPrompt(QObject* context) {
    for (QObject* it = context; it; it = it->parent()) {
        if (const auto* widget = qobject_cast<QWidget*>(it); widget && widget->window()->isVisible())
            return widget->window();
    }
    return QApplication::activeModalWidget() ? QApplication::activeModalWidget()
                                             : QApplication::activeWindow();
}

} // namespace

void confirmDeletion(ClusterContext& cluster, QWidget* owner, const Deletion& deletion,
                     std::function<void()> then) {
    auto* dialog =
        withName(new DialogFrame(deletion.title, deletion.consequences, owner->window()), "confirmDeletion");
    const bool isTyped = cluster.isProduction();
    const auto confirmed = [&cluster, dialog, isTyped, then = std::move(then)] {
        dialog->accept();
        isTyped ? cluster.bridge().runConfirmed(then) : then();
    };
    dialog->setSubmit(deletion.actionText, confirmed, DialogFrame::danger);
    if (isTyped) requireProductionName(*dialog, cluster.name(), {.names = {deletion.name.toStdString()}});

    QObject::connect(owner, &QObject::destroyed, dialog, &QDialog::reject);
    openDialog(cluster, dialog);
}

void confirmJob(ClusterContext& cluster, QWidget* owner, const api::Impact& impact,
                std::function<void()> then) {
    if (!cluster.bridge().needsConfirmation(impact)) return then();

    DialogFrame* dialog = makeProductionDialog(cluster.name(), impact, owner->window());
    QObject::connect(dialog, &QDialog::accepted, owner,
                     [&cluster, then = std::move(then)] { cluster.bridge().runConfirmed(then); });
    QObject::connect(owner, &QObject::destroyed, dialog, &QDialog::reject);
    openDialog(cluster, dialog);
}

QDialog* promptProductionChange(const QString& clusterName, const api::Impact& impact, QWidget* window) {
    DialogFrame* dialog = makeProductionDialog(clusterName, impact, window);
    dialog->openStandalone();
    return dialog;
}

void installConfirmationPrompt(ClusterContext& cluster) {
    const auto prompt = [&cluster](const api::Impact& impact, QObject* context,
                                   const std::function<void(bool)>& reply) {
        DialogFrame* dialog = makeProductionDialog(cluster.name(), impact, windowForPrompt(context));
        QObject::connect(dialog, &QDialog::finished, &cluster,
                         [reply](int result) { reply(result == QDialog::Accepted); });
        openDialog(cluster, dialog);
    };
    cluster.bridge().setConfirmationPrompt(prompt);
}

} // namespace ui
