#include "aws/gateway/store/iam_store.h"

#include "aws/gateway/store/msk_store.h"
#include "kafka/iam/policy.h"

#include <fmt/format.h>

namespace gateway {

void IamEntity::fields(base::JsonFields& f) {
    f("id", id);
    f("created", created);
    f("path", path);
    f.if_set("description", description);
    f.if_set("tags", tags);
}

void IamIdentity::fields(base::JsonFields& f) {
    IamEntity::fields(f);
    f.if_set("trust", trust_policy);
    f("maxSessionSeconds", max_session_seconds);

    f.if_set("keys", access_keys);
    f.if_set("keyDates", key_dates);
    f.if_set("inactiveKeys", inactive_keys);
    f.if_set("groups", groups);
    f.if_set("policies", inline_policies);
    f.if_set("attached", attached_policies);
    f.if_set("boundary", permissions_boundary);
}

void PolicyVersion::fields(base::JsonFields& f) {
    f("number", number);
    f("created", created);
    f("document", document);
}

void ManagedPolicy::fields(base::JsonFields& f) {
    IamEntity::fields(f);
    f("versions", versions);
    f("defaultVersion", default_version);
    f("lastVersion", last_version);
}

void InstanceProfile::fields(base::JsonFields& f) {
    IamEntity::fields(f);
    f.if_set("role", role);
}

std::string IamStore::arn_of(std::string_view type, const std::string& name,
                             std::string_view new_path) const {
    const IamEntity* entity = nullptr;
    if (type == "policy")
        entity = find_in(policy_details, name);
    else if (type == "instance-profile")
        entity = find_in(instance_profiles, name);
    else if (type == "group")
        entity = find_in(groups, name);
    else
        entity = find_in(type == "role" ? roles : users, name);

    return fmt::format("arn:aws:iam::{}:{}{}{}", iam::account_id, type,
                       entity ? std::string_view(entity->path) : new_path, name);
}

void IamStore::erase_user(const std::string& name) {
    for (const auto& [id, secret] : users.at(name).access_keys) deleted_keys.push_back(id);
    users.erase(name);
}

void IamStore::erase_role(const std::string& name) {
    for (auto& entry : instance_profiles)
        if (entry.second.role == name) entry.second.role.clear();

    roles.erase(name);
}

base::Result<> IamStore::check() const {
    const auto is_complete = [&](const auto& entry) {
        return managed_policies.contains(entry.first) && !entry.second.versions.empty();
    };
    if (policy_details.size() == managed_policies.size() && std::ranges::all_of(policy_details, is_complete))
        return {};

    return base::Error(base::ErrorCategory::invalid_argument,
                       "Each managed policy must have a document and a version.");
}

void IamStore::fields(base::JsonFields& f) {
    f("anyCredentials", any_credentials);
    f("sessionKey", session_key);
    f("root.keys", root_keys);

    f.if_set("users", users);
    f.if_set("roles", roles);
    f.if_set("groups", groups);
    f.if_set("policies", managed_policies);
    f.if_set("policyDetails", policy_details);
    f.if_set("instanceProfiles", instance_profiles);
    f.if_set("deletedKeys", deleted_keys);
    f.if_set("serviceSessions", service_sessions);
}

} // namespace gateway
