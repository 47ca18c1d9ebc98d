#pragma once
// Accumulates the columns of one field, and describes the field. Private to engine/profile; one thread at a
// time.

#include "profile/decimal.h"
#include "profile/field_columns.h"
#include "profile/value_counter.h"

namespace profile {

/// When the matches were written, in ascending order. Each moment stands for `weight` records.
struct Timeline {
    std::span<const Moment> moments;
    std::uint64_t weight = 1;
    const TimeZone& zone;
};

class FieldStatistics {
public:
    explicit FieldStatistics(std::string path) : path_(std::move(path)) {}

    void add(const FieldColumn& column, std::span<const Moment> moments);

    /// The most memory that is needed while `more` values are added.
    std::size_t peak_bytes(std::size_t more) const;
    /// Frees memory, at the cost of exactness.
    void shrink() { values_.shrink(); }

    /// False for an object or an array that its members describe, and for a key that is always null.
    bool is_worth_listing() const;
    Field describe(const Timeline& timeline);

private:
    struct Occurrences {
        std::int64_t count = 0;
        Moment first{std::numeric_limits<std::int64_t>::max()},
            last{std::numeric_limits<std::int64_t>::min()};
    };
    const Occurrences& occurrences(ValueType type) const { return by_type_[static_cast<std::size_t>(type)]; }

    /// For a value that is not counted yet. Returns its number, or NaN.
    double add_value(const FieldColumn::Entry& entry, std::string_view text);
    NumberRange number_range();
    bool looks_like_time(const Field& field) const;
    std::optional<Mark> type_mark(const Field& field, const Timeline& timeline) const;
    void add_presence_marks(Field& field, const Timeline& timeline) const;
    std::optional<Mark> repeat_mark(const Field& field) const;

    std::string path_;
    bool has_children_ = false;
    std::int64_t records_ = 0;
    std::array<Occurrences, std::size(serde::value_type_names)> by_type_;
    ValueCounter values_;

    std::int64_t number_count_ = 0;
    Decimal min_, max_;
    Sample<double, 250'000> numbers_;
    bool has_fractions_ = false, has_long_numbers_ = false;
};

} // namespace profile
