#include "kafka/client/admin/coordinator_topics.h"

#include "kafka/client/admin/reassignments.h"
#include "kafka/wire/messages/coordinator.h"

namespace client {

Awaitable<base::Result<>> request_coordinator_topic(const ClusterClient& cluster, std::int8_t key_type) {
    // The key of a share group must have the form groupId:topicId:partition. The others take any text.
    wire::FindCoordinatorRequest request;
    request.key_type = key_type;
    request.coordinator_keys.emplace_back("riparium:AAAAAAAAAAAAAAAAAAAAAQ:0");

    wire::FindCoordinatorResponse response;
    const auto done = co_await call_cluster(cluster, request, response);
    if (!done || response.coordinators.empty()) co_return done;

    const auto code = static_cast<kafka::ErrorCode>(response.coordinators.front().error_code);
    if (code == kafka::ErrorCode::none || kafka::retriable(code)) co_return base::Result<>();
    co_return base::Error(code, "a coordinator's topic cannot be created");
}

} // namespace client
