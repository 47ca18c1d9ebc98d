#include "api/documents/placement.h"

#include "api/rows/internal.h"
#include "base/topics/service_topics.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <ranges>

namespace api {
namespace {

using BrokerIds = std::vector<std::int32_t>;

constexpr std::string_view offsets_topic_name = coordinator_topics[0].name;

/// Adds a note if there are any names, and lists the first of them.
void note_names(std::vector<std::string>& notes, std::string_view text,
                const std::vector<std::string>& names) {
    constexpr std::size_t max_listed = 8;
    if (names.empty()) return;

    const std::string rest =
        names.size() > max_listed ? fmt::format(" and {} more", names.size() - max_listed) : "";
    notes.push_back(
        fmt::format("{}: {}{}.", text, fmt::join(names | std::views::take(max_listed), ", "), rest));
}

bool is_offsets_partition(std::string_view partition) {
    return partition.substr(0, partition.rfind('-')) == offsets_topic_name;
}

/// Maps the replicas of partitions to the brokers of a local cluster.
class ReplicaMapper {
public:
    ReplicaMapper(const BrokerIdMap& ids, const ClusterLayout& layout) : ids_(ids) {
        for (const AzLayout& az : layout.azs)
            for (const BrokerLayout& broker : az.brokers) az_by_id_[broker.id] = az.name;
    }

    /// Returns false if a replica is not on the broker that stands for its own.
    bool map(BrokerIds& replicas) const {
        BrokerIds wanted;
        for (const std::int32_t id : replicas) wanted.push_back(ids_.contains(id) ? ids_.at(id) : -1);

        replicas.clear();
        for (const std::int32_t id : wanted) {
            const bool is_free = id >= 0 && !std::ranges::contains(replicas, id);
            if (const auto chosen = is_free ? id : substitute(id, wanted, replicas))
                replicas.push_back(*chosen);
        }
        return replicas == wanted;
    }

private:
    /// Prefers the AZ of `id`. Returns nothing if every broker has a replica.
    std::optional<std::int32_t> substitute(std::int32_t id, const BrokerIds& wanted,
                                           const BrokerIds& chosen) const {
        std::optional<std::int32_t> elsewhere;
        for (const auto& [other, az] : az_by_id_) {
            if (std::ranges::contains(wanted, other) || std::ranges::contains(chosen, other)) continue;
            if (id >= 0 && az == az_by_id_.at(id)) return other;
            if (!elsewhere) elsewhere = other;
        }
        return elsewhere;
    }

    const BrokerIdMap& ids_;
    std::map<std::int32_t, std::string> az_by_id_;
};

/// The clone creates these topics itself. The partition count also decides which coordinator a group has.
void set_coordinator_settings(const ResourcesResponse& dump, LocalDocument& clone) {
    ClusterLayout& layout = *clone.document.layout;

    // A local cluster in two AZs would default to two replicas, and Apache Kafka to three.
    const bool has_lower_default =
        !dump.layout && layout.broker_count() >= 3 && layout.default_replication_factor() < 3;

    for (const CoordinatorTopic& topic : coordinator_topics) {
        const std::string prefix = topic.setting_prefix;
        if (has_lower_default) {
            layout.broker_config.try_emplace(prefix + "replication.factor", "3");
            if (topic.name != offsets_topic_name) layout.broker_config.try_emplace(prefix + "min.isr", "2");
        }

        const auto placed = clone.placement.find(topic.name);
        if (placed == clone.placement.end()) continue;

        const auto& replicas = placed->second.replicas;
        const std::size_t factor = std::ranges::min(replicas, {}, &BrokerIds::size).size();
        layout.broker_config[prefix + "num.partitions"] = std::to_string(replicas.size());
        layout.broker_config[prefix + "replication.factor"] = std::to_string(factor);
    }
}

/// A clone starts healthy, so a fault can have another effect than on an original that is not.
void note_status(const ResourcesResponse& dump, std::vector<std::string>& notes) {
    const PlacementStatus& status = dump.status;

    std::vector<std::string> brokers;
    for (const std::int32_t id : status.offline_brokers) brokers.push_back(std::to_string(id));
    note_names(notes, "These brokers are offline in the original, but run in the clone until you stop them",
               brokers);

    note_names(notes, "These partitions are offline in the original, but not in the clone", status.offline);
    note_names(notes, "These partitions are under-replicated in the original, but in sync in the clone",
               status.under_replicated);
    note_names(notes, "These partitions have their preferred leader in the clone, but not in the original",
               status.led_by_other_replica);
    note_names(notes,
               "These partitions are being reassigned. The clone has their old replicas, possibly in another "
               "order, and does not move them",
               status.reassigning);
    notes.insert(notes.end(), status.unread.begin(), status.unread.end());

    if (dump.brokers_are_controllers) {
        notes.emplace_back("The original's brokers are also its controllers. The clone's controllers are "
                           "separate, so stopping brokers does not cost it the quorum.");
    }
    if (!dump.layout && !dump.placement.empty() &&
        !dump.placement.contains(std::string(offsets_topic_name))) {
        notes.push_back(fmt::format("The original has no {} yet, or hides it, so groups can have other "
                                    "coordinators in the clone.",
                                    offsets_topic_name));
    }
}

BrokerIdMap local_ids_of(const ComparedBrokers& side) {
    return local_broker_ids(side.az_by_id | std::views::keys | std::ranges::to<std::set>());
}

/// From left to right, the brokers that would have the same ID in a clone.
BrokerIdMap matched_brokers(const ComparedBrokers& left, const ComparedBrokers& right) {
    BrokerIdMap right_by_local;
    for (const auto& [id, local] : local_ids_of(right)) right_by_local[local] = id;

    BrokerIdMap matched;
    for (const auto& [id, local] : local_ids_of(left)) {
        if (right.az_by_id.contains(id))
            matched[id] = id;
        else if (right_by_local.contains(local) && !left.az_by_id.contains(right_by_local.at(local)))
            matched[id] = right_by_local.at(local);
    }
    return matched;
}

} // namespace

bool has_kept_placement(std::string_view topic) {
    return !is_internal_topic(topic) ||
           std::ranges::contains(coordinator_topics, topic, &CoordinatorTopic::name);
}

BrokerIdMap local_broker_ids(const std::set<std::int32_t>& ids) {
    BrokerIdMap local;
    std::set<std::int32_t> taken;
    const auto assign = [&](std::int32_t id, std::int32_t wanted) {
        if (wanted >= 1 && !local.contains(id) && taken.insert(wanted).second) local[id] = wanted;
    };

    for (const std::int32_t id : ids)
        if (id <= max_broker_id) assign(id, id);
    for (const std::int32_t id : ids) assign(id, id % (max_broker_id + 1));

    std::int32_t lowest = 1;
    for (const std::int32_t id : ids)
        while (!local.contains(id)) assign(id, lowest++);
    return local;
}

void keep_placement(const ResourcesResponse& dump, const BrokerIdMap& ids, LocalDocument& clone) {
    const ReplicaMapper mapper(ids, *clone.document.layout);

    // The topics and their placement were read separately, so only what both have is placed.
    std::map<std::string_view, std::size_t> partition_counts;
    for (const TopicSpec& topic : *clone.document.resources.topics)
        partition_counts[topic.name] = static_cast<std::size_t>(topic.partitions);
    for (const CoordinatorTopic& topic : coordinator_topics) partition_counts[topic.name] = SIZE_MAX;

    std::vector<std::string> substituted, internal;
    for (const auto& [name, original] : dump.placement) {
        if (!has_kept_placement(name)) internal.push_back(name);
        if (!partition_counts.contains(name) || original.replicas.empty()) continue;
        if (std::ranges::any_of(original.replicas, &BrokerIds::empty)) {
            clone.notes.push_back(fmt::format(
                "The original does not report the replicas of {}, so the clone chooses them.", name));
            continue;
        }

        auto& replicas = (clone.placement[name] = original).replicas;
        replicas.resize(std::min(replicas.size(), partition_counts.at(name)));
        for (std::size_t i = 0; i < replicas.size(); ++i)
            if (!mapper.map(replicas[i])) substituted.push_back(fmt::format("{}-{}", name, i));
    }

    set_coordinator_settings(dump, clone);
    note_names(clone.notes,
               "These partitions have a replica on another broker, because the clone lacks theirs",
               substituted);
    note_names(clone.notes, "The clone leaves out these internal topics, or places them itself", internal);
    note_status(dump, clone.notes);
}

base::Result<> check_records_readable(const ResourcesResponse& dump) {
    const auto& offline = dump.status.offline;
    const auto found = std::ranges::find_if_not(offline, is_internal_topic);
    if (found == offline.end()) return {};

    return base::Error(kafka::ErrorCode::leader_not_available,
                       fmt::format("The records of {} cannot be read, because it is offline "
                                   "(LEADER_NOT_AVAILABLE). Try again later, or clone without records.",
                                   *found));
}

std::string omitted_groups_note(const ResourcesResponse& dump, bool copies_records) {
    if (std::ranges::any_of(dump.status.offline, is_offsets_partition)) {
        return fmt::format("The consumer groups are left out, because a partition of {} is offline.",
                           offsets_topic_name);
    }
    if (!copies_records && dump.placement.contains(std::string(offsets_topic_name)))
        return "The consumer groups are left out, because no records are copied.";
    return {};
}

PlacementDifferences compare_placement(const ComparedBrokers& left, const ComparedBrokers& right) {
    PlacementDifferences found;
    if (left.is_document || right.is_document) return found;

    const BrokerIdMap matched = matched_brokers(left, right);
    for (const auto& [id, other] : matched) {
        if (id != other) found.renumbered[id] = other;
        if (const std::string &az = left.az_by_id.at(id), &other_az = right.az_by_id.at(other);
            az != other_az)
            found.brokers.push_back({fmt::format("az.{}", id), az, other_az});
    }

    const auto is_same_broker = [&](std::int32_t id, std::int32_t other) {
        return (matched.contains(id) ? matched.at(id) : id) == other;
    };
    const auto text_of = [](const BrokerIds& ids) { return fmt::format("{}", fmt::join(ids, ",")); };

    for (const auto& [name, topic] : left.placement) {
        const auto other = right.placement.find(name);
        if (other == right.placement.end() || !has_kept_placement(name)) continue;

        ResourceChange change{ResourceChange::Action::update, ResourceType::topic, name, {}, {}};
        const auto &before = topic.replicas, &after = other->second.replicas;
        for (std::size_t i = 0; i < std::min(before.size(), after.size()); ++i) {
            if (!std::ranges::equal(before[i], after[i], is_same_broker)) {
                change.fields.push_back(
                    {fmt::format("replicas.{}", i), text_of(before[i]), text_of(after[i])});
            }
        }
        if (!change.fields.empty()) found.topics.push_back(std::move(change));
    }
    return found;
}

void merge_placement(const PlacementDifferences& placement, std::vector<ResourceChange>& changes) {
    std::map<std::string, std::size_t> positions;
    for (std::size_t i = 0; i < changes.size(); ++i)
        if (changes[i].type == ResourceType::topic) positions[changes[i].name] = i;

    for (const ResourceChange& topic : placement.topics) {
        if (const auto found = positions.find(topic.name); found != positions.end())
            changes[found->second].fields.append_range(topic.fields);
        else
            changes.push_back(topic);
    }
}

std::string broker_ids_text(const BrokerIdMap& ids) {
    std::vector<std::string> pairs;
    for (const auto& [id, other] : ids) pairs.push_back(fmt::format("{} = {}", id, other));
    return fmt::format("{}", fmt::join(pairs, ", "));
}

ClusterPlan plan_for_original(ClusterPlan plan, const std::set<std::int32_t>& original_brokers) {
    BrokerIdMap originals;
    for (const auto& [original, local] : local_broker_ids(original_brokers)) originals[local] = original;
    const auto renumber = [&](std::vector<std::int32_t>& ids) {
        for (std::int32_t& id : ids)
            if (const auto found = originals.find(id); found != originals.end()) id = found->second;
    };

    std::erase_if(plan.moves,
                  [](const PartitionMove& move) { return move.key.topic == base::copy_checkpoint_topic; });
    for (PartitionMove& move : plan.moves) {
        move.topic_id = {};
        move.bytes.reset();
        renumber(move.from);
        renumber(move.to);
    }
    renumber(plan.removed_brokers);
    renumber(plan.drained_brokers);
    return plan;
}

} // namespace api
