#include "api/commands/impact.h"

#include <algorithm>
#include <set>

namespace api {
namespace {

/// Kafka allows an empty group ID, which would confirm itself, and names with control characters.
bool can_be_typed(const std::string& name) {
    const auto is_control = [](unsigned char byte) { return byte < ' ' || byte == 0x7f; };
    return name.find_first_not_of(' ') != name.npos && std::ranges::none_of(name, is_control);
}

Text settings_impact_text(Risk risk, std::size_t count) {
    switch (risk) {
    case Risk::add_acls:
        return Text::plural(
            count, "This adds %n ACL. A DENY, or the first ACL of a resource, can lock clients out.",
            "This adds %n ACLs. A DENY, or the first ACL of a resource, can lock clients out.");

    case Risk::remove_acls:
        return Text::plural(count, "This removes %n ACL, which can lock clients out or admit others.",
                            "This removes %n ACLs, which can lock clients out or admit others.");

    case Risk::alter_quotas:
        return Text::plural(count, "This changes %n quota, which can stall clients or overload the brokers.",
                            "This changes %n quotas, which can stall clients or overload the brokers.");

    case Risk::alter_users:
        return Text::plural(count,
                            "This changes the credentials of %n user. Any earlier password stops working.",
                            "This changes the credentials of %n users. Any earlier password stops working.");

    case Risk::delete_users:
        return Text::plural(count, "This deletes %n user, whose clients can no longer log in.",
                            "This deletes %n users, whose clients can no longer log in.");

    case Risk::delete_schemas:
        return Text::plural(
            count, "This deletes schemas of %n subject. Records that use them can become unreadable.",
            "This deletes schemas of %n subjects. Records that use them can become unreadable.");

    case Risk::alter_registry_settings:
        return Text::plural(
            count,
            "This changes %n registry setting, which can block producers or admit incompatible schemas.",
            "This changes %n registry settings, which can block producers or admit incompatible schemas.");

    case Risk::alter_connectors:
        return Text::plural(count,
                            "This changes or deletes %n connector, so records can be skipped or repeated.",
                            "This changes or deletes %n connectors, so records can be skipped or repeated.");

    case Risk::run_statements:
        return Text::plural(count, "This runs %n SQL statement that cannot be undone.",
                            "This runs %n SQL statements that cannot be undone.");

    case Risk::apply_changes:
        return Text::plural(count, "This applies %n change that can delete data or lock clients out.",
                            "This applies %n changes that can delete data or lock clients out.");

    case Risk::copy_subjects:
        return Text::plural(count, "This copies %n subject into the schema registry.",
                            "This copies %n subjects into the schema registry.");

    case Risk::copy_topics:
        return Text::plural(
            count, "This copies %n topic into the cluster, with any selected offsets, ACLs and schemas.",
            "This copies %n topics into the cluster, with any selected offsets, ACLs and schemas.");

    default:
        return Text("This can delete data or lock clients out.");
    }
}

Text counted_impact_text(const Impact& impact) {
    const std::size_t count = impact.count;

    switch (impact.risk) {

    case Risk::create_internal_topics:
        return Text::plural(count,
                            "This creates %n internal topic. Kafka or a service may then keep its state "
                            "there, with these settings.",
                            "This creates %n internal topics. Kafka or a service may then keep its state "
                            "there, with these settings.");

    case Risk::delete_topics:
        return Text::plural(count, "This deletes %n topic with all records.",
                            "This deletes %n topics with all records.");

    case Risk::truncate_partitions:
        return Text::plural(count, "This deletes records of %n partition.",
                            "This deletes records of %n partitions.");

    case Risk::add_partitions:
        return Text::plural(
            count,
            "This grows the topic to %n partition. Keys move to other partitions, and it cannot be undone.",
            "This grows the topic to %n partitions. Keys move to other partitions, and it cannot be undone.");

    case Risk::reassign_partitions:
        return Text::plural(
            count, "This reassigns %n partition. Replicas that are not in the new assignment are deleted.",
            "This reassigns %n partitions. Replicas that are not in the new assignment are deleted.");

    case Risk::unclean_election:
        return Text::plural(count, "This runs an unclean election in %n partition, which can lose records.",
                            "This runs an unclean election in %n partitions, which can lose records.");

    case Risk::alter_configs:
        return Text::plural(count, "This changes %n config, which can delete records or make clients fail.",
                            "This changes %n configs, which can delete records or make clients fail.");

    case Risk::delete_groups:
        return Text::plural(count, "This deletes %n group with all committed offsets.",
                            "This deletes %n groups with all committed offsets.");

    case Risk::delete_offsets:
        return Text::plural(
            count, "This deletes the committed offsets in %n topic, so the group can skip or repeat records.",
            "This deletes the committed offsets in %n topics, so the group can skip or repeat records.");

    case Risk::reset_offsets:
        return Text::plural(count,
                            "This replaces %n committed offset, so the group can skip or repeat records.",
                            "This replaces %n committed offsets, so the group can skip or repeat records.");

    case Risk::join_groups:
        return Text::plural(
            count, "This joins %n group and commits offsets, so the other members miss those records.",
            "This joins %n groups and commits offsets, so the other members miss those records.");

    case Risk::write_records:
        return Text::plural(
            count, "This writes %n record, which can replace or delete the values of existing keys.",
            "This writes %n records, which can replace or delete the values of existing keys.");

    case Risk::start_generators:
        return Text::plural(
            count, "This starts %n load generator. Consumers of the topic receive the generated records.",
            "This starts %n load generators. Consumers of the topic receive the generated records.");

    case Risk::abort_transactions:
        return Text::plural(count, "This aborts %n transaction, whose records are discarded.",
                            "This aborts %n transactions, whose records are discarded.");

    default:
        return settings_impact_text(impact.risk, count);
    }
}

} // namespace

Impact destructive(Risk risk, std::size_t count, std::vector<std::string> names) {
    return {Effect::destroys, risk, count, std::move(names)};
}

std::vector<std::string> names_to_confirm(const Impact& impact, const std::string& cluster_name) {
    if (impact.names.empty()) return {cluster_name};

    std::set<std::string> names;
    for (const std::string& name : impact.names) names.insert(can_be_typed(name) ? name : cluster_name);
    return {names.begin(), names.end()};
}

Text impact_text(const Impact& impact) {
    if (impact.risk == Risk::reassign_partitions && impact.count == 0)
        return Text("This continues the plan. Replicas that are not in its new assignments are deleted.");
    if (impact.risk == Risk::unclean_election && impact.count == 0)
        return Text("This runs an unclean election in every offline partition, which can lose records.");
    if (impact.risk == Risk::write_records && impact.count == 0) {
        return Text(
            "This writes all records of the input, which can replace or delete the values of existing keys.");
    }
    return counted_impact_text(impact);
}

} // namespace api
