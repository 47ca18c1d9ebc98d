#include "kafka/groups/topic_pattern.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <string>

namespace groups {
namespace {

/// Limits a pattern to about 5,000 instructions, because the worst-case compile time is quadratic.
constexpr std::int64_t max_program_memory = 64 << 10;
/// A program with more instructions than this is recompiled with extra memory for its DFA cache.
constexpr int small_program = 100;
constexpr std::int64_t large_program_memory = 2 << 20;

/// RE2 expands counted repetitions and classes while it parses, before its memory limit applies.
bool expands_too_much(std::string_view pattern) {
    constexpr std::size_t max_costly = 64, max_classes = 512;

    std::size_t costly = 0, classes = 0;
    char previous = 0;
    for (const char c : pattern) {
        if (c == '{' || (previous == '\\' && (c == 'p' || c == 'P'))) ++costly;
        if (c == '[') ++classes;
        previous = c;
    }

    return costly > max_costly || classes > max_classes;
}

std::shared_ptr<const re2::RE2> compile_pattern(std::string_view pattern, std::int64_t max_memory) {
    re2::RE2::Options options;
    options.set_log_errors(false);
    options.set_never_capture(true);
    options.set_max_mem(max_memory);
    return std::make_shared<const re2::RE2>(std::string(pattern), options);
}

} // namespace

base::Result<TopicPattern> TopicPattern::parse(std::string_view pattern) {
    const auto invalid = [pattern](std::string_view why) {
        return base::Error(
            kafka::ErrorCode::invalid_regular_expression,
            fmt::format("SubscribedTopicRegex `{}` is not a valid regular expression: {}.", pattern, why));
    };

    if (expands_too_much(pattern)) return invalid("expression too large");

    auto compiled = compile_pattern(pattern, max_program_memory);
    if (!compiled->ok()) return invalid(compiled->error());
    if (compiled->ProgramSize() > small_program) compiled = compile_pattern(pattern, large_program_memory);
    return TopicPattern(std::move(compiled));
}

bool TopicPattern::matches(std::string_view name) const {
    return re2::RE2::FullMatch(re2::StringPiece(name.data(), name.size()), *compiled_);
}

std::size_t TopicPattern::program_size() const {
    return static_cast<std::size_t>(compiled_->ProgramSize());
}

} // namespace groups
