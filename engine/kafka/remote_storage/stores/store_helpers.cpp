#include "kafka/remote_storage/stores/store_helpers.h"

#include <algorithm>
#include <fmt/format.h>

namespace remote_storage {

base::Result<> check_object_key(std::string_view key) {
    const std::string path = fmt::format("/{}/", key);
    bool valid = key.size() <= 1024 && std::ranges::all_of(key, [](char c) { return c >= ' ' && c <= '~'; });
    for (const char* forbidden : {"//", "/./", "/../", "/~"})
        valid = valid && path.find(forbidden) == path.npos;
    if (valid) return {};
    return base::Error(kafka::ErrorCode::kafka_storage_error,
                       fmt::format("{:?} is not a valid key in the remote store", key.substr(0, 400)));
}

base::Error cancellation_error(std::string_view location) {
    return {kafka::ErrorCode::kafka_storage_error, fmt::format("The request for {} was cancelled", location)};
}

ObjectSource memory_source(base::Bytes content) {
    return {content.size(), [content](std::span<base::Byte> into, std::uint64_t at) {
                std::ranges::copy(content.subspan(at, into.size()), into.begin());
                return base::Result<>();
            }};
}

} // namespace remote_storage
