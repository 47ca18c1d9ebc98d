// DescribeQuorum (API 55) on a controller. Source: KIP-595, KIP-836 (timestamps), KIP-853 (node endpoints).

#include "kafka/controller/controller.h"
#include "kafka/controller/handlers/authorization.h"
#include "kafka/controller/handlers/handlers.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/quorum_state.h"

namespace controller {
namespace {

using kafka::ErrorCode;
using QuorumPartitionResult = wire::DescribeQuorumResponse::PartitionData;
using ReplicaState = wire::DescribeQuorumResponse::ReplicaState;

/// Converts a time of the monotonic clock to wall time.
std::int64_t wall_time(const base::Clock& clock, const std::optional<base::Instant>& at) {
    if (!at) return -1;
    const auto ago = std::chrono::duration_cast<std::chrono::milliseconds>(clock.now() - *at);
    return clock.wall_ms() - ago.count();
}

ReplicaState state_of(const Controller& controller, const raft::ReplicaProgress& replica) {
    ReplicaState state;
    state.replica_id = replica.id.value;
    state.log_end_offset = replica.log_end.value;
    state.last_fetch_timestamp = wall_time(controller.clock(), replica.last_fetch);
    state.last_caught_up_timestamp = wall_time(controller.clock(), replica.last_caught_up);
    return state;
}

void describe_quorum_partition(Controller& controller, QuorumPartitionResult& result) {
    if (!controller.quorum().leads()) {
        result.error_code = node::to_wire(ErrorCode::not_leader_or_follower);
        return;
    }

    const raft::Description quorum = controller.quorum().core().describe();
    result.leader_id = quorum.leader.value;
    result.leader_epoch = quorum.epoch.value;
    result.high_watermark = quorum.high_watermark.value;

    for (const auto& replica : quorum.voters) result.current_voters.push_back(state_of(controller, replica));
    for (const auto& replica : quorum.observers) result.observers.push_back(state_of(controller, replica));
}

} // namespace

void handle_describe_quorum(Controller& controller, node::Request request) {
    constexpr std::int16_t first_with_nodes = 2;
    if (!authorize_or_reply<wire::DescribeQuorumResponse>(controller, request, wire::AclOperation::describe))
        return;

    wire::DescribeQuorumRequest body;
    if (!request.read(body)) return;

    wire::DescribeQuorumResponse response;
    for (const auto& requested : body.topics) {
        auto& topic = response.topics.emplace_back();
        topic.topic_name = requested.topic_name;

        for (const auto& partition : requested.partitions) {
            auto& result = topic.partitions.emplace_back();
            result.partition_index = partition.partition_index;
            if (requested.topic_name == metadata_topic_name && partition.partition_index == 0)
                describe_quorum_partition(controller, result);
            else
                result.error_code = node::to_wire(ErrorCode::unknown_topic_or_partition);
        }
    }

    if (request.version() >= first_with_nodes && controller.quorum().leads()) {
        for (const node::ControllerEndpoint& voter : controller.config().controllers) {
            auto& node = response.nodes.emplace_back();
            node.node_id = voter.id.value;

            auto& listener = node.listeners.emplace_back();
            listener.name = node::controller_listener;
            listener.host = voter.endpoint.host;
            listener.port = voter.endpoint.port;
        }
    }

    request.reply(response);
}

} // namespace controller
