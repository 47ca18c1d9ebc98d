// Generates a random value in the binary encoding and decodes it, so that a sample has the decoder's JSON
// form.

#include "serde/avro/operations.h"
#include "serde/avro/scalars.h"
#include "serde/byte_reader.h"
#include "serde/json_writer.h"
#include "serde/schema/sample_values.h"

#include <fmt/format.h>

namespace serde::avro {
namespace {

constexpr std::size_t max_sample_bytes = 1 << 20;

class ValueSampler {
public:
    ValueSampler(const TypeGraph& graph, base::Rng& rng) : graph_(graph), rng_(rng) {}

    const std::string& bytes() const { return out_; }

    /// Returns false if the value becomes too large. REQUIRES: type.min_depth > 0.
    bool write(const Type& type, std::string_view field, int depth) {
        constexpr int max_values = 100'000, usual_values = 500, usual_depth = 7;
        if (++values_ > max_values || depth > max_json_depth || out_.size() + type.size > max_sample_bytes)
            return false;

        const bool minimal = depth > usual_depth || values_ > usual_values;
        if (type.kind == Kind::union_type) {
            const std::uint32_t index = choose_branch(type, minimal);
            append_long(out_, index);
            return write(graph_[type.members[index].type], field, depth + 1);
        }

        if (type.kind == Kind::record) {
            for (const Member& member : type.members)
                if (!write(graph_[member.type], member.name, depth + 1)) return false;
        } else if (type.kind == Kind::array || type.kind == Kind::map) {
            const std::int64_t count = minimal || graph_[type.element].min_depth == 0 ? 0 : 1 + below(3);
            if (count > 0) append_long(out_, count);
            for (std::int64_t i = 1; i <= count; ++i) {
                if (type.kind == Kind::map) append_bytes(out_, Kind::string, fmt::format("key{}", i));
                if (!write(graph_[type.element], field, depth + 1)) return false;
            }
            append_long(out_, 0);
        } else {
            write_scalar(type, field);
        }

        return true;
    }

private:
    std::int64_t below(std::uint64_t bound) { return static_cast<std::int64_t>(rng_.below(bound)); }

    /// With `minimal`, it takes a flattest branch, which ends any recursion.
    std::uint32_t choose_branch(const Type& type, bool minimal) {
        values_ += type.members.size() / 16; // Scanning a large union is work too.

        std::uint32_t chosen = 0, total_weight = 0;
        for (std::uint32_t i = 0; i < type.members.size(); ++i) {
            const Type& branch = graph_[type.members[i].type];
            if (branch.min_depth == 0 || (minimal && branch.min_depth >= type.min_depth)) continue;

            const std::uint32_t weight = branch.kind == Kind::null ? 1 : 4;
            total_weight += weight;
            if (rng_.chance(weight, total_weight)) chosen = i;
        }
        return chosen;
    }

    void write_scalar(const Type& type, std::string_view field) {
        if (type.kind == Kind::boolean)
            out_ += static_cast<char>(below(2));
        else if (type.kind == Kind::enumeration)
            append_long(out_, below(type.members.size()));
        else if (type.kind == Kind::int32 || type.kind == Kind::int64)
            append_long(out_, choose_integer(type, field));
        else if (type.kind == Kind::float32 || type.kind == Kind::float64)
            append_float(out_, type, sample_double(rng_, field));
        else if (type.kind != Kind::null)
            append_bytes(out_, type.kind, choose_bytes(type, field));
    }

    std::int64_t choose_integer(const Type& type, std::string_view field) {
        if (type.logical_type == LogicalType::none)
            return type.kind == Kind::int32 ? sample_int32(rng_, field) : sample_int64(rng_, field);
        constexpr std::int64_t day_ms = 86'400'000;
        const std::int64_t ms = sample_timestamp_ms(rng_, field);
        if (type.logical_type == LogicalType::date) return ms / day_ms;
        return (type.logical_type == LogicalType::time ? ms % day_ms : ms) * power_of_ten(type.scale - 3);
    }

    std::string choose_bytes(const Type& type, std::string_view field) {
        if (type.logical_type == LogicalType::uuid) {
            const auto id = base::Uuid::random(rng_);
            return type.kind == Kind::string ? id.canonical_text() : std::string(base::as_text(id.bytes));
        }

        if (type.logical_type == LogicalType::decimal) {
            const auto amount = parse_decimal(
                type, fmt::format("{:.{}f}", sample_double(rng_, field), std::min(type.scale, 2U)));
            return amount ? *amount : *parse_decimal(type, fmt::format("{}e-{}", below(10), type.scale));
        }
        if (type.kind == Kind::string) return sample_string(rng_, field);

        std::string random(type.kind == Kind::fixed ? type.size : 8, '\0');
        for (char& c : random) c = static_cast<char>(rng_.next());
        return random;
    }

    const TypeGraph& graph_;
    base::Rng& rng_;
    std::size_t values_ = 0;
    std::string out_;
};

} // namespace

SchemaResult<std::string> sample(const TypeGraph& graph, base::Rng& rng) {
    const Type& root = graph[graph.root];
    if (root.min_depth == 0) {
        return SchemaError{
            "no value matches the schema: a record requires itself, or an enum or union is empty"};
    }

    ValueSampler sampler(graph, rng);
    if (sampler.write(root, simple_name(root.full_name), 0)) {
        ByteReader in(base::as_bytes(sampler.bytes()));
        JsonWriter out(4 * max_sample_bytes);
        decode(graph, in, out);
        if (in.ok() && !out.full()) return out.take();
    }

    return SchemaError{"the values of the schema are too large for a sample"};
}

} // namespace serde::avro
