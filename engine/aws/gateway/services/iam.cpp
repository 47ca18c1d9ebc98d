// IAM: users, roles, inline policies, access keys and instance profiles.
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/services/iam_entities.h"
#include "base/text.h"
#include "kafka/iam/cluster_access.h"
#include "kafka/iam/sigv4.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

void describe_identity(const Call& call, const IamIdentity& identity, auto& out) {
    describe_iam_entity(identity, out);
    if (!identity.permissions_boundary.empty()) {
        out.permissions_boundary.edit() = {.permissions_boundary_type = "Policy",
                                           .permissions_boundary_arn =
                                               referenced_policy_arn(call, identity.permissions_boundary)};
    }
}

aws::iam::GetUser::Response get_iam_user(Call& call, const aws::iam::GetUser& in) {
    return {.user = describe_iam_user(call, in.user_name)};
}

aws::iam::GetRole::Response get_iam_role(Call& call, const aws::iam::GetRole& in) {
    return {.role = describe_iam_role(call, in.role_name)};
}

aws::iam::CreateUser::Response create_iam_user(Call& call, const aws::iam::CreateUser& in) {
    check_iam_name(in.user_name);
    if (call.store().iam.users.contains(in.user_name)) throw_entity_exists("User", in.user_name);
    IamIdentity& user = call.store().iam.users[in.user_name];
    init_iam_entity(call, in, user, "AIDA");
    if (in.permissions_boundary.is_set())
        user.permissions_boundary = policy_reference(call, *in.permissions_boundary);
    return {.user = describe_iam_user(call, in.user_name)};
}

aws::iam::CreateRole::Response create_iam_role(Call& call, const aws::iam::CreateRole& in) {
    check_iam_name(in.role_name);
    if (call.store().iam.roles.contains(in.role_name)) throw_entity_exists("Role", in.role_name);

    IamIdentity& role = call.store().iam.roles[in.role_name];
    init_iam_entity(call, in, role, "AROA");
    check_iam_policy(in.assume_role_policy_document, iam::Policy::Kind::trust);
    role.trust_policy = in.assume_role_policy_document;
    role.description = *in.description;
    role.max_session_seconds = in.max_session_duration.optional;
    if (in.permissions_boundary.is_set())
        role.permissions_boundary = policy_reference(call, *in.permissions_boundary);

    return {.role = describe_iam_role(call, in.role_name)};
}

aws::iam::UpdateRole::Response update_iam_role(Call& call, const aws::iam::UpdateRole& in) {
    IamIdentity& role = iam_role_of(call, in.role_name);
    if (in.description.is_set()) role.description = *in.description;
    if (in.max_session_duration.is_set()) role.max_session_seconds = *in.max_session_duration;
    return {.role = describe_iam_role(call, in.role_name)};
}

aws::iam::UpdateRoleDescription::Response update_role_description(Call& call,
                                                                  const aws::iam::UpdateRoleDescription& in) {
    iam_role_of(call, in.role_name).description = in.description;
    return {.role = describe_iam_role(call, in.role_name)};
}

void update_iam_user(Call& call, const aws::iam::UpdateUser& in) {
    IamIdentity user = iam_user_of(call, in.user_name);
    const std::string name = in.new_user_name.value_or(in.user_name);
    check_iam_name(name);
    if (in.new_path.is_set()) user.path = *in.new_path;

    IamStore& store = call.store().iam;
    // As on AWS, the caller needs the permission for the new name too: policies may grant access by name.
    require_api_action(call, "iam:UpdateUser",
                       fmt::format("arn:aws:iam::{}:user{}{}", iam::account_id, user.path, name));
    store.users.erase(in.user_name);
    if (!store.users.emplace(name, std::move(user)).second) throw_entity_exists("User", name);
}

void check_identity_deletable(const Call& call, const IamIdentity& identity) {
    if (!call.by_owner && (!identity.access_keys.empty() || !identity.inline_policies.empty() ||
                           !identity.attached_policies.empty())) {
        throw ApiError{
            409, "DeleteConflict", "Cannot delete entity, must delete policies and access keys first.", {}};
    }
}

void delete_iam_user(Call& call, const aws::iam::DeleteUser& in) {
    const IamIdentity& user = iam_user_of(call, in.user_name);
    check_identity_deletable(call, user);
    call.store().iam.erase_user(in.user_name);
}

void delete_iam_role(Call& call, const aws::iam::DeleteRole& in) {
    check_identity_deletable(call, iam_role_of(call, in.role_name));
    const auto holds_role = [&](const auto& profile) { return profile.second.role == in.role_name; };
    if (!call.by_owner && std::ranges::any_of(call.store().iam.instance_profiles, holds_role)) {
        throw ApiError{409,
                       "DeleteConflict",
                       "Cannot delete entity, must remove roles from instance profile first.",
                       {}};
    }

    call.store().iam.erase_role(in.role_name);
}

aws::iam::ListUsers::Response list_iam_users(Call& call, const aws::iam::ListUsers& in) {
    std::vector<aws::iam::User> all;
    for (const auto& [name, user] : call.store().iam.users)
        if (user.path.starts_with(*in.path_prefix)) all.push_back(describe_iam_user(call, name));
    return {.users = all, .is_truncated = false};
}

aws::iam::ListRoles::Response list_iam_roles(Call& call, const aws::iam::ListRoles& in) {
    std::vector<aws::iam::Role> all;
    for (const auto& [name, role] : call.store().iam.roles)
        if (role.path.starts_with(*in.path_prefix)) all.push_back(describe_iam_role(call, name));
    return {.roles = all, .is_truncated = false};
}

/// Lists what a user cannot have here. Tools ask for these lists before they delete a user.
template <class Request>
typename Request::Response list_absent_items(Call& call, const Request& in) {
    if constexpr (requires { in.user_name; })
        if (const aws::Member<std::string> name = in.user_name; name.is_set()) iam_user_of(call, *name);
    typename Request::Response out{.is_truncated = false};
    auto& [items, is_truncated] = out; // Each response has its own name for the list.
    items.edit();
    return out;
}

void delete_login_profile(Call&, const aws::iam::DeleteLoginProfile& in) {
    throw_no_such_entity("login profile", *in.user_name);
}

template <class Request>
void put_inline_policy(Call& call, const Request& in) {
    check_iam_policy(in.policy_document, iam::Policy::Kind::identity);
    iam_identity_of(call, in).inline_policies[in.policy_name] = in.policy_document;
}

template <class Request>
typename Request::Response get_inline_policy(Call& call, const Request& in) {
    const auto& [identity_name, policy_name] = in;
    const std::string* document = find_in(iam_identity_of(call, in).inline_policies, policy_name);
    if (!document) throw_no_such_entity("policy", policy_name);
    return {identity_name, policy_name, base::percent_encoded(*document)};
}

template <class Request>
void delete_inline_policy(Call& call, const Request& in) {
    if (iam_identity_of(call, in).inline_policies.erase(in.policy_name) == 0)
        throw_no_such_entity("policy", in.policy_name);
}

template <class Request>
typename Request::Response list_inline_policies(Call& call, const Request& in) {
    std::vector<std::string> names;
    for (const auto& [name, document] : iam_identity_of(call, in).inline_policies) names.emplace_back(name);
    return {.policy_names = names, .is_truncated = false};
}

void update_trust_policy(Call& call, const aws::iam::UpdateAssumeRolePolicy& in) {
    check_iam_policy(in.policy_document, iam::Policy::Kind::trust);
    iam_role_of(call, in.role_name).trust_policy = in.policy_document;
}

aws::iam::CreateAccessKey::Response create_access_key(Call& call, const aws::iam::CreateAccessKey& in) {
    IamIdentity& user = iam_user_of(call, in.user_name);
    if (user.access_keys.size() >= 2)
        throw ApiError{409, "LimitExceeded", "Cannot exceed quota for AccessKeysPerUser: 2", {}};

    const std::string id = "AKIA" + random_id(16);
    user.key_dates[id] = call.now;
    user.access_keys[id] = random_id(40);

    return {aws::iam::AccessKey{.user_name = in.user_name,
                                .access_key_id = id,
                                .status = "Active",
                                .secret_access_key = user.access_keys[id],
                                .create_date = call.now}};
}

aws::iam::ListAccessKeys::Response list_access_keys(Call& call, const aws::iam::ListAccessKeys& in) {
    const IamIdentity& user = iam_user_of(call, in.user_name);
    std::vector<aws::iam::AccessKeyMetadata> all;
    for (const auto& [id, secret] : user.access_keys) {
        all.push_back({.user_name = in.user_name,
                       .access_key_id = id,
                       .status = user.inactive_keys.contains(id) ? "Inactive" : "Active",
                       .create_date = user.key_dates.contains(id) ? user.key_dates.at(id) : user.created});
    }
    return {.access_key_metadata = all, .is_truncated = false};
}

void update_access_key(Call& call, const aws::iam::UpdateAccessKey& in) {
    IamIdentity& user = iam_user_of(call, in.user_name);
    if (!user.access_keys.contains(in.access_key_id)) throw_no_such_entity("access key", in.access_key_id);
    user.inactive_keys.erase(in.access_key_id);
    if (in.status != "Active") user.inactive_keys.insert(in.access_key_id);
}

void delete_access_key(Call& call, const aws::iam::DeleteAccessKey& in) {
    IamIdentity& user = iam_user_of(call, in.user_name);
    if (user.access_keys.erase(in.access_key_id) == 0) throw_no_such_entity("access key", in.access_key_id);
    user.key_dates.erase(in.access_key_id);
    user.inactive_keys.erase(in.access_key_id);
    call.store().iam.deleted_keys.push_back(in.access_key_id);
}

InstanceProfile& instance_profile_of(const Call& call, const std::string& name) {
    InstanceProfile* profile = find_in(call.store().iam.instance_profiles, name);
    if (!profile) throw_no_such_entity("instance profile", name);
    return *profile;
}

aws::iam::InstanceProfile describe_instance_profile(const Call& call, const std::string& name) {
    const InstanceProfile& profile = instance_profile_of(call, name);
    aws::iam::InstanceProfile out{.instance_profile_name = name,
                                  .instance_profile_id = profile.id,
                                  .arn = call.store().iam.arn_of("instance-profile", name)};
    describe_iam_entity(profile, out);
    auto& roles = out.roles.edit();
    if (call.store().iam.roles.contains(profile.role)) roles.push_back(describe_iam_role(call, profile.role));
    return out;
}

aws::iam::GetInstanceProfile::Response get_instance_profile(Call& call,
                                                            const aws::iam::GetInstanceProfile& in) {
    return {.instance_profile = describe_instance_profile(call, in.instance_profile_name)};
}

aws::iam::CreateInstanceProfile::Response create_instance_profile(Call& call,
                                                                  const aws::iam::CreateInstanceProfile& in) {
    const auto [entry, is_new] = call.store().iam.instance_profiles.try_emplace(in.instance_profile_name);
    if (!is_new) throw_entity_exists("Instance profile", entry->first);
    init_iam_entity(call, in, entry->second, "AIPA");
    return {.instance_profile = describe_instance_profile(call, in.instance_profile_name)};
}

void delete_instance_profile(Call& call, const aws::iam::DeleteInstanceProfile& in) {
    if (!instance_profile_of(call, in.instance_profile_name).role.empty()) {
        throw ApiError{409,
                       "DeleteConflict",
                       "Cannot delete entity, must remove roles from instance profile first.",
                       {}};
    }
    call.store().iam.instance_profiles.erase(in.instance_profile_name);
}

aws::iam::ListInstanceProfiles::Response list_instance_profiles(Call& call,
                                                                const aws::iam::ListInstanceProfiles& in) {
    std::vector<aws::iam::InstanceProfile> all;
    for (const auto& [name, profile] : call.store().iam.instance_profiles)
        if (profile.path.starts_with(*in.path_prefix)) all.push_back(describe_instance_profile(call, name));
    return {.instance_profiles = all, .is_truncated = false};
}

aws::iam::ListInstanceProfilesForRole::Response
list_role_profiles(Call& call, const aws::iam::ListInstanceProfilesForRole& in) {
    iam_role_of(call, in.role_name);
    std::vector<aws::iam::InstanceProfile> all;
    for (const auto& [name, profile] : call.store().iam.instance_profiles)
        if (profile.role == in.role_name) all.push_back(describe_instance_profile(call, name));
    return {.instance_profiles = all, .is_truncated = false};
}

void add_role_to_profile(Call& call, const aws::iam::AddRoleToInstanceProfile& in) {
    iam_role_of(call, in.role_name);
    require_pass_role(call, iam::role_arn(in.role_name), "ec2.amazonaws.com");
    if (!std::exchange(instance_profile_of(call, in.instance_profile_name).role, in.role_name).empty()) {
        throw ApiError{
            409, "LimitExceeded", "Cannot exceed quota for InstanceSessionsPerInstanceProfile: 1", {}};
    }
}

void remove_role_from_profile(Call& call, const aws::iam::RemoveRoleFromInstanceProfile& in) {
    if (std::exchange(instance_profile_of(call, in.instance_profile_name).role, {}) != in.role_name)
        throw_no_such_entity("role", in.role_name);
}

ResourceTags& iam_tags_of(const Call& call, const auto& in) {
    if constexpr (requires { in.instance_profile_name; }) {
        return instance_profile_of(call, in.instance_profile_name).tags;
    } else if constexpr (requires { in.policy_arn; }) {
        ManagedPolicy* policy =
            find_in(call.store().iam.policy_details, policy_reference(call, in.policy_arn));
        if (!policy) throw_api_error("InvalidInput", "Tags are not supported for AWS managed policies.");
        return policy->tags;
    } else {
        return iam_identity_of(call, in).tags;
    }
}

template <class Request>
void add_iam_tags(Call& call, const Request& in) {
    add_resource_tags(call, iam_tags_of(call, in), resource_tag_map(in.tags));
}

template <class Request>
void remove_iam_tags(Call& call, const Request& in) {
    remove_resource_tags(iam_tags_of(call, in), in.tag_keys);
}

template <class Request>
typename Request::Response list_iam_tags(Call& call, const Request& in) {
    return {.tags = resource_tag_list<aws::iam::Tag>(iam_tags_of(call, in)), .is_truncated = false};
}

aws::iam::SimulatePrincipalPolicy::Response simulate_policy(Call& call,
                                                            const aws::iam::SimulatePrincipalPolicy& in) {
    const std::string who = iam::without_path(in.policy_source_arn);
    std::vector<std::string> resources = *in.resource_arns;
    if (resources.empty()) resources = {"*"};
    if (resources.size() * in.action_names.size() > 1000) {
        throw_api_error("InvalidInput",
                        "A simulation can evaluate at most 1000 combinations of action and resource.");
    }

    std::optional<iam::Policy> resource_policy;
    if (in.resource_policy.is_set())
        resource_policy = check_iam_policy(*in.resource_policy, iam::Policy::Kind::resource);

    std::vector<aws::iam::EvaluationResult> results;
    for (const std::string& action : in.action_names) {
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

            std::vector<aws::iam::Statement> matched;
            if (!it.deciding_statement.empty())
                matched.push_back({.source_policy_id = it.deciding_statement});
            results.push_back({.eval_action_name = action,
                               .eval_resource_name = resource,
                               .eval_decision = it.allowed  ? "allowed"
                                                : it.denied ? "explicitDeny"
                                                            : "implicitDeny",
                               .matched_statements = matched});
        }
    }

    return {.evaluation_results = results, .is_truncated = false};
}

std::vector<Operation> iam_user_operations() {
    using enum Effect;
    constexpr Resource user{Resource::Type::user, "UserName"};

    return {{writes, needs("iam:CreateUser", user), create_iam_user},
            {reads, needs("iam:GetUser", user), get_iam_user},
            {writes, needs("iam:UpdateUser", user), update_iam_user},
            {writes, needs("iam:DeleteUser", user), delete_iam_user},
            {reads, needs("iam:ListUsers", any_resource), list_iam_users},
            {writes, needs("iam:TagUser", user), add_iam_tags<aws::iam::TagUser>},
            {writes, needs("iam:UntagUser", user), remove_iam_tags<aws::iam::UntagUser>},
            {reads, needs("iam:ListUserTags", user), list_iam_tags<aws::iam::ListUserTags>},
            {writes, needs("iam:PutUserPolicy", user), put_inline_policy<aws::iam::PutUserPolicy>},
            {reads, needs("iam:GetUserPolicy", user), get_inline_policy<aws::iam::GetUserPolicy>},
            {writes, needs("iam:DeleteUserPolicy", user), delete_inline_policy<aws::iam::DeleteUserPolicy>},
            {reads, needs("iam:ListUserPolicies", user), list_inline_policies<aws::iam::ListUserPolicies>},
            {writes, needs("iam:CreateAccessKey", user), create_access_key},
            {reads, needs("iam:ListAccessKeys", user), list_access_keys},
            {writes, needs("iam:UpdateAccessKey", user), update_access_key},
            {writes, needs("iam:DeleteAccessKey", user), delete_access_key},
            {reads, needs("iam:ListMFADevices", user), list_absent_items<aws::iam::ListMFADevices>},
            {reads, needs("iam:ListVirtualMFADevices", any_resource),
             list_absent_items<aws::iam::ListVirtualMFADevices>},
            {reads, needs("iam:ListSSHPublicKeys", user), list_absent_items<aws::iam::ListSSHPublicKeys>},
            {reads, needs("iam:ListSigningCertificates", user),
             list_absent_items<aws::iam::ListSigningCertificates>},
            {reads, needs("iam:ListServiceSpecificCredentials", user),
             list_absent_items<aws::iam::ListServiceSpecificCredentials>},
            {reads, needs("iam:DeleteLoginProfile", user), delete_login_profile}};
}

std::vector<Operation> group_policy_operations() {
    using enum Effect;
    constexpr Resource group{Resource::Type::group, "GroupName"};

    return {
        {writes, needs("iam:PutGroupPolicy", group), put_inline_policy<aws::iam::PutGroupPolicy>},
        {reads, needs("iam:GetGroupPolicy", group), get_inline_policy<aws::iam::GetGroupPolicy>},
        {writes, needs("iam:DeleteGroupPolicy", group), delete_inline_policy<aws::iam::DeleteGroupPolicy>},
        {reads, needs("iam:ListGroupPolicies", group), list_inline_policies<aws::iam::ListGroupPolicies>}};
}

std::vector<Operation> iam_role_operations() {
    using enum Effect;
    constexpr Resource role{Resource::Type::role, "RoleName"};
    constexpr Resource profile{Resource::Type::profile, "InstanceProfileName"};

    return {
        {writes, needs("iam:CreateRole", role), create_iam_role},
        {reads, needs("iam:GetRole", role), get_iam_role},
        {writes, needs("iam:UpdateRole", role), update_iam_role},
        {writes, needs("iam:UpdateRoleDescription", role), update_role_description},
        {writes, needs("iam:DeleteRole", role), delete_iam_role},
        {reads, needs("iam:ListRoles", any_resource), list_iam_roles},
        {writes, needs("iam:TagRole", role), add_iam_tags<aws::iam::TagRole>},
        {writes, needs("iam:UntagRole", role), remove_iam_tags<aws::iam::UntagRole>},
        {reads, needs("iam:ListRoleTags", role), list_iam_tags<aws::iam::ListRoleTags>},
        {writes, needs("iam:UpdateAssumeRolePolicy", role), update_trust_policy},
        {writes, needs("iam:PutRolePolicy", role), put_inline_policy<aws::iam::PutRolePolicy>},
        {reads, needs("iam:GetRolePolicy", role), get_inline_policy<aws::iam::GetRolePolicy>},
        {writes, needs("iam:DeleteRolePolicy", role), delete_inline_policy<aws::iam::DeleteRolePolicy>},
        {reads, needs("iam:ListRolePolicies", role), list_inline_policies<aws::iam::ListRolePolicies>},
        {writes, needs("iam:CreateInstanceProfile", profile), create_instance_profile},
        {reads, needs("iam:GetInstanceProfile", profile), get_instance_profile},
        {writes, needs("iam:DeleteInstanceProfile", profile), delete_instance_profile},
        {reads, needs("iam:ListInstanceProfiles", any_resource), list_instance_profiles},
        {reads, needs("iam:ListInstanceProfilesForRole", role), list_role_profiles},
        {writes, needs("iam:AddRoleToInstanceProfile", profile), add_role_to_profile},
        {writes, needs("iam:RemoveRoleFromInstanceProfile", profile), remove_role_from_profile},
        {writes, needs("iam:TagInstanceProfile", profile), add_iam_tags<aws::iam::TagInstanceProfile>},
        {writes, needs("iam:UntagInstanceProfile", profile), remove_iam_tags<aws::iam::UntagInstanceProfile>},
        {reads, needs("iam:ListInstanceProfileTags", profile),
         list_iam_tags<aws::iam::ListInstanceProfileTags>}};
}

} // namespace

void throw_no_such_entity(std::string_view what, std::string_view name) {
    throw ApiError{404, "NoSuchEntity", fmt::format("The {} with name {} cannot be found.", what, name), {}};
}

void throw_entity_exists(std::string_view kind, std::string_view name) {
    throw ApiError{
        409, "EntityAlreadyExists", fmt::format("{} with name {} already exists.", kind, name), {}};
}

aws::iam::User describe_iam_user(const Call& call, const std::string& name) {
    const IamIdentity& user = iam_user_of(call, name);
    aws::iam::User out{.user_name = name, .user_id = user.id, .arn = call.store().iam.arn_of("user", name)};
    describe_identity(call, user, out);
    return out;
}

aws::iam::Role describe_iam_role(const Call& call, const std::string& name) {
    const IamIdentity& role = iam_role_of(call, name);
    aws::iam::Role out{.role_name = name, .role_id = role.id, .arn = call.store().iam.arn_of("role", name)};
    describe_identity(call, role, out);
    out.assume_role_policy_document = base::percent_encoded(role.trust_policy);
    out.max_session_duration = role.max_session_seconds.value_or(3600);
    if (!role.description.empty()) out.description = role.description;
    return out;
}

IamIdentity& iam_user_of(const Call& call, const std::string& name) {
    if (IamIdentity* user = find_in(call.store().iam.users, name)) return *user;
    throw_no_such_entity("user", name);
}

IamIdentity& iam_role_of(const Call& call, const std::string& name) {
    if (IamIdentity* role = find_in(call.store().iam.roles, name)) return *role;
    throw_no_such_entity("role", name);
}

iam::Policy check_iam_policy(const std::string& document, iam::Policy::Kind kind) {
    auto policy = iam::Policy::parse(document, kind);
    if (!policy) throw_api_error("MalformedPolicyDocument", policy.error().detail);
    return std::move(*policy);
}

void check_iam_name(const std::string& name) {
    const auto fits = [](unsigned char c) {
        return (c < 128 && std::isalnum(c) != 0) ||
               std::string_view("+=,.@_-").find(char(c)) != std::string_view::npos;
    };
    if (name.empty() || name.size() > 64 || !std::ranges::all_of(name, fits)) {
        throw_api_error(
            "ValidationError",
            fmt::format("\"{}\" is not a valid name. Use 1 to 64 letters, digits or the characters +=,.@_-.",
                        name));
    }
}

Service iam_service() {
    using enum Effect;
    constexpr Resource policy{Resource::Type::arn, "PolicyArn"};
    constexpr Resource principal{Resource::Type::arn, "PolicySourceArn"};

    Service service{"iam",
                    "ValidationError",
                    {{writes, needs("iam:TagPolicy", policy), add_iam_tags<aws::iam::TagPolicy>},
                     {writes, needs("iam:UntagPolicy", policy), remove_iam_tags<aws::iam::UntagPolicy>},
                     {reads, needs("iam:ListPolicyTags", policy), list_iam_tags<aws::iam::ListPolicyTags>},
                     {reads, needs("iam:SimulatePrincipalPolicy", principal), simulate_policy}}};
    for (const auto family :
         {iam_user_operations, iam_role_operations, iam_group_operations, group_policy_operations,
          service_linked_role_operations, managed_policy_operations})
        std::ranges::move(family(), std::back_inserter(service.operations));
    return service;
}

} // namespace gateway
