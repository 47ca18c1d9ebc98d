#include "metrics/metrics_aggregator.h"

#include "analysis/progress.h"
#include "metrics/catalogue.h"

#include <cmath>

namespace metrics {

namespace {

constexpr double ns_per_ms = 1e6, ns_per_s = 1e9;

void count_replica(BrokerMetrics& broker, const std::string& topic, const ReplicaSample& replica,
                   std::int64_t each) {
    broker.size += each * replica.size;
    broker.topics[topic].size += each * replica.size;
    broker.topics[topic].replicas += each;

    if (!replica.leads) return;
    broker.leaders += each;
    broker.under_replicated += each * (replica.in_sync < replica.replicas);
    broker.at_min_isr += each * (replica.in_sync == replica.needed);
    broker.under_min_isr += each * (replica.in_sync < replica.needed);

    if (!replica.remote) return;
    for (std::size_t i = 0; i < remote_gauges.size(); ++i) {
        const std::int64_t amount = each * (*replica.remote).*remote_gauges[i].of_partition;
        broker.remote_levels[i] += amount;
        broker.topics[topic].remote_levels[i] += amount;
    }
}

/// Adds the growth of a replica's tiered storage totals to `flow`. If `now` has none, it inherits the old
/// totals, so that they are not counted twice when the broker leads again.
void add_remote_flow(const ReplicaSample& before, ReplicaSample& now, ReplicaSample& flow) {
    if (!before.remote && !now.remote) return;

    const RemoteLogSample old = before.remote.value_or(RemoteLogSample());
    if (!now.remote) {
        now.remote = old;
        for (const RemoteGauge& gauge : remote_gauges) (*now.remote).*gauge.of_partition = 0;
    }

    if (!flow.remote) flow.remote.emplace();
    for (const RemoteMeter& meter : remote_meters) {
        const std::int64_t total = (*now.remote).*meter.of_partition, known = old.*meter.of_partition;
        (*flow.remote).*meter.of_partition += total >= known ? total - known : total;
    }
}

void update_replicas(BrokerMetrics& broker, Sample& sample) {
    std::map<std::string, ReplicaSample> flows;
    for (auto& [key, now] : std::exchange(sample.replicas, {})) {
        const auto [known, is_new] = broker.replicas.try_emplace(key);
        if (!is_new) count_replica(broker, key.topic, known->second, -1);
        if (!now) {
            broker.replicas.erase(known);
            continue;
        }

        count_replica(broker, key.topic, *now, 1);

        ReplicaSample& flow = flows[key.topic];
        flow.bytes_in += now->bytes_in - known->second.bytes_in;
        flow.records_in += now->records_in - known->second.records_in;
        flow.bytes_out += now->bytes_out - known->second.bytes_out;
        add_remote_flow(known->second, *now, flow);

        known->second = *now;
    }

    std::erase_if(broker.topics, [](const auto& topic) { return topic.second.replicas == 0; });
    for (auto& [name, topic] : broker.topics) {
        const auto found = flows.find(name);
        const ReplicaSample flow = found == flows.end() ? ReplicaSample() : found->second;

        topic.bytes_in.mark(flow.bytes_in, sample.seconds);
        topic.records_in.mark(flow.records_in, sample.seconds);
        topic.bytes_out.mark(flow.bytes_out, sample.seconds);

        if (flow.remote) topic.remote_rates.resize(remote_meters.size());
        for (std::size_t i = 0; i < topic.remote_rates.size(); ++i) {
            topic.remote_rates[i].mark(flow.remote ? (*flow.remote).*remote_meters[i].of_partition : 0,
                                       sample.seconds);
        }

        // Coordinator writes count too, as in Kafka.
        sample.counters[Counter::bytes_in] += flow.bytes_in;
        sample.counters[Counter::records_in] += flow.records_in;
        sample.counters[Counter::bytes_out] += flow.bytes_out;
    }
}

class BrokerPoints {
public:
    BrokerPoints(const BrokerMetrics& broker, std::vector<api::Point>& points)
        : broker_(broker), points_(points) {}

    void add_traffic() {
        using enum Counter;
        constexpr std::pair<const char*, Counter> rates[] = {{"BytesInPerSec", bytes_in},
                                                             {"BytesOutPerSec", bytes_out},
                                                             {"MessagesInPerSec", records_in},
                                                             {"ReplicationBytesInPerSec", replication_in},
                                                             {"ReplicationBytesOutPerSec", replication_out},
                                                             {"TrafficBytes", client_traffic},
                                                             {"ConnectionCreationRate", connections_opened},
                                                             {"ConnectionCloseRate", connections_closed},
                                                             {"VolumeReadBytes", read_bytes},
                                                             {"VolumeWriteBytes", written_bytes},
                                                             {"VolumeReadOps", reads},
                                                             {"VolumeWriteOps", writes}};

        for (const auto& [name, counter] : rates) add(name, broker_[counter].rate);
        add("ConnectionCount", broker_.last.connections);

        std::map<std::string, std::int32_t> connections{{"", 0}};
        for (const auto& [name, client] : broker_.last.clients) {
            connections[name.listener.starts_with("SASL_IAM") ? "IAM"
                        : name.listener.starts_with("SASL")   ? "SASL_SCRAM"
                        : name.principal == "User:ANONYMOUS"  ? ""
                                                              : "SSL"] += client.connections;
        }
        for (const auto& [how, count] : connections) add("ClientConnectionCount", count).authentication = how;

        for (std::size_t kind = 0; kind < Throttling::names.size(); ++kind) {
            const Throttling& it = broker_.last.throttling[kind];
            const std::string name = std::string(Throttling::names[kind]) + "Throttle";
            add(name + "Time", it.wait_ms / std::max<std::int64_t>(1, it.times));
            add(name + "QueueSize", it.clients);
            if (find_metric(name + "ByteRate")) add(name + "ByteRate", it.bytes / broker_.last.seconds);
        }
    }

    void add_requests() {
        Histogram work;
        for (const auto& [kind, times] : broker_.last.requests) {
            work.add(times.parts[RequestTimes::local]);
            for (std::size_t part = 0; part < times.parts.size(); ++part) {
                if (std::string name = fmt::format("{}{}Mean", kind, RequestTimes::names[part]);
                    find_metric(name))
                    add(std::move(name), times.parts[part].mean() / ns_per_ms);
            }

            if (kind == "FetchFollower")
                add("RequestExemptFromThrottleTime", times.parts[RequestTimes::local].mean() / ns_per_ms);
            if (kind != "Produce") continue;
            add("ProduceTotalTimeMsP50", times.parts[RequestTimes::total].percentile(0.5) / ns_per_ms);
            add("ProduceTotalTimeMsP99", times.parts[RequestTimes::total].percentile(0.99) / ns_per_ms);
        }

        add("RequestsPerSec", static_cast<double>(work.count()) / broker_.last.seconds);
        add("RequestHandlerAvgIdlePercent", broker_.handler_idle());

        if (work.count() == 0) return;
        add("RequestTime", work.mean() / ns_per_ms);
        add("RequestBytesMean", broker_.last.counters[Counter::network_in] / work.count());
    }

    void add_resources(const api::BrokerRow& row, const MachineStats& machine, std::int64_t brokers) {
        constexpr double us_per_percent = 1e4;

        const double user = std::min(100.0, broker_[Counter::cpu_user_us].rate / us_per_percent);
        const double system = std::min(100 - user, broker_[Counter::cpu_system_us].rate / us_per_percent);
        add("CpuUser", user);
        add("CpuSystem", system);
        add("CpuIdle", 100 - user - system);
        add("NetworkProcessorAvgIdlePercent", (100 - user - system) / 100);

        add("MemoryUsed", machine.resident);
        add("MemoryFree", machine.free);
        add("MemoryBuffered", machine.buffered);
        add("MemoryCached", machine.cached);
        add("SwapUsed", machine.swap_total - machine.swap_free);
        add("SwapFree", machine.swap_free);

        const auto percent = [](std::int64_t part, std::int64_t whole) {
            return 100 * static_cast<double>(part) / static_cast<double>(std::max<std::int64_t>(1, whole));
        };

        // The file system may have less room than the volume. That counts only when the alarm has to warn.
        const double of_volume = percent(broker_.size, row.disk_size),
                     of_file_system = percent(broker_.size, broker_.size + machine.disk_free / brokers);
        add("KafkaDataLogsDiskUsed", row.disk == api::DiskState::full || row.volume_full
                                         ? 100
                                         : std::max(of_volume, of_file_system >= 80 ? of_file_system : 0));
        add("RootDiskUsed", percent(machine.disk_used, machine.disk_used + machine.disk_free));

        const double reading = broker_[Counter::read_ns].rate / ns_per_s,
                     writing = broker_[Counter::write_ns].rate / ns_per_s;
        add("VolumeTotalReadTime", reading);
        add("VolumeTotalWriteTime", writing);
        add("VolumeQueueLength", reading + writing);
    }

    void add_replicas() {
        add("PartitionCount", broker_.replicas.size());
        add("LeaderCount", broker_.leaders);
        add("UnderReplicatedPartitions", broker_.under_replicated);
        add("UnderMinIsrPartitionCount", broker_.under_min_isr);
        add("LogSizeBytes", broker_.size);
    }

    void add_remote_tier() {
        const auto& threads = broker_.last.remote_threads;
        if (!threads) return;
        add("RemoteLogManagerTasksAvgIdlePercent", threads->tasks_idle);
        add("RemoteLogReaderAvgIdlePercent", threads->readers_idle);
        add("RemoteLogReaderTaskQueueSize", threads->queued_reads);
        for (const RemoteMeter& meter : remote_meters)
            if (find_metric(meter.name)) add(meter.name, broker_[meter.of_broker].rate);
        add_remote_levels(broker_.remote_levels, {});
    }

    /// As on MSK, a topic's metrics appear with its first record.
    void add_topics() {
        for (const auto& [name, topic] : broker_.topics) {
            if (topic.size + topic.bytes_in.count == 0 && topic.remote_rates.empty()) continue;

            add("LogSizeBytes", topic.size).topic = name;
            add("BytesInPerSec", topic.bytes_in.rate).topic = name;
            add("MessagesInPerSec", topic.records_in.rate).topic = name;
            add("BytesOutPerSec", topic.bytes_out.rate).topic = name;

            if (topic.remote_rates.empty()) continue;
            for (std::size_t i = 0; i < remote_meters.size(); ++i) {
                if (find_metric(remote_meters[i].name))
                    add(remote_meters[i].name, topic.remote_rates[i].rate).topic = name;
            }
            add_remote_levels(topic.remote_levels, name);
        }
    }

private:
    void add_remote_levels(const BrokerMetrics::RemoteLevels& levels, const std::string& topic) {
        for (std::size_t i = 0; i < levels.size(); ++i)
            if (find_metric(remote_gauges[i].name)) add(remote_gauges[i].name, levels[i]).topic = topic;
    }

    template <class Number>
    api::Series& add(std::string metric, Number value) {
        points_.push_back({{std::move(metric), broker_.last.broker}, static_cast<double>(value)});
        return points_.back().series;
    }

    const BrokerMetrics& broker_;
    std::vector<api::Point>& points_;
};

} // namespace

void Meter::mark(std::int64_t amount, std::int32_t in_seconds) {
    count += amount;
    seconds += in_seconds;
    if (count == 0) return;
    rate = static_cast<double>(amount) / in_seconds;
    constexpr double windows[] = {60, 300, 900};
    for (std::size_t i = 0; i < averages.size(); ++i)
        averages[i] -= std::expm1(-in_seconds / windows[i]) * (rate - averages[i]);
}

double BrokerMetrics::handler_idle() const {
    double busy = 0;
    for (const auto& [kind, times] : last.requests) {
        busy += times.parts[RequestTimes::local].mean() *
                static_cast<double>(times.parts[RequestTimes::local].count());
    }
    return std::max(0.0, 1 - busy / ns_per_s / last.seconds);
}

void MetricsAggregator::take(Sample sample) {
    BrokerMetrics& broker = brokers_[sample.broker];
    if (sample.first) broker = {};

    update_replicas(broker, sample);
    for (std::size_t i = 0; i < broker.meters.size(); ++i)
        broker.meters[i].mark(sample.counters.all[i], sample.seconds);

    for (const auto& [kind, times] : sample.requests) {
        for (std::size_t part = 0; part < times.parts.size(); ++part)
            broker.requests[kind].newer.parts[part].add(times.parts[part]);
    }
    for (auto& [kind, requests] : broker.requests) {
        const auto found = sample.requests.find(kind);
        requests.meter.mark(found == sample.requests.end() ? 0 : found->second.parts[0].count(),
                            sample.seconds);
        if (requests.meter.seconds % 30 < sample.seconds) requests.older = std::exchange(requests.newer, {});
    }

    broker.last = std::move(sample);
    broker.seconds_since_sample = -1;
}

void MetricsAggregator::tick(ClusterSnapshot snapshot, const MachineStats& machine, std::int64_t now_ms) {
    const ClusterSnapshot previous = std::exchange(snapshot_, std::move(snapshot));
    machine_ = machine;
    points_.clear();
    points_.push_back({{"ActiveControllerCount"}, snapshot_.controller_is_active ? 1.0 : 0.0});
    if (snapshot_.controller_is_active) {
        points_.push_back({{"GlobalTopicCount"}, static_cast<double>(snapshot_.topics)});
        points_.push_back({{"GlobalPartitionCount"}, static_cast<double>(snapshot_.partitions)});
        points_.push_back({{"OfflinePartitionsCount"}, static_cast<double>(snapshot_.offline)});
    }
    std::erase_if(brokers_, [this](const auto& broker) {
        return std::ranges::count(snapshot_.brokers, broker.first, &api::BrokerRow::id) == 0;
    });

    // A frozen broker stays online until it is fenced, but its samples stop. One may be late.
    const auto is_active = [this](const api::BrokerRow& row) {
        const auto found = brokers_.find(row.id);
        const bool reports = found != brokers_.end() && found->second.seconds_since_sample <= 0;
        return reports && row.state == api::NodeState::online;
    };
    const auto active_brokers = std::ranges::count_if(snapshot_.brokers, is_active);
    points_.push_back({{"ActiveBrokerCount"}, static_cast<double>(active_brokers)});
    points_.push_back(
        {{"InactiveBrokerCount"}, static_cast<double>(std::ssize(snapshot_.brokers) - active_brokers)});

    for (const api::BrokerRow& row : snapshot_.brokers) {
        const auto found = brokers_.find(row.id);
        if (found == brokers_.end() || ++found->second.seconds_since_sample > 0) continue;
        // Skip a broker that has not read the metadata log yet: it would report no partitions and an empty
        // disk.
        if (found->second.replicas.empty() && (found->second.last.first || row.replicas > 0)) continue;
        BrokerPoints points(found->second, points_);
        points.add_traffic();
        points.add_requests();
        points.add_resources(row, machine_, std::ssize(snapshot_.brokers));
        points.add_replicas();
        points.add_remote_tier();
    }
    for (const auto& [id, broker] : brokers_)
        if (broker.seconds_since_sample == 0) BrokerPoints(broker, points_).add_topics();
    add_group_progress(now_ms);
    add_share_groups();
    add_lags(previous.logs);
}

void MetricsAggregator::add_group_progress(std::int64_t now_ms) {
    std::vector<const api::GroupRow*> rows;
    for (const api::GroupRow& row : snapshot_.groups) rows.push_back(&row);

    const auto log_range = [this](const api::PartitionKey& key) -> std::optional<api::LogRange> {
        const auto found = snapshot_.logs.find(key);
        return found == snapshot_.logs.end() ? std::nullopt : std::optional(found->second);
    };
    groups_.tick(rows, log_range, now_ms);
    groups_.append_to(points_);
}

void MetricsAggregator::add_share_groups() {
    for (const api::GroupRow& group : snapshot_.groups) {
        if (group.type != "share") continue;

        double in_flight = 0, redelivered = 0;
        for (const auto& [id, broker] : brokers_) {
            const auto found = broker.last.share_groups.find(group.id);
            if (broker.seconds_since_sample != 0 || found == broker.last.share_groups.end()) continue;
            in_flight += static_cast<double>(found->second.in_flight);
            redelivered += static_cast<double>(found->second.redelivered) / broker.last.seconds;
        }

        points_.push_back({{.metric = "ShareRecordsInFlight", .group = group.id}, in_flight});
        points_.push_back({{.metric = "ShareRedeliveriesPerSec", .group = group.id}, redelivered});
    }
}

std::optional<std::int64_t> MetricsAggregator::high_watermark(const api::PartitionKey& key) const {
    std::optional<std::int64_t> highest; // An isolated broker may still believe that it leads.
    for (const auto& [id, broker] : brokers_) {
        if (const auto found = broker.replicas.find(key);
            found != broker.replicas.end() && found->second.leads)
            highest = std::max(highest.value_or(0), found->second.high_watermark);
    }
    return highest;
}

void MetricsAggregator::add_lags(const std::map<api::PartitionKey, api::LogRange>& previous) {
    struct Lag {
        api::LagSum sum;
        double max_lag = 0, longest = 0;
        bool has_pace = true;
    };

    auto before = std::exchange(consumption_rates_, {});
    std::vector<api::Point> of_partitions;

    for (const api::GroupRow& group : snapshot_.groups) {
        std::map<std::string, Lag> topics;
        for (const api::GroupOffset& at : group.offsets) {
            const std::pair key{group.id, api::PartitionKey{at.topic, at.partition}};
            ConsumptionRate& pace =
                consumption_rates_
                    .insert(consumption_rates_.end(),
                            before.extract(before.try_emplace(key, ConsumptionRate{at.offset}).first))
                    ->second;
            ++pace.seconds_since_commit;
            if (at.offset != pace.offset)
                pace = {at.offset, at.offset - pace.offset, pace.seconds_since_commit, 0};

            const auto row = snapshot_.logs.find(key.second);
            if (row == snapshot_.logs.end()) continue;

            // The leader's sample is from the same moment as the commits. During a leader change it is
            // missing or stale.
            std::int64_t end = high_watermark(key.second).value_or(row->second.end);
            if (const auto known = previous.find(key.second); known != previous.end())
                end = std::max(end, std::min(known->second.end, row->second.end));
            // A commit of this second can be slightly newer than the sample.
            if (pace.seconds_since_commit == 0) end = std::max(end, at.offset);

            Lag& topic = topics[at.topic];
            const auto records =
                at.state == api::CommitState::valid ? api::lag_between(at.offset, end) : std::nullopt;
            topic.sum.add(records);
            if (!records) continue;

            const auto lag = static_cast<double>(*records);
            topic.max_lag = std::max(topic.max_lag, lag);
            of_partitions.push_back({{"OffsetLag", 0, at.topic, group.id, at.partition}, lag});

            if (lag > 0 && pace.step <= 0) {
                topic.has_pace = false;
                continue;
            }

            const double time =
                lag > 0
                    ? lag * static_cast<double>(std::max(pace.commit_interval_s, pace.seconds_since_commit)) /
                          static_cast<double>(pace.step)
                    : 0;
            topic.longest = std::max(topic.longest, time);
            of_partitions.push_back({{"EstimatedTimeLag", 0, at.topic, group.id, at.partition}, time});
        }

        for (const auto& [name, lag] : topics) {
            if (!lag.sum.records()) continue;

            points_.push_back({{"SumOffsetLag", 0, name, group.id}, static_cast<double>(*lag.sum.records())});
            points_.push_back({{"MaxOffsetLag", 0, name, group.id}, lag.max_lag});
            if (lag.has_pace || lag.longest > 0)
                points_.push_back({{"EstimatedMaxTimeLag", 0, name, group.id}, lag.longest});
        }
    }

    std::ranges::move(of_partitions, std::back_inserter(points_));
}

} // namespace metrics
