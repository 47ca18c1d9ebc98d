// ElectLeaders, unclean recovery (KIP-966), automatic preferred leader election, and the effect of a
// min.insync.replicas change on the ELR.
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/metadata/remote_log_metadata_topic.h"

#include <algorithm>
#include <fmt/format.h>

namespace metadata {
namespace {

using kafka::ErrorCode;
using ElectResponse = wire::ElectLeadersResponse;

/// The limit on elections per rebalance, as in Kafka. The rest follow in the next round.
constexpr std::size_t max_moves_per_balance = 1000;

/// How long after its activation a controller assumes that brokers without a heartbeat are still starting.
/// KIP-966 waits equally long for the reports of an aggressive recovery.
constexpr base::Duration broker_startup_grace = std::chrono::seconds(5);

void add_election_result(ElectResponse::ReplicaElectionResult& topic, PartitionIndex index,
                         const base::Result<>& outcome) {
    auto& result = topic.partition_result.emplace_back();
    result.partition_id = index.value;
    if (outcome) return;
    result.error_code = static_cast<std::int16_t>(outcome.error().code);
    result.error_message = outcome.error().detail;
}

base::Result<> check_election(const TopicInfo& topic, const PartitionInfo& p, bool preferred) {
    if (preferred ? p.leader == p.replicas.front() : p.leader != base::no_broker)
        return base::Error(ErrorCode::election_not_needed);
    if (preferred) return {};
    return protect_remote_log_metadata(topic.name, "elect an unclean leader of");
}

} // namespace

base::Result<> ControllerCore::elect(const TopicInfo& topic, PartitionIndex index, bool preferred,
                                     Records& records) const {
    const PartitionInfo& p = topic.partitions[static_cast<std::size_t>(index.value)];
    if (const auto ok = check_election(topic, p, preferred); !ok) return ok;

    PartitionTarget target(p);
    if (preferred) {
        target.election = Election::preferred;
    } else {
        target.recovery_leader =
            choose_recovery_leader(p, recovery_candidates(topic.id, index, {}), RecoveryStrategy::immediate);
    }

    auto record = change_partition(topic.id, index, p, std::move(target), rules_of(topic), broker_rules());
    if (!record) {
        return base::Error(preferred ? ErrorCode::preferred_leader_not_available
                                     : ErrorCode::eligible_leaders_not_available);
    }
    records.push_back(versioned(std::move(*record)));
    return {};
}

std::vector<RecoveryCandidate> ControllerCore::recovery_candidates(TopicId topic, PartitionIndex index,
                                                                   const BrokerChange& change) const {
    const PartitionInfo& partition = *image_.partition(topic, index);

    std::vector<RecoveryCandidate> candidates;
    for (const BrokerId id : partition.replicas) {
        if (image_.broker(id) == nullptr) continue; // An unregistered broker may never return.
        candidates.push_back({.id = id, .active = may_lead_after(image_, change, id)});

        const auto session = sessions_.find(id);
        if (session == sessions_.end()) continue;
        // A leaderless partition's log cannot change, so a report is valid for the whole leader epoch.
        const auto report = session->second.logs.find({topic, index.value});
        if (report != session->second.logs.end() &&
            report->second.current_leader_epoch == partition.leader_epoch.value)
            candidates.back().log = &report->second;
    }

    return candidates;
}

/// Runs unclean recovery for the partitions that a broker has just reported. Heartbeats repeat the reports,
/// so a recovery that has to wait needs no timer.
void ControllerCore::recover_partitions(const Session& reporter, const BrokerChange& change,
                                        base::Instant now, Records& records) const {
    const auto may_lead = [&](BrokerId id) { return may_lead_after(image_, change, id); };

    const auto expected = [&](BrokerId id) {
        const BrokerRegistration* broker = image_.broker(id);
        const auto session = sessions_.find(id);
        if (broker == nullptr || session == sessions_.end() || session->second.lost) return false;
        if (!session->second.contacted) return now < activated_at_ + broker_startup_grace;
        return session_valid(id, now) && !broker->in_controlled_shutdown;
    };

    const BrokerRules brokers{may_lead, broker_rules().directory};
    const TopicInfo* topic = nullptr;
    TopicRules rules;

    for (const auto& [key, report] : reporter.logs) {
        const PartitionIndex index(key.second);
        const PartitionInfo* p = image_.partition(key.first, index);
        if (p == nullptr || !needs_log_info(*p)) continue;
        const Replicas& clean = p->isr.empty() ? p->elr : p->isr;
        if (std::ranges::any_of(p->replicas,
                                [&](BrokerId id) { return contains(clean, id) && may_lead(id); }))
            continue;

        if (topic == nullptr || topic->id != key.first) {
            topic = image_.topic(key.first);
            rules = rules_of(*topic);
        }
        auto candidates = recovery_candidates(topic->id, index, change);
        for (RecoveryCandidate& candidate : candidates) candidate.expected = expected(candidate.id);

        PartitionTarget target(*p);
        target.recovery_leader = choose_recovery_leader(*p, candidates,
                                                        rules.unclean_allowed ? RecoveryStrategy::aggressive
                                                                              : RecoveryStrategy::balanced);
        if (target.recovery_leader == base::no_broker) continue;
        if (auto record = change_partition(topic->id, index, *p, std::move(target), rules, brokers))
            records.push_back(versioned(std::move(*record)));
    }
}

Decision<ElectResponse> ControllerCore::elect_leaders(const wire::ElectLeadersRequest& request) {
    Decision<ElectResponse> decision;
    if (request.election_type != 0 && request.election_type != 1) {
        decision.response.error_code = static_cast<std::int16_t>(ErrorCode::invalid_request);
        return decision;
    }

    const bool preferred = request.election_type == 0;
    auto& results = decision.response.replica_election_results;
    if (!request.topic_partitions) {
        // For an election of all partitions, the response lists only those that need one.
        const PartitionSet& candidates =
            preferred ? image_.lookup()->not_preferred() : image_.lookup()->leaderless();
        for (const auto& [topic, index] : candidates.sorted()) {
            if (results.empty() || results.back().topic != topic->name)
                results.emplace_back().topic = topic->name;
            add_election_result(results.back(), index, elect(*topic, index, preferred, decision.records));
        }
        return decision;
    }

    std::set<std::pair<std::string, std::int32_t>> seen;
    for (const auto& requested : *request.topic_partitions) {
        auto& result = results.emplace_back();
        result.topic = requested.topic;
        const TopicInfo* topic = image_.topic(requested.topic);

        for (const std::int32_t number : requested.partitions) {
            const PartitionIndex index(number);
            base::Result<> outcome;
            if (topic == nullptr) {
                outcome =
                    base::Error{ErrorCode::unknown_topic_or_partition, "No such topic as " + requested.topic};
            } else if (image_.partition(topic->id, index) == nullptr) {
                outcome = base::Error{ErrorCode::unknown_topic_or_partition,
                                      fmt::format("No such partition as {}-{}", requested.topic, number)};
            } else if (!seen.emplace(requested.topic, number).second) {
                outcome = base::Error(ErrorCode::election_not_needed);
            } else {
                outcome = elect(*topic, index, preferred, decision.records);
            }
            add_election_result(result, index, outcome);
        }
    }

    return decision;
}

Decision<TickResult> ControllerCore::balance_leaders(base::Instant now) {
    Decision<TickResult> decision;
    if (!next_balance_ || now < *next_balance_) return decision;

    const ConfigLayers config = layers(nullptr);
    next_balance_ = now + balance_interval();
    if (!broker_boolean("auto.leader.rebalance.enable", config)) return decision;

    const auto tolerated = broker_integer("leader.imbalance.per.broker.percentage", config);
    const auto unbalanced = [&](BrokerId id) {
        const auto preferring = static_cast<std::int64_t>(image_.lookup()->preferring(id));
        const auto elsewhere = static_cast<std::int64_t>(image_.lookup()->preferring_but_not_led(id));
        return elsewhere * 100 > tolerated * preferring;
    };

    std::set<BrokerId> brokers;
    for (const auto& [id, broker] : image_.brokers())
        if (broker.active() && unbalanced(id)) brokers.insert(id);
    if (brokers.empty()) return decision;

    for (const auto& [topic, index] : image_.lookup()->not_preferred().sorted()) {
        const PartitionInfo& p = topic->partitions[static_cast<std::size_t>(index.value)];
        if (!brokers.contains(p.replicas.front()) || p.leader == base::no_broker) continue;
        if (!contains(p.isr, p.replicas.front())) continue;

        (void)elect(*topic, index, true, decision.records); // This cannot fail after the checks above.
        if (decision.records.size() < max_moves_per_balance) continue;
        next_balance_ = now;
        break;
    }

    if (!decision.records.empty()) decision.reason = fmt::format("leader imbalance exceeded {} %", tolerated);
    return decision;
}

base::Duration ControllerCore::balance_interval() const {
    return std::chrono::seconds(broker_integer("leader.imbalance.check.interval.seconds", layers(nullptr)));
}

void ControllerCore::after_config_change(const ConfigResource& resource, const ClusterImage::Configs& wanted,
                                         Records& records) const {
    const bool of_topic = resource.type == ConfigResourceType::topic;
    if (!of_topic && !resource.name.empty()) return; // A per-broker config does not affect the ELR.

    const ClusterImage::Configs& present = image_.configs_of(resource.type, resource.name);
    constexpr std::string_view minimum = "min.insync.replicas";
    const auto before = present.find(minimum), after = wanted.find(minimum);
    const bool unchanged = before == present.end() || after == wanted.end()
                               ? before == present.end() && after == wanted.end()
                               : before->second == after->second;
    if (unchanged || image_.feature_level(elr_feature) == 0) return;

    // The ELR was computed against the old minimum.
    ClearElrRecord clear;
    if (of_topic) clear.topic_name = resource.name;
    records.push_back(versioned(std::move(clear)));

    // Unclean recovery still needs to know which replicas of an offline partition had every committed record.
    for (const auto& [topic, index] : image_.lookup()->leaderless().sorted()) {
        const PartitionInfo& p = topic->partitions[static_cast<std::size_t>(index.value)];
        if ((of_topic && topic->name != resource.name) || !p.isr.empty()) continue;

        PartitionChangeRecord known;
        known.topic_id = topic->id;
        known.partition_id = index.value;
        known.last_known_elr = to_wire_ids(p.last_known_elr);
        for (const BrokerId id : without(p.elr, p.last_known_elr)) known.last_known_elr->push_back(id.value);
        if (!known.last_known_elr->empty()) records.push_back(versioned(std::move(known)));
    }
}

} // namespace metadata
