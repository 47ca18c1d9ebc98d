#pragma once
// Infers how many outputs an input should have, so that a fan-out is not taken for duplicates, and a missing
// part is noticed. Pure; any thread. Source: decision 0177.

#include <cstdint>
#include <optional>
#include <span>

namespace scenarios {

/// Decides whether the exceptions to a rule come from faults. Those are rare, close together in time, or
/// absent from the warm-up. Others may depend on the data.
class RuleEvidence {
public:
    /// Add the inputs in the order of time.
    void add(bool follows_rule, bool is_warm_up);
    bool holds() const;
    /// Whether there are exceptions, and chance cannot explain that the warm-up has none.
    bool broke_after_warm_up() const;

private:
    std::int64_t inputs_ = 0, exceptions_ = 0;
    std::int64_t warm_up_inputs_ = 0, warm_up_exceptions_ = 0;
    std::int64_t first_exception_ = 0, last_exception_ = 0; ///< Numbers of inputs, from 1.
    std::int64_t longest_run_ = 0;                          ///< The most inputs between exceptions.
};

/// The outputs of one input. `exact` and `stable` count the different Fingerprints.
struct OutputShape {
    std::uint16_t items = 0; ///< See RecordContent::item_count().
    std::uint16_t records = 0, exact = 0, stable = 0;
    /// These count the records that one producer wrote together with the first. A replay comes later.
    std::uint16_t first_exact = 0, first_stable = 0;
    /// The most records that one producer wrote together. Parts can be equal by chance.
    std::uint16_t largest_pass = 0;
    bool is_warm_up = false;
};

class FanOut {
public:
    /// `shapes` are in the order of time. `declared` is the user's number of outputs for each input.
    /// If the user says that it `varies`, there is no rule.
    FanOut(std::span<const OutputShape> shapes, std::optional<std::int64_t> declared, bool varies);

    /// Whether the number of outputs follows no known rule, so that lacks_part() is always false.
    bool is_irregular() const { return rule_ == Rule::irregular; }
    /// Without a rule, it is the number of parts that the input has.
    std::int64_t expected(const OutputShape& shape) const;
    bool lacks_part(const OutputShape& shape) const { return present(shape) < expected(shape); }
    /// How many of the records are no duplicates.
    std::int64_t originals(const OutputShape& shape) const;

private:
    enum class Rule { declared, constant, per_item, irregular };

    std::int64_t present(const OutputShape& shape) const;
    void infer_rule(std::span<const OutputShape> shapes);
    RuleEvidence evidence_in(std::span<const OutputShape> shapes) const;
    bool fits(std::span<const OutputShape> shapes) const;
    void choose_declared_parts(std::span<const OutputShape> shapes);

    Rule rule_ = Rule::declared;
    std::int64_t count_ = 1;
    /// The members that count the different parts of a fan-out.
    std::uint16_t OutputShape::* parts_ = &OutputShape::stable;
    std::uint16_t OutputShape::* first_parts_ = &OutputShape::first_stable;
};

} // namespace scenarios
