#include "session/admin/changes/change_values.h"

#include "api/acl_text.h"
#include "api/change_text.h"
#include "api/commands/fault_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/resource_commands.h"
#include "api/commands/topic_commands.h"
#include "api/commands/transaction_commands.h"
#include "base/secrets/secrets.h"
#include "base/text.h"
#include "kafka/metadata/configs/config_definition.h"
#include "kafka/metadata/configs/tiered_configs.h"

#include <algorithm>
#include <boost/core/demangle.hpp>
#include <charconv>
#include <fmt/ranges.h>
#include <set>

namespace admin {
namespace {

std::string action_of(const api::Command& command) {
    const std::string type = boost::core::demangle(command.type().name());
    const std::string name = type.substr(type.rfind(':') + 1);

    const bool deletes = name == "ControlConnector" && command.impact().effect == api::Effect::destroys;
    return deletes ? "DeleteConnector" : name;
}

std::string changed_partition_key(const std::string& topic, std::int32_t partition) {
    return fmt::format("{}-{}", topic, partition);
}

template <class Number>
std::optional<Number> recorded_number(std::string_view text) {
    Number number{};
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
    return error == std::errc() && end == text.end() ? std::optional(number) : std::nullopt;
}

// ---- the values of each command

void add_values(api::Change& change, const api::AlterConfig& command, const api::ResponseBody& old_values) {
    constexpr const char* labels[] = {"topic ", "broker ", "all brokers", "group ", "loggers of broker "};
    change.subjects = {labels[command.owner.kind] + command.owner.name};
    change.config_owner = command.owner;

    // A value of the static configuration cannot be restored by a dynamic one.
    const auto* configs = old_values.get_if<api::ConfigResponse>();
    change.has_old_values = configs && !command.at_start;

    for (const auto& [key, wanted] : command.changes) {
        api::ChangedValue& value = change.values.emplace_back(key, std::nullopt, wanted);

        const api::ConfigEntry* entry = nullptr;
        if (configs) {
            const auto found = std::ranges::find(configs->entries, key, &api::ConfigEntry::name);
            if (found != configs->entries.end()) entry = &*found;
        }
        if (entry && entry->source == api::override_source(command.owner.kind))
            value.before = entry->value.value_or("");

        value.is_secret = (entry && entry->sensitive) ||
                          is_secret_config(command.owner, key, wanted.value_or("")) ||
                          is_secret_config(command.owner, key, value.before.value_or(""));
        if (value.is_secret && value.before) value.before = base::secret_mask;
        if (value.is_secret && value.after) value.after = base::secret_mask;
    }
}

void add_values(api::Change& change, const api::AlterQuota& command, const api::ResponseBody& old_values) {
    std::vector<std::string> parts;
    for (const auto& [type, name] : command.owner) parts.push_back(type + ' ' + name.value_or("<default>"));
    change.subjects = {fmt::to_string(fmt::join(parts, ", "))};
    change.quota_owner = command.owner;

    std::map<std::string, double> limits;
    if (const auto* quotas = old_values.get_if<api::QuotasResponse>()) {
        change.has_old_values = true;
        const auto found = std::ranges::find(quotas->quotas, command.owner, &api::Quota::owner);
        if (found != quotas->quotas.end()) limits = found->limits;
    }

    for (const auto& [key, wanted] : command.changes) {
        api::ChangedValue& value = change.values.emplace_back(key);
        if (limits.contains(key)) value.before = fmt::to_string(limits.at(key));
        if (wanted) value.after = fmt::to_string(*wanted);
    }
}

void add_acl_values(api::Change& change, const std::vector<api::Acl>& acls, bool adds,
                    const api::ResponseBody& old_values) {
    const auto* existing = old_values.get_if<api::AclsResponse>();
    change.has_old_values = existing != nullptr;

    change.subjects.clear();
    std::vector<api::Acl> changed;
    for (const api::Acl& acl : std::set(acls.begin(), acls.end())) {
        if (!std::ranges::contains(change.subjects, acl.principal)) change.subjects.push_back(acl.principal);

        api::ChangedValue& value = change.values.emplace_back(
            fmt::format("{} {} {} on {}:{}:{} from {}", acl.allow ? "ALLOW" : "DENY", acl.principal,
                        api::kafka_name(acl.operation), api::kafka_name(acl.resource.kind),
                        api::kafka_name(acl.resource.pattern), acl.resource.name, acl.host));
        if (existing && std::ranges::contains(existing->acls, acl)) value.before = "present";
        if (adds) value.after = "present";
        if (value.before != value.after) changed.push_back(acl);
    }
    change.acls = api::acl_list(changed);
}

void add_values(api::Change& change, const api::AddAcls& command, const api::ResponseBody& old_values) {
    add_acl_values(change, command.acls, true, old_values);
}

void add_values(api::Change& change, const api::RemoveAcls& command, const api::ResponseBody& old_values) {
    add_acl_values(change, command.acls, false, old_values);
}

void add_values(api::Change& change, const api::ResetGroup& command, const api::ResponseBody& old_values) {
    change.subjects = {command.id};

    std::map<std::string, std::int64_t> commits;
    if (const auto* groups = old_values.get_if<api::GroupsResponse>()) {
        change.has_old_values = std::ranges::none_of(groups->groups, &api::Group::details_unknown);
        for (const api::Group& group : groups->groups) {
            for (const api::GroupOffset& commit : group.offsets) {
                const std::string key = changed_partition_key(commit.topic, commit.partition);
                if (commit.offset >= 0) commits[key] = commit.offset;
            }
        }
    }

    for (const api::GroupOffset& wanted : command.offsets) {
        api::ChangedValue& value =
            change.values.emplace_back(changed_partition_key(wanted.topic, wanted.partition));
        if (commits.contains(value.key)) value.before = std::to_string(commits.at(value.key));
        value.after = std::to_string(wanted.offset);
    }
}

void add_values(api::Change& change, const api::ExecutePlan& command, const api::ResponseBody& old_values) {
    std::map<std::string, std::vector<std::int32_t>> assignments;
    if (const auto* metadata = old_values.get_if<api::TopicsResponse>()) {
        for (const api::TopicMetadata& topic : metadata->topics) {
            for (const api::PartitionMetadata& partition : topic.partitions)
                assignments[changed_partition_key(topic.name, partition.index)] = partition.replicas;
        }
    }

    change.has_old_values = true;
    std::set<std::string> subjects;
    for (const api::PartitionMove& move : command.plan.moves) {
        const std::string key = changed_partition_key(move.key.topic, move.key.partition);
        const std::vector<std::int32_t>& from = move.from.empty() ? assignments[key] : move.from;
        if (from.empty()) change.has_old_values = false;

        subjects.insert(move.key.topic);
        change.values.emplace_back(key, fmt::to_string(fmt::join(from, ",")),
                                   fmt::to_string(fmt::join(move.to, ",")));
    }
    change.subjects.assign(subjects.begin(), subjects.end());

    for (const api::NewBroker& broker : command.plan.added_brokers)
        change.values.emplace_back(fmt::format("broker {}", broker.id), std::nullopt, "present");
    for (const std::int32_t broker : command.plan.removed_brokers)
        change.values.emplace_back(fmt::format("broker {}", broker), "present", std::nullopt);
}

/// Only the fields of topics are kept, because those of connectors and statements can have secrets.
void add_values(api::Change& change, const api::ApplyResources& command, const api::ResponseBody&) {
    change.subjects.clear();
    if (!command.confirmed) return;

    for (const api::ResourceChange& step : *command.confirmed) {
        if (step.action == api::ResourceChange::Action::keep) continue;
        change.subjects.push_back(step.name);
        if (step.type != api::ResourceType::topic) continue;

        for (const api::FieldChange& field : step.fields) {
            if (base::is_secret(field.field, field.before.value_or("") + field.after.value_or(""))) continue;
            change.values.emplace_back(step.name + ' ' + field.field, field.before, field.after);
            change.has_old_values = true;
        }
    }
}

void add_values(api::Change& change, const api::CreateTopics& command, const api::ResponseBody&) {
    change.subjects.clear();
    for (const api::NewTopic& topic : command.topics) change.subjects.push_back(topic.name);
}

void add_values(api::Change& change, const api::AddPartitions& command, const api::ResponseBody& old_values) {
    api::ChangedValue& value = change.values.emplace_back("partitions");
    value.after = std::to_string(command.total);

    const auto* metadata = old_values.get_if<api::TopicsResponse>();
    change.has_old_values = metadata && !metadata->topics.empty();
    if (change.has_old_values) value.before = std::to_string(metadata->topics.front().partitions.size());
}

void add_values(api::Change& change, const api::DeleteRecords& command, const api::ResponseBody&) {
    change.subjects = {changed_partition_key(command.topic, command.partition)};
    change.values.emplace_back("log start offset", std::nullopt,
                               command.offset < 0 ? "high watermark" : std::to_string(command.offset));
}

void add_values(api::Change& change, const api::DeleteGroupOffsets& command, const api::ResponseBody&) {
    change.subjects = {fmt::format("group {}, topic {}", command.id, command.topic)};
}

void add_values(api::Change& change, const api::ProduceRecords& command, const api::ResponseBody&) {
    if (!command.records.empty()) change.subjects = {command.records.front().topic};
}

void add_values(api::Change& change, const api::AbortTransaction& command, const api::ResponseBody&) {
    change.subjects = {command.id};
}

using CommandsWithValues =
    base::TypeList<api::AlterConfig, api::AlterQuota, api::AddAcls, api::RemoveAcls, api::ResetGroup,
                   api::ExecutePlan, api::ApplyResources, api::CreateTopics, api::AddPartitions,
                   api::DeleteRecords, api::DeleteGroupOffsets, api::ProduceRecords, api::AbortTransaction>;

template <class FaultCommand>
void add_fault_subject(api::Change& change, const FaultCommand& command) {
    if constexpr (requires { command.node.id; })
        change.subjects = {fmt::format("node {}", command.node.id)};
    else if constexpr (requires { command.az; })
        change.subjects = {"AZ " + command.az};
    else if constexpr (requires { command.from_az; })
        change.subjects = {"AZ " + command.from_az, "AZ " + command.to_az};
    else if constexpr (requires { std::to_string(command.broker); })
        change.subjects = {fmt::format("broker {}", command.broker)};
}

// ---- undo

/// Kafka returns a config in its own form: "0.50" as "0.5", "TRUE" as "true" and "a, b" as "a,b".
bool is_same_recorded_value(const std::optional<std::string>& a, const std::optional<std::string>& b) {
    if (!a || !b) return a == b;

    const auto normalized = [](const std::string& value) {
        std::string text = value;
        std::erase(text, ' ');

        const std::string lower = base::lower_case(text);
        if (lower == "true" || lower == "false") return lower;
        if (const auto whole = recorded_number<std::int64_t>(text)) return std::to_string(*whole);
        const auto real = recorded_number<double>(text);
        return real ? fmt::to_string(*real) : text;
    };
    return normalized(*a) == normalized(*b);
}

std::optional<api::ReversibleCommand> inverse_quota_change(const api::Change& change) {
    api::AlterQuota inverse{change.quota_owner, {}};
    for (const api::ChangedValue& value : api::undone_values(change)) {
        inverse.changes[value.key] = value.before.and_then(recorded_number<double>);
        if (value.before && !inverse.changes[value.key]) return std::nullopt;
    }
    return inverse;
}

std::optional<api::ReversibleCommand> inverse_reset(const api::Change& change) {
    if (change.subjects.size() != 1) return std::nullopt;

    api::ResetGroup inverse{change.subjects.front(), {}};
    for (const api::ChangedValue& value : api::undone_values(change)) {
        const std::size_t dash = value.key.rfind('-');
        const auto partition = recorded_number<std::int32_t>(value.key.substr(dash + 1));
        const auto offset = value.before.and_then(recorded_number<std::int64_t>);
        if (!partition || !offset) return std::nullopt;
        inverse.offsets.push_back({value.key.substr(0, dash), *partition, *offset});
    }
    return inverse;
}

std::optional<api::ReversibleCommand> inverse_command(const api::Change& change) {
    if (change.action == "AlterQuota") return inverse_quota_change(change);
    if (change.action == "ResetGroup") return inverse_reset(change);

    if (change.config_owner) {
        api::AlterConfig inverse{*change.config_owner, {}};
        for (const api::ChangedValue& value : api::undone_values(change))
            inverse.changes[value.key] = value.before;
        return inverse;
    }

    const auto acls = api::parse_acl_list(change.acls);
    if (!acls || acls->size() != api::undone_values(change).size()) return std::nullopt;
    if (change.action == "AddAcls") return api::RemoveAcls{*acls};
    return api::AddAcls{*acls};
}

} // namespace

bool is_recorded(const api::Command& command) {
    if (command.impact().effect == api::Effect::reads) return false;

    // An AWS account sets this key at every start.
    const auto* config = command.get_if<api::AlterConfig>();
    if (config && config->changes.contains(std::string(metadata::msk_tiered_limits_key))) return false;

    // The placement is a part of the creation of a clone.
    const auto* applied = command.get_if<api::ApplyResources>();
    if (applied && !applied->placement.empty()) return false;

    // They are listed by name, because some belong to features.
    constexpr std::string_view bookkeeping[] = {"StartCluster", "StopCluster",   "UseAccount",
                                                "UseMasterKey", "WriteApplyLog", "StartJournal",
                                                "StopJournal",  "AddBreakpoint", "ReleaseBreakpoint"};
    return !std::ranges::contains(bookkeeping, action_of(command));
}

std::optional<api::Command> old_values_query(const api::Command& command) {
    if (const auto* config = command.get_if<api::AlterConfig>()) return api::DescribeConfig{config->owner};
    if (command.is<api::AlterQuota>()) return api::DescribeQuotas{};
    if (command.is<api::AddAcls>() || command.is<api::RemoveAcls>()) return api::DescribeAcls{};
    if (const auto* grown = command.get_if<api::AddPartitions>()) return api::DescribeTopics{{grown->topic}};

    // Without an ID, the query would describe all groups.
    const auto* reset = command.get_if<api::ResetGroup>();
    if (reset && !reset->id.empty()) return api::DescribeGroups{reset->id};

    std::set<std::string> topics;
    if (const auto* run = command.get_if<api::ExecutePlan>()) {
        for (const api::PartitionMove& move : run->plan.moves)
            if (move.from.empty()) topics.insert(move.key.topic);
    }
    if (topics.empty()) return std::nullopt;
    return api::DescribeTopics{{topics.begin(), topics.end()}};
}

api::Change change_of(const api::Command& command, const api::ResponseBody& old_values) {
    api::Change change;
    change.action = action_of(command);
    change.undoes = command.undoes();

    const std::string subject = command.subject();
    change.subjects = subject.empty() ? command.impact().names : std::vector{subject};
    std::erase(change.subjects, "");

    command.visit(api::FaultCommands(), [&](const auto& typed) { add_fault_subject(change, typed); });
    command.visit(CommandsWithValues(), [&](const auto& typed) { add_values(change, typed, old_values); });
    return change;
}

base::Result<api::ReversibleCommand> inverse_of(const api::Change& change) {
    if (auto inverse = inverse_command(change)) return std::move(*inverse);
    return base::Error(base::ErrorCategory::corruption, "Its recorded values cannot be read.");
}

base::Result<> check_unchanged(const api::Change& change, const api::Change& undo) {
    if (!undo.has_old_values)
        return base::Error(base::ErrorCategory::refused, "Its present values cannot be read.");

    std::map<std::string_view, const api::ChangedValue*> written;
    for (const api::ChangedValue& value : change.values) written[value.key] = &value;

    for (const api::ChangedValue& present : undo.values) {
        const api::ChangedValue* own = written[present.key];
        if (own && is_same_recorded_value(own->after, present.before)) continue;

        return base::Error(base::ErrorCategory::refused,
                           fmt::format("{} was changed since: it is {}, and this change left it {}.",
                                       present.key, present.before.value_or("not set"),
                                       own ? own->after.value_or("not set") : "alone"));
    }
    return {};
}

bool is_secret_config(const api::ConfigResource& owner, const std::string& key, const std::string& value) {
    if (owner.kind == api::ConfigResource::broker_logger) return false;
    if (owner.kind == api::ConfigResource::topic || owner.kind == api::ConfigResource::group)
        return base::is_secret(key, value);

    // Like Kafka, it assumes that the key of a plugin is sensitive.
    const metadata::ConfigDefinition* definition = metadata::find_listener_config(key);
    return !definition || definition->sensitive() || !base::embedded_credentials(value).empty();
}

} // namespace admin
