// Application Auto Scaling for broker storage. scale_storage() applies the policies.
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "kafka/iam/cluster_access.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

/// Returns the ARN of the cluster that the call names.
std::string scalable_cluster(const Call& call) {
    const Cluster* cluster = find_in(call.store().msk.clusters, call.text("ResourceId"));
    if (!cluster || !cluster->info.provisioned || !cluster->info.provisioned->volume_gib)
        throw_api_error("ValidationException",
                        "ResourceId must be the ARN of a cluster with Standard brokers.");
    return cluster->info.arn;
}

StorageScaling& registered_scaling(const Call& call) {
    StorageScaling* scaling = find_in(call.store().auto_scaling.clusters, call.text("ResourceId"));
    if (!scaling)
        throw_api_error(
            "ObjectNotFoundException",
            fmt::format("No scalable target registered for resource ID: {}", call.text("ResourceId")));
    return *scaling;
}

/// A cluster has one target, so its ARN is derived from the cluster's.
std::string scalable_target_arn(const std::string& cluster_arn) {
    std::string id = cluster_arn.substr(cluster_arn.rfind('/') + 1);
    std::erase(id, '-');
    return fmt::format("arn:aws:application-autoscaling:{}:{}:scalable-target/{}",
                       iam::region_of(cluster_arn), iam::account_id, id);
}

ResourceTags& scalable_target_tags(const Call& call) {
    for (auto& [arn, scaling] : call.store().auto_scaling.clusters)
        if (scalable_target_arn(arn) == call.text("ResourceARN")) return scaling.tags;
    throw_api_error("ResourceNotFoundException",
                    fmt::format("The scalable target {} does not exist.", call.text("ResourceARN")));
}

JsonObject change_target_tags(Call& call) {
    add_resource_tags(call, scalable_target_tags(call));
    remove_resource_tags(call, scalable_target_tags(call));
    return {};
}

JsonObject list_target_tags(Call& call) {
    return {{"Tags", to_json(scalable_target_tags(call))}};
}

JsonObject register_target(Call& call) {
    const auto [entry, is_new] = call.store().auto_scaling.clusters.try_emplace(scalable_cluster(call));
    ScalableTarget& target = entry->second.target;
    if (is_new)
        target.other_members = {
            {"MinCapacity", 1},
            {"CreationTime", call.time(call.now)},
            {"RoleARN",
             "arn:aws:iam::000000000000:role/AWSServiceRoleForApplicationAutoScaling_KafkaCluster"}};
    add_resource_tags(call, entry->second.tags);
    call.in.erase("Tags");
    call.read(target);
    if (!target.max_gib) throw_api_error("ValidationException", "A new scalable target needs a MaxCapacity.");
    return {{"ScalableTargetARN", scalable_target_arn(entry->first)}};
}

JsonObject put_scaling_policy(Call& call) {
    double percent = 0;
    call.read("TargetTrackingScalingPolicyConfiguration.TargetValue", percent);
    if (percent > 80 || percent < (call.is_strict() ? 10 : 0))
        throw_api_error("ValidationException", "The target utilization must be between 10 and 80 percent.");
    std::optional<ScalingPolicy>& policy = registered_scaling(call).policy;
    const bool is_new = !policy || policy->name != call.text("PolicyName");
    if (policy) policy->other_members.erase("TargetTrackingScalingPolicyConfiguration");
    call.read(policy);
    if (is_new) {
        policy->arn = call.arn("autoscaling",
                               fmt::format("scalingPolicy:{}:policyName/{}", random_uuid(), policy->name));
        policy->other_members["CreationTime"] = call.time(call.now);
    }
    return {{"PolicyARN", policy->arn}};
}

/// The scaling of the clusters that pass the call's filters.
std::vector<const StorageScaling*> selected_scaling(const Call& call) {
    std::vector<std::string> wanted = texts_at(call.in, "ResourceIds");
    if (call.in.contains("ResourceId")) wanted.push_back(call.text("ResourceId"));
    std::vector<const StorageScaling*> selected;
    for (const auto& [arn, scaling] : call.store().auto_scaling.clusters)
        if (call.text("ServiceNamespace") == "kafka" &&
            (wanted.empty() || std::ranges::count(wanted, arn) > 0))
            selected.push_back(&scaling);
    return selected;
}

JsonObject describe_scalable_targets(Call& call) {
    JsonArray all;
    for (const StorageScaling* scaling : selected_scaling(call)) {
        JsonObject target{{"SuspendedState", JsonObject{{"DynamicScalingInSuspended", false},
                                                        {"DynamicScalingOutSuspended", false},
                                                        {"ScheduledScalingSuspended", false}}}};
        base::merge(target, to_json(scaling->target));
        target["ScalableTargetARN"] = scalable_target_arn(text_at(target, "ResourceId"));
        all.push_back(std::move(target));
    }
    return call.page("ScalableTargets", all);
}

JsonObject describe_scaling_policies(Call& call) {
    JsonArray all;
    const std::vector<std::string> names = texts_at(call.in, "PolicyNames");
    for (const StorageScaling* scaling : selected_scaling(call))
        if (scaling->policy && (names.empty() || std::ranges::count(names, scaling->policy->name) > 0))
            all.push_back(to_json(*scaling->policy));
    return call.page("ScalingPolicies", all);
}

JsonObject delete_scaling_policy(Call& call) {
    std::optional<ScalingPolicy>& policy = registered_scaling(call).policy;
    if (!policy || policy->name != call.text("PolicyName"))
        throw_api_error("ObjectNotFoundException", "No scaling policy found.");
    policy.reset();
    return {};
}

JsonObject deregister_target(Call& call) {
    registered_scaling(call);
    call.store().auto_scaling.clusters.erase(call.text("ResourceId"));
    return {};
}

} // namespace

Service application_autoscaling_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource target{Resource::Type::arn, "ResourceARN"};
    return {
        "application-autoscaling",
        "ValidationException",
        {{"RegisterScalableTarget", aws_json, writes,
          needs("application-autoscaling:RegisterScalableTarget", any_resource), register_target},
         {"DeregisterScalableTarget", aws_json, writes,
          needs("application-autoscaling:DeregisterScalableTarget", any_resource), deregister_target},
         {"TagResource", aws_json, writes, needs("application-autoscaling:TagResource", target),
          change_target_tags},
         {"UntagResource", aws_json, writes, needs("application-autoscaling:UntagResource", target),
          change_target_tags},
         {"ListTagsForResource", aws_json, reads,
          needs("application-autoscaling:ListTagsForResource", target), list_target_tags},
         {"PutScalingPolicy", aws_json, writes,
          needs("application-autoscaling:PutScalingPolicy", any_resource), put_scaling_policy},
         {"DeleteScalingPolicy", aws_json, writes,
          needs("application-autoscaling:DeleteScalingPolicy", any_resource), delete_scaling_policy},
         {"DescribeScalableTargets", aws_json, reads,
          needs("application-autoscaling:DescribeScalableTargets", any_resource), describe_scalable_targets},
         {"DescribeScalingPolicies", aws_json, reads,
          needs("application-autoscaling:DescribeScalingPolicies", any_resource),
          describe_scaling_policies}}};
}

} // namespace gateway
