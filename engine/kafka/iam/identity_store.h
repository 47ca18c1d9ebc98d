// The account's users and roles: resolves access keys to principals and evaluates their policies. A value
// type; any thread. Source: AWS's "Policy evaluation logic". It is built from this JSON:
//
//   { "anyCredentials": true, "sessionKey": "...", "root": { "keys": {...} },
//     "users": { "alice": { "keys": { "AKIA...": "secret" }, "policies": { "writes": "{...}" } } },
//     "roles": { "app": { "trust": "{...}", "policies": {}, "attached": ["reads"] } },
//     "policies": { "reads": "{...}" }, "deletedKeys": ["AKIA..."],
//     "serviceSessions": { "owner": "ASIASVC0..." } }
//
// A user or role may also have "id", "path", "boundary" and "inactiveKeys". An attached policy or a boundary
// is the name of one of "policies", or the ARN of an AWS managed policy.
#pragma once

#include "base/json/members.h"
#include "kafka/iam/policy.h"

#include <map>
#include <set>

namespace iam {

std::string user_arn(std::string_view name);
std::string role_arn(std::string_view name);

/// A session whose access key starts with this is valid only while "serviceSessions" lists the key.
inline constexpr const char* service_key_prefix = "ASIASVC0";

struct Credentials {
    std::string access_key, secret, token;
    base::TimestampMs until = 0;
};

struct Decision {
    bool allowed = false;
    bool denied = false; ///< An explicit deny, as opposed to an implicit one.
    std::string
        deciding_statement; ///< "writes: Statement 2". Empty for the root, or if no statement applies.
};

class IdentityStore {
public:
    /// An empty store that accepts any credentials.
    IdentityStore() = default;
    /// Fails if a policy cannot be parsed.
    static base::Result<IdentityStore> from_json(const base::JsonObject& document);

    /// Treat an unknown access key as the account root, without verifying the signature.
    bool any_credentials = true;

    enum class AuthError { unknown_key, unknown_token, expired_token, revoked_token };
    struct Principal {
        std::string arn;
        std::optional<std::string> secret; ///< nullopt if accepted through `any_credentials`.
        std::optional<base::TimestampMs> until;
    };
    base::Result<Principal, AuthError> find_principal(const std::string& access_key, const std::string& token,
                                                      base::TimestampMs now) const;

    /// Issues temporary credentials for a user or role session. Nothing is stored: the token carries the
    /// identity and is signed. `access_key` must be new and random. The session ends with its user or role,
    /// even if another one takes the name. A policy can revoke it by the time `issued`. Sessions of AWS
    /// services have none, because a service would assume its role again.
    Credentials issue_session_credentials(const std::string& arn, std::string access_key,
                                          base::TimestampMs until,
                                          std::optional<base::TimestampMs> issued = {}) const;

    /// Evaluates the caller's policies and `resource_policy`. An explicit deny overrides any allow, and the
    /// caller's permissions boundary must allow the request too.
    Decision decide(const RequestContext& context, const Policy* resource_policy = nullptr) const;
    /// `context.resource` is the role, whose trust policy must allow the call.
    bool may_assume(const RequestContext& context) const;
    /// Whether the role `context.resource` exists and trusts the service principal `context.caller`.
    bool trusts_service(const RequestContext& context) const;
    bool contains(std::string_view arn) const { return find_identity(arn) != nullptr; }

    /// Returns `context` with the caller's full ARN.
    RequestContext with_principal(RequestContext context) const;

private:
    struct Identity {
        std::map<std::string, Policy> policies;
        Policy trust;
        std::optional<Policy> boundary;
        std::string arn_with_path, unique_id;
    };
    /// Accepts an ARN with or without its path. Returns null if it is unknown.
    const Identity* find_identity(std::string_view arn) const;
    /// Returns why a session with a valid signature has ended early, if it has.
    std::optional<AuthError> check_session(const std::string& arn, std::string_view unique_id,
                                           base::TimestampMs issued) const;
    std::string sign_claim(std::string_view purpose, std::string_view text) const;

    std::string session_key_;
    std::map<std::string, Identity, std::less<>> identities_; ///< by ARN without the path
    std::map<std::string, Principal> keys_;
    std::set<std::string> service_keys_;
};

} // namespace iam
