#pragma once
// Limits the time and the stack of one operation, because `$ref` can make a small schema cyclic or
// exponentially large. One thread. Private to engine/serde.

#include <string>

namespace serde::json_schema {

/// Thrown when an operation cannot reach a verdict. It never leaves this folder.
struct Undecidable {
    std::string reason;
};

class Budget {
public:
    /// A step is about the work of one map lookup or one allocation.
    explicit Budget(std::size_t steps) : steps_(steps) {}

    void spend(std::size_t steps) {
        if (steps > steps_) throw Undecidable{"the schema is too complex"};
        steps_ -= steps;
    }
    void spend_on(std::string_view text) { spend(1 + text.size() / 32); }

    /// One level of recursion.
    class Level {
    public:
        explicit Level(Budget& budget) : budget_(budget) {
            budget_.spend(4);
            if (budget_.depth_ == max_depth) throw Undecidable{"the nesting is cyclic or too deep"};
            ++budget_.depth_;
        }
        Level(const Level&) = delete;
        ~Level() { --budget_.depth_; }

    private:
        Budget& budget_;
    };

private:
    static constexpr int max_depth = 600;
    std::size_t steps_;
    int depth_ = 0;
};

} // namespace serde::json_schema
