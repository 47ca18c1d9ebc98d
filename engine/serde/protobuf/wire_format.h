#pragma once
// Reads and writes Protobuf's binary encoding. Private to engine/serde. Source: "Encoding" at protobuf.dev.

#include "serde/byte_reader.h"
#include "serde/json_writer.h"
#include "serde/protobuf/types.h"

namespace serde::protobuf {

/// The nesting limit of a record, as in libprotobuf.
inline constexpr std::size_t max_record_fields = 1'000'000;
inline constexpr int max_message_depth = 100;
inline constexpr std::uint32_t max_field_number = (1U << 29U) - 1;

enum class WireType : std::uint8_t { varint, fixed64, sized, group, group_end, fixed32 };
WireType wire_type_of(FieldType type);
/// Whether values of the type are numbers on the wire, which includes bool and enums.
bool is_packable(FieldType type);

/// One occurrence of a field in a record.
struct WireField {
    std::uint32_t number = 0;
    WireType wire = WireType::varint;
    std::uint64_t bits = 0;       ///< The value of a number.
    base::Bytes bytes;            ///< The payload. For a number it is empty and only marks the position.
    const Field* field = nullptr; ///< Null if the schema does not declare it.
};
using WireFields = std::span<const WireField>;

/// Removes and returns the leading occurrences of `field`.
WireFields take_occurrences(WireFields& fields, const Field* field);

/// Splits one record into fields, within a budget of time and memory. It keeps the first error.
class WireReader {
public:
    explicit WireReader(base::Bytes record) : root_{.wire = WireType::sized, .bytes = record} {}

    WireFields root() const { return {&root_, 1}; }
    /// Reads the fields of a message that was written in `parts`, and drops overwritten members of oneofs.
    /// The result is in the order of `type.fields`, followed by unknown fields.
    std::vector<WireField> read_message(const MessageType& type, WireFields parts, int depth);
    /// Calls `visit` for each element of a repeated field, packed or not, until it returns false.
    template <class Visit>
    void for_each_element(const Field& field, WireFields parts, Visit visit) {
        for (const WireField& part : parts) {
            if (part.wire != WireType::sized || !is_packable(field.type)) {
                if (!visit(part)) return;
                continue;
            }

            for (ByteReader in(part.bytes); in.left() > 0;) {
                const WireType wire = wire_type_of(field.type);
                const WireField element{.wire = wire, .bits = read_number(in, wire)};
                if (!in.ok()) return fail(in.problem()->why, part, in.problem()->at);
                if (!visit(element)) return;
            }
        }
    }

    void fail(Why why, const WireField& where, std::size_t offset = 0);
    const std::optional<Problem>& problem() const { return problem_; }

private:
    static std::uint64_t read_number(ByteReader& in, WireType wire);
    WireField read_field(ByteReader& in, int depth);
    base::Bytes read_group(ByteReader& in, std::uint32_t number, int depth);

    WireField root_;
    std::size_t steps_ = 0;
    std::optional<Problem> problem_;
};

/// Returns the last occurrence of a field in a serialized message, or zero and empty if there is none.
WireField last_field(base::Bytes message, std::uint32_t number);

/// Converts the rest of `in` without a schema, like `protoc --decode_raw`. Members are named by their field
/// number, and a field that occurs more than once is an array.
void read_raw_message(ByteReader& in, JsonWriter& out);

/// Formats a bool or a number of type `type`. Special values are "inf", "-inf" and "nan".
std::string format_number(FieldType type, std::uint64_t bits);
/// Converts decimal text, "true" or "false" to wire bits. Returns nullopt if it does not fit the type.
std::optional<std::uint64_t> parse_number(FieldType type, std::string_view text);

/// Appends a number without a tag.
void append_number(std::string& out, WireType wire, std::uint64_t bits);
void append_field(std::string& out, std::uint32_t number, WireType wire, std::uint64_t bits);
/// Appends a length-delimited field or a group.
void append_field(std::string& out, std::uint32_t number, WireType wire, std::string_view payload);

} // namespace serde::protobuf
