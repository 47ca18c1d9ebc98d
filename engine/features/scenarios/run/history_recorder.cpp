#include "features/scenarios/run/history_recorder.h"

#include "api/commands/config_commands.h"
#include "api/commands/topic_commands.h"
#include "api/rows/internal.h"
#include "api/session_client.h"
#include "features/scenarios/audit/input_feed.h"
#include "kafka/capture/journal.h"
#include "kafka/capture/rules.h"

#include <algorithm>

namespace scenarios {
namespace {

constexpr std::array<std::string_view, 2> runner_client_ids{"ripariumctl", feed_client_id};
/// These actions take about 150 MB. Later requests still count as progress, but leave a gap in the history.
constexpr std::size_t max_recorded_actions = 400'000;

bool writes_any_of(const api::activity::Entry& entry, const std::vector<std::string>& topics) {
    return std::ranges::any_of(entry.actions, [&](const api::activity::Action& action) {
        const auto* produce = std::get_if<api::activity::Produce>(&action.body);
        return produce && produce->base_offset >= 0 && std::ranges::count(topics, produce->topic) > 0;
    });
}

} // namespace

HistoryRecorder::HistoryRecorder(api::SessionClient& session, RecorderSetup setup)
    : session_(session), setup_(std::move(setup)), application_(setup_.application),
      origin_(capture::journal_time()) {
    cluster_.emplace(history_, session_.rows());
}

HistoryRecorder::~HistoryRecorder() {
    if (lease_ != 0 && is_running_ && session_.is_open()) (void)session_.request(api::StopJournal{lease_});
}

base::Result<> HistoryRecorder::begin() {
    while (!breakpoints_.empty())
        (void)release(breakpoints_.begin()->first, api::activity::Disposition::apply);

    const base::Result<> ready = lease_ == 0 ? start_journal() : read_journal({});
    is_running_ = ready.has_value();
    session_.take_events();
    events_dropped_ = session_.events_dropped();

    std::set<std::string> assignors = std::move(history_.earlier_assignors);
    for (const History::Rebalance& it : history_.rebalances)
        if (application_.groups().contains(it.event.group)) assignors.insert(it.event.assignor);

    history_ = History();
    history_.earlier_assignors = std::move(assignors);
    history_.application = setup_.application;
    history_.has_command = setup_.instance_of != nullptr;
    cluster_.emplace(history_, session_.rows());

    origin_ = capture::journal_time();
    polled_at_ = 0;
    sampled_at_ = -1;
    recorded_actions_ = 0;
    instances_.clear();
    rules_.clear();
    return ready;
}

base::Result<> HistoryRecorder::start_journal() {
    const api::StartJournal command{
        std::vector<std::string>(runner_client_ids.begin(), runner_client_ids.end())};
    const auto started = session_.request(command);
    if (!started) return started.error();

    lease_ = started->lease;
    return {};
}

double HistoryRecorder::seconds() const {
    return capture::journal_time() - origin_;
}

// ---- polling

bool HistoryRecorder::poll(bool now) {
    if (now || seconds() >= polled_at_ + 0.1) update({});
    return is_running_;
}

void HistoryRecorder::update(std::chrono::milliseconds wait) {
    const double start = seconds();
    is_running_ =
        is_running_ && read_journal(wait) && session_.rows().cluster.state == api::ClusterState::running;
    if (!is_running_) return;

    record_rules();
    record_events();
    cluster_->on_rows_changed(seconds());
    for (const std::string& id : application_.groups()) {
        const auto group = session_.rows().groups.find({id});
        if (group != session_.rows().groups.end())
            application_.add_assignment(id, group->second.assigned_topics());
    }

    send_expiries();
    if (start >= sampled_at_ + 1) take_sample();
    polled_at_ = start;
    history_.end = seconds(); // An exit is judged while the run goes on.
}

base::Result<> HistoryRecorder::read_journal(std::chrono::milliseconds wait) {
    // This empties a full journal, but returns if clients fill it faster.
    constexpr int max_pages = 100;

    for (int count = 0; count < max_pages; ++count) {
        const auto wait_ms = static_cast<std::int32_t>(count == 0 ? wait.count() : 0);
        auto page = session_.request(api::ReadJournal{lease_, wait_ms});
        if (!page && page.error().is(base::ErrorCategory::not_found)) {
            const base::Result<> restarted = start_journal();
            record_gap();
            return restarted;
        }
        if (!page) return page.error();

        if (page->dropped > 0) record_gap();
        for (const api::activity::BreakpointHit& hit : page->hits) record_hit(hit);
        for (api::activity::Entry& entry : page->entries) record_request(std::move(entry));
        if (!page->has_more) break;
    }
    return {};
}

std::optional<int> HistoryRecorder::instance_of(std::int32_t process) {
    if (process == 0 || !setup_.instance_of) return std::nullopt;

    const auto [known, is_new] = instances_.try_emplace(process);
    if (is_new) known->second = setup_.instance_of(process);
    return known->second;
}

bool HistoryRecorder::is_application(const std::string& client_id) const {
    const auto has_id = [&](const auto& generator) { return generator.second.name == client_id; };
    const bool is_load = setup_.instance_of && std::ranges::any_of(session_.rows().load_generators, has_id);

    return !is_load && !api::is_internal_client(client_id) &&
           std::ranges::count(runner_client_ids, client_id) == 0 &&
           std::ranges::count(setup_.other_clients, client_id) == 0;
}

void HistoryRecorder::record_request(api::activity::Entry entry) {
    const std::optional<int> instance = instance_of(entry.client.process);
    if (!instance && !is_application(entry.client.id)) {
        if (std::ranges::count(setup_.other_clients, entry.client.id) > 0 &&
            writes_any_of(entry, setup_.application.output_topics))
            history_.other_writer = entry.client.id;
        return;
    }

    History::Request request{std::move(entry), instance};
    application_.add(request);

    request.received_at -= origin_;
    request.handled_at -= origin_;
    cluster_->on_request(request);

    recorded_actions_ += request.actions.size();
    if (recorded_actions_ > max_recorded_actions) return record_gap();
    history_.requests.push_back(std::move(request));
}

void HistoryRecorder::record_events() {
    if (std::exchange(events_dropped_, session_.events_dropped()) != session_.events_dropped()) record_gap();

    // Only the age of an event is taken from the wall clock, which can jump.
    const double now = seconds();
    const base::TimestampMs now_ms = base::SystemClock().wall_ms();

    for (const api::Event& event : session_.take_events()) {
        const auto* denial = std::get_if<api::AccessRefused>(&event.body);
        if (denial && !instance_of(denial->process) && !is_application(denial->client_id)) continue;

        const double age = static_cast<double>(now_ms - event.time_ms) / 1000;
        cluster_->on_event(event, std::clamp(now - age, 0.0, now));
    }
}

void HistoryRecorder::record_gap() {
    if (history_.gaps.empty() || history_.gaps.back().end < polled_at_) history_.gaps.push_back({polled_at_});
    history_.gaps.back().end = seconds();
}

void HistoryRecorder::record_rules() {
    const auto is_unused_rule = [this](const auto& fault) {
        const auto known = rules_.find(fault.first);
        return fault.second.kind == api::FaultKind::rule &&
               (known == rules_.end() || known->second.triggered == 0);
    };
    if (std::ranges::none_of(session_.rows().faults, is_unused_rule)) return;

    if (const auto response = session_.request(api::DescribeRules{}))
        for (const api::RuleStatus& rule : response->rules) rules_[rule.key] = rule;
}

void HistoryRecorder::take_sample() {
    const ApplicationSpec& spec = setup_.application;
    Sample sample{.time = seconds()};
    sampled_at_ = sample.time;

    for (const auto& [key, topic] : session_.rows().topics) {
        if (std::ranges::count(spec.output_topics, topic.name) > 0)
            sample.output_rate += topic.records_in_rate;
        else if (spec.input_topic.empty() ? !api::is_internal_topic(topic.name)
                                          : topic.name == spec.input_topic)
            sample.input_rate += topic.records_in_rate;
    }

    for (const std::string& topic : consumed_topics())
        sample.lag = sample.lag.value_or(0) + static_cast<double>(lag(topic, ends_of(topic)));
    history_.samples.push_back(sample);
}

void HistoryRecorder::finish() {
    if (poll(true)) take_sample();
    record_topic_settings();
    cluster_->finish();

    std::ranges::stable_sort(history_.requests, {}, &History::Request::handled_at);
    std::erase_if(history_.rebalances, [this](const History::Rebalance& it) {
        return !application_.groups().contains(it.event.group);
    });
    history_.end = seconds();
}

void HistoryRecorder::record_topic_settings() {
    api::DescribeTopicConfigs describe{.keys = {"unclean.leader.election.enable"}};
    for (const auto& [key, partition] : session_.rows().partitions) {
        if (key.partition != 0 || api::is_internal_topic(key.topic)) continue;

        history_.topics[key.topic] = {
            static_cast<std::int32_t>(partition.replicas.size() - partition.adding.size()),
            partition.min_insync_replicas.value_or(0)};
        describe.topics.push_back(key.topic);
    }
    if (!is_running_ || describe.topics.empty()) return;

    const auto response = session_.request(describe);
    if (!response) return;

    for (const auto& [topic, entries] : response->entries)
        history_.topics[topic].unclean_leader_election = !entries.empty() && entries.front().value == "true";
}

// ---- queries

std::optional<double> HistoryRecorder::last(Progress progress, std::optional<int> instance) const {
    const std::optional<double> time = application_.last(progress, instance);
    return time ? std::optional(*time - origin_) : std::nullopt;
}

bool HistoryRecorder::has_worked_since(double time, std::optional<int> instance) const {
    return last(Progress::worked, instance) > time;
}

std::vector<api::Client> HistoryRecorder::clients() {
    auto response = session_.request(api::DescribeClients{});
    if (!response) return {};

    std::erase_if(response->clients, [this](const api::Client& it) {
        return it.connections == 0 || !(is_application(it.name.id) || instance_of(it.name.process));
    });
    return std::move(response->clients);
}

std::int64_t HistoryRecorder::lag(const std::string& topic, const Offsets& ends) const {
    std::int64_t total = 0;
    for (const std::string& group : application_.groups_of(topic)) total += cluster_->lag(group, topic, ends);
    return total;
}

HistoryRecorder::Offsets HistoryRecorder::ends_of(const std::string& topic) const {
    return cluster_->ends_of(topic);
}

std::string HistoryRecorder::unused_rule() const {
    for (const auto& [key, status] : rules_)
        if (status.triggered == 0) return capture::describe_rule(status.rule);
    return {};
}

// ---- breakpoints

base::Result<std::uint64_t> HistoryRecorder::add_breakpoint(api::activity::Breakpoint breakpoint) {
    std::vector<std::string> others = setup_.other_clients;
    for (const auto& [key, generator] : session_.rows().load_generators)
        if (!is_application(generator.name)) others.push_back(generator.name);

    // Processes are preferred, because the application may share a library's default ID with another client.
    if (breakpoint.processes.empty() && !others.empty()) breakpoint.processes = application_.processes({});
    if (breakpoint.processes.empty()) breakpoint.ignored_clients = std::move(others);

    const auto added = session_.request(api::AddBreakpoint{lease_, std::move(breakpoint)});
    if (!added) return added.error();

    breakpoints_[added->breakpoint] = {};
    return added->breakpoint;
}

void HistoryRecorder::record_hit(const api::activity::BreakpointHit& hit) {
    const std::optional<int> instance = instance_of(hit.client.process);
    if (instance) application_.add_process(*instance, hit.client.process);

    const auto armed = breakpoints_.find(hit.breakpoint);
    if (armed == breakpoints_.end() || armed->second.first_hit) return;
    if (!instance && !is_application(hit.client.id)) return;

    const double time = hit.time - origin_;
    armed->second = {Hit{hit.client.process, instance, time}, history_.interventions.size()};
    history_.interventions.push_back({History::Intervention::Kind::held_requests, {time, time}});
}

std::optional<HistoryRecorder::Hit> HistoryRecorder::wait_for_hit(std::uint64_t breakpoint,
                                                                  std::chrono::milliseconds limit) {
    const auto armed = breakpoints_.find(breakpoint);
    if (armed == breakpoints_.end()) return std::nullopt;

    const base::Instant deadline = std::chrono::steady_clock::now() + limit;
    while (!armed->second.first_hit && is_running_) {
        update(limit);
        limit = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
        if (limit.count() <= 0) break;
    }
    return armed->second.first_hit;
}

base::Result<> HistoryRecorder::release(std::uint64_t breakpoint, api::activity::Disposition disposition,
                                        std::optional<int> killed_instance) {
    poll(true);
    api::ReleaseBreakpoint command{lease_, breakpoint, disposition};
    if (killed_instance) command.dead_processes = application_.processes(*killed_instance);

    const auto released = session_.request(command);
    if (killed_instance) application_.forget_processes(*killed_instance);

    if (const auto armed = breakpoints_.extract(breakpoint); armed && armed.mapped().first_hit)
        history_.interventions.at(armed.mapped().intervention).period.end = seconds();

    if (!released) return released.error();
    return {};
}

// ---- shortcuts for timeouts

void HistoryRecorder::expire_members(int instance) {
    // A busy broker may only now read the instance's last requests. They must not count as signs of life.
    if (!poll(true)) return;
    application_.expire_members(instance, capture::journal_time());
    send_expiries();
}

void HistoryRecorder::expire_transactions(int instance) {
    if (!poll(true)) return;
    application_.expire_transactions(instance, capture::journal_time());
    send_expiries();
}

void HistoryRecorder::send_expiries() {
    application_.take_overdue(capture::journal_time(), [this](api::Command command) {
        return session_.request(std::move(command)).has_value();
    });
}

base::Result<> HistoryRecorder::rebalance_groups() {
    const double time = seconds();
    history_.interventions.push_back({History::Intervention::Kind::forced_rebalance, {time, time}});

    for (const std::string& group : application_.groups())
        if (const auto done = session_.request(api::RebalanceGroup{group}); !done) return done.error();
    return {};
}

base::Result<> HistoryRecorder::disconnect_clients() {
    const std::set<std::string>& ids = application_.client_ids();
    const auto done = session_.request(api::DisconnectClients{{ids.begin(), ids.end()}});
    if (!done) return done.error();
    return {};
}

} // namespace scenarios
