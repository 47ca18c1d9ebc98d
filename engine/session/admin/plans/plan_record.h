#pragma once
// Everything about a plan that outlives its process, and its JSON form. Pure; any thread. Source: decision
// 0157.

#include "api/commands/plan_commands.h"

#include <set>

namespace admin {

/// The values are the letters in the journal.
enum class MoveState : char {
    pending = 'p',   ///< Not started, or rolled back.
    copying = 'c',   ///< The controller has accepted it.
    electing = 'e',  ///< It has its new replicas, and the first one does not lead yet.
    restoring = 'r', ///< It was cancelled, and its old replicas may be in another order.
    done = 'd',
    skipped = 's',
};

/// The brokers and topics that may have throttle configs of Riparium.
struct ThrottledResources {
    std::set<std::int32_t> brokers;
    std::set<std::string> topics;
    std::set<std::int64_t> rates; ///< The values that those brokers may have, modulo 2^31 as in the marks.

    bool empty() const { return brokers.empty() && topics.empty(); }
    bool operator==(const ThrottledResources&) const = default;
};

/// The part that changes while the plan runs.
struct PlanStatus {
    std::string cluster_id;
    api::PlanProgress progress;
    std::vector<MoveState> moves; ///< One for each of ClusterPlan::moves.
    std::string first_skip;       ///< The partition and the cause.
    std::string failure;          ///< Why a broker could not be added or removed.
    std::int32_t failed_elections = 0;
    ThrottledResources throttled;
    bool operator==(const PlanStatus&) const = default;
};

struct PlanRecord {
    api::ClusterPlan plan;
    std::vector<api::NewBroker> emptied_brokers; ///< Those that the plan drains or removes, with their AZs.
    PlanStatus status;
    bool operator==(const PlanRecord&) const = default;
};

/// A command for a plan that has not ended.
struct PlanControl {
    enum class Action { pause, resume, cancel };

    Action action = Action::pause;
    std::optional<api::PlanLimits> limits{}; ///< For resume.
};

base::Result<> check_limits(const api::PlanLimits& limits);

std::string journal_text(const PlanRecord& record);
std::string journal_text(const PlanStatus& status);
std::string journal_text(const PlanControl& control);

/// These return nullopt if the text is damaged or inconsistent.
std::optional<PlanRecord> parse_plan_record(std::string_view text);
std::optional<PlanStatus> parse_plan_status(std::string_view text);
std::optional<PlanControl> parse_plan_control(std::string_view text);

} // namespace admin
