// Converts Avro's binary encoding to JSON.

#include "serde/avro/operations.h"
#include "serde/avro/scalars.h"
#include "serde/byte_reader.h"
#include "serde/json_writer.h"

#include <cmath>

namespace serde::avro {
namespace {

class ValueDecoder {
public:
    ValueDecoder(const TypeGraph& graph, ByteReader& in, JsonWriter& out)
        : graph_(graph), in_(in), out_(out) {}

    /// False if the encoder may write other bytes for the JSON, or reject it.
    bool is_reversible() const { return is_reversible_ && !in_.has_unusual_varint(); }

    void read(const Type& type, int depth) {
        if (depth > max_json_depth) return in_.fail(Why::too_deep);
        switch (type.kind) {
        case Kind::null:
        case Kind::reference:
            return out_.raw("null");
        case Kind::boolean:
            return read_boolean();
        case Kind::int32:
        case Kind::int64:
            return read_integer(type);
        case Kind::float32:
            return read_float<float>();
        case Kind::float64:
            return read_float<double>();
        case Kind::string:
            if (type.logical_type != LogicalType::none) is_reversible_ = false;
            return out_.text(base::as_text(read_length_prefixed()));
        case Kind::bytes:
        case Kind::fixed:
            return read_bytes(type);
        case Kind::enumeration:
            if (const Member* symbol = read_index(type)) out_.text(symbol->name);
            return;
        case Kind::union_type:
            return read_union(type, depth);
        case Kind::record:
            return read_record(type, depth);
        case Kind::array:
        case Kind::map:
            return read_blocks(type, depth);
        }
    }

private:
    bool can_continue() const { return in_.ok() && !out_.full(); }
    /// A negative length fails like a length that exceeds the input.
    base::Bytes read_length_prefixed() { return in_.take(static_cast<std::uint64_t>(in_.zigzag())); }

    void read_boolean() {
        const base::Byte value = in_.byte();
        if (value > 1) return in_.fail_at(Why::unexpected, in_.at() - 1);
        out_.raw(value == 1 ? "true" : "false");
    }

    void read_integer(const Type& type) {
        const std::size_t at = in_.at();
        const std::int64_t value = in_.zigzag();
        if (type.kind == Kind::int32 && value != static_cast<std::int32_t>(value))
            return in_.fail_at(Why::bad_number, at);
        if (type.logical_type == LogicalType::none) return out_.integer(value);
        write_temporal(out_, type, value);
    }

    template <class Number>
    void read_float() {
        const auto value = in_.little_endian<Number>();
        if (value != 0 && !std::isnormal(value)) is_reversible_ = false;
        if (std::isfinite(value)) return out_.number(value);
        out_.raw(non_finite_json(value));
    }

    void read_bytes(const Type& type) {
        const base::Bytes bytes = type.kind == Kind::fixed ? in_.take(type.size) : read_length_prefixed();
        if (!in_.ok()) return;
        if (type.logical_type == LogicalType::decimal) {
            is_reversible_ = false;
            return write_decimal(out_, type, bytes);
        }
        if (type.logical_type == LogicalType::uuid) return write_uuid(out_, bytes);
        out_.bytes(bytes);
    }

    /// Fails and returns null if the index of the symbol or branch is out of range.
    const Member* read_index(const Type& type) {
        const std::size_t at = in_.at();
        const auto index = static_cast<std::uint64_t>(in_.zigzag());
        if (in_.ok() && index < type.members.size()) return &type.members[index];
        in_.fail_at(Why::unexpected, at);
        return nullptr;
    }

    /// Whether the next value is not written as Type::json_kind(), so that it could be taken for another
    /// branch.
    bool has_unusual_form(const Type& type) const {
        if (type.logical_type == LogicalType::none && type.kind != Kind::float32 &&
            type.kind != Kind::float64)
            return false;
        ByteReader ahead = in_;
        JsonWriter start(1);
        ValueDecoder(graph_, ahead, start).read(type, 0);
        return start.take().starts_with('"') != (type.json_kind() == JsonKind::string);
    }

    void read_union(const Type& type, int depth) {
        const Member* branch = read_index(type);
        if (!branch) return;
        if (type.has_alternatives) is_reversible_ = false;

        const Type& target = graph_[branch->type];
        if (!branch->wrapped && !(type.has_alternatives && has_unusual_form(target)))
            return read(target, depth);

        out_.open('{');
        out_.name(branch->name);
        read(target, depth + 1);
        out_.close('}');
    }

    void read_record(const Type& type, int depth) {
        out_.open('{');
        for (const Member& field : type.members) {
            if (!can_continue()) break;
            if (depth == 0 && !out_.needs_member(field.name)) {
                is_reversible_ = false;
                skip(graph_[field.type], depth + 1);
                continue;
            }

            out_.name(field.name);
            read(graph_[field.type], depth + 1);
        }
        out_.close('}');
    }

    /// The count is untrusted: the caller stops when the input ends or the output is full.
    std::uint64_t read_block_count() {
        const std::int64_t count = in_.zigzag();
        if (count >= 0) return static_cast<std::uint64_t>(count);

        is_reversible_ = false;
        in_.varint(); // Skips the block's size in bytes.
        return 0 - static_cast<std::uint64_t>(count);
    }

    void read_blocks(const Type& type, int depth) {
        const bool map = type.kind == Kind::map;
        out_.open(map ? '{' : '[');

        for (bool is_first = true; can_continue(); is_first = false) {
            std::uint64_t left = read_block_count();
            if (left == 0) break;
            if (!is_first) is_reversible_ = false;

            for (; left > 0 && can_continue(); --left) {
                if (map) out_.name(base::as_text(read_length_prefixed()));
                read(graph_[type.element], depth + 1);
            }
        }

        out_.close(map ? '}' : ']');
    }

    void skip(const Type& type, int depth) {
        if (depth > max_json_depth || ++skipped_values_ > max_skipped_values_)
            return in_.fail(depth > max_json_depth ? Why::too_deep : Why::too_many_values);

        switch (type.kind) {
        case Kind::null:
        case Kind::reference:
            return;
        case Kind::boolean:
        case Kind::int32:
        case Kind::int64:
        case Kind::enumeration:
            return void(in_.varint());
        case Kind::float32:
            return void(in_.take(sizeof(float)));
        case Kind::float64:
            return void(in_.take(sizeof(double)));
        case Kind::fixed:
            return void(in_.take(type.size));
        case Kind::string:
        case Kind::bytes:
            return void(read_length_prefixed());
        case Kind::union_type:
            if (const Member* branch = read_index(type)) skip(graph_[branch->type], depth + 1);
            return;
        case Kind::record:
            for (const Member& field : type.members)
                if (in_.ok()) skip(graph_[field.type], depth + 1);
            return;
        case Kind::array:
        case Kind::map:
            for (std::uint64_t left = 0; in_.ok() && (left > 0 || (left = read_block_count()) > 0); --left) {
                if (type.kind == Kind::map) read_length_prefixed();
                skip(graph_[type.element], depth + 1);
            }
        }
    }

    const TypeGraph& graph_;
    ByteReader& in_;
    JsonWriter& out_;
    bool is_reversible_ = true;
    /// A few bytes can announce billions of nulls, which cost no input and here no output.
    const std::size_t max_skipped_values_ = (1U << 18U) + 256 * in_.left();
    std::size_t skipped_values_ = 0;
};

} // namespace

void decode(const TypeGraph& graph, ByteReader& in, JsonWriter& out) {
    ValueDecoder decoder(graph, in, out);
    decoder.read(graph[graph.root], 0);
    if (decoder.is_reversible()) out.report_reversible();
}

} // namespace serde::avro
