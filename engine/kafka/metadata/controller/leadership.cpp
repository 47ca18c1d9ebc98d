#include "kafka/metadata/controller/leadership.h"

#include "base/assert.h"
#include "kafka/metadata/record_versions.h"

#include <algorithm>
#include <fmt/format.h>

namespace metadata {
namespace {

/// Kafka's directory id for a replica that is not assigned to a particular log directory.
base::Uuid unassigned_directory() {
    base::Uuid id;
    id.bytes[15] = 1;
    return id;
}

bool is_subset(const Replicas& some, const Replicas& all) {
    return std::ranges::all_of(some, [&](BrokerId id) { return contains(all, id); });
}

std::optional<std::string_view> partition_violation(const ClusterImage& image, const PartitionInfo& p) {
    const bool eligible_replicas = image.feature_level(elr_feature) > 0;
    const auto active = [&](BrokerId id) {
        const BrokerRegistration* broker = image.broker(id);
        return broker != nullptr && broker->active();
    };

    if (p.replicas.empty()) return "it has no replicas";
    if (p.isr.empty() && !eligible_replicas) return "its ISR is empty";
    if (!is_subset(p.isr, p.replicas)) return "its ISR is not among its replicas";
    if (!is_subset(p.elr, p.replicas)) return "its eligible leader replicas are not among its replicas";
    if (std::ranges::any_of(p.elr, [&](BrokerId id) { return contains(p.isr, id); }))
        return "an eligible leader replica is in the ISR";
    if (!is_subset(p.adding, p.replicas) || !is_subset(p.removing, p.replicas))
        return "its reassignment is not among its replicas";
    if (p.directories.size() != p.replicas.size() && !p.directories.empty())
        return "it has too few directories";

    if (p.leader == base::no_broker) {
        const Replicas& candidates = p.isr.empty() ? p.elr : p.isr;
        if (std::ranges::any_of(candidates, active))
            return "it has no leader, but an active replica could lead";
        return std::nullopt;
    }

    if (!contains(p.isr, p.leader)) return "its leader is not in the ISR";
    if (!active(p.leader)) return "its leader is not active";
    if (eligible_replicas && !std::ranges::all_of(p.isr, active))
        return "its ISR has a member that is not active";
    if (without(p.last_known_elr, p.isr) != p.last_known_elr) return "its last known ELR overlaps its ISR";
    return std::nullopt;
}

} // namespace

bool may_lead_after(const ClusterImage& image, const BrokerChange& change, BrokerId id) {
    if (id == base::no_broker || id == change.leaving || id == change.unclean_shutdown) return false;
    if (id == change.arriving) return true;
    const BrokerRegistration* broker = image.broker(id);
    return broker != nullptr && broker->active();
}

base::Uuid default_directory(const ClusterImage& image, BrokerId id) {
    const BrokerRegistration* broker = image.broker(id);
    if (broker == nullptr) return unassigned_directory();
    if (broker->directories.empty()) return {};
    return broker->directories.size() == 1 ? broker->directories[0] : unassigned_directory();
}

void append_partition_changes(const ClusterImage& image, const BrokerChange& change,
                              const TopicRulesLookup& rules_of, std::vector<RecordToWrite>& records) {
    const PartitionLookup* lookup = image.lookup();
    RIPARIUM_ASSERT(lookup != nullptr, "a controller's image keeps a lookup");

    const BrokerRules brokers{[&](BrokerId id) { return may_lead_after(image, change, id); },
                              [&](BrokerId id) { return default_directory(image, id); }};
    const TopicInfo* cached_topic = nullptr; // Partitions are sorted by topic, so the rules are cached.
    TopicRules rules;

    const auto change_each = [&](const PartitionSet& partitions) {
        for (const auto& [topic, position] : partitions.sorted()) {
            if (std::exchange(cached_topic, topic) != topic) rules = rules_of(*topic);

            const PartitionInfo& p = topic->partitions[static_cast<std::size_t>(position.value)];
            PartitionTarget target(p);
            std::erase(target.isr, change.leaving);
            std::erase(target.isr, change.unclean_shutdown);
            target.unclean_shutdown = change.unclean_shutdown;

            // An ELR member that is only fenced stays in the ELR.
            if (change.leaving != base::no_broker && target.isr == p.isr) continue;
            if (auto record = change_partition(topic->id, position, p, std::move(target), rules, brokers))
                records.push_back(versioned(std::move(*record)));
        }
    };

    for (const BrokerId gone : {change.leaving, change.unclean_shutdown})
        if (gone != base::no_broker) change_each(lookup->in_isr_or_elr(gone));
    if (change.arriving != base::no_broker) change_each(lookup->leaderless());
}

std::optional<std::string> broken_invariant(const ClusterImage& image) {
    for (const auto& [name, topic] : image.topics()) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            if (const auto why = partition_violation(image, topic.partitions[i]))
                return fmt::format("{}-{}: {}", name, i, *why);
        }
    }
    if (image.lookup() != nullptr)
        if (auto why = image.lookup()->difference(image)) return "the lookup is wrong about " + *why;
    return std::nullopt;
}

} // namespace metadata
