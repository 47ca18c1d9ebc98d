#pragma once
// Turns records into the rows that a summary aggregates. Private to engine/profile; one thread at a time.
//
// A record gives one row. If the summary groups by the elements of an array, it gives one for each element,
// as with UNNEST in SQL. A measure of that array then takes the element's values, and any other takes those
// of the record once for each group.

#include "profile/decimal.h"
#include "profile/field_reader.h"
#include "profile/hashing.h"

namespace profile {

class SummaryRows {
public:
    struct Row {
        std::uint64_t hash = 0;
        bool is_first_of_record = true; ///< The record has no earlier row in this group.
    };
    /// One value for one measure.
    struct Operand {
        Decimal number;
        std::uint64_t hash = 0; ///< For Measure::Kind::distinct, instead of the number.
        std::uint32_t row = 0, measure = 0;
    };
    /// What a column of the query has met in all records so far.
    struct Evidence {
        bool has_values = false;
        std::int64_t non_numbers = 0;
    };

    /// Fails if a field is malformed, or the arrays of the fields cannot be combined.
    static base::Result<SummaryRows> create(const SummaryQuery& query, const TimeZone& zone);

    /// Leaves a record out if it needs a key or a value that cannot be decoded, and returns that.
    serde::ParsedPayload* add(serde::ParsedRecord& record);
    void clear();

    const std::vector<Row>& rows() const { return rows_; }
    /// The values of SummaryQuery::by for each row. REQUIRES: that is not empty.
    const Table& keys() const { return keys_; }
    const std::vector<Operand>& operands() const { return operands_; }
    std::size_t bytes() const;

    /// `column` counts the columns of SummaryQuery::by, and then the measures.
    const Evidence& evidence(std::size_t column) const { return sources_[column].evidence; }

private:
    struct Source {
        std::optional<FieldReader> field; ///< Unset for a time step.
        /// Set if the field is in the elements of the array. It starts at the element.
        std::optional<serde::JsonPath> path_in_element;
        std::string time_step;
        TimeSpan last_step;
        std::string last_step_text;
        Measure::Kind kind = Measure::Kind::distinct;
        Evidence evidence;
    };
    /// The tree is null if the row belongs to no element.
    struct Element {
        const serde::JsonTree* tree = nullptr;
        std::uint32_t node = 0;
    };

    explicit SummaryRows(const TimeZone& zone) : zone_(&zone) {}
    base::Result<> find_array();
    void add_row(serde::ParsedRecord& record, Element element);
    TypedText key_of(Source& source, serde::ParsedRecord& record, Element element);
    void add_operand(std::size_t column, TypedText value);

    const TimeZone* zone_;
    std::vector<Source> sources_;
    std::size_t key_count_ = 0;
    std::optional<FieldReader> array_reader_; ///< A copy of a field that is in the array.
    serde::JsonPath array_path_;
    HashSet groups_of_record_;

    std::vector<Row> rows_;
    Table keys_;
    std::vector<Operand> operands_;
};

} // namespace profile
