#include "metrics/exposition.h"

#include "base/utf8.h"
#include "metrics/metrics_aggregator.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

namespace metrics {

namespace {

/// Groups lines by metric family, whatever order they are added in.
class MetricFamilies {
public:
    template <class Number>
    void add(std::string_view family, std::string_view labels, Number value) {
        auto found = lines_.find(family);
        if (found == lines_.end()) found = lines_.emplace(family, std::string()).first;
        std::string& out = found->second.append(family);
        if (!labels.empty()) out.append(1, '{').append(labels).append(1, '}');
        out.append(1, ' ').append(fmt::to_string(value)).append(1, '\n');
    }
    void add_meter(const std::string& bean, const std::string& labels, const Meter& meter) {
        add(bean + "_Count", labels, meter.count);
        add(bean + "_MeanRate", labels,
            static_cast<double>(meter.count) / static_cast<double>(meter.seconds));
        add(bean + "_OneMinuteRate", labels, meter.averages[0]);
        add(bean + "_FiveMinuteRate", labels, meter.averages[1]);
        add(bean + "_FifteenMinuteRate", labels, meter.averages[2]);
    }
    std::string text() const {
        std::string out;
        for (const auto& [family, lines] : lines_) {
            const char* type = family.ends_with("_total")    ? "counter"
                               : family.starts_with("kafka") ? "untyped"
                                                             : "gauge";
            out.append(fmt::format("# HELP {0} Measured by Riparium\n# TYPE {0} {1}\n", family, type))
                .append(lines);
        }

        return out;
    }

private:
    std::map<std::string, std::string, std::less<>> lines_;
};

/// Escapes the value, because a group ID can contain any bytes.
std::string label(std::string_view key, std::string_view value) {
    std::string out = std::string(key) + "=\"";
    while (!value.empty()) {
        const char32_t c = base::take_utf8(value);
        if (c == '"' || c == '\\' || c == '\n') out += '\\';
        base::append_utf8(out, c == '\n' ? 'n' : c);
    }
    return out + '"';
}

std::string name_label(std::string_view name) {
    return label("name", name);
}

void expose_traffic(MetricFamilies& out, const BrokerMetrics& broker) {
    using enum Counter;

    const std::string bean = "kafka_server_BrokerTopicMetrics";
    constexpr std::pair<const char*, Counter> meters[] = {{"MessagesInPerSec", records_in},
                                                          {"BytesInPerSec", bytes_in},
                                                          {"BytesOutPerSec", bytes_out},
                                                          {"BytesRejectedPerSec", bytes_rejected},
                                                          {"TotalProduceRequestsPerSec", produced_batches},
                                                          {"FailedProduceRequestsPerSec", failed_batches},
                                                          {"TotalFetchRequestsPerSec", fetched_partitions},
                                                          {"FailedFetchRequestsPerSec", failed_fetches},
                                                          {"ReplicationBytesInPerSec", replication_in},
                                                          {"ReplicationBytesOutPerSec", replication_out}};
    for (const auto& [name, counter] : meters) out.add_meter(bean, name_label(name), broker[counter]);

    for (const auto& [name, topic] : broker.topics) {
        if (topic.bytes_in.count + topic.bytes_out.count == 0) continue;

        const std::string which = ',' + label("topic", name);
        out.add_meter(bean, name_label("MessagesInPerSec") + which, topic.records_in);
        out.add_meter(bean, name_label("BytesInPerSec") + which, topic.bytes_in);
        out.add_meter(bean, name_label("BytesOutPerSec") + which, topic.bytes_out);
    }

    const std::string sockets = "kafka_server_socket_server_metrics_connection_",
                      processor = label("networkProcessor", "0");
    out.add(sockets + "count", processor, broker.last.connections);
    out.add(sockets + "creation_rate", processor, broker[connections_opened].averages[0]);
    out.add(sockets + "close_rate", processor, broker[connections_closed].averages[0]);

    const double idle = std::max(0.0, 1 - (broker[cpu_user_us].rate + broker[cpu_system_us].rate) / 1e6);
    out.add("kafka_network_SocketServer_Value", name_label("NetworkProcessorAvgIdlePercent"), idle);
    out.add("kafka_network_Processor_Value", name_label("IdlePercent") + ',' + processor, idle);
}

void expose_remote_tier(MetricFamilies& out, const BrokerMetrics& broker) {
    const auto& threads = broker.last.remote_threads;
    if (!threads) return;

    const std::string bean = "kafka_server_BrokerTopicMetrics";
    const auto add_levels = [&](const BrokerMetrics::RemoteLevels& levels, const std::string& which) {
        for (std::size_t i = 0; i < levels.size(); ++i)
            out.add(bean + "_Value", name_label(remote_gauges[i].name) + which, levels[i]);
    };

    add_levels(broker.remote_levels, {});
    for (const RemoteMeter& meter : remote_meters)
        out.add_meter(bean, name_label(meter.name), broker[meter.of_broker]);
    out.add_meter(bean, name_label("RemoteDeleteRequestsPerSec"), broker[Counter::remote_deletes]);
    out.add_meter(bean, name_label("RemoteDeleteErrorsPerSec"), broker[Counter::remote_delete_errors]);

    for (const auto& [name, topic] : broker.topics) {
        if (topic.remote_rates.empty()) continue;

        const std::string which = ',' + label("topic", name);
        add_levels(topic.remote_levels, which);
        for (std::size_t i = 0; i < remote_meters.size(); ++i)
            out.add_meter(bean, name_label(remote_meters[i].name) + which, topic.remote_rates[i]);
    }

    out.add("kafka_log_remote_RemoteLogManager_Value", name_label("RemoteLogManagerTasksAvgIdlePercent"),
            threads->tasks_idle);
    constexpr std::string_view readers =
        "org_apache_kafka_storage_internals_log_RemoteStorageThreadPool_Value";
    out.add(readers, name_label("RemoteLogReaderAvgIdlePercent"), threads->readers_idle);
    out.add(readers, name_label("RemoteLogReaderTaskQueueSize"), threads->queued_reads);
}

void expose_requests(MetricFamilies& out, const BrokerMetrics& broker) {
    const std::string bean = "kafka_network_RequestMetrics";
    constexpr std::pair<const char*, double> shares[] = {{"_Min", 0},
                                                         {"_50thPercentile", 0.5},
                                                         {"_75thPercentile", 0.75},
                                                         {"_95thPercentile", 0.95},
                                                         {"_98thPercentile", 0.98},
                                                         {"_99thPercentile", 0.99},
                                                         {"_999thPercentile", 0.999},
                                                         {"_Max", 1}};

    for (const auto& [kind, requests] : broker.requests) {
        const std::string which = ',' + label("request", kind);
        out.add_meter(bean, name_label("RequestsPerSec") + which, requests.meter);

        for (std::size_t part = 0; part < RequestTimes::names.size(); ++part) {
            Histogram times = requests.older.parts[part];
            times.add(requests.newer.parts[part]);

            const std::string labels = name_label(RequestTimes::names[part]) + which;
            out.add(bean + "_Count", labels, requests.meter.count);
            out.add(bean + "_Mean", labels, times.mean() / 1e6);
            out.add(bean + "_StdDev", labels, times.deviation() / 1e6);
            for (const auto& [attribute, share] : shares)
                out.add(bean + attribute, labels, times.percentile(share) / 1e6);
        }
    }

    // By Little's law, the mean length of a queue is the time spent in it per second.
    for (const auto& [name, part] : {std::pair("RequestQueueSize", RequestTimes::queue),
                                     {"ResponseQueueSize", RequestTimes::response_queue}}) {
        double waited_ns = 0;
        for (const auto& [kind, times] : broker.last.requests)
            waited_ns += times.parts[part].mean() * static_cast<double>(times.parts[part].count());
        out.add("kafka_network_RequestChannel_Value", name_label(name),
                waited_ns / 1e9 / broker.last.seconds);
    }

    out.add("kafka_server_KafkaRequestHandlerPool_OneMinuteRate", name_label("RequestHandlerAvgIdlePercent"),
            broker.handler_idle());
    out.add("kafka_server_FetchSessionCache_Value", name_label("NumIncrementalFetchSessions"),
            broker.last.fetch_sessions);
    for (const auto& [kind, waiting] :
         {std::pair("Produce", broker.last.waiting_produces), {"Fetch", broker.last.waiting_fetches}}) {
        out.add("kafka_server_DelayedOperationPurgatory_Value",
                name_label("PurgatorySize") + ',' + label("delayedOperation", kind), waiting);
    }
}

void expose_replicas(MetricFamilies& out, const BrokerMetrics& broker) {
    const std::string bean = "kafka_server_ReplicaManager";
    out.add(bean + "_Value", name_label("PartitionCount"), broker.replicas.size());
    out.add(bean + "_Value", name_label("LeaderCount"), broker.leaders);
    out.add(bean + "_Value", name_label("UnderReplicatedPartitions"), broker.under_replicated);
    out.add(bean + "_Value", name_label("UnderMinIsrPartitionCount"), broker.under_min_isr);
    out.add(bean + "_Value", name_label("AtMinIsrPartitionCount"), broker.at_min_isr);
    out.add(bean + "_Value", name_label("OfflineReplicaCount"),
            broker.last.log_dir_offline ? broker.replicas.size() : 0);

    out.add_meter(bean, name_label("IsrShrinksPerSec"), broker[Counter::isr_shrinks]);
    out.add_meter(bean, name_label("IsrExpandsPerSec"), broker[Counter::isr_expands]);
    out.add_meter(bean, name_label("FailedIsrUpdatesPerSec"), broker[Counter::failed_isr_updates]);

    // Kafka counts this on the controller. The new leader counts it here, so the sum over brokers is the
    // same.
    out.add_meter("kafka_controller_ControllerStats", name_label("UncleanLeaderElectionsPerSec"),
                  broker[Counter::unclean_elections]);

    const std::string flushes = name_label("LogFlushRateAndTimeMs");
    out.add_meter("kafka_log_LogFlushStats", flushes, broker[Counter::syncs]);
    out.add("kafka_log_LogFlushStats_Mean", flushes,
            static_cast<double>(broker[Counter::sync_ns].count /
                                std::max<std::int64_t>(1, broker[Counter::syncs].count)) /
                1e6);
    out.add("kafka_log_LogManager_Value", name_label("OfflineLogDirectoryCount"),
            int{broker.last.log_dir_offline});

    std::string labels;
    for (const auto& [key, replica] : broker.replicas) {
        const std::string which = fmt::format("\",topic=\"{}\",partition=\"{}\"", key.topic, key.partition);

        const auto add = [&](std::string_view family, std::string_view name, std::int64_t value) {
            out.add(family, labels.assign("name=\"").append(name).append(which), value);
        };

        constexpr std::string_view partition = "kafka_cluster_Partition_Value", log = "kafka_log_Log_Value";
        add(partition, "UnderReplicated", replica.leads && replica.in_sync < replica.replicas);
        add(partition, "UnderMinIsr", replica.leads && replica.in_sync < replica.needed);
        add(partition, "InSyncReplicasCount", replica.leads ? replica.in_sync : 0);
        add(partition, "ReplicasCount", replica.leads ? replica.replicas : 0);

        add(log, "Size", replica.size);
        add(log, "NumLogSegments", replica.segments);
        add(log, "LogStartOffset", replica.log_start);
        add(log, "LogEndOffset", replica.log_end);
    }
}

/// The series of one broker that need the state of the others.
void expose_replication(MetricFamilies& out, const MetricsAggregator& aggregator, std::int32_t id) {
    std::int64_t max_lag = 0;
    for (const auto& [key, replica] : aggregator.brokers().at(id).replicas) {
        if (!replica.leads)
            max_lag = std::max(max_lag, aggregator.high_watermark(key).value_or(0) - replica.log_end);
    }
    out.add("kafka_server_ReplicaFetcherManager_Value",
            name_label("MaxLag") + ',' + label("clientId", "Replica"), max_lag);

    const auto& reassigning = aggregator.snapshot().reassigning;
    out.add("kafka_server_ReplicaManager_Value", name_label("ReassigningPartitions"),
            reassigning.contains(id) ? reassigning.at(id) : 0);
}

void expose_cluster(MetricFamilies& out, const ClusterSnapshot& snapshot) {
    constexpr std::string_view controller = "kafka_controller_KafkaController_Value",
                               groups = "kafka_coordinator_group_GroupMetadataManager_Value";

    const std::int64_t active = snapshot.controller_is_active;
    out.add(controller, name_label("ActiveControllerCount"), active);
    out.add(controller, name_label("OfflinePartitionsCount"), active * snapshot.offline);
    out.add(controller, name_label("GlobalPartitionCount"), active * snapshot.partitions);
    out.add(controller, name_label("GlobalTopicCount"), active * snapshot.topics);
    out.add(controller, name_label("PreferredReplicaImbalanceCount"),
            active * snapshot.non_preferred_leaders);

    const std::int64_t online =
        std::ranges::count(snapshot.brokers, api::NodeState::online, &api::BrokerRow::state);
    out.add(controller, name_label("ActiveBrokerCount"), active * online);
    out.add(controller, name_label("FencedBrokerCount"), active * (std::ssize(snapshot.brokers) - online));

    out.add(groups, name_label("NumGroups"), snapshot.groups.size());
    for (const std::string state : {"Stable", "Empty", "PreparingRebalance", "CompletingRebalance", "Dead"}) {
        out.add(groups, name_label("NumGroups" + state),
                std::ranges::count(snapshot.groups, state, &api::GroupRow::state));
    }

    std::size_t offsets = 0;
    for (const api::GroupRow& group : snapshot.groups) offsets += group.offsets.size();
    out.add(groups, name_label("NumOffsets"), offsets);
}

struct Panel {
    const char *title, *query, *legend, *unit;
};

constexpr Panel panels[] = {
    {"Bytes in", R"(rate(kafka_server_BrokerTopicMetrics_Count{name="BytesInPerSec",topic=""}[1m]))",
     "broker {{broker}}", "Bps"},
    {"Bytes out", R"(rate(kafka_server_BrokerTopicMetrics_Count{name="BytesOutPerSec",topic=""}[1m]))",
     "broker {{broker}}", "Bps"},
    {"Records in",
     R"(sum by (topic) (rate(kafka_server_BrokerTopicMetrics_Count{name="MessagesInPerSec",)"
     R"(topic!=""}[1m])))",
     "{{topic}}", "cps"},
    {"Produce time, p99",
     R"(kafka_network_RequestMetrics_99thPercentile{name="TotalTimeMs",request="Produce"})",
     "broker {{broker}}", "ms"},
    {"Consumer lag", R"(kafka_consumer_group_ConsumerLagMetrics_Value{name="SumOffsetLag"})",
     "{{groupId}} {{topic}}", "short"},
    {"Under-replicated partitions", R"(kafka_server_ReplicaManager_Value{name="UnderReplicatedPartitions"})",
     "broker {{broker}}", "short"},
    {"Offline partitions", R"(max(kafka_controller_KafkaController_Value{name="OfflinePartitionsCount"}))",
     "cluster", "short"},
    {"CPU", R"(sum by (broker) (rate(node_cpu_seconds_total{mode!="idle"}[1m])))", "broker {{broker}}",
     "percentunit"},
    {"Disk used", "1 - node_filesystem_avail_bytes / node_filesystem_size_bytes", "broker {{broker}}",
     "percentunit"},
};

} // namespace

std::string jmx_exposition(const MetricsAggregator& aggregator, const api::BrokerRow& row, bool for_cluster) {
    const BrokerMetrics& broker = aggregator.brokers().at(row.id);

    MetricFamilies out;
    expose_traffic(out, broker);
    expose_remote_tier(out, broker);
    expose_requests(out, broker);
    expose_replicas(out, broker);
    expose_replication(out, aggregator, row.id);

    const ClusterSnapshot empty_snapshot;
    expose_cluster(out, for_cluster ? aggregator.snapshot() : empty_snapshot);

    for (const auto& [series, value] : aggregator.points()) {
        // MSK has no metrics of a whole group, and they would falsify a sum over this family.
        if (!for_cluster || series.group.empty() || series.topic.empty()) continue;

        std::string labels = name_label(series.metric) + ',' + label("groupId", series.group) + ',' +
                             label("topic", series.topic);
        if (series.partition >= 0) labels += ',' + label("partition", std::to_string(series.partition));
        out.add("kafka_consumer_group_ConsumerLagMetrics_Value", labels, value);
    }

    constexpr int kafka_states[] = {0, 1, 2, 3, 6}; // Indexed by api::NodeState.
    out.add("kafka_server_KafkaServer_Value", name_label("BrokerState"),
            kafka_states[static_cast<std::size_t>(row.state)]);
    out.add("process_cpu_seconds_total", {},
            static_cast<double>(broker[Counter::cpu_user_us].count + broker[Counter::cpu_system_us].count) /
                1e6);
    out.add("process_resident_memory_bytes", {}, aggregator.machine().resident);

    return out.text();
}

std::string node_exposition(const MetricsAggregator& aggregator, const api::BrokerRow& row) {
    using enum Counter;

    const BrokerMetrics& broker = aggregator.brokers().at(row.id);
    const MachineStats& machine = aggregator.machine();
    MetricFamilies out;

    const double user = static_cast<double>(broker[cpu_user_us].count) / 1e6,
                 system = static_cast<double>(broker[cpu_system_us].count) / 1e6;
    const double idle = std::max(0.0, static_cast<double>(broker[cpu_user_us].seconds) - user - system);
    for (const auto& [mode, seconds] : {std::pair("user", user), {"system", system}, {"idle", idle}})
        out.add("node_cpu_seconds_total", label("cpu", "0") + ',' + label("mode", mode), seconds);

    const std::string disk = label("device", fmt::format("broker-{}", row.id)),
                      mount = disk + ',' + label("mountpoint", "/kafka/datalogs");
    const std::int64_t room =
        row.disk == api::DiskState::full ? 0 : std::max<std::int64_t>(0, row.disk_size - broker.size);
    out.add("node_filesystem_size_bytes", mount, row.disk_size);
    out.add("node_filesystem_free_bytes", mount, room);
    out.add("node_filesystem_avail_bytes", mount, room);
    out.add("node_filesystem_readonly", mount, int{broker.last.log_dir_offline});

    out.add("node_disk_read_bytes_total", disk, broker[read_bytes].count);
    out.add("node_disk_written_bytes_total", disk, broker[written_bytes].count);
    out.add("node_disk_reads_completed_total", disk, broker[reads].count);
    out.add("node_disk_writes_completed_total", disk, broker[writes].count);

    out.add("node_network_receive_bytes_total", label("device", "lo"),
            broker[network_in].count + broker[replication_in].count);
    out.add("node_network_transmit_bytes_total", label("device", "lo"), broker[network_out].count);

    const std::pair<const char*, std::int64_t> memory[] = {
        {"MemTotal", machine.total},    {"MemFree", machine.free},  {"MemAvailable", machine.available},
        {"Buffers", machine.buffered},  {"Cached", machine.cached}, {"SwapTotal", machine.swap_total},
        {"SwapFree", machine.swap_free}};
    for (const auto& [name, bytes] : memory) out.add(fmt::format("node_memory_{}_bytes", name), {}, bytes);

    return out.text();
}

std::string host_of(const api::BrokerRow& broker) {
    return broker.address.substr(0, broker.address.rfind(':'));
}

std::uint16_t exporter_port(const api::BrokerRow& broker, std::uint16_t standard_port) {
    return broker.exporter_ports.at(standard_port == jmx_port ? 0 : 1);
}

std::string scrape_config(const std::vector<api::BrokerRow>& brokers) {
    std::string out = "global:\n  scrape_interval: 5s\nscrape_configs:\n";
    for (const auto& [job, port] : {std::pair("jmx", jmx_port), {"node", node_port}}) {
        out += fmt::format("  - job_name: {}\n    static_configs:\n", job);
        for (const api::BrokerRow& broker : brokers) {
            out += fmt::format("      - targets: [\"{}:{}\"]\n        labels: {{broker: \"{}\", az: {}}}\n",
                               host_of(broker), exporter_port(broker, port), broker.id,
                               boost::json::serialize(boost::json::value(broker.az)));
        }
    }

    return out;
}

std::string grafana_dashboard(const std::string& cluster) {
    using boost::json::array;
    using boost::json::object;

    array all;
    for (const Panel& panel : panels) {
        const std::size_t n = all.size();
        all.push_back(object{
            {"id", n + 1},
            {"type", "timeseries"},
            {"title", panel.title},
            {"datasource", object{{"type", "prometheus"}, {"uid", "${source}"}}},
            {"gridPos", object{{"x", n % 3 * 8}, {"y", n / 3 * 8}, {"w", 8}, {"h", 8}}},
            {"fieldConfig", object{{"defaults", object{{"unit", panel.unit}}}, {"overrides", array()}}},
            {"targets",
             array(1, object{{"refId", "A"}, {"expr", panel.query}, {"legendFormat", panel.legend}})}});
    }

    const object source{{"name", "source"}, {"type", "datasource"}, {"query", "prometheus"}};
    return boost::json::serialize(object{{"title", "Riparium: " + cluster},
                                         {"schemaVersion", 36},
                                         {"refresh", "5s"},
                                         {"graphTooltip", 1},
                                         {"time", object{{"from", "now-15m"}, {"to", "now"}}},
                                         {"templating", object{{"list", array(1, source)}}},
                                         {"panels", std::move(all)}}) +
           '\n';
}

} // namespace metrics
