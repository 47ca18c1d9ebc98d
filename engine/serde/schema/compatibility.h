#pragma once
// Applies a compatibility level to a new schema and the earlier versions of its subject. Any thread.
// Source: "Schema Evolution and Compatibility" in Confluent's documentation.

#include "serde/schema/schema.h"

namespace serde {

/// Whether `level` compares with all earlier versions instead of only the latest.
constexpr bool is_transitive(CompatibilityLevel level) {
    return level == CompatibilityLevel::backward_transitive ||
           level == CompatibilityLevel::forward_transitive || level == CompatibilityLevel::full_transitive;
}

/// Compares `proposed` with one earlier version, in the directions that `level` requires. Returns one message
/// per incompatibility, with the version, the path and the remedy.
std::vector<std::string> check_compatibility(CompatibilityLevel level, const Schema& proposed,
                                             const Schema& earlier, std::int64_t earlier_version);

} // namespace serde
