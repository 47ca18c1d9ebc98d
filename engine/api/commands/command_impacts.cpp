// The impacts of the commands whose declaration takes more than one expression.

#include "api/commands/config_commands.h"
#include "api/commands/destructive_configs.h"
#include "api/commands/fault_commands.h"
#include "api/commands/load_generator_commands.h"
#include "api/commands/plan_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/topic_commands.h"
#include "api/documents/resource_diff.h"

#include <algorithm>
#include <set>

namespace api {
namespace {

/// By convention, Kafka and services such as a schema registry keep their state in such topics.
bool has_internal_name(const std::string& topic) {
    return topic.starts_with('_');
}

Impact acl_impact(Risk risk, const std::vector<Acl>& acls) {
    Impact result = destructive(risk, acls.size());
    for (const Acl& acl : acls) result.names.push_back(acl.principal);
    return result;
}

bool reads_seed_file(const ApplyResources& command) {
    if (!command.resources.topics) return false;
    return std::ranges::any_of(*command.resources.topics, [&](const TopicSpec& topic) {
        if (topic.seed.empty()) return false;
        return !command.confirmed ||
               std::ranges::count(*command.confirmed, topic.name, &ResourceChange::name) > 0;
    });
}

} // namespace

Impact CreateTopics::impact() const {
    std::vector<std::string> internal;
    for (const NewTopic& topic : topics)
        if (has_internal_name(topic.name)) internal.push_back(topic.name);

    if (internal.empty()) return {Effect::changes};
    return destructive(Risk::create_internal_topics, internal.size(), internal);
}

Impact AddAcls::impact() const {
    return acl_impact(Risk::add_acls, acls);
}

Impact RemoveAcls::impact() const {
    return acl_impact(Risk::remove_acls, acls);
}

Impact AlterConfig::impact() const {
    if (validate_only) return {Effect::reads};
    if (owner.kind == ConfigResource::group)
        return destructive(Risk::alter_configs, changes.size(), {owner.name});
    if (owner.kind != ConfigResource::topic) return destructive(Risk::alter_configs, changes.size());

    for (const auto& [key, value] : changes) {
        if (!value || !is_safe_topic_config(key))
            return destructive(Risk::alter_configs, changes.size(), {owner.name});
    }
    return {Effect::changes};
}

Refresh AlterConfig::refresh() const {
    if (owner.kind == ConfigResource::group || owner.kind == ConfigResource::broker_logger) return {};
    return {{PollKind::topic_configs, PollKind::broker_settings},
            owner.kind == ConfigResource::topic ? owner.name : ""};
}

Impact AlterQuota::impact() const {
    Impact result = destructive(Risk::alter_quotas, changes.size());
    for (const auto& [type, name] : owner) result.names.push_back(name.value_or("default"));
    return result;
}

Impact ApplyResources::impact() const {
    Impact result{.effect = Effect::destroys, .needs_this_machine = reads_seed_file(*this)};
    if (!confirmed) return result;

    // Each topic must be named, because its records cannot be restored from a file.
    for (const ResourceChange& step : *confirmed)
        if (can_destroy(step)) result.names.push_back(step.type == ResourceType::topic ? step.name : "");

    result.risk = Risk::apply_changes;
    result.count = result.names.size();
    if (result.count == 0) result.effect = Effect::changes;
    return result;
}

Impact ExecutePlan::impact() const {
    // Nobody can type the names of a thousand topics, so the cluster's name confirms a larger plan.
    constexpr std::size_t max_named_topics = 3;

    std::set<std::string> topics;
    for (const PartitionMove& move : plan.moves) topics.insert(move.key.topic);
    if (topics.size() > max_named_topics) topics.clear();

    if (plan.moves.empty()) return {plan.removed_brokers.empty() ? Effect::changes : Effect::destroys};
    return destructive(Risk::reassign_partitions, plan.moves.size(), {topics.begin(), topics.end()});
}

Impact ResumePlan::impact() const {
    return destructive(Risk::reassign_partitions, 0);
}

Impact CancelReassignments::impact() const {
    return {Effect::changes};
}

Impact ElectLeaders::impact() const {
    if (kind == ElectionKind::preferred) return {Effect::changes};
    return destructive(Risk::unclean_election, partitions.size());
}

void RecordExtremes::add(std::int64_t place, std::int64_t bytes, bool has_key,
                         std::optional<std::int64_t> timestamp_ms) {
    if (!largest || bytes > largest->value) largest = {bytes, place};

    has_keys = has_keys || has_key;
    if (!has_key && !first_without_key) first_without_key = {0, place};

    if (!timestamp_ms) return;
    if (!oldest || *timestamp_ms < oldest->value) oldest = {*timestamp_ms, place};
    if (!newest || *timestamp_ms > newest->value) newest = {*timestamp_ms, place};
}

bool RecordExtremes::may_differ() const {
    constexpr std::int64_t always_accepted_bytes = 8 << 10;
    return oldest || (has_keys && first_without_key) || (largest && largest->value > always_accepted_bytes);
}

Impact write_impact(const std::string& topic, std::size_t count, bool has_tombstone) {
    if (count == 1 && !has_tombstone && !has_internal_name(topic)) return {Effect::changes};
    return destructive(Risk::write_records, count, {topic});
}

Impact ProduceRecords::impact() const {
    if (records.empty()) return {Effect::changes};
    return write_impact(records.front().topic, records.size(), !records.front().value);
}

Impact StartLoadGenerators::impact() const {
    if (const auto* consumer = std::get_if<ConsumerPlan>(&plan))
        return destructive(Risk::join_groups, 1, {consumer->group});
    return destructive(Risk::start_generators, static_cast<std::size_t>(count),
                       {std::get<ProducerPlan>(plan).topic});
}

Impact ControlLoadGenerator::impact() const {
    switch (action) {
    case LoadGeneratorAction::pause:
    case LoadGeneratorAction::stop:
    case LoadGeneratorAction::kill:
    case LoadGeneratorAction::forget:
    case LoadGeneratorAction::set_delay:
        return {Effect::reads};
    case LoadGeneratorAction::resume:
    case LoadGeneratorAction::start:
        break;
    }
    return destructive(Risk::start_generators, 1);
}

} // namespace api
