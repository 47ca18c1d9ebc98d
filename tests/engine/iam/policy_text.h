#pragma once
// Builds policies from JSON that is written with single quotes.

#include "kafka/iam/policy.h"

#include <algorithm>

namespace test {

inline const std::string allow_all = "'Effect':'Allow','Action':'*','Resource':'*'",
                         deny_all = "'Effect':'Deny','Action':'*','Resource':'*'";
inline const std::string bob_arn = "arn:aws:iam::000000000000:user/bob",
                         session_arn = "arn:aws:sts::000000000000:assumed-role/app/session";

inline std::string double_quoted(std::string text) {
    std::ranges::replace(text, '\'', '"');
    return text;
}
/// `members` is the content of a statement. "},{" separates several statements.
inline std::string policy_text(const std::string& members) {
    return double_quoted("{'Statement':[{" + members + "}]}");
}
inline base::Result<iam::Policy> parse_policy(const std::string& members,
                                              iam::Policy::Kind kind = iam::Policy::Kind::identity) {
    return iam::Policy::parse(policy_text(members), kind);
}

} // namespace test
