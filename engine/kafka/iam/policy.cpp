#include "kafka/iam/policy.h"

#include "base/json/members.h"
#include "base/json/reader.h"
#include "base/text.h"
#include "base/times.h"
#include "kafka/iam/unknown_resource.h"

#include <algorithm>
#include <fmt/format.h>

namespace iam {
namespace {

using base::Json;
using base::JsonObject;

base::Error malformed(std::string message) {
    return {kafka::ErrorCode::invalid_request, std::move(message)};
}

/// Condition values can be numbers and booleans as well as strings.
std::vector<std::string> condition_values(const Json& value) {
    if (value.is_string()) return {std::string(value.get_string())};
    if (!value.is_array()) return {base::json_text(value)};
    std::vector<std::string> values;
    for (const Json& one : value.get_array())
        for (std::string& text : condition_values(one)) values.push_back(std::move(text));
    return values;
}

std::string read_conditions(const JsonObject& object, Statement& statement) {
    if (const Json* all = object.if_contains("Condition"); all && !all->is_object())
        return "Condition must be an object.";
    for (const auto& test : base::object_at(object, "Condition")) {
        if (!test.value().is_object()) return "A condition must map keys to values.";
        for (const auto& key : test.value().get_object())
            statement.conditions.push_back({test.key(), key.key(), condition_values(key.value())});
    }

    for (const Condition& condition : statement.conditions)
        if (!condition.is_known()) return fmt::format("Invalid Condition type : {}.", condition.test);
    return {};
}

/// Returns an error message, or an empty string on success.
std::string read_statement(const JsonObject& object, Policy::Kind kind, Statement& statement) {
    constexpr std::string_view known[] = {"Sid",      "Effect",      "Action",    "NotAction",
                                          "Resource", "NotResource", "Condition", "Principal"};
    for (const auto& member : object) {
        if (std::ranges::count(known, std::string_view(member.key())) == 0)
            return fmt::format("Unknown field {}.", std::string_view(member.key()));
    }

    const std::string effect = base::text_at(object, "Effect");
    if (effect != "Allow" && effect != "Deny") return "Effect must be Allow or Deny.";
    statement.allows = effect == "Allow";

    statement.not_action = object.contains("NotAction");
    statement.not_resource = object.contains("NotResource");
    if ((statement.not_action && object.contains("Action")) ||
        (statement.not_resource && object.contains("Resource")))
        return "A statement cannot have both Action and NotAction, or both Resource and NotResource.";

    statement.actions = base::texts_at(object, statement.not_action ? "NotAction" : "Action");
    statement.resources = base::texts_at(object, statement.not_resource ? "NotResource" : "Resource");
    if (kind == Policy::Kind::trust && statement.resources.empty()) statement.resources = {"*"};

    if (statement.actions.empty()) return "Policy statement must contain actions.";
    if (statement.resources.empty()) return "Policy statement must contain resources.";
    for (const std::string& action : statement.actions) {
        if (action != "*" && action.find(':') == action.npos)
            return fmt::format("Action {} must be prefaced by a vendor, e.g., kafka-cluster.", action);
    }
    for (const std::string& resource : statement.resources) {
        if (resource != "*" && !resource.starts_with("arn:"))
            return fmt::format("Resource {} must be in ARN format or \"*\".", resource);
    }

    if (object.contains("Principal") == (kind == Policy::Kind::identity)) {
        return kind == Policy::Kind::identity ? "Policy document should not specify a principal."
                                              : "Missing required field Principal.";
    }
    statement.principals = base::texts_at(object, "Principal");
    if (statement.principals.empty()) statement.principals = base::texts_at(object, "Principal.AWS");
    for (std::string& principal : statement.principals) principal = without_path(principal);
    for (std::string& service : base::texts_at(object, "Principal.Service"))
        statement.principals.push_back(std::move(service));

    return read_conditions(object, statement);
}

bool covers_resource(const Statement& statement, const RequestContext& context) {
    // For an unknown resource, the patterns that take a permission away match whenever they could.
    const bool assumes_match =
        context.resource.ends_with(unknown_resource) && statement.allows == statement.not_resource;

    const auto covers = [&](const std::string& pattern) {
        if (!assumes_match) return matches(pattern, context.resource, context);
        const std::size_t known =
            std::min(pattern.find_first_of("*?$"), context.resource.size() - unknown_resource.size());
        return pattern.starts_with(context.resource.substr(0, known));
    };

    return statement.not_resource != std::ranges::any_of(statement.resources, covers);
}

constexpr std::string_view tag_key = "aws:resourcetag/";

/// Whether AWS could give the key a value in this request, although Riparium does not. The other unsupported
/// keys, such as those of MFA and VPC endpoints, would be missing on AWS too.
bool has_unknown_value(std::string_view key, const RequestContext& context) {
    const std::string name = base::lower_case(key), action = base::lower_case(context.action);
    const std::string service = action.substr(0, action.find(':') + 1);

    if (name.starts_with(tag_key))
        return !context.tags && context.resource != "*" && service != "kafka-cluster:";
    if (RequestContext::is_known_key(key) || name == "kms:viaservice" || name == "s3:tlsversion")
        return false;
    if (name == "aws:tokenissuetime") return principal_arn(context.caller) != context.caller;

    if (name.starts_with("aws:requesttag/") || name == "aws:tagkeys") {
        constexpr const char* tagging_actions[] = {"*:create*", "*:put*", "*:register*", "*:run*", "*tag*"};
        constexpr const char* untagged_actions[] = {"kafka-cluster:*", "*:list*",          "*:putrecord*",
                                                    "*:putitem",       "*:putlogevents",   "*:putmetricdata",
                                                    "*:putevents",     "*:createlogstream"};
        const auto is_action = [&](std::string_view pattern) { return matches(pattern, action); };
        return std::ranges::any_of(tagging_actions, is_action) &&
               std::ranges::none_of(untagged_actions, is_action);
    }
    return name.starts_with("aws:principaltag/") || name == "aws:userid" ||
           (!service.empty() && name.starts_with(service));
}

/// A value that is unknown here never widens access: a Deny applies, and an Allow does not.
bool meets_conditions(const Statement& statement, const RequestContext& context) {
    return std::ranges::all_of(statement.conditions, [&](const Condition& condition) {
        if (has_unknown_value(condition.key, context) && !statement.revokes_sessions())
            return !statement.allows;
        return condition.is_satisfied(context);
    });
}

} // namespace

std::string principal_arn(std::string_view caller) {
    constexpr std::string_view assumed = ":assumed-role/";
    const std::size_t at = caller.find(assumed);
    if (at == caller.npos) return std::string(caller);
    const std::string_view rest = caller.substr(at + assumed.size());
    return fmt::format("arn:aws:iam::{}:role/{}", account_id, rest.substr(0, rest.find('/')));
}

std::string without_path(std::string_view arn) {
    const std::size_t slash = arn.find('/');
    const std::string_view head = arn.substr(0, slash);
    if (slash == arn.npos || !(head.ends_with(":role") || head.ends_with(":user"))) return std::string(arn);
    return fmt::format("{}{}", head, arn.substr(arn.rfind('/')));
}

std::optional<std::string> RequestContext::value_of(std::string_view key) const {
    const std::string name = base::lower_case(key);
    const bool is_user = caller.find(":user/") != caller.npos;

    if (name == "aws:username" && is_user) return std::string(caller.substr(caller.rfind('/') + 1));
    if (name == "aws:principalarn")
        return principal_with_path.empty() ? principal_arn(caller) : std::string(principal_with_path);
    if (name == "aws:principalaccount" || name == "aws:resourceaccount" || name == "s3:resourceaccount" ||
        name == "kms:calleraccount")
        return std::string(account_id);
    if (name == "aws:principaltype") return is_user ? "User" : caller == root_arn ? "Account" : "AssumedRole";
    if (name == "aws:sourceip" || name == "aws:vpcsourceip") return std::string(source_ip);
    if (name == "aws:currenttime") return base::iso_time(now);
    if (name == "aws:tokenissuetime" && token_issue_time) return base::iso_time(*token_issue_time);
    if (name == "aws:epochtime") return std::to_string(now / 1000);

    if (name == "aws:securetransport") return secure_transport ? "true" : "false";
    if (name == "iam:passedtoservice" && !passed_to_service.empty()) return std::string(passed_to_service);
    if (name == "aws:sourcearn" && !source_arn.empty()) return std::string(source_arn);
    if ((name == "aws:sourceaccount" || name == "aws:sourceowner") && !source_arn.empty())
        return std::string(account_id);
    if (name == "aws:requestedregion" && !region.empty()) return std::string(region);
    if (name == "sts:externalid" && !external_id.empty()) return std::string(external_id);

    if (!tags || !name.starts_with(tag_key)) return std::nullopt;
    // Condition keys ignore case, but a resource may have tags that differ only in case.
    if (const auto* exact = tags->if_contains(key.substr(tag_key.size())); exact && exact->is_string())
        return std::string(exact->get_string());
    for (const auto& tag : *tags) {
        if (base::lower_case(tag.key()) == name.substr(tag_key.size()) && tag.value().is_string())
            return std::string(tag.value().get_string());
    }
    return std::nullopt;
}

bool RequestContext::is_known_key(std::string_view key) {
    const RequestContext full{.caller = ":user/any",
                              .region = "any",
                              .external_id = "any",
                              .passed_to_service = "any",
                              .source_arn = "any"};
    return full.value_of(key) || base::lower_case(key).starts_with(tag_key);
}

bool matches(std::string_view pattern, std::string_view text, bool any_case) {
    const auto same = [&](char a, char b) {
        return a == '?' || a == b || (any_case && base::lower_case(a) == base::lower_case(b));
    };

    // After a mismatch, only the last star needs to backtrack, by one character.
    std::size_t p = 0, t = 0, star = pattern.npos, taken = 0;
    while (t < text.size()) {
        if (p < pattern.size() && pattern[p] == '*') {
            star = ++p;
            taken = t;
        } else if (p < pattern.size() && same(pattern[p], text[t])) {
            ++p, ++t;
        } else if (star != pattern.npos) {
            p = star;
            t = ++taken;
        } else {
            return false;
        }
    }

    return pattern.find_first_not_of('*', p) == pattern.npos;
}

std::optional<std::string> RequestContext::expand(std::string text) const {
    for (std::size_t at = 0; (at = text.find("${", at)) != text.npos;) {
        const std::size_t end = text.find('}', at);
        const auto value = end == text.npos ? std::nullopt : value_of(text.substr(at + 2, end - at - 2));
        if (!value) return std::nullopt;
        text.replace(at, end + 1 - at, *value);
        at += value->size();
    }
    return text;
}

bool matches(const std::string& pattern, std::string_view text, const RequestContext& context) {
    if (pattern.find("${") == pattern.npos) return matches(pattern, text);
    const auto expanded = context.expand(pattern);
    return expanded && matches(*expanded, text);
}

bool Statement::revokes_sessions() const {
    const bool covers_everything = !not_action && !not_resource && principals.empty() &&
                                   std::ranges::count(actions, "*") > 0 &&
                                   std::ranges::count(resources, "*") > 0;
    return !allows && covers_everything && conditions.size() == 1 &&
           base::lower_case(conditions.front().key) == "aws:tokenissuetime";
}

bool Statement::covers_action(std::string_view action) const {
    return not_action !=
           std::ranges::any_of(actions, [&](const std::string& one) { return matches(one, action, true); });
}

base::Result<Policy> Policy::parse(std::string_view text, Kind kind) {
    constexpr std::size_t max_bytes = 20'480;
    if (text.size() > max_bytes)
        return malformed(fmt::format("A policy can have at most {} bytes.", max_bytes));

    base::JsonReader reader;
    const Json document = reader.parse(text);
    const JsonObject& root = reader.object(document, "document", {"Version", "Id", "Statement"});
    if (reader.error()) return *reader.error();

    base::JsonArray listed = base::array_at(root, "Statement");
    if (const JsonObject& one = base::object_at(root, "Statement"); !one.empty()) listed.push_back(one);
    if (listed.empty()) return malformed("A policy must have at least one Statement.");

    Policy policy;
    for (const Json& one : listed) {
        Statement& statement = policy.statements.emplace_back();
        statement.name = fmt::format("Statement {}", policy.statements.size());
        if (!one.is_object()) return malformed(statement.name + ": an object is expected here.");
        statement.name = base::text_at(one.get_object(), "Sid", statement.name);

        if (const std::string problem = read_statement(one.get_object(), kind, statement); !problem.empty())
            return malformed(statement.name + ": " + problem);
        // Federated principals are not supported and never match.
        if (kind != Kind::identity && statement.principals.empty()) statement.principals = {"nobody"};
    }
    return policy;
}

Policy::Evaluation Policy::evaluate(const RequestContext& context) const {
    Evaluation ruling;
    for (const Statement& it : statements) {
        if (!it.covers_action(context.action) || !covers_resource(it, context)) continue;

        bool named = it.principals.empty(), by_account = false;
        for (const std::string& one : it.principals) {
            named = named || one == "*" || one == context.caller || one == principal_arn(context.caller);
            by_account = by_account || one == account_id || one == root_arn;
        }

        if ((!named && !by_account) || !meets_conditions(it, context)) continue;

        if (!it.allows) return {&it, named};
        if (!ruling.names_caller) ruling = {&it, named};
    }
    return ruling;
}

} // namespace iam
