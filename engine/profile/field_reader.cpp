#include "profile/field_reader.h"

#include "profile/decimal.h"

#include <algorithm>
#include <fmt/format.h>
#include <ranges>

namespace profile {

using ColumnKind = serde::RecordColumn::Kind;

base::Result<FieldReader> FieldReader::parse(std::string_view text) {
    using enum serde::RecordColumn::Kind;
    auto parsed = serde::RecordColumn::parse(text);
    if (parsed && std::ranges::contains(std::array{key, value, header, partition, offset, timestamp, size},
                                        parsed->kind))
        return FieldReader(std::move(*parsed));

    return base::Error(base::ErrorCategory::invalid_argument,
                       fmt::format("\"{}\" is not a field. Write $.FIELD for a field of the value, or key, "
                                   "key.FIELD, headers.NAME, partition, offset, timestamp or size.",
                                   text));
}

bool FieldReader::is_in_same_payload(const FieldReader& other) const {
    return column_.kind == other.column_.kind && column_.header == other.column_.header;
}

serde::ParsedPayload* FieldReader::payload(serde::ParsedRecord& record) {
    if (column_.kind == ColumnKind::value) return &record.payload(serde::RecordPart::value);
    if (column_.kind == ColumnKind::key) return &record.payload(serde::RecordPart::key);
    if (column_.kind != ColumnKind::header) return nullptr;

    for (const auto& [name, bytes] : record.fields().headers | std::views::reverse) {
        if (name != column_.header) continue;
        header_.reset_to_header(bytes);
        return &header_;
    }
    return nullptr;
}

serde::ParsedPayload* FieldReader::undecodable_payload(serde::ParsedRecord& record) {
    if (column_.kind != ColumnKind::value && column_.kind != ColumnKind::key) return nullptr;

    serde::ParsedPayload* const part = payload(record);
    if (!part->hides_fields()) return nullptr;
    return !column_.path.empty() || part->whole(storage_).type == ValueType::undecodable ? part : nullptr;
}

TypedText FieldReader::metadata(const serde::RecordFields& fields) {
    switch (column_.kind) {
    case ColumnKind::partition:
        return {ValueType::number, storage_ = std::to_string(fields.partition)};
    case ColumnKind::offset:
        return {ValueType::number, storage_ = std::to_string(fields.offset)};
    case ColumnKind::timestamp:
        return {ValueType::number, storage_ = std::to_string(fields.timestamp_ms)};
    case ColumnKind::size:
        return {ValueType::number, storage_ = std::to_string(fields.size())};
    default:
        return {ValueType::null};
    }
}

TypedText FieldReader::canonical(TypedText value) {
    if (value.type == ValueType::number) value.text = canonical_number(value.text, number_storage_);
    return value;
}

} // namespace profile
