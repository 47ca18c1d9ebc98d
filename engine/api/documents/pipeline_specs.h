#pragma once
// The sections of a cluster document that belong to the cluster's AWS account. Pure; any thread. Source:
// decision 0071.

#include "api/commands/resource_commands.h"
#include "base/json/members.h"

namespace api {

struct PipelineSection {
    ResourceType type;
    const char* key;
    std::optional<std::vector<PipelineSpec>> ClusterResources::* list;
    const char* name_member;
};
/// In the order in which they are applied.
inline constexpr PipelineSection pipeline_sections[] = {
    {ResourceType::function, "functions", &ClusterResources::functions, "name"},
    {ResourceType::mapping, "mappings", &ClusterResources::mappings, "FunctionName"},
    {ResourceType::firehose, "firehose", &ClusterResources::firehose, "DeliveryStreamName"}};

bool has_pipelines(const ClusterResources& resources);
PipelineSpec pipeline_spec(ResourceType type, const base::JsonObject& request);
base::JsonObject pipeline_request(const PipelineSpec& spec);
/// Returns the members by dotted path. A list is one value.
std::map<std::string, std::string> pipeline_fields(const base::JsonObject& request);

} // namespace api
