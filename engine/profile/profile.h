#pragma once
// What can be asked about the records of a scan, and the answers. Plain values; any thread.

#include "profile/table.h"
#include "serde/filter_mismatch.h"

#include <array>
#include <optional>

namespace profile {

/// Of an external cluster, only this much is read until the user asks for more.
inline constexpr std::int64_t sample_records = 100'000, sample_bytes = 100 << 20;
/// The memory of the fields and that of a summary. Fields then become estimates, and a summary is refused.
inline constexpr std::size_t max_field_bytes = 220 << 20, max_summary_bytes = 220 << 20;
inline constexpr std::size_t max_fields = 20'000, max_path_bytes = 500, max_groups = 2'000'000;
inline constexpr std::size_t max_top_values = 20, max_value_bytes = 256;
/// An estimated number of distinct values is this close in 999 of 1,000 cases.
inline constexpr int distinct_error_percent = 3;
inline constexpr std::array percentiles{50, 90, 99};

// ---- questions

/// The time steps by which a summary can group the records' timestamps.
inline constexpr std::string_view time_steps[] = {"second", "minute", "hour", "day", "week", "month"};
bool is_time_step(std::string_view name);

struct Measure {
    enum class Kind { distinct, sum, min, mean, max };
    static constexpr std::string_view kind_names[] = {"distinct", "sum", "min", "mean", "max"};

    Kind kind = Kind::sum;
    std::string field;

    /// Such as "sum($.total)".
    std::string name() const;
    bool operator==(const Measure&) const = default;
};

/// The columns of its result are those of `by`, the number of records, and the measures.
struct SummaryQuery {
    /// Fields, written as in a filter, and time steps. A record is in one group for each value of an array.
    std::vector<std::string> by;
    std::vector<Measure> measures;
    std::optional<RowOrder> order; ///< See row_order().
    std::size_t max_rows = max_groups;

    /// `by`, and then the field of each measure.
    std::vector<std::string> inputs() const;
    /// By default, a summary of time alone is chronological, and any other starts with its largest group.
    RowOrder row_order() const;
    TableWriter writer(TimeZone zone) const;
    bool operator==(const SummaryQuery&) const = default;
};

struct Query {
    bool wants_fields = false;
    std::string split_by; ///< The field whose values divide the histogram's bars. It may be empty.
    std::optional<SummaryQuery> summary;
    TimeZone zone;
    bool wants_partial_results = false; ///< Otherwise there is one result, at the end.

    bool operator==(const Query&) const = default;
};

// ---- answers

struct Value {
    ValueType type = ValueType::null;
    std::string text;
    bool is_cut = false; ///< The text has only the first max_value_bytes.

    TypedText view() const { return {type, text}; }
    bool operator==(const Value&) const = default;
};

struct ValueCount {
    Value value;
    std::int64_t count = 0;
};

struct TypeCount {
    ValueType type = ValueType::null;
    std::int64_t count = 0;
};

/// Of the numbers of a field, including those in strings.
struct NumberRange {
    std::string min, max;
    std::vector<std::string> percentiles; ///< By nearest rank.
    /// Otherwise they are from a random sample, and within one percentile, or they have 15 correct digits.
    bool are_percentiles_exact = true;
};

/// Something about a field that deserves a look.
struct Mark {
    enum class Kind { mixed_types, appeared, disappeared, repeats };
    static constexpr std::string_view kind_names[] = {"mixed_types", "appeared", "disappeared", "repeats"};

    Kind kind = Kind::mixed_types;
    /// Of the first record with the other type or with the field, or of the last with it. -1 if unknown.
    std::int64_t time_ms = -1;
    std::int64_t count = 0;           ///< The values of the other type, or the values that repeat.
    ValueType type = ValueType::null; ///< The other type.
    /// Finds those records. Of the repeated values, it names at most `max_filter_values`.
    std::string filter;
    static constexpr std::int64_t max_filter_values = 100;
};

struct Field {
    std::string path;             ///< As in a filter.
    std::size_t position = 0;     ///< Fields are numbered as the records have them.
    std::int64_t records = 0;     ///< Those that have it. Inside an array, a record can have several values.
    std::vector<TypeCount> types; ///< Of all values, the most frequent first.
    bool is_time = false;         ///< The values look like times.

    /// The next four are about the booleans, numbers and strings. As in a filter, "50" and 50 are one value.
    std::int64_t scalars = 0, distinct = 0;
    std::vector<ValueCount> top; ///< The most frequent first.
    /// If it is not 0, `distinct` is an estimate, counts are too low by at most this, and repeats are missed.
    std::int64_t count_error = 0;

    std::optional<NumberRange> numbers;
    std::vector<Mark> marks;

    /// The number of values of all types.
    std::int64_t values() const;
};

/// The matches by timestamp.
struct Histogram {
    struct Series {
        Value value;
        std::vector<std::int64_t> counts; ///< For each bar.
    };
    static constexpr std::size_t max_series = 5;

    std::vector<TimeSpan> bars; ///< Consecutive, from the first match to the last.
    std::vector<std::int64_t> counts;
    std::vector<Series> series; ///< Of the most frequent values of Query::split_by.
};

struct Summary {
    Table rows;              ///< A time step's cell has its start in milliseconds. A missing field is null.
    std::int64_t groups = 0; ///< It can exceed the rows.
    std::vector<std::string> absent_fields; ///< Those of the query that no match has a value for.
    std::vector<std::int64_t> non_numbers;  ///< For each measure: the values that it had to leave out.
    bool is_rounded = false;                ///< A figure needed more than 38 digits.
};

struct Result {
    std::int64_t records = 0, matches = 0;
    /// The earliest and the latest valid timestamp of the records, or -1.
    std::int64_t first_ms = -1, last_ms = -1;
    /// Records in which the filter, the fields or the summary needed a key or value that cannot be decoded.
    std::int64_t undecodable = 0;
    std::string undecodable_reason;
    std::optional<serde::FilterMismatch> mismatch;

    Histogram histogram;
    std::vector<Field> fields;    ///< Those of the key, the value, the headers, and the partition and size.
    bool has_more_fields = false; ///< Some are left out, because there are more than max_fields.
    Summary summary;
};

/// The paths of up to `limit` fields of the value that say the most about a record, in the record's order.
std::vector<std::string> telling_fields(const Result& result, std::size_t limit);

} // namespace profile
