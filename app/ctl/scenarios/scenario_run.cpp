#include "app/ctl/scenarios/scenario_run.h"

#include "api/commands/config_commands.h"
#include "api/commands/fault_commands.h"
#include "api/commands/session_commands.h"
#include "api/rows/layout.h"
#include "app/ctl/commands/quota.h"
#include "app/ctl/quantities.h"
#include "app/ctl/scenarios/cluster_observer.h"
#include "app/ctl/scenarios/report.h"
#include "app/ctl/scenarios/step_runner.h"
#include "base/text.h"
#include "session/local/faults/replaced_quotas.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace ctl {

namespace {

using namespace std::chrono_literals;
using AppAction = ScenarioStep::AppAction;

base::Error invalid_run(std::string why) {
    return {base::ErrorCategory::aborted, std::move(why)};
}

std::string last_lines(std::string_view text) {
    text = base::trimmed(text.substr(text.size() - std::min<std::size_t>(text.size(), 1500)));
    while (std::ranges::count(text, '\n') > 7) text.remove_prefix(text.find('\n') + 1);
    return std::string(text);
}

std::int64_t offset_sum(const PartitionOffsets& offsets) {
    std::int64_t sum = 0;
    for (const auto& [partition, offset] : offsets) sum += offset;
    return sum;
}

base::Result<local::QuotaValues> read_quota_values(BlockingSession& session) {
    const auto response = session.request<api::QuotasResponse>(api::DescribeQuotas{});
    if (!response) return response.error();
    return local::quota_values(response->quotas);
}

class ScenarioRun {
public:
    ScenarioRun(const Invocation& call, const Scenario& scenario, BlockingSession& session,
                Application* application)
        : call_(call), scenario_(scenario), topics_(scenario.topics), session_(session),
          application_(application), observer_(session, topics_, evidence_, result_),
          reader_(data_dir_, topics_),
          steps_(data_dir_, scenario.file.parent_path(), [this] { return goes_on(); }) {
        result_.name = scenario.name;
        result_.description = scenario.description;
        evidence_.has_command = application != nullptr;

        for (const ScenarioStep& step : scenario.steps) result_.steps.push_back({step.name, {}});
    }

    ScenarioResult run();

private:
    bool goes_on();
    bool needs(Scenario::Need need) const { return std::ranges::count(scenario_.needs, need) > 0; }
    std::string unmet_need() const;
    base::Result<> start_load();
    bool have_consumers_joined() const;
    void end_load(bool only_producers);
    const std::string& main_topic() const { return topics_.output.empty() ? topics_.input : topics_.output; }
    bool has_committed(const PartitionOffsets& input);
    base::Result<> check_leftovers();
    base::Result<> warm_up();
    base::Result<> start_audit(std::int64_t earlier_surplus, base::Duration limit);
    void define_variables();
    base::Result<> take_steps();
    base::Result<std::string> take_step(const ScenarioStep& step);
    base::Result<std::string> control_application(const ScenarioStep& step);
    base::Result<std::string> change_quotas(const ScenarioStep& step);
    base::Result<> restore_quotas();
    base::Result<> heal();
    base::Result<> wait_for_recovery();
    base::Result<> audit_delivery();
    void judge(bool is_complete);

    const std::string data_dir_ = std::getenv(data_dir_variable);
    const Invocation& call_;
    const Scenario& scenario_;
    const ApplicationTopics& topics_;
    BlockingSession& session_;
    Application* application_;
    ScenarioEvidence evidence_;
    ScenarioResult result_;
    ClusterObserver observer_;
    TopicReader reader_;
    StepRunner steps_;
    std::set<api::LoadGeneratorKey> own_load_;
    local::ReplacedQuotas replaced_quotas_;
    PartitionOffsets ends_before_; ///< Those of main_topic() before the application started.
    std::optional<double> working_since_;
    /// The inputs from `input_start_` to `input_end_` must appear after `output_start_`.
    PartitionOffsets input_start_, input_end_, output_start_;
    std::size_t printed_samples_ = 0;
    bool needs_application_ = true; ///< Whether its end stops the waits.
};

bool ScenarioRun::goes_on() {
    if (is_interrupted() || !observer_.poll()) return false;
    if (std::exchange(printed_samples_, result_.samples.size()) < result_.samples.size())
        print_sample(call_, result_.samples.back());
    if (application_ && evidence_.unexpected_end.empty()) {
        evidence_.unexpected_end = application_->unexpected_end();
        if (!evidence_.unexpected_end.empty()) evidence_.last_output = last_lines(application_->output());
    }
    return !needs_application_ || evidence_.unexpected_end.empty();
}

std::string ScenarioRun::unmet_need() const {
    using enum Scenario::Need;
    if (needs(input) && topics_.input.empty())
        return "This scenario needs the application's input topic (--input-topic).";
    if (needs(output) && topics_.output.empty())
        return "This scenario needs the application's output topic (--output-topic).";
    if (needs(command) && !application_) return "This scenario needs the application's command.";
    if (needs(azs) && session_.rows().azs.size() < 3) return "This scenario needs a cluster with three AZs.";

    if (!call_.has("--data-dir") || scenario_.broker_config.empty()) return {};
    auto actual = session_.rows().cluster.layout->broker_config;
    const auto described =
        session_.request<api::ConfigResponse>(api::DescribeConfig{{api::ConfigResource::all_brokers, {}}});
    if (!described) return described.error().detail;
    for (const api::ConfigEntry& entry : described->entries)
        if (entry.value) actual[entry.name] = *entry.value;

    for (const auto& [key, value] : scenario_.broker_config)
        if (actual[key] != value) return fmt::format("This scenario needs a cluster with {}={}.", key, value);
    return {};
}

base::Result<> ScenarioRun::start_load() {
    const auto others = session_.rows().load_generators;
    base::Result<> started;
    for (const api::StartLoadGenerators& command : *scenario_.load) {
        if (const auto done = session_.request(command); !done)
            started = invalid_run("The load did not start. " + done.error().detail);
    }

    observer_.poll(true);
    for (const auto& [key, row] : session_.rows().load_generators)
        if (!others.contains(key)) own_load_.insert(key);
    return started;
}

/// A consumer of the load that has not joined its group would escape the faults and the lag check.
bool ScenarioRun::have_consumers_joined() const {
    const auto exists = [this](const std::string& topic) { return session_.rows().topics.contains({topic}); };
    const auto is_joining = [&](const auto& it) {
        const auto* plan = std::get_if<api::ConsumerPlan>(&it.second.plan);
        return plan && own_load_.contains(it.first) && it.second.state == api::LoadGeneratorState::starting &&
               std::ranges::any_of(plan->topics, exists);
    };
    return std::ranges::none_of(session_.rows().load_generators, is_joining);
}

void ScenarioRun::end_load(bool only_producers) {
    const auto& rows = session_.rows().load_generators;
    std::set<api::LoadGeneratorKey> ending = own_load_;
    std::erase_if(ending, [&](auto key) {
        return !rows.contains(key) ||
               (only_producers && !std::holds_alternative<api::ProducerPlan>(rows.at(key).plan));
    });

    const auto is_active = [&](auto key) {
        return rows.contains(key) && !api::has_ended(rows.at(key).state);
    };

    using enum api::LoadGeneratorAction;
    for (const auto action : {stop, kill}) {
        for (const auto key : ending)
            if (is_active(key)) (void)session_.request(api::ControlLoadGenerator{key.id, action});

        const double start = observer_.seconds();
        while (observer_.poll() && session_.request(api::Ping{}) && std::ranges::any_of(ending, is_active) &&
               observer_.seconds() < start + (is_interrupted() ? 2 : 40))
            std::this_thread::sleep_for(10ms);
    }

    if (!only_producers)
        for (const auto key : ending) (void)session_.request(api::ControlLoadGenerator{key.id, forget});
}

/// A consumer that assigns its own partitions reveals its group only with its first commit. Without one
/// within the default auto.commit.interval.ms, it is taken to have no group.
bool ScenarioRun::has_committed(const PartitionOffsets& input) {
    constexpr double first_commit_seconds = 7;
    if (!working_since_) working_since_ = observer_.seconds();
    if (observer_.consumed_topics().contains(topics_.input)) return observer_.lag(topics_.input, input) == 0;
    return offset_sum(input) == 0 || observer_.seconds() > *working_since_ + first_commit_seconds;
}

/// A killed run leaves its faults, its load and its quotas. Only the quotas are known not to be the user's.
base::Result<> ScenarioRun::check_leftovers() {
    if (!session_.rows().faults.empty() || session_.rows().cluster.maintenance) {
        return invalid_run(
            "The cluster already has a fault or a rolling restart. Run 'ripariumctl heal', or wait for it.");
    }
    for (const auto& [key, row] : session_.rows().load_generators) {
        if (row.name == default_producer_name && !api::has_ended(row.state)) {
            return invalid_run(fmt::format("The load of another scenario is still running. If that run was "
                                           "killed, run 'ripariumctl load-generator stop {}'.",
                                           row.name));
        }
    }

    const auto left = local::load_replaced_quotas(data_dir_);
    if (!left) return left.error();
    replaced_quotas_ = *left;
    return restore_quotas();
}

/// Earlier records are not checked, because the application may start at the end of its input. It must first
/// get past those of earlier runs, which can have the same IDs.
base::Result<> ScenarioRun::warm_up() {
    if (const auto clean = check_leftovers(); !clean) return clean;

    const auto backlog = reader_.record_ends(topics_.input);
    if (!backlog) return backlog.error();

    const bool has_old_traffic =
        observer_.poll(true) && observer_.is_working() && application_ && !application_->is_running();
    ends_before_ = observer_.ends_of(main_topic());
    const std::int64_t earlier_surplus = offset_sum(observer_.ends_of(topics_.output)) - offset_sum(*backlog);

    if (const auto started = application_ ? application_->start() : base::Result<>(); !started)
        return started;
    if (const auto started = start_load(); !started) return started;

    const std::chrono::milliseconds limit(
        static_cast<std::int64_t>(*milliseconds(call_.value("--start-timeout").value_or("1min"))));
    if (!steps_.wait_until(limit, [&] {
            return (has_old_traffic ? observer_.has_worked_since(0) : observer_.is_working()) &&
                   has_committed(*backlog) && have_consumers_joined();
        })) {
        const std::string output =
            denial_line(evidence_) + (application_ ? last_lines(application_->output()) : "");
        if (!evidence_.unexpected_end.empty()) {
            return invalid_run(fmt::format("The application {} before the first step.\n{}",
                                           evidence_.unexpected_end, output));
        }
        if (!have_consumers_joined()) {
            return invalid_run("A consumer of the load did not join its group. Check the group's members, or "
                               "raise --start-timeout.");
        }

        if (observer_.clients().empty() && !topics_.other_clients.empty()) {
            return invalid_run(fmt::format("The application never connected, or it shares its client.id with "
                                           "a client that was already there: {}.\n{}",
                                           fmt::join(topics_.other_clients, ", "), output));
        }
        if (observer_.clients().empty()) {
            return invalid_run("The application never connected. Make it use $KAFKA_BOOTSTRAP_SERVERS, or "
                               "raise --start-timeout.\n" +
                               output);
        }
        return invalid_run(fmt::format(
            "The application {}. Check its topics and the format of its input, or raise --start-timeout.\n{}",
            observer_.is_working()   ? "did not catch up with its input"
            : topics_.output.empty() ? "processed no record"
                                     : "wrote no record to " + topics_.output,
            output));
    }

    const auto logs_in = [](const api::Client& it) {
        return it.name.listener.find("SASL") != std::string::npos;
    };
    if (needs(Scenario::Need::login) && std::ranges::none_of(observer_.clients(), logs_in)) {
        result_.state = ScenarioState::skipped;
        return invalid_run("This scenario needs an application that logs in with SCRAM or IAM (--listeners "
                           "scram, or --aws).");
    }

    return start_audit(earlier_surplus, limit);
}

/// A fault must hit inputs that are checked, so this waits until the application has reached them. Its
/// commits show that, but the number of its outputs usually does so sooner. `earlier_surplus` is the number
/// of outputs minus that of inputs before the scenario.
base::Result<> ScenarioRun::start_audit(std::int64_t earlier_surplus, base::Duration limit) {
    const auto output = reader_.end_offsets(topics_.output), input = reader_.end_offsets(topics_.input);
    if (!output || !input) return (output ? input : output).error();

    output_start_ = *output;
    input_start_ = *input;
    reader_.disconnect();

    steps_.wait_until(limit, [&] {
        return topics_.output.empty() || has_committed(input_start_) ||
               offset_sum(observer_.ends_of(topics_.output)) - earlier_surplus >= offset_sum(input_start_);
    });
    return {};
}

void ScenarioRun::define_variables() {
    steps_.define("INPUT_TOPIC", topics_.input);
    steps_.define("OUTPUT_TOPIC", topics_.output);
    steps_.define("CLIENT_ID", observer_.main_traffic().client_id);

    // A fault must hit a broker that the application depends on. $AZ1 is that broker's AZ.
    const auto& brokers = session_.rows().brokers;
    PartitionOffsets ends = topics_.output.empty() ? input_start_ : output_start_;
    std::set<std::pair<bool, std::int32_t>> leaders; // Those of idle partitions come last.
    for (const auto& [key, partition] : session_.rows().partitions) {
        if (key.topic == main_topic() && brokers.contains({partition.leader})) {
            leaders.emplace(std::max(ends[key.partition], partition.high_watermark) <=
                                ends_before_[key.partition],
                            partition.leader);
        }
    }

    const api::BrokerRow& broker =
        leaders.empty() ? brokers.begin()->second : brokers.at({leaders.begin()->second});
    steps_.define("BROKER", std::to_string(broker.id));

    const auto share = static_cast<std::int64_t>(observer_.main_traffic().bytes_rate) / std::ssize(brokers);
    steps_.define("LOW_RATE", std::to_string(std::clamp<std::int64_t>(share / 5, 10, 2000)));
    auto azs = session_.rows().cluster.layout->azs;
    std::ranges::stable_partition(azs, [&](const auto& az) { return az.name == broker.az; });
    for (std::size_t i = 0; i < 3; ++i)
        steps_.define(fmt::format("AZ{}", i + 1), i < azs.size() ? azs[i].name : "");
}

base::Result<> ScenarioRun::take_steps() {
    needs_application_ = scenario_.checks.alive;
    define_variables();

    bool has_skipped = false, has_acted = false;
    for (std::size_t i = 0; i < scenario_.steps.size(); ++i) {
        const ScenarioStep& step = scenario_.steps[i];
        ScenarioResult::Step& taken = result_.steps[i];
        const bool controls = step.kind == ScenarioStep::Kind::app && step.action != AppAction::await;

        observer_.poll(true); // A fault rule's counters are gone once a step has removed it.
        taken.start = observer_.seconds();

        if (const std::string variable = steps_.empty_variable(step);
            !variable.empty() || (controls && !application_)) {
            taken.detail = variable.empty() ? "No command was given." : variable + " is not set.";
            has_skipped = true;
        } else {
            print_event(call_, "step", {{"index", i}, {"state", "running"}}, "");
            const auto done = take_step(step);
            taken.state = done ? ScenarioState::passed : ScenarioState::failed;
            taken.detail = !done ? done.error().detail : step.shown ? *done : "";
            has_acted |= controls || (step.kind <= ScenarioStep::Kind::background &&
                                      !step.condition.repeats && step.command != "heal");
        }

        taken.end = observer_.seconds();
        print_step(call_, i, taken);
        if (taken.state == ScenarioState::failed) {
            return invalid_run(
                fmt::format("Step {} did not complete: {}. {}", i + 1, step.name, taken.detail));
        }
    }

    observer_.poll(true);
    if (const auto running = steps_.check_background(); !running) return running;
    if (has_skipped && !has_acted)
        return invalid_run("All faults were skipped. Give the application's command and topics.");
    if (const std::string rule = observer_.unused_rule(); !rule.empty()) {
        return invalid_run(
            fmt::format("A fault never took effect, because no request triggered it: {}.", rule));
    }
    return {};
}

base::Result<std::string> ScenarioRun::take_step(const ScenarioStep& step) {
    if (step.kind == ScenarioStep::Kind::app) return control_application(step);

    const auto has_word = [&](const char* word) { return std::ranges::count(step.words, word) > 0; };
    evidence_.dropped_responses |= has_word("--drop-response");
    if (has_word("bad-record") || has_word("quota"))
        result_.faults.push_back({step.name, observer_.seconds(), observer_.seconds()});
    if (has_word("quota")) return change_quotas(step);

    // The application can die of the record before the command has ended.
    const bool is_unreadable = has_word("bad-record") && !has_word("duplicate");
    const bool needed = std::exchange(needs_application_, needs_application_ && !is_unreadable);
    auto done = steps_.run(step);
    needs_application_ = needed;

    if (const std::string_view prefix = "Wrote the record to "; done && done->starts_with(prefix))
        done->erase(0, prefix.size());
    if (done && is_unreadable) {
        evidence_.bad_record +=
            (evidence_.bad_record.empty() ? "" : "\n") + (done->empty() ? step.name : *done);
    }
    return done;
}

/// Saves what the step replaces before it runs, so that a kill at any moment loses nothing.
base::Result<std::string> ScenarioRun::change_quotas(const ScenarioStep& step) {
    const std::vector<std::string> words = steps_.expanded_words(step);
    const auto call = parse_step_command(words);
    if (!call || (call->command_name != "quota set" && call->command_name != "quota unset"))
        return steps_.run(step);
    const auto change = parse_quota_change(*call);
    if (!change) return steps_.run(step);

    auto current = read_quota_values(session_);
    if (!current) return current.error();
    local::drop_changed_quotas(replaced_quotas_, *current);
    for (const auto& [name, value] : change->changes) {
        const std::pair key(change->owner, name);
        replaced_quotas_.insert({key, {(*current)[key], {}}}).first->second.replacements.push_back(value);
    }

    if (const auto saved = local::save_replaced_quotas(data_dir_, replaced_quotas_); !saved)
        return saved.error();
    return steps_.run(step);
}

base::Result<> ScenarioRun::restore_quotas() {
    const auto current = replaced_quotas_.empty() ? local::QuotaValues() : read_quota_values(session_);
    if (!current) return current.error();

    local::drop_changed_quotas(replaced_quotas_, *current);
    for (const auto& [key, quota] : replaced_quotas_) {
        const auto restored = session_.request(api::AlterQuota{key.first, {{key.second, quota.former}}});
        // An invalid entity was never set.
        if (!restored && restored.error().code != kafka::ErrorCode::invalid_request) return restored.error();
    }

    replaced_quotas_.clear();
    return local::save_replaced_quotas(data_dir_, {});
}

base::Result<std::string> ScenarioRun::control_application(const ScenarioStep& step) {
    const double start = observer_.seconds();
    switch (step.action) {
    case AppAction::await:
        if (!steps_.wait_until(step.time + ClusterObserver::traffic_delay,
                               [&] { return observer_.has_worked_since(start); })) {
            if (!goes_on()) return invalid_run("It was stopped.");

            evidence_.stalled_step = step.name;
            const std::vector<api::Client> clients = observer_.clients();
            evidence_.is_connected = !clients.empty();
            evidence_.is_throttled =
                std::ranges::any_of(clients, [](const auto& it) { return it.throttle_ms > 0; });
        }
        evidence_.was_awaited = true;
        if (!evidence_.stalled_step.empty()) return invalid_run("The application processed no record.");
        return std::string();
    case AppAction::freeze:
    case AppAction::thaw:
        application_->freeze(step.action == AppAction::freeze);
        break;
    case AppAction::kill:
        application_->kill();
        evidence_.was_killed = true;
        break;
    case AppAction::restart:
        application_->terminate();
        steps_.wait_until(std::min<base::Duration>(step.time, 30s),
                          [this] { return !application_->is_running(); });
        application_->kill();
        evidence_.was_restarted = true;
        [[fallthrough]];
    case AppAction::start:
        if (const auto started = application_->start(); !started) return started.error();
        observer_.on_restart();
    }

    result_.faults.push_back({"application: " + step.command, start, observer_.seconds()});
    return std::string();
}

/// It also runs after an interrupt, so it does not use the waits of the steps.
base::Result<> ScenarioRun::heal() {
    if (application_) application_->freeze(false);
    if (observer_.poll(true) && session_.rows().cluster.maintenance)
        (void)session_.request(api::StopMaintenance{});
    const auto lifted = session_.request(api::LiftAllFaults{});
    if (const auto restored = restore_quotas(); !restored) return restored;
    if (!lifted) return lifted.error();
    return {};
}

base::Result<> ScenarioRun::wait_for_recovery() {
    // A returning replica reveals lost records when it truncates its log, before it rejoins the ISR.
    const auto is_in_sync = [](const auto& it) {
        return it.second.leader >= 0 && it.second.isr.size() == it.second.replicas.size();
    };
    if (!steps_.wait_until(2min, [&] { return std::ranges::all_of(session_.rows().partitions, is_in_sync); }))
        return invalid_run("The replicas did not return to their ISRs.");

    if (application_ && evidence_.unexpected_end.empty()) {
        if (const auto started = application_->start(); !started)
            return started; // A step may have killed it.
    }

    // Without a group there is no lag, so only its traffic shows that it has recovered.
    if (observer_.consumed_topics().empty() && scenario_.checks.lag && evidence_.unexpected_end.empty()) {
        ScenarioStep await{.name = "Recovery", .action = AppAction::await, .time = *scenario_.checks.lag};
        if (const auto works = control_application(await); !works) return works.error();
        evidence_.only_fetched = topics_.output.empty(); // Earlier writes do not show that it still works.
        if (topics_.input.empty()) steps_.wait_until(10s, [this] { return !evidence_.only_fetched; });
    }

    end_load(true);
    const double start = observer_.seconds();

    std::map<std::string, PartitionOffsets> ends{{topics_.input, {}}};
    for (const std::string& topic : observer_.consumed_topics()) ends[topic];
    for (auto& [topic, offsets] : ends) {
        const auto found = reader_.record_ends(topic);
        if (!found) return found.error();
        offsets = *found;
    }
    input_end_ = ends[topics_.input];

    if (observer_.consumed_topics().empty() || !scenario_.checks.lag) return {};
    std::int64_t lag = 0;
    steps_.wait_until(*scenario_.checks.lag, [&] {
        lag = 0;
        for (const auto& [topic, offsets] : ends) lag += observer_.lag(topic, offsets);
        return lag == 0;
    });
    if (!goes_on()) return invalid_run("The run ended before the lag was measured.");

    evidence_.final_lag = lag;
    evidence_.recovery_seconds = observer_.seconds() - start;
    return {};
}

base::Result<> ScenarioRun::audit_delivery() {
    const ScenarioChecks& checks = scenario_.checks;
    const bool has_input = !topics_.input.empty();
    const bool is_wanted = has_input ? checks.delivery != DeliveryGuarantee::none || checks.order
                                     : checks.delivery == DeliveryGuarantee::exactly_once;
    if (topics_.output.empty() || !is_wanted) return {};

    DeliveryAudit audit;
    if (!has_input) audit.forbid_repeats();
    base::Result<> read = has_input ? reader_.read_inputs(topics_.input, input_start_, input_end_, audit)
                                    : reader_.read_inputs(topics_.output, output_start_,
                                                          observer_.ends_of(topics_.output), audit);

    // Outputs can follow their commits. The wait for them ends when none has arrived for this long.
    constexpr double quiet_seconds = 10;
    DeliveryFindings found;
    for (double arrival = observer_.seconds(); read; steps_.wait_until(1s, [] { return false; })) {
        read = reader_.read_outputs(topics_.output, output_start_, audit);
        const std::int64_t missing_before = std::exchange(found, audit.findings()).missing.count;
        if (found.missing.count != missing_before) arrival = observer_.seconds();

        if (found.missing.count == 0 || evidence_.final_lag > 0 ||
            checks.delivery == DeliveryGuarantee::none || observer_.seconds() > arrival + quiet_seconds)
            break;
        if (!goes_on()) return invalid_run("The run ended before the records were compared.");
    }
    if (!read) return read;

    if (found.inputs == 0 && !topics_.where.empty()) {
        return invalid_run(
            fmt::format("No new record matches {} and has the field {}. Correct --where or --id-field.",
                        topics_.where, topics_.id_field));
    }
    if (found.inputs == 0 || !reader_.has_output_with_id()) {
        return invalid_run(fmt::format(
            "No new record of {} has the field {}. Name the field that identifies a record with --id-field.",
            found.inputs == 0 && has_input ? topics_.input : topics_.output, topics_.id_field));
    }
    if (found.repeated_inputs > std::max<std::int64_t>(3, found.inputs / 50)) {
        return invalid_run(fmt::format("{} of {} inputs repeat the {} of another, which could hide a loss. "
                                       "Name a unique field with --id-field.",
                                       found.repeated_inputs, found.inputs, topics_.id_field));
    }

    evidence_.delivery = found;
    if (found.missing.count > 0)
        evidence_.first_missing = reader_.describe(topics_.input, found.missing.first);
    if (found.duplicated.count > 0)
        evidence_.first_duplicated = reader_.describe(topics_.output, found.duplicated.first);
    if (found.reordered.count > 0)
        evidence_.first_reordered = reader_.describe(topics_.output, found.reordered.first);
    return {};
}

void ScenarioRun::judge(bool is_complete) {
    observer_.poll(true);
    needs_application_ = false;
    goes_on();

    result_.checks = evaluate_checks(scenario_, evidence_);
    for (const ScenarioStep& command : scenario_.checks.commands) {
        CheckResult& check = result_.checks.emplace_back(CheckResult{"command", command.name});
        if (!is_complete) continue;
        if (const auto done = steps_.run(command); !done) {
            check.state = is_interrupted() ? ScenarioState::skipped : ScenarioState::failed;
            check.detail = done.error().detail;
        }
    }

    for (CheckResult& check : result_.checks) {
        if (!is_complete && check.state != ScenarioState::failed)
            check = {check.name, check.title, ScenarioState::skipped};
        result_.state = std::max(result_.state, check.state);
        print_check(call_, check);
    }
}

ScenarioResult ScenarioRun::run() {
    if (!session_.rows().cluster.layout->broker_config.contains("broker.session.timeout.ms")) {
        result_.warning = "This cluster detects failures faster than Kafka, so an application that passes "
                          "here can fail on MSK. Start it with --timings kafka.";
    }
    print_start(call_, result_);

    result_.reason = unmet_need();
    if (!result_.reason.empty()) {
        result_.state = ScenarioState::skipped;
        return result_;
    }

    base::Result<> done = warm_up();
    if (done) {
        done = take_steps();
        if (const auto healed = heal(); !healed) {
            done = invalid_run("The faults were not all healed. Run 'ripariumctl heal'. " +
                               healed.error().detail);
        }

        print_event(call_, "checking", {}, "");
        if (done) done = wait_for_recovery();
        if (done) done = audit_delivery();
        judge(done.has_value());
        if (const std::string why = missing_evidence(scenario_, evidence_); done && !why.empty())
            done = invalid_run(why);
    }

    if (!observer_.poll()) done = invalid_run("The cluster has stopped.");
    if (is_interrupted()) done = invalid_run("The run was interrupted.");
    end_load(false);

    if (!done && result_.state == ScenarioState::passed) result_.state = ScenarioState::invalid;
    if (!done && result_.state != ScenarioState::failed) result_.reason = base::trimmed(done.error().detail);
    if (result_.state == ScenarioState::passed) result_.reason = limits_of_pass(scenario_, evidence_);
    result_.seconds = observer_.seconds();
    return result_;
}

} // namespace

ScenarioResult run_scenario(const Invocation& call, const Scenario& scenario, BlockingSession& session,
                            Application* application) {
    (void)session.request(api::Ping{}); // This updates the rows.
    return ScenarioRun(call, scenario, session, application).run();
}

} // namespace ctl
