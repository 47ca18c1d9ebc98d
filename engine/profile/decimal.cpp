#include "profile/decimal.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace profile {
namespace {

__extension__ using WideInteger = __int128;

constexpr WideInteger power_of_ten(int exponent) {
    return exponent == 0 ? 1 : 10 * power_of_ten(exponent - 1);
}

/// A magnitude below this has room for another digit.
constexpr WideInteger extensible_limit = power_of_ten(37);
constexpr int max_decimal_exponent = 1'000'000, max_padding_zeros = 30;

bool has_room_for_digit(WideInteger digits) {
    return digits < extensible_limit && digits > -extensible_limit;
}

bool is_decimal_digit(char c) {
    return c >= '0' && c <= '9';
}

/// `text` follows the letter e.
std::optional<int> parse_exponent(std::string_view text) {
    if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);

    int exponent = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), exponent);
    const bool is_in_range = exponent >= -max_decimal_exponent && exponent <= max_decimal_exponent;
    if (error != std::errc() || end != text.data() + text.size() || !is_in_range) return {};
    return exponent;
}

} // namespace

std::optional<Decimal> Decimal::parse(std::string_view text) {
    const bool is_negative = text.starts_with('-');
    std::size_t at = is_negative ? 1 : 0;

    Decimal number;
    const auto take_digits = [&](bool is_fraction) {
        const std::size_t start = at;
        for (; at < text.size() && is_decimal_digit(text[at]); ++at) {
            if (number.digits_ < extensible_limit) {
                number.digits_ = number.digits_ * 10 + (text[at] - '0');
                if (is_fraction) --number.exponent_;
            } else {
                if (!is_fraction) ++number.exponent_;
                if (text[at] != '0') number.is_rounded_ = true;
            }
        }
        return at > start;
    };

    if (!take_digits(false)) return {};
    if (at < text.size() && text[at] == '.') {
        ++at;
        if (!take_digits(true)) return {};
    }
    if (is_negative) number.digits_ = -number.digits_;
    if (at == text.size()) return number;

    const bool has_exponent = text[at] == 'e' || text[at] == 'E';
    const auto exponent = has_exponent ? parse_exponent(text.substr(at + 1)) : std::nullopt;
    if (!exponent) return {};
    number.exponent_ += *exponent;
    return number;
}

void Decimal::drop_digit() {
    if (digits_ % 10 != 0) is_rounded_ = true;
    digits_ /= 10;
    ++exponent_;
}

void Decimal::align(Decimal& a, Decimal& b) {
    Decimal& coarse = a.exponent_ > b.exponent_ ? a : b;
    Decimal& fine = a.exponent_ > b.exponent_ ? b : a;

    while (coarse.exponent_ > fine.exponent_) {
        if (fine.digits_ == 0) {
            fine.exponent_ = coarse.exponent_;
        } else if (coarse.digits_ == 0) {
            coarse.exponent_ = fine.exponent_;
        } else if (has_room_for_digit(coarse.digits_)) {
            coarse.digits_ *= 10;
            --coarse.exponent_;
        } else {
            fine.drop_digit();
        }
    }
}

Decimal& Decimal::operator+=(Decimal other) {
    if (exponent_ != other.exponent_) align(*this, other);

    Digits sum = 0;
    while (__builtin_add_overflow(digits_, other.digits_, &sum) || sum >= 10 * extensible_limit ||
           sum <= -10 * extensible_limit) {
        drop_digit();
        other.drop_digit();
    }

    digits_ = sum;
    is_rounded_ = is_rounded_ || other.is_rounded_;
    return *this;
}

Decimal Decimal::divided_by(std::int64_t count) const {
    constexpr int more_places = 6;
    const int wanted_exponent = std::min(exponent_, 0) - more_places;

    Decimal quotient = *this;
    for (; quotient.exponent_ > wanted_exponent && digits_ != 0 && has_room_for_digit(quotient.digits_);
         --quotient.exponent_)
        quotient.digits_ *= 10;

    const std::int64_t half = digits_ < 0 ? -count / 2 : count / 2;
    quotient.digits_ = (quotient.digits_ + half) / count;
    return quotient;
}

std::strong_ordering Decimal::operator<=>(const Decimal& other) const {
    if (exponent_ == other.exponent_) return digits_ <=> other.digits_;

    // A number that loses digits here is the smaller in magnitude, before and after.
    Decimal a = *this, b = other;
    align(a, b);
    return a.digits_ <=> b.digits_;
}

std::string Decimal::text() const {
    if (digits_ == 0) return "0";

    std::string digits = fmt::format("{}", digits_ < 0 ? -digits_ : digits_);
    const int point = static_cast<int>(digits.size()) + exponent_; // The number of digits before it.
    digits.erase(digits.find_last_not_of('0') + 1);
    const int size = static_cast<int>(digits.size());

    if (point - size > max_padding_zeros || -point > max_padding_zeros)
        digits += fmt::format("e{}", point - size);
    else if (point >= size)
        digits.resize(static_cast<std::size_t>(point), '0');
    else if (point > 0)
        digits.insert(static_cast<std::size_t>(point), 1, '.');
    else
        digits = "0." + std::string(static_cast<std::size_t>(-point), '0') + digits;
    return digits_ < 0 ? '-' + digits : digits;
}

bool Decimal::fits_double() const {
    constexpr Digits max_integer = Digits{1} << 53U, max_fraction = power_of_ten(15);
    constexpr int max_exponent = 290;

    const Digits limit = exponent_ == 0 ? max_integer : max_fraction;
    return digits_ <= limit && digits_ >= -limit && std::abs(exponent_) <= max_exponent;
}

double Decimal::to_double() const {
    static constexpr double divisors[] = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

    // Both operands are exact here, so the quotient is the nearest double.
    const auto places = static_cast<std::size_t>(-exponent_);
    if (places < std::size(divisors) && fits_double())
        return static_cast<double>(static_cast<std::int64_t>(digits_)) / divisors[places];

    const std::string written = text();
    constexpr double largest = std::numeric_limits<double>::max();
    double value = exponent_ < 0 ? 0 : digits_ < 0 ? -largest : largest; // These stay if it is out of range.
    std::from_chars(written.data(), written.data() + written.size(), value);
    return value;
}

bool Decimal::has_fraction() const {
    Decimal whole = *this;
    whole.is_rounded_ = false;
    while (whole.exponent_ < 0 && whole.digits_ != 0 && !whole.is_rounded_) whole.drop_digit();
    return whole.is_rounded_;
}

std::string_view canonical_number(std::string_view number, std::string& storage) {
    bool has_point = false, has_exponent = false;
    for (const char c : number) {
        has_point |= c == '.';
        has_exponent |= c > '9';
    }

    if (has_exponent || number.size() > max_padding_zeros) {
        const auto value = Decimal::parse(number);
        if (!value || value->is_rounded()) return number;
        return storage = value->text();
    }

    while (has_point && number.back() == '0') number.remove_suffix(1);
    if (number.back() == '.') number.remove_suffix(1);
    return number == "-0" ? number.substr(1) : number;
}

} // namespace profile
