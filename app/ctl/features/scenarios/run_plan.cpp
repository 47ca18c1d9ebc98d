#include "app/ctl/features/scenarios/run_plan.h"

#include "app/ctl/features/scenarios/step_commands.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/records/template_options.h"
#include "app/ctl/table.h"
#include "base/rng.h"
#include "features/scenarios/files/scenario_loader.h"

#include <algorithm>
#include <fmt/format.h>

namespace ctl {

namespace {

struct IntegerOption {
    const char* name;
    std::int64_t min, max;
};
constexpr IntegerOption scenario_integer_options[] = {
    {"--rate", 1, 1'000'000},
    {"--seed", 0, UINT32_MAX},
    {"--jobs", 1, 1024},
    {"--outputs-per-input", 1, 1'000'000},
    {"--instances", 1, scenarios::ApplicationSpec::max_instances}};

void check_scenario_quantities(const Invocation& call) {
    for (const auto& [name, min, max] : scenario_integer_options) {
        const auto number = call.has(name) ? integer(*call.value(name)) : min;
        if (!number || *number < min || *number > max)
            throw InvalidRun(fmt::format("{} must be a number from {} to {}.", name, min, max));
    }

    for (const char* option : {"--start-timeout", "--recovery-timeout"}) {
        if (milliseconds(call.value(option).value_or("0")).value_or(1e99) > 24 * 3600e3)
            throw InvalidRun(fmt::format("{} must be a duration of at most a day, e.g. 2min.", option));
    }
}

/// These two require that check_scenario_quantities() has succeeded.
template <class Integer>
std::optional<Integer> checked_integer(const Invocation& call, const char* option) {
    if (!call.has(option)) return std::nullopt;
    return static_cast<Integer>(*integer(*call.value(option)));
}

std::optional<base::Duration> checked_duration(const Invocation& call, const char* option) {
    if (!call.has(option)) return std::nullopt;
    return std::chrono::milliseconds(static_cast<std::int64_t>(*milliseconds(*call.value(option))));
}

std::vector<scenarios::Scenario> read_scenarios(const Invocation& call) {
    if (call.arguments[0] == "all") return scenarios::built_in_scenarios();

    const auto found = unwrap<InvalidRun>(
        scenarios::find_scenario(scenarios::FileKind::scenario, call.arguments[0], validate_step_command));
    if (!found.file.empty() && call.has("--file"))
        throw InvalidRun("A scenario file is its own cluster file. Move the content of --file into it.");
    unwrap<InvalidRun>(require_approval(call, found));
    return std::vector{found};
}

void apply_application_options(const Invocation& call, scenarios::ApplicationSpec& application) {
    const auto read = [&](const char* option, std::string& text) {
        text = call.value(option).value_or(text);
    };
    read("--input-topic", application.input_topic);
    read("--dead-letter-topic", application.dead_letter_topic);
    read("--list-inputs", application.list_inputs);
    read("--list-outputs", application.list_outputs);
    if (call.has("--output-topic")) application.output_topics = call.values("--output-topic");
    std::erase(application.output_topics, "");

    read("--id-field", application.id_field);
    read("--output-id-field", application.output_id_field);
    read("--count-field", application.count_field);
    read("--where", application.where);
    if (const auto count = checked_integer<std::int64_t>(call, "--outputs-per-input"))
        application.outputs_per_input = count;
    application.varying_outputs |= call.has("--varying-outputs");
    application.allow_no_comparison |= call.has("--allow-no-comparison");

    application.instances = checked_integer<int>(call, "--instances").value_or(application.instances);
    application.restart |= call.has("--restart");
    if (const auto seed = checked_integer<std::uint32_t>(call, "--seed")) application.seed = seed;
}

void apply_check_options(const Invocation& call, scenarios::Checks& checks) {
    if (const auto limit = checked_duration(call, "--recovery-timeout")) checks.lag = limit;
    if (call.has("--ignore-order")) checks.order = false;

    if (const auto delivery = call.value("--delivery")) {
        const auto names = enum_names(checks.delivery);
        checks.delivery =
            static_cast<scenarios::Delivery>(std::ranges::find(names, *delivery) - names.begin());
        checks.order &= checks.delivery != scenarios::Delivery::none;
    }

    for (const std::string& command : call.values("--check")) {
        const scenarios::CommandStep step{
            .kind = scenarios::CommandStep::Kind::shell, .command = command, .folder = "."};
        checks.commands.push_back({step, api::Text::verbatim(command)});
    }
}

void check_application(const scenarios::ApplicationSpec& application) {
    const std::vector<std::string> topics = topics_of_application(application);
    for (const std::string& topic : topics) {
        if (std::ranges::count(topics, topic) > 1) {
            throw InvalidRun(fmt::format(
                "The input, output and dead-letter topics must differ, but {} is named twice.", topic));
        }
    }

    for (const auto& [option, field] : {std::pair("--id-field", application.id_field),
                                        std::pair("--output-id-field", application.output_id_field),
                                        std::pair("--count-field", application.count_field)}) {
        if (!field.empty() && !serde::JsonPath::parse(field))
            throw InvalidRun(fmt::format("{} must be key or a JSON path, e.g. '$.order_id'.", option));
    }
    if (application.id_field.empty()) throw InvalidRun("--id-field must not be empty.");
    if (application.varying_outputs && application.outputs_per_input)
        throw InvalidRun("Use either --outputs-per-input or --varying-outputs.");

    if (!application.where.empty() && !application.list_inputs.empty())
        throw InvalidRun("--where cannot filter --list-inputs. Filter in that command instead.");
    if (const auto filter = serde::Filter::parse(application.where); !application.where.empty()) {
        if (const auto* problem = std::get_if<serde::FilterProblem>(&filter))
            throw InvalidRun("--where: " + serde::phrase(*problem) + '.');
    }
}

/// An option that silently had no effect would make a pass mean less than the user thinks.
void check_option_effects(const Invocation& call, const RunPlan& plan) {
    const scenarios::ApplicationSpec& application = plan.application();
    const std::string delivery = call.value("--delivery").value_or("none");
    const bool compares = application.has_inputs() && application.has_outputs();
    const bool can_check_delivery =
        delivery == "none" || compares || (delivery != "at-least-once" && application.has_outputs());

    struct Requirement {
        std::vector<const char*> options;
        bool is_met;
        const char* what;
    };
    constexpr const char* both_sides = "--input-topic and --output-topic, or a listing command for either";
    const Requirement requirements[] = {
        {{"--delivery"}, can_check_delivery, both_sides},
        {{"--count-field", "--dead-letter-topic"}, compares, both_sides},
        {{"--varying-outputs"},
         delivery != "exactly-once" || application.list_outputs.empty() || !application.output_topics.empty(),
         "another --delivery with --list-outputs, where a further row looks like a duplicate. "
         "Or remove it, and list only the first row of each input"},
        {{"--list-inputs", "--output-id-field", "--outputs-per-input", "--varying-outputs"},
         application.has_outputs(),
         "--output-topic or --list-outputs"},
        {{"--template", "--rate", "--value-subject"},
         plan.input.has_value(),
         "--input-topic, and a scenario without its own load"},
        {{"--instances", "--restart"}, !plan.command.empty(), "the application's command after --"},
        {{"--jobs"}, plan.jobs == 1 || !call.has("--data-dir"), "temporary clusters. Remove --data-dir"}};

    for (const auto& [options, is_met, what] : requirements) {
        for (const char* option : options) {
            if (!is_met && call.has(option)) throw InvalidRun(fmt::format("{} needs {}.", option, what));
        }
    }
}

void plan_scenario_input(const Invocation& call, RunPlan& plan) {
    if (plan.scenario_list.front().load) return;

    plan.is_demonstration = plan.command.empty() && !call.has("--data-dir");
    if (plan.is_demonstration && plan.application().input_topic.empty())
        for (scenarios::Scenario& scenario : plan.scenario_list) scenario.application.input_topic = "orders";
    if (plan.application().input_topic.empty()) return;

    plan.input = api::ProducerPlan{.topic = plan.application().input_topic,
                                   .rate = checked_integer<std::int64_t>(call, "--rate").value_or(100),
                                   .value_subject = call.value("--value-subject").value_or(""),
                                   .template_name = call.value("--template").value_or("")};
}

} // namespace

std::vector<std::string> topics_of_application(const scenarios::ApplicationSpec& application) {
    std::vector<std::string> topics{application.input_topic, application.dead_letter_topic};
    topics.insert(topics.end(), application.output_topics.begin(), application.output_topics.end());
    std::erase(topics, "");
    return topics;
}

RunPlan read_run_plan(const Invocation& call) {
    check_scenario_quantities(call);

    RunPlan plan;
    plan.scenario_list = read_scenarios(call);
    plan.command.assign(call.arguments.begin() + 1, call.arguments.end());
    for (scenarios::Scenario& scenario : plan.scenario_list) {
        apply_application_options(call, scenario.application);
        apply_check_options(call, scenario.checks);
        if (call.has("--no-load")) scenario.load.emplace();
    }
    plan_scenario_input(call, plan);

    const auto random_seed = static_cast<std::uint32_t>(base::Rng::from_system().below(1'000'000));
    plan.seed = plan.application().seed.value_or(random_seed);
    plan.jobs = std::min(checked_integer<int>(call, "--jobs").value_or(1),
                         static_cast<int>(plan.scenario_list.size()));
    plan.start_timeout = checked_duration(call, "--start-timeout").value_or(plan.start_timeout);
    plan.recovery_timeout = checked_duration(call, "--recovery-timeout").value_or(plan.recovery_timeout);

    check_application(plan.application());
    check_option_effects(call, plan);
    return plan;
}

std::vector<Option> scenario_run_options() {
    std::vector<Option> options{
        {"--input-topic", "TOPIC", "Produce the load to this topic, which the application reads"},
        {"--output-topic", "TOPIC", "Look for each input in this topic, which the application writes", true},
        {"--dead-letter-topic", "TOPIC", "Count an input as handled if it appears in this topic"},
        {"--list-inputs", "TEXT",
         "Get the IDs that a service accepted from this shell command, one in each line"},
        {"--list-outputs", "TEXT",
         "Get the IDs that a database holds from this shell command, one in each line"},
        {"--id-field", "FIELD",
         "Identify a record in both topics by this JSON path, or by its key with `key` (default: "
         "$.order_id)"},
        {"--where", "EXPRESSION", "Expect an output only for the inputs that match this filter"},
        {"--delivery", "none|at-least-once|idempotent|exactly-once",
         "Check this guarantee instead of the scenario's"},
        {"--ignore-order", "", "Let the records of a key change places or partitions"},
        {"--rate", "N", "Produce N input records per second (default: 100)"},
        {"--instances", "N", "Run N instances of COMMAND, numbered in RIPARIUM_INSTANCE (default: 1)"},
        {"--restart", "", "Restart an instance that exits, as an orchestrator would"},
        {"--output-id-field", "FIELD", "Identify an output by this field instead of --id-field"},
        {"--count-field", "FIELD", "Expect the number of each key's inputs in this field of its last output"},
        {"--outputs-per-input", "N", "Expect exactly N outputs for each input"},
        {"--varying-outputs", "", "Accept any number of outputs for an input, but at least one"},
        {"--check", "TEXT", "Also require that this shell command succeeds at the end", true},
        {"--allow-no-comparison", "", "Let a run pass although it compared no records"},
        template_option,
        {"--value-subject", "NAME",
         "Produce random records of this subject's schema instead of sample orders"},
        {"--no-load", "", "Start no load generators, because you produce the input yourself"},
        {"--seed", "N", "Repeat the schedule of faults of an earlier run (default: random)"},
        {"--jobs", "N",
         "Run the scenarios of `all` on N clusters at once, numbered in RIPARIUM_JOB (default: 1)"},
        {"--wait-for-token-expiry", "",
         "Wait the 15 minutes until an IAM token expires, instead of changing the application's clock"},
        {"--start-timeout", "TIME", "Wait this long for the application's first record (default: 1min)"},
        {"--recovery-timeout", "TIME",
         "Wait this long for the application to work again, and to finish its pending inputs (default: "
         "2min)"},
        {"--report", "DIR",
         "Write report.html, junit.xml, timeline.txt and application.log here (default: scenario-report)"},
        {"--data-dir", "DIR", "Use this running local cluster instead of a temporary one"},
        {"--allow-changes", "",
         "With --data-dir, allow writing to a topic that has records, adding partitions and deleting "
         "all records of the input topic"},
        {"--yes", "",
         "Run the commands of a scenario file without a stored approval, and write the input without asking"},
        line_output_option};

    for (const Commands run = run_commands(); Option option : run[0].options) {
        if (option.name == "--snapshot" || option.name == "--master-key") continue;
        if (option.name == "--timings") option.summary = "Use short timeouts, or Apache Kafka's (default)";
        options.push_back(option);
    }

    return options;
}

} // namespace ctl
