#pragma once
// The boundary between the engine and its user interfaces. A Session is one cluster, in this process or
// another. Row updates are coalesced, so the latest wins; events are queued in a bounded ring with a drop
// count. No call blocks, and no engine object or secret is exposed.

#include "api/commands/command.h"
#include "api/events/events.h"
#include "api/rows/group_rows.h"
#include "api/rows/rows.h"

#include <functional>

namespace api {

/// Everything that changed since the last drain, by value.
struct Batch {
    bool full = false; ///< The batch contains all rows: discard the previous ones.
    std::optional<ClusterRow> cluster;
    std::vector<AzRow> azs;
    std::vector<BrokerRow> brokers;
    std::vector<ControllerRow> controllers;
    std::vector<TopicRow> topics;
    std::vector<PartitionRow> partitions;
    std::vector<AzKey> removed_azs;
    std::vector<LinkKey> removed_links;
    std::vector<BrokerKey> removed_brokers;
    std::vector<ControllerKey> removed_controllers;
    std::vector<TopicKey> removed_topics;
    std::vector<PartitionKey> removed_partitions;
    std::vector<LinkRow> links;
    std::vector<FaultRow> faults; ///< Active faults.
    std::vector<FaultKey> removed_faults;
    std::vector<LoadGeneratorRow> load_generators;
    std::vector<LoadGeneratorKey> removed_load_generators;
    std::vector<GroupRow> groups;
    std::vector<GroupKey> removed_groups;
    std::vector<Event> events; ///< In chronological order.
    std::uint64_t events_dropped = 0;
    std::vector<Response> responses; ///< In the order sent. Several may have the same request ID.

    bool empty() const;
};

class Session {
public:
    virtual ~Session() = default;

    /// Any thread; never blocks. The response arrives in a later Batch.
    virtual RequestId submit(Command command) = 0;
    /// Call from one thread only, normally the GUI thread. The cost is proportional to the changes.
    virtual Batch drain() = 0;
    /// `fn` is called from engine threads when the queue changes from empty to non-empty. set_wake({})
    /// returns once no call is in progress.
    virtual void set_wake(std::function<void()> fn) = 0;
};

} // namespace api
