#pragma once
// The past producers, consumers, group members and load generators. They have a budget of their own, so a
// group that keeps rebalancing never shortens the recording of the cluster's state. UI thread. Source:
// decision 0159.

#include "api/events/group_events.h"
#include "api/rows/row_store.h"
#include "ui/core/bridge/history/client_watch.h"
#include "ui/core/bridge/history/row_versions.h"

#include <deque>
#include <optional>
#include <string>
#include <tuple>

namespace ui {

/// Every function that records takes a moment that is not before any earlier one.
class RecordedClients {
public:
    /// Changes of clients, and the members and partitions in changed groups. The oldest go beyond it.
    static constexpr std::size_t max_entries = 100'000;

    void sample(const api::RowStore& live, const ClientActivity& activity, Moment moment);
    /// Gives the group the assignment that the rebalance ended with, which no sample may catch.
    void recordRebalance(const api::GroupRebalanced& event, Moment moment);

    /// Sets the load generators of `past`, and the members of its groups. It keeps their offsets.
    void seek(api::RowStore& past, Moment moment) const;
    /// Unset if the clients of that moment are not recorded.
    std::optional<ClientActivity> activityAt(Moment moment) const;

    void forgetBefore(Moment moment);
    void shift(Moment by);

private:
    struct Checkpoint {
        Moment moment = 0;
        std::size_t entries = 0; ///< All that were added up to that moment.
    };
    using TrafficKey = std::tuple<std::string, std::string, bool>; ///< Client ID, topic and direction.

    bool covers(Moment moment) const;
    api::GroupRow countedMembership(const api::GroupRow& row);
    void keepBudget(Moment moment);

    RowVersions<api::GroupKey, api::GroupRow> groups_; ///< Without offsets.
    RowVersions<api::LoadGeneratorKey, api::LoadGeneratorRow> generators_;
    RowVersions<TrafficKey, api::TopicTraffic> traffic_;
    RowVersions<ClientRoute, qint64> routes_;
    RowVersions<ClientInGroup, api::ClientHealth> problems_;

    std::size_t memberEntries_ = 0;
    std::deque<Checkpoint> checkpoints_; ///< Oldest first. The recording starts at the first.
};

} // namespace ui
