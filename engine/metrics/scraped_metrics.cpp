#include "metrics/scraped_metrics.h"

#include "base/text.h"
#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "metrics/prometheus_text.h"

#include <algorithm>

namespace metrics {

namespace {

using Alias = std::pair<std::string_view, std::string_view>;
using ScrapedValues = std::map<ScrapedPage::Key, double>;

/// Above any 64-bit counter, and far from overflowing a float.
constexpr double largest_scraped_value = 1e20;

// In these tables, names that are not in the catalogue are intermediate values.
constexpr Alias topic_meters[] = {{"bytesin", "BytesInPerSec"},
                                  {"bytesout", "BytesOutPerSec"},
                                  {"messagesin", "MessagesInPerSec"},
                                  {"remotecopybytes", "RemoteCopyBytesPerSec"},
                                  {"remotecopyerrors", "RemoteCopyErrorsPerSec"},
                                  {"remotefetchbytes", "RemoteFetchBytesPerSec"},
                                  {"remotefetcherrors", "RemoteFetchErrorsPerSec"},
                                  {"remotefetchrequests", "RemoteFetchRequestsPerSec"},
                                  {"replicationbytesin", "ReplicationBytesInPerSec"},
                                  {"replicationbytesout", "ReplicationBytesOutPerSec"}};
constexpr Alias topic_gauges[] = {{"remotecopylagbytes", "RemoteCopyLagBytes"},
                                  {"remotelogsizebytes", "RemoteLogSizeBytes"}};
constexpr Alias request_parts[] = {{"totaltimems", "TotalTimeMs"},
                                   {"requestqueuetimems", "RequestQueueTimeMs"},
                                   {"localtimems", "LocalTimeMs"},
                                   {"remotetimems", "RemoteTimeMs"},
                                   {"responsequeuetimems", "ResponseQueueTimeMs"},
                                   {"responsesendtimems", "ResponseSendTimeMs"}};
constexpr std::string_view timed_requests[] = {"Produce", "FetchConsumer", "FetchFollower"};
constexpr Alias socket_gauges[] = {{"connection_count", "ConnectionCount"},
                                   {"connection_creation_rate", "ConnectionCreationRate"},
                                   {"connection_close_rate", "ConnectionCloseRate"}};
constexpr Alias volume_counters[] = {{"node_disk_read_bytes_total", "VolumeReadBytes"},
                                     {"node_disk_written_bytes_total", "VolumeWriteBytes"},
                                     {"node_disk_reads_completed_total", "VolumeReadOps"},
                                     {"node_disk_writes_completed_total", "VolumeWriteOps"}};
constexpr Alias host_gauges[] = {
    {"node_memory_memfree_bytes", "MemoryFree"},        {"node_memory_buffers_bytes", "MemoryBuffered"},
    {"node_memory_cached_bytes", "MemoryCached"},       {"node_memory_swapfree_bytes", "SwapFree"},
    {"node_memory_memtotal_bytes", "memory total"},     {"node_memory_swaptotal_bytes", "swap total"},
    {"redpanda_storage_disk_total_bytes", "data size"}, {"redpanda_storage_disk_free_bytes", "data free"}};
constexpr Alias cpu_modes[] = {{"user", "CpuUser"}, {"system", "CpuSystem"}, {"idle", "CpuIdle"}};
constexpr std::string_view derived_metrics[] = {"RequestsPerSec",
                                                "RequestHandlerAvgIdlePercent",
                                                "NetworkProcessorAvgIdlePercent",
                                                "ClientConnectionCount",
                                                "MemoryUsed",
                                                "SwapUsed",
                                                "KafkaDataLogsDiskUsed",
                                                "RootDiskUsed"};

/// Returns an empty string if `name` is not in the table.
std::string alias_of(std::span<const Alias> table, std::string_view name) {
    const auto found = std::ranges::find(table, name, &Alias::first);
    return found == table.end() ? std::string() : std::string(found->second);
}

bool has_any_prefix(std::string_view text, std::initializer_list<std::string_view> prefixes) {
    return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return text.starts_with(prefix); });
}

void drop_suffix(std::string& text, std::string_view suffix) {
    if (text.ends_with(suffix)) text.resize(text.size() - suffix.size());
}

/// An attribute of an MBean, in lower case and independent of the exporter's rules. These are all the `count`
/// of `bytesin`: BrokerTopicMetrics_Count{name="BytesInPerSec"}, brokertopicmetrics_bytesin_total,
/// brokertopicmetrics_bytesinpersec_count and brokertopicmetrics_bytesinpersec.
struct BeanAttribute {
    std::string name, attribute; ///< `attribute` is empty if the rules have dropped it.

    /// `rest` is the part of the family name after the MBean's type.
    BeanAttribute(std::string_view rest, const PrometheusSample& sample)
        : name(base::lower_case(sample.label("name"))), attribute(rest) {
        if (name.empty()) {
            name = rest.substr(0, rest.find('_'));
            attribute = rest.substr(std::min(rest.size(), name.size() + 1));
        }

        drop_suffix(name, "persec");
        drop_suffix(name, "percent");
        drop_suffix(attribute, "_total");
        if (attribute == "total") attribute = "count";
        if (attribute == "value" || attribute == "percent") attribute.clear();

        const std::string_view quantile = sample.label("quantile");
        if (quantile == "0.5" || quantile == "0.50")
            attribute = "50thpercentile";
        else if (!quantile.empty())
            attribute = quantile == "0.99" ? "99thpercentile" : "other percentile";
    }
    bool is_count() const { return attribute.empty() || attribute == "count"; }
};

class PageReader {
public:
    /// Returns whether the family is of interest. take() is then called for the same line.
    bool wants(std::string_view name) {
        if (name == family_as_written_) return reader_ != nullptr;

        family_as_written_ = name;
        family_ = base::lower_case(name);

        constexpr std::pair<std::string_view, Reader> readers[] = {
            {"kafka_server_brokertopicmetrics_", &PageReader::read_traffic},
            {"kafka_network_requestmetrics_", &PageReader::read_requests},
            {"kafka_server_kafkarequesthandlerpool_", &PageReader::read_idle_share},
            {"kafka_network_socketserver_", &PageReader::read_idle_share},
            {"kafka_server_socket_server_metrics_", &PageReader::read_connections},
            {"kafka_server_socketservermetrics_", &PageReader::read_connections},
            {"node_", &PageReader::read_host},
            {"redpanda_", &PageReader::read_redpanda}};

        reader_ = nullptr;
        for (const auto& [prefix, reader] : readers) {
            if (!family_.starts_with(prefix)) continue;
            reader_ = reader;
            rest_ = family_.substr(prefix.size());
        }
        return reader_ != nullptr;
    }
    void take(const PrometheusSample& sample) {
        if (sample.value >= 0 && sample.value < largest_scraped_value) (this->*reader_)(sample);
    }

    ScrapedPage finish() {
        // Redpanda, and some rules, have no series for the whole broker.
        ScrapedValues totals;
        for (const auto& [key, value] : page_.counters)
            if (!key.topic.empty()) totals[{key.name, {}}] += value;
        page_.counters.merge(totals);
        return std::move(page_);
    }

private:
    using Reader = void (PageReader::*)(const PrometheusSample&);

    /// Adds to the value, which sums over the labels that are not part of the key.
    static void add(ScrapedValues& values, std::string name, double value, std::string_view topic = {}) {
        constexpr std::size_t max_topic_bytes = 249;
        if (name.empty() || topic.size() > max_topic_bytes) return;
        if (topic.empty() || values.size() < ScrapedPage::max_values)
            values[{std::move(name), std::string(topic)}] += value;
    }

    void read_traffic(const PrometheusSample& sample) {
        const BeanAttribute bean(rest_, sample);
        const std::string_view topic = sample.label("topic");
        if (bean.is_count() && (topic.empty() || !bean.name.starts_with("replication")))
            add(page_.counters, alias_of(topic_meters, bean.name), sample.value, topic);
        if (bean.attribute.empty()) add(page_.gauges, alias_of(topic_gauges, bean.name), sample.value, topic);
    }

    void read_requests(const PrometheusSample& sample) {
        const BeanAttribute bean(rest_, sample);
        const std::string request(sample.label("request"));

        // Kafka counts a fetch as "Fetch", and again as "FetchConsumer" or "FetchFollower". Riparium has only
        // the latter.
        if (bean.name == "requests" && bean.is_count() && request != "Fetch")
            add(page_.counters, "RequestsPerSec", sample.value);

        const std::string part = alias_of(request_parts, bean.name);
        if (part.empty() || std::ranges::count(timed_requests, request) == 0) return;
        if (part == "TotalTimeMs" && bean.is_count()) add(page_.counters, request, sample.value);

        constexpr Alias statistics[] = {
            {"mean", "Mean"}, {"50thpercentile", "P50"}, {"99thpercentile", "P99"}};
        if (const std::string metric = request + part + alias_of(statistics, bean.attribute);
            find_metric(metric))
            page_.gauges[{metric, {}}] = sample.value;
    }

    void read_idle_share(const PrometheusSample& sample) {
        const BeanAttribute bean(rest_, sample);
        constexpr Alias shares[] = {{"requesthandleravgidle", "RequestHandlerAvgIdlePercent"},
                                    {"networkprocessoravgidle", "NetworkProcessorAvgIdlePercent"}};
        const std::string metric = alias_of(shares, bean.name);
        if (metric.empty()) return;

        // The handlers' meter counts idle nanoseconds. A node that is also a controller reports up to 2.
        if (bean.attribute == "oneminuterate" || (bean.attribute.empty() && sample.value <= 2))
            page_.gauges[{metric, {}}] = std::min(1.0, sample.value);
        else if (bean.is_count())
            add(page_.counters, "handler idle ns", sample.value);
    }

    void read_connections(const PrometheusSample& sample) {
        const std::string metric = alias_of(socket_gauges, rest_);
        const std::string listener = base::lower_case(sample.label("listener"));
        add(page_.gauges, metric, sample.value);
        if (metric == "ConnectionCount" && !listener.empty() &&
            !has_any_prefix(listener, {"replication", "control", "internal", "interbroker", "broker"}))
            add(page_.gauges, "ClientConnectionCount", sample.value);
    }

    void read_host(const PrometheusSample& sample) {
        add(page_.gauges, alias_of(host_gauges, family_), sample.value);

        if (rest_ == "cpu_seconds_total") {
            add(page_.counters, "cpu all", sample.value);
            if (const std::string mode = alias_of(cpu_modes, sample.label("mode")); !mode.empty())
                add(page_.counters, "cpu " + mode, sample.value);
        } else if (rest_ == "filesystem_size_bytes" || rest_ == "filesystem_avail_bytes") {
            const std::string_view mount = sample.label("mountpoint");
            const char* what = rest_ == "filesystem_size_bytes" ? " size" : " free";
            if (mount == "/") page_.gauges[{std::string("root") + what, {}}] = sample.value;
            if (mount.starts_with("/kafka/datalogs"))
                add(page_.gauges, std::string("data") + what, sample.value);
        } else if (!has_any_prefix(sample.label("device"),
                                   {"dm-", "md", "loop"})) { // These repeat other devices.
            add(page_.counters, alias_of(volume_counters, family_), sample.value);
        }
    }

    void read_redpanda(const PrometheusSample& sample) {
        const std::string_view request = sample.label("redpanda_request"),
                               topic = sample.label("redpanda_topic");
        if (const std::string_view space = sample.label("redpanda_namespace");
            !space.empty() && space != "kafka")
            return;

        add(page_.gauges, alias_of(host_gauges, family_), sample.value);

        constexpr Alias directions[] = {{"produce", "BytesInPerSec"}, {"consume", "BytesOutPerSec"}};
        if (rest_ == "kafka_request_bytes_total")
            add(page_.counters, alias_of(directions, request), sample.value, topic);
        if (rest_ == "kafka_records_produced_total")
            add(page_.counters, "MessagesInPerSec", sample.value, topic);
        if (rest_ == "kafka_request_latency_seconds_sum" && request == "produce")
            add(page_.counters, "produce seconds", sample.value);
        if (rest_ == "kafka_request_latency_seconds_count" && request == "produce")
            add(page_.counters, "Produce", sample.value);

        if (rest_ == "rpc_active_connections" && sample.label("redpanda_server") == "kafka") {
            add(page_.gauges, "ConnectionCount", sample.value);
            add(page_.gauges, "ClientConnectionCount", sample.value);
        }

        if (rest_ == "cpu_busy_seconds_total") {
            add(page_.counters, "cpu busy", sample.value);
            add(page_.gauges, "cpu shards", 1);
        }
    }

    ScrapedPage page_;
    std::string_view family_as_written_;
    std::string family_, rest_; ///< In lower case: the whole name, and the part after the reader's prefix.
    Reader reader_ = nullptr;
};

std::optional<double> broker_value(const ScrapedValues& values, std::string_view name) {
    const auto found = values.find({std::string(name), {}});
    return found == values.end() ? std::nullopt : std::optional(found->second);
}

/// Adds the metrics that are computed from several gauges.
void derive_from_gauges(ScrapedValues& values) {
    const auto get = [&](std::string_view name) { return broker_value(values, name); };

    for (const auto& [volume, metric] :
         {Alias("data", "KafkaDataLogsDiskUsed"), Alias("root", "RootDiskUsed")}) {
        const auto size = get(std::string(volume) + " size"), free = get(std::string(volume) + " free");
        if (size && free && *size > 0)
            values[{std::string(metric), {}}] = std::clamp(100 * (1 - *free / *size), 0.0, 100.0);
    }

    if (const auto total = get("memory total"), free = get("MemoryFree"); total && free) {
        values[{"MemoryUsed", {}}] = std::max(0.0, *total - *free - get("MemoryBuffered").value_or(0) -
                                                       get("MemoryCached").value_or(0));
    }
    if (const auto total = get("swap total"), free = get("SwapFree"); total && free)
        values[{"SwapUsed", {}}] = std::max(0.0, *total - *free);
}

/// Adds the metrics that are computed from the rates of counters.
void derive_from_rates(ScrapedValues& values) {
    const auto get = [&](std::string_view name) { return broker_value(values, name); };

    for (const auto& [mode, metric] : cpu_modes) {
        if (const auto part = get("cpu " + std::string(metric)), all = get("cpu all");
            part && all && *all > 0)
            values[{std::string(metric), {}}] = std::min(100.0, 100 * *part / *all);
    }
    if (const auto busy = get("cpu busy"), shards = get("cpu shards"); busy && shards)
        values[{"CpuIdle", {}}] = std::max(0.0, 100 * (1 - *busy / *shards));

    if (const auto idle_ns = get("handler idle ns"))
        values[{"RequestHandlerAvgIdlePercent", {}}] = std::min(1.0, *idle_ns / 1e9);
    if (const auto seconds = get("produce seconds"), requests = get("Produce"); seconds && requests > 0.0)
        values[{"ProduceTotalTimeMsMean", {}}] = 1000 * *seconds / *requests;
}

bool is_request_time(std::string_view metric, std::string_view request) {
    return metric.starts_with(request) && std::ranges::any_of(request_parts, [&](const Alias& part) {
               return metric.substr(request.size()).starts_with(part.second);
           });
}

} // namespace

ScrapedPage read_scraped_page(std::string_view text) {
    PageReader reader;
    parse_prometheus(
        text, [&](std::string_view name) { return reader.wants(name); },
        [&](const PrometheusSample& sample) { reader.take(sample); });
    return reader.finish();
}

std::vector<api::Point> scraped_points(std::int32_t broker_id, const ScrapedPage& previous,
                                       const ScrapedPage& page, double seconds) {
    ScrapedValues values = page.gauges;
    for (const auto& [key, count] : page.counters) {
        if (const auto before = previous.counters.find(key);
            before != previous.counters.end() && count >= before->second && seconds > 0)
            values[key] = (count - before->second) / seconds;
    }

    derive_from_gauges(values);
    derive_from_rates(values);

    // Without new requests, Kafka's histograms repeat old values or report zero.
    for (const std::string_view request : timed_requests) {
        if (broker_value(page.counters, request) && !(broker_value(values, request) > 0.0)) {
            std::erase_if(values,
                          [&](const auto& value) { return is_request_time(value.first.name, request); });
        }
    }

    std::vector<api::Point> points;
    for (const auto& [key, value] : values) {
        if (find_metric(key.name) && value < largest_scraped_value) // A quotient can be infinite.
            points.push_back({{key.name, broker_dimension(broker_id), key.topic}, value});
    }
    return points;
}

bool can_be_scraped(std::string_view metric) {
    const auto lists = [&](std::span<const Alias> table) {
        return std::ranges::count(table, metric, &Alias::second) > 0;
    };
    return lists(topic_meters) || lists(topic_gauges) || lists(socket_gauges) || lists(volume_counters) ||
           lists(host_gauges) || lists(cpu_modes) || std::ranges::count(derived_metrics, metric) > 0 ||
           std::ranges::any_of(timed_requests,
                               [&](std::string_view request) { return is_request_time(metric, request); });
}

} // namespace metrics
