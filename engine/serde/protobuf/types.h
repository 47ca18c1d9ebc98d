#pragma once
// The types of a schema and its imports, with names and edition features resolved. Private to engine/serde.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace serde::protobuf {

/// Numbered as in descriptor.proto.
enum class FieldType : std::uint8_t {
    float64 = 1,
    float32,
    int64,
    uint64,
    int32,
    fixed64,
    fixed32,
    boolean,
    string,
    group,
    message,
    bytes,
    uint32,
    enumeration,
    sfixed32,
    sfixed64,
    sint32,
    sint64
};
/// Returns the spelling in a .proto file.
std::string_view keyword_of(FieldType type);

/// The label as it is written in a .proto file.
enum class Label : std::uint8_t { none, optional, required, repeated };
std::string_view keyword_of(Label label);

/// The types of google.protobuf that have their own JSON form.
enum class WellKnown : std::uint8_t {
    none,
    timestamp,
    duration,
    field_mask,
    any,
    value,
    wrapper, ///< Shown as its only field: Struct, ListValue, Int32Value and so on.
};

template <class T>
using ByName = std::map<std::string, T, std::less<>>;

/// Returns null if `map` does not have `key`.
template <class Map, class Key>
auto* find_in(Map& map, const Key& key) {
    const auto found = map.find(key);
    return found == map.end() ? nullptr : &found->second;
}

struct EnumType {
    std::string name;
    std::map<std::int32_t, std::string> names; ///< The first name of each number.
    ByName<std::int32_t> numbers;
};

struct MessageType;

struct Field {
    std::string name; ///< For an extension, its full name in square brackets.
    std::uint32_t number = 0;
    FieldType type = FieldType::message;
    Label label = Label::none;
    bool implicit = false; ///< Implicit presence: an absent field means zero or empty.
    bool packed = false;
    std::int32_t oneof = -1; ///< An index into MessageType::oneofs, or -1.
    const MessageType* message = nullptr;
    const EnumType* enumeration = nullptr;

    bool repeated() const { return label == Label::repeated; }
    bool is_extension() const { return name.starts_with('['); }
    bool is_map() const;
};

struct MessageType {
    std::string name;          ///< Such as "shop.Order.Item".
    std::string local_name;    ///< Without the package.
    std::vector<Field> fields; ///< In declaration order, followed by the extensions.
    std::vector<std::string> oneofs;
    const MessageType* parent = nullptr;
    std::vector<const MessageType*> nested;
    bool map_entry = false;
    WellKnown well_known = WellKnown::none;
    std::map<std::uint32_t, std::size_t> by_number;
    ByName<std::size_t> by_name; ///< Names and JSON names.

    /// Both return null if there is no such field.
    const Field* field(std::uint32_t number) const;
    const Field* field(std::string_view field_name) const;
    /// REQUIRES: member.oneof >= 0.
    const std::string& oneof_of(const Field& member) const {
        return oneofs[static_cast<std::size_t>(member.oneof)];
    }
};

/// Checks the fields as well as the name, because a schema can declare its own google.protobuf.Timestamp.
WellKnown classify(const MessageType& message);

/// The types point to each other, so a table must not be copied.
struct TypeTable {
    ByName<MessageType> messages;
    ByName<EnumType> enums;
    std::string package;                       ///< Of the main file.
    std::vector<const MessageType*> top_level; ///< Of the main file.

    /// Resolves the type URL of an Any. Returns null if the type is unknown.
    const MessageType* find_url(std::string_view url) const {
        return find_in(messages, url.substr(url.rfind('/') + 1));
    }
};

} // namespace serde::protobuf
