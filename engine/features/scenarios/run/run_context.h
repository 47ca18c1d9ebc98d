#pragma once
// What the stages and steps of one scenario share: its history, its waits and its input.
// Thread: the runner's.
//
// The first error stops the run, as does an interrupt or the application's exit. From then on every wait
// returns false at once, and commands are not sent. So a step reads from top to bottom, and its caller checks
// should_continue() once.

#include "features/scenarios/audit/auditor.h"
#include "features/scenarios/audit/input_feed.h"
#include "features/scenarios/run/command_runner.h"
#include "features/scenarios/run/deployment.h"
#include "features/scenarios/run/history_recorder.h"
#include "features/scenarios/run/scenario_runner.h"

namespace scenarios {

class InstanceWatch;
class RunContext;

/// How long to wait for a commit or a write. Kafka Streams makes them every 30 seconds by default.
inline constexpr std::chrono::seconds longest_commit_interval{45};
/// Longer than the default auto.commit.interval.ms.
inline constexpr std::chrono::seconds auto_commit_wait{6};

struct ScenarioRunner::Series {
    enum class Health {
        not_started,
        caught_up, ///< The last scenario ended without a backlog, so the next comparison starts there.
        failed,    ///< It ended early or with a backlog, so the application starts afresh.
    };

    RunContext* current = nullptr;
    std::unique_ptr<HistoryRecorder> recorder;
    std::unique_ptr<Auditor> auditor;
    std::unique_ptr<InputFeed> feed; ///< Null until it is needed.
    std::vector<std::string> other_clients;

    Health health = Health::not_started;
    std::string last_scenario;
    int stuck_in_a_row = 0;
    Text why_abandoned;                               ///< If set, the remaining scenarios are invalid.
    std::map<std::size_t, std::string> failed_checks; ///< The scenario in which each command first failed.

    // What has been learnt about the application, so that nothing is waited for in vain twice.
    base::Duration start_time{};
    bool has_awaited_commits = false;
    Text why_single; ///< Why no second instance can run.
};

class RunContext {
public:
    using Condition = std::function<bool()>;

    /// The arguments must outlive it. REQUIRES: the recorder of `series` has begun this scenario.
    RunContext(const RunSetup& run_setup, ScenarioRunner::Series& run_series, const Scenario& run_scenario);
    ~RunContext();
    RunContext(const RunContext&) = delete;

    /// Polls the cluster and the instances. Returns false once the run has stopped.
    bool should_continue();
    void stop(Text why);
    Text why_stopped() const;
    /// Stops the run if `result` is an error.
    template <class T, class E>
    bool require(const base::Result<T, E>& result) {
        if (!result) stop(as_text(result.error()));
        return result.has_value();
    }
    /// Sends the command, and waits for it within `limit`. An error stops the run.
    std::optional<api::ResponseBody> send(api::Command command);

    /// Returns false after `time`.
    bool wait_until(base::Duration time, const Condition& condition);
    void wait(base::Duration time);
    /// Waits for something that a working application does. After `limit`, or once the application is stuck,
    /// it stops the run with a failed wait in the history. Pass `instance` if the condition is about only
    /// one.
    bool await_application(const Condition& condition, std::optional<int> instance = {});
    /// Likewise, until the application processes another record.
    bool await_work();
    /// Waits until the input so far is committed, once in a series. Before its first commit, a restarted
    /// consumer begins where auto.offset.reset says, which would be taken for the effect of the fault.
    void await_first_commits();

    /// Whether the runner writes the input, and not a `load` or the user.
    bool feeds_input() const;
    /// Opens the feed if needed. Null after an error.
    InputFeed* feed();
    /// The number of records in this much of the steady input. Bursts scale with it, so that an application
    /// that keeps up with its rate can also work them off.
    std::int64_t input_of(base::Duration time) const;
    /// Adds that much input without waiting, if feeds_input().
    void burst(base::Duration time, std::optional<std::int32_t> partition = {});
    /// Pauses the feed, and gives the application time to commit all input. REQUIRES: feeds_input().
    void drain_input();
    /// Like wait_until(), with three times the input for the first seconds.
    bool surge_until(base::Duration time, const Condition& condition);

    double now() const { return recorder.seconds(); }
    const api::RowStore& rows() const { return setup.session.rows(); }
    /// Whether the application is a member of a consumer group.
    bool has_group() const;
    /// Whether it has ever committed an offset to Kafka. It may keep them elsewhere.
    bool commits_offsets() const { return recorder.last(Progress::committed).has_value(); }
    /// Adds an intervention that ends now to the history.
    void note(History::Intervention::Kind kind, double start, std::int32_t partition = 0);

    const RunSetup& setup;
    ScenarioRunner::Series& series;
    const Scenario& scenario;
    const ApplicationSpec& application;
    HistoryRecorder& recorder;
    History& history;
    Deployment deployment;
    const std::unique_ptr<CommandRunner> commands;

    Text stage;                ///< The name of the current step.
    base::Duration limit;      ///< The timeout of the step's waits.
    bool stops_at_exit = true; ///< Whether an instance that stays down stops the run.

    std::int32_t target_broker = 0;                            ///< $BROKER
    std::map<std::string, std::string> variables;              ///< By name, with the "$".
    std::multimap<std::string, api::FaultKey> labelled_faults; ///< By the `id` of their step.

private:
    static Text as_text(const Text& text) { return text; }
    static Text as_text(const base::Error& error) { return Text::verbatim(error.detail); }

    void stop_after_timeout(History::Wait& wait, InstanceWatch& watch, std::optional<int> instance);

    Text error_;
    std::size_t reported_samples_ = 0;
};

/// A breakpoint that applies its requests at the end of its scope, unless it was released before.
class HeldRequests {
public:
    HeldRequests(RunContext& run, api::activity::Breakpoint breakpoint);
    ~HeldRequests() { release(api::activity::Disposition::apply); }
    HeldRequests(const HeldRequests&) = delete;

    /// Returns within milliseconds of the first hit, or false after `time`.
    bool await_hit(base::Duration time, bool surges = false);
    /// See HistoryRecorder::release().
    void release(api::activity::Disposition disposition, std::optional<int> killed_instance = {});

private:
    RunContext& run_;
    std::optional<std::uint64_t> id_;
};

} // namespace scenarios
