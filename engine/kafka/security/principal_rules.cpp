#include "kafka/security/principal_rules.h"

#include <algorithm>
#include <boost/regex.hpp>
#include <fmt/format.h>

namespace security {

namespace {

enum class CaseConversion { keep_case, to_lower_case, to_upper_case };

/// A part of a replacement: literal text, or a reference to a capture group.
struct ReplacementPart {
    std::string text;
    int group = -1;
};

base::Error invalid_mapping_rule(std::string_view rule, std::string_view why) {
    return {kafka::ErrorCode::invalid_config, fmt::format("Invalid rule: `{}`, {}", rule, why)};
}

void skip_blanks(std::string_view& text) {
    while (!text.empty() && (text.front() == ' ' || (text.front() >= '\t' && text.front() <= '\r')))
        text.remove_prefix(1);
}

/// Consumes the text up to and including the next unescaped slash.
std::optional<std::string_view> take_to_slash(std::string_view& rest) {
    for (std::size_t i = 0; i < rest.size(); ++i) {
        if (rest[i] == '\\') {
            ++i;
        } else if (rest[i] == '/') {
            const std::string_view found = rest.substr(0, i);
            rest.remove_prefix(i + 1);
            return found;
        }
    }
    return std::nullopt;
}

/// Consumes the group number after '$'. Like Java, it reads digits while they name an existing group.
std::optional<int> take_group(std::string_view& rest, int groups) {
    int number = -1;
    while (!rest.empty() && rest.front() >= '0' && rest.front() <= '9') {
        const int longer = std::max(number, 0) * 10 + (rest.front() - '0');
        if (number >= 0 && longer > groups) break;
        number = longer;
        rest.remove_prefix(1);
    }
    return number < 0 ? std::nullopt : std::optional(number);
}

std::optional<std::vector<ReplacementPart>> parse_replacement(std::string_view replacement, int groups) {
    std::vector<ReplacementPart> pieces(1);
    while (!replacement.empty()) {
        const char c = replacement.front();
        replacement.remove_prefix(1);

        if (c == '\\') {
            pieces.back().text += replacement.front(); // The text never ends with a lone backslash.
            replacement.remove_prefix(1);
        } else if (c != '$') {
            pieces.back().text += c;
        } else {
            const auto group = take_group(replacement, groups);
            if (!group || (*group > groups && groups == 0)) return std::nullopt;
            // As in Kafka, a reference to a nonexistent group is literal text.
            if (*group > groups)
                pieces.back().text += fmt::format("${}", *group);
            else
                pieces.insert(pieces.end(), {ReplacementPart{{}, *group}, ReplacementPart{}});
        }
    }

    return pieces;
}

char convert_case(CaseConversion letters, char c) {
    if (letters == CaseConversion::to_lower_case && c >= 'A' && c <= 'Z')
        return static_cast<char>(c + ('a' - 'A'));
    if (letters == CaseConversion::to_upper_case && c >= 'a' && c <= 'z')
        return static_cast<char>(c - ('a' - 'A'));
    return c;
}

} // namespace

struct PrincipalRules::Rule {
    std::optional<boost::regex> pattern; ///< nullopt for the DEFAULT rule.
    std::vector<ReplacementPart> replacement;
    CaseConversion letters = CaseConversion::keep_case;

    static base::Result<Rule> take(std::string_view& rest);
    std::optional<std::string> apply(std::string_view subject) const;
};

/// Consumes one rule from the front of `rest`, up to the next comma or the end.
base::Result<PrincipalRules::Rule> PrincipalRules::Rule::take(std::string_view& rest) {
    constexpr std::string_view by_default = "DEFAULT", by_rule = "RULE:";
    const std::string_view whole = rest;
    Rule rule;

    if (rest.starts_with(by_default)) {
        rest.remove_prefix(by_default.size());
    } else if (rest.starts_with(by_rule)) {
        rest.remove_prefix(by_rule.size());
        const auto pattern = take_to_slash(rest);
        const auto replacement = pattern ? take_to_slash(rest) : std::nullopt;
        if (!replacement) return invalid_mapping_rule(whole, "it is not RULE:pattern/replacement/");

        if (rest.starts_with('L')) rule.letters = CaseConversion::to_lower_case;
        if (rest.starts_with('U')) rule.letters = CaseConversion::to_upper_case;
        if (rule.letters != CaseConversion::keep_case) rest.remove_prefix(1);

        try {
            rule.pattern.emplace(std::string(*pattern), boost::regex::perl);
        } catch (const std::exception& error) {
            return invalid_mapping_rule(whole, error.what());
        }

        auto pieces = parse_replacement(*replacement, static_cast<int>(rule.pattern->mark_count()));
        if (!pieces) return invalid_mapping_rule(whole, "it names a group that the pattern does not have");
        rule.replacement = std::move(*pieces);
    } else {
        return invalid_mapping_rule(whole, "it is neither DEFAULT nor RULE:pattern/replacement/");
    }

    skip_blanks(rest);
    if (!rest.empty() && rest.front() != ',')
        return invalid_mapping_rule(whole, fmt::format("unmatched substring: `{}`", rest));
    return rule;
}

/// As in Kafka, the pattern must match the whole subject, and then every match is replaced.
std::optional<std::string> PrincipalRules::Rule::apply(std::string_view subject) const {
    if (!pattern) return std::string(subject);

    std::string name;
    try {
        const char* const begin = subject.data();
        const char* const end = begin + subject.size();
        if (!boost::regex_match(begin, end, *pattern)) return std::nullopt;

        const char* copied = begin;
        for (boost::cregex_iterator at(begin, end, *pattern), none; at != none; ++at) {
            name.append(copied, (*at)[0].first);
            for (const ReplacementPart& piece : replacement) {
                name += piece.text;
                if (piece.group >= 0) name += (*at)[piece.group].str();
            }
            copied = (*at)[0].second;
        }
        name.append(copied, end);
    } catch (const std::exception&) {
        return std::nullopt; // it would take too long
    }

    std::ranges::transform(name, name.begin(), [this](char c) { return convert_case(letters, c); });
    return name;
}

PrincipalRules::PrincipalRules() : rules_(std::make_shared<const std::vector<Rule>>(1)) {}
PrincipalRules::~PrincipalRules() = default;

base::Result<PrincipalRules> PrincipalRules::parse(std::string_view text) {
    std::vector<Rule> rules;
    skip_blanks(text);

    while (!text.empty()) {
        if (text.front() != ',') { // Empty rules are ignored.
            auto rule = Rule::take(text);
            if (!rule) return rule.error();
            rules.push_back(std::move(*rule));
        }

        if (!text.empty()) text.remove_prefix(1);
        skip_blanks(text);
    }

    PrincipalRules parsed;
    parsed.rules_ = std::make_shared<const std::vector<Rule>>(std::move(rules));
    return parsed;
}

std::optional<base::Principal> PrincipalRules::principal(std::string_view subject) const {
    for (const Rule& rule : *rules_)
        if (auto name = rule.apply(subject)) return base::Principal{"User", std::move(*name)};
    return std::nullopt;
}

} // namespace security
