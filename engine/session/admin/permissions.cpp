#include "session/admin/permissions.h"

#include "api/commands/all_commands.h"

#include <algorithm>
#include <fmt/format.h>

namespace admin {
namespace {

/// The operations that a command needs on each type of resource. Describe is assumed where none is given.
struct NeededOperations {
    const std::type_info& command;
    const char* topic = nullptr;
    const char* cluster = nullptr;
    const char* group = nullptr;
    const char* transactional_id = nullptr;
};

const NeededOperations needed_operations[] = {
    {.command = typeid(api::DescribeTopics)},
    {.command = typeid(api::CreateTopic), .topic = "Create"},
    {.command = typeid(api::DeleteTopic), .topic = "Delete"},
    {.command = typeid(api::AddPartitions), .topic = "Alter"},
    {.command = typeid(api::DeleteRecords), .topic = "Delete"},
    {.command = typeid(api::ExecutePlan), .cluster = "Alter"},
    {.command = typeid(api::ElectLeaders), .cluster = "Alter"},
    {.command = typeid(api::DescribeConfig),
     .topic = "DescribeConfigs",
     .cluster = "DescribeConfigs",
     .group = "DescribeConfigs"},
    {.command = typeid(api::AlterConfig),
     .topic = "AlterConfigs",
     .cluster = "AlterConfigs",
     .group = "AlterConfigs"},
    {.command = typeid(api::ProduceRecord), .topic = "Write", .cluster = "IdempotentWrite"},
    {.command = typeid(api::ProduceRecords), .topic = "Write", .cluster = "IdempotentWrite"},
    {.command = typeid(api::ScanRecords), .topic = "Read"},
    {.command = typeid(api::AnalyzeTopic), .topic = "Read"},
    {.command = typeid(api::CountByTime)},
    {.command = typeid(api::FindOffsets)},
    {.command = typeid(api::AbortTransaction), .transactional_id = "Write"},
    {.command = typeid(api::AbortHangingTransaction), .topic = "Read", .cluster = "ClusterAction"},
    {.command = typeid(api::DescribeGroups)},
    {.command = typeid(api::ResetGroup), .topic = "Read", .group = "Read"},
    {.command = typeid(api::DeleteGroup), .group = "Delete"},
    {.command = typeid(api::DeleteGroupOffsets), .topic = "Read", .group = "Delete"},
    {.command = typeid(api::DescribeQuotas), .cluster = "DescribeConfigs"},
    {.command = typeid(api::AlterQuota), .cluster = "AlterConfigs"},
    {.command = typeid(api::DescribeUsers)},
    {.command = typeid(api::SetUser), .cluster = "Alter"},
    {.command = typeid(api::RemoveUser), .cluster = "Alter"},
    {.command = typeid(api::DescribeAcls)},
    {.command = typeid(api::AddAcls), .cluster = "Alter"},
    {.command = typeid(api::RemoveAcls), .cluster = "Alter"},
    {.command = typeid(api::CheckAccess), .cluster = "Describe and DescribeConfigs"},
};

} // namespace

base::Error with_needed_permission(std::type_index command, const base::Error& error) {
    const auto* needed = std::ranges::find_if(
        needed_operations, [&](const NeededOperations& it) { return command == it.command; });
    if (needed == std::end(needed_operations) || !error.is_kafka_error) return error;

    const auto naming = [&](const char* operation, const char* resource) {
        return base::Error(error, fmt::format("{}{} This needs the permission {} on the {}.", error.detail,
                                              error.detail.ends_with('.') ? "" : ".",
                                              operation ? operation : "Describe", resource));
    };

    switch (error.code) {
    case kafka::ErrorCode::topic_authorization_failed:
        return naming(needed->topic, "topic");
    case kafka::ErrorCode::cluster_authorization_failed:
        return naming(needed->cluster, "cluster");
    case kafka::ErrorCode::group_authorization_failed:
        return naming(needed->group, "group");
    case kafka::ErrorCode::transactional_id_authorization_failed:
        return naming(needed->transactional_id, "transactional ID");
    default:
        return error;
    }
}

} // namespace admin
