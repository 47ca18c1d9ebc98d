#pragma once
// The past states of a cluster's nodes, links, faults, topics and replica placement. Rows arrive coalesced,
// so the states between two drains come from the events. RecordedLogs has the offsets, and
// RecordedClients the clients. The sizes and rates of topics are not recorded. A value; any thread. Source:
// decision 0159.

#include "api/events/events.h"
#include "api/rows/row_store.h"
#include "ui/core/bridge/history/row_versions.h"

namespace ui {

/// The rows at one moment, which RecordedRows::seek() updates in place. For a broker's numbers of
/// leaders and replicas, use api::replica_counts_by_broker() instead of its row.
struct PastRows {
    Moment moment = 0;
    api::RowStore rows;
};

/// Every function that records takes the session's current rows as `live`, and a moment later than any
/// before.
class RecordedRows {
public:
    /// Whether a change of only a rate or a disk's usage is recorded.
    enum class Measurements { ignored, sampled };

    /// Records the cluster, its AZs, nodes, links and faults.
    void recordNodes(const api::RowStore& live, Moment moment, Measurements measurements);
    void recordTopics(const api::RowStore& live, Moment moment);
    void recordPartitions(const api::RowStore& live, Moment moment);
    void recordPartition(const api::RowStore& live, Moment moment, const api::PartitionKey& key);
    void recordAll(const api::RowStore& live, Moment moment);
    /// Records the change that the event reports. Returns false if the recorded state does not show it
    /// afterwards, because the event is out of date or its rows are missing.
    bool recordEvent(const api::RowStore& live, Moment moment, const api::EventBody& event);

    bool isRunning() const;
    /// The active fault that keeps the node from working or from reaching the others, if any.
    std::optional<api::FaultRow> faultOf(const api::NodeRef& node) const;
    /// The controller that was active before the current one, or -1.
    std::int32_t formerController() const { return quorum_.former; }

    /// REQUIRES: `to` is not forgotten, and nothing will be recorded at or before it.
    void seek(PastRows& past, Moment to) const;
    void forgetBefore(Moment moment);
    void shift(Moment by);
    /// The number of row versions that were ever recorded.
    std::size_t added() const;

private:
    struct Placement {
        std::int32_t leader = -1;
        std::int32_t leaderEpoch = -1;
        std::optional<std::int32_t> minIsr;
        std::vector<std::int32_t> replicas, isr, adding, removing;
        api::RecordLoss lost;
        bool isDamaged = false, isUnreadable = false, isMoveStalled = false;

        static Placement of(const api::PartitionRow& row);
        bool describes(const api::PartitionRow& row) const;
        void assignTo(api::PartitionRow& row) const;
    };
    struct QuorumLeaders {
        std::int32_t epoch = -1, active = -1, former = -1;
        /// Ignores an isolated controller that still believes that it leads.
        void observe(std::int32_t controller, std::int32_t itsEpoch);
    };
    class EventRecorder;

    RowVersions<int, api::ClusterRow> cluster_; ///< Its only key is 0.
    RowVersions<std::string, api::AzRow> azs_;
    RowVersions<api::BrokerKey, api::BrokerRow> brokers_;
    RowVersions<api::ControllerKey, api::ControllerRow> controllers_;
    RowVersions<api::LinkKey, api::LinkRow> links_;
    RowVersions<api::FaultKey, api::FaultRow> faults_;
    RowVersions<api::TopicKey, api::TopicRow> topics_;
    RowVersions<api::PartitionKey, Placement> partitions_;
    QuorumLeaders quorum_;
    Moment forgottenBefore_ = 0;
};

} // namespace ui
