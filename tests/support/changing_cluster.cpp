#include "support/changing_cluster.h"

#include "api/commands/topic_commands.h"

namespace support {

using namespace Qt::StringLiterals;

ChangingCluster::ChangingCluster(Monkey& monkey, const std::function<void(ui::PaneRegistry&)>& more)
    : WindowFixture(more), monkey_(monkey) {}

ui::ClusterContext& ChangingCluster::ready() {
    window().show();
    if (window().openClusters().clusters().empty())
        open(monkey_.chance(50) ? "ha6" : "ha", u"lab-%1"_s.arg(++nameCounter_));
    ui::ClusterContext& cluster = *window().openClusters().clusters().back();

    finishStops();
    if (!cluster.isRunning()) {
        cluster.bridge().submit(api::StartCluster{});
        session().replicate();
    }
    cluster.bridge().drainNow();

    if (cluster.bridge().topics().size() < 3)
        session().add_topic("topic-" + std::to_string(++nameCounter_), 6, 900);
    if (cluster.bridge().faults().empty()) cluster.bridge().submit(api::CutAz{"b"});
    cluster.bridge().drainNow();

    cluster.go(u"home"_s);
    return cluster;
}

void ChangingCluster::finishStops() {
    for (ScriptedSession* session : sessions())
        if (session->stop_is_held()) session->finish_stop();
}

QStringList ChangingCluster::actions() {
    QStringList ids;
    for (const ui::ActionInfo& action : window().registry().actions()) ids << action.id;
    if (const auto* cluster = window().currentCluster())
        for (const ui::ActionInfo& action : window().registry().actionsFor(*cluster)) ids << action.id;
    return ids;
}

bool ChangingCluster::run(const QString& id) {
    ui::ClusterContext* cluster = window().currentCluster();
    std::vector<ui::ActionInfo> all = window().registry().actions();
    if (cluster) {
        for (ui::ActionInfo& action : window().registry().actionsFor(*cluster))
            all.push_back(std::move(action));
    }

    for (const ui::ActionInfo& action : all) {
        if (action.id != id) continue;
        if (action.needsCluster && !cluster) return false;
        if (action.disabledReason && !action.disabledReason(cluster).isEmpty()) return false;

        action.run(cluster, &window());
        return true;
    }
    return false;
}

void ChangingCluster::turn() {
    if (!window().isVisible() || window().openClusters().clusters().empty()) {
        ready();
        return;
    }

    ui::ClusterContext& cluster = *window().openClusters().clusters().back();
    if (monkey_.chance(8))
        changeCluster(cluster);
    else if (monkey_.chance(50))
        changeRows(cluster);
    else
        session().tick();
}

void ChangingCluster::changeRows(ui::ClusterContext& cluster) {
    const auto& topics = cluster.bridge().topics();
    const auto& partitions = cluster.bridge().partitions();
    const auto& brokers = cluster.bridge().brokers();

    switch (monkey_.randomBelow(8)) {
    case 0:
        if (topics.size() < 12) {
            session().add_topic("topic-" + std::to_string(++nameCounter_), 1 + monkey_.randomBelow(12),
                                100 * monkey_.randomBelow(9));
        }
        break;
    case 1:
        if (!topics.empty()) {
            cluster.bridge().submit(api::DeleteTopics{
                {std::next(topics.begin(), monkey_.randomBelow(int(topics.size())))->first.name}});
        }
        break;
    case 2:
        if (brokers.size() < 9)
            cluster.bridge().submit(api::AddBroker{cluster.bridge().azs().begin()->first});
        break;
    case 3:
        if (brokers.size() > 2) {
            cluster.bridge().submit(api::RemoveBroker{
                std::next(brokers.begin(), monkey_.randomBelow(int(brokers.size())))->first.id, 0});
        }
        break;
    case 4:
        if (!partitions.empty())
            session().shrink(partitions.begin()->first, partitions.begin()->second.leader);
        break;
    case 5:
        session().fail_next("The broker said no, and why: %1.");
        break;
    case 6:
        cluster.bridge().submit(api::LiftAllFaults{});
        break;
    default:
        session().catch_up();
    }
}

/// Stops are slow, and a closed cluster is removed after a delay, even while dialogs are open.
void ChangingCluster::changeCluster(ui::ClusterContext& cluster) {
    switch (monkey_.randomBelow(4)) {
    case 0:
        session().hold_stop();
        window().closeCluster(cluster);
        break;
    case 1:
        cluster.bridge().submit(api::StartCluster{});
        break;
    case 2:
        if (window().openClusters().clusters().size() < 3) open("dev", u"other-%1"_s.arg(++nameCounter_));
        break;
    default:
        finishStops();
    }
}

} // namespace support
