#pragma once
// Authorizer evaluates Kafka ACLs. They are indexed by principal and resource, so a decision costs a few
// lookups regardless of their number. Not thread-safe. Source: Apache Kafka's StandardAuthorizer.

#include "base/caller.h"
#include "base/uuid.h"
#include "kafka/security/patterns.h"

#include <set>
#include <vector>

namespace security {

using wire::AclOperation;
using wire::AclPermission;
using wire::PatternType;
using wire::ResourceType;

struct Acl {
    ResourceType resource = ResourceType::topic;
    std::string name; ///< The resource name or prefix; "*" matches all.
    PatternType pattern = PatternType::literal;
    std::string principal; ///< "User:alice", or "User:*" for all users.
    std::string host = std::string(wire::acl_wildcard);
    AclOperation operation = AclOperation::all;
    AclPermission permission = AclPermission::allow;
    bool operator==(const Acl&) const = default;
};

/// The reason for an authorization decision.
enum class DecisionReason {
    node,       ///< The caller is a cluster node.
    super_user, ///< The principal is in super.users.
    acl,        ///< Verdict::acl matched.
    unlisted,   ///< The resource has ACLs, but none allows the operation.
    no_acl,     ///< The resource has no ACLs, so allow.everyone.if.no.acl.found applies.
};

struct Verdict {
    bool allowed = false;
    DecisionReason reason = DecisionReason::unlisted;
    const Acl* acl = nullptr; ///< valid until ACLs change
};

class Authorizer {
public:
    struct Settings {
        std::set<std::string, std::less<>> super_users; ///< "User:admin"
        bool allow_without_acl = true;                  ///< allow.everyone.if.no.acl.found
    };
    explicit Authorizer(Settings settings) : settings_(std::move(settings)) {}
    Authorizer(const Authorizer&) = delete; // Verdicts and the index point into `acls_`.
    Authorizer& operator=(const Authorizer&) = delete;

    /// Adds or replaces the ACL with this id.
    void put(const base::Uuid& id, Acl acl);
    void remove(const base::Uuid& id);
    void clear();
    std::size_t size() const { return acls_.size(); }
    /// Whether every request is allowed, so that callers can skip decide().
    bool open() const { return acls_.empty() && settings_.allow_without_acl; }

    /// A matching DENY wins over any ALLOW. Allowing READ, WRITE, DELETE or ALTER implies DESCRIBE, and
    /// ALTER_CONFIGS implies DESCRIBE_CONFIGS. A DENY implies nothing.
    Verdict decide(const base::Caller& caller, AclOperation operation, ResourceType type,
                   std::string_view name) const;
    /// Whether the operation is allowed on at least one resource of this type (Kafka's
    /// authorizeByResourceType).
    bool allows_any_resource(const base::Caller& caller, AclOperation operation, ResourceType type) const;
    /// Returns the authorized operations as a bit field (KIP-430).
    std::int32_t operations(const base::Caller& caller, ResourceType type, std::string_view name) const;

private:
    struct Acls : std::vector<const Acl*> {};
    /// The number of ACLs on a pattern, across all principals.
    struct Count {
        std::size_t value = 0;
        bool empty() const { return value == 0; }
    };
    using Rules = std::map<ResourceType, Patterns<Acls>>;

    const Patterns<Acls>* rules_of(std::string_view principal, ResourceType type) const;
    bool has_acls(ResourceType type, std::string_view name) const;

    Settings settings_;
    std::unordered_map<base::Uuid, Acl> acls_;
    TextTable<Rules> by_principal_;
    std::map<ResourceType, Patterns<Count>> resources_;
};

/// Parses super.users. The separator is ';' because distinguished names contain commas.
std::set<std::string, std::less<>> parse_super_users(std::string_view text);

} // namespace security
