#include "features/scenarios/run/run_context.h"

#include "features/scenarios/run/instance_watch.h"
#include "features/scenarios/run/recent_traffic.h"
#include "features/scenarios/verdict/verdict.h"

#include <algorithm>
#include <thread>

namespace scenarios {

using namespace std::chrono_literals;

RunContext::RunContext(const RunSetup& run_setup, ScenarioRunner::Series& run_series,
                       const Scenario& run_scenario)
    : setup(run_setup), series(run_series), scenario(run_scenario), application(scenario.application),
      recorder(*series.recorder), history(recorder.history()), deployment(setup.instances, recorder),
      commands(setup.make_command_runner(scenario.file.parent_path(), [this] { return should_continue(); })),
      limit(setup.recovery_timeout) {
    series.current = this;
    history.application = application;
    history.checks = scenario.checks;
}

RunContext::~RunContext() {
    series.current = nullptr;
}

bool RunContext::should_continue() {
    if (setup.is_interrupted()) stop(Text("The run was interrupted."));
    if (!recorder.poll()) stop(Text("The cluster has stopped."));
    require(deployment.poll());

    while (reported_samples_ < history.samples.size())
        setup.on_event(SampleTaken{history.samples[reported_samples_++]});
    return error_.empty() && !(stops_at_exit && deployment.fatal_exit());
}

void RunContext::stop(Text why) {
    if (error_.empty()) error_ = std::move(why);
}

Text RunContext::why_stopped() const {
    const auto& ended = deployment.fatal_exit();
    return error_.empty() && ended ? Text("The application %1.", ended->how) : error_;
}

std::optional<api::ResponseBody> RunContext::send(api::Command command) {
    if (!should_continue()) return std::nullopt;

    // The response can arrive after this call has given up.
    const auto response = std::make_shared<std::optional<api::ResponseBody>>();
    setup.session.submit(std::move(command),
                         [response](api::ResponseBody& body) { response->emplace(std::move(body)); });
    const bool has_responded = wait_until(std::max<base::Duration>(limit, 1min), [&] {
        setup.session.update(20ms);
        return response->has_value();
    });

    if (!has_responded) {
        if (should_continue()) stop(Text("The cluster did not respond in time."));
        return std::nullopt;
    }
    if (const auto* failure = (*response)->get_if<api::Failed>()) {
        stop(as_text(base::Error(*failure)));
        return std::nullopt;
    }
    return std::move(*response);
}

bool RunContext::wait_until(base::Duration time, const Condition& condition) {
    for (const double start = now(); should_continue();) {
        const base::Instant next_attempt = std::chrono::steady_clock::now() + 20ms;
        if (condition()) return true;
        if (now() >= start + std::chrono::duration<double>(time).count()) break;
        std::this_thread::sleep_until(next_attempt);
    }
    return false;
}

void RunContext::wait(base::Duration time) {
    commands->wait_until(time, [] { return false; });
}

bool RunContext::await_application(const Condition& condition, std::optional<int> instance) {
    const double start = now();
    RecentTraffic traffic(history, start);
    InstanceWatch watch(*this);
    bool is_met = false;
    wait_until(limit + deployment.start_allowance(series.start_time), [&] {
        is_met = condition();
        return is_met || traffic.is_stuck();
    });
    if (!should_continue()) return false;

    if (!is_met && !history.gaps.empty() && recorder.has_worked_since(start)) {
        stop(Text("Some of the application's requests were not recorded. Run the scenario again with a lower "
                  "--rate."));
        return false;
    }

    History::Wait ended{.step = stage, .period = {start, now()}, .timed_out = !is_met};
    if (!is_met) stop_after_timeout(ended, watch, instance);
    history.waits.push_back(std::move(ended));
    return is_met;
}

void RunContext::stop_after_timeout(History::Wait& wait, InstanceWatch& watch, std::optional<int> instance) {
    const std::vector<api::Client> clients = recorder.clients();
    wait.is_connected = !clients.empty();
    wait.is_throttled = std::ranges::any_of(clients, [](const auto& it) { return it.throttle_ms > 0; });

    const double halfway = (wait.period.start + wait.period.end) / 2;
    const bool is_working =
        recorder.has_worked_since(halfway) || recorder.last(Progress::committed) > halfway;
    if (!is_working) return stop(Text("The application processed no record."));

    if (deployment.running().size() > 1) {
        const bool is_awaited_idle = instance && !watch.has_advanced(*instance, halfway);
        wait.stopped_instance = is_awaited_idle ? instance : watch.find_stopped(halfway);
    }
    stop(wait.stopped_instance
             ? stopped_instance_text(*wait.stopped_instance)
             : Text("The application processed records, but not those that this step waits for."));
}

bool RunContext::await_work() {
    return await_application([this, start = now()] { return recorder.has_worked_since(start); });
}

void RunContext::await_first_commits() {
    if (!recorder.last(Progress::fetched) || std::exchange(series.has_awaited_commits, true)) return;

    const PartitionOffsets ends = recorder.ends_of(application.input_topic);
    wait_until(recorder.groups().empty() ? auto_commit_wait : longest_commit_interval,
               [&] { return commits_offsets() && recorder.lag(application.input_topic, ends) == 0; });
}

bool RunContext::feeds_input() const {
    return setup.input && !scenario.load && !application.input_topic.empty();
}

InputFeed* RunContext::feed() {
    if (series.feed) return series.feed.get();

    const api::ProducerPlan plan = setup.input.value_or(api::ProducerPlan());
    const FeedOptions options{.topic = application.input_topic,
                              .id_field = application.id_field,
                              .rate = plan.rate,
                              .template_name = plan.template_name,
                              .value_subject = plan.value_subject,
                              .templates = scenario.templates,
                              .first_id = series.auditor->first_free_id(setup.job, setup.jobs)};
    auto opened =
        InputFeed::open(setup.session, options, [&all = series] { return all.current->should_continue(); });
    if (require(opened)) series.feed = std::move(*opened);
    return series.feed.get();
}

std::int64_t RunContext::input_of(base::Duration time) const {
    constexpr std::int64_t max_burst = 1000;
    const std::int64_t rate = setup.input ? setup.input->rate : 0;
    return std::clamp<std::int64_t>(rate * (time / 1ms) / 1000, 1, max_burst);
}

void RunContext::burst(base::Duration time, std::optional<std::int32_t> partition) {
    if (feeds_input() && should_continue()) require(series.feed->burst(input_of(time), partition, 0s));
}

void RunContext::drain_input() {
    if (!should_continue() || !require(series.feed->pause())) return;
    const auto ends = series.auditor->record_ends(application.input_topic);
    if (!require(ends)) return;

    wait_until(commits_offsets() ? longest_commit_interval : auto_commit_wait,
               [&] { return recorder.lag(application.input_topic, *ends) == 0; });
}

bool RunContext::surge_until(base::Duration time, const Condition& condition) {
    // The bursts are frequent, so that the application is busy at any moment.
    constexpr std::chrono::milliseconds interval = 250ms;
    for (base::Duration surged{}; surged < time && surged < auto_commit_wait; surged += interval) {
        burst(2 * interval);
        if (wait_until(interval, condition)) return true;
    }
    return time > auto_commit_wait && wait_until(time - auto_commit_wait, condition);
}

bool RunContext::has_group() const {
    return recorder.last(Progress::joined) ||
           std::ranges::any_of(recorder.groups(), [this](const std::string& id) {
               const auto group = rows().groups.find({id});
               return group != rows().groups.end() && group->second.members > 0;
           });
}

void RunContext::note(History::Intervention::Kind kind, double start, std::int32_t partition) {
    history.interventions.push_back({kind, {start, now()}, partition});
}

HeldRequests::HeldRequests(RunContext& run, api::activity::Breakpoint breakpoint) : run_(run) {
    if (!run.should_continue()) return;
    const auto added = run.recorder.add_breakpoint(std::move(breakpoint));
    if (run.require(added)) id_ = *added;
}

bool HeldRequests::await_hit(base::Duration time, bool surges) {
    if (!id_) return false;
    const auto is_hit = [this] { return run_.recorder.wait_for_hit(*id_, 125ms).has_value(); };
    return surges ? run_.surge_until(time, is_hit) : run_.wait_until(time, is_hit);
}

void HeldRequests::release(api::activity::Disposition disposition, std::optional<int> killed_instance) {
    if (id_) run_.require(run_.recorder.release(*id_, disposition, killed_instance));
    id_.reset();
}

} // namespace scenarios
