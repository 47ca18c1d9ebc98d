#include "planner/best_practices.h"

#include "analysis/partition_state.h"
#include "planner/planner.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace api {
namespace {

/// The partitions that MSK recommends for kafka.t3.small, kafka.m5.large and its largest Standard brokers.
constexpr std::int32_t smallest_broker_partitions = 300, default_broker_partitions = 1000,
                       largest_broker_partitions = 4000;

/// One way to measure how evenly the user's topics are spread.
struct SkewMeasure {
    Practice practice;
    std::int64_t min_gap; ///< A smaller difference between two brokers is not worth a reassignment.
};
constexpr SkewMeasure skew_measures[] = {
    {Practice::replica_balance, 4}, {Practice::disk_balance, 64 << 20}, {Practice::leader_balance, 6}};

std::map<std::int32_t, std::int64_t> user_load_by_broker(const Placement& placement, Practice practice) {
    std::map<std::int32_t, std::int64_t> loads;
    for (const Placement::Partition& partition : placement.partitions) {
        if (partition.is_internal || partition.replicas.empty()) continue;

        if (practice == Practice::leader_balance) {
            ++loads[partition.replicas.front()];
            continue;
        }

        constexpr std::int64_t max_size = std::int64_t{1} << 44; // A broker can report any size.
        const std::int64_t size = std::clamp<std::int64_t>(partition.size.value_or(0), 0, max_size);
        for (const std::int32_t id : partition.replicas)
            loads[id] += practice == Practice::disk_balance ? size : 1;
    }
    return loads;
}

/// Returns the widest gap at which one broker has half as much again as another. Replicas and bytes are
/// compared within an AZ, because each AZ holds a copy however many brokers it has.
std::optional<PracticeFinding> widest_skew(const Placement& placement, const SkewMeasure& measure) {
    auto loads = user_load_by_broker(placement, measure.practice);
    std::map<std::string, std::vector<std::int32_t>> peers;
    for (const Placement::Broker& broker : placement.brokers)
        peers[measure.practice == Practice::leader_balance ? "" : broker.az].push_back(broker.id);

    std::optional<PracticeFinding> widest;
    std::int64_t min_gap = measure.min_gap;
    for (const auto& [az, ids] : peers) {
        const auto [least, most] = std::ranges::minmax(ids, {}, [&](std::int32_t id) { return loads[id]; });
        const std::int64_t gap = loads[most] - loads[least];
        if (gap < min_gap || gap < loads[least] / 2) continue;

        min_gap = gap + 1;
        widest = PracticeFinding{.practice = measure.practice,
                                 .fix = PracticeFix::balance,
                                 .broker = most,
                                 .found = loads[most],
                                 .limit = loads[least]};
    }
    return widest;
}

class PracticeChecker {
public:
    explicit PracticeChecker(const PracticeInput& input) : input_(input), placement_(input.placement) {
        for (const Placement::Broker& broker : placement_.brokers) {
            az_by_broker_[broker.id] = broker.az;
            if (!broker.az.empty()) azs_.insert(broker.az);
        }

        // MSK's default in two AZs is two replicas. A dead broker, whose rack is unknown, may be in a third.
        const bool has_two_azs = azs_.size() == 2 && std::ranges::count(placement_.brokers, std::string(),
                                                                        &Placement::Broker::az) == 0;
        const auto brokers = static_cast<std::int32_t>(placement_.brokers.size());
        wanted_replicas_ = std::min(has_two_azs ? 2 : 3, brokers);
    }

    PracticeReport run() {
        for (const Placement::Partition& partition : placement_.partitions) check_partition(partition);
        check_brokers();
        check_partitions_per_broker();
        check_balance();
        if (input_.is_unencrypted_production) findings_.push_back({.practice = Practice::encryption});

        std::ranges::stable_sort(
            findings_, {}, [](const PracticeFinding& it) { return std::pair(!it.is_problem, it.practice); });
        return {std::move(findings_), {unchecked_.begin(), unchecked_.end()}};
    }

private:
    void add_topic(const std::string& topic, const PracticeFinding& finding) {
        const auto identity = [](const PracticeFinding& it) {
            return std::tuple(it.practice, it.fix, it.target, it.found);
        };
        auto shared = std::ranges::find(findings_, identity(finding), identity);
        if (shared == findings_.end()) shared = findings_.insert(shared, finding);

        if (shared->topics.empty() || shared->topics.back() != topic) shared->topics.push_back(topic);
    }

    /// A partition that is being reassigned is judged by its target.
    void check_partition(const Placement::Partition& partition) {
        std::vector<std::int32_t> replicas = partition.replicas;
        std::erase_if(replicas, [&](std::int32_t id) { return contains(partition.removing, id); });
        for (const std::int32_t id : replicas) ++replicas_by_broker_[id];

        // Whoever runs a single broker does not expect it to be highly available.
        if (replicas.empty() || wanted_replicas_ < 2) return;
        check_replication(partition, static_cast<std::int32_t>(replicas.size()));
        check_az_spread(partition, replicas);
    }

    void check_az_spread(const Placement::Partition& partition, const std::vector<std::int32_t>& replicas) {
        std::map<std::string_view, std::int64_t> by_az;
        std::int64_t most = 0;
        for (const std::int32_t id : replicas) most = std::max(most, ++by_az[az_by_broker_[id]]);
        if (by_az.contains("") || by_az.size() >= std::min(azs_.size(), replicas.size())) return;

        const std::int64_t survivors = std::ssize(replicas) - most;
        if (survivors == 0) {
            add_topic(partition.key.topic, {Practice::az_spread, true, PracticeFix::balance});
        } else if (survivors < partition.min_insync_replicas.value_or(0)) {
            add_topic(partition.key.topic, {Practice::az_min_isr, true, PracticeFix::balance});
        }
    }

    void check_replication(const Placement::Partition& partition, std::int32_t factor) {
        if (!partition.min_insync_replicas) unchecked_.insert(Practice::min_isr);
        const std::int32_t min_isr = partition.min_insync_replicas.value_or(0);
        const std::string& topic = partition.key.topic;

        // Another replica is the better fix, because a lower min ISR gives up durability.
        const std::int32_t final_factor = std::max(factor, wanted_replicas_);
        if (min_isr >= final_factor) {
            add_topic(topic, {Practice::min_isr, true, PracticeFix::set_min_isr, final_factor - 1});
        } else if (factor > 1 && min_isr >= factor) {
            add_topic(topic, {Practice::min_isr, true, PracticeFix::set_replication_factor, final_factor});
        } else if (factor < final_factor) {
            add_topic(topic, {.practice = Practice::replication_factor,
                              .is_problem = factor == 1,
                              .fix = PracticeFix::set_replication_factor,
                              .target = final_factor,
                              .found = factor});
        }
    }

    void check_brokers() {
        for (const Placement::Broker& broker : placement_.brokers) {
            if (broker.az.empty() && wanted_replicas_ > 1) unchecked_.insert(Practice::az_spread);
            if (!broker.disk_usage()) unchecked_.insert(Practice::disk_space);
        }

        // The layout of a local cluster is the user's own choice.
        if (placement_.is_local || wanted_replicas_ < 2 || unchecked_.contains(Practice::az_spread)) return;
        if (azs_.size() < 3) findings_.push_back({.practice = Practice::az_count, .found = std::ssize(azs_)});
    }

    void check_partitions_per_broker() {
        const std::int64_t limit = input_.recommended_partitions.value_or(largest_broker_partitions);
        PracticeFinding finding{.practice = Practice::partitions_per_broker, .limit = limit};

        struct AzLoad {
            std::int64_t brokers = 0, replicas = 0;
        };
        std::map<std::string, AzLoad> loads;
        for (const Placement::Broker& broker : placement_.brokers) {
            const std::int64_t replicas = replicas_by_broker_[broker.id];
            ++loads[broker.az].brokers;
            loads[broker.az].replicas += replicas;
            if (replicas <= finding.found) continue;

            finding.broker = broker.id;
            finding.found = replicas;
        }

        if (finding.found <= limit) {
            if (!input_.recommended_partitions && finding.found > smallest_broker_partitions)
                unchecked_.insert(Practice::partitions_per_broker);
            return;
        }

        // As on MSK, every AZ gains the same number of brokers.
        std::int64_t missing_per_az = 0;
        for (const auto& [az, load] : loads)
            missing_per_az = std::max(missing_per_az, (load.replicas + limit - 1) / limit - load.brokers);

        finding.fix = missing_per_az > 0 ? PracticeFix::add_brokers : PracticeFix::balance;
        finding.target = static_cast<std::int32_t>(missing_per_az * std::ssize(loads));
        findings_.push_back(std::move(finding));
    }

    /// Reports at most one skew, because a single balance fixes all. One that it cannot reduce, such as that
    /// of a single large partition, is not reported.
    void check_balance() {
        if (placement_.brokers.size() < 2) return;

        const auto moves = [](const Placement::Partition& it) {
            return !it.adding.empty() || !it.removing.empty();
        };
        const auto is_known = [](const Placement::Broker& it) {
            return it.is_live && it.hidden_replicas == 0;
        };
        if (!std::ranges::all_of(placement_.brokers, is_known) ||
            std::ranges::any_of(placement_.partitions, moves)) {
            unchecked_.insert(Practice::replica_balance);
            return;
        }
        if (std::ranges::any_of(placement_.partitions, [](const auto& it) { return !it.size; }))
            unchecked_.insert(Practice::disk_balance);

        for (const SkewMeasure& measure : skew_measures) {
            if (unchecked_.contains(measure.practice)) continue;
            const auto before = widest_skew(placement_, measure);
            if (!before) continue;

            const std::int64_t gap = before->found - before->limit;
            const auto after = widest_skew(balanced(), measure);
            if (!after || after->found - after->limit <= gap - gap / 4) return findings_.push_back(*before);
        }
    }

    const Placement& balanced() {
        if (balanced_) return *balanced_;

        const PlacementChange balance[] = {change::Balance{}};
        const auto proposal = plan_changes(placement_, balance);
        if (!proposal) unchecked_.insert(Practice::replica_balance);
        return balanced_.emplace(proposal ? placement_after(placement_, proposal->plan) : placement_);
    }

    const PracticeInput& input_;
    const Placement& placement_;
    std::map<std::int32_t, std::string> az_by_broker_;
    std::set<std::string> azs_;
    std::int32_t wanted_replicas_ = 0;
    std::map<std::int32_t, std::int64_t> replicas_by_broker_;
    std::optional<Placement> balanced_;
    std::vector<PracticeFinding> findings_;
    std::set<Practice> unchecked_;
};

} // namespace

PracticeInput practice_input_of(const RowStore& rows) {
    PracticeInput input{.placement = placement_of(rows)};
    if (const auto& external = rows.cluster.external) {
        input.is_unencrypted_production =
            external->production && !external->security_protocol.ends_with("SSL");
    } else {
        input.recommended_partitions =
            rows.cluster.recommended_partitions.value_or(default_broker_partitions);
    }
    return input;
}

PracticeReport check_best_practices(const PracticeInput& input) {
    return PracticeChecker(input).run();
}

} // namespace api
