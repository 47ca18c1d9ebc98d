// IAM: users, roles, inline policies, access keys and instance profiles.
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/services/iam_entities.h"
#include "aws/gateway/services/resource_tags.h"
#include "base/text.h"
#include "kafka/iam/cluster_access.h"
#include "kafka/iam/sigv4.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

/// Users and roles share handlers. Returns which of the two the input names.
std::string kind_of(const Call& call) {
    return call.in.contains("RoleName") ? "Role" : "User";
}

std::map<std::string, IamIdentity>& identities_of(const Call& call) {
    return kind_of(call) == "Role" ? call.store().iam.roles : call.store().iam.users;
}

[[noreturn]] void throw_entity_exists(std::string_view kind, std::string_view name) {
    throw ApiError{
        409, "EntityAlreadyExists", fmt::format("{} with name {} already exists.", kind, name), {}};
}

JsonObject identity_json(const Call& call, const std::string& kind, const std::string& name,
                         const IamIdentity& identity) {
    JsonObject out = iam_entity_json(call, kind, name, identity);
    if (!identity.permissions_boundary.empty())
        out["PermissionsBoundary"] = {
            {"PermissionsBoundaryType", "Policy"},
            {"PermissionsBoundaryArn", referenced_policy_arn(call, identity.permissions_boundary)}};
    if (kind != "Role") return out;
    out["AssumeRolePolicyDocument"] = iam::percent_encoded(identity.trust_policy);
    out["MaxSessionDuration"] = identity.max_session_seconds.value_or(3600);
    return out;
}

JsonObject get_identity(Call& call) {
    const std::string kind = kind_of(call);
    return {{kind, identity_json(call, kind, call.text(kind + "Name"), iam_identity_of(call))}};
}

JsonObject create_identity(Call& call) {
    const std::string kind = kind_of(call), name = call.text(kind + "Name");
    check_iam_name(name);
    if (identities_of(call).contains(name)) throw_entity_exists(kind, name);
    IamIdentity& identity = identities_of(call)[name];
    init_iam_entity(call, identity, kind == "Role" ? "AROA" : "AIDA");
    if (kind == "Role")
        identity.trust_policy =
            checked_iam_policy(call, "AssumeRolePolicyDocument", iam::Policy::Kind::trust);
    call.read("MaxSessionDuration", identity.max_session_seconds);
    if (call.in.contains("PermissionsBoundary"))
        identity.permissions_boundary = policy_reference(call, call.text("PermissionsBoundary"));
    return get_identity(call);
}

JsonObject update_iam_role(Call& call) {
    call.read("Description", iam_identity_of(call).description);
    call.read("MaxSessionDuration", iam_identity_of(call).max_session_seconds);
    return get_identity(call);
}

JsonObject update_iam_user(Call& call) {
    IamIdentity user = iam_identity_of(call);
    const std::string name = call.text("NewUserName", call.text("UserName"));
    check_iam_name(name);
    call.read("NewPath", user.path);
    IamStore& store = call.store().iam;
    // As on AWS, the caller needs the permission for the new name too: policies may grant access by name.
    require_api_action(call, "iam:UpdateUser",
                       fmt::format("arn:aws:iam::{}:user{}{}", iam::account_id, user.path, name));
    store.users.erase(call.text("UserName"));
    if (!store.users.emplace(name, std::move(user)).second) throw_entity_exists("User", name);
    return {};
}

JsonObject delete_identity(Call& call) {
    const IamIdentity& identity = iam_identity_of(call);
    if (!call.by_owner && (!identity.access_keys.empty() || !identity.inline_policies.empty() ||
                           !identity.attached_policies.empty()))
        throw ApiError{
            409, "DeleteConflict", "Cannot delete entity, must delete policies and access keys first.", {}};
    for (auto& [name, profile] : call.store().iam.instance_profiles) {
        if (profile.role.empty() || profile.role != call.text("RoleName")) continue;
        if (!call.by_owner)
            throw ApiError{409,
                           "DeleteConflict",
                           "Cannot delete entity, must remove roles from instance profile first.",
                           {}};
        profile.role.clear();
    }
    for (const auto& [id, secret] : identity.access_keys) call.store().iam.deleted_keys.push_back(id);
    identities_of(call).erase(call.text(kind_of(call) + "Name"));
    return {};
}

JsonObject list_iam_identities(Call& call) {
    const std::string kind = call.operation->name == "ListRoles" ? "Role" : "User";
    JsonArray all;
    for (const auto& [name, identity] : kind == "Role" ? call.store().iam.roles : call.store().iam.users)
        if (identity.path.starts_with(call.text("PathPrefix")))
            all.push_back(identity_json(call, kind, name, identity));
    return iam_list(kind + 's', all);
}

/// Lists what a user cannot have here. Tools ask for these lists before they delete a user.
JsonObject list_absent_user_items(Call& call) {
    if (call.in.contains("UserName")) iam_identity_of(call);
    const std::string_view operation = call.operation->name;
    return iam_list(operation == "ListGroupsForUser" ? "Groups"
                    : operation == "ListSigningCertificates"
                        ? "Certificates"
                        : operation.substr(std::string_view("List").size()),
                    {});
}

JsonObject put_inline_policy(Call& call) {
    check_iam_name(call.text("PolicyName"));
    const std::string document = checked_iam_policy(call, "PolicyDocument", iam::Policy::Kind::identity);
    iam_identity_of(call).inline_policies[call.text("PolicyName")] = document;
    return {};
}

JsonObject get_inline_policy(Call& call) {
    const std::string* document = find_in(iam_identity_of(call).inline_policies, call.text("PolicyName"));
    if (!document) throw_no_such_entity("policy", call.text("PolicyName"));
    JsonObject out = call.in;
    out["PolicyDocument"] = iam::percent_encoded(*document);
    return out;
}

JsonObject delete_inline_policy(Call& call) {
    if (iam_identity_of(call).inline_policies.erase(call.text("PolicyName")) == 0)
        throw_no_such_entity("policy", call.text("PolicyName"));
    return {};
}

JsonObject list_inline_policies(Call& call) {
    JsonArray names;
    for (const auto& [name, document] : iam_identity_of(call).inline_policies) names.emplace_back(name);
    return iam_list("PolicyNames", names);
}

JsonObject update_trust_policy(Call& call) {
    const std::string document = checked_iam_policy(call, "PolicyDocument", iam::Policy::Kind::trust);
    iam_identity_of(call).trust_policy = document;
    return {};
}

JsonObject access_key_json(const Call& call, const IamIdentity& user, const std::string& id) {
    const base::TimestampMs* created = find_in(user.key_dates, id);
    return {{"UserName", call.text("UserName")},
            {"AccessKeyId", id},
            {"Status", user.inactive_keys.contains(id) ? "Inactive" : "Active"},
            {"CreateDate", call.time(created ? *created : user.created)}};
}

JsonObject create_access_key(Call& call) {
    IamIdentity& user = iam_identity_of(call);
    if (user.access_keys.size() >= 2)
        throw ApiError{409, "LimitExceeded", "Cannot exceed quota for AccessKeysPerUser: 2", {}};
    const std::string id = "AKIA" + random_id(16);
    user.key_dates[id] = call.now;
    JsonObject key = access_key_json(call, user, id);
    key["SecretAccessKey"] = user.access_keys[id] = random_id(40);
    return {{"AccessKey", key}};
}

JsonObject list_access_keys(Call& call) {
    const IamIdentity& user = iam_identity_of(call);
    JsonArray all;
    for (const auto& [id, secret] : user.access_keys) all.push_back(access_key_json(call, user, id));
    return iam_list("AccessKeyMetadata", all);
}

JsonObject update_access_key(Call& call) {
    IamIdentity& user = iam_identity_of(call);
    const std::string id = call.text("AccessKeyId");
    if (!user.access_keys.contains(id)) throw_no_such_entity("access key", id);
    user.inactive_keys.erase(id);
    if (call.text("Status") != "Active") user.inactive_keys.insert(id);
    return {};
}

JsonObject delete_access_key(Call& call) {
    IamIdentity& user = iam_identity_of(call);
    const std::string id = call.text("AccessKeyId");
    if (user.access_keys.erase(id) == 0) throw_no_such_entity("access key", id);
    user.key_dates.erase(id);
    user.inactive_keys.erase(id);
    call.store().iam.deleted_keys.push_back(id);
    return {};
}

InstanceProfile& instance_profile_of(const Call& call) {
    const std::string name = call.text("InstanceProfileName");
    InstanceProfile* profile = find_in(call.store().iam.instance_profiles, name);
    if (!profile) throw_no_such_entity("instance profile", name);
    return *profile;
}

JsonObject instance_profile_json(const Call& call, const std::string& name, const InstanceProfile& profile) {
    JsonObject out = iam_entity_json(call, "InstanceProfile", name, profile);
    JsonArray& roles = make_array_at(out, "Roles");
    if (const IamIdentity* role = find_in(call.store().iam.roles, profile.role))
        roles.push_back(identity_json(call, "Role", profile.role, *role));
    return out;
}

JsonObject get_instance_profile(Call& call) {
    return {{"InstanceProfile",
             instance_profile_json(call, call.text("InstanceProfileName"), instance_profile_of(call))}};
}

JsonObject create_instance_profile(Call& call) {
    const auto [entry, is_new] =
        call.store().iam.instance_profiles.try_emplace(call.text("InstanceProfileName"));
    if (!is_new) throw_entity_exists("Instance profile", entry->first);
    init_iam_entity(call, entry->second, "AIPA");
    return get_instance_profile(call);
}

JsonObject delete_instance_profile(Call& call) {
    if (!instance_profile_of(call).role.empty())
        throw ApiError{409,
                       "DeleteConflict",
                       "Cannot delete entity, must remove roles from instance profile first.",
                       {}};
    call.store().iam.instance_profiles.erase(call.text("InstanceProfileName"));
    return {};
}

JsonObject list_instance_profiles(Call& call) {
    if (call.in.contains("RoleName")) iam_identity_of(call);
    JsonArray all;
    for (const auto& [name, profile] : call.store().iam.instance_profiles)
        if (call.text("RoleName", profile.role) == profile.role &&
            profile.path.starts_with(call.text("PathPrefix")))
            all.push_back(instance_profile_json(call, name, profile));
    return iam_list("InstanceProfiles", all);
}

JsonObject add_role_to_profile(Call& call) {
    iam_identity_of(call);
    require_pass_role(call, iam::role_arn(call.text("RoleName")), "ec2.amazonaws.com");
    if (!std::exchange(instance_profile_of(call).role, call.text("RoleName")).empty())
        throw ApiError{
            409, "LimitExceeded", "Cannot exceed quota for InstanceSessionsPerInstanceProfile: 1", {}};
    return {};
}

JsonObject remove_role_from_profile(Call& call) {
    if (std::exchange(instance_profile_of(call).role, {}) != call.text("RoleName"))
        throw_no_such_entity("role", call.text("RoleName"));
    return {};
}

ResourceTags& iam_tags_of(const Call& call) {
    if (call.in.contains("InstanceProfileName")) return instance_profile_of(call).tags;
    if (!call.in.contains("PolicyArn")) return iam_identity_of(call).tags;
    ManagedPolicy* policy =
        find_in(call.store().iam.policy_details, policy_reference(call, call.text("PolicyArn")));
    if (!policy) throw_api_error("InvalidInput", "Tags are not supported for AWS managed policies.");
    return policy->tags;
}

/// The input has Tags to add, or TagKeys to remove.
JsonObject change_iam_tags(Call& call) {
    add_resource_tags(call, iam_tags_of(call));
    remove_resource_tags(call, iam_tags_of(call));
    return {};
}

JsonObject list_iam_tags(Call& call) {
    return iam_list("Tags", resource_tag_list(iam_tags_of(call)));
}

JsonObject simulate_policy(Call& call) {
    const std::string who = iam::without_path(call.text("PolicySourceArn"));
    std::vector<std::string> resources = texts_at(call.in, "ResourceArns");
    if (resources.empty()) resources = {"*"};
    if (resources.size() * array_at(call.in, "ActionNames").size() > 1000)
        throw_api_error("InvalidInput",
                        "A simulation can evaluate at most 1000 combinations of action and resource.");
    std::optional<iam::Policy> resource_policy;
    if (call.in.contains("ResourcePolicy"))
        resource_policy =
            *iam::Policy::parse(checked_iam_policy(call, "ResourcePolicy", iam::Policy::Kind::resource),
                                iam::Policy::Kind::resource);
    JsonArray results;
    for (const std::string& action : texts_at(call.in, "ActionNames"))
        for (const std::string& resource : resources) {
            const JsonObject tags = call.tags_of(resource);
            const iam::Decision it = call.gateway.identity_store().decide(
                {who,
                 action,
                 resource,
                 "127.0.0.1",
                 call.now,
                 iam::region_of(resource),
                 {},
                 &tags,
                 action.starts_with("kafka-cluster:")}, // IAM listeners always use TLS.

                resource_policy ? &*resource_policy : nullptr);
            JsonArray matched;
            if (!it.deciding_statement.empty())
                matched.push_back(JsonObject{{"SourcePolicyId", it.deciding_statement}});
            results.push_back(JsonObject{{"EvalActionName", action},
                                         {"EvalResourceName", resource},
                                         {"MatchedStatements", matched},
                                         {"EvalDecision", it.allowed  ? "allowed"
                                                          : it.denied ? "explicitDeny"
                                                                      : "implicitDeny"}});
        }
    return {{"EvaluationResults", results}, {"IsTruncated", false}};
}

std::vector<Operation> iam_user_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource user{Resource::Type::user, "UserName"};
    return {
        {"CreateUser", aws_query, writes, needs("iam:CreateUser", user), create_identity},
        {"GetUser", aws_query, reads, needs("iam:GetUser", user), get_identity},
        {"UpdateUser", aws_query, writes, needs("iam:UpdateUser", user), update_iam_user},
        {"DeleteUser", aws_query, writes, needs("iam:DeleteUser", user), delete_identity},
        {"ListUsers", aws_query, reads, needs("iam:ListUsers", any_resource), list_iam_identities},
        {"TagUser", aws_query, writes, needs("iam:TagUser", user), change_iam_tags},
        {"UntagUser", aws_query, writes, needs("iam:UntagUser", user), change_iam_tags},
        {"ListUserTags", aws_query, reads, needs("iam:ListUserTags", user), list_iam_tags},
        {"PutUserPolicy", aws_query, writes, needs("iam:PutUserPolicy", user), put_inline_policy},
        {"GetUserPolicy", aws_query, reads, needs("iam:GetUserPolicy", user), get_inline_policy},
        {"DeleteUserPolicy", aws_query, writes, needs("iam:DeleteUserPolicy", user), delete_inline_policy},
        {"ListUserPolicies", aws_query, reads, needs("iam:ListUserPolicies", user), list_inline_policies},
        {"CreateAccessKey", aws_query, writes, needs("iam:CreateAccessKey", user), create_access_key},
        {"ListAccessKeys", aws_query, reads, needs("iam:ListAccessKeys", user), list_access_keys},
        {"UpdateAccessKey", aws_query, writes, needs("iam:UpdateAccessKey", user), update_access_key},
        {"DeleteAccessKey", aws_query, writes, needs("iam:DeleteAccessKey", user), delete_access_key},
        {"ListGroupsForUser", aws_query, reads, needs("iam:ListGroupsForUser", user), list_absent_user_items},
        {"ListMFADevices", aws_query, reads, needs("iam:ListMFADevices", user), list_absent_user_items},
        {"ListVirtualMFADevices", aws_query, reads, needs("iam:ListVirtualMFADevices", any_resource),
         list_absent_user_items},
        {"ListSSHPublicKeys", aws_query, reads, needs("iam:ListSSHPublicKeys", user), list_absent_user_items},
        {"ListSigningCertificates", aws_query, reads, needs("iam:ListSigningCertificates", user),
         list_absent_user_items},
        {"ListServiceSpecificCredentials", aws_query, reads,
         needs("iam:ListServiceSpecificCredentials", user), list_absent_user_items},
        {"DeleteLoginProfile", aws_query, reads, needs("iam:DeleteLoginProfile", user),
         [](Call& call) -> JsonObject { throw_no_such_entity("login profile", call.text("UserName")); }}};
}

std::vector<Operation> iam_role_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource role{Resource::Type::role, "RoleName"};
    constexpr Resource profile{Resource::Type::profile, "InstanceProfileName"};
    return {
        {"CreateRole", aws_query, writes, needs("iam:CreateRole", role), create_identity},
        {"GetRole", aws_query, reads, needs("iam:GetRole", role), get_identity},
        {"UpdateRole", aws_query, writes, needs("iam:UpdateRole", role), update_iam_role},
        {"UpdateRoleDescription", aws_query, writes, needs("iam:UpdateRoleDescription", role),
         update_iam_role},
        {"DeleteRole", aws_query, writes, needs("iam:DeleteRole", role), delete_identity},
        {"ListRoles", aws_query, reads, needs("iam:ListRoles", any_resource), list_iam_identities},
        {"TagRole", aws_query, writes, needs("iam:TagRole", role), change_iam_tags},
        {"UntagRole", aws_query, writes, needs("iam:UntagRole", role), change_iam_tags},
        {"ListRoleTags", aws_query, reads, needs("iam:ListRoleTags", role), list_iam_tags},
        {"UpdateAssumeRolePolicy", aws_query, writes, needs("iam:UpdateAssumeRolePolicy", role),
         update_trust_policy},
        {"PutRolePolicy", aws_query, writes, needs("iam:PutRolePolicy", role), put_inline_policy},
        {"GetRolePolicy", aws_query, reads, needs("iam:GetRolePolicy", role), get_inline_policy},
        {"DeleteRolePolicy", aws_query, writes, needs("iam:DeleteRolePolicy", role), delete_inline_policy},
        {"ListRolePolicies", aws_query, reads, needs("iam:ListRolePolicies", role), list_inline_policies},
        {"CreateInstanceProfile", aws_query, writes, needs("iam:CreateInstanceProfile", profile),
         create_instance_profile},
        {"GetInstanceProfile", aws_query, reads, needs("iam:GetInstanceProfile", profile),
         get_instance_profile},
        {"DeleteInstanceProfile", aws_query, writes, needs("iam:DeleteInstanceProfile", profile),
         delete_instance_profile},
        {"ListInstanceProfiles", aws_query, reads, needs("iam:ListInstanceProfiles", any_resource),
         list_instance_profiles},
        {"ListInstanceProfilesForRole", aws_query, reads, needs("iam:ListInstanceProfilesForRole", role),
         list_instance_profiles},
        {"AddRoleToInstanceProfile", aws_query, writes, needs("iam:AddRoleToInstanceProfile", profile),
         add_role_to_profile},
        {"RemoveRoleFromInstanceProfile", aws_query, writes,
         needs("iam:RemoveRoleFromInstanceProfile", profile), remove_role_from_profile},
        {"TagInstanceProfile", aws_query, writes, needs("iam:TagInstanceProfile", profile), change_iam_tags},
        {"UntagInstanceProfile", aws_query, writes, needs("iam:UntagInstanceProfile", profile),
         change_iam_tags},
        {"ListInstanceProfileTags", aws_query, reads, needs("iam:ListInstanceProfileTags", profile),
         list_iam_tags}};
}

} // namespace

void throw_no_such_entity(std::string_view what, std::string_view name) {
    throw ApiError{404, "NoSuchEntity", fmt::format("The {} with name {} cannot be found.", what, name), {}};
}

IamIdentity& iam_identity_of(const Call& call) {
    const std::string name = call.text(kind_of(call) + "Name");
    IamIdentity* found = find_in(identities_of(call), name);
    if (!found) throw_no_such_entity(kind_of(call) == "Role" ? "role" : "user", name);
    return *found;
}

std::string checked_iam_policy(const Call& call, const char* parameter, iam::Policy::Kind kind) {
    if (const auto policy = iam::Policy::parse(call.text(parameter), kind); !policy)
        throw_api_error("MalformedPolicyDocument", policy.error().detail);
    return call.text(parameter);
}

void init_iam_entity(const Call& call, IamEntity& entity, std::string_view id_prefix) {
    entity.id = std::string(id_prefix) + random_id(17);
    entity.created = call.now;
    entity.path = call.text("Path", "/");
    entity.description = call.text("Description");
    add_resource_tags(call, entity.tags);
}

JsonObject iam_entity_json(const Call& call, const std::string& kind, const std::string& name,
                           const IamEntity& entity) {
    const std::string type = kind == "InstanceProfile" ? "instance-profile" : base::lower_case(kind);
    JsonObject out{{"Path", entity.path},
                   {"Arn", call.store().iam.arn_of(type, name)},
                   {"CreateDate", call.time(entity.created)}};
    out[kind + "Name"] = name;
    out[kind + "Id"] = entity.id;
    if (!entity.description.empty()) out["Description"] = entity.description;
    if (!entity.tags.empty()) out["Tags"] = resource_tag_list(entity.tags);
    return out;
}

JsonObject iam_list(std::string_view name, JsonArray items) {
    return {{name, std::move(items)}, {"IsTruncated", false}};
}

void check_iam_name(const std::string& name) {
    const auto fits = [](unsigned char c) {
        return (c < 128 && std::isalnum(c) != 0) ||
               std::string_view("+=,.@_-").find(char(c)) != std::string_view::npos;
    };
    if (name.empty() || name.size() > 64 || !std::ranges::all_of(name, fits))
        throw_api_error(
            "ValidationError",
            fmt::format("\"{}\" is not a valid name. Use 1 to 64 letters, digits or the characters +=,.@_-.",
                        name));
}

Service iam_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource policy{Resource::Type::arn, "PolicyArn"};
    constexpr Resource principal{Resource::Type::arn, "PolicySourceArn"};
    Service service{"iam",
                    "ValidationError",
                    {{"TagPolicy", aws_query, writes, needs("iam:TagPolicy", policy), change_iam_tags},
                     {"UntagPolicy", aws_query, writes, needs("iam:UntagPolicy", policy), change_iam_tags},
                     {"ListPolicyTags", aws_query, reads, needs("iam:ListPolicyTags", policy), list_iam_tags},
                     {"SimulatePrincipalPolicy", aws_query, reads,
                      needs("iam:SimulatePrincipalPolicy", principal), simulate_policy}}};
    for (const auto family : {iam_user_operations, iam_role_operations, managed_policy_operations})
        std::ranges::move(family(), std::back_inserter(service.operations));
    return service;
}

} // namespace gateway
