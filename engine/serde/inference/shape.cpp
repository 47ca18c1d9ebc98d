#include "serde/inference/shape.h"

#include "serde/schema/schema.h"

#include <charconv>
#include <fmt/format.h>

namespace serde::inference {
namespace {

constexpr std::size_t max_fields = 5000;
constexpr int max_shape_depth = 24;

/// Adds the value at `node` to `shape`. Returns false if that exceeds a limit.
bool observe(Shape& shape, const JsonTree& tree, std::uint32_t node, int depth, std::size_t& fields) {
    if (depth > max_shape_depth || (shape.count++ == 0 && ++fields > max_fields)) return false;

    const JsonKind kind = tree.node(node).kind;
    shape.kinds.insert(kind);
    if (kind == JsonKind::object) ++shape.objects;
    if (kind == JsonKind::array) shape.items.resize(1);

    if (kind == JsonKind::number) {
        const std::string_view text = tree.raw(node);
        std::int64_t integer = 0;
        const auto [end, error] = std::from_chars(text.begin(), text.end(), integer);
        if (error != std::errc() || end != text.end()) shape.fractional = true;
    }

    std::set<std::string> names;
    for (std::uint32_t row = 0; row < tree.node(node).child_count; ++row) {
        const std::uint32_t child = tree.child(node, row);
        Shape& inner = kind == JsonKind::array ? shape.items[0] : shape.member(tree.name(child));
        if (!observe(inner, tree, child, depth + 1, fields)) return false;
        if (kind == JsonKind::object && !names.insert(inner.name).second) --inner.count; // A repeated name.
    }
    return true;
}

} // namespace

Shape& Shape::member(const std::string& member_name) {
    const auto [entry, is_new] = member_indexes.try_emplace(member_name, members.size());
    if (is_new) members.emplace_back().name = member_name;
    return members[entry->second];
}

void Shape::merge(const Shape& other) {
    kinds.insert(other.kinds.begin(), other.kinds.end());
    fractional = fractional || other.fractional;
    count += other.count;
    objects += other.objects;
    for (const Shape& one : other.members) member(one.name).merge(one);
    if (other.items.empty()) return;
    items.resize(1);
    items[0].merge(other.items[0]);
}

} // namespace serde::inference

namespace serde {

SchemaResult<std::string> infer_schema(SchemaType type, std::string_view name,
                                       std::span<const std::string> values) {
    if (values.empty()) return SchemaError{"there are no records to infer a schema from"};

    inference::Shape shape;
    std::size_t fields = 0;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const auto tree = parse_json(values[i]);
        if (!tree) return SchemaError{fmt::format("record {}: {}", i + 1, describe(tree.error()))};
        if (type == SchemaType::protobuf && tree->node(0).kind != JsonKind::object)
            return SchemaError{fmt::format("record {} is not a JSON object, which Protobuf requires", i + 1)};
        if (!inference::observe(shape, *tree, 0, 0, fields)) {
            return SchemaError{fmt::format("the records have more than {} different fields or {} levels",
                                           inference::max_fields, inference::max_shape_depth)};
        }
    }

    if (type == SchemaType::protobuf) return to_protobuf(shape, name);

    const auto tree =
        parse_json(type == SchemaType::avro ? to_avro(shape, name) : to_json_schema(shape, name));
    if (!tree) return tree.error();
    return tree->pretty();
}

} // namespace serde
