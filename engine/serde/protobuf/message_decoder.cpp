#include "base/base64.h"
#include "serde/json_writer.h"
#include "serde/protobuf/json_mapping.h"
#include "serde/protobuf/wire_format.h"

#include <cmath>
#include <fmt/format.h>

namespace serde::protobuf {
namespace {

WireField last_of(WireFields parts) {
    return parts.empty() ? WireField() : parts.back();
}

constexpr std::string_view value_without_json = "a google.protobuf.Value that has no JSON form";

/// Whether JSON can express this member of a google.protobuf.Value.
bool is_json_value(const WireField& member) {
    if (!member.field) return false;
    if (member.field->type == FieldType::float64) return std::isfinite(std::bit_cast<double>(member.bits));
    return !member.field->enumeration || member.bits == 0;
}

class MessageDecoder {
public:
    MessageDecoder(const TypeTable& types, WireReader& in, JsonWriter& out)
        : types_(types), in_(in), out_(out) {}

    void write_message(const MessageType& type, WireFields parts, int depth) {
        const std::vector<WireField> fields = in_.read_message(type, parts, depth);
        if (stopped() || write_well_known(type, fields, depth)) return;
        out_.open('{');
        write_members(type, fields, depth);
        out_.close('}');
    }

private:
    bool stopped() const { return in_.problem() || out_.full(); }

    void write_members(const MessageType& type, WireFields rest, int depth) {
        for (const Field& field : type.fields) {
            const WireFields parts = take_occurrences(rest, &field);
            if (parts.empty() && !field.implicit) continue;
            if (depth == 0 && !out_.needs_member(field.name)) continue;
            if (stopped()) return;

            out_.name(field.name);
            write_field(field, parts, depth);
        }

        for (const WireField& unknown : rest) {
            if (stopped()) return;
            out_.name(std::to_string(unknown.number));
            write_unknown(unknown);
        }
    }

    /// Names the wire type unless the JSON type implies it, so that the field can be encoded again.
    void write_unknown(const WireField& field) {
        if (field.wire == WireType::sized) return out_.bytes(field.bytes);
        if (field.wire == WireType::varint) return out_.integer(field.bits);

        out_.open('{');
        if (field.wire == WireType::group) {
            out_.name("group");
            out_.hex(field.bytes);
        } else {
            out_.name(field.wire == WireType::fixed32 ? "fixed32" : "fixed64");
            out_.integer(field.bits);
        }
        out_.close('}');
    }

    /// A writer with a later schema may have widened the field, for example from int32 to int64.
    void check_range(const Field& field, const WireField& value) {
        if (!out_.is_for_editing() || wire_type_of(field.type) != WireType::varint) return;
        if (parse_number(field.type, format_number(field.type, value.bits)) != value.bits)
            out_.report_loss("a number that is too large for its field");
    }

    void write_field(const Field& field, WireFields parts, int depth) {
        if (field.is_map()) return write_map(*field.message, parts, depth);
        if (!field.repeated()) return write_value(field, parts, depth);
        out_.open('[');
        in_.for_each_element(field, parts, [&](const WireField& element) {
            write_value(field, {&element, 1}, depth);
            return !stopped();
        });
        out_.close(']');
    }

    /// Writes the entries sorted by key. The last entry of a key wins.
    void write_map(const MessageType& entry, WireFields parts, int depth) {
        const Field& key_field = entry.fields[0];
        ByName<std::vector<WireField>> entries;
        for (const WireField& part : parts) {
            const std::vector<WireField> fields = in_.read_message(entry, {&part, 1}, depth);
            WireFields rest = fields;
            const WireField key = last_of(take_occurrences(rest, &key_field));
            const WireFields value = take_occurrences(rest, &entry.fields[1]);
            check_range(key_field, key);
            if (!rest.empty()) out_.report_loss("an unknown field in a map entry");

            entries[key_field.type == FieldType::string ? std::string(base::as_text(key.bytes))
                                                        : format_number(key_field.type, key.bits)]
                .assign(value.begin(), value.end());
        }

        out_.open('{');
        for (const auto& [key, value] : entries) {
            if (stopped()) break;
            out_.name(key);
            write_value(entry.fields[1], value, depth);
        }
        out_.close('}');
    }

    /// The parts of a message are merged. For any other type the last part wins.
    void write_value(const Field& field, WireFields parts, int depth) {
        if (field.message) return write_message(*field.message, parts, depth + 1);

        const WireField value = last_of(parts);
        if (field.type == FieldType::string) return out_.text(base::as_text(value.bytes));
        if (field.type == FieldType::bytes) return out_.text(base::to_base64(value.bytes));

        check_range(field, value);
        if (field.enumeration) {
            if (field.enumeration->name == null_value_type && value.bits == 0) return out_.raw("null");
            if (const auto* name = find_in(field.enumeration->names, static_cast<std::int32_t>(value.bits)))
                return out_.text(*name);
        }

        const std::string number = format_number(field.type, value.bits);
        if (number == "nan" || number.ends_with("inf")) return out_.text(number);
        out_.raw(number);
    }

    /// Returns false if the value has no special form, so that it must be written as an object.
    bool write_well_known(const MessageType& type, WireFields fields, int depth) {
        if (type.well_known == WellKnown::none) return false;
        if (fields.empty() && (type.well_known == WellKnown::value || type.well_known == WellKnown::any)) {
            if (type.well_known == WellKnown::value) out_.report_loss(value_without_json);
            out_.raw(type.well_known == WellKnown::value ? "null" : "{}");
            return true;
        }

        const Field* field = type.well_known == WellKnown::value ? fields[0].field : type.fields.data();
        if (type.well_known == WellKnown::value && !is_json_value(fields.back()))
            out_.report_loss(value_without_json);
        if (!field) return false;
        const WireFields first = take_occurrences(fields, field);

        if (type.well_known == WellKnown::value || type.well_known == WellKnown::wrapper) {
            if (!fields.empty()) out_.report_loss("an unknown field in a well-known type");
            write_field(*field, first, depth);
            return true;
        }
        if (type.well_known == WellKnown::field_mask) return fields.empty() && write_field_mask(first);

        const WireField second = last_of(take_occurrences(fields, &type.fields[1]));
        if (!fields.empty()) return false;
        if (type.well_known == WellKnown::any)
            return write_any(base::as_text(last_of(first).bytes), second, depth + 1);
        return write_time(type.well_known, static_cast<std::int64_t>(last_of(first).bits),
                          static_cast<std::int32_t>(second.bits));
    }

    bool write_time(WellKnown kind, std::int64_t seconds, std::int64_t nanos) {
        if (std::abs(nanos) > 999'999'999) return false;
        if (kind == WellKnown::timestamp) {
            if (nanos < 0 || seconds < min_timestamp_seconds || seconds > max_timestamp_seconds) return false;
            out_.time(seconds, nanos);
            return true;
        }

        const bool negative = seconds < 0 || nanos < 0;
        if (seconds < -max_duration_seconds || seconds > max_duration_seconds) return false;
        if (negative && (seconds > 0 || nanos > 0)) return false;

        std::string fraction = nanos == 0 ? "" : fmt::format(".{:09}", std::abs(nanos));
        while (fraction.ends_with("000")) fraction.resize(fraction.size() - 3);
        out_.text(fmt::format("{}{}{}s", negative ? "-" : "", std::abs(seconds), fraction));
        return true;
    }

    bool write_field_mask(WireFields paths) {
        std::string joined;
        for (const WireField& path : paths) {
            const std::string_view text = base::as_text(path.bytes);
            if (text.empty() || text.find(',') != std::string_view::npos) return false;
            joined.append(joined.empty() ? "" : ",").append(text);
        }
        out_.text(joined);
        return true;
    }

    bool write_any(std::string_view url, const WireField& value, int depth) {
        const MessageType* type = types_.find_url(url);
        if (!type) return false;

        out_.open('{');
        out_.name("@type");
        out_.text(url);

        if (type->well_known == WellKnown::none) {
            write_members(*type, in_.read_message(*type, {&value, 1}, depth), depth);
        } else {
            out_.name("value");
            write_message(*type, {&value, 1}, depth);
        }
        out_.close('}');
        return true;
    }

    const TypeTable& types_;
    WireReader& in_;
    JsonWriter& out_;
};

} // namespace

void decode_message(const TypeTable& types, const MessageType& type, ByteReader& in, JsonWriter& out) {
    const std::size_t begin = in.at();
    WireReader reader(in.take(in.left()));
    MessageDecoder(types, reader, out).write_message(type, reader.root(), 0);
    if (const auto& problem = reader.problem()) in.fail_at(problem->why, begin + problem->at);
}

} // namespace serde::protobuf
