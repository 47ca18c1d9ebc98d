#include "features/scenarios/run/cluster_steps.h"

#include "analysis/partition_state.h"
#include "api/commands/fault_commands.h"
#include "features/scenarios/run/fault_command.h"
#include "features/scenarios/run/input_steps.h"
#include "features/scenarios/run/instance_steps.h"
#include "features/scenarios/run/quota_changes.h"
#include "features/scenarios/run/recent_traffic.h"
#include "features/scenarios/run/run_context.h"
#include "features/scenarios/verdict/client_library.h"
#include "kafka/wire/messages/produce.h"

#include <algorithm>

namespace scenarios {

namespace {

using namespace std::chrono_literals;

/// The topics that the application has written in this scenario: those of its output, if the user named any.
std::vector<std::string> written_outputs(RunContext& run) {
    RecentTraffic traffic(run.history, 0);
    std::set<std::string> written;
    for (const auto& [topic, partition] : traffic.totals().written_partitions) written.insert(topic);

    std::vector<std::string> outputs = run.application.output_topics;
    if (outputs.empty()) outputs.assign(written.begin(), written.end());

    std::erase_if(outputs, [&](const std::string& topic) {
        return !written.contains(topic) || topic == run.application.dead_letter_topic;
    });
    return outputs;
}

/// The leaders of the partitions that the application writes, or of those that it reads if `of_input` or if
/// it writes none.
std::set<std::int32_t> leaders_in_use(RunContext& run, RecentTraffic& traffic, bool of_input = false) {
    auto partitions = traffic.totals().written_partitions;
    if (of_input || partitions.empty()) {
        partitions.clear();
        for (const auto& [partition, reading] : traffic.totals().input)
            partitions.emplace(run.application.input_topic, partition);
    }

    std::set<std::int32_t> leaders;
    for (const auto& [topic, partition] : partitions) {
        const auto row = run.rows().partitions.find({topic, partition});
        if (row != run.rows().partitions.end() && run.rows().brokers.contains({row->second.leader}))
            leaders.insert(row->second.leader);
    }
    return leaders;
}

/// A quota in bytes per second that the application exceeds on each broker.
std::int64_t low_byte_rate(RunContext& run) {
    const auto share =
        static_cast<std::int64_t>(run.recorder.main_traffic().bytes_rate) / std::ssize(run.rows().brokers);
    return std::clamp<std::int64_t>(share / 5, 10, 2000);
}

/// A low rate needs longer to fill a poll. The limit lets a slow application catch up within the recovery
/// timeout.
base::Duration backlog_length(const RunContext& run) {
    constexpr std::int64_t default_max_poll_records = 500;
    const std::chrono::seconds full_poll{default_max_poll_records / run.input_of(1s)};
    return std::clamp(full_poll, 18s, 45s);
}

std::vector<api::FaultKey> add_fault(RunContext& run, const api::FaultRow& fault) {
    const auto before = run.rows().faults;
    const auto response = run.send(fault_command(fault));
    if (!response) return {};
    if (const auto* added = response->get_if<api::RulesResponse>()) {
        const api::FaultKey key = added->rules.at(0).key;
        run.wait_until(10s, [&] { return run.rows().faults.contains(key); });
        return {key};
    }

    run.recorder.poll(true);
    std::vector<api::FaultKey> keys;
    for (const auto& [key, row] : run.rows().faults)
        if (!before.contains(key)) keys.push_back(key);
    return keys;
}

void lift_fault(RunContext& run, api::FaultKey key) {
    run.recorder.poll(true); // A rule's counters go with it.
    if (run.rows().faults.contains(key)) run.send(api::LiftFault{key});
}

bool heals_rule(RunContext& run, const HealStep& step) {
    return std::ranges::any_of(run.labelled_faults, [&](const auto& labelled) {
        const auto fault = run.rows().faults.find(labelled.second);
        const bool is_rule = fault != run.rows().faults.end() && fault->second.kind == api::FaultKind::rule;
        return is_rule && (step.id.empty() || step.id == labelled.first);
    });
}

bool is_cluster_ready(RunContext& run, AwaitStep::Condition condition) {
    const api::RowStore& rows = run.rows();
    switch (condition) {
    case AwaitStep::Condition::fenced:
        return std::ranges::any_of(rows.brokers,
                                   [](const auto& it) { return it.second.state == api::NodeState::fenced; });
    case AwaitStep::Condition::leaders: {
        const api::Reach reach(rows);
        return std::ranges::none_of(rows.partitions, [&](const auto& it) {
            const bool has_dead_leader = it.second.leader >= 0 && !reach.is_reachable(it.second.leader);
            return has_dead_leader || api::state_of(it.second, reach) == api::PartitionState::writes_wait;
        });
    }
    case AwaitStep::Condition::in_sync:
        return std::ranges::all_of(rows.partitions, [](const auto& it) {
            return it.second.leader >= 0 && it.second.isr.size() == it.second.replicas.size();
        });
    case AwaitStep::Condition::rules:
        break;
    }
    return run.recorder.unused_rule().empty();
}

/// Adds a rule for one write, and returns its keys once it has caught that write.
std::vector<api::FaultKey> catch_next_write(RunContext& run, api::FaultRule rule,
                                            const std::function<void()>& cause_write) {
    rule.api = wire::ProduceRequest::api.key;
    rule.when = api::FaultRule::When::nth;
    std::vector<api::FaultKey> keys = add_fault(run, {.kind = api::FaultKind::rule, .rule = rule});

    cause_write();
    run.recorder.poll(true);
    run.await_application([&] { return run.recorder.unused_rule().empty(); });
    return keys;
}

/// Applies the rule to the next write of an output topic, and calls `meanwhile` once it has caught that
/// write.
StepOutcome fail_next_write(RunContext& run, const Round& round, api::FaultRule rule,
                            const std::function<void()>& meanwhile) {
    const std::vector<std::string> outputs = written_outputs(run);
    if (outputs.empty()) return StepOutcome::skipped(Text("The application writes to no topic."));
    rule.topic = round.pick(outputs);
    const std::vector<api::FaultKey> keys = catch_next_write(run, rule, [&] { run.burst(1s); });
    meanwhile();

    for (const api::FaultKey key : keys) lift_fault(run, key);
    run.await_work();
    return {};
}

/// The error after which the transactional producer must abort, and can then go on (KIP-360). Java retries
/// after librdkafka's error, and Java's can be fatal in librdkafka.
std::optional<kafka::ErrorCode> abortable_write_error(const History& history) {
    using judging::Library;
    for (const History::Request& request : history.requests) {
        for (const api::activity::Action& action : request.actions) {
            const auto* write = std::get_if<api::activity::Produce>(&action.body);
            if (!write || write->transactional_id.empty()) continue;

            const Library library = judging::library_of(request.client);
            if (library == Library::librdkafka) return kafka::ErrorCode::unknown_producer_id;
            if (library == Library::java || library == Library::kafka_streams)
                return kafka::ErrorCode::out_of_order_sequence_number;
        }
    }
    return std::nullopt;
}

/// To stop is a correct response to a failed write, so it must not count against the application.
void stop_for_lack_of_command(RunContext& run) {
    run.stop(Text("The application stopped after a failed write, which is correct. Give its command, so that "
                  "the run can start it again."));
}

/// Fails the next write to the topic with a non-retriable error. The application may send it again, exit or
/// stand still: each of these leaves the input pending. The audit finds out whether it skipped the record.
StepOutcome reject_write(RunContext& run, const std::string& topic,
                         const std::function<void()>& cause_write) {
    run.await_first_commits();

    api::FaultRule rule{.error = kafka::ErrorCode::invalid_record};
    rule.topic = topic;
    for (const api::FaultKey key : catch_next_write(run, rule, cause_write)) lift_fault(run, key);
    run.wait(1s); // The end offsets must include the input of that write.

    const double start = run.now();
    const std::string& input = run.application.input_topic;
    const PartitionOffsets ends = run.recorder.ends_of(input);
    const auto is_past_record = [&] {
        const bool has_committed = run.commits_offsets() && run.recorder.lag(input, ends) == 0;
        return run.recorder.has_worked_since(start) && (input.empty() || has_committed);
    };
    if (run.wait_until(2 * auto_commit_wait + run.series.start_time, is_past_record)) return {};

    // If it still works, an early restart would repeat the record that its next commit or snapshot loses.
    // A group that commits less often than the recovery timeout cannot pass in any case.
    const auto still_works = [&] { return run.recorder.has_worked_since(run.now() - auto_commit_wait / 1s); };
    const bool will_commit = run.commits_offsets() || !run.recorder.groups().empty();
    const base::Duration next_commit = will_commit ? run.limit : longest_commit_interval;
    if ((still_works() || !run.setup.instances) && run.wait_until(next_commit, is_past_record)) return {};

    if (!run.setup.instances) {
        if (!still_works()) stop_for_lack_of_command(run);
        if (will_commit) {
            run.stop(Text("The application did not commit past a failed write within --recovery-timeout. "
                          "Raise that, or give its command."));
        }
        return {};
    }

    control_application(run, AppStep::Action::restart, {});
    run.await_work();
    return {.detail = Text("The application did not commit past the record, and was restarted.")};
}

void set_links_of(RunContext& run, const std::string& az, api::LinkState state) {
    for (const auto azs = run.rows().azs; const auto& [other, row] : azs)
        if (other != az) run.send(api::SetLink{az, other, state});
}

} // namespace

void choose_targets(RunContext& run) {
    // The first broker is preferred, because an application with one bootstrap address usually has that one.
    const std::int32_t first_broker = run.rows().brokers.begin()->second.id;
    RecentTraffic traffic(run.history, 0);
    run.wait_until(2s, [&] {
        const std::set<std::int32_t> leaders = leaders_in_use(run, traffic);
        run.target_broker = leaders.empty() ? first_broker : *leaders.begin();
        return run.target_broker == first_broker;
    });
    if (!run.should_continue()) return;

    const auto define = [&](const std::string& name, const std::string& value) {
        run.variables['$' + name] = value;
        run.commands->define(name, value);
    };
    const std::vector<std::string> written = written_outputs(run), &named = run.application.output_topics;
    define("INPUT_TOPIC", run.application.input_topic);
    define("OUTPUT_TOPIC", named.empty() ? "" : (written.empty() ? named : written).front());
    define("CLIENT_ID", run.recorder.main_traffic().client_id);
    define("BROKER", std::to_string(run.target_broker));
    define("LOW_RATE", std::to_string(low_byte_rate(run)));

    std::vector<std::string> azs{run.rows().brokers.at({run.target_broker}).az};
    for (const auto& [name, row] : run.rows().azs)
        if (name != azs.front()) azs.push_back(name);
    azs.resize(3);
    for (std::size_t i = 0; i < azs.size(); ++i) define("AZ" + std::to_string(i + 1), azs[i]);
}

StepOutcome inject_fault(RunContext& run, const FaultStep& step) {
    api::FaultRow fault = step.fault;
    for (std::string* name : {&fault.az, &fault.to_az, &fault.rule.topic, &fault.rule.client}) {
        const auto variable = run.variables.find(*name);
        if (variable == run.variables.end()) continue;
        if (variable->second.empty()) return StepOutcome::skipped(Text("%1 is not set.", *name));
        *name = variable->second;
    }
    if (fault.node && fault.node->id == application_broker) fault.node->id = run.target_broker;
    if (fault.rule.broker == application_broker) fault.rule.broker = run.target_broker;

    for (const api::FaultKey key : add_fault(run, fault)) run.labelled_faults.emplace(step.id, key);
    return {};
}

StepOutcome heal_faults(RunContext& run, const HealStep& step) {
    // A rule that never triggered makes the run invalid, and the application may only be slower than usual.
    if (heals_rule(run, step)) {
        run.wait_until(std::min<base::Duration>(run.limit, 1min),
                       [&] { return run.recorder.unused_rule().empty(); });
    }

    if (step.id.empty()) {
        run.send(api::LiftAllFaults{});
        run.labelled_faults.clear();
        return {};
    }

    // They are lifted together, because a broker that lost power cannot start before the controllers.
    std::vector<api::FaultKey> keys;
    for (const auto& [id, key] : run.labelled_faults) {
        if (id != step.id || !run.rows().faults.contains(key)) continue;
        keys.push_back(key);
        run.setup.session.submit(api::LiftFault{key});
    }

    const auto is_active = [&](api::FaultKey key) { return run.rows().faults.contains(key); };
    if (!run.wait_until(run.limit, [&] { return std::ranges::none_of(keys, is_active); }) &&
        run.should_continue())
        run.stop(Text("The cluster did not respond in time."));
    return {};
}

StepOutcome await_cluster(RunContext& run, AwaitStep::Condition condition) {
    if (run.wait_until(run.limit, [&] { return is_cluster_ready(run, condition); }) || !run.should_continue())
        return {};

    if (condition == AwaitStep::Condition::in_sync)
        run.stop(Text("The replicas did not return to their ISRs."));
    else
        run.stop(Text("Timed out after %1 s.", run.limit / 1s));
    return {};
}

/// Without replication no input is committed, so the application may have nothing to write then. Therefore
/// one write is held until replication has stopped.
StepOutcome lose_unreplicated_write(RunContext& run) {
    const std::string az = run.variables["$AZ1"];
    run.await_first_commits();

    bool has_missed = false;
    {
        HeldRequests writes(run, {.trigger = api::activity::Breakpoint::Trigger::produce,
                                  .topic = run.variables["$OUTPUT_TOPIC"],
                                  .broker = run.target_broker});
        run.burst(1s);
        has_missed = !written_outputs(run).empty() && !writes.await_hit(longest_commit_interval);
        set_links_of(run, az, {.cut = true});
    }

    // This is shorter than broker.session.timeout.ms, so the broker is still the leader.
    run.wait(3s);
    const api::FaultRow crash{.kind = api::FaultKind::node_killed,
                              .node = api::local_node(run.target_broker)};
    for (const api::FaultKey key : add_fault(run, crash)) run.labelled_faults.emplace("", key);
    set_links_of(run, az, {});

    if (has_missed) {
        run.history.not_covered.push_back(
            Text("The broker that crashed had no unreplicated write of the application."));
    }
    return {};
}

/// A client usually learns the new leader from a response of the old one, and leaves in time. If a busy
/// broker stops before it has responded, the client connects to it again.
StepOutcome refuse_connections(RunContext& run) {
    using Trigger = api::activity::Breakpoint::Trigger;
    RecentTraffic traffic(run.history, 0);
    const bool reads = !traffic.totals().input.empty();

    bool has_hit = false;
    for (const std::int32_t broker : leaders_in_use(run, traffic, reads)) {
        std::vector<api::FaultKey> keys;
        {
            HeldRequests requests(run,
                                  {.trigger = reads ? Trigger::fetch : Trigger::produce, .broker = broker});
            if (!requests.await_hit(10s)) continue;

            run.wait(1s); // The other instances send their next requests.
            keys = add_fault(run, {.kind = api::FaultKind::node_stopped, .node = api::local_node(broker)});
        }
        has_hit = true;

        run.wait(1s);
        for (const api::FaultKey key : keys) lift_fault(run, key);
        await_cluster(run, AwaitStep::Condition::in_sync);
    }
    return has_hit ? StepOutcome() : StepOutcome::not_covered(Text("No leader got a request in time."));
}

StepOutcome lose_acknowledgement(RunContext& run, const Round& round) {
    return fail_next_write(run, round, {.close = api::FaultRule::Close::after_handling},
                           [&] { run.wait(500ms); });
}

/// The delay lets later writes of the same keys queue up behind the one that is refused.
StepOutcome overtake_write(RunContext& run, const Round& round) {
    if (!RecentTraffic(run.history, 0).totals().has_plain_writes)
        return StepOutcome::skipped(Text("The brokers keep the writes of an idempotent producer in order."));

    return fail_next_write(run, round, {.delay_ms = 1500, .error = kafka::ErrorCode::not_enough_replicas},
                           [&] {
                               run.burst(4s);
                               run.wait(2s);
                           });
}

StepOutcome fail_transaction(RunContext& run, const Round& round) {
    if (!run.recorder.last(Progress::transacted))
        return StepOutcome::skipped(Text("The application uses no transactions."));

    const auto error = abortable_write_error(run.history);
    if (!error) return StepOutcome::not_covered(Text("It needs the Java client or librdkafka."));

    return fail_next_write(run, round, {.error = *error}, [&] {
        run.wait(3s);
        const auto works_again = [&, start = run.now()] { return run.recorder.has_worked_since(start); };
        if (!run.setup.instances && !run.wait_until(run.limit, works_again)) stop_for_lack_of_command(run);
    });
}

StepOutcome reject_output(RunContext& run) {
    const std::vector<std::string> outputs = written_outputs(run);
    if (outputs.empty()) return StepOutcome::skipped(Text("The application writes to no topic."));

    // It may check the results of one topic and ignore those of another.
    StepOutcome outcome;
    for (const std::string& topic : outputs) outcome = reject_write(run, topic, [&] { run.burst(1s); });
    return outcome;
}

StepOutcome reject_dead_letter(RunContext& run) {
    const std::string& topic = run.application.dead_letter_topic;
    if (topic.empty()) return StepOutcome::skipped(Text("%1 is not set.", "--dead-letter-topic"));

    // With the other inputs drained, the next dead letter is that of the corrupt one.
    const bool pauses_feed = run.feeds_input() && run.feed();
    const auto write_corrupt_input = [&] {
        send_bad_record(run, BadRecordStep::Kind::corrupt);
        if (pauses_feed) run.series.feed->resume();
    };

    // The first one shows whether the application has a dead letter for such a record, or skips it.
    if (pauses_feed) run.drain_input();
    const PartitionOffsets ends = run.recorder.ends_of(topic);
    write_corrupt_input();
    if (!run.wait_until(2 * auto_commit_wait, [&] { return run.recorder.ends_of(topic) != ends; }))
        return StepOutcome::not_covered(Text("The application wrote no record to %1.", topic));

    if (pauses_feed) run.drain_input();
    return reject_write(run, topic, write_corrupt_input);
}

StepOutcome build_backlog(RunContext& run, const Round& round) {
    run.wait(2s); // The quota is a fraction of the rate in this time.
    const RecentTraffic::Totals traffic = RecentTraffic(run.history, 0).totals();
    std::set<std::string> client_ids = traffic.reader_ids;
    client_ids.insert(run.recorder.main_traffic().client_id);

    const double start = run.now(), rate = static_cast<double>(low_byte_rate(run));
    for (const std::string& id : client_ids) {
        if (id.empty()) continue;
        const api::AlterQuota quota{{{"client-id", id}},
                                    {{"producer_byte_rate", rate}, {"consumer_byte_rate", rate}}};
        if (run.require(prepare_quota_change(run.setup.session, run.setup.data_dir, quota))) run.send(quota);
    }

    const bool was_throttled = run.wait_until(30s, [&] {
        run.wait(200ms);
        return std::ranges::any_of(run.recorder.clients(), [](const auto& it) { return it.throttle_ms > 0; });
    });
    if (was_throttled) run.wait(10s);
    run.require(restore_quotas(run.setup.session, run.setup.data_dir));
    run.note(History::Intervention::Kind::quota, start);

    if (!was_throttled) {
        const Text why(
            "The application was never throttled. It needs a client.id, and no quota on its user.");
        if (!run.feeds_input()) return StepOutcome::not_covered(why);
        run.history.not_covered.push_back(why);
    }

    // Under the quota, one large batch would throttle the client for minutes, so the brokers get time to drop
    // it. Most of the surge goes to one partition, where it fills a whole poll and repeats its keys.
    run.wait(1s);
    std::vector<std::int32_t> partitions;
    for (const auto& [partition, reading] : traffic.input) partitions.push_back(partition);
    if (!partitions.empty()) run.burst(backlog_length(run), round.pick(partitions));
    run.burst(4s);
    run.wait(1s);
    return {};
}

} // namespace scenarios
