#include "serde/avro/type_graph.h"

#include <algorithm>

namespace serde::avro {

std::optional<Kind> find_kind(std::string_view name) {
    static constexpr auto names = enum_names(Kind());
    for (std::size_t i = 0; i < static_cast<std::size_t>(Kind::reference); ++i)
        if (name == names[i]) return static_cast<Kind>(i);
    return std::nullopt;
}

std::optional<std::uint32_t> Type::find_member(std::string_view member_name) const {
    const auto found = std::partition_point(members_by_name.begin(), members_by_name.end(),
                                            [&](std::uint32_t i) { return members[i].name < member_name; });
    if (found == members_by_name.end() || members[*found].name != member_name) return std::nullopt;
    return *found;
}

JsonKind Type::json_kind() const {
    if (logical_type != LogicalType::none)
        return logical_type == LogicalType::decimal ? JsonKind::number : JsonKind::string;
    if (kind == Kind::null) return JsonKind::null;
    if (kind == Kind::boolean) return JsonKind::boolean;
    if (kind <= Kind::float64) return JsonKind::number;
    if (kind == Kind::array) return JsonKind::array;
    return kind == Kind::record || kind == Kind::map ? JsonKind::object : JsonKind::string;
}

SchemaError TypeGraph::error(std::uint32_t document, NodeIndex node, std::string message) const {
    const Document& source = documents[document];
    return in_reference(source.reference_name, error_at(source.json, node, std::move(message)));
}

SchemaError in_reference(std::string_view reference_name, SchemaError error) {
    if (reference_name.empty()) return error;
    return {"in the referenced schema " + std::string(reference_name) + ", " + describe(error)};
}

std::string_view simple_name(std::string_view full_name) {
    return full_name.substr(full_name.rfind('.') + 1); // npos + 1 is 0.
}

std::string_view namespace_of(std::string_view full_name) {
    const std::size_t dot = full_name.rfind('.');
    return full_name.substr(0, dot == std::string_view::npos ? 0 : dot);
}

std::string list_members(const Type& type) {
    constexpr std::size_t max_bytes = 200;
    std::string text;
    for (const Member& member : type.members) {
        if (text.size() > max_bytes) return '[' + text + ", ...]";
        text += (text.empty() ? "" : ", ") + member.name;
    }
    return '[' + text + ']';
}

std::optional<std::string> string_member(const JsonTree& json, NodeIndex object, std::string_view name) {
    const auto found = json.member(object, name);
    if (!found || json.node(*found).kind != JsonKind::string) return std::nullopt;
    return json.value(*found);
}

} // namespace serde::avro
