#include "kafka/groups/streams/topology.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <span>

namespace groups {

using wire::StreamsSubtopology;

namespace {

std::pair<std::size_t, std::string_view> subtopology_order(const StreamsSubtopology& subtopology) {
    return {subtopology.subtopology_id.size(), subtopology.subtopology_id};
}

base::Error invalid_topology(std::string why) {
    return {kafka::ErrorCode::streams_invalid_topology, std::move(why)};
}

/// Each entry costs time for every member whenever the group changes, so a list must not repeat a topic.
bool repeats_input_topic(const StreamsSubtopology& subtopology) {
    std::set<std::string_view> sources, repartitions;
    for (const std::string& topic : subtopology.source_topics) sources.insert(topic);
    for (const auto& topic : subtopology.repartition_source_topics) repartitions.insert(topic.name);
    return sources.size() < subtopology.source_topics.size() ||
           repartitions.size() < subtopology.repartition_source_topics.size();
}

base::Result<> check_subtopology(const StreamsTopology& topology, const StreamsSubtopology& subtopology) {
    const std::string& id = subtopology.subtopology_id;
    if (id.size() > max_subtopology_id_size) {
        return invalid_topology(
            fmt::format("A subtopology id has more than {} bytes.", max_subtopology_id_size));
    }
    if (topology.find(id) != &subtopology)
        return invalid_topology(fmt::format("Subtopology {} is defined twice.", id));

    const std::vector<std::string> inputs = input_topics(subtopology);
    if (inputs.empty()) return invalid_topology(fmt::format("No source topics found for subtopology {}", id));
    if (repeats_input_topic(subtopology))
        return invalid_topology(fmt::format("Subtopology {} lists a source topic twice.", id));
    // Kafka Streams has this rule too. It limits the number of tasks to the number of partitions.
    for (const std::string& topic : inputs) {
        if (topology.reader_of(topic) != &subtopology)
            return invalid_topology(fmt::format("Topic {} is a source of two subtopologies.", topic));
    }

    for (const auto& topic : subtopology.state_changelog_topics) {
        if (topic.partitions != 0) {
            return invalid_topology(
                fmt::format("Changelog topic {} must have an undefined partition count, but it is set to {}.",
                            topic.name, topic.partitions));
        }
    }
    for (const auto& topic : subtopology.repartition_source_topics) {
        if (topic.partitions < 0)
            return invalid_topology(fmt::format("Topic {} has a negative partition count.", topic.name));
    }

    const auto in_range = [](const std::vector<std::int16_t>& indexes, const auto& topics) {
        return std::ranges::all_of(indexes,
                                   [&](auto index) { return index >= 0 && index < std::ssize(topics); });
    };
    for (const auto& group : subtopology.copartition_groups) {
        if (!in_range(group.source_topics, subtopology.source_topics) ||
            !in_range(group.repartition_source_topics, subtopology.repartition_source_topics)) {
            return invalid_topology(
                fmt::format("A copartition group of subtopology {} has a wrong index.", id));
        }
    }
    return {};
}

/// Decides the partition counts of the internal topics. Call the steps in the order of their declarations.
class PartitionCounts {
public:
    using Counts = std::map<std::string, std::int32_t>;
    using Mismatch = std::optional<std::string>; ///< Describes topics that are incorrectly partitioned.

    PartitionCounts(const StreamsTopology& topology, const Topics& topics)
        : topology_(topology), topics_(topics) {}

    /// A repartition topic without a fixed count gets the largest count that is known among the inputs of its
    /// first writer. As in Kafka, the subtopologies take turns in order, round after round.
    base::Result<> decide_repartition_topics() {
        std::set<const StreamsSubtopology*> ready, done;
        for (const StreamsSubtopology& subtopology : topology_.subtopologies()) {
            if (!subtopology.source_topics.empty()) ready.insert(&subtopology);
            for (const auto& topic : subtopology.repartition_source_topics) {
                if (topic.partitions == 0) continue;
                decided_[topic.name] = topic.partitions;
                fixed_.insert(topic.name);
                ready.insert(&subtopology);
            }
        }

        for (const StreamsSubtopology* current = nullptr; !ready.empty();) {
            const auto next = ready.upper_bound(current);
            current = ready.extract(next == ready.end() ? ready.begin() : next).value();
            done.insert(current);

            std::int32_t count = 1; // Stands in for a missing source topic.
            for (const std::string& topic : current->source_topics) count = std::max(count, actual(topic));
            for (const auto& topic : current->repartition_source_topics)
                count = std::max(count, decided(topic.name));

            for (const std::string& sink : current->repartition_sink_topics) {
                decided_.try_emplace(sink, count);
                if (const auto* reader = topology_.reader_of(sink); reader && !done.contains(reader))
                    ready.insert(reader);
            }
        }

        for (const StreamsSubtopology& subtopology : topology_.subtopologies()) {
            for (const auto& topic : subtopology.repartition_source_topics) {
                if (decided(topic.name) == 0) {
                    return invalid_topology(fmt::format(
                        "Failed to compute the number of partitions of repartition topic {}, because it is "
                        "never used as a sink topic, or only in a loop.",
                        topic.name));
                }
            }
        }
        return {};
    }

    /// REQUIRES: all source topics exist.
    Mismatch enforce_copartitioning() {
        for (const std::string& topic : fixed_) fixed_counts_.insert(count_of(topic));

        for (const StreamsSubtopology& subtopology : topology_.subtopologies()) {
            for (const auto& group : subtopology.copartition_groups) {
                Counts sources, repartitions;
                const auto add = [this](Counts& to, const std::string& topic) {
                    to[topic] = count_of(topic);
                };

                for (const std::int16_t index : group.source_topics)
                    add(sources, subtopology.source_topics[static_cast<std::size_t>(index)]);
                for (const std::int16_t index : group.repartition_source_topics) {
                    add(repartitions,
                        subtopology.repartition_source_topics[static_cast<std::size_t>(index)].name);
                }
                if (Mismatch mismatch = copartition(sources, repartitions)) return mismatch;
            }
        }
        return std::nullopt;
    }

    /// Fills in the task counts and the missing internal topics. A changelog has one partition per task.
    Mismatch complete(ConfiguredTopology& configured) {
        std::map<std::string, wire::StreamsTopicInfo> internal;
        for (const StreamsSubtopology& subtopology : topology_.subtopologies()) {
            std::int32_t& tasks = configured.task_counts[subtopology.subtopology_id];
            for (const std::string& topic : input_topics(subtopology))
                tasks = std::max(tasks, count_of(topic));
            for (const auto& topic : subtopology.repartition_source_topics)
                (internal[topic.name] = topic).partitions = decided(topic.name);
            for (const auto& topic : subtopology.state_changelog_topics)
                (internal[topic.name] = topic).partitions = tasks;
        }

        for (const auto& [name, topic] : internal) {
            if (actual(name) != 0 && actual(name) != topic.partitions) {
                return fmt::format(
                    "Existing topic {} has different number of partitions: expected {}, found {}", name,
                    topic.partitions, actual(name));
            }
        }
        for (auto& [name, topic] : internal)
            if (actual(name) == 0) configured.topics_to_create.push_back(std::move(topic));
        return std::nullopt;
    }

private:
    std::int32_t actual(const std::string& name) const {
        const auto topic = topics_.find(name);
        return topic ? topic->partitions : 0;
    }
    std::int32_t decided(const std::string& name) const {
        const auto found = decided_.find(name);
        return found == decided_.end() ? 0 : found->second;
    }
    std::int32_t count_of(const std::string& name) const {
        return actual(name) != 0 ? actual(name) : decided(name);
    }

    /// The source topics set the count. Without them Kafka takes that of the topology's fixed repartition
    /// topics, even of those outside the group, and otherwise the largest in the group.
    Mismatch copartition(const Counts& sources, const Counts& repartitions) {
        const Counts& given = sources.empty() ? repartitions : sources;
        if (given.empty()) return std::nullopt;

        const auto [fewest, most] = std::ranges::minmax_element(given, {}, &Counts::value_type::second);
        if (sources.empty() ? fixed_counts_.size() > 1 : fewest->second != most->second) {
            std::vector<std::string> entries;
            for (const auto& [name, count] : given) entries.push_back(fmt::format("{}={}", name, count));
            return fmt::format("Following topics do not have the same number of partitions: [{{{:.10000}}}]",
                               fmt::to_string(fmt::join(entries, ", ")));
        }

        const std::int32_t wanted =
            sources.empty() && !fixed_.empty() ? *fixed_counts_.begin() : most->second;
        for (const auto& [name, count] : repartitions) {
            if (!fixed_.contains(name)) {
                decided_[name] = wanted;
            } else if (count != wanted) {
                return fmt::format(
                    "Number of partitions [{}] of repartition topic [{}] doesn't match number of "
                    "partitions [{}] of the source topic.",
                    count, name, wanted);
            }
        }
        return std::nullopt;
    }

    const StreamsTopology& topology_;
    const Topics& topics_;
    Counts decided_;              ///< Of repartition topics.
    std::set<std::string> fixed_; ///< Repartition topics whose count the application has set.
    std::set<std::int32_t> fixed_counts_;
};

} // namespace

StreamsTopology::StreamsTopology(wire::StreamsGroupTopologyValue value) : value_(std::move(value)) {
    std::ranges::sort(value_.subtopologies, {}, subtopology_order);
    for (std::size_t index = 0; index < value_.subtopologies.size(); ++index) {
        for (std::string& topic : input_topics(value_.subtopologies[index]))
            readers_[std::move(topic)] = index;
    }
}

const StreamsSubtopology* StreamsTopology::find(const std::string& id) const {
    const auto found = std::ranges::lower_bound(
        value_.subtopologies, std::pair(id.size(), std::string_view(id)), {}, subtopology_order);
    return found != value_.subtopologies.end() && found->subtopology_id == id ? &*found : nullptr;
}

const StreamsSubtopology* StreamsTopology::reader_of(const std::string& topic) const {
    const auto found = readers_.find(topic);
    return found == readers_.end() ? nullptr : &value_.subtopologies[found->second];
}

std::vector<std::string> input_topics(const StreamsSubtopology& subtopology) {
    std::vector<std::string> names = subtopology.source_topics;
    for (const auto& topic : subtopology.repartition_source_topics) names.push_back(topic.name);
    return names;
}

StreamsStatus streams_status(StreamsStatusCode code, std::string detail) {
    StreamsStatus status;
    status.status_code = static_cast<std::int8_t>(code);
    status.status_detail = std::move(detail);
    return status;
}

std::string summarize_topics(const std::vector<std::string>& items) {
    const std::size_t shown = std::min<std::size_t>(items.size(), 3);
    std::string text = fmt::to_string(fmt::join(std::span(items).first(shown), ", "));
    if (shown < items.size()) text += fmt::format(" and {} additional topics", items.size() - shown);
    return text;
}

base::Result<ConfiguredTopology> configure_topology(const StreamsTopology& topology, const Topics& topics) {
    if (topology.epoch() < 0) return invalid_topology("Topology epoch must be non-negative.");

    std::set<std::string> required, missing;
    for (const StreamsSubtopology& subtopology : topology.subtopologies()) {
        if (const auto checked = check_subtopology(topology, subtopology); !checked) return checked.error();

        for (std::string& topic : input_topics(subtopology)) required.insert(std::move(topic));
        for (const auto& topic : subtopology.state_changelog_topics) required.insert(topic.name);
        for (const std::string& topic : subtopology.source_topics)
            if (!topics.find(topic)) missing.insert(topic);
    }

    PartitionCounts counts(topology, topics);
    if (const auto decided = counts.decide_repartition_topics(); !decided) return decided.error();

    ConfiguredTopology configured;
    SubscribedTopics existing;
    add_existing(existing, required, topics);
    configured.metadata_hash = hash_topic_metadata(existing);

    const auto not_ready = [&configured](StreamsStatusCode code, std::string detail) {
        configured.problem = streams_status(code, std::move(detail));
        configured.task_counts.clear();
        return configured;
    };

    if (!missing.empty()) {
        return not_ready(
            StreamsStatusCode::missing_source_topics,
            fmt::format("Source topics {} are missing.", summarize_topics({missing.begin(), missing.end()})));
    }

    auto mismatch = counts.enforce_copartitioning();
    if (!mismatch) mismatch = counts.complete(configured);
    if (mismatch) return not_ready(StreamsStatusCode::incorrectly_partitioned_topics, std::move(*mismatch));

    if (configured.topics_to_create.empty()) return configured;
    std::vector<std::string> names;
    for (const auto& topic : configured.topics_to_create) names.push_back(topic.name);
    return not_ready(StreamsStatusCode::missing_internal_topics,
                     "Internal topics are missing: " + summarize_topics(names));
}

} // namespace groups
