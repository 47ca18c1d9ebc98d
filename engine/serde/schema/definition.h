#pragma once
// The values that describe a schema in a registry. Any thread.
// Source: the Schema Registry API reference in Confluent's documentation.

#include "base/uuid.h"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

namespace serde {

enum class SchemaType { avro, protobuf, json };
/// The names in Confluent's `schemaType` and Glue's `DataFormat`.
constexpr auto enum_names(SchemaType) {
    return std::array{"AVRO", "PROTOBUF", "JSON"};
}

enum class CompatibilityLevel {
    none,
    backward, ///< The new schema can read data written with the latest version.
    backward_transitive,
    forward, ///< The latest version can read data written with the new schema.
    forward_transitive,
    full,
    full_transitive,
};
constexpr auto enum_names(CompatibilityLevel) {
    return std::array{"NONE", "BACKWARD",       "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE",
                      "FULL", "FULL_TRANSITIVE"};
}

enum class RegistryMode {
    read_write,
    read_only,
    read_only_override, ///< As the global mode, it also overrides the modes of subjects.
    import,             ///< The caller chooses IDs and versions, and compatibility is not checked.
};
constexpr auto enum_names(RegistryMode) {
    return std::array{"READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT"};
}

/// Parses a name of one of the enums above, in any letter case. Returns nullopt for an unknown name.
template <class Enum>
std::optional<Enum> parse_name(std::string_view text) {
    std::string upper(text);
    for (char& c : upper)
        if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
    const auto names = enum_names(Enum());
    for (std::size_t i = 0; i < names.size(); ++i)
        if (upper == names[i]) return static_cast<Enum>(i);
    return std::nullopt;
}
template <class Enum>
constexpr std::string_view name_of(Enum value) {
    return enum_names(value)[static_cast<std::size_t>(value)];
}

/// Stands for the highest version of a subject that is not deleted.
inline constexpr std::int32_t latest_version = -1;

struct SchemaReference {
    std::string name; ///< An Avro full name, a Protobuf import path or the URL in a `$ref`.
    std::string subject;
    std::int32_t version = latest_version;
    auto operator<=>(const SchemaReference&) const = default;
};

/// A schema as it is registered.
struct SchemaDefinition {
    SchemaType type = SchemaType::avro;
    std::string text;
    std::vector<SchemaReference> references;
    auto operator<=>(const SchemaDefinition&) const = default;
};

/// A schema with everything that is needed to parse it.
struct SchemaSource {
    SchemaType type = SchemaType::avro;
    std::string text; ///< For Protobuf, .proto text or a FileDescriptorProto in base64.
    /// The texts of all direct and indirect references, by SchemaReference::name.
    std::map<std::string, std::string> dependencies;
};

/// How a record names its schema: by Confluent's ID, or by Confluent's GUID or Glue's SchemaVersionId.
using SchemaId = std::variant<std::int32_t, base::Uuid>;

/// Why a schema is invalid, or why a value does not match its schema.
struct SchemaError {
    std::string message; ///< Without the position and the path.
    /// The position in the text, from 1; the column counts bytes. Both are 0 if it is unknown.
    std::int32_t line = 0, column = 0;
    std::string path; ///< For a value: the field, such as "$.items[2].price".
};

} // namespace serde
