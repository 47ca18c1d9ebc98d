#pragma once
// Helpers that build the group coordinator's error responses. Any thread.

#include "base/result.h"
#include "kafka/groups/types.h"
#include "kafka/wire/coordinator_codes.h"

#include <utility>

namespace groups {

inline std::int16_t to_wire(kafka::ErrorCode code) {
    return static_cast<std::int16_t>(code);
}

using wire::client_error_for_append;

/// Builds a ConsumerGroupHeartbeat error response.
inline wire::ConsumerGroupHeartbeatResponse heartbeat_error(const base::Error& error) {
    wire::ConsumerGroupHeartbeatResponse response;
    response.error_code = to_wire(error.code);
    response.error_message = error.detail;
    return response;
}

/// Builds a response with a top-level error.
template <class Response>
Response share_error(const base::Error& error) {
    Response response;
    response.error_code = to_wire(error.code);
    response.error_message = error.detail;
    return response;
}

inline StreamsHeartbeatResult streams_error(const base::Error& error) {
    return {share_error<wire::StreamsGroupHeartbeatResponse>(error), {}};
}

/// Applies the result of a log append to the response that was waiting for it.
inline CoordinatorResponse with_result(CoordinatorResponse answer, kafka::ErrorCode log_code) {
    if (log_code == kafka::ErrorCode::none) return answer;

    const kafka::ErrorCode code = client_error_for_append(log_code);
    if (auto* commit = std::get_if<wire::OffsetCommitResponse>(&answer)) {
        for (auto& topic : commit->topics) {
            for (auto& partition : topic.partitions)
                if (partition.error_code == 0) partition.error_code = to_wire(code);
        }
    } else if (auto* offsets = std::get_if<wire::OffsetDeleteResponse>(&answer)) {
        offsets->error_code = to_wire(code);
        offsets->topics.clear();
    } else if (std::holds_alternative<wire::ConsumerGroupHeartbeatResponse>(answer)) {
        return heartbeat_error(base::Error(code));
    } else if (std::holds_alternative<wire::ShareGroupHeartbeatResponse>(answer)) {
        return share_error<wire::ShareGroupHeartbeatResponse>(base::Error(code));
    } else if (std::holds_alternative<wire::AlterShareGroupOffsetsResponse>(answer)) {
        return share_error<wire::AlterShareGroupOffsetsResponse>(base::Error(code));
    } else if (std::holds_alternative<wire::DeleteShareGroupOffsetsResponse>(answer)) {
        return share_error<wire::DeleteShareGroupOffsetsResponse>(base::Error(code));
    } else if (std::holds_alternative<StreamsHeartbeatResult>(answer)) {
        return streams_error(base::Error(code));
    } else if (auto* joined = std::get_if<wire::JoinGroupResponse>(&answer)) {
        joined->error_code = to_wire(code);
    } else if (auto* deleted = std::get_if<Deleted>(&answer)) {
        deleted->code = code;
    }

    return answer;
}

} // namespace groups
