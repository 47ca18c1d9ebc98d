#pragma once
// Combines the reports of all nodes into the rows of a Feed. For example, a partition's row joins the
// metadata image with the leader's offsets, and a broker's state joins its own report with the controller's.
// Called from every loop; one mutex, held briefly.

#include "analysis/reassignments.h"
#include "api/feed.h"
#include "api/rows/row_store.h"
#include "base/clock.h"
#include "kafka/node/observer.h"
#include "metrics/metrics_aggregator.h"
#include "session/local/faults/loss_list.h"
#include "session/local/faults/losses.h"
#include "session/local/recent_events.h"
#include "session/local/replica_ends.h"

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <set>

namespace local {

class ClusterStateAggregator final : public node::Observer {
public:
    ClusterStateAggregator(api::Feed& feed, const base::Clock& clock);

    /// Publishes the initial rows. Called before the nodes start.
    void publish_initial_rows(const std::vector<api::AzRow>& azs, const std::vector<api::BrokerRow>& brokers,
                              const std::vector<api::ControllerRow>& controllers);
    /// Adds the new AZs, and removes the missing ones with their links. The others keep their state.
    void set_azs(const std::vector<api::AzRow>& azs);
    /// Marks every node as offline and removes all topics.
    void mark_all_offline();
    void add(const api::BrokerRow& broker);
    void remove(base::BrokerId broker);
    void set_storage_size(base::BrokerId broker, std::int64_t bytes);
    void set_broker_address(base::BrokerId broker, std::string text);

    // State changes that the control thread applies to nodes.
    void set_node_state(api::NodeRef node, api::NodeState state);
    void set_frozen(api::NodeRef node, bool frozen);
    void set_disk_state(api::NodeRef node, api::DiskState state);
    void set_az_cut(const std::string& az, bool cut);
    void publish_link(const api::LinkRow& row);

    /// `fn` is called from any loop, without the lock, whenever the result of a query below may have changed.
    void on_change(std::function<void()> fn) { on_change_ = std::move(fn); }
    bool online(api::NodeRef node) const;
    /// Partitions with a replica that is not in sync, or without a leader.
    std::size_t out_of_sync_count() const;
    bool has_offline_partitions() const;
    /// Whether a rolling operation may restart its next node; see api::ready_for_restart().
    bool ready_for_restart() const;
    /// The last stable offsets of partitions in which a transaction is open.
    std::map<api::PartitionKey, std::int64_t> open_transaction_offsets() const;
    /// The number of partitions that are not led by their preferred replica.
    std::size_t non_preferred_leader_count() const;
    /// Returns nullopt if the partition does not exist.
    std::optional<api::PartitionRow> partition(const api::PartitionKey& key) const;
    std::optional<api::TopicRow> topic_row(const std::string& name) const;
    std::vector<api::TopicRow> topics_with_prefix(const std::string& prefix) const;
    std::optional<api::GroupRow> group_row(const std::string& id) const;
    /// Empty for an unknown user. They never become part of a row.
    security::ScramCredentials scram_credentials(const std::string& user) const;
    /// The last report of an active controller.
    std::optional<api::AuthorizationSummary> authorization() const {
        const std::lock_guard lock(mutex_);
        return authorization_;
    }
    /// Partitions with a replica on the broker.
    std::size_t replica_count_on(base::BrokerId broker) const;

    /// Clears the reported record losses.
    void dismiss_losses();
    /// Restores the committed offsets of the previous run, against which the first leaders are checked for
    /// lost records. Called before the nodes start.
    void restore_loss_state(const std::vector<PartitionLossState>& left);
    /// Returns the state to pass to restore_loss_state() at the next start.
    std::vector<PartitionLossState> loss_state() const;
    /// Whether records were lost since the last call.
    bool losses_changed() { return losses_changed_.exchange(false); }

    metrics::ClusterSnapshot snapshot() const;
    /// Returns an empty string for an unknown ID.
    std::string topic_name(const base::TopicId& id) const;
    /// A snapshot of all rows.
    api::Batch rows() const;
    /// Returns the retained events from number `position` on, oldest first, and advances `position` past
    /// them.
    std::vector<api::Event> events_since(std::uint64_t& position) const;
    /// `fn` is called after each event, from any loop, without the lock.
    void on_event(std::function<void()> fn) { on_event_ = std::move(fn); }
    void on_grant(std::function<void(const api::AccessGranted&)> fn) { on_grant_ = std::move(fn); }

    /// Call this before the nodes start.
    void attach_monitoring(capture::RequestCapture& request_capture,
                           std::function<void(metrics::Sample)> fn) {
        request_capture_ = &request_capture;
        on_sample_ = std::move(fn);
    }

    void measured(metrics::Sample&& reading) override {
        if (on_sample_) on_sample_(std::move(reading));
    }
    capture::RequestCapture* request_capture() override { return request_capture_; }
    void broker(const node::BrokerReport& report) override;
    void controller(const node::ControllerReport& report) override;
    void metadata(const node::MetadataReport& report) override;
    void event(api::EventBody what) override;
    void handed_over(const node::HandoverReport& report) override;
    bool resumes_after_crash(const api::PartitionKey& key, base::BrokerId broker) const override;
    void granted(const api::AccessGranted& what) override {
        if (on_grant_) on_grant_(what);
    }

private:
    struct Broker {
        api::BrokerRow row;
        api::NodeState reported_state =
            api::NodeState::offline;             ///< As reported by the broker or its NodeHost.
        bool fenced = false;                     ///< As reported by the controller.
        std::int32_t assigned_leaders = 0;       ///< Partitions that it leads according to the controller.
        std::int32_t reported_leaders = 0;       ///< Partitions that it leads according to its own report.
        node::BrokerStatusReport fencing_report; ///< The report that fenced it.
        api::DiskState injected_disk = api::DiskState::ok; ///< The injected disk fault.

        /// A broker may not know yet that it has lost a leadership, so both sides must agree.
        void count_leaders() { row.leaders = fenced ? 0 : std::min(reported_leaders, assigned_leaders); }
    };
    struct Topic {
        api::TopicRow row;
        std::vector<api::PartitionRow> partitions;
        std::vector<node::PartitionReport> reports; ///< By partition. An empty topic name means no report.
        std::vector<api::CatchUpWatch> catch_up;    ///< By partition.
        std::vector<ReplicaEnds> replica_ends;      ///< By partition.
        std::vector<LossEvidence> evidence;         ///< By partition.
    };
    using StateChange = std::optional<api::BrokerStateChanged>;

    StateChange update_state(Broker& broker);
    StateChange apply_fencing(Broker& broker, const node::BrokerStatusReport& report);
    void emit_change(const StateChange& change);
    void publish_topic(Topic& topic);
    void count_replicas(const Topic& topic, std::int32_t each);
    void clear_rates(base::BrokerId id);
    void publish_az(const std::string& az);
    void apply_report(const node::PartitionReport& report, const node::BrokerReport& sender,
                      std::set<std::string>& touched, std::vector<api::RecordsLost>& lost);
    void apply_report(api::ReplicaTruncated& cut);
    /// The rows of the nodes and the network. REQUIRES: the lock is held.
    api::RowStore node_rows() const;
    void apply_report(const node::GroupReport& report);
    /// Compares the commits with the leaders' epochs. Returns whether the state of one has changed.
    bool check_commits(api::GroupRow& group) const;
    /// Whether the report shows other leader epochs than the partition's last one.
    bool changes_epochs(const node::PartitionReport& report) const;
    void apply_report(const node::TopicReport& report);
    void restore_partition(Topic& topic, std::size_t index, const node::TopicReport::Partition& first);
    void notify_changed() const {
        if (on_change_) on_change_();
    }

    api::Feed& feed_;
    const base::Clock& clock_;
    std::function<void()> on_change_;
    std::function<void()> on_event_;
    std::function<void(const api::AccessGranted&)> on_grant_;
    std::function<void(metrics::Sample)> on_sample_;
    capture::RequestCapture* request_capture_ = nullptr;
    mutable std::mutex mutex_;
    std::map<std::string, api::AzRow> azs_;
    std::map<base::BrokerId, Broker> brokers_;
    std::map<base::BrokerId, api::ControllerRow> controllers_;
    std::map<std::string, Topic> topics_;
    std::map<base::TopicId, std::string> topic_names_;
    /// State of the previous run for partitions that have not been reported yet.
    std::map<std::pair<base::TopicId, std::int32_t>, PartitionLossState> previous_run_;
    std::atomic<bool> losses_changed_{false};
    std::map<api::LinkKey, api::LinkRow> links_;
    std::map<std::string, api::GroupRow> groups_;
    std::map<std::string, security::ScramCredentials> users_;
    std::optional<api::AuthorizationSummary> authorization_;
    RecentEvents events_;
};

} // namespace local
