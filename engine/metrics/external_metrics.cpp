#include "metrics/external_metrics.h"

#include "analysis/partition_state.h"
#include "analysis/progress.h"
#include "analysis/summary.h"
#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "metrics/scraped_metrics.h"

#include <algorithm>
#include <utility>

namespace metrics {

namespace {

using api::DataKind;

/// A metric that is computed from the rows.
struct PolledMetric {
    std::string_view name;
    DataKind source;
    std::string_view about; ///< Empty if it is the same as for a local cluster.
};

constexpr PolledMetric polled_metrics[] = {
    {"ActiveControllerCount", DataKind::quorum, "1 while the cluster reports an active controller."},
    {"ActiveBrokerCount", DataKind::metadata,
     "Brokers that are online. It has no value while the cluster is unreachable."},
    {"InactiveBrokerCount", DataKind::metadata, "Known brokers that are not online."},
    {"GlobalTopicCount", DataKind::metadata,
     "Topics that this context may describe, including internal topics."},
    {"GlobalPartitionCount", DataKind::metadata, "Partitions of those topics, without their replicas."},
    {"OfflinePartitionsCount", DataKind::metadata, "Partitions without a leader in the cluster's metadata."},
    {"PartitionCount", DataKind::metadata, "Replicas on the broker, including leaders."},
    {"LeaderCount", DataKind::metadata, "Partitions that the broker leads."},
    {"UnderReplicatedPartitions", DataKind::metadata,
     "Partitions led here with a replica that is out of sync."},
    {"UnderMinIsrPartitionCount", DataKind::topic_configs,
     "Partitions led here with fewer in-sync replicas than min.insync.replicas."},
    {"MessagesInPerSec", DataKind::offsets,
     "Records received. Without a Prometheus port, it is estimated from the offsets."},
    {"BytesInPerSec", DataKind::log_sizes,
     "Bytes received. Without a Prometheus port, it is estimated from the log sizes."},
    {"LogSizeBytes", DataKind::log_sizes, "Size of the log segments of all replicas."},
    {"KafkaDataLogsDiskUsed", DataKind::log_sizes,
     "Usage of the broker's log volumes. It needs Kafka 3.3 or later, or the node exporter."},
    {"SumOffsetLag", DataKind::groups, "The group's lag on a topic, summed over its partitions."},
    {"MaxOffsetLag", DataKind::groups, "The lag of the partition that is furthest behind."},
    {"EstimatedMaxTimeLag", DataKind::groups,
     "Estimated time for the group to catch up on a topic, at the rate of its last commits."},
    {"OffsetLag", DataKind::groups,
     "The high watermark minus the committed offset, for the 1,000 partitions with the largest lag."},
    {"GroupLag", DataKind::groups, {}},
    {"GroupReadPerSec", DataKind::groups, {}},
    {"GroupWrittenPerSec", DataKind::groups, {}},
    {"GroupCatchUpTime", DataKind::groups, {}},
};

const PolledMetric* find_polled(std::string_view name) {
    const auto* found = std::ranges::find(polled_metrics, name, &PolledMetric::name);
    return found == std::end(polled_metrics) ? nullptr : found;
}

api::DataStatus data_status(const api::ExternalRow& external, DataKind kind) {
    // With ZooKeeper, the metadata names the controller.
    const auto found =
        external.data.find(kind == DataKind::quorum && external.uses_zookeeper ? DataKind::metadata : kind);
    return found == external.data.end() ? api::DataStatus() : found->second;
}

/// A value is repeated every second until its next poll. It is stale once that poll is overdue. A single
/// failed poll is tolerated, so that it does not reset the alarms.
bool is_current(const api::ExternalRow& external, DataKind kind, std::int64_t now_ms) {
    const api::DataStatus status = data_status(external, kind);
    const std::int64_t grace_ms = status.availability == api::Availability::available ? 5000 : 0;
    return status.observed_ms > 0 && now_ms - status.observed_ms <= 2 * status.interval_ms + grace_ms;
}

bool is_broker_up(const api::RowStore& rows, std::int32_t id) {
    const auto found = rows.brokers.find({id});
    return found != rows.brokers.end() && found->second.state == api::NodeState::online;
}

/// Which of the rows' values can be used.
struct KnownValues {
    bool min_isr = false, sizes = false, byte_rates = false, record_rates = false;
};

/// The broker dimensions and metrics that have a scraped point.
using ScrapedSeries = std::set<std::pair<std::int32_t, std::string>>;

void add_controller_point(const api::RowStore& rows, const RowFreshness& freshness, std::int64_t now_ms,
                          std::vector<api::Point>& points) {
    if (!freshness.external.uses_zookeeper && rows.controllers.empty()) return;

    const bool active =
        freshness.external.uses_zookeeper
            ? freshness.controller_broker >= 0
            : std::ranges::any_of(rows.controllers, [](const auto& it) { return it.second.active; });

    // A quorum without a leader cannot be described, so failing polls confirm that there is none.
    const bool is_lost = !active && data_status(freshness.external, DataKind::quorum).availability ==
                                        api::Availability::failing;
    if (is_lost || is_current(freshness.external, DataKind::quorum, now_ms))
        points.push_back({{"ActiveControllerCount"}, active ? 1.0 : 0.0});
}

void add_cluster_points(const api::RowStore& rows, std::vector<api::Point>& points) {
    const auto offline =
        std::ranges::count_if(rows.partitions, [](const auto& it) { return it.second.leader < 0; });
    const auto online = std::ranges::count_if(
        rows.brokers, [](const auto& it) { return it.second.state == api::NodeState::online; });

    points.push_back({{"ActiveBrokerCount"}, static_cast<double>(online)});
    points.push_back({{"InactiveBrokerCount"}, static_cast<double>(std::ssize(rows.brokers) - online)});
    points.push_back({{"GlobalTopicCount"}, static_cast<double>(rows.topics.size())});
    points.push_back({{"GlobalPartitionCount"}, static_cast<double>(rows.partitions.size())});
    points.push_back({{"OfflinePartitionsCount"}, static_cast<double>(offline)});
}

/// A replica that is being added holds only what it has copied.
double replica_size(const api::PartitionRow& row, std::int32_t broker) {
    if (!std::ranges::contains(row.adding, broker)) return static_cast<double>(row.size);

    const auto copy = std::ranges::find(row.copies, broker, &api::ReplicaCopy::broker);
    return copy == row.copies.end() ? 0 : static_cast<double>(copy->bytes);
}

/// As on MSK, a broker that is down has no points.
void add_broker_points(const api::RowStore& rows, KnownValues known, const ScrapedSeries& scraped,
                       std::vector<api::Point>& points) {
    struct Counts {
        double replicas = 0, leaders = 0, under_replicated = 0, under_min_isr = 0, size = 0;
    };

    std::map<std::int32_t, Counts> counts;
    bool is_under_min_isr_partial = false;
    for (const auto& [key, row] : rows.partitions) {
        for (const std::int32_t id : row.replicas) {
            Counts& replica = counts[id];
            ++replica.replicas;
            replica.size += replica_size(row, id);
        }

        Counts& leader = counts[row.leader];
        ++leader.leaders;
        leader.under_replicated += row.isr.size() + row.adding.size() < row.replicas.size();
        if (row.replicas.empty())
            is_under_min_isr_partial = true;
        else if (const auto needed = api::effective_min_isr(row))
            leader.under_min_isr += std::ssize(row.isr) < *needed;
        else if (row.leader >= 0 && row.isr.size() < row.replicas.size())
            is_under_min_isr_partial = true;
    }

    const bool lists_replicas = !api::is_unsupported(rows.cluster, api::DataKind::replica_lists);
    for (const auto& [key, row] : rows.brokers) {
        if (row.state != api::NodeState::online) continue;

        const auto add = [&, broker = broker_dimension(row.id)](const char* metric, double value) {
            if (!scraped.contains({broker, metric})) points.push_back({{metric, broker}, value});
        };

        const Counts& own = counts[row.id];
        if (lists_replicas) add("PartitionCount", own.replicas);
        add("LeaderCount", own.leaders);
        if (lists_replicas) add("UnderReplicatedPartitions", own.under_replicated);
        // The zeros of the other brokers would add up to a zero for the cluster.
        if (own.under_min_isr > 0 || (known.min_isr && !is_under_min_isr_partial))
            add("UnderMinIsrPartitionCount", own.under_min_isr);

        if (known.record_rates) add("MessagesInPerSec", row.records_in_rate);
        if (known.byte_rates) add("BytesInPerSec", row.bytes_in_rate);
        if (known.sizes) add("LogSizeBytes", own.size);
        if (known.sizes && row.disk_size > 0) {
            add("KafkaDataLogsDiskUsed", std::min(100.0, 100 * static_cast<double>(row.disk_used) /
                                                             static_cast<double>(row.disk_size)));
        }
    }
}

/// Sums the points of topics, by broker unless there would be too many series.
class TopicPoints {
public:
    explicit TopicPoints(const api::RowStore& rows)
        : by_broker_(rows.topics.size() * rows.brokers.size() <= ExternalMetrics::max_topic_broker_series) {}

    /// The views must outlive this object. It is fastest in the order of topics and metrics.
    void add(std::string_view topic, std::string_view metric, std::int32_t broker, double value) {
        sums_.try_emplace(sums_.end(), {topic, metric, by_broker_ ? broker : 0})->second += value;
    }

    /// As on MSK, a topic's metrics appear with its first record.
    void add_estimates(const api::RowStore& rows, KnownValues known, const ScrapedSeries& scraped) {
        const auto is_scraped = [&](std::string_view metric) {
            return std::ranges::count(scraped, metric, &ScrapedSeries::value_type::second) > 0;
        };

        const bool estimates_bytes = known.byte_rates && !is_scraped("BytesInPerSec"),
                   estimates_records = known.record_rates && !is_scraped("MessagesInPerSec");

        for (const auto& [key, topic] : rows.topics) {
            if (topic.records == 0 && topic.size == 0 && topic.records_in_rate == 0) continue;

            if (!by_broker_ && estimates_bytes) add(topic.name, "BytesInPerSec", 0, topic.bytes_in_rate);
            if (!by_broker_ && known.sizes && !topic.size_unknown)
                add(topic.name, "LogSizeBytes", 0, static_cast<double>(topic.size));
            if (estimates_records) add(topic.name, "MessagesInPerSec", 0, topic.records_in_rate);
            if (!by_broker_) continue;

            for (auto at = rows.partitions.lower_bound({topic.name, 0});
                 at != rows.partitions.end() && at->first.topic == topic.name; ++at) {
                const api::PartitionRow& row = at->second;
                if (estimates_bytes && is_broker_up(rows, row.leader))
                    add(topic.name, "BytesInPerSec", broker_dimension(row.leader), row.bytes_in_rate);
                for (const std::int32_t id : row.replicas) {
                    if (known.sizes && !row.size_unknown && is_broker_up(rows, id))
                        add(topic.name, "LogSizeBytes", broker_dimension(id), replica_size(row, id));
                }
            }
        }
    }

    void append_to(std::vector<api::Point>& points) const {
        for (const auto& [key, value] : sums_) {
            const auto& [topic, metric, broker] = key;
            points.push_back({{std::string(metric), broker, std::string(topic)}, value});
        }
    }

private:
    bool by_broker_;
    std::map<std::tuple<std::string_view, std::string_view, std::int32_t>, double> sums_;
};

using PartitionsByTopic = std::map<std::string_view, std::vector<const api::PartitionRow*>>;

/// An index that spares a search for each committed offset.
PartitionsByTopic partitions_by_topic(const api::RowStore& rows) {
    PartitionsByTopic all;
    std::vector<const api::PartitionRow*>* of_topic = nullptr;
    for (std::string_view topic; const auto& [key, row] : rows.partitions) {
        if (!of_topic || topic != key.topic)
            of_topic = &all.try_emplace(all.end(), topic = key.topic)->second;
        if (key.partition == std::ssize(*of_topic)) of_topic->push_back(&row);
    }
    return all;
}

} // namespace

void ExternalMetrics::GroupPace::update(double now_committed, std::size_t now_partitions,
                                        std::int64_t now_ms) {
    if (now_partitions != partitions || now_committed < committed)
        *this = {now_committed, now_partitions, now_ms, 0, 0};
    else if (now_committed > committed)
        *this = {now_committed, now_partitions, now_ms, now_committed - committed, now_ms - changed_ms};
}

std::optional<double> ExternalMetrics::GroupPace::seconds_to_consume(double records,
                                                                     std::int64_t now_ms) const {
    if (records == 0) return 0;
    if (step == 0) return std::nullopt;
    return records * static_cast<double>(std::max(interval_ms, now_ms - changed_ms)) / 1000 / step;
}

bool ExternalMetrics::has_rates(const api::ExternalRow& external, DataKind kind, std::int64_t now_ms) {
    if (!is_current(external, kind, now_ms)) return false;
    const std::int64_t observed_ms = data_status(external, kind).observed_ms;
    return observed_ms > first_observed_ms_.try_emplace(kind, now_ms).first->second;
}

std::vector<api::Point> ExternalMetrics::tick(const api::RowStore& rows, const RowFreshness& freshness,
                                              std::vector<api::Point> scraped, std::int64_t now_ms) {
    std::vector<api::Point> points, of_partitions;
    points.reserve(last_point_count_);
    ScrapedSeries scraped_series;
    TopicPoints topics(rows);

    for (const auto& [series, value] : scraped) {
        if (!series.topic.empty()) {
            topics.add(series.topic, series.metric, series.broker, value);
        } else if (scraped_series.emplace(series.broker, series.metric)
                       .second) { // Two ports may both have it.
            points.push_back({series, value});
        }
    }

    const api::ExternalRow& external = freshness.external;
    std::vector<const api::GroupRow*> current_groups;
    is_complete_ = false;
    if (is_current(external, DataKind::metadata, now_ms)) {
        const KnownValues known{.min_isr = data_status(external, DataKind::topic_configs).observed_ms > 0,
                                .sizes = is_current(external, DataKind::log_sizes, now_ms),
                                .byte_rates = has_rates(external, DataKind::log_sizes, now_ms),
                                .record_rates = has_rates(external, DataKind::offsets, now_ms)};

        add_controller_point(rows, freshness, now_ms, points);
        add_cluster_points(rows, points);
        add_broker_points(rows, known, scraped_series, points);
        if (is_current(external, DataKind::groups, now_ms) &&
            is_current(external, DataKind::offsets, now_ms)) {
            add_lags(rows, freshness.stale_groups, now_ms, points, of_partitions);
            for (const auto& [key, group] : rows.groups)
                if (!freshness.stale_groups.contains(group.id)) current_groups.push_back(&group);
        }
        topics.add_estimates(rows, known, scraped_series);

        is_complete_ = known.record_rates && std::ranges::all_of(polled_metrics, [&](const PolledMetric& it) {
                           return data_status(external, it.source) != api::DataStatus();
                       });
    }

    const auto log_range = [&rows](const api::PartitionKey& key) -> std::optional<api::LogRange> {
        const auto found = rows.partitions.find(key);
        return found == rows.partitions.end() ? std::nullopt
                                              : std::optional(api::log_range_of(found->second));
    };
    groups_.tick(current_groups, log_range, now_ms);
    groups_.append_to(points);

    topics.append_to(points);
    std::ranges::move(of_partitions, std::back_inserter(points));
    last_point_count_ = points.size();
    return points;
}

void ExternalMetrics::add_lags(const api::RowStore& rows, const std::set<std::string>& stale_groups,
                               std::int64_t now_ms, std::vector<api::Point>& of_groups,
                               std::vector<api::Point>& of_partitions) {
    struct PartitionLag {
        double lag;
        const api::GroupRow* group;
        const api::GroupOffset* offset;
    };

    std::vector<PartitionLag> lags;
    const PartitionsByTopic partitions = partitions_by_topic(rows);
    auto before = std::exchange(paces_, {});

    for (const auto& [key, group] : rows.groups) {
        if (stale_groups.contains(group.id)) continue;
        for (auto at = group.offsets.begin(); at != group.offsets.end();) {
            const std::string& topic = at->topic;
            const auto of_topic = partitions.find(topic);

            api::LagSum total;
            double largest = 0, committed = 0;
            std::size_t counted = 0;
            for (; at != group.offsets.end() && at->topic == topic; ++at) {
                if (of_topic == partitions.end() || at->offset < 0 || at->partition < 0 ||
                    at->partition >= std::ssize(of_topic->second))
                    continue;

                const api::PartitionRow& partition =
                    *of_topic->second[static_cast<std::size_t>(at->partition)];

                // An offline partition counts with its last known end, so that an outage ends no lag alarm.
                const bool uses_last_end = partition.leader < 0 && !partition.offsets_unknown &&
                                           at->state == api::CommitState::valid;
                const auto records = uses_last_end ? api::lag_between(at->offset, partition.high_watermark)
                                                   : api::lag_of(rows, partition, *at);
                total.add(records);
                if (!records) continue;

                const auto lag = static_cast<double>(*records);
                lags.push_back({lag, &group, &*at});
                largest = std::max(largest, lag);
                committed += static_cast<double>(at->offset);
                ++counted;
            }

            if (!total.records()) continue;

            const auto sum = static_cast<double>(*total.records());
            GroupPace& pace =
                paces_.insert(paces_.end(), before.extract(before.try_emplace({group.id, topic}).first))
                    ->second;
            pace.update(committed, counted, now_ms);

            of_groups.push_back({{"SumOffsetLag", 0, topic, group.id}, sum});
            of_groups.push_back({{"MaxOffsetLag", 0, topic, group.id}, largest});
            if (const auto seconds = pace.seconds_to_consume(sum, now_ms))
                of_groups.push_back({{"EstimatedMaxTimeLag", 0, topic, group.id}, *seconds});
        }
    }

    if (lags.size() > max_partition_series) {
        std::ranges::nth_element(lags, lags.begin() + max_partition_series, std::greater(),
                                 &PartitionLag::lag);
        lags.resize(max_partition_series);
    }

    for (const auto& [lag, group, offset] : lags)
        of_partitions.push_back({{"OffsetLag", 0, offset->topic, group->id, offset->partition}, lag});
}

std::optional<MissingMetric> explain_missing(const api::Selection& what, const api::ExternalRow& external) {
    using enum MissingMetric::Cause;

    const auto failure_of = [&](DataKind kind) -> std::optional<MissingMetric> {
        const api::DataStatus status = data_status(external, kind);
        if (status.availability == api::Availability::available) return std::nullopt;
        return MissingMetric{source_failed,
                             fmt::format("{} is not available. {}", what.metric, status.detail)};
    };

    if (const PolledMetric* polled = find_polled(what.metric)) {
        for (const DataKind kind : {DataKind::metadata, polled->source})
            if (auto failure = failure_of(kind)) return failure;
        if (polled->source == DataKind::groups) return failure_of(DataKind::offsets);

        // These two are only partly known from the rows.
        const bool lacks_volume_size =
            what.metric == "KafkaDataLogsDiskUsed" && data_status(external, polled->source).observed_ms > 0;
        const bool lacks_broker = what.metric == "MessagesInPerSec" && what.broker != 0 &&
                                  (what.by == api::Dimension::topic || !what.topic.empty());
        if (!lacks_volume_size && !lacks_broker) return std::nullopt;
    } else if (!can_be_scraped(what.metric)) {
        return MissingMetric{not_measured, what.metric + " is not available for an external cluster."};
    }

    const api::DataStatus prometheus = data_status(external, DataKind::prometheus);
    if (prometheus.availability == api::Availability::unsupported) {
        return MissingMetric{needs_prometheus, what.metric +
                                                   " needs the brokers' Prometheus port. Add it to the "
                                                   "context: MSK uses 11001 and 11002."};
    }
    if (auto failure = failure_of(DataKind::prometheus)) return failure;
    if (prometheus.observed_ms == 0) return std::nullopt;

    return MissingMetric{not_exported,
                         fmt::format("The brokers' Prometheus ports report no {}.", what.metric)};
}

bool is_polled(std::string_view metric) {
    return find_polled(metric) != nullptr;
}

std::string external_description(std::string_view metric) {
    if (const PolledMetric* polled = find_polled(metric))
        return std::string(polled->about.empty() ? find_metric(metric)->about : polled->about);
    return can_be_scraped(metric) ? "Read from the brokers' Prometheus ports."
                                  : "Not available for an external cluster.";
}

} // namespace metrics
