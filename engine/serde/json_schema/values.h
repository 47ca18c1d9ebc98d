#pragma once
// JSON values as JSON Schema compares them: numbers are exact, and the order of members has no meaning.
// Any thread. Private to engine/serde.

#include "serde/json_tree.h"
#include "serde/json_writer.h"

namespace serde::json_schema {

/// A JSON number of any size and precision.
class Decimal {
public:
    /// REQUIRES: `text` is a JSON number.
    explicit Decimal(std::string_view text);

    int sign() const { return sign_; }
    bool is_integer() const { return exponent_ >= 0; }
    std::size_t precision() const { return digits_.size(); }
    /// Returns a negative number, zero or a positive number, like strcmp.
    int compare(const Decimal& other) const;
    static constexpr std::size_t max_divisor_precision = 18;
    /// REQUIRES: `divisor` is not zero and has at most max_divisor_precision digits.
    bool is_multiple_of(const Decimal& divisor) const;
    /// The nearest double, within ±1e300.
    double to_double() const;
    /// A JSON number that is the same for equal values.
    std::string text() const;

private:
    std::int64_t magnitude() const { return std::ssize(digits_) + exponent_; }

    int sign_ = 0;
    std::string digits_; ///< Without leading and trailing zeros.
    std::int64_t exponent_ = 0;
};

enum class PrintStyle {
    compact,
    sorted,     ///< Members are sorted by name.
    comparable, ///< Numbers are normalised too, so that equal values have equal texts.
};
void print(const JsonTree& tree, std::uint32_t node, PrintStyle style, JsonWriter& out);
std::string print(const JsonTree& tree, std::uint32_t node, PrintStyle style);

/// Returns the members or items of `node`.
std::vector<std::uint32_t> children(const JsonTree& tree, std::uint32_t node);
/// Returns a hash of every node's value that does not depend on white space or on the order of members.
std::vector<std::uint64_t> value_hashes(const JsonTree& tree);

/// Returns `text` as a JSON string.
std::string json_string(std::string_view text);
/// Shortens untrusted text for a message.
std::string excerpt(std::string_view text);

} // namespace serde::json_schema
