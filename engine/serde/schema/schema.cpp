#include "serde/schema/schema.h"

#include "serde/avro/avro_schema.h"
#include "serde/json_schema/json_schema.h"
#include "serde/json_tree.h"
#include "serde/protobuf/protobuf_schema.h"

#include <algorithm>
#include <fmt/format.h>

namespace serde {

void throw_exception_from_error(const SchemaError& error, const boost::source_location&) {
    throw std::runtime_error(describe(error));
}

std::string describe(const SchemaError& error) {
    std::string text;
    if (error.line > 0) text = fmt::format("line {}, column {}: ", error.line, error.column);
    if (!error.path.empty()) text += error.path + ": ";
    return text + error.message;
}

SchemaError error_at(std::string_view text, std::size_t offset, std::string message) {
    const std::string_view before = text.substr(0, offset);
    const std::size_t line_start = before.rfind('\n') + 1; // npos + 1 is 0.
    return {.message = std::move(message),
            .line = static_cast<std::int32_t>(std::ranges::count(before, '\n') + 1),
            .column = static_cast<std::int32_t>(before.size() - line_start + 1)};
}

SchemaResult<JsonTree> parse_json(std::string text) {
    auto parsed = JsonTree::parse(text);
    if (const auto* problem = std::get_if<Problem>(&parsed))
        return error_at(text, problem->at, "invalid JSON: " + phrase(*problem));
    return std::get<JsonTree>(std::move(parsed));
}

SchemaError error_at(const JsonTree& tree, std::uint32_t node, std::string message) {
    SchemaError error = error_at(tree.text(), tree.node(node).raw_at, std::move(message));
    for (; node != 0; node = tree.node(node).parent)
        error.path.insert(0, tree.has_name(node) ? "." + tree.name(node)
                                                 : fmt::format("[{}]", tree.node(node).row));
    error.path.insert(0, "$");
    return error;
}

SchemaResult<SchemaPtr> parse_schema(const SchemaSource& source) {
    if (source.text.size() > max_schema_bytes)
        return SchemaError{fmt::format("the schema is larger than the limit of {} bytes", max_schema_bytes)};
    std::size_t dependency_bytes = 0;
    for (const auto& [name, text] : source.dependencies) dependency_bytes += name.size() + text.size();
    if (source.dependencies.size() > max_dependencies || dependency_bytes > max_dependency_bytes)
        return SchemaError{fmt::format("the references exceed the limit of {} schemas or {} bytes",
                                       max_dependencies, max_dependency_bytes)};
    switch (source.type) {
    case SchemaType::avro: {
        const auto schema = AvroSchema::parse(source);
        if (!schema) return schema.error();
        return SchemaPtr(*schema);
    }
    case SchemaType::protobuf: {
        const auto schema = ProtobufSchema::parse(source);
        if (!schema) return schema.error();
        return SchemaPtr(*schema);
    }
    case SchemaType::json:
        return parse_json_schema(source);
    }
    return SchemaError{"unknown schema type"};
}

} // namespace serde
