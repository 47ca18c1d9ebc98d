#pragma once
// A decimal number of 38 digits, in which sums of money and of 64-bit integers are exact. Plain values; any
// thread.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace profile {

class Decimal {
public:
    /// Parses a number as JSON writes it. Leading zeros are allowed.
    static std::optional<Decimal> parse(std::string_view text);

    Decimal& operator+=(Decimal other);
    /// Rounds to six more decimal places than this number has. REQUIRES: count > 0.
    Decimal divided_by(std::int64_t count) const;
    std::strong_ordering operator<=>(const Decimal& other) const;

    /// Equal numbers have the same text. It has an exponent only in place of more than 30 zeros.
    std::string text() const;
    double to_double() const;
    /// Whether to_double() keeps all digits.
    bool fits_double() const;
    bool has_fraction() const;
    /// Whether digits beyond the 38th were dropped, here or in an operand.
    bool is_rounded() const { return is_rounded_; }

private:
    __extension__ using Digits = __int128;

    /// Gives both the same exponent. If that needs too many digits, the finer one loses its last.
    static void align(Decimal& a, Decimal& b);
    void drop_digit();

    Digits digits_ = 0; ///< The value is digits_ * 10^exponent_.
    int exponent_ = 0;
    bool is_rounded_ = false;
};

/// Returns the Decimal::text() of a JSON number, so that 1.50 and 15e-1 are one value. The result refers to
/// `number` or to `storage`.
std::string_view canonical_number(std::string_view number, std::string& storage);

} // namespace profile
