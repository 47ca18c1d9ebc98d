#include "features/pipelines/lambda/event_filter.h"

#include "base/base64.h"
#include "base/text.h"
#include "base/utf8.h"
#include "platform/addresses.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace pipelines {
namespace {

using base::Json;
using base::JsonObject;

/// The result of one rule for one value. nullopt means that the rule is invalid, whatever the value.
using RuleMatch = std::optional<bool>;

bool is_equal_literal(const Json& literal, const Json& value) {
    if (literal.is_number() && value.is_number())
        return literal.to_number<double>() == value.to_number<double>();
    return literal == value;
}

/// "*" matches any text, and a backslash escapes the next character.
bool matches_wildcard(std::string_view pattern, std::string_view text) {
    std::vector<std::string> pieces(1);
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        if (pattern[i] == '*')
            pieces.emplace_back();
        else
            pieces.back() += pattern[pattern[i] == '\\' && i + 1 < pattern.size() ? ++i : i];
    }

    if (pieces.size() == 1) return text == pieces[0];
    if (!text.starts_with(pieces[0])) return false;
    text.remove_prefix(pieces[0].size());

    for (std::size_t i = 1; i + 1 < pieces.size(); ++i) {
        const std::size_t at = text.find(pieces[i]);
        if (at == text.npos) return false;
        text.remove_prefix(at + pieces[i].size());
    }
    return text.ends_with(pieces.back());
}

RuleMatch match_cidr(const std::string& block, const std::string& address) {
    const std::size_t slash = block.find('/');
    const char* const end = block.data() + block.size();
    const auto network = platform::parse_ip(block.substr(0, slash));
    unsigned bits = 0;

    if (slash == block.npos || std::from_chars(&block[slash] + 1, end, bits).ptr != end || network.empty() ||
        bits > network.size() * 8)
        return std::nullopt;

    const auto host = platform::parse_ip(address);
    if (host.size() != network.size()) return false;
    for (unsigned bit = 0; bit < bits; ++bit)
        if ((network[bit / 8] ^ host[bit / 8]) & (0x80 >> (bit % 8))) return false;
    return true;
}

RuleMatch match_text_rule(std::string_view name, const Json& argument, const Json& value) {
    const Json* folded = argument.is_object() && (name == "prefix" || name == "suffix")
                             ? argument.get_object().if_contains("equals-ignore-case")
                             : nullptr;
    const auto* given = (folded ? *folded : argument).if_string();
    if (!given) return std::nullopt;

    std::string wanted(given->subview()), text(value.is_string() ? value.get_string().subview() : "");
    if (folded || name == "equals-ignore-case") {
        wanted = base::lower_case(wanted);
        text = base::lower_case(text);
    }

    RuleMatch match;
    if (name == "prefix") match = text.starts_with(wanted);
    if (name == "suffix") match = text.ends_with(wanted);
    if (name == "equals-ignore-case") match = text == wanted;
    if (name == "wildcard") match = matches_wildcard(wanted, text);
    if (name == "cidr") match = match_cidr(wanted, text);
    return match ? RuleMatch(*match && value.is_string()) : std::nullopt;
}

/// `argument` is a list such as [">", 0, "<=", 5].
RuleMatch match_numeric(const Json& argument, const Json& value) {
    const auto* terms = argument.if_array();
    if (!terms || (terms->size() != 2 && terms->size() != 4)) return std::nullopt;

    bool match = value.is_number();
    const double number = match ? value.to_number<double>() : 0;
    for (std::size_t i = 0; i < terms->size(); i += 2) {
        const Json& sign = (*terms)[i];
        if (!(*terms)[i + 1].is_number() ||
            (sign != "<" && sign != "<=" && sign != "=" && sign != ">=" && sign != ">"))
            return std::nullopt;

        const double bound = (*terms)[i + 1].to_number<double>();
        match = match && sign.get_string().find(number < bound   ? '<'
                                                : number > bound ? '>'
                                                                 : '=') != std::string::npos;
    }
    return match;
}

RuleMatch match_anything_but(const Json& argument, const Json& value) {
    const auto* nested = argument.if_object();
    if (nested && nested->size() != 1) return std::nullopt;
    const Json& operands = nested ? nested->begin()->value() : argument;

    bool excluded = false;
    for (const Json& operand : operands.is_array() ? operands.get_array() : base::JsonArray(1, operands)) {
        RuleMatch match;
        if (nested)
            match = match_text_rule(nested->begin()->key(), operand, value);
        else if (operand.is_primitive())
            match = is_equal_literal(operand, value);
        if (!match) return std::nullopt;
        excluded = excluded || *match;
    }
    return !excluded;
}

/// `value` is a leaf of the event, or null if the event has none there.
RuleMatch match_rule(const Json& rule, const Json* value) {
    if (rule.is_primitive()) return value && is_equal_literal(rule, *value);
    if (!rule.is_object() || rule.get_object().size() != 1) return std::nullopt;

    const std::string_view name = rule.get_object().begin()->key();
    const Json& argument = rule.get_object().begin()->value();
    if (name == "exists")
        return argument.is_bool() ? RuleMatch(argument.get_bool() == (value != nullptr)) : std::nullopt;

    if (!value) return false;
    if (name == "numeric") return match_numeric(argument, *value);
    if (name == "anything-but") return match_anything_but(argument, *value);
    return match_text_rule(name, argument, *value);
}

/// `pattern` is valid. An array in the event matches if any of its items does.
bool matches_pattern(const Json& pattern, const Json* value) {
    if (value && value->is_array() && !value->get_array().empty()) {
        return std::ranges::any_of(value->get_array(),
                                   [&](const Json& item) { return matches_pattern(pattern, &item); });
    }

    if (pattern.is_array()) {
        return std::ranges::any_of(pattern.get_array(), [&](const Json& rule) {
            return match_rule(rule, value && value->is_primitive() ? value : nullptr).value_or(false);
        });
    }

    return std::ranges::all_of(pattern.get_object(), [&](const auto& member) {
        if (member.key() == "$or") {
            return std::ranges::any_of(member.value().get_array(),
                                       [&](const Json& branch) { return matches_pattern(branch, value); });
        }
        return matches_pattern(member.value(), value && value->is_object()
                                                   ? value->get_object().if_contains(member.key())
                                                   : nullptr);
    });
}

/// Returns what is wrong with the pattern, or an empty string.
std::string pattern_error(const JsonObject& pattern) {
    const Json any_value;
    for (const auto& member : pattern) {
        const std::string_view key = member.key();
        if (member.value().is_object() && key != "$or") {
            if (std::string error = pattern_error(member.value().get_object()); !error.empty()) return error;
            continue;
        }

        const auto* items = member.value().if_array();
        if (!items || items->empty()) return fmt::format("\"{}\" must be an array that is not empty", key);
        for (const Json& item : *items) {
            if (key == "$or" ? !item.is_object() : !match_rule(item, &any_value))
                return fmt::format("{} is not a valid rule for \"{}\"", base::json_text(item), key);
            if (key != "$or") continue;
            if (std::string error = pattern_error(item.get_object()); !error.empty()) return error;
        }
    }
    return {};
}

/// Whether the pattern tests a member of the event that filterable_record() lacks. No record would match.
bool tests_unfilterable_member(const Json& pattern) {
    const JsonObject& members = pattern.get_object();
    for (const char* name : {"headers", "keySchemaMetadata", "valueSchemaMetadata"})
        if (members.contains(name)) return true;

    const Json* branches = members.if_contains("$or");
    return branches && std::ranges::any_of(branches->get_array(), tests_unfilterable_member);
}

Json filterable_record(const SourceRecord& record) {
    JsonObject fields{{"topic", record.partition.topic},
                      {"partition", record.partition.partition},
                      {"offset", record.offset},
                      {"timestamp", record.timestamp},
                      {"timestampType", record.has_log_append_time ? "LOG_APPEND_TIME" : "CREATE_TIME"}};

    if (record.key) fields["key"] = base::to_base64(base::as_bytes(*record.key));
    if (!record.value) return fields;
    if (auto object = base::parse_object(*record.value))
        fields["value"] = std::move(*object);
    else if (base::as_utf8(*record.value) == *record.value)
        fields["value"] = *record.value;
    return fields;
}

} // namespace

base::Result<EventFilter> EventFilter::parse(const std::vector<std::string>& patterns) {
    EventFilter filter;
    for (const std::string& text : patterns) {
        auto pattern = base::parse_object(text);
        if (const std::string error = pattern ? pattern_error(*pattern) : "it is not a JSON object";
            !error.empty()) {
            return base::Error(base::ErrorCategory::invalid_argument,
                               fmt::format("Invalid filter pattern definition: {}.", error));
        }
        if (tests_unfilterable_member(*pattern)) {
            return base::Error(
                base::ErrorCategory::invalid_argument,
                "Riparium cannot filter by headers or schema metadata. Test them in the function.");
        }
        filter.patterns_.push_back(std::move(*pattern));
    }

    return filter;
}

bool EventFilter::matches(const SourceRecord& record) const {
    if (patterns_.empty()) return true;
    const Json event = filterable_record(record);
    const Json* value = event.get_object().if_contains("value");

    const auto matches_member = [&](const auto& member) {
        if (member.key() == "$or") {
            return std::ranges::any_of(member.value().get_array(),
                                       [&](const Json& branch) { return matches_pattern(branch, &event); });
        }
        if (member.key() == "value" && record.value &&
            (!value || value->is_object() != member.value().is_object()))
            return true;
        return matches_pattern(member.value(), event.get_object().if_contains(member.key()));
    };

    return std::ranges::any_of(
        patterns_, [&](const JsonObject& pattern) { return std::ranges::all_of(pattern, matches_member); });
}

} // namespace pipelines
