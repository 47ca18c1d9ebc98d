#include "ui/core/panes/confirm_deletion.h"

#include "ui/core/panes/dialog_frame.h"
#include "ui/core/style/format.h"

#include <QApplication>
#include <utility>

namespace ui {

namespace {

struct ConfirmDeletion {
    /// The translated form of api::impact_text().
    static QString impactText(const api::Impact& impact);
    static QString countedText(const api::Impact& impact);

    Q_DECLARE_TR_FUNCTIONS(ui::ConfirmDeletion)
};

QString ConfirmDeletion::impactText(const api::Impact& impact) {
    if (impact.risk == api::Risk::reassign_partitions && impact.count == 0)
        return tr("This continues the plan. Replicas that are not in its new assignments are deleted.");
    if (impact.risk == api::Risk::unclean_election && impact.count == 0)
        return tr("This runs an unclean election in every offline partition, which can lose records.");
    if (impact.risk == api::Risk::write_records && impact.count == 0) {
        return tr("This writes all records of the input, which can replace or delete the values of "
                  "existing keys.");
    }
    return countedText(impact);
}

QString ConfirmDeletion::countedText(const api::Impact& impact) {
    const int count = static_cast<int>(impact.count);

    switch (impact.risk) {
    case api::Risk::unspecified:
        break;
    case api::Risk::create_internal_topics:
        return tr("This creates %Ln internal topic(s). Kafka or a service may then keep its state there, "
                  "with these settings.",
                  nullptr, count);
    case api::Risk::delete_topics:
        return tr("This deletes %Ln topic(s) with all records.", nullptr, count);
    case api::Risk::truncate_partitions:
        return tr("This deletes records of %Ln partition(s).", nullptr, count);
    case api::Risk::add_partitions:
        return tr("This grows the topic to %Ln partition(s). Keys move to other partitions, and it cannot be "
                  "undone.",
                  nullptr, count);
    case api::Risk::reassign_partitions:
        return tr("This reassigns %Ln partition(s). Replicas that are not in the new assignment are deleted.",
                  nullptr, count);
    case api::Risk::unclean_election:
        return tr("This runs an unclean election in %Ln partition(s), which can lose records.", nullptr,
                  count);
    case api::Risk::alter_configs:
        return tr("This changes %Ln config(s), which can delete records or make clients fail.", nullptr,
                  count);
    case api::Risk::delete_groups:
        return tr("This deletes %Ln group(s) with all committed offsets.", nullptr, count);
    case api::Risk::delete_offsets:
        return tr(
            "This deletes the committed offsets in %Ln topic(s), so the group can skip or repeat records.",
            nullptr, count);
    case api::Risk::reset_offsets:
        return tr("This replaces %Ln committed offset(s), so the group can skip or repeat records.", nullptr,
                  count);
    case api::Risk::join_groups:
        return tr("This joins %Ln group(s) and commits offsets, so the other members miss those records.",
                  nullptr, count);
    case api::Risk::write_records:
        return tr("This writes %Ln record(s), which can replace or delete the values of existing keys.",
                  nullptr, count);
    case api::Risk::start_generators:
        return tr("This starts %Ln load generator(s). Consumers of the topic receive the generated records.",
                  nullptr, count);
    case api::Risk::abort_transactions:
        return tr("This aborts %Ln transaction(s), whose records are discarded.", nullptr, count);
    case api::Risk::add_acls:
        return tr("This adds %Ln ACL(s). A DENY, or the first ACL of a resource, can lock clients out.",
                  nullptr, count);
    case api::Risk::remove_acls:
        return tr("This removes %Ln ACL(s), which can lock clients out or admit others.", nullptr, count);
    case api::Risk::alter_quotas:
        return tr("This changes %Ln quota(s), which can stall clients or overload the brokers.", nullptr,
                  count);
    case api::Risk::alter_users:
        return tr("This changes the credentials of %Ln user(s). Any earlier password stops working.", nullptr,
                  count);
    case api::Risk::delete_users:
        return tr("This deletes %Ln user(s), whose clients can no longer log in.", nullptr, count);
    case api::Risk::delete_schemas:
        return tr("This deletes schemas of %Ln subject(s). Records that use them can become unreadable.",
                  nullptr, count);
    case api::Risk::alter_registry_settings:
        return tr(
            "This changes %Ln registry setting(s), which can block producers or admit incompatible schemas.",
            nullptr, count);
    case api::Risk::alter_connectors:
        return tr("This changes or deletes %Ln connector(s), so records can be skipped or repeated.", nullptr,
                  count);
    case api::Risk::run_statements:
        return tr("This runs %Ln SQL statement(s) that cannot be undone.", nullptr, count);
    case api::Risk::apply_changes:
        return tr("This applies %Ln change(s) that can delete data or lock clients out.", nullptr, count);
    case api::Risk::copy_subjects:
        return tr("This copies %Ln subject(s) into the schema registry.", nullptr, count);
    case api::Risk::copy_topics:
        return tr("This copies %Ln topic(s) into the cluster, with any selected offsets, ACLs and schemas.",
                  nullptr, count);
    }
    return tr("This can delete data or lock clients out.");
}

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
    dialog->addText(ConfirmDeletion::impactText(impact));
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
