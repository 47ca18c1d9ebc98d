#include "kafka/broker/meter.h"

#include "io/net/faults/gate.h"
#include "kafka/broker/broker.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/handlers/produce.h"
#include "kafka/broker/tiered/remote_log_manager.h"
#include "kafka/metadata/client_quotas.h"
#include "kafka/wire/api_table.h"
#include "platform/resources.h"

namespace broker {

using metrics::Counter;

namespace {

/// Returns the quota's index in metrics::Throttling::names.
std::size_t kind_of_quota(std::string_view quota) {
    return quota == metadata::producer_byte_rate ? 0 : quota == metadata::consumer_byte_rate ? 1 : 2;
}

api::PartitionKey row_key(const Partition& partition) {
    return {partition.name().topic, partition.name().partition.value};
}

/// As in Kafka's OngoingReassignmentState, the replicas that are being added do not count.
std::int32_t metered_replication_factor(const Partition& partition, const metadata::ClusterImage& image) {
    const metadata::PartitionInfo* info = image.partition(partition.topic_id(), partition.name().partition);
    if (!info) return static_cast<std::int32_t>(partition.assignment().replicas.size());
    return static_cast<std::int32_t>(info->replicas.size() - info->adding.size());
}

metrics::ReplicaSample replica_sample_of(Partition& partition, const metadata::ClusterImage& image,
                                         RemoteLogManager* remote) {
    return {.leads = partition.leads(),
            .replicas = metered_replication_factor(partition, image),
            .in_sync = static_cast<std::int32_t>(partition.assignment().isr.size()),
            .needed = partition.leads() ? partition.leader()->effective_min_isr() : 0,
            .size = partition.size(),
            .segments = partition.log() ? static_cast<std::int64_t>(partition.log()->segment_count()) : 0,
            .log_start = partition.log_start().value,
            .high_watermark = partition.high_watermark().value,
            .log_end = partition.log_end().value,
            .bytes_in = partition.bytes_in().total(),
            .records_in = partition.records_in().total(),
            .bytes_out = partition.bytes_out,
            .compacted = partition.compacted,
            .remote = remote ? remote->sample(partition) : std::nullopt};
}

/// All brokers sample at the same moment, so their data points align and an idle machine wakes only once.
base::Duration time_to_next_sample() {
    constexpr auto second = std::chrono::seconds(1);
    constexpr auto just_after = std::chrono::milliseconds(1);
    return second - std::chrono::system_clock::now().time_since_epoch() % second + just_after;
}

} // namespace

api::LatencySplit latency_split_of(const net::RequestTiming& timing) {
    return {(timing.started - timing.received).count(), (timing.handled - timing.started).count(),
            (timing.responded - timing.handled).count(), (timing.released - timing.responded).count(),
            (timing.sent - timing.released).count()};
}

Meter::Meter(Broker& broker, storage::MeteredDisk::Uses& disk, std::function<void(metrics::Sample)> on_sample)
    : broker_(broker), disk_(disk), on_sample_(std::move(on_sample)),
      last_sample_at_(std::chrono::steady_clock::now()), timer_(broker.loop()),
      frozen_timer_(broker.loop().gate() ? broker.loop().gate()->loop() : broker.loop()) {
    read_resources(); // Discard the CPU time that the thread used before this broker started.
    sample_ = {.first = true};
    schedule_sample();
}

void Meter::on_request_done(const net::Connection& connection, const net::RequestTiming& timing) {
    const bool of_client = connection.az() == net::outside,
               fetches = timing.kind == wire::FetchRequest::api.key;
    // Writes of remote log metadata wait for disk syncs, and would pass for the latency of producers.
    if (!of_client && timing.kind == wire::ProduceRequest::api.key) return;

    metrics::RequestTimes*& times = fetches && !of_client
                                        ? request_times_.back()
                                        : request_times_.at(static_cast<std::size_t>(timing.kind));
    if (!times) {
        times = &sample_.requests[!fetches    ? wire::api_name(timing.kind)
                                  : of_client ? "FetchConsumer"
                                              : "FetchFollower"];
    }

    const api::LatencySplit split = latency_split_of(timing);
    metrics::Histogram* part = times->parts.data();
    for (const std::int64_t ns :
         {split.queue, split.handling, split.waiting, split.behind, split.sending, split.total()})
        part++->add(ns);

    if (timing.kind == wire::ProduceRequest::api.key) {
        if (Clients::Client* client = Clients::find_client(connection))
            client->reading.produce_latency.add(split.total());
    }

    count(Counter::network_in, static_cast<std::int64_t>(timing.request_bytes));
    count(Counter::network_out, static_cast<std::int64_t>(timing.response_bytes));
    if (of_client) {
        count(Counter::client_traffic,
              static_cast<std::int64_t>(timing.request_bytes + timing.response_bytes));
    }
}

void Meter::record_throttle(std::string_view quota, double amount, std::int32_t wait_ms) {
    metrics::Throttling& throttling = sample_.throttling[kind_of_quota(quota)];
    ++throttling.times;
    throttling.wait_ms += wait_ms;
    throttling.bytes += static_cast<std::int64_t>(amount);
}

void Meter::forget(Partition& partition) {
    changed_.erase(&partition);
    sample_.replicas.emplace_back(row_key(partition), std::nullopt);
}

void Meter::schedule_sample() {
    timer_.set_after(time_to_next_sample(), [this] { read(); });
}

void Meter::sample_while_frozen() {
    frozen_timer_.set_after(time_to_next_sample(), [this] {
        if (!broker_.frozen()) return;

        metrics::Sample sample{.broker = broker_.config().id.value, .frozen = true};
        broker_.clients().read(std::chrono::steady_clock::now(), [&](const Clients::Client& client) {
            sample.clients.emplace_back(client.name, client.reading);
        });
        on_sample_(std::move(sample));

        sample_while_frozen();
    });
}

void Meter::read_resources() {
    const auto usage = platform::thread_cpu_usage().value_or(platform::CpuUsage());
    count(Counter::cpu_user_us, usage.user_us - std::exchange(user_us_, usage.user_us));
    count(Counter::cpu_system_us, usage.system_us - std::exchange(system_us_, usage.system_us));

    count(Counter::read_bytes, disk_.reads.bytes.exchange(0));
    count(Counter::reads, disk_.reads.operations.exchange(0));
    count(Counter::read_ns, disk_.reads.ns.exchange(0));
    count(Counter::written_bytes, disk_.writes.bytes.exchange(0));
    count(Counter::writes, disk_.writes.operations.exchange(0));
    count(Counter::write_ns, disk_.writes.ns.exchange(0));
    count(Counter::syncs, disk_.syncs.operations.exchange(0));
    count(Counter::sync_ns, disk_.syncs.ns.exchange(0));
}

void Meter::read() {
    const base::Instant now = std::chrono::steady_clock::now();

    sample_.broker = broker_.config().id.value;
    sample_.seconds = std::max(
        1, static_cast<std::int32_t>(
               std::chrono::round<std::chrono::seconds>(now - std::exchange(last_sample_at_, now)).count()));
    sample_.connections = static_cast<std::int32_t>(broker_.connections());
    sample_.fetch_sessions = static_cast<std::int32_t>(broker_.fetch().sessions());
    sample_.waiting_fetches = static_cast<std::int32_t>(broker_.fetch().waiting());
    sample_.waiting_produces = static_cast<std::int32_t>(broker_.produce().waiting());
    sample_.log_dir_offline = static_cast<bool>(broker_.log_dir().offline());

    read_resources();
    RemoteLogManager* remote = broker_.remote_log_manager();
    if (remote) sample_.remote_threads = remote->sample_threads();

    for (Partition* partition : std::exchange(changed_, {})) {
        sample_.replicas.emplace_back(row_key(*partition),
                                      replica_sample_of(*partition, broker_.image(), remote));
    }
    broker_.clients().read(now, [this](const Clients::Client& client) {
        sample_.clients.emplace_back(client.name, client.reading);
        if (client.reading.throttle_ms > 0)
            ++sample_.throttling[kind_of_quota(client.throttling_quota)].clients;
    });

    for (const auto& [group, records] : broker_.share_fetch().acquired_records())
        sample_.share_groups[group].in_flight = records;

    request_times_ = {};
    on_sample_(std::exchange(sample_, {}));
    schedule_sample();
}

} // namespace broker
