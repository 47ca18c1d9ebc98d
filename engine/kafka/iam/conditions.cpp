// Evaluates a statement's Condition. All supported keys are single-valued, which simplifies set operators.
#include "kafka/iam/policy.h"

#include "base/bytes.h"
#include "base/text.h"
#include "base/times.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace iam {
namespace {

struct ConditionOperator {
    std::string name; ///< The operator's base name, without "Not" or "IfExists".
    bool negated = false, holds_if_missing = false;
};

ConditionOperator parse_condition_operator(std::string name) {
    const auto cut = [&](std::string_view part) {
        const std::size_t at = name.find(part);
        if (at != name.npos) name.erase(at, part.size());
        return at != name.npos;
    };

    const bool for_all = cut("ForAllValues:");
    const bool for_any = cut("ForAnyValue:");
    const bool if_exists = cut("IfExists"), negated = cut("Not");
    return {name, negated, if_exists || for_all || (negated && !for_any)};
}

std::optional<double> parse_number_or_date(const std::string& text, bool is_date) {
    double number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    if (read.ec == std::errc() && read.ptr == text.data() + text.size()) return number;
    const auto time = is_date ? base::parse_timestamp(text) : std::nullopt;
    return time ? std::optional(static_cast<double>(*time) / 1000) : std::nullopt;
}

/// Parses an IPv4 CIDR into its address and prefix length.
std::optional<std::pair<std::uint32_t, unsigned>> parse_ipv4_cidr(std::string text) {
    if (text.find('/') == text.npos) text += "/32";
    std::ranges::replace(text, '/', '.');

    const std::vector<std::string> parts = base::split(text, '.');
    std::array<unsigned char, 5> bytes{};
    if (parts.size() != bytes.size()) return std::nullopt;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (std::from_chars(parts[i].data(), parts[i].data() + parts[i].size(), bytes[i]).ec != std::errc())
            return std::nullopt;
    }

    return std::pair(base::load_be<std::uint32_t>(bytes.data()), std::min(unsigned{bytes[4]}, 32U));
}

/// Returns nullopt for an unknown operator.
std::optional<bool> evaluate_operator(std::string_view test, const std::string& is, const std::string& wanted,
                                      const RequestContext& context) {
    if (test == "StringEquals") return context.expand(wanted) == is;
    if (test == "StringEqualsIgnoreCase" || test == "Bool") {
        const auto expanded = context.expand(wanted);
        return expanded && base::lower_case(is) == base::lower_case(*expanded);
    }
    if (test == "StringLike" || test == "ArnLike" || test == "ArnEquals") return matches(wanted, is, context);
    if (test == "IpAddress") {
        const auto address = parse_ipv4_cidr(is), network = parse_ipv4_cidr(wanted);
        return address && network &&
               std::uint64_t{address->first ^ network->first} >> (32 - network->second) == 0;
    }

    const bool is_date = test.starts_with("Date");
    if (!is_date && !test.starts_with("Numeric")) return std::nullopt;

    test.remove_prefix(is_date ? 4 : 7);
    const auto a = parse_number_or_date(is, is_date), b = parse_number_or_date(wanted, is_date);
    const bool both = a && b;

    if (test == "Equals") return both && *a == *b;
    if (test == "LessThan") return both && *a < *b;
    if (test == "LessThanEquals") return both && *a <= *b;
    if (test == "GreaterThan") return both && *a > *b;
    if (test == "GreaterThanEquals") return both && *a >= *b;
    return std::nullopt;
}

} // namespace

bool Condition::is_known() const {
    return test == "Null" || evaluate_operator(parse_condition_operator(test).name, {}, {}, {}).has_value();
}

bool Condition::is_satisfied(const RequestContext& context) const {
    const std::optional<std::string> is = context.value_of(key);
    if (test == "Null") return std::ranges::count(values, is ? "false" : "true") > 0;
    const ConditionOperator how = parse_condition_operator(test);
    if (!is) return how.holds_if_missing;
    return how.negated != std::ranges::any_of(values, [&](const std::string& wanted) {
               return evaluate_operator(how.name, *is, wanted, context).value_or(false);
           });
}

} // namespace iam
