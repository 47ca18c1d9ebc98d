#include "ui/core/data_flow/flow_sources.h"

#include "analysis/progress.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/health.h"
#include "ui/core/style/format.h"

namespace ui {

using namespace Qt::StringLiterals;

std::map<int, FlowContributorFactory>& flowContributors() {
    static std::map<int, FlowContributorFactory> all;
    return all;
}

Poller* FlowSources::startPoller(const Poller::QueryFactory& query,
                                 const SessionBridge::ResponseCallback& store) {
    auto* poller = new Poller(cluster_, page_, query);

    connect(poller, &Poller::responseReceived, this, [this, store](const api::ResponseBody& body) {
        store(body);
        emit changed();
    });
    connect(poller, &Poller::reset, this, [this, store] {
        store({});
        emit changed();
    });

    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this,
            [poller, query, applies = query().has_value()]() mutable {
                if (const bool now = query().has_value(); std::exchange(applies, now) != now)
                    poller->restart();
            });
    return poller;
}

FlowSources::FlowSources(ClusterContext& cluster, QWidget& page)
    : QObject(&page), cluster_(cluster), page_(page) {
    trafficPoller_ = addPoller(
        traffic_, [this] { return queryIf(!cluster_.isExternal(), api::DescribeTraffic{windowSeconds_}); });
    reportFailuresOf(trafficPoller_);
    // An external session already polls the offsets, within its request budget.
    reportFailuresOf(
        addPoller(groups_, [this] { return queryIf(!cluster_.isExternal(), api::DescribeGroups{}); }));
    for (const auto& [position, create] : flowContributors()) contributors_.push_back(create(*this));
}

void FlowSources::setWindow(int seconds) {
    windowSeconds_ = seconds;
    trafficPoller_->poll();
}

std::map<std::string, FlowGroup> FlowSources::groups() {
    SessionBridge& bridge = cluster_.bridge();
    const qint64 now = monotonicMs();
    const bool knowsLag = isKnown(bridge.cluster(), api::DataKind::offsets);
    GroupStates& states = GroupStates::of(bridge);

    std::map<std::string, FlowGroup> all;
    for (const auto& [key, row] : bridge.groups()) {
        FlowGroup& group =
            all[row.id] = {.members = row.members,
                           .isLagRising = states.find(row.id).state == api::GroupState::falling_behind};
        if (const api::StalledGroup* stalled = Health::of(bridge).stalledGroup(row.id))
            group.stall = stalled->state;

        for (const api::GroupOffset& place : row.offsets) {
            if (!group.topics.contains(place.topic)) {
                const api::LagSum lag = api::lag_of(bridge.rows(), row.offsets, place.topic);
                group.topics[place.topic] = {
                    knowsLag ? lag.records() : std::nullopt,
                    states.commitRates().rate(row.id, place.topic, windowSeconds_ * qint64{1000}, now),
                    lag.is_partial()};
            }
        }
    }

    for (const api::Group& described : groups_.groups) {
        if (!all.contains(described.id)) continue;
        FlowGroup& group = all[described.id];
        group.isShareGroup = described.type == "share";

        for (const api::GroupMember& member : described.members) {
            group.clientIds.insert(member.client_id);
            for (const auto& partition : member.partitions) group.topics.try_emplace(partition.topic);
        }
    }

    return all;
}

FlowInputs FlowSources::inputs() {
    if (!cluster_.isRunning()) return {};

    FlowInputs all{.groups = groups(), .clients = Health::of(cluster_.bridge()).clients()};
    for (const FlowContributor* contributor : contributors_) contributor->addTo(all);
    for (const auto& [key, row] : cluster_.bridge().topics()) all.topics.push_back(row);
    for (const auto& [key, row] : cluster_.bridge().partitions()) {
        if (const auto state = api::state_of(row, cluster_.bridge().reach());
            state >= api::PartitionState::writes_wait)
            ++all.unavailable[key.topic][state];
    }
    if (!cluster_.isExternal()) all.traffic = traffic_.traffic;

    return all;
}

QStringList FlowSources::limitations() const {
    QStringList all;
    if (cluster_.isExternal()) {
        all << DataFlow::tr("An external cluster does not report its producers, consumers without a group, "
                            "or request errors. Rates are estimated from offsets.")
            << dataUnavailableReason(cluster_.bridge().cluster(), api::DataKind::groups);
    }
    if (traffic_.truncated)
        all << DataFlow::tr("Some clients are missing, because there were too many to count.");
    for (const Poller* poller : reportedPollers_) {
        if (!poller->failure().isEmpty())
            all << DataFlow::tr("The graph may be out of date: %1").arg(poller->failure());
    }

    all.removeAll(QString());
    all.removeDuplicates();
    return all;
}

void FlowSources::fillAddMenu(QMenu& menu) {
    menu.addAction(DataFlow::tr("Topic…"), this, [this] { cluster_.run(u"topic.create"_s); });
    menu.addAction(DataFlow::tr("Producer…"), this, [this] { cluster_.run(u"application.produce"_s); });
    menu.addAction(DataFlow::tr("Consumer group…"), this, [this] { cluster_.run(u"application.consume"_s); });
    for (FlowContributor* contributor : contributors_) contributor->fillAddMenu(menu);
}

} // namespace ui
