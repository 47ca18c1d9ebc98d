// ripariumctl workload ...: the producers and consumers that run in a local cluster's process.

#include "analysis/json_names.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/records/template_options.h"
#include "app/ctl/table.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/format.h>

namespace ctl {

namespace {

// These are in the order of api::Delivery and api::Compression.
constexpr Option generator_delivery{"--delivery", "plain|idempotent|transactional",
                                    "Delivery guarantee (default: idempotent, or plain with --acks 0 or 1)"};
constexpr Option generator_compression{"--compression", "none|gzip|snappy|lz4|zstd",
                                       "Compression codec (default: none)"};

template <class Enum>
Enum chosen_enumerator(const Invocation& call, const Option& option, Enum default_value) {
    const auto names = alternatives(option.value);
    const auto found = std::ranges::find(names, call.value(option.name).value_or(""));
    return found == names.end() ? default_value : static_cast<Enum>(found - names.begin());
}

void start_generators(const Invocation& call, const char* default_name, api::LoadGeneratorPlan plan) {
    const auto count = positive_int_option(call, "--count", 1);
    BlockingSession(call).execute(
        api::StartLoadGenerators{call.value("--name").value_or(default_name), std::move(plan), count},
        fmt::format("Started {}.", pluralize(count, default_name)));
}

void generator_produce(const Invocation& call) {
    const auto count = [&](std::string_view option, std::int64_t otherwise) {
        const std::int64_t value = call.has(option) ? integer(*call.value(option)).value_or(-1) : otherwise;
        return value < 0 || value > INT32_MAX ? -1 : static_cast<std::int32_t>(value);
    };

    api::ProducerPlan plan{.topic = call.arguments[0]};
    plan.rate = count("--rate", plan.rate);
    plan.size = count("--size", plan.size);
    plan.keys = count("--keys", plan.keys);
    if (plan.rate < 0 || plan.size < 0 || plan.keys < 0)
        throw UsageError("--rate, --size and --keys must be non-negative integers.");

    plan.acks = static_cast<std::int16_t>(integer(call.value("--acks").value_or("all")).value_or(-1));
    plan.delivery =
        chosen_enumerator(call, generator_delivery, plan.acks < 0 ? plan.delivery : api::Delivery::plain);
    if (plan.acks >= 0 && plan.delivery != api::Delivery::plain)
        throw UsageError("Idempotent and transactional delivery require --acks all.");

    plan.compression = chosen_enumerator(call, generator_compression, plan.compression);
    plan.template_name = call.value("--template").value_or("");
    plan.value_subject = call.value("--value-subject").value_or("");

    plan.timeout_ms = duration_ms_option(call, "--timeout", 1000, 3'600'000, plan.timeout_ms);
    start_generators(call, "producer", plan);
}

void generator_consume(const Invocation& call) {
    api::ConsumerPlan plan{call.value("--group").value_or("riparium-readers"), call.arguments};
    plan.assignor = call.value("--assignor").value_or(plan.assignor);
    plan.from_beginning = call.value("--offset-reset") != "latest";
    plan.delay_ms = duration_ms_option(call, "--delay", 0, 60'000, plan.delay_ms);
    plan.session_ms = duration_ms_option(call, "--session-timeout", 1000, 1'800'000, plan.session_ms);
    start_generators(call, "consumer", plan);
}

boost::json::object generator_plan_json(const api::ProducerPlan& plan) {
    const auto name = [](const Option& option, auto value) {
        return std::string(alternatives(option.value).at(static_cast<std::size_t>(value)));
    };
    return {{"topic", plan.topic},
            {"rate", plan.rate},
            {"size", plan.size},
            {"keys", plan.keys},
            {"acks", plan.delivery == api::Delivery::plain ? plan.acks : -1},
            {"compression", name(generator_compression, plan.compression)},
            {"delivery", name(generator_delivery, plan.delivery)},
            {"timeout_ms", plan.timeout_ms},
            {"template", plan.template_name},
            {"value_subject", plan.value_subject}};
}

boost::json::object generator_plan_json(const api::ConsumerPlan& plan) {
    return {{"group", plan.group},           {"topics", boost::json::value_from(plan.topics)},
            {"assignor", plan.assignor},     {"delay_ms", plan.delay_ms},
            {"session_ms", plan.session_ms}, {"from_beginning", plan.from_beginning}};
}

const char* generator_kind(const api::LoadGeneratorRow& row) {
    return std::holds_alternative<api::ProducerPlan>(row.plan) ? "producer" : "consumer";
}

boost::json::object generator_json(const api::LoadGeneratorRow& row) {
    boost::json::array errors;
    for (const api::LoadGeneratorError& it : row.errors) {
        errors.push_back(
            {{"message", it.what}, {"detail", it.detail}, {"count", it.count}, {"last_ms", it.last_ms}});
    }

    const auto or_null = [](auto us) { return us ? boost::json::value(*us) : boost::json::value(); };
    return {{"name", row.name},
            {"kind", generator_kind(row)},
            {"state", api::json_name(row.state)},
            {"plan", std::visit([](const auto& plan) { return generator_plan_json(plan); }, row.plan)},
            {"rate", row.rate},
            {"sent", row.sent},
            {"acknowledged", row.acknowledged},
            {"failed", row.failed},
            {"read", row.read},
            {"read_again", row.read_again},
            {"written_twice", row.written_twice},
            {"missing", row.missing},
            {"partitions", row.partitions.size()},
            {"p50_us", or_null(row.p50_us)},
            {"p99_us", or_null(row.p99_us)},
            {"errors", errors}};
}

void generator_list(const Invocation& call) {
    BlockingSession cluster(call, BlockingSession::Rows::with);

    boost::json::array all;
    Table table{"NAME", "KIND", "STATE", "RECORDS", "FAILED", "DUPLICATES", "MISSING", "LAST ERROR"};
    for (const auto& [key, row] : cluster.rows().load_generators) {
        all.push_back(generator_json(row));
        table.row({row.name, generator_kind(row), api::json_name(row.state),
                   std::to_string(row.acknowledged + row.read), std::to_string(row.failed),
                   std::to_string(row.read_again + row.written_twice), std::to_string(row.missing),
                   row.errors.empty() ? "" : row.errors.front().what});
    }

    print_result(call, all,
                 all.empty()
                     ? "There are no load generators. Start one with 'ripariumctl workload produce'.\n"
                     : table.text());
}

template <api::LoadGeneratorAction Action>
void control_generator(const Invocation& call) {
    using enum api::LoadGeneratorAction;
    constexpr std::array verbs{"Paused", "Resumed", "Stopped", "Killed", "Started", "Removed", "Changed"};

    const std::string& name = call.arguments[0];
    if (Action == set_delay && !call.has("--delay")) throw UsageError("workload set requires --delay TIME.");
    const std::int32_t delay_ms = Action == set_delay ? duration_ms_option(call, "--delay", 0, 60'000, 0) : 0;
    BlockingSession cluster(call, BlockingSession::Rows::with);

    const auto& rows = cluster.rows().load_generators;
    const auto found = std::ranges::find(rows, name, [](const auto& entry) { return entry.second.name; });
    if (found == rows.end()) {
        throw Failure(
            fmt::format("There is no load generator {}. 'ripariumctl workload list' lists them.", name));
    }

    const api::LoadGeneratorKey key = found->first;
    cluster.ask(api::ControlLoadGenerator{key.id, Action, delay_ms});

    // Wait for the end, so that the counters are final and `start` or `remove` can follow.
    while ((Action == stop || Action == kill) && rows.contains(key) && !api::has_ended(rows.at(key).state))
        if (cluster.take_events(true).empty()) break;

    report_done(fmt::format("{} load generator {}.", verbs[static_cast<std::size_t>(Action)], name));
}

} // namespace

Commands load_generator_commands() {
    constexpr Option name{"--name", "NAME",
                          "Name and client ID; a number is appended if it is taken or --count is above 1"};
    constexpr Option count{"--count", "N", "Number of load generators (default: 1)"};

    return {
        {"workload produce",
         "TOPIC",
         "Start a producer in the cluster's process",
         Target::local_cluster,
         generator_produce,
         {name,
          count,
          {"--rate", "N", "Records per second, or 0 for unlimited (default: 100)"},
          {"--size", "N", "Record size in bytes (default: no padding)"},
          {"--keys", "N", "Distinct keys of sample orders, or 0 for no keys (default: 1000)"},
          {"--acks", "all|1|0", "Required acknowledgements (default: all)"},
          generator_delivery,
          generator_compression,
          {"--timeout", "TIME", "delivery.timeout.ms (default: 2min)"},
          template_option,
          {"--value-subject", "NAME",
           "Produce random records of this subject's latest schema instead of sample orders"}},
         "It runs until you stop it or the cluster. The default name is producer.\n"
         "  ripariumctl workload produce orders --rate 500 --acks 1"},

        {"workload consume",
         "TOPIC...",
         "Start a consumer in the cluster's process",
         Target::local_cluster,
         generator_consume,
         {name,
          count,
          {"--group", "GROUP", "Consumer group ID (default: riparium-readers)"},
          {"--assignor", "range|roundrobin|cooperative-sticky", "Partition assignor (default: range)"},
          {"--delay", "TIME", "Processing time per record (default: 0)"},
          {"--session-timeout", "TIME", "session.timeout.ms (default: 45s)"},
          {"--offset-reset", "earliest|latest", "auto.offset.reset (default: earliest)"}},
         "It runs until you stop it or the cluster. The default name is consumer.\n"
         "  ripariumctl workload consume orders --group billing --count 3"},
    };
}

Commands load_generator_control_commands() {
    using enum api::LoadGeneratorAction;

    return {
        {"workload list",
         "",
         "List load generators and their counters",
         Target::local_cluster,
         generator_list,
         {output_option},
         "  ripariumctl workload ls -o json"},

        {"workload pause",
         "NAME",
         "Pause a load generator, which stays connected",
         Target::local_cluster,
         control_generator<pause>,
         {},
         "  ripariumctl workload pause consumer"},

        {"workload set",
         "NAME",
         "Slow a running consumer down, or speed it up",
         Target::local_cluster,
         control_generator<set_delay>,
         {{"--delay", "TIME", "Processing time per record"}},
         "  ripariumctl workload set consumer --delay 50ms"},

        {"workload resume",
         "NAME",
         "Resume a paused load generator",
         Target::local_cluster,
         control_generator<resume>,
         {},
         "  ripariumctl workload resume consumer"},

        {"workload stop",
         "NAME",
         "Stop a load generator cleanly",
         Target::local_cluster,
         control_generator<stop>,
         {},
         "Waits until it has flushed its records, or has committed and left its group.\n"
         "  ripariumctl workload stop producer"},

        {"workload kill",
         "NAME",
         "End a load generator without a flush or commit",
         Target::local_cluster,
         control_generator<kill>,
         {},
         "  ripariumctl workload kill consumer"},

        {"workload start",
         "NAME",
         "Start an ended load generator again",
         Target::local_cluster,
         control_generator<start>,
         {},
         "  ripariumctl workload start consumer"},

        {"workload delete",
         "NAME",
         "Remove an ended load generator",
         Target::local_cluster,
         control_generator<forget>,
         {},
         "  ripariumctl workload rm consumer"},
    };
}

} // namespace ctl
