// Converts between a broker's ID and the `broker` member of api::Series and api::Selection. In that member,
// and in the stored history, 0 means "no broker". An external cluster can have a broker 0, which is therefore
// represented as -1. Pure functions.
#pragma once

#include <cstdint>
#include <optional>

namespace metrics {

constexpr std::int32_t broker_dimension(std::int32_t broker_id) {
    return broker_id == 0 ? -1 : broker_id;
}

constexpr std::optional<std::int32_t> broker_id_of(std::int32_t dimension) {
    if (dimension == 0) return std::nullopt;
    return dimension == -1 ? 0 : dimension;
}

} // namespace metrics
