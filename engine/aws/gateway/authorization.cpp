#include "aws/gateway/authorization.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/glue/identifiers.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/service.h"
#include "kafka/iam/cluster_access.h"

#include <fmt/format.h>

namespace gateway {
namespace {

using wire::AclOperation;
using wire::ResourceType;

/// Returns the ARN of the resource that `id` names, or "*".
std::string declared_resource_arn(const Call& call, Resource::Type type, const std::string& id) {
    switch (type) {
    case Resource::Type::any:
        return "*";
    case Resource::Type::arn:
    case Resource::Type::glue_registry:
    case Resource::Type::glue_schema:
        break;
    case Resource::Type::mapping:
        return call.arn("lambda", "event-source-mapping:" + id);
    case Resource::Type::secret:
        return secret_arn(call, id);
    case Resource::Type::key:
        if (std::string key = key_arn(call, id); !key.empty()) return key;
        break;
    case Resource::Type::user:
        return call.store().iam.arn_of("user", id, call.text("Path", "/"));
    case Resource::Type::role:
        return call.store().iam.arn_of("role", id, call.text("Path", "/"));
    case Resource::Type::group:
        return call.store().iam.arn_of("group", id, call.text("Path", "/"));
    case Resource::Type::policy:
        return call.store().iam.arn_of("policy", id, call.text("Path", "/"));
    case Resource::Type::profile:
        return call.store().iam.arn_of("instance-profile", id, call.text("Path", "/"));
    case Resource::Type::dashboard:
        return fmt::format("arn:aws:cloudwatch::{}:dashboard/{}", iam::account_id, id);
    case Resource::Type::delivery_stream:
        return call.arn("firehose", "deliverystream/" + id);
    case Resource::Type::alarm:
        return call.arn("cloudwatch", "alarm:" + id);
    case Resource::Type::log_group:
        return call.arn("logs", fmt::format("log-group:{}:{}", log_group_name(id),
                                            call.in.contains("logStreamName")
                                                ? "log-stream:" + call.text("logStreamName")
                                                : "*"));
    }
    return id.starts_with("arn:") ? id : "*";
}

[[noreturn]] void deny_access(const Call& call, std::string message) {
    const bool is_json = call.numeric_times || (call.service && call.service->accepts(Protocols::rest_json));
    throw ApiError{403, is_json ? "AccessDeniedException" : "AccessDenied", std::move(message), {}};
}

/// Returns the policy of a secret or a KMS key. It never applies to the root, which could not repair it.
/// It covers only its own service's actions: CreateCluster adds a key for any ARN, even that of an IAM user.
std::optional<iam::Policy> secret_or_key_policy(const Call& call, std::string_view action,
                                                const std::string& resource) {
    const Secret* secret = action.starts_with("secretsmanager:")
                               ? find_in(call.store().secrets_manager.secrets, resource)
                               : nullptr;
    const KmsKey* key = action.starts_with("kms:") ? find_in(call.store().kms.keys, resource) : nullptr;
    if (call.caller == iam::root_arn || (!secret && !key)) return std::nullopt;
    auto policy = iam::Policy::parse(secret ? secret->policy : key->policy, iam::Policy::Kind::resource);
    return policy ? std::optional(std::move(*policy)) : std::nullopt;
}

void require_action(const Call& call, const std::string& action, const std::string& resource,
                    std::string_view passed_to_service = {}) {
    const bool repairs_policy =
        call.caller == iam::root_arn && call.operation->permission.root_ignores_cluster_policy;
    const auto cluster = call.store().msk.clusters.contains(resource) && !repairs_policy
                             ? call.gateway.cluster_access(resource)
                             : nullptr;
    const std::optional<iam::Policy> policy =
        cluster ? cluster->policy : secret_or_key_policy(call, action, resource);
    const JsonObject tags = call.tags_of(call.text("clusterArn", resource));

    const iam::RequestContext request{.caller = call.caller,
                                      .action = action,
                                      .resource = resource,
                                      .source_ip = call.from,
                                      .now = call.now,
                                      .region = call.region,
                                      .tags = &tags,
                                      .passed_to_service = passed_to_service};
    const iam::Decision decision = call.gateway.identity_store().decide(request, policy ? &*policy : nullptr);
    if (!decision.allowed) deny_access(call, denial_message(call.caller, action, resource, decision));

    // As on AWS, identity policies count for a key only if its own policy names the caller or the account.
    if (policy && action.starts_with("kms:") &&
        !policy->evaluate(call.gateway.identity_store().with_principal(request)).statement) {
        deny_access(call, fmt::format("User: {} is not authorized to perform: {} on resource: {} because no "
                                      "resource-based policy allows the {} action",
                                      call.caller, action, resource, action));
    }
}

/// Returns an empty string if the action is allowed.
std::string cluster_denial(const iam::ClusterAccess& access, const base::Caller& caller,
                           const iam::ClusterAction& action, std::string_view name, base::TimestampMs now,
                           bool secure_transport) {
    const iam::Decision decision = access.decide(caller, action, name, now, secure_transport);
    if (decision.allowed) return {};
    return denial_message(caller.principal.name, action.name,
                          iam::resource_arn(access.arn, action.resource, name), decision);
}

std::string caller_denial(const Call& call, const std::string& cluster_arn, ResourceType type,
                          AclOperation operation, std::string_view name) {
    if (call.by_owner) return {};
    return cluster_denial(*call.gateway.cluster_access(cluster_arn),
                          {{std::string(iam::principal_type), call.caller}, call.from},
                          *iam::action_for(type, operation), name, call.now, false);
}

void require_topic_actions(const Call& call, const std::vector<TopicAction>& actions) {
    require_cluster_action(call, ResourceType::cluster, AclOperation::unknown);
    for (const TopicAction& action : actions) {
        if ((action.if_given.empty() || call.in.contains(action.if_given)) &&
            (action.unless_given.empty() || !call.in.contains(action.unless_given)))
            require_cluster_action(call, ResourceType::topic, action.operation, call.text("topicName"));
    }
}

} // namespace

std::string denial_message(std::string_view caller, std::string_view action, std::string_view resource,
                           const iam::Decision& decision) {
    return fmt::format(
        "User: {} is not authorized to perform: {} on resource: {} {}", caller, action, resource,
        decision.deciding_statement.starts_with("permissions boundary")
            ? fmt::format("because its permissions boundary does not allow the {} action", action)
        : !decision.denied ? fmt::format("because no identity-based policy allows the {} action", action)
        : decision.deciding_statement.starts_with("cluster policy:")
            ? "with an explicit deny in a resource-based policy"
            : "with an explicit deny in an identity-based policy");
}

std::string code_execution_denial(std::string_view action) {
    return fmt::format(
        "{} can run code on the machine that serves this endpoint. Call it on that machine, "
        "as the operating-system user who owns the account, and not from a connector or a function.",
        action);
}

void authorize(const Call& call) {
    const Permission& permission = call.operation->permission;
    if (permission.kind == Permission::Kind::none) return;
    if (permission.kind == Permission::Kind::stack_session) {
        if (call.stack_caller != StackCaller::none) return;
        deny_access(call, fmt::format("Only CloudFormation can call {}.", call.operation->name));
    }

    // As on AWS without MFA. Otherwise a session could outlive its expiry by creating an access key.
    if (call.service->name == "iam" && call.has_session_token &&
        iam::principal_arn(call.caller) == call.caller) {
        throw ApiError{
            403,
            "InvalidClientTokenId",
            "The security token included in the request is invalid. Credentials from GetSessionToken "
            "cannot call IAM: use an access key or a role.",
            {}};
    }

    if (permission.kind == Permission::Kind::topic_actions)
        return require_topic_actions(call, permission.topic_actions);

    const std::string action(permission.action);
    const bool is_glue = permission.resource.type == Resource::Type::glue_registry ||
                         permission.resource.type == Resource::Type::glue_schema;
    const std::vector<std::string> ids =
        is_glue ? glue::authorized_arns(call) : texts_at(call.in, permission.resource.member);
    if (ids.empty()) require_action(call, action, "*");
    for (const std::string& id : ids)
        require_action(call, action, declared_resource_arn(call, permission.resource.type, id));
}

void require_cluster_action(const Call& call, ResourceType type, AclOperation operation,
                            std::string_view name) {
    require_action_in(call, call.text("clusterArn"), type, operation, name);
}

void require_action_in(const Call& call, const std::string& cluster_arn, ResourceType type,
                       AclOperation operation, std::string_view name) {
    if (std::string denial = caller_denial(call, cluster_arn, type, operation, name); !denial.empty())
        deny_access(call, std::move(denial));
}

void require_api_action(const Call& call, const std::string& action, const std::string& resource) {
    if (!call.by_owner) require_action(call, action, resource);
}

bool may_describe(const Call& call, std::string_view topic) {
    return caller_denial(call, call.text("clusterArn"), ResourceType::topic, AclOperation::describe, topic)
        .empty();
}

void require_pass_role(const Call& call, const std::string& role_arn, std::string_view service_principal) {
    // A policy may name the role by its path, which `role_arn` can lack.
    const std::string name = role_arn.substr(role_arn.rfind('/') + 1);
    const IamStore& store = call.store().iam;
    require_action(call, "iam:PassRole", store.roles.contains(name) ? store.arn_of("role", name) : role_arn,
                   service_principal);
}

std::string replicator_denial(AwsGateway& gateway, const std::string& role_arn,
                              const std::string& cluster_arn, ResourceType type, AclOperation operation,
                              std::string_view name) {
    return session_denial(gateway, role_session_arn(role_arn, "replicator"), cluster_arn, type, operation,
                          name);
}

std::string session_denial(AwsGateway& gateway, const std::string& session, const std::string& cluster_arn,
                           ResourceType type, AclOperation operation, std::string_view name) {
    return cluster_denial(*gateway.cluster_access(cluster_arn),
                          {{std::string(iam::principal_type), session}, "127.0.0.1"},
                          *iam::action_for(type, operation), name, gateway.now(), true);
}

} // namespace gateway
