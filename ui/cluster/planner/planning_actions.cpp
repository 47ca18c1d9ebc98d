#include "ui/cluster/planner/planning_actions.h"

#include "ui/cluster/planner/ongoing_moves.h"
#include "ui/cluster/planner/plan_apply.h"
#include "ui/cluster/planner/plan_control.h"
#include "ui/cluster/planner/plan_goal_dialog.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/cluster/planner/planning_dialogs.h"
#include "ui/core/changes/undo.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/page_parts.h"

#include <QBoxLayout>
#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct PlanningActions {
    using Reason = std::function<QString(const ClusterContext&)>;
    using Run = std::function<void(ClusterContext&, QWidget*)>;

    ActionInfo& add(const QString& id, const QString& title, Reason reason, Run run);
    /// For an action that adds or removes a broker.
    ActionInfo& addLocal(const QString& id, const QString& title, Reason reason, Run run);
    static Run planning(api::PlacementChange change);

    void addForBrokers(const std::vector<std::int32_t>& brokers);
    void addForAz(const std::string& az);
    void addForTopics(const std::vector<std::string>& topics);
    void addMakeLeader(const PlannedChanges& changes, const api::PartitionKey& key, std::int32_t broker);
    void addCancelMove(const ClusterContext& cluster, const api::PartitionKey& key);
    void addGoals();
    void addForDraft(const PlannedChanges& changes);

    std::vector<ActionInfo> actions;

    Q_DECLARE_TR_FUNCTIONS(ui::PlanningActions)
};

/// Returns true if `reason` is empty, and otherwise shows it.
bool isPlanningAllowed(const QString& reason, QWidget* window) {
    if (!reason.isEmpty()) showMessageBox(window, PlanningActions::tr("Cannot plan this change"), reason);
    return reason.isEmpty();
}

QString replaceBrokerDisabledReason(const ClusterContext& cluster) {
    if (!cluster.bridge().cluster().created_by_msk) return membershipDisabledReason(cluster);
    return PlanningActions::tr(
        "This cluster was created through the MSK API, which cannot move a broker to another AZ.");
}

/// Why one of the brokers cannot be drained, removed or replaced, or an empty string.
QString plannedBrokerReason(const ClusterContext& cluster, const std::vector<std::int32_t>& brokers) {
    const PlannedChanges* changes = PlannedChanges::find(cluster.bridge());
    const auto preview = changes ? changes->preview() : nullptr;
    if (!preview) return {};

    for (const std::int32_t id : brokers) {
        if (!preview->before.find_broker(id))
            return PlanningActions::tr("Broker %1 is only planned. Undo that change instead.").arg(id);
        if (std::ranges::count(preview->plan.removed_brokers, id) > 0)
            return PlanningActions::tr("The removal of broker %1 is already planned.").arg(id);
    }
    return {};
}

/// The path of the canvas that shows the change's topic, if it has only one.
QStringList canvasPathOf(const api::PlacementChange& change) {
    const auto pathOf = [](const auto& it) -> QStringList {
        if constexpr (requires { it.key; }) {
            return {u"topic"_s, qt(it.key.topic), QString::number(it.key.partition)};
        } else if constexpr (requires { it.topics; }) {
            if (it.topics.size() == 1) return {u"topic"_s, qt(it.topics.front())};
        }
        return {};
    };
    return std::visit(pathOf, change);
}

void promptPlanGoal(ClusterContext& cluster, QWidget* window, PlanGoalDialog::Goal goal,
                    const std::vector<std::string>& topics) {
    if (isPlanningAllowed(planningDisabledReason(cluster), window))
        openDialog(cluster, new PlanGoalDialog(cluster, goal, topics, window));
}

/// Preselects the topic of the current page.
void promptReplicaChange(ReplicaChangeDialog::Goal goal, ClusterContext& cluster, QWidget* window) {
    const Location& place = cluster.navigator().current();
    QString topic = place.page == "topic"_L1 ? place.path.value(0) : QString();
    if (topic.isEmpty() && place.path.value(0) == "topic"_L1) topic = place.path.value(1);

    openDialog(cluster, new ReplicaChangeDialog(cluster, goal, {topic.toStdString(), 0}, {}, window));
}

void promptReplaceBroker(std::optional<std::int32_t> broker, ClusterContext& cluster, QWidget* window) {
    openDialog(cluster, new ReplaceBrokerDialog(cluster, broker, window));
}

ActionInfo& PlanningActions::add(const QString& id, const QString& title, Reason reason, Run run) {
    return actions.emplace_back(ActionInfo{
        .id = id,
        .title = title,
        .shortTitle = title,
        .disabledReason = [reason =
                               std::move(reason)](const ClusterContext* cluster) { return reason(*cluster); },
        .run = [run = std::move(run)](ClusterContext* cluster, QWidget* window) { run(*cluster, window); }});
}

ActionInfo& PlanningActions::addLocal(const QString& id, const QString& title, Reason reason, Run run) {
    ActionInfo& action = add(id, title, std::move(reason), std::move(run));
    action.offeredFor = OfferedFor::local;
    return action;
}

PlanningActions::Run PlanningActions::planning(api::PlacementChange change) {
    return [change = std::move(change)](ClusterContext& cluster, QWidget* window) {
        planChange(cluster, change, window);
    };
}

void PlanningActions::addForBrokers(const std::vector<std::int32_t>& brokers) {
    const int count = static_cast<int>(brokers.size());
    const bool isSingle = count == 1;
    const QString names = brokerList(brokers);
    const QString id = isSingle ? names : u"selected"_s;

    const auto unless = [brokers](const Reason& general) {
        return [brokers, general](const ClusterContext& cluster) {
            const QString reason = general(cluster);
            return reason.isEmpty() ? plannedBrokerReason(cluster, brokers) : reason;
        };
    };

    const QString drain = isSingle ? tr("Drain broker %1") : tr("Drain brokers %1");
    add(u"broker.drain."_s + id, drain.arg(names), unless(planningDisabledReason),
        planning(api::change::Drain{brokers, {}, false}));
    actions.back().shortTitle = isSingle ? tr("Drain") : tr("Drain %n broker(s)", nullptr, count);

    const QString remove = isSingle ? tr("Drain and remove broker %1") : tr("Drain and remove brokers %1");
    addLocal(u"broker.remove."_s + id, remove.arg(names), unless(membershipDisabledReason),
             planning(api::change::Drain{brokers, {}, true}));
    actions.back().shortTitle =
        isSingle ? tr("Drain and remove") : tr("Drain and remove %n broker(s)", nullptr, count);
    if (!isSingle) return;

    addLocal(u"broker.replace."_s + id, tr("Move broker %1 to another AZ…").arg(names),
             unless(replaceBrokerDisabledReason), std::bind_front(promptReplaceBroker, brokers.front()));
    actions.back().shortTitle = tr("Move to another AZ…");
}

void PlanningActions::addForAz(const std::string& az) {
    addLocal(u"broker.add."_s + qt(az), tr("Add a broker to AZ %1").arg(qt(az)), membershipDisabledReason,
             planning(api::change::AddBrokers{{az}}));
    actions.back().shortTitle = tr("Add a broker");
}

void PlanningActions::addForTopics(const std::vector<std::string>& topics) {
    add(u"plan.balance"_s, topics.size() == 1 ? tr("Balance the topic…") : tr("Balance topics…"),
        planningDisabledReason,
        [topics](ClusterContext& cluster, QWidget* window) { promptBalance(cluster, window, topics); });
    add(u"plan.replicationFactor"_s, tr("Change the replication factor…"), planningDisabledReason,
        [topics](ClusterContext& cluster, QWidget* window) {
            promptReplicationFactor(cluster, window, topics);
        });
}

void PlanningActions::addMakeLeader(const PlannedChanges& changes, const api::PartitionKey& key,
                                    std::int32_t broker) {
    const auto reason = [&changes, key, broker](const ClusterContext& cluster) {
        return cluster.isRunning() ? changes.leaderDisabledReason(key, broker) : notRunningReason(cluster);
    };

    add(u"replica.lead.%1"_s.arg(broker), tr("Make broker %1 the leader").arg(broker), reason,
        planning(api::change::MakeLeader{key, broker}));
}

void PlanningActions::addCancelMove(const ClusterContext& cluster, const api::PartitionKey& key) {
    const auto row = cluster.bridge().partitions().find(key);
    if (row == cluster.bridge().partitions().end() || !api::is_moving(row->second)) return;

    add(u"replica.cancelMove"_s, tr("Cancel the move…"), reassignDisabledReason,
        [key](ClusterContext& of, QWidget* window) { promptCancelMoves(of, {key}, window); });
}

void PlanningActions::addGoals() {
    using Goal = ReplicaChangeDialog::Goal;

    addForTopics({});
    actions.front().keywords =
        u"reassign partitions, reassignment, move replicas, rebalance partitions, throttle"_s;
    add(u"plan.moveReplica"_s, tr("Move a replica…"), planningDisabledReason,
        std::bind_front(promptReplicaChange, Goal::move));
    add(u"plan.makeLeader"_s, tr("Make a replica the leader…"), planningDisabledReason,
        std::bind_front(promptReplicaChange, Goal::makeLeader));

    addLocal(u"broker.addSeveral"_s, tr("Add brokers…"), membershipDisabledReason,
             [](ClusterContext& cluster, QWidget* window) { promptAddBrokers(cluster, window); });
    actions.back().keywords = u"scale out, grow, add AZ, new AZ, UpdateBrokerCount"_s;

    add(u"plan.drain"_s, tr("Drain brokers…"), planningDisabledReason,
        [](ClusterContext& cluster, QWidget* window) {
            promptPlanGoal(cluster, window, PlanGoalDialog::Goal::drain, {});
        });
    actions.back().keywords = u"remove brokers, scale in, shrink, decommission"_s;

    addLocal(u"broker.replace"_s, tr("Move a broker to another AZ…"), replaceBrokerDisabledReason,
             std::bind_front(promptReplaceBroker, std::nullopt));
    add(u"plan.open"_s, tr("Open a plan file…"), planningDisabledReason, promptOpenPlan);
    add(u"plan.moves"_s, tr("Show moves in progress"), notRunningReason,
        [](ClusterContext& cluster, QWidget* window) { showOngoingMoves(cluster, window); });
}

void PlanningActions::addForDraft(const PlannedChanges& changes) {
    const auto addEdit = [&](const QString& id, const QString& title, void (PlannedChanges::*edit)()) {
        add(
            id, title, [reason = changes.replayReason()](const ClusterContext&) { return reason; },
            [edit](ClusterContext& cluster, QWidget*) {
                (PlannedChanges::of(cluster.bridge()).*edit)();
                cluster.go(u"home"_s);
            });
    };

    if (changes.canUndo()) addEdit(u"plan.undo"_s, tr("Undo the planned change"), &PlannedChanges::undo);
    if (changes.canRedo()) addEdit(u"plan.redo"_s, tr("Redo the planned change"), &PlannedChanges::redo);
    if (changes.isEmpty()) return;

    addEdit(u"plan.discard"_s, tr("Discard planned changes"), &PlannedChanges::discard);
    add(
        u"plan.save"_s, tr("Save planned changes as JSON…"),
        [reason = noPlanReason(changes.previewer())](const ClusterContext&) { return reason; },
        promptSavePlan);
    add(u"plan.apply"_s, tr("Apply planned changes…"), applyDisabledReason, promptApplyPlan);
}

std::vector<ActionInfo> inPlanningSubmenu(std::vector<ActionInfo> actions, const QString& menu,
                                          const QString& submenu) {
    for (ActionInfo& action : actions) {
        action.menu = menu;
        action.submenu = submenu;
        action.shortTitle = action.title;
    }
    return actions;
}

std::vector<ActionInfo> clusterMenuPlanningActions(const ClusterContext& cluster) {
    PlanningActions list;
    list.addGoals();
    std::vector<ActionInfo> actions = inPlanningSubmenu(std::move(list.actions), u"change"_s, {});

    for (const ActionInfo& control :
         inPlanningSubmenu(planControlActions(cluster), u"change"_s, PlanningActions::tr("Plan")))
        actions.push_back(control);
    return actions;
}

std::vector<ActionInfo> editMenuPlanningActions(const ClusterContext& cluster) {
    PlanningActions list;
    if (const PlannedChanges* changes = PlannedChanges::find(cluster.bridge())) list.addForDraft(*changes);

    return inPlanningSubmenu(std::move(list.actions), u"edit"_s, PlanningActions::tr("Planned changes"));
}

std::vector<ActionInfo> paletteOnlyPlanningActions(const ClusterContext& cluster) {
    PlanningActions list;
    for (const auto& [key, row] : cluster.bridge().brokers()) list.addForBrokers({key.id});
    for (const auto& [name, az] : cluster.bridge().azs()) list.addForAz(name);
    return list.actions;
}

} // namespace

void addPlanningActions(PaneRegistry& registry) {
    extensions::showRevertPlan.add(showRevertPlan);
    extensions::topicsMenu.add(fillTopicsPlanMenu);
    extensions::topicHeader.add([](QBoxLayout& header, ClusterContext& cluster, const QString& topic) {
        auto* moves = new OngoingMovesLink(cluster, header.parentWidget());
        moves->setTopic(topic.toStdString());
        header.addWidget(moves);
    });

    registry.add(ActionSource{clusterMenuPlanningActions});
    registry.add(ActionSource{editMenuPlanningActions});
    registry.add(ActionSource{paletteOnlyPlanningActions});
}

QString planningDisabledReason(const ClusterContext& cluster) {
    if (!cluster.isRunning()) return notRunningReason(cluster);

    const PlannedChanges* changes = PlannedChanges::find(cluster.bridge());
    return changes ? changes->lockedReason() : QString();
}

QString membershipDisabledReason(const ClusterContext& cluster) {
    if (cluster.bridge().cluster().capabilities.local_cluster) return planningDisabledReason(cluster);
    return PlanningActions::tr("Only a local cluster can add and remove brokers.");
}

void planChange(ClusterContext& cluster, api::PlacementChange change, QWidget* window) {
    if (!isPlanningAllowed(planningDisabledReason(cluster), window)) return;

    const QStringList path = canvasPathOf(change);
    PlannedChanges::of(cluster.bridge()).add(std::move(change));
    cluster.go(u"home"_s, path);
}

void promptBalance(ClusterContext& cluster, QWidget* window, const std::vector<std::string>& topics) {
    promptPlanGoal(cluster, window, PlanGoalDialog::Goal::balance, topics);
}

void promptReplicationFactor(ClusterContext& cluster, QWidget* window,
                             const std::vector<std::string>& topics) {
    promptPlanGoal(cluster, window, PlanGoalDialog::Goal::replicationFactor, topics);
}

void promptAddBrokers(ClusterContext& cluster, QWidget* window, const std::string& az) {
    if (isPlanningAllowed(membershipDisabledReason(cluster), window))
        openDialog(cluster, new AddBrokersDialog(cluster, az, window));
}

void promptMoveReplica(ClusterContext& cluster, QWidget* window, const api::PartitionKey& key,
                       std::optional<std::int32_t> from) {
    if (isPlanningAllowed(planningDisabledReason(cluster), window)) {
        openDialog(cluster,
                   new ReplicaChangeDialog(cluster, ReplicaChangeDialog::Goal::move, key, from, window));
    }
}

void fillReplicaPlanMenu(QMenu& menu, ClusterContext& cluster, const api::PartitionKey& key,
                         std::int32_t broker, QWidget* window) {
    PlanningActions list;
    list.add(u"replica.move"_s, PlanningActions::tr("Move to another broker…"), planningDisabledReason,
             [key, broker](ClusterContext& of, QWidget* over) { promptMoveReplica(of, over, key, broker); });
    list.addMakeLeader(PlannedChanges::of(cluster.bridge()), key, broker);
    list.addCancelMove(cluster, key);

    fillMenu(menu, cluster, list.actions, window);
}

void fillPartitionPlanMenu(QMenu& menu, ClusterContext& cluster, const api::PartitionKey& key,
                           QWidget* window) {
    const PlannedChanges& changes = PlannedChanges::of(cluster.bridge());

    PlanningActions list;
    list.add(u"replica.move"_s, PlanningActions::tr("Move a replica…"), planningDisabledReason,
             [key](ClusterContext& of, QWidget* over) { promptMoveReplica(of, over, key); });
    if (const auto* partition = changes.placement().find_partition(key)) {
        for (const std::int32_t broker : partition->replicas) list.addMakeLeader(changes, key, broker);
    }
    list.addCancelMove(cluster, key);

    menu.addAction(PlanningActions::tr("Show on the canvas"), &cluster, [&cluster, key] {
        cluster.go(u"home"_s, {u"topic"_s, qt(key.topic), QString::number(key.partition)});
    });
    menu.addSeparator();
    fillMenu(menu, cluster, list.actions, window);

    menu.addSeparator();
    fillTopicsPlanMenu(menu, cluster, {key.topic}, window);
}

void fillBrokersPlanMenu(QMenu& menu, ClusterContext& cluster, const std::vector<std::int32_t>& brokers,
                         QWidget* window) {
    PlanningActions list;
    list.addForBrokers(brokers);
    fillMenu(menu, cluster, list.actions, window);
}

void fillAzPlanMenu(QMenu& menu, ClusterContext& cluster, const std::string& az, QWidget* window) {
    PlanningActions list;
    list.addForAz(az);
    list.addLocal(u"broker.addSeveral"_s, PlanningActions::tr("Add brokers…"), membershipDisabledReason,
                  [az](ClusterContext& of, QWidget* over) { promptAddBrokers(of, over, az); });

    fillMenu(menu, cluster, list.actions, window);
}

void fillTopicsPlanMenu(QMenu& menu, ClusterContext& cluster, const std::vector<std::string>& topics,
                        QWidget* window) {
    PlanningActions list;
    list.addForTopics(topics);
    fillMenu(menu, cluster, list.actions, window);
}

} // namespace ui
