#include "kafka/client/scan/fetch_error.h"

#include <fmt/format.h>

namespace client {

base::Error fetch_error(std::int16_t code, std::int32_t partition, std::int64_t offset) {
    base::Error error(static_cast<kafka::ErrorCode>(code));
    std::string_view cause;
    if (error.code == kafka::ErrorCode::corrupt_message) cause = "its segment is corrupt";
    if (error.code == kafka::ErrorCode::kafka_storage_error)
        cause = "its disk or the remote store is failing";
    if (error.code == kafka::ErrorCode::unknown_server_error)
        cause = "if the topic is tiered, a remote segment may be missing";

    if (!cause.empty()) {
        error.detail = fmt::format(
            "The broker cannot read offset {} of partition {}: {}. See the broker's log for the file", offset,
            partition, cause);
    }
    return error;
}

base::Error topic_recreated_error() {
    return {kafka::ErrorCode::inconsistent_topic_id, "The topic was deleted and recreated: read again"};
}

} // namespace client
