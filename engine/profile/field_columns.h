#pragma once
// Takes records apart into one column of values for each path. Private to engine/profile; one thread at a
// time.

#include "profile/profile.h"
#include "serde/parsed_record.h"

#include <boost/unordered/unordered_flat_map.hpp>
#include <deque>

namespace profile {

/// Orders records in time. The offset decides among those that were written together.
struct Moment {
    std::int64_t time_ms = 0, offset = 0;
    auto operator<=>(const Moment&) const = default;
};

constexpr bool is_scalar(ValueType type) {
    return type == ValueType::boolean || type == ValueType::number || type == ValueType::string;
}

struct FieldColumn {
    struct Entry {
        std::uint64_t hash = 0;   ///< Of a boolean, a number or a string.
        std::uint32_t record = 0; ///< An index into FieldColumns::moments().
        std::uint16_t size = 0;   ///< Of its part of `texts`.
        ValueType type = ValueType::null;
        bool is_cut = false;
    };

    std::string path;
    std::vector<Entry> entries;
    std::vector<char> texts; ///< The first `text_size` bytes are used. Appending to a string is slower.
    std::size_t text_size = 0;

    FieldColumn* parent = nullptr;
    std::string name;                ///< Of the member or the header.
    FieldColumn* elements = nullptr; ///< The column of path[*].
    /// The member or header that came after this column's value the last time. Most records have one shape.
    FieldColumn* likely_next = nullptr;
    bool has_children = false;
};

class FieldColumns {
public:
    FieldColumns();

    /// Returns the key or the value if it cannot be decoded, and otherwise null.
    serde::ParsedPayload* add(serde::ParsedRecord& record);
    /// Removes the values, and keeps the columns.
    void clear();

    const std::deque<FieldColumn>& columns() const { return columns_; }
    const std::vector<Moment>& moments() const { return moments_; }
    std::size_t value_bytes() const { return value_bytes_; }
    bool has_omitted_paths() const { return has_omitted_paths_; }

private:
    /// These three return null at the limits of the number and the length of paths.
    FieldColumn* add_column(FieldColumn* parent, std::string path);
    FieldColumn* member_of(FieldColumn* parent, std::string_view name);
    FieldColumn* elements_of(FieldColumn* parent);

    /// Returns whether the payload can be decoded.
    bool add_payload(FieldColumn* column, serde::ParsedPayload& payload);
    void add_value(FieldColumn& column, TypedText value);
    void add_integer(FieldColumn& column, std::int64_t number);

    std::deque<FieldColumn> columns_;
    boost::unordered_flat_map<std::pair<const FieldColumn*, std::string_view>, FieldColumn*> members_;
    bool has_omitted_paths_ = false;
    FieldColumn *key_, *value_, *headers_, *partition_, *size_;
    FieldColumn* previous_; ///< The column that got the last value.

    std::vector<Moment> moments_;
    std::size_t value_bytes_ = 0;

    std::vector<FieldColumn*> column_of_node_;
    serde::ParsedPayload header_;
    std::string name_storage_, value_storage_, number_storage_;
};

} // namespace profile
