#include "kafka/security/authorizer.h"

#include <algorithm>

namespace security {
namespace {

constexpr std::string_view wildcard_principal = "User:*";

bool implies(AclOperation granted, AclOperation requested) {
    using Op = AclOperation;
    if (granted == requested || granted == Op::all) return true;
    if (requested == Op::describe)
        return granted == Op::read || granted == Op::write || granted == Op::delete_ || granted == Op::alter;
    return requested == Op::describe_configs && granted == Op::alter_configs;
}

bool matches_host(const Acl& acl, std::string_view host) {
    return acl.host == wire::acl_wildcard || acl.host == host;
}

bool applies(const Acl& acl, std::string_view host, AclOperation operation) {
    if (!matches_host(acl, host)) return false;
    if (acl.permission == AclPermission::allow) return implies(acl.operation, operation);
    return acl.operation == operation || acl.operation == AclOperation::all;
}

bool covers(const Acl& pattern, std::string_view name) {
    return pattern.pattern == PatternType::prefixed
               ? name.starts_with(pattern.name)
               : pattern.name == name || pattern.name == wire::acl_wildcard;
}

} // namespace

std::set<std::string, std::less<>> parse_super_users(std::string_view text) {
    std::set<std::string, std::less<>> users;
    while (!text.empty()) {
        const auto end = std::min(text.find(';'), text.size());
        std::string_view user = text.substr(0, end);

        while (user.starts_with(' ')) user.remove_prefix(1);
        while (user.ends_with(' ')) user.remove_suffix(1);

        if (!user.empty()) users.emplace(user);
        text.remove_prefix(std::min(end + 1, text.size()));
    }

    return users;
}

void Authorizer::put(const base::Uuid& id, Acl acl) {
    remove(id);
    const Acl& kept = acls_.emplace(id, std::move(acl)).first->second;
    by_principal_[kept.principal][kept.resource].at(kept.pattern, kept.name).push_back(&kept);
    ++resources_[kept.resource].at(kept.pattern, kept.name).value;
}

void Authorizer::remove(const base::Uuid& id) {
    const auto found = acls_.find(id);
    if (found == acls_.end()) return;

    const Acl& acl = found->second;
    const auto rules = by_principal_.find(acl.principal);
    const auto patterns = rules->second.find(acl.resource);
    std::erase(patterns->second.at(acl.pattern, acl.name), &acl);
    patterns->second.erase_if_empty(acl.pattern, acl.name);
    if (patterns->second.empty()) rules->second.erase(patterns);
    if (rules->second.empty()) by_principal_.erase(rules);

    Patterns<Count>& counts = resources_[acl.resource];
    --counts.at(acl.pattern, acl.name).value;
    counts.erase_if_empty(acl.pattern, acl.name);

    acls_.erase(found);
}

void Authorizer::clear() {
    by_principal_.clear();
    resources_.clear();
    acls_.clear();
}

const Patterns<Authorizer::Acls>* Authorizer::rules_of(std::string_view principal, ResourceType type) const {
    const auto rules = by_principal_.find(principal);
    if (rules == by_principal_.end()) return nullptr;
    const auto patterns = rules->second.find(type);
    return patterns == rules->second.end() ? nullptr : &patterns->second;
}

bool Authorizer::has_acls(ResourceType type, std::string_view name) const {
    const auto found = resources_.find(type);
    bool any = false;
    if (found != resources_.end()) found->second.for_each_match(name, [&any](const Count&) { any = true; });
    return any;
}

Verdict Authorizer::decide(const base::Caller& caller, AclOperation operation, ResourceType type,
                           std::string_view name) const {
    if (caller.node) return {true, DecisionReason::node};
    const std::string who = caller.principal.text();
    if (settings_.super_users.contains(who)) return {true, DecisionReason::super_user};

    const Acl* denying = nullptr;
    const Acl* allowing = nullptr;
    for (const std::string_view principal : {std::string_view(who), wildcard_principal}) {
        const Patterns<Acls>* rules = rules_of(principal, type);
        if (!rules) continue;
        rules->for_each_match(name, [&](const Acls& acls) {
            for (const Acl* acl : acls) {
                if (applies(*acl, caller.host, operation))
                    (acl->permission == AclPermission::allow ? allowing : denying) = acl;
            }
        });
    }

    if (denying) return {false, DecisionReason::acl, denying};
    if (allowing) return {true, DecisionReason::acl, allowing};
    if (has_acls(type, name)) return {false, DecisionReason::unlisted};
    return {settings_.allow_without_acl, DecisionReason::no_acl};
}

bool Authorizer::allows_any_resource(const base::Caller& caller, AclOperation operation,
                                     ResourceType type) const {
    // Like Kafka, try a dummy name first. This catches super users and wildcard ACLs.
    if (decide(caller, operation, type, "hardcode").allowed) return true;

    std::vector<const Acl*> denying, allowing;
    const std::string who = caller.principal.text();
    for (const std::string_view principal : {std::string_view(who), wildcard_principal}) {
        const Patterns<Acls>* rules = rules_of(principal, type);
        if (!rules) continue;
        rules->each([&](const Acls& acls) {
            for (const Acl* acl : acls) {
                const bool same = acl->operation == operation || acl->operation == AclOperation::all;
                if (same && matches_host(*acl, caller.host))
                    (acl->permission == AclPermission::allow ? allowing : denying).push_back(acl);
            }
        });
    }

    // An ALLOW pattern counts unless a DENY pattern covers it completely.
    return std::ranges::any_of(allowing, [&denying](const Acl* allowed) {
        return std::ranges::none_of(denying, [allowed](const Acl* denied) {
            const bool one_name =
                denied->pattern == PatternType::literal && denied->name != wire::acl_wildcard;
            if (one_name) return allowed->pattern == PatternType::literal && denied->name == allowed->name;
            return covers(*denied, allowed->name);
        });
    });
}

std::int32_t Authorizer::operations(const base::Caller& caller, ResourceType type,
                                    std::string_view name) const {
    std::int32_t bits = 0;
    for (const AclOperation operation : wire::operations_on(type))
        if (open() || decide(caller, operation, type, name).allowed) bits |= 1 << static_cast<int>(operation);
    return bits;
}

} // namespace security
