#include "ui/cluster/planner/plan_apply.h"

#include "base/user_files.h"
#include "planner/plan_file.h"
#include "ui/cluster/planner/plan_text.h"
#include "ui/cluster/planner/plan_widgets.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/cluster/planner/planned_moves_table.h"
#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/page_parts.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct PlanApply {
    Q_DECLARE_TR_FUNCTIONS(ui::PlanApply)
};

base::Result<api::ClusterPlan> readPlanFile(const QString& path) {
    const auto text = base::read_text_file(path.toStdString(), api::max_plan_file_mib << 20);
    return text ? api::parse_plan_file(*text) : text.error();
}

void showFixedPlan(ClusterContext& cluster, FixedPlan plan) {
    PlannedChanges::of(cluster.bridge()).open(std::move(plan));
    cluster.go(u"home"_s);
}

/// Why the plan that a dialog has shown can no longer be applied, or an empty string.
QString outdatedPlanReason(const PlanPreviewer& previewer, const PlanPreview& shown) {
    if (noPlanReason(previewer).isEmpty() && !isPlanOutdated(shown, *previewer.preview())) return {};
    return PlanApply::tr("The cluster has changed. Review the plan again.");
}

void sendPlan(ClusterContext& cluster, DialogFrame& dialog, const api::ExecutePlan& command) {
    PlannedChanges& changes = PlannedChanges::of(cluster.bridge());
    const QPointer<DialogFrame> open(&dialog);
    const QPointer<QWidget> window(dialog.parentWidget());
    dialog.beginWork();
    changes.setApplying(true);

    // Closing the dialog does not stop a plan that has been sent. So it offers no Cancel, and is not the
    // context of the response.
    dialog.dismissButton()->setText(PlanApply::tr("Close"));
    const auto onResponse = [&cluster, &changes, open, window](Reply<> reply) {
        changes.setApplying(false);
        if (reply.failed()) {
            if (open && open->isVisible()) return open->showError(reply.error());
            return showMessageBox(window, PlanApply::tr("Plan failed"), reply.error());
        }

        if (open) open->finish();
        changes.clear();
        cluster.go(u"home"_s);
    };
    cluster.bridge().ask(command, &changes, onResponse);
}

void applyShownPlan(ClusterContext& cluster, DialogFrame& dialog, const PlanPreviewer& previewer,
                    const std::shared_ptr<const PlanPreview>& shown) {
    const api::ExecutePlan command{shown->plan, PlannedChanges::of(cluster.bridge()).limits()};

    // A production cluster can change while the user types its name.
    confirmJob(cluster, &dialog, command.impact(), [&cluster, &dialog, &previewer, shown, command] {
        const QString reason = outdatedPlanReason(previewer, *shown);
        if (!reason.isEmpty()) return dialog.showError(reason);
        sendPlan(cluster, dialog, command);
    });
}

DialogFrame* openApplyQuestion(ClusterContext& cluster, const PlanPreviewer& previewer, QWidget* window) {
    const std::shared_ptr<const PlanPreview> preview = previewer.preview();
    const api::PlanLimits& limits = PlannedChanges::of(cluster.bridge()).limits();

    auto* dialog =
        new DialogFrame(PlanApply::tr("Apply the planned changes to %1?").arg(cluster.name()), {}, window);
    dialog->addText(planStepsText(*preview));

    if (!preview->plan.moves.empty()) {
        auto* cost = new PlanCostView(dialog);
        cost->setPreview(preview.get(), limits);
        dialog->body().addWidget(cost);

        if (limits.throttle == 0) {
            dialog->addText(PlanApply::tr("Without a throttle, the copying can slow clients down."),
                            style::Tone::warning);
        }
        dialog->addText(PlanApply::tr("You can pause, cancel or revert the moves."), style::Tone::muted);
    }

    for (const auto loss : {&api::PlacementFigures::broker_loss, &api::PlacementFigures::az_loss}) {
        const QString risk = newRiskText(preview->figuresBefore.*loss, preview->figuresAfter.*loss);
        if (!risk.isEmpty()) dialog->addText(PlanApply::tr("New risk: %1").arg(risk), style::Tone::warning);
    }

    dialog->addRule([&previewer, preview] { return outdatedPlanReason(previewer, *preview); });
    QObject::connect(&previewer, &PlanPreviewer::changed, dialog, &DialogFrame::validate);

    const auto kind = preview->plan.removed_brokers.empty() ? DialogFrame::primary : DialogFrame::danger;
    const auto apply = [&cluster, &previewer, dialog, preview] {
        applyShownPlan(cluster, *dialog, previewer, preview);
    };
    withName(dialog, "confirmPlan")->openWithAction(cluster, PlanApply::tr("Apply"), apply, kind);
    return dialog;
}

} // namespace

QString noPlanReason(const PlanPreviewer& previewer) {
    if (previewer.draft().size() == 0) return PlanApply::tr("No changes are planned.");
    if (!previewer.canPlan()) return PlanApply::tr("The cluster has not reported its topics.");
    if (!previewer.isCurrent()) return PlanApply::tr("Planning…");
    if (previewer.preview()->refusal) return PlanApply::tr("A change is refused.");
    return previewer.preview()->plan.empty() ? PlanApply::tr("Nothing would change.") : QString();
}

QString planStartDisabledReason(const ClusterContext& cluster) {
    if (const QString reason = reassignDisabledReason(cluster); !reason.isEmpty()) return reason;

    const PlannedChanges* changes = PlannedChanges::find(cluster.bridge());
    return changes ? changes->busyReason() : QString();
}

QString applyDisabledReason(const ClusterContext& cluster) {
    if (const QString reason = planStartDisabledReason(cluster); !reason.isEmpty()) return reason;

    const PlannedChanges* changes = PlannedChanges::find(cluster.bridge());
    return changes ? noPlanReason(changes->previewer()) : PlanApply::tr("No changes are planned.");
}

void promptApplyPlan(ClusterContext& cluster, QWidget* window) {
    if (applyDisabledReason(cluster).isEmpty())
        openApplyQuestion(cluster, PlannedChanges::of(cluster.bridge()).previewer(), window);
}

void showPlannedMoves(ClusterContext& cluster, QWidget* window) {
    const PlannedChanges& changes = PlannedChanges::of(cluster.bridge());
    auto* dialog = new DialogFrame(
        PlanApply::tr("Planned moves"),
        PlanApply::tr("The numbers are broker IDs. The first replica is the preferred leader."), window);

    auto* table = new PlannedMovesTable(dialog);
    table->setPreview(changes.preview());
    QObject::connect(&changes, &PlannedChanges::changed, table,
                     [table, &changes] { table->setPreview(changes.preview()); });

    dialog->body().addWidget(table, 1);
    dialog->resizeInCharacters(120, 32);
    openDialog(cluster, withName(dialog, "plannedMovesDialog"));
}

void promptSavePlan(ClusterContext& cluster, QWidget* window) {
    const PlannedChanges& changes = PlannedChanges::of(cluster.bridge());
    if (!noPlanReason(changes.previewer()).isEmpty()) return;

    saveAs(window, u"plan.json"_s, QByteArray::fromStdString(api::plan_file_text(changes.preview()->plan)));
}

void promptOpenPlan(ClusterContext& cluster, QWidget* window) {
    const QStringList filters{PlanApply::tr("Plan files (*.json)"), PlanApply::tr("All files (*)")};
    promptOpenPath(window, PlanApply::tr("Open a plan file"), filters,
                   [open = QPointer(&cluster), window](const QString& path) {
                       if (open) openPlanFile(*open, path, window);
                   });
}

void openPlanFile(ClusterContext& cluster, const QString& path, QWidget* window) {
    const QString name = QFileInfo(path).fileName();
    const auto onRead = [open = QPointer(&cluster), name,
                         window](const base::Result<api::ClusterPlan>& plan) {
        if (!plan)
            return showMessageBox(window, PlanApply::tr("Cannot open %1").arg(name), qt(plan.error().detail));
        if (open) showFixedPlan(*open, {FixedPlan::Origin::file, name, *plan});
    };

    runInPool([path] { return readPlanFile(path); }, window, onRead);
}

void showRevertPlan(ClusterContext& cluster, const api::ClusterPlan& plan) {
    showFixedPlan(cluster, {FixedPlan::Origin::revert, {}, plan});
}

void planRevert(ClusterContext& cluster, QWidget* window) {
    cluster.bridge().ask(
        api::GetRevertPlan{}, window, [&cluster, window](Reply<api::RevertPlanResponse> reply) {
            if (reply.failed()) {
                return showMessageBox(window, PlanApply::tr("Cannot revert the plan"), reply.error());
            }

            if (reply) showRevertPlan(cluster, reply->plan);
        });
}

QString unfinishedPlansText(const std::vector<ClusterContext*>& clusters) {
    QStringList paragraphs;
    for (const ClusterContext* cluster : clusters) {
        if (const PlannedChanges* changes = PlannedChanges::find(cluster->bridge());
            changes && !changes->isEmpty()) {
            const int count = static_cast<int>(changes->draft().size());
            paragraphs << PlanApply::tr("Closing %1 discards %n planned change(s) that you have not applied.",
                                        nullptr, count)
                              .arg(cluster->name());
        }

        // A local cluster runs its plan itself, and continues it after a restart.
        const std::optional<api::PlanProgress>& plan = cluster->bridge().cluster().plan;
        const bool isUnderway =
            plan && !api::has_ended(plan->state) && plan->state != api::PlanState::interrupted;
        if (cluster->isExternal() && isUnderway) {
            paragraphs << PlanApply::tr(
                              "The plan of %1 has not ended. If this window runs it, closing interrupts it: "
                              "no further move starts until you connect again and resume it. Its "
                              "replication throttle stays set.")
                              .arg(cluster->name());
        }
    }
    return paragraphs.join(u"\n\n"_s);
}

void confirmLeavingPlans(const std::vector<ClusterContext*>& clusters, QWidget* window,
                         std::function<void()> then) {
    const QString text = unfinishedPlansText(clusters);
    if (text.isEmpty()) return then();

    auto* dialog = new DialogFrame(PlanApply::tr("Close with an unfinished plan?"), {}, window);
    dialog->addText(text);
    dialog->setSubmit(PlanApply::tr("Close anyway"), [dialog] { dialog->accept(); }, DialogFrame::danger);

    QObject::connect(dialog, &QDialog::accepted, window, std::move(then));
    withName(dialog, "leavePlans")->openStandalone();
}

} // namespace ui
