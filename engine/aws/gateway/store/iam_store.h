// The stored state of IAM. Plain values; any thread. Private to engine/aws/gateway.
#pragma once

#include "base/clock.h"
#include "base/json/fields.h"

#include <map>

namespace gateway {

/// Tag values by key.
using ResourceTags = std::map<std::string, std::string>;

/// What users, roles, managed policies and instance profiles have in common.
struct IamEntity {
    std::string id;
    base::TimestampMs created = 0;
    std::string path = "/";
    std::string description; ///< Roles and policies only.
    ResourceTags tags;

    void fields(base::JsonFields& f);
    bool operator==(const IamEntity&) const = default;
};

/// A user, a role or a group.
struct IamIdentity : IamEntity {
    std::string trust_policy;                           ///< Roles only.
    std::optional<std::int64_t> max_session_seconds;    ///< Roles only. The default is one hour.
    std::map<std::string, std::string> access_keys;     ///< Secret keys by ID. Users only.
    std::map<std::string, base::TimestampMs> key_dates; ///< Creation times, by access key ID.
    std::set<std::string> inactive_keys;
    std::set<std::string> groups;                       ///< Names. Users only.
    std::map<std::string, std::string> inline_policies; ///< Documents by name.
    /// The names of the account's managed policies, and the ARNs of AWS managed policies.
    std::vector<std::string> attached_policies;
    std::string permissions_boundary; ///< Like an attached policy, or empty.

    void fields(base::JsonFields& f);
    bool operator==(const IamIdentity&) const = default;
};

struct PolicyVersion {
    std::int64_t number = 1;
    base::TimestampMs created = 0;
    std::string document;

    void fields(base::JsonFields& f);
    bool operator==(const PolicyVersion&) const = default;
};

struct ManagedPolicy : IamEntity {
    std::vector<PolicyVersion> versions; ///< Oldest first.
    std::int64_t default_version = 1, last_version = 1;

    void fields(base::JsonFields& f);
    bool operator==(const ManagedPolicy&) const = default;
};

struct InstanceProfile : IamEntity {
    std::string role; ///< The role's name, or empty.

    void fields(base::JsonFields& f);
    bool operator==(const InstanceProfile&) const = default;
};

/// Its JSON is the document that iam::IdentityStore reads. A cluster that starts without the gateway reads it
/// from account.json.
struct IamStore {
    bool any_credentials = true; ///< An unknown access key acts as the root.
    std::string session_key;     ///< Signs session tokens.
    std::map<std::string, std::string> root_keys;
    std::map<std::string, IamIdentity> users, roles, groups;  ///< By name.
    std::map<std::string, std::string> managed_policies;      ///< The default versions' documents by name.
    std::map<std::string, ManagedPolicy> policy_details;      ///< Has the same names as `managed_policies`.
    std::map<std::string, InstanceProfile> instance_profiles; ///< By name.
    std::vector<std::string> deleted_keys;                    ///< Rejected even with `any_credentials`.
    std::map<std::string, std::string> service_sessions; ///< Access keys by owner; see service_sessions.h.

    /// These two delete an existing identity, and record what must stop working.
    void erase_user(const std::string& name);
    void erase_role(const std::string& name);
    /// Returns the ARN of a "user", "role", "group", "policy" or "instance-profile", which includes its path.
    /// One that does not exist gets `new_path`.
    std::string arn_of(std::string_view type, const std::string& name, std::string_view new_path = "/") const;
    /// Fails unless the managed policies and their details match.
    base::Result<> check() const;

    void fields(base::JsonFields& f);
    bool operator==(const IamStore&) const = default;
};

} // namespace gateway
