#include "kafka/broker/broker.h"

#include "base/log.h"
#include "io/net/liveness_clock.h"
#include "kafka/broker/activity_tracer.h"
#include "kafka/broker/api_handlers.h"
#include "kafka/broker/log/checkpoints.h"
#include "kafka/broker/log/log_shutdown.h"
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/broker/tiered/remote_log_manager.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/node/advertised_host.h"
#include "kafka/node/disk_pool.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/produce.h"
#include "kafka/wire/messages/sasl.h"

#include <algorithm>
#include <utility>

namespace broker {

using base::BrokerId;
using base::Error;
using kafka::ErrorCode;
using std::chrono::milliseconds;

namespace {

/// How long stop() waits for its leaderships to move.
constexpr auto controlled_shutdown_timeout = milliseconds(3000);

/// Returns the controller mutation quota's throttle time, which is the first field of these responses.
base::Duration throttle_time_of(const base::Buffers& response, const wire::RequestHeader& header) {
    const std::int16_t limited[] = {wire::CreateTopicsRequest::api.key, wire::DeleteTopicsRequest::api.key,
                                    wire::CreatePartitionsRequest::api.key};
    if (std::ranges::count(limited, header.request_api_key) == 0) return {};
    const auto parsed = wire::parse_response(response.front(), wire::api_info(header.request_api_key)->api,
                                             header.request_api_version);
    if (!parsed || parsed->body.size() < sizeof(std::int32_t)) return {};
    return milliseconds(base::load_be<std::int32_t>(parsed->body.data()));
}

bool begins_login(const net::Exchange& exchange, const base::Buffer& frame) {
    return base::requires_sasl(exchange.connection().caller.protocol) &&
           frame.size() >= sizeof(std::int16_t) &&
           base::load_be<std::int16_t>(frame.data()) == wire::SaslHandshakeRequest::api.key;
}

} // namespace

Broker::Broker(node::Config config, node::Services services)
    : config_(std::move(config)), client_apis_(broker_apis(metadata::release_of(config_.settings))),
      runtime_(config_, services), services_(runtime_.services()), rng_(base::Rng::from_system()),
      loop_rng_(base::Rng::from_system()), refusals_(services_.loop, services_.observer, config_),
      stop_timer_(services_.loop),
      producer_ids_([this](ProducerIds::OnBlock done) { channel_->allocate_producer_ids(std::move(done)); }) {
}

Broker::~Broker() {
    fetchers_.reset(); // They refer to partitions.
}

// ---- lifecycle

base::Result<> Broker::open() {
    const base::log::NodeScope node(config_.name);

    auto dir = storage::LogDir::open(services_.disk, services_.clock, rng_, config_.folder,
                                     {config_.cluster_id.text(), config_.id});
    if (!dir) return dir.error();
    log_dir_ = std::move(*dir);

    channel_ = std::make_shared<ControllerChannel>(config_, services_, *log_dir_,
                                                   static_cast<MetadataListener&>(*this));
    if (const auto opened = channel_->open(); !opened) return opened;

    for (const auto& found : log_dir_->found()) {
        if (found.partition.topic == metadata::cluster_metadata_topic) continue;

        const base::TopicId id = found.topic_id.value_or(base::TopicId());
        auto log = log_dir_->open_log(found);
        if (!log) return log.error();
        found_logs_.emplace(found.partition, FoundLog{id, std::move(*log)});
    }

    opened_ = true;
    return {};
}

base::Result<> Broker::start() {
    const base::log::NodeScope node(config_.name);
    meter_.emplace(*this, runtime_.disk_io_counters(), [this](metrics::Sample sample) {
        // Lag needs end offsets and commits from the same moment.
        if (reporter_ && !sample.frozen) reporter_->flush_groups();
        services_.observer.measured(std::move(sample));
    });

    const auto resume = [this](net::Exchange exchange, base::Buffer frame) {
        if (begins_login(exchange, frame) && !logins_->admit_request(exchange, frame)) return;
        dispatch(std::move(exchange), std::move(frame));
    };
    capture::RequestCapture* const request_capture = services_.observer.request_capture();
    interceptor_.emplace(*this, request_capture, resume);

    const auto journal = request_capture ? request_capture->journal() : nullptr;
    process_lookups_ =
        std::make_unique<ProcessLookups>(services_.loop, journal, std::bind_front(&Broker::on_frame, this));
    tracer_ = std::make_unique<ActivityTracer>(*this, *process_lookups_, journal,
                                               std::bind_front(&Broker::intercept, this));

    background_ = std::make_unique<BackgroundWork>(services_.loop);
    if (config_.remote_store) {
        remote_pools_ = std::make_unique<RemoteThreadPools>(services_);
        remote_log_manager_ = std::make_unique<RemoteLogManager>(*this, *remote_pools_);
    }

    produce_ = std::make_unique<ProduceHandler>(*this);
    fetch_ = std::make_unique<FetchHandler>(*this);
    remote_reads_ = std::make_unique<RemoteReads>(*this);
    share_fetch_ = std::make_unique<ShareFetchHandler>(*this);
    delete_records_ = std::make_unique<DeleteRecordsHandler>(*this);
    delayed_metadata_ = std::make_unique<DelayedMetadata>(*this);

    coordinators_ = std::make_unique<Coordinators>(*this);
    reporter_ = std::make_unique<Reporter>(*this, services_.observer);
    alter_partition_manager_ = std::make_unique<AlterPartitionManager>(*this, *meter_);
    fetchers_ = std::make_unique<ReplicaFetchers>(*this);

    log_creator_ = std::make_unique<LogCreator>(services_.loop, services_.disk_pool,
                                                [this](Partition& p) { on_directory_created(p); });
    log_manager_ = std::make_unique<LogManager>(
        services_, *log_dir_, [this](const auto& visit) { for_each_log(visit); },
        [this](const Error& error) { on_disk_failed(error); },
        [this](Partition& partition) { on_partition_changed(partition); });

    quotas_ = std::make_unique<ClientQuotas>(channel_->image());
    logins_ = std::make_unique<Logins>(*this, services_.disk_pool);
    cleaner_ = std::make_unique<LogCleaner>(
        services_, [this](const auto& visit) { for_each_log(visit); },
        [this](Partition& partition) { on_appended(partition); });
    disk_watch_ = std::make_unique<DiskWatch>(services_, *log_dir_, [this] { on_disk_changed(); });

    if (const auto opened = listeners_.open(config_, services_, *this); !opened) return opened;

    metadata::ClusterImage empty;
    const auto layers = metadata::config_layers(empty, config_.id, config_.settings);
    const auto integer = [&](std::string_view key) { return metadata::broker_integer(key, layers); };

    log_manager_->start(milliseconds(integer("log.retention.check.interval.ms")));
    apply_cleaner_settings();
    apply_producer_settings();
    apply_cordon();

    replication_.wait_max_ms = static_cast<std::int32_t>(integer("replica.fetch.wait.max.ms"));
    replication_.max_bytes = static_cast<std::int32_t>(integer("replica.fetch.max.bytes"));
    replication_.response_max_bytes = static_cast<std::int32_t>(integer("replica.fetch.response.max.bytes"));
    replication_.lag_max = milliseconds(integer("replica.lag.time.max.ms"));

    context_.emplace(PartitionContext{config_.id, *log_dir_, services_.clock, active_brokers_,
                                      replication_.lag_max, log_creator_.get(),
                                      *services_.loop.liveness_clock(), config_.restored_ms});

    alter_partition_manager_->start(replication_.lag_max);
    reporter_->flush();
    channel_->start();
    return {};
}

void Broker::stop(std::function<void()> stopped) {
    const base::log::NodeScope node(config_.name);
    thaw();
    if (state_ != api::NodeState::online) return close(std::move(stopped));

    state_ = api::NodeState::stopping;
    reporter_->flush();

    on_stopped_ = std::move(stopped);
    const auto finish = [this, alive = std::weak_ptr(alive_)] {
        if (!alive.expired() && on_stopped_) close(std::exchange(on_stopped_, nullptr));
    };

    // Without a controller no leadership can move, so to clients the shutdown looks like a crash.
    stop_timer_.set_after(controlled_shutdown_timeout, finish);
    channel_->shut_down(finish);
}

void Broker::close(std::function<void()> stopped) {
    const base::log::NodeScope node(config_.name);
    stop_timer_.cancel();
    state_ = api::NodeState::offline;

    if (fetchers_) fetchers_->stop();
    if (produce_) produce_->send_queued_results();
    listeners_.close();
    if (channel_) channel_->stop();

    for (const auto& [key, partition] : partitions_) {
        if (log_creator_) log_creator_->cancel_job(*partition);
        // A log that has no folder yet is written when it is closed, on the disk pool.
        if (partition->has_staged() && !partition->log()->wants_folder()) produce_->flush(*partition);
    }

    if (reporter_) reporter_->flush();
    if (reporter_ && fetch_ && produce_) meter_->read(); // Report the final partial second.
    destroy_components();

    auto closing = std::make_shared<std::vector<ClosingLog>>();
    for (auto& [name, found] : std::exchange(found_logs_, {}))
        closing->push_back({std::move(found.log), log_dir_->checkpointed_high_watermark(name)});
    for (const auto& [key, partition] : partitions_) {
        if (!partition->log()) continue;
        const base::Offset high_watermark = partition->high_watermark();
        closing->push_back({partition->release_log(), high_watermark});
    }

    partitions_.clear();
    leaderless_.clear();

    services_.disk_pool.run([this, closing, stopped = std::move(stopped)] {
        const base::log::NodeScope scope(config_.name);
        // Do not mark a clean shutdown unless every log was opened.
        if (log_dir_ && opened_) close_log_dir(std::move(log_dir_), *channel_, std::move(*closing));

        // A flush may still be running on another thread, or be delayed by a slow-disk fault.
        services_.disk_pool.drop([&loop = services_.loop, stopped] { loop.post(stopped); });
    });
}

void Broker::destroy_components() {
    stop_timer_.cancel();
    early_requests_.clear();
    tracer_.reset();
    process_lookups_.reset();
    background_.reset();
    remote_log_manager_.reset();
    if (fetchers_) fetchers_->stop();

    reporter_.reset();
    alter_partition_manager_.reset();
    fetchers_.reset();

    if (context_) context_->creator = nullptr;
    log_creator_.reset();
    cleaner_.reset();
    log_manager_.reset();
    disk_watch_.reset();

    share_fetch_.reset();
    fetch_.reset();
    remote_reads_.reset();
    delete_records_.reset();

    logins_.reset();
    coordinators_.reset();
    delayed_metadata_.reset();
    produce_.reset();

    interceptor_.reset();
    meter_.reset();
}

void Broker::on_disk_failed(const Error& error) {
    if (log_dir_->offline()) return;
    log_dir_->take_offline(error);
    base::log::error("storage", "{}: the log directory is offline: {}", config_.folder.string(),
                     error.detail);
    services_.observer.event(api::LogDirFailed{config_.id.value, config_.folder.string(), error.detail});
    disk_watch_->on_disk_failed();
}

void Broker::for_each_log(const std::function<void(Partition&)>& visit) {
    for (const auto& [key, partition] : partitions_)
        if (partition->log()) visit(*partition);
}

// ---- requests

/// Kafka handles one request of a connection at a time, so each sees the effects of the earlier ones. Produce
/// requests may overlap each other, because ProduceHandler appends them in order. Nodes share one
/// connection between independent operations (decision 0051).
bool Broker::is_concurrent(const net::Connection& connection, base::Bytes frame) const {
    const bool is_produce = frame.size() >= sizeof(std::int16_t) &&
                            base::load_be<std::int16_t>(frame.data()) == wire::ProduceRequest::api.key;
    return is_produce || connection.az() != net::outside;
}

void Broker::on_frame(net::Exchange exchange, base::Buffer frame) {
    const base::log::NodeScope node(config_.name);
    if (!caught_up_) return early_requests_.push_back({std::move(exchange), std::move(frame)});
    serve(std::move(exchange), std::move(frame));
}

void Broker::serve(net::Exchange exchange, base::Buffer frame) {
    if (process_lookups_->hold(exchange, frame)) return;

    const base::Caller& caller = exchange.connection().caller;
    if (caller.protocol == base::SecurityProtocol::ssl && caller.principal != base::Principal())
        grants_.logged_in(caller, "SSL");
    if (begins_login(exchange, frame) && exchange.timing() && !interceptor_->is_idle())
        return interceptor_->intercept(std::move(exchange), std::move(frame));
    if (base::requires_sasl(caller.protocol) && !logins_->admit_request(exchange, frame)) return;

    net::RequestTiming* const timing = exchange.timing();
    if (!timing || frame.size() < 2 * sizeof(std::int16_t))
        return dispatch(std::move(exchange), std::move(frame));

    // An unsupported API key aborts the request.
    timing->kind = base::load_be<std::int16_t>(frame.data());
    clients_.record_request(exchange.connection(), frame);
    if (!tracer_->is_idle()) return tracer_->trace(std::move(exchange), std::move(frame));
    intercept(std::move(exchange), std::move(frame));
}

void Broker::intercept(net::Exchange exchange, base::Buffer frame) {
    if (!interceptor_->is_idle()) return interceptor_->intercept(std::move(exchange), std::move(frame));
    dispatch(std::move(exchange), std::move(frame));
}

void Broker::on_done(const net::Connection& connection, const net::RequestTiming& timing) {
    if (meter_ && !timing.aborted) meter_->on_request_done(connection, timing);
    if (interceptor_ && timing.handler_data) interceptor_->on_request_done(connection, timing);
}

void Broker::dispatch(net::Exchange exchange, base::Buffer frame) {
    if (config_.account->rate_limit(node::Rate::requests) > 0 && exchange.connection().az() == net::outside) {
        if (const base::Duration wait = capacity_.use(node::Rate::requests, 1, services_.loop.turn_time());
            wait > base::Duration::zero())
            exchange.connection().mute_for(wait);
    }
    if (quotas_ && quotas_->any()) return dispatch_timed(std::move(exchange), std::move(frame));
    call_handler(std::move(exchange), std::move(frame));
}

void Broker::call_handler(net::Exchange&& exchange, base::Buffer&& frame) {
    const auto apis = is_internal_peer(exchange.connection()) ? broker_apis() : client_apis_;
    node::dispatch<BrokerContext>(*this, apis, std::move(exchange), std::move(frame));
}

/// Dispatches the request and charges its thread time to the request_percentage quota.
void Broker::dispatch_timed(net::Exchange exchange, base::Buffer frame) {
    const auto connection = exchange.shared_connection();
    const auto parsed = wire::parse_request(frame);
    const auto client = parsed ? parsed->header.client_id : std::nullopt;
    const base::Instant begun = std::chrono::steady_clock::now();
    call_handler(std::move(exchange), std::move(frame));
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begun;
    constexpr double percent = 100;
    charge_quota(*connection, client, metadata::request_percentage, percent * took.count());
}

std::int32_t Broker::charge_quota(net::Connection& connection, const std::optional<std::string>& client_id,
                                  std::string_view kind, double amount, base::Duration at_least) {
    if (!quotas_ || connection.az() != net::outside) return 0;

    const base::Instant now = services_.loop.turn_time();
    base::Duration wait = std::max(
        at_least, quotas_->use(kind, connection.caller.principal.name, client_id.value_or(""), amount, now));
    if (const bool writes = kind == metadata::producer_byte_rate;
        writes || kind == metadata::consumer_byte_rate) {
        wait = std::max(wait, capacity_.use(writes ? node::Rate::in : node::Rate::out,
                                            static_cast<std::int64_t>(amount), now));
    }
    if (wait <= base::Duration::zero()) return 0;

    connection.mute_for(wait);
    Clients::record_throttle(connection, kind, wait, now);
    if (reporter_) reporter_->mark_dirty();

    const auto wait_ms = static_cast<std::int32_t>(std::chrono::ceil<milliseconds>(wait).count());
    if (meter_) meter_->record_throttle(kind, amount, wait_ms);
    return wait_ms;
}

/// Serves the requests that were held until the broker caught up. Until then, every topic was unknown to it.
void Broker::serve_early_requests() {
    if (caught_up_ || !channel_->caught_up()) return;

    // Clients would be sent to a former address, until its broker registers again or is fenced.
    for (const auto& [id, broker] : image().brokers())
        if (!broker.fenced && node::has_former_address(broker, config_)) return;

    caught_up_ = true;
    log_manager_->on_metadata_caught_up();
    if (remote_log_manager_) remote_log_manager_->start();
    for (EarlyRequest& request : std::exchange(early_requests_, {}))
        serve(std::move(request.exchange), std::move(request.frame));
}

void Broker::on_open(const std::shared_ptr<net::Connection>& connection) {
    if (meter_) meter_->count(metrics::Counter::connections_opened);
    if (quotas_ && connection->az() == net::outside) {
        const base::Instant now = services_.loop.turn_time();
        const base::Duration wait = std::max(quotas_->record_connection(connection->remote().host, now),
                                             capacity_.use(node::Rate::connections, 1, now));
        if (wait > base::Duration::zero()) connection->mute_for(wait);
    }
    if (reporter_) reporter_->mark_dirty();
}

void Broker::on_refused(const net::Refusal& refusal) {
    refusals_.publish(refusal);
    node::warn_of_rejected_certificate(config(), refusal, loop().turn_time());
}

void Broker::on_close(net::Connection& connection) {
    Clients::record_close(connection);
    if (meter_) meter_->count(metrics::Counter::connections_closed);
    if (fetch_) fetch_->connection_closed(connection.id());
    if (share_fetch_) share_fetch_->connection_closed(connection.id());
    if (remote_reads_) remote_reads_->connection_closed(connection.id());
    if (process_lookups_) process_lookups_->on_connection_closed(connection);
    if (tracer_) tracer_->on_connection_closed(connection);
    if (logins_) logins_->on_connection_closed(connection);
    if (reporter_) reporter_->mark_dirty();
}

RemoteTier* Broker::remote_tier() {
    return remote_log_manager_.get();
}

std::size_t Broker::connections() const {
    return listeners_.connections();
}

Partition* Broker::partition(const base::TopicId& topic, std::int32_t index) {
    const auto found = partitions_.find({topic, index});
    return found == partitions_.end() ? nullptr : found->second.get();
}

base::Result<Partition*> Broker::leader_of(const std::string& topic, std::int32_t index) {
    const metadata::TopicInfo* info = image().topic(std::string_view(topic));
    if (!info) return Error(ErrorCode::unknown_topic_or_partition);
    return leader_in(*info, index);
}

base::Result<Partition*> Broker::leader_of(const base::TopicId& topic, std::int32_t index) {
    const metadata::TopicInfo* info = image().topic(topic);
    if (!info) return Error(ErrorCode::unknown_topic_id);
    return leader_in(*info, index);
}

base::Result<Partition*> Broker::leader_in(const metadata::TopicInfo& topic, std::int32_t index) {
    if (index < 0 || static_cast<std::size_t>(index) >= topic.partitions.size())
        return Error(ErrorCode::unknown_topic_or_partition);
    Partition* here = partition(topic.id, index);
    if (!here || !here->leads()) return Error(ErrorCode::not_leader_or_follower);
    return here;
}

void Broker::forward(node::Request request) {
    // An oversized Envelope would make the controller close the connection that carries the heartbeats.
    if (!request.check_size()) return;

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    channel_->forward(waiting->frame(), *waiting, [waiting](base::Result<base::Buffers> response) {
        if (!response) return waiting->reply_error(response.error());

        const base::Duration throttle_time = throttle_time_of(*response, waiting->header());
        if (throttle_time > base::Duration::zero()) waiting->connection().mute_for(throttle_time);
        waiting->reply_encoded(std::move(*response));
    });
}

void Broker::on_appended(Partition& partition) {
    reporter_->mark_dirty(partition);
    log_manager_->on_appended(partition);
    if (partition.awaits_sync()) sync_before_commit(partition);
}

void Broker::record_produced(const node::Request& request, std::int64_t bytes, std::int64_t records) {
    if (request.connection().az() != net::outside) return; // Remote log metadata is not client traffic.
    const base::Instant now = services_.loop.turn_time();
    bytes_in_.add(bytes, now);
    records_in_.add(records, now);
    if (Clients::Client* client = clients_.client_for(request.connection(), request.header()))
        client->add_produced(bytes, records, now);
}

void Broker::record_fetched(const node::Request& request, std::int64_t bytes) {
    if (request.connection().az() != net::outside) return;
    const base::Instant now = services_.loop.turn_time();
    if (!Clients::is_browsing(request.connection(), request.header())) bytes_out_.add(bytes, now);

    if (Clients::Client* client = clients_.client_for(request.connection(), request.header()))
        client->add_fetched(bytes, now);
    reporter_->mark_dirty();
}

void Broker::record_fetched(const replica::TopicPartitionId& key, std::size_t bytes) {
    Partition* here = bytes > 0 ? partition(key.topic, key.partition) : nullptr;
    if (!here) return;
    here->bytes_out += static_cast<std::int64_t>(bytes);
    meter_->mark_dirty(*here);
}

} // namespace broker
