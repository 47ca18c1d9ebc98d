#include "groups/topic_pattern.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <string>

namespace groups {
namespace {

/// The memory of one compiled pattern, including its cache of DFA states.
constexpr std::int64_t max_pattern_memory = 2 << 20;
/// In the worst case every character of a name is compared with every instruction.
constexpr int max_pattern_instructions = 20'000;
/// RE2 expands classes and counted repetitions while it parses, before its memory limit applies.
constexpr std::size_t max_pattern_expansions = 256;

/// An upper bound for the number of character classes, Unicode classes and counted repetitions.
std::size_t count_expansions(std::string_view pattern) {
    std::size_t count = 0;
    char previous = 0;
    for (const char c : pattern) {
        if (c == '[' || c == '{' || (previous == '\\' && (c == 'p' || c == 'P'))) ++count;
        previous = c;
    }
    return count;
}

} // namespace

base::Result<TopicPattern> TopicPattern::parse(std::string_view pattern) {
    const auto invalid = [pattern](std::string_view why) {
        return base::Error(
            kafka::ErrorCode::invalid_regular_expression,
            fmt::format("SubscribedTopicRegex `{}` is not a valid regular expression: {}.", pattern, why));
    };
    if (count_expansions(pattern) > max_pattern_expansions) return invalid("expression too large");
    re2::RE2::Options options;
    options.set_log_errors(false);
    options.set_never_capture(true);
    options.set_max_mem(max_pattern_memory);
    auto compiled = std::make_shared<const re2::RE2>(std::string(pattern), options);
    if (compiled->error_code() == re2::RE2::ErrorPatternTooLarge ||
        compiled->ProgramSize() > max_pattern_instructions)
        return invalid("expression too large");
    if (!compiled->ok()) return invalid(compiled->error());
    return TopicPattern(std::move(compiled));
}

bool TopicPattern::matches(std::string_view name) const {
    return re2::RE2::FullMatch(re2::StringPiece(name.data(), name.size()), *compiled_);
}

} // namespace groups
