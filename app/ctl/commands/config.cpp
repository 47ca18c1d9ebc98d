// ripariumctl config ...

#include "api/commands/destructive_configs.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/commands/changes.h"
#include "app/ctl/commands/group_offsets.h"
#include "app/ctl/commands/schemas_topic_guard.h"
#include "app/ctl/output.h"
#include "app/ctl/progress_text.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"
#include "session/admin/config_admin.h"

#include <boost/json.hpp>
#include <fmt/ranges.h>
#include <iostream>

namespace ctl {

namespace json = boost::json;
using api::ConfigResource;

namespace {

constexpr std::string_view rolling_hint =
    "For a local cluster, 'ripariumctl config set --rolling KEY=VALUE' applies it with a rolling restart.";

std::string source_text(api::ConfigSource source) {
    constexpr const char* names[] = {"topic",       "group",           "logger",  "broker",
                                     "all brokers", "properties file", "default", "?"};
    return names[static_cast<std::size_t>(source)];
}

/// The config resource ("topic orders", "broker 2" or "cluster") and the remaining arguments.
struct ConfigTarget {
    ConfigResource owner;
    std::string label;
    std::vector<std::string> rest;
};

ConfigTarget parse_config_target(const Invocation& call) {
    ConfigTarget found;
    found.rest = call.arguments;

    const auto next = [&found] {
        std::string word = found.rest.empty() ? "" : found.rest.front();
        if (!found.rest.empty()) found.rest.erase(found.rest.begin());
        return word;
    };

    // Static configs always apply to the whole cluster, so --rolling needs no resource.
    const bool is_implied = call.has("--rolling") && call.arguments[0] != "cluster";
    constexpr std::string_view named_kinds[] = {"topic", "broker", "group", "broker-logger"};
    if (is_implied && std::ranges::count(named_kinds, call.arguments[0]) > 0)
        throw UsageError("--rolling applies to the whole cluster, not to one topic or broker.");
    const std::string kind = is_implied ? "cluster" : next();

    if (kind == "cluster") {
        found.owner = {ConfigResource::all_brokers, ""};
        found.label = "the cluster";
        return found;
    }

    const std::string name = next();
    found.label = kind + ' ' + name;
    if ((kind == "topic" || kind == "group") && !name.empty()) {
        found.owner = {kind == "topic" ? ConfigResource::topic : ConfigResource::group, name};
        return found;
    }

    const auto id = integer(name);
    if ((kind == "broker" || kind == "broker-logger") && id && *id >= 0 &&
        *id <= std::numeric_limits<std::int32_t>::max()) {
        found.owner = {kind == "broker" ? ConfigResource::broker : ConfigResource::broker_logger,
                       std::to_string(*id)};
        return found;
    }

    throw UsageError(
        fmt::format("{} requires a resource: topic NAME, group ID, broker ID, broker-logger ID or cluster.",
                    call.command_name));
}

/// A local cluster restarts to apply a static config, which must not happen without --rolling. Fails if
/// `command` contains one.
void check_dynamic(BlockingSession& cluster, const api::AlterConfig& command) {
    const auto configs = cluster.ask(api::DescribeConfig{command.owner});
    for (const api::ConfigEntry& entry : configs.entries) {
        if (entry.restarts && command.changes.contains(entry.name))
            throw Failure(fmt::format("Cannot update {} dynamically. {}", entry.name, rolling_hint));
    }
}

/// Kafka keeps the configs of any group ID, so that they can be set before the first consumer starts.
void warn_if_no_such_group(BlockingSession& cluster, const ConfigResource& owner) {
    if (owner.kind != ConfigResource::group) return;

    const auto group = describe_group(cluster, owner.name);
    if (!group && group.error().code == kafka::ErrorCode::group_id_not_found) {
        report_done(printable(
            fmt::format("Warning: There is no group {} yet. Its configs apply once it exists.", owner.name)));
    }
}

void alter_configs(const Invocation& call, const ConfigTarget& target, api::AlterConfig command) {
    command.validate_only = call.has("--dry-run");
    if (!command.validate_only) confirm_schemas_policy(call, command);

    // Kafka accepts any key here because plugins define their own, so only warn.
    for (const auto& [key, value] : command.changes) {
        const ConfigResource::Kind kind = command.owner.kind;
        const bool is_checked_by_kafka =
            kind == ConfigResource::broker_logger ||
            (value && (kind == ConfigResource::topic || kind == ConfigResource::group));
        if (!is_checked_by_kafka && !admin::is_setting(key))
            std::cerr << fmt::format("ripariumctl: Apache Kafka has no setting {}: is it misspelt?\n", key);
    }

    const std::string confirmation =
        command.validate_only ? "Dry run: the configs are valid, and nothing was changed."
                              : fmt::format("Updated {} of {}.",
                                            pluralize(std::ssize(command.changes), "config"), target.label);

    const bool is_rolling = call.has("--rolling");
    BlockingSession cluster(call, is_rolling ? BlockingSession::Rows::with : BlockingSession::Rows::without);
    if (!is_rolling && command.owner.kind == ConfigResource::all_brokers) check_dynamic(cluster, command);

    review_stakes(call, cluster, command);
    if (is_rolling)
        return cluster.execute_with_progress(command, "Applying the configs", restart_progress, confirmation);

    const auto done = cluster.request(command);
    if (done) {
        warn_if_no_such_group(cluster, command.owner);
        return report_done(confirmation);
    }

    if (done.error().detail.find("dynamically") == std::string::npos)
        throw kafka_failure(done.error(), target.label);
    throw Failure(fmt::format("{}. {}", done.error().detail, rolling_hint));
}

json::value json_of(const api::ConfigEntry& setting) {
    const auto or_null = [](const std::optional<std::string>& text) {
        return text ? json::value(*text) : json::value();
    };
    return {{"name", setting.name},
            {"value", or_null(setting.value)},
            {"source", source_text(setting.source)},
            {"default", or_null(setting.default_value)},
            {"read_only", setting.read_only},
            {"sensitive", setting.sensitive}};
}

void config_describe(const Invocation& call) {
    const auto owner = parse_config_target(call);

    BlockingSession cluster(call);
    auto response = cluster.ask(api::DescribeConfig{owner.owner}, owner.label);
    warn_if_no_such_group(cluster, owner.owner);

    std::vector<api::ConfigEntry>& settings = response.entries;
    const auto is_selected = [&](const api::ConfigEntry& setting) {
        if (!owner.rest.empty()) return std::ranges::count(owner.rest, setting.name) > 0;
        if (call.has("--all")) return true;
        // Like kafka-configs.sh --entity-default, list only the cluster's dynamic defaults.
        if (owner.owner.kind == ConfigResource::all_brokers)
            return setting.source == api::ConfigSource::dynamic_default_broker && !setting.restarts;
        return setting.source != api::ConfigSource::default_value;
    };

    for (const std::string& key : owner.rest) {
        if (std::ranges::find(settings, key, &api::ConfigEntry::name) == settings.end()) {
            throw Failure(fmt::format(
                "{} has no setting {}. 'config describe {} --all' lists them.", owner.label, key,
                fmt::join(call.arguments.begin(), call.arguments.end() - std::ssize(owner.rest), " ")));
        }
    }
    std::erase_if(settings, [&](const api::ConfigEntry& setting) { return !is_selected(setting); });

    if (call.wants_json()) {
        json::array all;
        for (const api::ConfigEntry& setting : settings) all.push_back(json_of(setting));
        return print_json(all);
    }
    if (settings.empty())
        return print(fmt::format("{} has no config overrides; --all lists the defaults.\n", owner.label));

    Table table{"SETTING", "VALUE", "FROM", "DEFAULT"};
    for (const api::ConfigEntry& setting : settings) {
        table.row({setting.name, setting.value.value_or("(hidden)"), source_text(setting.source),
                   setting.default_value == setting.value ? "" : setting.default_value.value_or("")});
    }
    print(table.text());
}

void config_set(const Invocation& call) {
    const auto target = parse_config_target(call);

    api::AlterConfig command{target.owner, {}};
    for (const std::string& text : target.rest) {
        const auto equals = text.find('=');
        if (equals == 0 || equals == std::string::npos) {
            throw UsageError(
                fmt::format("config set requires KEY=VALUE, e.g. retention.ms=3600000, not {}.", text));
        }
        command.changes[text.substr(0, equals)] = text.substr(equals + 1);
    }

    if (command.changes.empty())
        throw UsageError("config set requires KEY=VALUE, e.g. retention.ms=3600000.");
    alter_configs(call, target, command);
}

void config_unset(const Invocation& call) {
    const auto target = parse_config_target(call);
    api::AlterConfig command{target.owner, {}};
    for (const std::string& key : target.rest) command.changes[key] = std::nullopt;
    if (command.changes.empty()) throw UsageError("config unset requires config keys, e.g. retention.ms.");
    alter_configs(call, target, command);
}

} // namespace

Commands config_commands() {
    const Option rolling{
        "--rolling", "",
        "Allow changes to static broker configs, applied with a rolling restart (local cluster only)"};
    const Option dry_run{"--dry-run", "",
                         "Validate the configs, and count the records that retention would delete"};
    return {
        {"config describe",
         "RESOURCE...",
         "Show the configs of a topic, group, broker or the cluster",
         Target::brokers,
         config_describe,
         {{"--all", "", "Include default values"}, output_option},
         "RESOURCE is `topic NAME`, `group ID`, `broker ID`, `broker-logger ID` for the log levels of an "
         "Apache Kafka broker, or `cluster` for the cluster-wide broker defaults. "
         "Add config keys to show only those. "
         "Otherwise, the configs that differ from their defaults are shown.\n"
         "  ripariumctl config describe topic orders retention.ms"},

        {"config set",
         "[RESOURCE...] KEY=VALUE...",
         "Set configs",
         Target::brokers,
         config_set,
         {rolling, dry_run, yes_option},
         "RESOURCE is `topic NAME`, `group ID`, `broker ID`, `broker-logger ID` or `cluster`. With "
         "--rolling, it can be omitted.\n"
         "  ripariumctl config set topic orders retention.ms=3600000\n"
         "  ripariumctl config set group billing consumer.session.timeout.ms=50000\n"
         "  ripariumctl config set broker-logger 1 kafka.request.logger=DEBUG\n"
         "  ripariumctl config set --rolling auto.create.topics.enable=true"},

        {"config unset",
         "[RESOURCE...] KEY...",
         "Reset configs to their defaults",
         Target::brokers,
         config_unset,
         {rolling, dry_run, yes_option},
         "  ripariumctl config unset topic orders retention.ms"},
    };
}

} // namespace ctl
