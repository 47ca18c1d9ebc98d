// IAM: managed policies, their versions and attachments, and permissions boundaries.
#include "aws/gateway/operations.h"
#include "aws/gateway/services/iam_entities.h"
#include "kafka/iam/aws_managed_policies.h"
#include "kafka/iam/sigv4.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

bool is_aws_policy(std::string_view reference) {
    return reference.starts_with(iam::aws_policy_prefix);
}

std::string policy_name_in(const std::string& arn_or_name) {
    return arn_or_name.substr(arn_or_name.rfind('/') + 1);
}

std::string requested_policy(const Call& call) {
    return policy_reference(call, call.text("PolicyArn"));
}

/// Returns the account's policy, or an AWS managed policy in the same form.
ManagedPolicy referenced_policy(const Call& call, const std::string& reference) {
    if (!is_aws_policy(reference)) return call.store().iam.policy_details.at(reference);
    const iam::AwsManagedPolicy* known = iam::find_aws_managed_policy(reference);
    ManagedPolicy policy;
    const std::size_t path = iam::aws_policy_prefix.size();
    policy.path = reference.substr(path, reference.rfind('/') + 1 - path);
    policy.versions.push_back({1, 0, known ? known->document : R"({"Version":"2012-10-17","Statement":[]})"});
    return policy;
}

/// The policy that a call changes. Its name is the last part of PolicyArn.
ManagedPolicy& changeable_policy(const Call& call) {
    const std::string reference = requested_policy(call);
    if (is_aws_policy(reference))
        throw ApiError{
            403, "AccessDenied", "An AWS managed policy cannot be changed. Create your own policy.", {}};
    return call.store().iam.policy_details.at(reference);
}

/// Lists the users or the roles that have the policy attached, or as their permissions boundary.
JsonArray policy_holders(const Call& call, const std::string& kind, const std::string& reference,
                         bool as_boundary = false) {
    JsonArray holders;
    for (const auto& [name, identity] : kind == "Role" ? call.store().iam.roles : call.store().iam.users)
        if (as_boundary ? identity.permissions_boundary == reference
                        : std::ranges::count(identity.attached_policies, reference) > 0)
            holders.push_back(JsonObject{{kind + "Name", name}, {kind + "Id", identity.id}});
    return holders;
}

std::size_t policy_use_count(const Call& call, const std::string& reference, bool as_boundary) {
    return policy_holders(call, "User", reference, as_boundary).size() +
           policy_holders(call, "Role", reference, as_boundary).size();
}

JsonObject managed_policy_json(const Call& call, const std::string& reference) {
    const ManagedPolicy policy = referenced_policy(call, reference);
    JsonObject out = iam_entity_json(call, "Policy", policy_name_in(reference), policy);
    if (policy.id.empty()) out.erase("PolicyId");
    base::merge(out, {{"Arn", referenced_policy_arn(call, reference)},
                      {"DefaultVersionId", fmt::format("v{}", policy.default_version)},
                      {"UpdateDate", call.time(policy.versions.back().created)},
                      {"AttachmentCount", policy_use_count(call, reference, false)},
                      {"PermissionsBoundaryUsageCount", policy_use_count(call, reference, true)},
                      {"IsAttachable", true}});
    return out;
}

JsonObject create_managed_policy(Call& call) {
    const std::string name = call.text("PolicyName");
    const std::string document = checked_iam_policy(call, "PolicyDocument", iam::Policy::Kind::identity);
    IamStore& store = call.store().iam;
    if (!store.managed_policies.emplace(name, document).second)
        throw ApiError{
            409, "EntityAlreadyExists", fmt::format("A policy called {} already exists.", name), {}};
    ManagedPolicy& policy = store.policy_details[name];
    init_iam_entity(call, policy, "ANPA");
    policy.versions.push_back({1, call.now, document});
    return {{"Policy", managed_policy_json(call, name)}};
}

JsonObject get_managed_policy(Call& call) {
    return {{"Policy", managed_policy_json(call, requested_policy(call))}};
}

JsonObject delete_managed_policy(Call& call) {
    const std::string name = requested_policy(call);
    if (changeable_policy(call).versions.size() > 1)
        throw ApiError{409, "DeleteConflict", "Cannot delete a policy that has more than one version.", {}};
    if (policy_use_count(call, name, false) + policy_use_count(call, name, true) > 0)
        throw ApiError{409, "DeleteConflict", "Cannot delete a policy attached to entities.", {}};
    call.store().iam.managed_policies.erase(name);
    call.store().iam.policy_details.erase(name);
    return {};
}

JsonObject list_managed_policies(Call& call) {
    std::vector<std::string> references;
    if (call.text("Scope") != "AWS")
        for (const auto& entry : call.store().iam.managed_policies) references.push_back(entry.first);
    if (call.text("Scope") != "Local")
        for (const iam::AwsManagedPolicy& policy : iam::aws_managed_policies())
            references.push_back(policy.arn);
    JsonArray all;
    for (const std::string& reference : references)
        if (JsonObject policy = managed_policy_json(call, reference);
            text_at(policy, "Path").starts_with(call.text("PathPrefix")) &&
            (!flag_at(call.in, "OnlyAttached") || policy_use_count(call, reference, false) > 0))
            all.push_back(std::move(policy));
    return iam_list("Policies", all);
}

JsonObject policy_version_json(const Call& call, const ManagedPolicy& policy, const PolicyVersion& version) {
    return {{"VersionId", fmt::format("v{}", version.number)},
            {"IsDefaultVersion", version.number == policy.default_version},
            {"CreateDate", call.time(version.created)}};
}

std::vector<PolicyVersion>::const_iterator requested_version(const Call& call, const ManagedPolicy& policy) {
    const auto found =
        std::ranges::find(policy.versions, call.text("VersionId"),
                          [](const PolicyVersion& it) { return fmt::format("v{}", it.number); });
    if (found == policy.versions.end()) throw_no_such_entity("policy version", call.text("VersionId"));
    return found;
}

void make_default_version(const Call& call, ManagedPolicy& policy, const PolicyVersion& version) {
    policy.default_version = version.number;
    call.store().iam.managed_policies[requested_policy(call)] = version.document;
}

JsonObject create_policy_version(Call& call) {
    ManagedPolicy& policy = changeable_policy(call);
    if (policy.versions.size() >= 5)
        throw ApiError{
            409, "LimitExceeded", "A managed policy can have up to 5 versions. Delete one first.", {}};
    policy.versions.push_back({++policy.last_version, call.now,
                               checked_iam_policy(call, "PolicyDocument", iam::Policy::Kind::identity)});
    if (flag_at(call.in, "SetAsDefault")) make_default_version(call, policy, policy.versions.back());
    return {{"PolicyVersion", policy_version_json(call, policy, policy.versions.back())}};
}

JsonObject get_policy_version(Call& call) {
    const ManagedPolicy policy = referenced_policy(call, requested_policy(call));
    const PolicyVersion& version = *requested_version(call, policy);
    JsonObject out = policy_version_json(call, policy, version);
    out["Document"] = iam::percent_encoded(version.document);
    return {{"PolicyVersion", out}};
}

JsonObject list_policy_versions(Call& call) {
    const ManagedPolicy policy = referenced_policy(call, requested_policy(call));
    JsonArray all;
    for (const PolicyVersion& version : policy.versions)
        all.insert(all.begin(), policy_version_json(call, policy, version));
    return iam_list("Versions", all);
}

JsonObject set_default_policy_version(Call& call) {
    ManagedPolicy& policy = changeable_policy(call);
    make_default_version(call, policy, *requested_version(call, policy));
    return {};
}

JsonObject delete_policy_version(Call& call) {
    ManagedPolicy& policy = changeable_policy(call);
    const auto version = requested_version(call, policy);
    if (version->number == policy.default_version)
        throw ApiError{409, "DeleteConflict", "Cannot delete the default version of a policy.", {}};
    policy.versions.erase(version);
    return {};
}

JsonObject attach_managed_policy(Call& call) {
    const std::string reference = requested_policy(call);
    std::vector<std::string>& attached = iam_identity_of(call).attached_policies;
    if (std::ranges::count(attached, reference) == 0) attached.push_back(reference);
    return {};
}

JsonObject detach_managed_policy(Call& call) {
    // An AWS managed policy that strict mode does not know can still be detached.
    const std::string arn = call.text("PolicyArn");
    if (std::erase(iam_identity_of(call).attached_policies,
                   is_aws_policy(arn) ? arn : requested_policy(call)) == 0)
        throw_no_such_entity("attached policy", arn);
    return {};
}

JsonObject list_attached_policies(Call& call) {
    JsonArray all;
    for (const std::string& reference : iam_identity_of(call).attached_policies)
        all.push_back(JsonObject{{"PolicyName", policy_name_in(reference)},
                                 {"PolicyArn", referenced_policy_arn(call, reference)}});
    return iam_list("AttachedPolicies", all);
}

JsonObject list_policy_entities(Call& call) {
    JsonObject out = iam_list("PolicyGroups", {});
    for (const std::string kind : {"User", "Role"})
        out["Policy" + kind + 's'] = call.text("EntityFilter", kind) == kind
                                         ? policy_holders(call, kind, requested_policy(call))
                                         : JsonArray();
    return out;
}

/// Without a PermissionsBoundary in the input, it removes the boundary.
JsonObject set_permissions_boundary(Call& call) {
    const std::string arn = call.text("PermissionsBoundary");
    iam_identity_of(call).permissions_boundary = arn.empty() ? arn : policy_reference(call, arn);
    return {};
}

} // namespace

std::string policy_reference(const Call& call, const std::string& arn) {
    if (!arn.starts_with(std::string(iam::aws_policy_prefix) + '/')) {
        const std::string name = policy_name_in(arn);
        if (!call.store().iam.managed_policies.contains(name) || referenced_policy_arn(call, name) != arn)
            throw_no_such_entity("policy", arn);
        return name;
    }
    if (iam::find_aws_managed_policy(arn)) return arn;
    const std::string missing = fmt::format("Riparium does not include the AWS managed policy {}", arn);
    if (call.is_strict())
        throw ApiError{404, "NoSuchEntity", missing + ". Create a policy with CreatePolicy instead.", {}};
    call.add_note(missing + ", so it grants nothing here.");
    return arn;
}

std::string referenced_policy_arn(const Call& call, const std::string& reference) {
    return is_aws_policy(reference) ? reference : call.store().iam.arn_of("policy", reference);
}

std::vector<Operation> managed_policy_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource user{Resource::Type::user, "UserName"};
    constexpr Resource role{Resource::Type::role, "RoleName"};
    constexpr Resource new_policy{Resource::Type::policy, "PolicyName"};
    constexpr Resource policy{Resource::Type::arn, "PolicyArn"};
    return {
        {"CreatePolicy", aws_query, writes, needs("iam:CreatePolicy", new_policy), create_managed_policy},
        {"GetPolicy", aws_query, reads, needs("iam:GetPolicy", policy), get_managed_policy},
        {"DeletePolicy", aws_query, writes, needs("iam:DeletePolicy", policy), delete_managed_policy},
        {"ListPolicies", aws_query, reads, needs("iam:ListPolicies", any_resource), list_managed_policies},
        {"CreatePolicyVersion", aws_query, writes, needs("iam:CreatePolicyVersion", policy),
         create_policy_version},
        {"GetPolicyVersion", aws_query, reads, needs("iam:GetPolicyVersion", policy), get_policy_version},
        {"ListPolicyVersions", aws_query, reads, needs("iam:ListPolicyVersions", policy),
         list_policy_versions},
        {"SetDefaultPolicyVersion", aws_query, writes, needs("iam:SetDefaultPolicyVersion", policy),
         set_default_policy_version},
        {"DeletePolicyVersion", aws_query, writes, needs("iam:DeletePolicyVersion", policy),
         delete_policy_version},
        {"ListEntitiesForPolicy", aws_query, reads, needs("iam:ListEntitiesForPolicy", policy),
         list_policy_entities},
        {"AttachUserPolicy", aws_query, writes, needs("iam:AttachUserPolicy", user), attach_managed_policy},
        {"AttachRolePolicy", aws_query, writes, needs("iam:AttachRolePolicy", role), attach_managed_policy},
        {"DetachUserPolicy", aws_query, writes, needs("iam:DetachUserPolicy", user), detach_managed_policy},
        {"DetachRolePolicy", aws_query, writes, needs("iam:DetachRolePolicy", role), detach_managed_policy},
        {"ListAttachedUserPolicies", aws_query, reads, needs("iam:ListAttachedUserPolicies", user),
         list_attached_policies},
        {"ListAttachedRolePolicies", aws_query, reads, needs("iam:ListAttachedRolePolicies", role),
         list_attached_policies},
        {"PutUserPermissionsBoundary", aws_query, writes, needs("iam:PutUserPermissionsBoundary", user),
         set_permissions_boundary},
        {"PutRolePermissionsBoundary", aws_query, writes, needs("iam:PutRolePermissionsBoundary", role),
         set_permissions_boundary},
        {"DeleteUserPermissionsBoundary", aws_query, writes, needs("iam:DeleteUserPermissionsBoundary", user),
         set_permissions_boundary},
        {"DeleteRolePermissionsBoundary", aws_query, writes, needs("iam:DeleteRolePermissionsBoundary", role),
         set_permissions_boundary}};
}

} // namespace gateway
