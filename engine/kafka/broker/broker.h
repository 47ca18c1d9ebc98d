#pragma once
// A broker: a log directory, its partition replicas, listeners, replica fetchers and a controller channel
// that delivers the metadata log. Thread: everything after open() runs on the node's loop.
// broker.cpp has the lifecycle and request dispatch, broker_metadata.cpp applies metadata changes, and
// broker_replication.cpp applies the effects of leaders and followers.

#include "io/net/liveness_timer.h"
#include "kafka/broker/api_handlers.h"
#include "kafka/broker/background_work.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/delayed_metadata.h"
#include "kafka/broker/handlers/delete_records.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/handlers/produce.h"
#include "kafka/broker/handlers/share_fetch.h"
#include "kafka/broker/log/disk_watch.h"
#include "kafka/broker/log/log_cleaner.h"
#include "kafka/broker/log/log_creator.h"
#include "kafka/broker/log/log_manager.h"
#include "kafka/broker/logins.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/process_lookups.h"
#include "kafka/broker/quotas/capacity.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/quotas/client_quotas.h"
#include "kafka/broker/replication/alter_partition_manager.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/broker/replication/replica_fetchers.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/replication/replication_throttle.h"
#include "kafka/broker/reporter.h"
#include "kafka/broker/request_interceptor.h"
#include "kafka/metadata/image.h"
#include "kafka/node/access.h"
#include "kafka/node/listeners.h"
#include "kafka/node/node.h"
#include "kafka/node/node_runtime.h"
#include "kafka/node/observer.h"
#include "kafka/node/refusals.h"
#include "kafka/node/request.h"
#include "platform/disk.h"

#include <functional>
#include <unordered_map>
#include <unordered_set>

namespace broker {

class ActivityTracer;
class RemoteLogManager;
struct RemoteThreadPools;

class Broker final : public net::FrameHandler,
                     public BrokerContext,
                     public ReplicaManager,
                     public ClientAccounting,
                     private MetadataListener {
public:
    Broker(node::Config config, node::Services services);
    ~Broker() override;

    /// Locks the log directory and recovers its logs. Blocks, so call it on the disk pool, before start().
    base::Result<> open();
    /// Opens the listeners and joins the cluster.
    base::Result<> start();
    /// Controlled shutdown: waits a few seconds at most for the controller to move leaderships away, then
    /// closes the listeners and logs, and calls `stopped` on the loop.
    void stop(std::function<void()> stopped);
    /// Suspends the node: it reads nothing, sends nothing and runs no timers until thaw().
    void freeze();
    void thaw();
    bool frozen() const { return runtime_.frozen(); }
    /// Like `kill -9`: resets sockets and releases the directory lock without a flush or checkpoint. After
    /// `stopped` has run on the loop, the broker may be destroyed and a new one opened on the same folder and
    /// address. Also valid after a failed start(), while frozen, and during stop().
    void kill(std::function<void()> stopped);

    /// REQUIRES: the broker has started and not stopped.
    ActivityTracer& tracer() { return *tracer_; }

    // BrokerContext.
    const node::Config& config() const override { return config_; }
    const base::Clock& clock() const override { return services_.clock; }
    net::Loop& loop() override { return services_.loop; }
    base::Rng& rng() override { return loop_rng_; }
    net::ConnectionOrigin connection_origin() const override { return services_.connection_origin(config_); }
    const metadata::ClusterImage& image() const override { return channel_->image(); }
    node::AccessControl& access() override { return access_; }
    ReplicaManager& replicas() override { return *this; }
    ClientAccounting& accounting() override { return *this; }
    Coordinators& coordinators() override { return *coordinators_; }
    ControllerChannel& channel() override { return *channel_; }
    BackgroundWork& background() override { return *background_; }
    Logins& logins() override { return *logins_; }
    ProducerIds& producer_ids() override { return producer_ids_; }
    RemoteTier* remote_tier() override;
    ProduceHandler& produce() override { return *produce_; }
    FetchHandler& fetch() override { return *fetch_; }
    ShareFetchHandler& share_fetch() override { return *share_fetch_; }
    RemoteReads& remote_reads() override { return *remote_reads_; }
    DeleteRecordsHandler& delete_records() override { return *delete_records_; }
    DelayedMetadata& delayed_metadata() override { return *delayed_metadata_; }
    void forward(node::Request request) override;
    void publish(api::EventBody event) override { services_.observer.event(std::move(event)); }
    void on_groups_changed() override { reporter_->mark_dirty(); }

    // ReplicaManager.
    const Partitions& partitions() const override { return partitions_; }
    Partition* partition(const base::TopicId& topic, std::int32_t index) override;
    base::Result<Partition*> leader_of(const std::string& topic, std::int32_t index) override;
    base::Result<Partition*> leader_of(const base::TopicId& topic, std::int32_t index) override;
    void on_partition_changed(Partition& partition) override { reporter_->mark_dirty(partition); }
    void on_appended(Partition& partition) override;
    void apply_effects(Partition& partition, const Partition::Effects& effects) override;
    void on_follower_moved(Partition& partition) override;
    base::Instant append_fetched(Partition& partition, const replica::FetchState& fetch_state,
                                 const wire::FetchResponse::PartitionData& response) override;
    const ReplicationSettings& replication() const override { return replication_; }
    ReplicationThrottle& throttle() override { return throttle_; }
    bool selects_replicas_by_rack() const override { return selects_by_rack_; }
    storage::LogDir& log_dir() override { return *log_dir_; }
    LogManager& log_manager() override { return *log_manager_; }
    bool can_write() override { return disk_watch_->can_write(); }
    bool cordoned() override { return cordoned_; }
    base::Duration disk_delay() override { return services_.disk.injected_latency(config_.folder); }

    // ClientAccounting.
    void record_produced(const node::Request& request, std::int64_t bytes, std::int64_t records) override;
    void record_fetched(const node::Request& request, std::int64_t bytes) override;
    void record_fetched(const replica::TopicPartitionId& key, std::size_t bytes) override;
    std::int32_t charge_quota(net::Connection& connection, const std::optional<std::string>& client_id,
                              std::string_view kind, double amount, base::Duration at_least = {}) override;
    Meter& meter() override { return *meter_; }
    Clients& clients() override { return clients_; }
    Capacity& capacity() override { return capacity_; }

    // For authentication, metrics and state reports.
    node::Refusals& refusals() { return refusals_; }
    node::Grants& grants() { return grants_; }
    /// Null if tiered storage is off.
    RemoteLogManager* remote_log_manager() { return remote_log_manager_.get(); }
    /// Null once the broker has stopped.
    LogCleaner* log_cleaner() { return cleaner_.get(); }
    /// Until then, the topic configs may be outdated.
    bool has_caught_up() const { return caught_up_; }
    api::NodeState state() const { return state_; }
    bool disk_full() const { return disk_watch_ && disk_watch_->full(); }
    const replica::ActiveBrokers& active_brokers() const { return active_brokers_; }
    std::size_t connections() const;
    /// The number of partitions that this broker leads.
    std::int32_t leader_count() const { return leader_count_; }
    /// The number of requests held until the broker first catches up with the metadata log.
    std::size_t early_requests() const { return early_requests_.size(); }
    RateMeter& bytes_in() { return bytes_in_; }
    RateMeter& records_in() { return records_in_; }
    RateMeter& bytes_out() { return bytes_out_; }

private:
    bool is_concurrent(const net::Connection& connection, base::Bytes frame) const override;
    void on_frame(net::Exchange exchange, base::Buffer frame) override;
    void serve(net::Exchange exchange, base::Buffer frame);
    void intercept(net::Exchange exchange, base::Buffer frame);
    void dispatch(net::Exchange exchange, base::Buffer frame);
    void dispatch_timed(net::Exchange exchange, base::Buffer frame);
    void call_handler(net::Exchange&& exchange, base::Buffer&& frame);
    void on_open(const std::shared_ptr<net::Connection>& connection) override;
    void on_done(const net::Connection& connection, const net::RequestTiming& timing) override;
    void on_close(net::Connection& connection) override;
    void on_refused(const net::Refusal& refusal) override;

    /// A log found at startup that the metadata has not yet matched to a topic.
    struct FoundLog {
        base::TopicId topic_id; ///< Zero if unknown: the log is kept until a topic claims its name.
        std::unique_ptr<storage::Log> log;
    };

    /// A request that arrived before the broker had caught up with the metadata log.
    struct EarlyRequest {
        net::Exchange exchange;
        base::Buffer frame;
    };

    base::Result<Partition*> leader_in(const metadata::TopicInfo& topic, std::int32_t index);
    void metadata_changed(const metadata::ImageDelta& delta) override;
    void state_changed(api::NodeState state) override;
    std::vector<metadata::ReplicaLogInfo> leaderless_logs() override;
    /// Valid until the metadata changes again.
    const metadata::EffectiveTopicConfig& config_of(const std::string& topic);
    void apply_config(const metadata::ConfigResource& resource);
    void apply_throttle_rates();
    void apply_cleaner_settings();
    void apply_producer_settings();
    void apply_cordon();
    void configure(const metadata::TopicInfo& topic);
    void apply_brokers(const std::set<base::BrokerId>& changed);
    /// Notifies waiting fetches that the partition's leader or epoch has changed.
    void notify_fetches(const replica::TopicPartitionId& partition);
    void apply_partition(const metadata::TopicInfo& topic, std::int32_t index);
    Partition& ensure_replica(const metadata::TopicInfo& topic, std::int32_t index);
    void lead(Partition& partition, const replica::Assignment& assignment);
    void follow(Partition& partition, const replica::Assignment& assignment);
    void checkpoint_truncated();
    void sync_before_commit(Partition& partition);
    void on_directory_created(Partition& partition);
    void serve_early_requests();
    void adopt(Partition& partition, FoundLog found);
    void mark_stray(const storage::TopicPartition& name, FoundLog found);
    void drop_topic(const metadata::ImageDelta::RemovedTopic& topic);
    void drop_partition(Partitions::iterator at);
    void remove_folder(const storage::TopicPartition& name);
    void for_each_log(const std::function<void(Partition&)>& visit);
    void on_disk_failed(const base::Error& error);
    void on_write_failed(const storage::Log* log, const base::Error& error);
    void on_metadata_error(const base::Error& error, bool log_failed) override {
        if (log_failed) return on_disk_failed(error);
        on_write_failed(nullptr, error);
    }
    void on_disk_changed();
    void close(std::function<void()> stopped);
    /// Destroys the components that act on partitions. The partitions and the log directory remain.
    void destroy_components();

    node::Config config_;
    std::span<const node::ApiHandler<BrokerContext>> client_apis_; ///< Those of the selected Kafka release.
    node::NodeRuntime runtime_;
    node::Services services_;
    base::Rng rng_;      ///< Used by the log directory.
    base::Rng loop_rng_; ///< Used on the loop.
    std::unique_ptr<storage::LogDir> log_dir_;
    std::map<storage::TopicPartition, FoundLog> found_logs_;
    node::Refusals refusals_;
    std::optional<Meter> meter_; ///< This and the next member must outlive the listeners.
    std::optional<RequestInterceptor> interceptor_;
    node::Listeners listeners_;
    bool caught_up_ = false;
    std::vector<EarlyRequest> early_requests_; ///< Held until caught_up_ is set.
    std::shared_ptr<ControllerChannel> channel_;
    std::unique_ptr<BackgroundWork> background_;
    std::unique_ptr<ProcessLookups> process_lookups_;
    std::unique_ptr<ActivityTracer> tracer_;
    std::unique_ptr<ProduceHandler> produce_;
    std::unique_ptr<FetchHandler> fetch_;
    std::unique_ptr<RemoteReads> remote_reads_;
    std::unique_ptr<ShareFetchHandler> share_fetch_;
    std::unique_ptr<DeleteRecordsHandler> delete_records_;
    std::unique_ptr<DelayedMetadata> delayed_metadata_;
    std::unique_ptr<Coordinators> coordinators_;
    std::unique_ptr<LogCreator> log_creator_;
    std::unique_ptr<LogManager> log_manager_;
    std::unique_ptr<LogCleaner> cleaner_;
    std::unique_ptr<DiskWatch> disk_watch_;
    std::unique_ptr<Reporter> reporter_;
    std::unique_ptr<AlterPartitionManager> alter_partition_manager_;
    std::unique_ptr<ReplicaFetchers> fetchers_;
    ReplicationSettings replication_;
    ReplicationThrottle throttle_;
    bool selects_by_rack_ = true;
    bool cordoned_ = false;
    /// Topic configs cached during one metadata update, because thousands of partitions may share one.
    std::unordered_map<std::string, metadata::EffectiveTopicConfig> topic_configs_;
    replica::ActiveBrokers active_brokers_;
    std::optional<PartitionContext> context_; ///< State shared by all partitions.
    std::vector<replica::TopicPartitionId>
        truncated_partitions_; ///< Not fetched again until the next checkpoint.
    Partitions partitions_;
    std::unordered_set<replica::TopicPartitionId, replica::TopicPartitionIdHash> leaderless_;
    api::NodeState state_ = api::NodeState::starting;
    std::int32_t leader_count_ = 0;
    std::function<void()> on_stopped_; ///< Set during controlled shutdown.
    net::LivenessTimer stop_timer_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
    ProducerIds producer_ids_;
    RateMeter bytes_in_;
    RateMeter records_in_;
    RateMeter bytes_out_;
    Clients clients_{config_};
    node::Grants grants_{services_.loop, services_.observer, config_.id};
    node::AccessControl access_{config_, services_.clock, refusals_, grants_,
                                [this]() -> const auto& { return image(); }};
    std::unique_ptr<ClientQuotas> quotas_;
    Capacity capacity_{*config_.account};
    bool opened_ = false; ///< Whether all logs found at startup were opened.
    std::unique_ptr<Logins> logins_;
    std::unique_ptr<RemoteThreadPools> remote_pools_;
    std::unique_ptr<RemoteLogManager> remote_log_manager_;
};

} // namespace broker
