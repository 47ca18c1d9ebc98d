// Decides, from the configs that a round has just read, what the throttle of a plan changes. As with
// kafka-reassign-partitions.sh, brokers have the rates and topics list the replicas. Pure; any thread.
// Source: KIP-73; decision 0157.
//
// The followers' list also names the throttled brokers and their rates, for partitions that cannot exist.
// With these marks, any machine can remove the throttle. They are set first and removed last.
//
// Invariants:
// - A rate is Riparium's only if both its broker and its value are marked, and the lists only while they
//   match their marked checksum. Nothing else is changed.
// - Somebody may have changed a rate whose value Kafka hides. So it is replaced only if the user has changed
//   the plan's throttle, and removed only at the user's request.
// - No rate is set above the one that the broker would inherit.
// - Nothing that a foreign move may depend on is raised or removed.
#pragma once

#include "session/admin/plans/plan_execution.h"

#include <array>

namespace admin {

inline constexpr const char* throttled_leaders_key = "leader.replication.throttled.replicas";
inline constexpr const char* throttled_followers_key = "follower.replication.throttled.replicas";
inline constexpr std::array throttle_rate_keys{"leader.replication.throttled.rate",
                                               "follower.replication.throttled.rate"};

/// In bytes per second.
struct ThrottleRate {
    static constexpr std::int64_t hidden =
        api::unknown_throttle; ///< Some versions of Kafka treat the value as sensitive.

    std::optional<std::int64_t> of_broker{};
    std::optional<std::int64_t> inherited{};
    std::optional<std::int64_t> last_sent{}; ///< By this process. It stands in for a hidden value.
};

using ConfigOverrides = std::map<std::string, std::string>;
/// An unset value deletes the key.
using ConfigEdits = std::map<std::string, std::optional<std::string>>;

/// It lacks dead brokers and deleted topics.
struct ThrottleConfigs {
    std::map<std::int32_t, std::map<std::string, ThrottleRate>> brokers; ///< Each has both keys.
    std::map<std::string, ConfigOverrides> topics;
};

struct WantedThrottle {
    /// Leaves out dead brokers, because Kafka lets only a broker itself change its configs.
    WantedThrottle(const api::Placement& placement, const std::vector<api::PartitionMove>& moves,
                   std::int64_t rate);

    /// Entries such as "0:1". Kafka counts all traffic of a listed replica against the rate, even while it is
    /// in sync, so only the moving partitions are listed.
    struct Replicas {
        std::vector<std::string> leaders;
        std::vector<std::string> followers;
    };

    std::map<std::string, Replicas> topics;
    std::set<std::int32_t> brokers;
    std::int64_t bytes_per_second;
    bool removes_hidden_rates = false; ///< The user has asked to remove what a plan has left.
};

/// One round. Send lists(), rates() and unneeded_lists() in this order, and stop at an error.
class ThrottleUpdate {
public:
    /// `configs` covers `wanted` and `own`. `own` always includes what a request may have set. All three must
    /// outlive this.
    ThrottleUpdate(const ThrottleConfigs& configs, const WantedThrottle& wanted, ForeignMoves foreign,
                   ThrottledResources& own);

    std::map<std::string, ConfigEdits> lists();
    const std::map<std::int32_t, ConfigEdits>& rates() const { return rates_; }
    void on_rates_sent(std::int32_t broker);
    std::map<std::string, ConfigEdits> unneeded_lists() const;
    void on_unneeded_lists_sent();

    /// See api::PlanProgress::actual_throttle.
    std::optional<std::int64_t> actual_rate() const { return actual_rate_; }

private:
    void set_rate(std::int32_t broker, const std::string& key, const ThrottleRate& rate);
    void remove_rates(std::int32_t broker);
    void forget_replaced();

    const ThrottleConfigs& configs_;
    const WantedThrottle& wanted_;
    const ForeignMoves foreign_;
    ThrottledResources& own_;

    std::map<std::int32_t, ConfigEdits> rates_;
    std::set<std::int64_t> new_rates_;
    std::optional<std::int64_t> actual_rate_;
};

/// Names a throttle of another tool that `wanted` would replace, and the next step. Empty if there is none.
std::string throttle_conflict(const ThrottleConfigs& configs, const WantedThrottle& wanted,
                              const ThrottledResources& own);

/// Names a rate that an earlier plan has left and whose value is hidden, and the next step. A new plan must
/// not replace it. Empty if there is none.
std::string hidden_rate_conflict(const ThrottleConfigs& configs, const ThrottledResources& own);

/// Returns what the marks of all topics name. An operator may have replaced the throttle since `recorded`, so
/// that counts only if its marks were deleted with their topics.
ThrottledResources marked_resources(const ThrottleConfigs& configs, ThrottledResources recorded);

bool has_own_throttle(const ConfigOverrides& topic);

/// Erases a throttle of Riparium from a topic's overrides, because it is not part of the topic's definition.
void hide_own_throttle(ConfigOverrides& topic);

} // namespace admin
