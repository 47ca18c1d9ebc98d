#pragma once
// The highest API versions that the brokers of older Kafka releases advertise. Constant; any thread.

#include <cstdint>
#include <span>

namespace broker {

struct ReleaseApis {
    std::int16_t release; ///< As in metadata::KafkaRelease.
    bool kraft;
    /// One character per API key: the highest stable version in base 36, or '-' if the API is missing. Keys
    /// beyond the end are missing too.
    const char* max_versions;
};

/// Oldest first. generate.py writes api_history.cpp.
std::span<const ReleaseApis> api_history();

} // namespace broker
