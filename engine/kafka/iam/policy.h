// IAM policy documents and their evaluation against a request. Value types; any thread. Source: AWS's "IAM
// JSON policy element reference".
#pragma once

#include "base/clock.h"
#include "base/json/members.h"
#include "base/result.h"

#include <optional>
#include <string>
#include <vector>

namespace iam {

/// The ID of the only account.
inline constexpr std::string_view account_id = "000000000000";
inline constexpr std::string_view root_arn = "arn:aws:iam::000000000000:root";

struct RequestContext {
    std::string_view caller;   ///< the ARN of a user, of a role's session, or `root_arn`
    std::string_view action;   ///< "kafka-cluster:WriteData"
    std::string_view resource; ///< an ARN, or "*"
    std::string_view source_ip;
    base::TimestampMs now = 0;
    std::string_view region = {}, external_id = {}; ///< Empty if absent.
    const base::JsonObject* tags = nullptr;         ///< The resource's tags.
    bool secure_transport = false;                  ///< aws:SecureTransport: the request came over TLS
    std::string_view passed_to_service = {};        ///< iam:PassedToService, for iam:PassRole
    std::string_view source_arn = {};               ///< aws:SourceArn, when a service assumes a role
    std::string_view principal_with_path = {};      ///< aws:PrincipalArn. IdentityStore sets it.
    /// aws:TokenIssueTime. It is set only for Statement::revokes_sessions().
    std::optional<base::TimestampMs> token_issue_time = {};

    static bool is_known_key(std::string_view key);
    /// Returns the value of a context key such as "aws:username" (case-insensitive), if present.
    std::optional<std::string> value_of(std::string_view key) const;
    /// Replaces policy variables. Returns nullopt if one has no value.
    std::optional<std::string> expand(std::string text) const;
};
/// Returns the role's ARN for an assumed-role session, and `caller` itself otherwise.
std::string principal_arn(std::string_view caller);
/// Turns ".../role/apps/NAME" into ".../role/NAME", and likewise for a user. Other text is unchanged. Names
/// are unique in the account, so callers and principals are compared without their paths.
std::string without_path(std::string_view arn);

/// Wildcard match: "*" matches any text and "?" any character.
bool matches(std::string_view pattern, std::string_view text, bool any_case = false);
/// Also expands policy variables such as "${aws:username}". Returns false if one has no value.
bool matches(const std::string& pattern, std::string_view text, const RequestContext& context);

struct Condition {
    std::string test, key; ///< "StringLike", "aws:username"
    std::vector<std::string> values;

    bool is_known() const;
    bool is_satisfied(const RequestContext& context) const;
};

struct Statement {
    std::string name; ///< its Sid, or "Statement 2"
    bool allows = true;
    std::vector<std::string> actions, resources, principals;
    bool not_action = false, not_resource = false;
    std::vector<Condition> conditions;

    bool covers_action(std::string_view action) const;
    /// Whether it denies everything by aws:TokenIssueTime alone. It is evaluated when a session
    /// authenticates. Source: the IAM User Guide, "Revoke IAM role temporary security credentials".
    bool revokes_sessions() const;
};

struct Policy {
    /// A resource policy requires Principal. A trust policy also does, but needs no Resource.
    enum class Kind { identity, resource, trust };
    /// An error message names the invalid statement.
    static base::Result<Policy> parse(std::string_view text, Kind kind);

    struct Evaluation {
        const Statement* statement = nullptr; ///< A matching Deny, else a matching Allow, else null.
        /// False if it names only the account, which delegates to identity policies.
        bool names_caller = false;
    };
    Evaluation evaluate(const RequestContext& context) const;

    std::vector<Statement> statements;
};

} // namespace iam
