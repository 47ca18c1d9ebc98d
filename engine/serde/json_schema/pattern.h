#pragma once
// The regular expressions of `pattern` and `patternProperties`, matched in linear time by RE2. Immutable; any
// thread. Private to engine/serde.

#include "base/rng.h"
#include "serde/json_schema/budget.h"

#include <memory>

namespace re2 {
class RE2;
}

namespace serde::json_schema {

class Pattern {
public:
    /// The RE2 instructions that all patterns of one schema may have together.
    static constexpr int max_total_instructions = 100'000;
    /// Compiles an ECMA-262 expression and subtracts its size from `instructions_left`.
    Pattern(std::string source, int& instructions_left);

    const std::string& source() const { return source_; }
    /// Empty if the expression is valid, even if RE2 cannot run it.
    const std::string& syntax_error() const { return syntax_error_; }
    /// Whether a part of `text` matches. Throws Undecidable if RE2 cannot run the expression.
    bool search(std::string_view text, Budget& budget) const;
    /// Returns a random text that matches if the expression uses only common syntax. `*` and `+` repeat up to
    /// `repeats` more times than they must.
    std::string sample(base::Rng& rng, std::size_t repeats, Budget& budget) const;

private:
    std::string source_, syntax_error_;
    std::shared_ptr<const re2::RE2> program_;
};

} // namespace serde::json_schema
