#include "profile/summary_rows.h"

#include "profile/conditions.h"

#include <fmt/format.h>

namespace profile {

base::Result<SummaryRows> SummaryRows::create(const SummaryQuery& query, const TimeZone& zone) {
    SummaryRows made(zone);
    made.key_count_ = query.by.size();
    made.keys_.width = std::max<std::size_t>(1, query.by.size());

    for (const std::string& name : query.by) {
        Source& source = made.sources_.emplace_back();
        if (is_time_step(name)) {
            source.time_step = name;
            continue;
        }

        auto field = FieldReader::parse(name);
        if (!field) return field.error();
        source.field = std::move(*field);
    }

    for (const Measure& measure : query.measures) {
        auto field = FieldReader::parse(measure.field);
        if (!field) return field.error();
        made.sources_.push_back({.field = std::move(*field), .kind = measure.kind});
    }

    if (const auto found = made.find_array(); !found) return found.error();
    return made;
}

base::Result<> SummaryRows::find_array() {
    for (const Source& source : std::span(sources_).first(key_count_)) {
        if (!array_reader_ && source.field && source.field->column().path.has_wildcard()) {
            array_reader_ = source.field;
        }
    }
    if (!array_reader_) return {};
    array_path_ = array_reader_->column().path.through_last_wildcard();

    for (std::size_t column = 0; column < sources_.size(); ++column) {
        Source& source = sources_[column];
        if (!source.field) continue;

        const serde::JsonPath& path = source.field->column().path;
        const bool is_beside = source.field->is_in_same_payload(*array_reader_);
        if (is_beside) source.path_in_element = path.after(array_path_);

        // A key needs one value for each element. A measure must not mix the elements of an outer array.
        const bool is_ambiguous = column < key_count_ ? source.path_in_element.value_or(path).has_wildcard()
                                                      : is_beside && !source.path_in_element &&
                                                            path.shares_wildcard_with(array_path_);
        if (!is_ambiguous) continue;
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("{} and {} are in different arrays. A summary can group by the elements "
                        "of only one.",
                        array_reader_->column().name, source.field->column().name));
    }
    return {};
}

serde::ParsedPayload* SummaryRows::add(serde::ParsedRecord& record) {
    for (Source& source : sources_) {
        if (auto* const undecodable = source.field ? source.field->undecodable_payload(record) : nullptr)
            return undecodable;
    }

    const std::size_t earlier_rows = rows_.size();
    serde::ParsedPayload* const with_array = array_reader_ ? array_reader_->payload(record) : nullptr;
    if (const serde::JsonTree* const tree = with_array ? with_array->tree() : nullptr) {
        groups_of_record_.clear();
        const auto add_element = [&](std::uint32_t node) {
            add_row(record, {tree, node});
            return false;
        };
        array_path_.any(*tree, std::cref(add_element));
    }

    if (rows_.size() == earlier_rows) add_row(record, {});
    return nullptr;
}

/// The text refers to the source or to the record.
TypedText SummaryRows::key_of(Source& source, serde::ParsedRecord& record, Element element) {
    TypedText key{ValueType::null};
    const auto take = [&](TypedText value) { key = value; };

    if (source.path_in_element) {
        if (element.tree) source.field->for_each(*element.tree, element.node, *source.path_in_element, take);
    } else if (source.field) {
        source.field->for_each(record, take);
    } else if (const std::int64_t ms = record.fields().timestamp_ms; is_valid_time(ms)) {
        if (!source.last_step.contains(ms)) {
            source.last_step = time_step_at(source.time_step, *zone_, ms);
            source.last_step_text = std::to_string(source.last_step.from_ms);
        }
        key = {ValueType::number, source.last_step_text};
    }
    return key;
}

void SummaryRows::add_row(serde::ParsedRecord& record, Element element) {
    Row row;
    for (Source& source : std::span(sources_).first(key_count_)) {
        const TypedText key = key_of(source, record, element);
        if (key.type != ValueType::null) source.evidence.has_values = true;
        keys_.add(key);
        row.hash = combine_hashes(row.hash, hash_of(key));
    }

    if (element.tree) row.is_first_of_record = groups_of_record_.insert(row.hash).second;
    rows_.push_back(row);

    for (std::size_t column = key_count_; column < sources_.size(); ++column) {
        Source& source = sources_[column];
        const auto take = [&](TypedText value) { add_operand(column, value); };
        if (source.path_in_element && element.tree)
            source.field->for_each(*element.tree, element.node, *source.path_in_element, take);
        else if (!source.path_in_element && row.is_first_of_record)
            source.field->for_each(record, take);
    }
}

void SummaryRows::add_operand(std::size_t column, TypedText value) {
    if (value.type == ValueType::null) return;
    Source& source = sources_[column];
    source.evidence.has_values = true;

    Operand operand{.row = static_cast<std::uint32_t>(rows_.size() - 1),
                    .measure = static_cast<std::uint32_t>(column - key_count_)};
    if (source.kind == Measure::Kind::distinct) {
        operand.hash = hash_of(value);
    } else if (const auto number = Decimal::parse(value.text)) {
        operand.number = *number;
    } else {
        ++source.evidence.non_numbers;
        return;
    }
    operands_.push_back(operand);
}

std::size_t SummaryRows::bytes() const {
    return rows_.size() * sizeof(Row) + keys_.bytes() + operands_.size() * sizeof(Operand);
}

void SummaryRows::clear() {
    rows_.clear();
    keys_.clear();
    operands_.clear();
}

} // namespace profile
