#include "api/commands/impact.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace api {
namespace {

/// Kafka allows an empty group ID, which would confirm itself, and names with control characters.
bool can_be_typed(const std::string& name) {
    const auto is_control = [](unsigned char byte) { return byte < ' ' || byte == 0x7f; };
    return name.find_first_not_of(' ') != name.npos && std::ranges::none_of(name, is_control);
}

std::string counted_impact_text(const Impact& impact) {
    const auto counted = [&](std::string_view noun) {
        return fmt::format("{} {}{}", impact.count, noun, impact.count == 1 ? "" : "s");
    };

    switch (impact.risk) {
    case Risk::unspecified:
        break;
    case Risk::create_internal_topics:
        return fmt::format(
            "This creates {}. Kafka or a service may then keep its state there, with these settings.",
            counted("internal topic"));
    case Risk::delete_topics:
        return fmt::format("This deletes {} with all records.", counted("topic"));
    case Risk::truncate_partitions:
        return fmt::format("This deletes records of {}.", counted("partition"));
    case Risk::add_partitions:
        return fmt::format(
            "This grows the topic to {}. Keys move to other partitions, and it cannot be undone.",
            counted("partition"));
    case Risk::reassign_partitions:
        return fmt::format("This reassigns {}. Replicas that are not in the new assignment are deleted.",
                           counted("partition"));
    case Risk::unclean_election:
        return fmt::format("This runs an unclean election in {}, which can lose records.",
                           counted("partition"));
    case Risk::alter_configs:
        return fmt::format("This changes {}, which can delete records or make clients fail.",
                           counted("config"));
    case Risk::delete_groups:
        return fmt::format("This deletes {} with all committed offsets.", counted("group"));
    case Risk::delete_offsets:
        return fmt::format(
            "This deletes the committed offsets in {}, so the group can skip or repeat records.",
            counted("topic"));
    case Risk::reset_offsets:
        return fmt::format("This replaces {}, so the group can skip or repeat records.",
                           counted("committed offset"));
    case Risk::join_groups:
        return fmt::format("This joins {} and commits offsets, so the other members miss those records.",
                           counted("group"));
    case Risk::write_records:
        return fmt::format("This writes {}, which can replace or delete the values of existing keys.",
                           counted("record"));
    case Risk::start_generators:
        return fmt::format("This starts {}. Consumers of the topic receive the generated records.",
                           counted("load generator"));
    case Risk::abort_transactions:
        return fmt::format("This aborts {}, whose records are discarded.", counted("transaction"));
    case Risk::add_acls:
        return fmt::format("This adds {}. A DENY, or the first ACL of a resource, can lock clients out.",
                           counted("ACL"));
    case Risk::remove_acls:
        return fmt::format("This removes {}, which can lock clients out or admit others.", counted("ACL"));
    case Risk::alter_quotas:
        return fmt::format("This changes {}, which can stall clients or overload the brokers.",
                           counted("quota"));
    case Risk::alter_users:
        return fmt::format("This changes the credentials of {}. Any earlier password stops working.",
                           counted("user"));
    case Risk::delete_users:
        return fmt::format("This deletes {}, whose clients can no longer log in.", counted("user"));
    case Risk::delete_schemas:
        return fmt::format("This deletes schemas of {}. Records that use them can become unreadable.",
                           counted("subject"));
    case Risk::alter_registry_settings:
        return fmt::format("This changes {}, which can block producers or admit incompatible schemas.",
                           counted("registry setting"));
    case Risk::alter_connectors:
        return fmt::format("This changes or deletes {}, so records can be skipped or repeated.",
                           counted("connector"));
    case Risk::run_statements:
        return fmt::format("This runs {} that cannot be undone.", counted("SQL statement"));
    case Risk::apply_changes:
        return fmt::format("This applies {} that can delete data or lock clients out.", counted("change"));
    case Risk::copy_subjects:
        return fmt::format("This copies {} into the schema registry.", counted("subject"));
    case Risk::copy_topics:
        return fmt::format("This copies {} into the cluster, with any selected offsets, ACLs and schemas.",
                           counted("topic"));
    }
    return "This can delete data or lock clients out.";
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

std::string impact_text(const Impact& impact) {
    if (impact.risk == Risk::reassign_partitions && impact.count == 0)
        return "This continues the plan. Replicas that are not in its new assignments are deleted.";
    if (impact.risk == Risk::unclean_election && impact.count == 0)
        return "This runs an unclean election in every offline partition, which can lose records.";
    if (impact.risk == Risk::write_records && impact.count == 0) {
        return "This writes all records of the input, which can replace or delete the values of existing "
               "keys.";
    }
    return counted_impact_text(impact);
}

} // namespace api
