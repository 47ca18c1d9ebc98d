#include "serde/protobuf/wire_format.h"

#include <charconv>
#include <cmath>
#include <fmt/compile.h>

namespace serde::protobuf {
namespace {

/// A step is one declared field of a visited message.
constexpr std::size_t steps_per_field = 32, max_steps = max_record_fields * steps_per_field;

void drop_overwritten_members(const MessageType& type, std::vector<WireField>& fields) {
    struct Winner {
        const Field* field = nullptr;
        std::size_t since = 0;
    };

    std::vector<Winner> winners(type.oneofs.size());
    const auto winner_of = [&](const Field* field) {
        return field && field->oneof >= 0 ? &winners[static_cast<std::size_t>(field->oneof)] : nullptr;
    };
    for (std::size_t i = 0; i < fields.size(); ++i) {
        if (Winner* winner = winner_of(fields[i].field); winner && winner->field != fields[i].field)
            *winner = {fields[i].field, i};
    }

    std::size_t kept = 0;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        if (const Winner* winner = winner_of(fields[i].field); !winner || i >= winner->since)
            fields[kept++] = fields[i];
    }
    fields.resize(kept);
}

template <class Number>
std::optional<std::uint64_t> parse_bits(std::string_view text) {
    Number value{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size()) return {};

    if constexpr (std::is_same_v<Number, float>)
        return std::bit_cast<std::uint32_t>(value);
    else if constexpr (std::is_same_v<Number, double>)
        return std::bit_cast<std::uint64_t>(value);
    else
        return static_cast<std::uint64_t>(value);
}

std::optional<Problem> write_raw_message(base::Bytes bytes, JsonWriter& out, int depth);

void write_raw_field(const WireField& field, JsonWriter& out, int depth) {
    if (field.wire == WireType::varint) return out.integer(field.bits);

    if (field.wire == WireType::sized || field.wire == WireType::group) {
        // Many words are also valid messages. A readable message starts with field 1, whose tag is a line
        // feed.
        const bool is_text = field.bytes.empty() || (field.bytes[0] >= ' ' && is_readable(field.bytes));
        if (is_text || write_raw_message(field.bytes, out, depth + 1).has_value()) out.bytes(field.bytes);
        return;
    }

    // Only the schema knows which of the two readings is right.
    const bool is_short = field.wire == WireType::fixed32;
    out.open('{');
    out.name(is_short ? "fixed32" : "fixed64");
    out.integer(field.bits);
    out.name(is_short ? "float" : "double");
    if (is_short)
        out.number(std::bit_cast<float>(static_cast<std::uint32_t>(field.bits)));
    else
        out.number(std::bit_cast<double>(field.bits));
    out.close('}');
}

/// Writes nothing if the bytes are not a message.
std::optional<Problem> write_raw_message(base::Bytes bytes, JsonWriter& out, int depth) {
    WireReader reader(bytes);
    const std::vector<WireField> fields = reader.read_message({}, reader.root(), depth);
    if (reader.problem()) return reader.problem();

    out.open('{');
    for (auto field = fields.begin(); field != fields.end() && !out.full();) {
        const auto end = std::ranges::upper_bound(field, fields.end(), field->number, {}, &WireField::number);
        const bool is_repeated = end - field > 1;

        out.name(std::to_string(field->number));
        if (is_repeated) out.open('[');
        for (; field != end && !out.full(); ++field) write_raw_field(*field, out, depth);
        if (is_repeated) out.close(']');
    }
    out.close('}');
    return {};
}

} // namespace

void read_raw_message(ByteReader& in, JsonWriter& out) {
    const std::size_t begin = in.at();
    if (const auto problem = write_raw_message(in.take(in.left()), out, 0))
        in.fail_at(problem->why, begin + problem->at);
}

WireType wire_type_of(FieldType type) {
    using enum FieldType;
    if (type == float64 || type == fixed64 || type == sfixed64) return WireType::fixed64;
    if (type == float32 || type == fixed32 || type == sfixed32) return WireType::fixed32;
    if (type == string || type == bytes || type == message) return WireType::sized;
    return type == group ? WireType::group : WireType::varint;
}

bool is_packable(FieldType type) {
    return wire_type_of(type) != WireType::sized && type != FieldType::group;
}

WireFields take_occurrences(WireFields& fields, const Field* field) {
    std::size_t count = 0;
    while (count < fields.size() && fields[count].field == field) ++count;
    const WireFields taken = fields.first(count);
    fields = fields.subspan(count);
    return taken;
}

void WireReader::fail(Why why, const WireField& where, std::size_t offset) {
    if (where.bytes.data()) offset += static_cast<std::size_t>(where.bytes.data() - root_.bytes.data());
    if (!problem_) problem_ = Problem{why, offset};
}

std::uint64_t WireReader::read_number(ByteReader& in, WireType wire) {
    if (wire == WireType::varint) return in.varint();
    return wire == WireType::fixed32 ? in.little_endian<std::uint32_t>() : in.little_endian<std::uint64_t>();
}

base::Bytes WireReader::read_group(ByteReader& in, std::uint32_t number, int depth) {
    if (depth > max_message_depth) in.fail(Why::too_deep);

    ByteReader begin = in;
    while (in.ok()) {
        const std::size_t end = in.at();
        const WireField inner = read_field(in, depth + 1);
        if (inner.wire != WireType::group_end) continue;
        if (inner.number == number) return begin.take(end - begin.at());
        in.fail_at(Why::unexpected, end);
    }
    return {};
}

WireField WireReader::read_field(ByteReader& in, int depth) {
    if ((steps_ += steps_per_field) > max_steps) in.fail(Why::too_many_values);

    const std::size_t begin = in.at();
    const std::uint64_t tag = in.varint();
    WireField part{.number = static_cast<std::uint32_t>(tag >> 3U),
                   .wire = static_cast<WireType>(tag & 7U),
                   .bytes = in.take(0)};

    if (tag >> 32U != 0 || part.number == 0 || part.wire > WireType::fixed32)
        in.fail_at(Why::unexpected, begin);
    else if (part.wire == WireType::sized)
        part.bytes = in.take(in.varint());
    else if (part.wire == WireType::group)
        part.bytes = read_group(in, part.number, depth);
    else if (part.wire != WireType::group_end)
        part.bits = read_number(in, part.wire);
    return part;
}

std::vector<WireField> WireReader::read_message(const MessageType& type, WireFields parts, int depth) {
    if ((steps_ += type.fields.size()) > max_steps) fail(Why::too_many_values, root_);
    if (depth > max_message_depth) fail(Why::too_deep, parts.empty() ? root_ : parts.front());

    std::vector<WireField> fields;
    fields.reserve(std::min<std::size_t>(type.fields.size(), 16));
    for (const WireField& part : parts) {
        ByteReader in(part.bytes);
        while (!problem_ && in.left() > 0) {
            WireField& read = fields.emplace_back(read_field(in, depth));
            read.field = type.field(read.number);
            const bool fits =
                !read.field || read.wire == wire_type_of(read.field->type) ||
                (read.wire == WireType::sized && read.field->repeated() && is_packable(read.field->type));
            if (!in.ok()) fail(in.problem()->why, part, in.problem()->at);
            if (!fits || read.wire == WireType::group_end) fail(Why::unexpected, read);
        }
    }

    if (problem_) return {};
    if (!type.oneofs.empty()) drop_overwritten_members(type, fields);

    const auto precedes = [](const WireField& a, const WireField& b) {
        if (a.field && b.field) return a.field < b.field;
        return a.field || (!b.field && a.number < b.number);
    };
    if (!std::is_sorted(fields.begin(), fields.end(), precedes))
        std::stable_sort(fields.begin(), fields.end(), precedes);
    return fields;
}

WireField last_field(base::Bytes message, std::uint32_t number) {
    WireField last;
    WireReader reader(message);
    for (const WireField& field : reader.read_message({}, reader.root(), 0))
        if (field.number == number) last = field;
    return last;
}

std::string format_number(FieldType type, std::uint64_t bits) {
    using enum FieldType;
    const auto low = static_cast<std::uint32_t>(bits);
    const auto real = [](auto value) {
        return std::isnan(value) ? "nan" : fmt::format(FMT_COMPILE("{}"), value);
    };

    switch (type) {
    case float64:
        return real(std::bit_cast<double>(bits));
    case float32:
        return real(std::bit_cast<float>(low));
    case boolean:
        return bits != 0 ? "true" : "false";
    case int64:
    case sfixed64:
        return std::to_string(static_cast<std::int64_t>(bits));
    case uint64:
    case fixed64:
        return std::to_string(bits);
    case uint32:
    case fixed32:
        return std::to_string(low);
    case sint32:
        return std::to_string(static_cast<std::int32_t>((low >> 1U) ^ (0 - (low & 1U))));
    case sint64:
        return std::to_string(static_cast<std::int64_t>((bits >> 1U) ^ (0 - (bits & 1U))));
    default:
        return std::to_string(static_cast<std::int32_t>(low));
    }
}

std::optional<std::uint64_t> parse_number(FieldType type, std::string_view text) {
    using enum FieldType;
    switch (type) {
    case float64:
        return parse_bits<double>(text);
    case float32:
        return parse_bits<float>(text);
    case boolean:
        if (text != "true" && text != "false") return {};
        return text == "true";
    case int64:
    case sfixed64:
        return parse_bits<std::int64_t>(text);
    case uint64:
    case fixed64:
        return parse_bits<std::uint64_t>(text);
    case uint32:
    case fixed32:
        return parse_bits<std::uint32_t>(text);
    case sint32:
    case sint64:
        if (const auto bits = parse_number(type == sint32 ? int32 : int64, text))
            return (*bits << 1U) ^ (0 - (*bits >> 63U));
        return {};
    default:
        return parse_bits<std::int32_t>(text);
    }
}

void append_number(std::string& out, WireType wire, std::uint64_t bits) {
    if (wire == WireType::varint) {
        for (; bits > 0x7f; bits >>= 7U) out += static_cast<char>(bits | 0x80U);
        out += static_cast<char>(bits);
        return;
    }
    for (int left = wire == WireType::fixed32 ? 4 : 8; left > 0; --left, bits >>= 8U)
        out += static_cast<char>(bits);
}

void append_field(std::string& out, std::uint32_t number, WireType wire, std::uint64_t bits) {
    append_number(out, WireType::varint, number << 3U | static_cast<unsigned>(wire));
    append_number(out, wire, bits);
}

void append_field(std::string& out, std::uint32_t number, WireType wire, std::string_view payload) {
    append_number(out, WireType::varint, number << 3U | static_cast<unsigned>(wire));
    if (wire == WireType::sized) append_number(out, WireType::varint, payload.size());
    out += payload;
    if (wire == WireType::group)
        append_number(out, WireType::varint, number << 3U | static_cast<unsigned>(WireType::group_end));
}

} // namespace serde::protobuf
