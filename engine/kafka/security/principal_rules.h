#pragma once
// Implements ssl.principal.mapping.rules, which map a client certificate's subject to a principal. Rules are
// tried in order: "DEFAULT" keeps the subject, and "RULE:pattern/replacement/[L|U]" rewrites it, optionally
// in lower or upper case. Immutable; any thread. Source: KIP-371, Kafka's SslPrincipalMapper.

#include "base/caller.h"
#include "base/result.h"

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace security {

class PrincipalRules {
public:
    /// Creates the DEFAULT rule, which keeps the subject.
    PrincipalRules();
    ~PrincipalRules();
    PrincipalRules(const PrincipalRules&) = default;
    PrincipalRules& operator=(const PrincipalRules&) = default;

    /// Fails with INVALID_CONFIG and a message that names the invalid rule.
    static base::Result<PrincipalRules> parse(std::string_view rules);

    /// Maps a subject in the format of distinguished_name(). Returns nothing if no rule matches; reject the
    /// client then.
    std::optional<base::Principal> principal(std::string_view subject) const;

private:
    struct Rule;
    std::shared_ptr<const std::vector<Rule>> rules_;
};

} // namespace security
