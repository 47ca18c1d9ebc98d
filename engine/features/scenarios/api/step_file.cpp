#include "features/scenarios/api/step_file.h"

#include "base/quantity.h"
#include "features/scenarios/api/file_keys.h"
#include "kafka/capture/rules.h"
#include "kafka/wire/api_table.h"
#include "serde/time_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace scenarios {

using serde::DocumentField;
using serde::DocumentNode;

namespace {

struct MillisecondsFormat {
    static std::int64_t read(const DocumentField& field) {
        const auto ms =
            field.is(DocumentNode::Kind::string) ? base::parse_duration_ms(field.text()) : std::nullopt;
        if (ms && *ms <= 24 * 3600e3) return std::llround(*ms);

        field.fail("a duration of at most a day is expected here, such as 30s.");
        return 0;
    }
    static DocumentNode write(std::int64_t ms) {
        if (ms < 1000) return StringFormat::write(fmt::format("{}ms", ms));
        return StringFormat::write(fmt::format("{}s", static_cast<double>(ms) / 1000));
    }
};

struct DurationFormat {
    static base::Duration read(const DocumentField& field) { return read_duration(field); }
    static DocumentNode write(base::Duration time) {
        return MillisecondsFormat::write(time / std::chrono::milliseconds(1));
    }
};

struct StepNameFormat {
    static Text read(const DocumentField& field) { return read_text(field); }
    static DocumentNode write(const Text& text) { return StringFormat::write(text.english()); }
};

struct FractionFormat {
    static double read(const DocumentField& field) {
        const double fraction = field.positive_number();
        if (fraction > 1) field.fail("a fraction of at most 1 is expected here, such as 0.05.");
        return fraction;
    }
    static DocumentNode write(double fraction) {
        return file_node(DocumentNode::Kind::number, fmt::to_string(fraction));
    }
};

struct NodeIdFormat {
    static std::int64_t read(const DocumentField& field) {
        return field && field.node().text == "$BROKER" ? application_broker : field.integer(1, INT32_MAX);
    }
    static DocumentNode write(std::int32_t id) {
        return id == application_broker ? StringFormat::write("$BROKER") : IntegerFormat::write(id);
    }
};

struct ApiKeyFormat {
    static std::int16_t read(const DocumentField& field) {
        const auto key = capture::find_api_key(field.text());
        if (!key) field.fail("the name of a Kafka API is expected here, such as Produce.");
        return key.value_or(0);
    }
    static DocumentNode write(std::int16_t key) { return StringFormat::write(wire::api_name(key)); }
};

struct ErrorCodeFormat {
    static kafka::ErrorCode read(const DocumentField& field) {
        const auto code = capture::find_error_code(field.text());
        if (!code) field.fail("the name of a Kafka error is expected here, such as NOT_ENOUGH_REPLICAS.");
        return code.value_or(kafka::ErrorCode::none);
    }
    static DocumentNode write(kafka::ErrorCode code) { return StringFormat::write(kafka::name(code)); }
};

struct HealTargetFormat {
    static std::string read(const DocumentField& field) { return field.text() == "all" ? "" : field.text(); }
    static DocumentNode write(const std::string& id) { return StringFormat::write(id.empty() ? "all" : id); }
};

void list_rule_effect(FileKeys& keys, api::FaultRule& rule) {
    using enum api::FaultRule::Close;
    bool closes = rule.close == before_handling, drops_response = rule.close == after_handling;

    keys.optional("delay", rule.delay_ms, MillisecondsFormat());
    keys.optional("error", rule.error, ErrorCodeFormat());
    keys.optional("close", closes, BooleanFormat());
    keys.optional("drop_response", drops_response, BooleanFormat());

    if (closes) rule.close = before_handling;
    if (drops_response) rule.close = after_handling;
    if (closes + drops_response + (rule.error != kafka::ErrorCode::none) > 1)
        keys.fail("a rule has only one of the keys error, close and drop_response.");
}

void list_rule_keys(FileKeys& keys, api::FaultRule& rule) {
    keys.required("api", rule.api, ApiKeyFormat());
    keys.optional("topic", rule.topic, StringFormat());
    keys.optional("client_id", rule.client, StringFormat());
    keys.optional("broker", rule.broker, NodeIdFormat());
    list_rule_effect(keys, rule);

    using enum api::FaultRule::When;
    int triggers = 0;
    for (const auto& [key, when] :
         {std::pair("every", every), std::pair("nth", nth), std::pair("percent", percent)}) {
        if (!keys.uses(key, rule.when == when)) continue;
        keys.required(key, rule.amount, IntegerFormat{1, when == percent ? 100 : INT32_MAX});
        rule.when = when;
        ++triggers;
    }
    if (triggers > 1) keys.fail("a rule has only one of the keys every, nth and percent.");
}

void list_link_keys(FileKeys& keys, api::FaultRow& fault) {
    // An empty name is api::outside.
    keys.required("az", fault.az, StringFormat{.may_be_empty = true});
    keys.required("to_az", fault.to_az, StringFormat{.may_be_empty = true});

    keys.optional("cut", fault.link.cut, BooleanFormat());
    keys.optional("latency", fault.link.latency_ms, MillisecondsFormat());
    keys.optional("loss", fault.link.loss, FractionFormat());
    keys.optional("bandwidth", fault.link.bandwidth, IntegerFormat{1, INT64_MAX});
    if (fault.link.ok()) keys.fail("a link needs one of the keys cut, latency, loss and bandwidth.");
}

void list_node_key(FileKeys& keys, api::FaultRow& fault) {
    std::int32_t id = fault.node.value_or(api::NodeRef()).id;
    keys.required("node", id, NodeIdFormat());
    fault.node = api::local_node(id);
}

void list_step_keys(FileKeys& keys, FaultStep& step) {
    const EnumFormat kinds{{"node-killed", "node-stopped", "node-frozen", "az-cut", "link", "disk-slow",
                            "disk-full", "power-lost", "rule", "remote-store-slow",
                            "remote-store-unavailable", "volume-lost"}};
    api::FaultRow& fault = step.fault;
    keys.required("fault", fault.kind, kinds);
    keys.optional("id", step.id, StringFormat());

    using enum api::FaultKind;
    switch (fault.kind) {
    case node_killed:
    case node_stopped:
    case node_frozen:
    case volume_lost:
    case disk_full:
        return list_node_key(keys, fault);
    case disk_slow:
        list_node_key(keys, fault);
        [[fallthrough]];
    case remote_store_slow:
        return keys.required("delay", fault.disk_delay_ms, MillisecondsFormat());
    case az_cut:
        return keys.required("az", fault.az, StringFormat());
    case power_lost:
        return keys.optional("az", fault.az, StringFormat());
    case link:
        return list_link_keys(keys, fault);
    case rule:
        return list_rule_keys(keys, fault.rule);
    case remote_store_unavailable:
        return;
    }
}

void list_step_keys(FileKeys& keys, WaitStep& step) {
    keys.required("wait", step.time, DurationFormat());
}

void list_step_keys(FileKeys& keys, HealStep& step) {
    keys.required("heal", step.id, HealTargetFormat());
}

void list_step_keys(FileKeys& keys, RollingRestartStep& step) {
    keys.required("rolling_restart", step.hold, DurationFormat());
}

void list_step_keys(FileKeys& keys, AwaitStep& step) {
    keys.required("await", step.condition, EnumFormat::of(step.condition));
}

void list_step_keys(FileKeys& keys, AppStep& step) {
    keys.required("app", step.action, EnumFormat::of(step.action));
}

void list_step_keys(FileKeys& keys, CrashStep& step) {
    keys.required("crash", step.moment, EnumFormat::of(step.moment));
}

void list_step_keys(FileKeys& keys, ProvokeStep& step) {
    keys.required("provoke", step.incident, EnumFormat::of(step.incident));
}

void list_step_keys(FileKeys& keys, BadRecordStep& step) {
    keys.required("bad_record", step.kind, EnumFormat::of(step.kind));
}

void list_step_keys(FileKeys& keys, CommandStep& step) {
    constexpr std::array kinds{"run", "shell", "background"};
    keys.required(kinds.at(static_cast<std::size_t>(step.kind)), step.command, StringFormat());
    if (step.kind != CommandStep::Kind::background)
        keys.optional("input", step.input, StringFormat{.may_be_empty = true});
}

void list_all_step_keys(FileKeys& keys, Step& step) {
    keys.optional("name", step.name, StepNameFormat());
    std::visit([&](auto& action) { list_step_keys(keys, action); }, step.action);
    keys.if_set("timeout", step.timeout, DurationFormat());
    keys.optional("times", step.times, IntegerFormat{1, 100}, 1);
}

/// An empty action of the kind that the step's keys select.
StepAction select_step_action(const DocumentField& field) {
    static const std::pair<std::string_view, StepAction> kinds[] = {
        {"wait", WaitStep()},
        {"fault", FaultStep()},
        {"heal", HealStep()},
        {"rolling_restart", RollingRestartStep()},
        {"await", AwaitStep()},
        {"app", AppStep()},
        {"crash", CrashStep()},
        {"provoke", ProvokeStep()},
        {"bad_record", BadRecordStep()},
        {"run", CommandStep{CommandStep::Kind::run}},
        {"shell", CommandStep{CommandStep::Kind::shell}},
        {"background", CommandStep{CommandStep::Kind::background}},
    };

    DocumentField::Words keys;
    std::vector<const StepAction*> selected;
    for (const auto& [key, action] : kinds) {
        keys.push_back(key);
        if (field[key]) selected.push_back(&action);
    }

    if (selected.size() == 1) return *selected[0];
    field.fail(fmt::format("a step has exactly one of the keys {}.", fmt::join(keys, ", ")));
    return {};
}

void read_step_condition(const DocumentField& field, CommandStep& step) {
    if (const auto error = field["fails"]) step.condition.error = error.text();
    if (const auto shown = field["show"]) step.shown = read_json_path(shown);

    if (const auto until = field["until"]) {
        step.condition.repeats = true;
        if (until.text() != "success") step.condition.filter = read_filter(until);
    }

    if (const auto each = field["in"]) {
        step.condition.each = read_json_path(each);
        if (!step.condition.filter) each.fail("this key needs a filter expression in until.");
    }
    if (field["fails"] && step.condition.filter)
        field["fails"].fail("a failed command has no output to filter.");
}

std::string default_step_name(const DocumentField& field, const StepAction& action) {
    const auto* command = std::get_if<CommandStep>(&action);
    if (!command) return action_text(action);
    return field["until"] ? command->command + " until " + field["until"].text() : command->command;
}

} // namespace

Text read_text(const DocumentField& field) {
    return Text::from_file(field.text());
}

base::Duration read_duration(const DocumentField& field) {
    return std::chrono::milliseconds(MillisecondsFormat::read(field));
}

serde::JsonPath read_json_path(const DocumentField& field) {
    const auto path = serde::JsonPath::parse(field.text());
    if (!path) field.fail("a JSON path is expected here, such as $.brokers[*].");
    return path.value_or(serde::JsonPath());
}

std::optional<serde::Filter> read_filter(const DocumentField& field) {
    auto parsed = serde::Filter::parse(field.text());
    if (auto* filter = std::get_if<serde::Filter>(&parsed)) return std::move(*filter);
    field.fail(serde::phrase(std::get<serde::FilterProblem>(parsed)) + '.');
    return std::nullopt;
}

std::vector<std::string> read_command_words(const DocumentField& field) {
    std::vector<std::string> words;
    char quote = 0;
    bool in_word = false;

    for (const char c : field.text()) {
        const bool is_space = quote == 0 && (c == ' ' || c == '\t' || c == '\n');
        if (!std::exchange(in_word, !is_space) && !is_space) words.emplace_back();
        if (quote == 0 ? c == '"' || c == '\'' : c == quote)
            quote = quote == 0 ? c : '\0';
        else if (!is_space)
            words.back() += c;
    }

    if (quote != 0) field.fail("a quote is not closed.");

    if (!words.empty() && words[0] == "ripariumctl") words.erase(words.begin());
    return words;
}

Step read_step(const DocumentField& field, const DocumentField::Words& other_keys) {
    Step step{select_step_action(field)};
    FileKeys keys(field);
    list_all_step_keys(keys, step);

    DocumentField::Words more_keys = other_keys;
    auto* command = std::get_if<CommandStep>(&step.action);
    if (command && command->kind != CommandStep::Kind::background) {
        if (field["run"]) command->words = read_command_words(field["run"]);
        if (step.timeout) command->timeout = *step.timeout;
        read_step_condition(field, *command);
        more_keys.insert(more_keys.end(), {"until", "in", "fails", "show"});
    }
    keys.expect_no_more(more_keys);

    if (step.name.empty()) step.name = Text::verbatim(default_step_name(field, step.action));
    return step;
}

Step read_check_command(const DocumentField& field, const DocumentField::Words& other_keys) {
    if (!field["run"] && !field["shell"]) field.fail("a command is expected here, with run or shell.");
    if (const auto times = field["times"]) times.fail("only a step can be repeated. Use until instead.");
    return read_step(field, other_keys);
}

DocumentNode write_step(Step step) {
    DocumentNode map = file_node(DocumentNode::Kind::map);
    FileKeys keys(map);
    list_all_step_keys(keys, step);
    return map;
}

std::string action_text(const StepAction& action) {
    const DocumentNode map = write_step({action});

    std::vector<std::string> members;
    for (const DocumentNode& member : map.children) members.push_back(member.key + ": " + member.text);
    return fmt::to_string(fmt::join(members, ", "));
}

} // namespace scenarios
