#pragma once
// Checks a cluster against the best practices of Amazon MSK. Pure; any thread. Source: "Best practices for
// Standard brokers" in the Amazon MSK Developer Guide; decision 0162.

#include "planner/placement.h"

#include <boost/describe/enum.hpp>

namespace api {

/// The comments describe a finding, and its members `found` and `limit`.
enum class Practice {
    replication_factor,    ///< `topics` have only `found` replicas.
    min_isr,               ///< `topics` need all their replicas in sync.
    az_spread,             ///< `topics` have a partition whose replicas are all in one AZ.
    az_min_isr,            ///< `topics` have a partition that is needlessly under min ISR without one AZ.
    az_count,              ///< The brokers are in only `found` AZs.
    partitions_per_broker, ///< `broker` has `found` replicas, and `limit` are recommended.
    replica_balance,       ///< `broker` has `found` replicas of user topics, and another has `limit`.
    leader_balance,        ///< Likewise, for preferred leaders.
    disk_balance,          ///< Likewise, for bytes.
    disk_space,            ///< Never a finding: problems_of() reports it. It can be unchecked.
    encryption,            ///< The connection to a production cluster does not use TLS.
};
// Scripts depend on these names, like on those of analysis/json_names.h.
BOOST_DESCRIBE_ENUM(Practice, replication_factor, min_isr, az_spread, az_min_isr, az_count,
                    partitions_per_broker, replica_balance, leader_balance, disk_balance, disk_space,
                    encryption)

enum class PracticeFix {
    set_replication_factor, ///< Of `topics`, to `target`.
    set_min_isr,            ///< Of `topics`, to `target`.
    balance,                ///< `topics`, or all if there are none.
    add_brokers,            ///< `target` more, and then balance.
    manual,                 ///< Kafka's protocol cannot make the change.
};

/// Topics that need the same fix share one finding.
struct PracticeFinding {
    Practice practice{};
    /// Losing one broker or AZ would stop clients. Any other finding is advice.
    bool is_problem = false;
    PracticeFix fix = PracticeFix::manual;
    std::int32_t target = 0;
    std::vector<std::string> topics; ///< Sorted.
    std::int32_t broker = -1;
    std::int64_t found = 0, limit = 0;
    bool operator==(const PracticeFinding&) const = default;
};

struct PracticeReport {
    std::vector<PracticeFinding> findings; ///< Problems first.
    std::vector<Practice> unchecked;       ///< A value that they need is unknown.

    /// Whether losing one broker or AZ would stop clients.
    bool has_problems() const { return !findings.empty() && findings.front().is_problem; }
    bool operator==(const PracticeReport&) const = default;
};

/// A copy of what the check needs, so that it can run on another thread.
struct PracticeInput {
    Placement placement;
    std::optional<std::int32_t> recommended_partitions; ///< Per broker. Unset if their size is unknown.
    bool is_unencrypted_production = false;
};
PracticeInput practice_input_of(const RowStore& rows);

/// Linear in the replicas. For a skewed cluster it also runs the planner, which can take seconds.
PracticeReport check_best_practices(const PracticeInput& input);

} // namespace api
