#include "aws/gateway/pipelines/service_role.h"

#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "kafka/iam/cluster_access.h"

#include <fmt/format.h>

namespace gateway {
namespace {

ApiError invalid_role(const Call& call, std::string message, std::string_view parameter) {
    // CloudFormation is not a native service.
    const std::string_view type = call.service ? call.service->invalid : "ValidationError";
    return {400, std::string(type), std::move(message), std::string(parameter)};
}

/// Policies are evaluated without paths, so role/service-role/NAME is role/NAME.
std::string role_without_path(const Call& call, const std::string& role_arn, std::string_view parameter) {
    if (!role_arn.starts_with("arn:aws:iam::") || role_arn.find(":role/") == std::string::npos)
        throw invalid_role(call, fmt::format("{} is not the ARN of an IAM role.", role_arn), parameter);
    return role_arn.substr(0, role_arn.find('/')) + role_arn.substr(role_arn.rfind('/'));
}

} // namespace

std::string check_service_role(const Call& call, const std::string& role_arn,
                               std::string_view service_principal, const std::string& source_arn,
                               std::string_view parameter) {
    require_pass_role(call, role_without_path(call, role_arn, parameter), service_principal);
    return check_role_trust(call, role_arn, service_principal, source_arn, parameter);
}

std::string check_role_trust(const Call& call, const std::string& role_arn,
                             std::string_view service_principal, const std::string& source_arn,
                             std::string_view parameter) {
    const auto refuse = [&](std::string message) {
        return invalid_role(call, std::move(message), parameter);
    };
    const std::string role = role_without_path(call, role_arn, parameter);

    const iam::IdentityStore& identities = call.gateway.identity_store();
    if (!identities.contains(role))
        throw refuse(fmt::format("The role {} does not exist. Create it with iam:CreateRole.", role_arn));

    if (!identities.trusts_service({.caller = service_principal,
                                    .action = "sts:AssumeRole",
                                    .resource = role,
                                    .now = call.now,
                                    .region = call.region,
                                    .secure_transport = true,
                                    .source_arn = source_arn})) {
        throw refuse(fmt::format(
            "The service cannot assume the role {}. Allow sts:AssumeRole for {} in its trust policy.",
            role_arn, service_principal));
    }
    return role;
}

void require_execution_role_access(const std::string& denial) {
    if (denial.empty()) return;
    // Terraform retries on these words, because it may attach the policy at the same time.
    throw_api_error(
        "InvalidParameterValueException",
        fmt::format(
            "The provided execution role does not have permissions. {}. Allow it in the role's policy.",
            denial));
}

std::string role_session_arn(const std::string& role_arn, std::string_view session_name) {
    if (role_arn.empty()) return std::string(iam::root_arn);
    return fmt::format("arn:aws:sts::{}:assumed-role/{}/{}", iam::account_id,
                       role_arn.substr(role_arn.rfind('/') + 1), session_name);
}

std::map<std::string, std::string> session_environment(AwsGateway& gateway, const std::string& session_arn,
                                                       std::string access_key, base::TimestampMs expiry) {
    const iam::Credentials session =
        gateway.identity_store().issue_session_credentials(session_arn, std::move(access_key), expiry);
    return {{"AWS_ACCESS_KEY_ID", session.access_key},
            {"AWS_SECRET_ACCESS_KEY", session.secret},
            {"AWS_SESSION_TOKEN", session.token}};
}

std::string role_denial(AwsGateway& gateway, const std::string& role_arn, std::string_view action,
                        const std::string& resource, std::string_view emulated_policy) {
    if (role_arn.empty()) return {};

    const std::string session = role_session_arn(role_arn, "pipeline");
    const std::string region(iam::region_of(resource));
    std::optional<iam::Policy> policy;
    std::optional<JsonObject> tags; // Those of the emulator's resources are unknown.
    if (const Secret* secret = find_in(gateway.store().secrets_manager.secrets, resource)) {
        if (auto parsed = iam::Policy::parse(secret->policy, iam::Policy::Kind::resource))
            policy = std::move(*parsed);
        tags.emplace();
        for (const auto& tag : *secret->tags) (*tags)[*tag.key] = *tag.value;
    } else if (gateway.store().msk.clusters.contains(resource)) {
        const auto cluster = gateway.cluster_access(resource);
        policy = cluster->policy;
        tags = cluster->tags;
    } else if (const GlueResource* registry = gateway.store().glue.find(resource)) {
        tags = to_json(registry->tags);
    } else if (!emulated_policy.empty()) {
        auto parsed = iam::Policy::parse(emulated_policy, iam::Policy::Kind::resource);
        if (!parsed)
            return fmt::format("The policy of {} cannot be evaluated. {}", resource, parsed.error().detail);
        policy = std::move(*parsed);
    }

    const iam::Decision decision = gateway.identity_store().decide({.caller = session,
                                                                    .action = action,
                                                                    .resource = resource,
                                                                    .now = gateway.now(),
                                                                    .region = region,
                                                                    .tags = tags ? &*tags : nullptr,
                                                                    .secure_transport = true},
                                                                   policy ? &*policy : nullptr);
    return decision.allowed ? std::string() : denial_message(session, action, resource, decision);
}

std::string service_denial(const iam::RequestContext& request, std::string_view policy_text,
                           std::string_view policy_name) {
    if (!policy_text.empty()) {
        const auto policy = iam::Policy::parse(policy_text, iam::Policy::Kind::resource);
        if (!policy) return fmt::format("{} cannot be evaluated. {}", policy_name, policy.error().detail);

        const auto ruling = policy->evaluate(request);
        if (ruling.statement && ruling.statement->allows && ruling.names_caller) return {};
    }
    return fmt::format("{} does not allow {} to {}.", policy_name, request.action, request.caller);
}

} // namespace gateway
