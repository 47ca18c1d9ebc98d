// IAM: managed policies, their versions and attachments, and permissions boundaries.
#include "aws/gateway/operations.h"
#include "aws/gateway/services/iam_entities.h"
#include "base/text.h"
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

ManagedPolicy& changeable_policy(const Call& call, const std::string& arn) {
    const std::string reference = policy_reference(call, arn);
    if (is_aws_policy(reference)) {
        throw ApiError{
            403, "AccessDenied", "An AWS managed policy cannot be changed. Create your own policy.", {}};
    }
    return call.store().iam.policy_details.at(reference);
}

/// Counts the identities that have the policy attached, or as their permissions boundary.
std::int64_t policy_use_count(const Call& call, const std::string& reference, bool as_boundary) {
    const auto uses = [&](const auto& entry) {
        return as_boundary ? entry.second.permissions_boundary == reference
                           : std::ranges::count(entry.second.attached_policies, reference) > 0;
    };
    return std::ranges::count_if(call.store().iam.users, uses) +
           std::ranges::count_if(call.store().iam.roles, uses) +
           std::ranges::count_if(call.store().iam.groups, uses);
}

aws::iam::Policy describe_policy(const Call& call, const std::string& reference) {
    const ManagedPolicy policy = referenced_policy(call, reference);
    aws::iam::Policy out{.policy_name = policy_name_in(reference),
                         .arn = referenced_policy_arn(call, reference),
                         .default_version_id = fmt::format("v{}", policy.default_version),
                         .attachment_count = policy_use_count(call, reference, false),
                         .permissions_boundary_usage_count = policy_use_count(call, reference, true),
                         .is_attachable = true,
                         .update_date = policy.versions.back().created};

    describe_iam_entity(policy, out);
    if (!policy.id.empty()) out.policy_id = policy.id;
    if (!policy.description.empty()) out.description = policy.description;
    return out;
}

aws::iam::CreatePolicy::Response create_managed_policy(Call& call, const aws::iam::CreatePolicy& in) {
    check_iam_policy(in.policy_document, iam::Policy::Kind::identity);
    IamStore& store = call.store().iam;
    if (!store.managed_policies.emplace(in.policy_name, in.policy_document).second) {
        throw ApiError{409,
                       "EntityAlreadyExists",
                       fmt::format("A policy called {} already exists.", in.policy_name),
                       {}};
    }

    ManagedPolicy& policy = store.policy_details[in.policy_name];
    init_iam_entity(call, in, policy, "ANPA");
    policy.description = *in.description;
    policy.versions.push_back({1, call.now, in.policy_document});

    return {.policy = describe_policy(call, in.policy_name)};
}

aws::iam::GetPolicy::Response get_managed_policy(Call& call, const aws::iam::GetPolicy& in) {
    return {.policy = describe_policy(call, policy_reference(call, in.policy_arn))};
}

void delete_managed_policy(Call& call, const aws::iam::DeletePolicy& in) {
    const std::string name = policy_reference(call, in.policy_arn);
    if (changeable_policy(call, in.policy_arn).versions.size() > 1)
        throw ApiError{409, "DeleteConflict", "Cannot delete a policy that has more than one version.", {}};
    if (policy_use_count(call, name, false) + policy_use_count(call, name, true) > 0)
        throw ApiError{409, "DeleteConflict", "Cannot delete a policy attached to entities.", {}};
    call.store().iam.managed_policies.erase(name);
    call.store().iam.policy_details.erase(name);
}

aws::iam::ListPolicies::Response list_managed_policies(Call& call, const aws::iam::ListPolicies& in) {
    std::vector<std::string> references;
    if (*in.scope != "AWS")
        for (const auto& entry : call.store().iam.managed_policies) references.push_back(entry.first);
    if (*in.scope != "Local") {
        for (const iam::AwsManagedPolicy& policy : iam::aws_managed_policies())
            references.push_back(policy.arn);
    }

    std::vector<aws::iam::Policy> all;
    for (const std::string& reference : references) {
        if (auto policy = describe_policy(call, reference);
            policy.path->starts_with(*in.path_prefix) && (!*in.only_attached || *policy.attachment_count > 0))
            all.push_back(std::move(policy));
    }
    return {.policies = all, .is_truncated = false};
}

aws::iam::PolicyVersion describe_policy_version(const ManagedPolicy& policy, const PolicyVersion& version) {
    return {.version_id = fmt::format("v{}", version.number),
            .is_default_version = version.number == policy.default_version,
            .create_date = version.created};
}

auto requested_version(const ManagedPolicy& policy, const std::string& id) {
    const auto found = std::ranges::find(
        policy.versions, id, [](const PolicyVersion& it) { return fmt::format("v{}", it.number); });
    if (found == policy.versions.end()) throw_no_such_entity("policy version", id);
    return found;
}

void make_default_version(const Call& call, const std::string& arn, const PolicyVersion& version) {
    changeable_policy(call, arn).default_version = version.number;
    call.store().iam.managed_policies[policy_name_in(arn)] = version.document;
}

aws::iam::CreatePolicyVersion::Response create_policy_version(Call& call,
                                                              const aws::iam::CreatePolicyVersion& in) {
    ManagedPolicy& policy = changeable_policy(call, in.policy_arn);
    if (policy.versions.size() >= 5) {
        throw ApiError{
            409, "LimitExceeded", "A managed policy can have up to 5 versions. Delete one first.", {}};
    }
    check_iam_policy(in.policy_document, iam::Policy::Kind::identity);

    policy.versions.push_back({++policy.last_version, call.now, in.policy_document});
    if (*in.set_as_default) make_default_version(call, in.policy_arn, policy.versions.back());
    return {.policy_version = describe_policy_version(policy, policy.versions.back())};
}

aws::iam::GetPolicyVersion::Response get_policy_version(Call& call, const aws::iam::GetPolicyVersion& in) {
    const ManagedPolicy policy = referenced_policy(call, policy_reference(call, in.policy_arn));
    const PolicyVersion& version = *requested_version(policy, in.version_id);
    aws::iam::PolicyVersion out = describe_policy_version(policy, version);
    out.document = base::percent_encoded(version.document);
    return {.policy_version = out};
}

aws::iam::ListPolicyVersions::Response list_policy_versions(Call& call,
                                                            const aws::iam::ListPolicyVersions& in) {
    const ManagedPolicy policy = referenced_policy(call, policy_reference(call, in.policy_arn));
    std::vector<aws::iam::PolicyVersion> all;
    for (const PolicyVersion& version : policy.versions)
        all.insert(all.begin(), describe_policy_version(policy, version));
    return {.versions = all, .is_truncated = false};
}

void set_default_policy_version(Call& call, const aws::iam::SetDefaultPolicyVersion& in) {
    ManagedPolicy& policy = changeable_policy(call, in.policy_arn);
    make_default_version(call, in.policy_arn, *requested_version(policy, in.version_id));
}

void delete_policy_version(Call& call, const aws::iam::DeletePolicyVersion& in) {
    ManagedPolicy& policy = changeable_policy(call, in.policy_arn);
    const auto version = requested_version(policy, in.version_id);
    if (version->number == policy.default_version)
        throw ApiError{409, "DeleteConflict", "Cannot delete the default version of a policy.", {}};
    policy.versions.erase(version);
}

template <class Request>
void attach_managed_policy(Call& call, const Request& in) {
    const std::string reference = policy_reference(call, in.policy_arn);
    std::vector<std::string>& attached = iam_identity_of(call, in).attached_policies;
    if (std::ranges::count(attached, reference) == 0) attached.push_back(reference);
}

template <class Request>
void detach_managed_policy(Call& call, const Request& in) {
    // An AWS managed policy that strict mode does not know can still be detached.
    if (std::erase(iam_identity_of(call, in).attached_policies,
                   is_aws_policy(in.policy_arn) ? in.policy_arn : policy_reference(call, in.policy_arn)) == 0)
        throw_no_such_entity("attached policy", in.policy_arn);
}

template <class Request>
typename Request::Response list_attached_policies(Call& call, const Request& in) {
    std::vector<aws::iam::AttachedPolicy> all;
    for (const std::string& reference : iam_identity_of(call, in).attached_policies) {
        all.push_back(
            {.policy_name = policy_name_in(reference), .policy_arn = referenced_policy_arn(call, reference)});
    }
    return {.attached_policies = all, .is_truncated = false};
}

aws::iam::ListEntitiesForPolicy::Response list_policy_entities(Call& call,
                                                               const aws::iam::ListEntitiesForPolicy& in) {
    const auto add_holders = [&](const char* kind, const auto& identities, auto& holders) {
        if (in.entity_filter.value_or(kind) != kind) return;
        const std::string reference = policy_reference(call, in.policy_arn);
        for (const auto& [name, identity] : identities) {
            if (std::ranges::count(identity.attached_policies, reference) > 0)
                holders.push_back({name, identity.id});
        }
    };

    aws::iam::ListEntitiesForPolicy::Response out{.is_truncated = false};
    add_holders("Group", call.store().iam.groups, out.policy_groups.edit());
    add_holders("User", call.store().iam.users, out.policy_users.edit());
    add_holders("Role", call.store().iam.roles, out.policy_roles.edit());
    return out;
}

template <class Request>
void put_boundary(Call& call, const Request& in) {
    iam_identity_of(call, in).permissions_boundary = policy_reference(call, in.permissions_boundary);
}

template <class Request>
void delete_boundary(Call& call, const Request& in) {
    iam_identity_of(call, in).permissions_boundary.clear();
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

    // AWS's names are unique, so the same name under another path is a mistake.
    const std::string name = arn.substr(arn.rfind('/'));
    for (const iam::AwsManagedPolicy& known : iam::aws_managed_policies()) {
        if (!known.arn.ends_with(name)) continue;
        throw ApiError{
            404, "NoSuchEntity", fmt::format("The policy {} does not exist. Use {}.", arn, known.arn), {}};
    }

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
    using enum Effect;
    constexpr Resource user{Resource::Type::user, "UserName"};
    constexpr Resource role{Resource::Type::role, "RoleName"};
    constexpr Resource group{Resource::Type::group, "GroupName"};
    constexpr Resource new_policy{Resource::Type::policy, "PolicyName"};
    constexpr Resource policy{Resource::Type::arn, "PolicyArn"};

    return {
        {writes, needs("iam:CreatePolicy", new_policy), create_managed_policy},
        {reads, needs("iam:GetPolicy", policy), get_managed_policy},
        {writes, needs("iam:DeletePolicy", policy), delete_managed_policy},
        {reads, needs("iam:ListPolicies", any_resource), list_managed_policies},
        {writes, needs("iam:CreatePolicyVersion", policy), create_policy_version},
        {reads, needs("iam:GetPolicyVersion", policy), get_policy_version},
        {reads, needs("iam:ListPolicyVersions", policy), list_policy_versions},
        {writes, needs("iam:SetDefaultPolicyVersion", policy), set_default_policy_version},
        {writes, needs("iam:DeletePolicyVersion", policy), delete_policy_version},
        {reads, needs("iam:ListEntitiesForPolicy", policy), list_policy_entities},
        {writes, needs("iam:AttachUserPolicy", user), attach_managed_policy<aws::iam::AttachUserPolicy>},
        {writes, needs("iam:AttachRolePolicy", role), attach_managed_policy<aws::iam::AttachRolePolicy>},
        {writes, needs("iam:DetachUserPolicy", user), detach_managed_policy<aws::iam::DetachUserPolicy>},
        {writes, needs("iam:DetachRolePolicy", role), detach_managed_policy<aws::iam::DetachRolePolicy>},
        {writes, needs("iam:AttachGroupPolicy", group), attach_managed_policy<aws::iam::AttachGroupPolicy>},
        {writes, needs("iam:DetachGroupPolicy", group), detach_managed_policy<aws::iam::DetachGroupPolicy>},
        {reads, needs("iam:ListAttachedGroupPolicies", group),
         list_attached_policies<aws::iam::ListAttachedGroupPolicies>},
        {reads, needs("iam:ListAttachedUserPolicies", user),
         list_attached_policies<aws::iam::ListAttachedUserPolicies>},
        {reads, needs("iam:ListAttachedRolePolicies", role),
         list_attached_policies<aws::iam::ListAttachedRolePolicies>},
        {writes, needs("iam:PutUserPermissionsBoundary", user),
         put_boundary<aws::iam::PutUserPermissionsBoundary>},
        {writes, needs("iam:PutRolePermissionsBoundary", role),
         put_boundary<aws::iam::PutRolePermissionsBoundary>},
        {writes, needs("iam:DeleteUserPermissionsBoundary", user),
         delete_boundary<aws::iam::DeleteUserPermissionsBoundary>},
        {writes, needs("iam:DeleteRolePermissionsBoundary", role),
         delete_boundary<aws::iam::DeleteRolePermissionsBoundary>}};
}

} // namespace gateway
