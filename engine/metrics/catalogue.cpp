#include "metrics/catalogue.h"

#include <algorithm>
#include <cmath>

namespace metrics {

namespace {

std::vector<Metric> default_metrics() {
    using enum Unit;
    using enum Subject;
    constexpr auto level = api::MetricLevel::basic;

    return {
        {"ActiveControllerCount", level, cluster, count, "1 while a controller leads the quorum."},
        {"GlobalPartitionCount", level, cluster, count, "Partitions of all topics, without their replicas."},
        {"GlobalTopicCount", level, cluster, count, "Topics, including internal topics."},
        {"OfflinePartitionsCount", level, cluster, count,
         "Partitions without a leader, as the active controller sees them."},
        {"BytesInPerSec", level, broker_and_topic, bytes_per_second,
         "Bytes received from producers, as compressed."},
        {"BytesOutPerSec", level, broker_and_topic, bytes_per_second,
         "Record batches sent to consumers, without what you browse in the window."},
        {"MessagesInPerSec", level, broker_and_topic, per_second, "Records received from producers."},
        {"PartitionCount", level, broker, count, "Replicas on the broker, including leaders."},
        {"LeaderCount", level, broker, count, "Partitions that the broker believes it leads."},
        {"UnderReplicatedPartitions", level, broker, count,
         "Partitions led here with a replica that is out of sync."},
        {"UnderMinIsrPartitionCount", level, broker, count,
         "Partitions led here that refuse writes with acks=all."},
        {"ProduceTotalTimeMsMean", level, broker, milliseconds,
         "Time from reading a Produce request to sending its response."},
        {"RequestBytesMean", level, broker, bytes, "Size of a request."},
        {"RequestTime", level, broker, milliseconds, "Request processing time on the broker's thread."},
        {"ConnectionCount", level, broker, count, "Open connections of clients and other brokers."},
        {"ClientConnectionCount", level, broker, count,
         "Open connections of clients, by how they authenticate."},
        {"CpuUser", level, broker, percent,
         "User CPU time of the broker's thread. Brokers that share a thread show the same."},
        {"CpuSystem", level, broker, percent,
         "System CPU time of the broker's thread. Brokers that share a thread show the same."},
        {"CpuIdle", level, broker, percent, "100 minus CpuUser and CpuSystem."},
        {"MemoryUsed", level, broker, bytes, "Resident memory of the process that hosts all brokers."},
        {"MemoryFree", level, broker, bytes, "Free memory of this machine."},
        {"MemoryBuffered", level, broker, bytes, "Buffers of this machine."},
        {"MemoryCached", level, broker, bytes, "Page cache of this machine."},
        {"SwapUsed", level, broker, bytes, "Swap in use on this machine."},
        {"SwapFree", level, broker, bytes, "Free swap of this machine."},
        {"KafkaDataLogsDiskUsed", level, broker, percent,
         "Size of the broker's log segments, relative to its storage, "
         "or to the file system if that is nearly full; 100 while the disk is full."},
        {"RootDiskUsed", level, broker, percent, "Usage of the file system that holds the data folder."},
        {"SumOffsetLag", level, group, count, "The group's lag on a topic, summed over its partitions."},
        {"MaxOffsetLag", level, group, count, "The lag of the partition that is furthest behind."},
        {"EstimatedMaxTimeLag", level, group, seconds,
         "The longest EstimatedTimeLag of the topic's partitions."},
    };
}

std::vector<Metric> enhanced_monitoring_metrics() {
    using enum Unit;
    using enum Subject;
    using enum api::MetricLevel;

    constexpr std::string_view
        queue = "Time in the request queue.",
        local = "Time spent processing the request on the broker's thread.",
        behind = "Time that the response waits behind earlier ones on its connection.",
        sending = "Time to write the response to the socket.",
        total = "Time from reading the request to sending its response, including the wait for records.",
        throttle = "Throttle time of clients that exceed their quota.",
        throttled = "Clients that are currently throttled.";

    return {
        {"ConnectionCreationRate", per_broker, broker, per_second, "Connections that were accepted."},
        {"ConnectionCloseRate", per_broker, broker, per_second, "Connections that ended."},
        {"ProduceRequestQueueTimeMsMean", per_broker, broker, milliseconds, queue},
        {"ProduceLocalTimeMsMean", per_broker, broker, milliseconds, local},
        {"ProduceResponseQueueTimeMsMean", per_broker, broker, milliseconds, behind},
        {"ProduceResponseSendTimeMsMean", per_broker, broker, milliseconds, sending},
        {"FetchConsumerRequestQueueTimeMsMean", per_broker, broker, milliseconds, queue},
        {"FetchConsumerLocalTimeMsMean", per_broker, broker, milliseconds, local},
        {"FetchConsumerResponseQueueTimeMsMean", per_broker, broker, milliseconds, behind},
        {"FetchConsumerResponseSendTimeMsMean", per_broker, broker, milliseconds, sending},
        {"FetchConsumerTotalTimeMsMean", per_broker, broker, milliseconds, total},
        {"FetchFollowerRequestQueueTimeMsMean", per_broker, broker, milliseconds, queue},
        {"FetchFollowerLocalTimeMsMean", per_broker, broker, milliseconds, local},
        {"FetchFollowerResponseQueueTimeMsMean", per_broker, broker, milliseconds, behind},
        {"FetchFollowerResponseSendTimeMsMean", per_broker, broker, milliseconds, sending},
        {"FetchFollowerTotalTimeMsMean", per_broker, broker, milliseconds, total},
        {"ProduceThrottleByteRate", per_broker, broker, bytes_per_second,
         "Bytes for which producers were throttled."},
        {"ProduceThrottleQueueSize", per_broker, broker, count, throttled},
        {"ProduceThrottleTime", per_broker, broker, milliseconds, throttle},
        {"FetchThrottleByteRate", per_broker, broker, bytes_per_second,
         "Bytes for which consumers were throttled."},
        {"FetchThrottleQueueSize", per_broker, broker, count, throttled},
        {"FetchThrottleTime", per_broker, broker, milliseconds, throttle},
        {"RequestThrottleQueueSize", per_broker, broker, count, throttled},
        {"RequestThrottleTime", per_broker, broker, milliseconds, throttle},
        {"RequestExemptFromThrottleTime", per_broker, broker, milliseconds,
         "Processing time of follower requests."},
        {"NetworkProcessorAvgIdlePercent", per_broker, broker, share,
         "CpuIdle from 0 to 1: one thread reads, handles and sends."},
        {"RequestHandlerAvgIdlePercent", per_broker, broker, share,
         "The time in which no request of this broker is handled, from 0 to 1."},
        {"ReplicationBytesInPerSec", per_broker, broker, bytes_per_second,
         "Record batches fetched from leaders."},
        {"ReplicationBytesOutPerSec", per_broker, broker, bytes_per_second,
         "Record batches sent to followers."},
        {"TrafficBytes", per_broker, broker, bytes_per_second,
         "Requests of clients and their responses, without TLS."},
        {"VolumeQueueLength", per_broker, broker, count,
         "Reads, writes and syncs under way in the broker's folder, on average."},
        {"VolumeReadBytes", per_broker, broker, bytes_per_second,
         "Bytes read from files, excluding zero-copy transfers."},
        {"VolumeWriteBytes", per_broker, broker, bytes_per_second, "Bytes written to files."},
        {"VolumeReadOps", per_broker, broker, per_second, "Reads of files."},
        {"VolumeWriteOps", per_broker, broker, per_second, "Writes and syncs of files."},
        {"VolumeTotalReadTime", per_broker, broker, seconds, "Time spent reading files, per second."},
        {"VolumeTotalWriteTime", per_broker, broker, seconds,
         "Time spent writing and syncing files, per second."},
        {"OffsetLag", per_topic_per_partition, partition, count,
         "The high watermark minus the group's committed offset."},
        {"EstimatedTimeLag", per_topic_per_partition, partition, seconds,
         "Estimated time to drain the partition's lag, at the rate of its last commits. "
         "Absent until a rate is known."},
    };
}

/// MSK does not have these.
std::vector<Metric> riparium_metrics() {
    using enum Unit;
    using enum Subject;
    using enum api::MetricLevel;

    return {
        {"ActiveBrokerCount", riparium, cluster, count, "Brokers that are online and report metrics."},
        {"InactiveBrokerCount", riparium, cluster, count, "Brokers that are offline or report no metrics."},
        {"ProduceTotalTimeMsP50", riparium, broker, milliseconds, "Median total time of Produce requests."},
        {"ProduceTotalTimeMsP99", riparium, broker, milliseconds,
         "99 % of the Produce requests of a second were faster."},
        {"ProduceRemoteTimeMsMean", riparium, broker, milliseconds,
         "Time that a Produce request waits for the log and for replicas."},
        {"RequestsPerSec", riparium, broker, per_second, "Completed requests of all types."},
        {"LogSizeBytes", riparium, broker_and_topic, bytes, "Size of the log segments of all replicas."},
        {"GroupLag", riparium, whole_group, count,
         "Records that the group has yet to read, including partitions in which it has not committed yet."},
        {"GroupReadPerSec", riparium, whole_group, per_second,
         "Records that the group has committed, averaged over 30 seconds."},
        {"GroupWrittenPerSec", riparium, whole_group, per_second,
         "Records written to the group's partitions, averaged over 30 seconds."},
        {"GroupCatchUpTime", riparium, whole_group, seconds,
         "The lag divided by how much faster the group reads than records arrive. Absent if that is never or "
         "unknown."},
        {"ShareRecordsInFlight", riparium, whole_group, count,
         "Records that the members of a share group have acquired, and not yet acknowledged."},
        {"ShareRedeliveriesPerSec", riparium, whole_group, per_second,
         "Records that a share group gets again, because they were released or their lock expired."},
    };
}

/// These have values only on a cluster with tiered storage.
std::vector<Metric> tiered_storage_metrics() {
    using enum Unit;
    using enum Subject;
    using enum api::MetricLevel;

    return {
        {"RemoteCopyBytesPerSec", per_broker, broker_and_topic, bytes_per_second,
         "Bytes copied to the remote tier."},
        {"RemoteCopyErrorsPerSec", per_broker, broker_and_topic, per_second,
         "Failed copies to the remote tier."},
        {"RemoteFetchBytesPerSec", per_broker, broker_and_topic, bytes_per_second,
         "Bytes read from the remote tier for consumers."},
        {"RemoteFetchRequestsPerSec", per_broker, broker_and_topic, per_second,
         "Reads from the remote tier."},
        {"RemoteFetchErrorsPerSec", per_broker, broker_and_topic, per_second,
         "Failed reads from the remote tier."},
        {"RemoteCopyLagBytes", per_broker, broker_and_topic, bytes,
         "Size of the closed segments that are not copied to the remote tier yet."},
        {"RemoteLogSizeBytes", per_broker, broker_and_topic, bytes,
         "Size of the remote segments of the partitions that the broker leads."},
        {"RemoteLogManagerTasksAvgIdlePercent", per_broker, broker, share,
         "Idle time of the threads that copy and delete remote segments, from 0 to 1."},
        {"RemoteLogReaderAvgIdlePercent", per_broker, broker, share,
         "Idle time of the threads that read remote segments, from 0 to 1."},
        {"RemoteLogReaderTaskQueueSize", per_broker, broker, count,
         "Reads from the remote tier that wait for a thread."},
    };
}

void add_non_local_metrics(std::vector<Metric>& all) {
    using enum Unit;
    using enum api::MetricLevel;

    const auto add = [&](api::MetricLevel level, Unit unit, std::string_view why,
                         std::initializer_list<std::string_view> names) {
        for (const std::string_view name : names)
            all.push_back({name, level, Subject::broker, unit, why, false});
    };

    constexpr std::string_view
        credits = "Credits and allowances exist only on EC2 and EBS.",
        packets = "All brokers share the loopback interface, which counts packets for the whole machine.",
        zookeeper = "The cluster runs KRaft: there is no ZooKeeper.",
        formats = "As in Kafka 4, old formats are not converted.",
        iam = "Connections are not counted by listener: see ConnectionCreationRate.";

    add(basic, count, credits, {"CPUCreditBalance", "TrafficShaping"});
    add(basic, percent, credits, {"BurstBalance"});
    add(basic, percent, "Linux reports it per processor, not per thread: see VolumeQueueLength.",
        {"CpuIoWait"});
    add(basic, percent, "There is no JVM and no garbage collector.", {"HeapMemoryAfterGC"});
    add(basic, percent, "Logs have no volume of their own: see RootDiskUsed.", {"KafkaAppLogsDiskUsed"});
    add(basic, count, packets,
        {"NetworkRxDropped", "NetworkRxErrors", "NetworkRxPackets", "NetworkTxDropped", "NetworkTxErrors",
         "NetworkTxPackets"});
    add(basic, milliseconds, zookeeper, {"ZooKeeperRequestLatencyMsMean"});
    add(basic, count, zookeeper, {"ZooKeeperSessionState"});

    add(per_broker, count, credits,
        {"BwInAllowanceExceeded", "BwOutAllowanceExceeded", "ConnTrackAllowanceExceeded",
         "PpsAllowanceExceeded", "CpuCreditUsage"});
    add(per_broker, count, packets, {"TcpConnections"});
    add(per_broker, per_second, formats,
        {"FetchMessageConversionsPerSec", "ProduceMessageConversionsPerSec"});
    add(per_broker, milliseconds, formats, {"ProduceMessageConversionsTimeMsMean"});
    add(per_broker, per_second, iam, {"IAMNumberOfConnectionRequests"});
    add(per_broker, count, iam, {"IAMTooManyConnections"});
}

} // namespace

std::span<const Metric> catalogue() {
    static const std::vector<Metric> table = [] {
        std::vector<Metric> all = default_metrics();
        std::ranges::copy(enhanced_monitoring_metrics(), std::back_inserter(all));
        std::ranges::copy(riparium_metrics(), std::back_inserter(all));
        std::ranges::copy(tiered_storage_metrics(), std::back_inserter(all));
        add_non_local_metrics(all);

        std::ranges::sort(all, {}, &Metric::name);
        return all;
    }();
    return table;
}

const Metric* find_metric(std::string_view name) {
    const auto all = catalogue();
    const auto found = std::ranges::lower_bound(all, name, {}, &Metric::name);
    return found != all.end() && found->name == name ? &*found : nullptr;
}

Aggregation Metric::fold() const {
    if (name.find("Idle") != name.npos || name.ends_with("Free")) return Aggregation::smallest;
    const bool adds_up = unit == Unit::per_second || unit == Unit::bytes_per_second ||
                         subject == Subject::broker_and_topic ||
                         (unit == Unit::count && !name.starts_with("Max"));
    return adds_up ? Aggregation::sum : Aggregation::largest;
}

api::Dimension Metric::default_dimension() const {
    using enum api::Dimension;
    for (const auto dimension : {partition, group, broker})
        if (has(dimension)) return dimension;
    return none;
}

bool Metric::has(api::Dimension dimension) const {
    switch (dimension) {
    case api::Dimension::broker:
        return subject == Subject::broker || subject == Subject::broker_and_topic;
    case api::Dimension::topic:
        return subject >= Subject::broker_and_topic && subject != Subject::whole_group;
    case api::Dimension::group:
        return subject >= Subject::group;
    case api::Dimension::partition:
        return subject == Subject::partition;
    case api::Dimension::none:
        break;
    }
    return true;
}

api::MetricLevel Metric::min_monitoring_level(bool topic) const {
    // Of the tiered storage metrics, MSK publishes only the rates per topic.
    if (topic && name.starts_with("Remote"))
        return unit == Unit::bytes ? api::MetricLevel::riparium : api::MetricLevel::per_topic_per_broker;
    return topic && name == "MessagesInPerSec" ? api::MetricLevel::per_topic_per_broker : level;
}

std::string problem_of(const api::Selection& what) {
    using enum api::Dimension;

    const Metric* metric = find_metric(what.metric);
    if (!metric) return fmt::format("There is no metric \"{}\".", what.metric);
    if (!metric->is_local) return fmt::format("{} is not available locally. {}", what.metric, metric->about);

    for (const auto dimension : {what.by, what.broker != 0 ? broker : none, what.topic.empty() ? none : topic,
                                 what.group.empty() ? none : group}) {
        if (!metric->has(dimension)) {
            return fmt::format("{} has no {} dimension.", what.metric,
                               dimension_words[static_cast<std::size_t>(dimension)]);
        }
    }
    return {};
}

std::optional<api::Series> aggregate_series_of(const Metric& metric, const api::Selection& what,
                                               const api::Series& series) {
    using enum api::Dimension;

    if (series.metric != what.metric || (what.broker != 0 && what.broker != series.broker) ||
        (!what.topic.empty() && what.topic != series.topic) ||
        (!what.group.empty() && what.group != series.group))
        return {};
    // A broker's series is the sum of its per-topic series.
    if (metric.subject == Subject::broker_and_topic &&
        series.topic.empty() == (what.by == topic || !what.topic.empty()))
        return {};

    api::Series aggregate{what.metric};
    if (what.by == broker) aggregate.broker = series.broker;
    if (what.by == topic || what.by == partition) aggregate.topic = series.topic;
    if (what.by == group || (what.by == partition && what.group.empty())) aggregate.group = series.group;
    if (what.by == partition) aggregate.partition = series.partition;
    return aggregate;
}

double fold(Aggregation how, double a, double b) {
    if (how == Aggregation::sum && !std::isnan(a) && !std::isnan(b)) return a + b;
    return how == Aggregation::smallest ? std::fmin(a, b) : std::fmax(a, b);
}

double series_rank(const Metric& metric, const std::vector<double>& values) {
    const double sign = metric.fold() == Aggregation::smallest ? -1 : 1;

    double rank = std::nan("");
    for (const double value : values) rank = std::fmax(rank, sign * value);
    return rank;
}

} // namespace metrics
