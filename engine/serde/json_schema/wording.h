#pragma once
// The wording of incompatibilities. Private to engine/serde.

#include <string_view>

namespace serde::json_schema {

/// In each text, {0} is "new" or "old" for the reader, {1} the same for the writer, and {2} and {3} are
/// details.
struct Wording {
    std::string_view message;
    std::string_view backward_remedy; ///< If the reader is the new schema.
    std::string_view forward_remedy;
};

namespace wording {

inline constexpr Wording type{"The {0} schema expects {2}, but the {1} schema allows {3}.",
                              "Keep the old type, or allow both with anyOf.", "Keep the old type."};
inline constexpr Wording added{"The {0} schema has {2}, but the {1} schema does not.", "Remove {2}.",
                               "Keep {2}."};
inline constexpr Wording changed{"The {0} schema has {2}, but the {1} schema has {3}.", "Keep {3}.",
                                 "Keep {2}."};
inline constexpr Wording value{"The {1} schema allows the value {2}, but the {0} schema does not.",
                               "Keep this value.", "Remove this value."};
inline constexpr Wording branch{"The {0} schema has no branch that accepts the {1} schema's {2}.",
                                "Keep every old branch, and do not make it stricter.",
                                "Do not add a branch or make one looser."};
inline constexpr Wording part{"The {0} schema has a constraint ({2}) that the {1} schema does not guarantee.",
                              "Do not add a constraint or make one stricter.",
                              "Keep every old constraint, and do not make it looser."};
inline constexpr Wording required{
    "The {0} schema requires the property \"{2}\" without a default, but the {1} schema does not require it.",
    "Remove it from \"required\", or give it a default.", "Keep it as a required property."};
inline constexpr Wording open{
    "Only the {0} schema lists this {2}. The {1} schema is open (it allows any {2} that it does not list), "
    "so its data may have a value of any type here.",
    "Give the {2} the empty schema {{}}, or register one version with \"{3}\": false under the level NONE; "
    "a closed schema can be extended.",
    "Keep the {2}, or close the new schema with \"{3}\": false."};
inline constexpr Wording closed{"Only the {1} schema lists this {2}. The {0} schema is closed (it rejects "
                                "any {2} that it does not list).",
                                "Keep the {2}, or open the new schema by removing \"{3}\": false.",
                                "Remove the {2}, or use the level BACKWARD and upgrade the consumers first."};
inline constexpr Wording uncovered{
    "Only one schema lists this {2}, and the other covers it with a general rule such as \"{3}\". The {0} "
    "schema is the stricter one.",
    "Make the new schema accept every value that the old one allows here.",
    "Make the new schema allow only values that the old one accepts here."};

} // namespace wording
} // namespace serde::json_schema
