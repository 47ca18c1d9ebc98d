#include "serde/json_schema/pattern.h"

#include "base/utf8.h"
#include "serde/json_schema/values.h"

#include <charconv>
#include <fmt/format.h>
#include <re2/re2.h>

namespace serde::json_schema {
namespace {

constexpr std::int64_t max_pattern_memory = 128 << 10;
constexpr int max_pattern_instructions = 11'000; // What fits into that memory.

/// Returns the character if `text` starts with the two escapes of a UTF-16 surrogate pair, or else 0.
unsigned escaped_surrogate_pair(std::string_view text) {
    if (text.size() < 12 || !text.starts_with("\\u") || text.substr(6, 2) != "\\u") return 0;
    unsigned high = 0, low = 0;
    std::from_chars(text.data() + 2, text.data() + 6, high, 16);
    std::from_chars(text.data() + 8, text.data() + 12, low, 16);
    if ((high & 0xfc00U) != 0xd800 || (low & 0xfc00U) != 0xdc00) return 0;
    return 0x10000 + ((high - 0xd800) << 10U) + (low - 0xdc00);
}

/// Rewrites the syntax that RE2 spells differently.
std::string to_re2_syntax(std::string_view rest) {
    static constexpr std::pair<std::string_view, std::string_view> spellings[] = {
        {"(?<=", "(?<="}, {"(?<!", "(?<!"}, {"(?<", "(?P<"}, {"[^]", "[\\s\\S]"}, {"\\p{Letter}", "\\pL"}};

    std::string out;
    bool in_class = false;
    while (!rest.empty()) {
        std::size_t size = rest.size() > 1 && rest[0] == '\\' ? 2 : 1;
        std::string token(rest.substr(0, size));

        if (const unsigned character = escaped_surrogate_pair(rest)) {
            size = 12;
            token = fmt::format("\\x{{{:x}}}", character);
        } else if (token == "\\u" && rest.size() >= 6) {
            size = rest[2] == '{' ? 2 : 6;
            token = size == 2 ? "\\x" : fmt::format("\\x{{{}}}", rest.substr(2, 4));
        }

        for (const auto& [from, to] : spellings) {
            if (!rest.starts_with(from) || (in_class && from[0] != '\\')) continue;
            size = from.size();
            token = to;
            break;
        }

        if (token == "[" || token == "]") in_class = token == "[";
        out += token;
        rest.remove_prefix(size);
    }
    return out;
}

/// Writes a random match while it reads an expression. A repeated part is read again for each repetition.
class PatternSampler {
public:
    PatternSampler(std::string_view source, base::Rng& rng, std::size_t repeats, Budget& budget)
        : rest_(source), rng_(rng), repeats_(repeats), budget_(budget) {}

    std::string alternatives() {
        const Budget::Level level(budget_);

        std::string chosen;
        std::uint64_t count = 0;
        do {
            std::string text;
            while (!rest_.empty() && rest_[0] != '|' && rest_[0] != ')') text += repetition();
            if (rng_.chance(1, ++count)) chosen = std::move(text);
        } while (take("|"));
        return chosen;
    }

private:
    bool take(std::string_view token) {
        if (!rest_.starts_with(token)) return false;
        rest_.remove_prefix(token.size());
        return true;
    }
    std::string_view take_through(std::string_view ends) {
        const std::string_view taken = rest_.substr(0, rest_.find_first_of(ends) + 1);
        budget_.spend_on(rest_);
        rest_.remove_prefix(taken.size());
        return taken;
    }
    std::uint64_t take_number(std::size_t max_digits, int radix) {
        std::uint16_t value = 0;
        const char* end = rest_.data() + std::min(max_digits, rest_.size());
        end = std::from_chars(rest_.data(), end, value, radix).ptr;
        rest_.remove_prefix(static_cast<std::size_t>(end - rest_.data()));
        return value;
    }
    char32_t between(char32_t low, char32_t high) {
        return high > low ? low + static_cast<char32_t>(rng_.below(high - low + 1)) : low;
    }

    std::uint64_t quantifier() {
        if (take("?")) return rng_.below(2);
        if (take("*")) return rng_.below(repeats_ + 1);
        if (take("+")) return 1 + rng_.below(repeats_ + 1);
        if (!take("{")) return 1;

        const std::uint64_t low = take_number(4, 10);
        std::uint64_t high = low;
        if (take(",")) high = rest_.starts_with('}') ? low + repeats_ : std::max(low, take_number(4, 10));
        take("}");
        return low + rng_.below(std::min<std::uint64_t>(high - low, repeats_) + 1);
    }

    std::string repetition() {
        const std::string_view start = rest_;
        std::string text = atom();
        const std::uint64_t count = quantifier();
        take("?");

        const std::string_view end = rest_;
        for (std::uint64_t i = 1; i < count; ++i) {
            rest_ = start;
            text += atom();
        }
        rest_ = end;
        return count == 0 ? std::string() : text;
    }

    std::string atom() {
        budget_.spend(1);
        std::string text;
        if (take("^") || take("$") || take("\\b")) return text;

        if (take("(")) {
            if (take("?") && take_through(":>=!)").ends_with(')')) return text;
            text = alternatives();
            take(")");
            return text;
        }

        const char32_t c = take("[") ? class_member() : take(".") ? between('a', 'z') : character();
        base::append_utf8(text, c >= 0xd800 && c <= 0xdfff ? base::replacement_character : c);
        return text;
    }

    char32_t class_member() {
        const bool negated = take("^");
        char32_t chosen = 'a';
        bool has_letters = false;

        for (std::uint64_t total = 0; !rest_.empty() && !take("]");) {
            const char32_t low = character();
            const char32_t high = !rest_.starts_with("-]") && take("-") ? character() : low;
            has_letters = has_letters || (low <= 'z' && high >= 'a');

            const std::uint64_t weight = high > low ? 10 : 1;
            if (rng_.chance(weight, total += weight)) chosen = between(low, high);
        }

        if (!negated) return chosen;
        return has_letters ? between('!', '9') : between('a', 'z');
    }

    char32_t character() {
        budget_.spend(1);
        if (take("\\d")) return between('0', '9');
        if (take("\\w") || take("\\S") || take("\\D")) return between('a', 'z');
        if (take("\\s") || take("\\W")) return ' ';

        if (take("\\n")) return '\n';
        if (take("\\r")) return '\r';
        if (take("\\t")) return '\t';

        if (take("\\u")) return static_cast<char32_t>(take_number(4, 16));
        if (take("\\x")) return static_cast<char32_t>(take_number(2, 16));

        if (take("\\p{")) {
            const std::string_view name = take_through("}");
            if (name.starts_with('N')) return between('0', '9');
            return name == "Lu}" ? between('A', 'Z') : between('a', 'z');
        }

        take("\\");
        return rest_.empty() ? U'\\' : base::take_utf8(rest_);
    }

    std::string_view rest_;
    base::Rng& rng_;
    std::size_t repeats_;
    Budget& budget_;
};

} // namespace

Pattern::Pattern(std::string source, int& instructions_left) : source_(std::move(source)) {
    if (instructions_left <= 0 || source_.size() > 4096) return;

    // RE2 expands repetitions and Unicode classes while it parses, before its memory limit applies.
    int expansions = 0;
    for (std::size_t i = 1; i < source_.size(); ++i)
        expansions += source_[i] == '{' || (source_[i - 1] == '\\' && (source_[i] | 0x20) == 'p');
    if (expansions > 100) return;

    RE2::Options options;
    options.set_log_errors(false);
    options.set_never_capture(true);
    options.set_max_mem(max_pattern_memory);
    auto program = std::make_shared<const RE2>(to_re2_syntax(source_), options);

    instructions_left -= 100 + 20 * expansions;
    switch (program->error_code()) {
    case RE2::NoError:
        // Large programs count more, because the time to compile them can be quadratic.
        instructions_left -= program->ProgramSize() * (1 + program->ProgramSize() / 2500);
        program_ = std::move(program);
        break;
    case RE2::ErrorPatternTooLarge:
        instructions_left -= max_pattern_instructions;
        break;
    case RE2::ErrorMissingBracket:
    case RE2::ErrorMissingParen:
    case RE2::ErrorUnexpectedParen:
    case RE2::ErrorTrailingBackslash:
    case RE2::ErrorRepeatArgument:
        syntax_error_ = excerpt(program->error());
        break;
    default: // Valid in ECMA-262 or in Java, as far as RE2 can tell.
        break;
    }
}

bool Pattern::search(std::string_view text, Budget& budget) const {
    if (!program_) {
        throw Undecidable{fmt::format("the pattern {} is too large, or uses syntax that RE2 lacks, such as "
                                      "lookaround or a backreference",
                                      excerpt(source_))};
    }
    budget.spend(2 + text.size() * static_cast<std::size_t>(program_->ProgramSize()) / 64);
    return RE2::PartialMatch(re2::StringPiece(text.data(), text.size()), *program_);
}

std::string Pattern::sample(base::Rng& rng, std::size_t repeats, Budget& budget) const {
    return PatternSampler(source_, rng, repeats, budget).alternatives();
}

} // namespace serde::json_schema
