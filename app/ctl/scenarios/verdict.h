#pragma once
// What was observed during a scenario, and the checks that turn it into a verdict with advice. Pure; any
// thread. Times are seconds since the scenario began.

#include "api/events/security_events.h"
#include "app/ctl/scenarios/delivery_audit.h"
#include "app/ctl/scenarios/scenario.h"

#include <set>

namespace ctl {

/// From best to worst.
enum class ScenarioState { skipped, passed, invalid, failed };
const char* state_name(ScenarioState state);

struct ScenarioEvidence {
    // What the steps did.
    bool has_command = false, was_killed = false, was_restarted = false, dropped_responses = false;
    std::string bad_record; ///< What the last `bad-record` step reported.

    std::string unexpected_end, last_output;
    bool only_fetched = true;         ///< Whether no write counted as work of the application.
    std::string other_writer;         ///< The ID of another client that wrote to the output topic.
    std::set<std::string> client_ids; ///< Those of the application that moved records.
    /// The last failed login or denied request of the application, unless it has worked since.
    std::optional<api::AccessRefused> denial;
    bool was_awaited = false;
    std::string stalled_step; ///< The `app: await` step that timed out.
    bool is_connected = true; ///< Whether the application had a connection at that time.
    bool is_throttled = false;

    std::optional<std::int64_t> final_lag; ///< Unset without a consumer group.
    double recovery_seconds = 0;
    std::map<std::string, std::vector<double>> rebalances; ///< By group.

    std::int64_t lost_committed = 0;
    std::map<std::string, std::int64_t> truncated; ///< Uncommitted records, by topic.
    std::map<std::string, std::int16_t>
        weak_acks; ///< The topics that the application wrote without acks=all.

    std::optional<DeliveryFindings> delivery;
    std::string first_missing, first_duplicated, first_reordered;
};

struct CheckResult {
    std::string name, title;
    ScenarioState state = ScenarioState::passed;
    std::string detail{};
    std::string advice{}; ///< After a failure: the likely cause and the fix.
    std::string record{}; ///< The first bad record, if there is one.
};

struct ScenarioResult {
    struct Step {
        std::string name, detail;
        ScenarioState state = ScenarioState::skipped;
        double start = 0, end = 0;
    };
    struct Sample {
        double time = 0, input_rate = 0, output_rate = 0, lag = 0; ///< In records, and records per second.
    };
    struct Fault {
        std::string name;
        double start = 0;
        std::optional<double> end{};
    };

    std::string name, description;
    ScenarioState state = ScenarioState::passed;
    std::string reason;  ///< Why it was skipped, or cannot pass, or what a pass does not show.
    std::string warning; ///< What limits the meaning of a pass.
    double seconds = 0;
    std::vector<Step> steps;
    std::vector<CheckResult> checks;
    std::vector<Sample> samples;
    std::vector<Fault> faults;
};

/// Describes the denial in one line with its line break. Empty without one.
std::string denial_line(const ScenarioEvidence& evidence);
/// Evaluates the checks that the scenario has turned on, except its commands.
std::vector<CheckResult> evaluate_checks(const Scenario& scenario, const ScenarioEvidence& evidence);
/// Says why the checks could not tell a working application from a hung one. Empty if they could.
std::string missing_evidence(const Scenario& scenario, const ScenarioEvidence& evidence);
/// Says what the checks could not see. Empty if they followed each record.
std::string limits_of_pass(const Scenario& scenario, const ScenarioEvidence& evidence);

} // namespace ctl
