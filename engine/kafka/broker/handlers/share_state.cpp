// The share coordinator's APIs, called by partition leaders and group coordinators (KIP-932):
// InitializeShareGroupState (API 83), ReadShareGroupState (84), WriteShareGroupState (85),
// DeleteShareGroupState (86), ReadShareGroupStateSummary (87).

#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/share_state_shard.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/node/codes.h"

#include <memory>

namespace broker {
namespace {

using Core = shares::Coordinator;

/// A request in progress. Its partitions may belong to several local shards.
template <class Response>
struct PendingStates {
    node::Request request;
    Response response;
    std::size_t pending_count = 1; ///< Starts at 1 so that immediate results do not send the response early.

    void decided() {
        if (--pending_count == 0) request.reply(response);
    }
};

/// Copies the fields that all the response types have in common.
template <class Row>
void copy_state_result(Row& row, const Core::Result& result) {
    row.partition = result.partition;
    row.error_code = result.error_code;
    row.error_message = result.error_message;
}

void copy_state_result(Core::Result& row, const Core::Result& result) {
    row = result;
}

/// `authz_error` is the result of authorizing the caller for ClusterAction.
base::Result<ShareStateShard*> coordinator_for_node(BrokerContext& broker, kafka::ErrorCode authz_error,
                                                    const shares::ShareKey& key) {
    if (authz_error != kafka::ErrorCode::none)
        return base::Error(authz_error, std::string(kafka::message(authz_error)));
    return broker.coordinators().share_state(key);
}

/// Calls `submit(core, now, token, key, partition)` for each partition.
template <class Request, class Response, class Submit>
void handle_share_state_request(BrokerContext& broker, node::Request request, Submit submit) {
    Request body;
    if (!request.read(body)) return;

    const auto pending =
        std::make_shared<PendingStates<Response>>(PendingStates<Response>{std::move(request), {}});
    for (const auto& topic : body.topics) {
        auto& topic_result = pending->response.results.emplace_back();
        topic_result.topic_id = topic.topic_id;
        topic_result.partitions.resize(topic.partitions.size());
    }

    const auto authz_error =
        broker.access().authorize_cluster(pending->request, wire::AclOperation::cluster_action);
    for (std::size_t t = 0; t < body.topics.size(); ++t) {
        for (std::size_t p = 0; p < body.topics[t].partitions.size(); ++p) {
            const auto& requested = body.topics[t].partitions[p];
            const shares::ShareKey key{body.group_id, body.topics[t].topic_id, requested.partition};

            const auto shard = coordinator_for_node(broker, authz_error, key);
            if (!shard) {
                Core::Result refused;
                refused.partition = requested.partition;
                refused.error_code = node::to_wire(shard.error().code);
                refused.error_message = shard.error().detail;
                copy_state_result(pending->response.results[t].partitions[p], refused);
                continue;
            }

            ++pending->pending_count;
            const auto token = (*shard)->register_reply([pending, t, p](const Core::Result& result) {
                copy_state_result(pending->response.results[t].partitions[p], result);
                pending->decided();
            });
            submit((*shard)->core(), (*shard)->now(), token, key, requested);
            (*shard)->apply_effects();
        }
    }

    pending->decided();
}

} // namespace

void handle_initialize_share_group_state(BrokerContext& broker, node::Request request) {
    handle_share_state_request<wire::InitializeShareGroupStateRequest,
                               wire::InitializeShareGroupStateResponse>(
        broker, std::move(request),
        [](Core& core, const Core::Now& now, Core::Token token, const auto& key, const auto& requested) {
            core.initialize(now, token, key, requested.state_epoch, requested.start_offset,
                            requested.log_epoch);
        });
}

void handle_read_share_group_state(BrokerContext& broker, node::Request request) {
    handle_share_state_request<wire::ReadShareGroupStateRequest, wire::ReadShareGroupStateResponse>(
        broker, std::move(request),
        [](Core& core, const Core::Now& now, Core::Token token, const auto& key, const auto& requested) {
            core.read(now, token, key, requested.leader_epoch);
        });
}

void handle_write_share_group_state(BrokerContext& broker, node::Request request) {
    handle_share_state_request<wire::WriteShareGroupStateRequest, wire::WriteShareGroupStateResponse>(
        broker, std::move(request),
        [](Core& core, const Core::Now& now, Core::Token token, const auto& key, const auto& requested) {
            core.write(now, token, key, requested);
        });
}

void handle_delete_share_group_state(BrokerContext& broker, node::Request request) {
    handle_share_state_request<wire::DeleteShareGroupStateRequest, wire::DeleteShareGroupStateResponse>(
        broker, std::move(request),
        [](Core& core, const Core::Now& now, Core::Token token, const auto& key, const auto&) {
            core.remove(now, token, key);
        });
}

void handle_read_share_group_state_summary(BrokerContext& broker, node::Request request) {
    wire::ReadShareGroupStateSummaryRequest body;
    if (!request.read(body)) return;

    wire::ReadShareGroupStateSummaryResponse response;
    const auto authz_error = broker.access().authorize_cluster(request, wire::AclOperation::cluster_action);

    for (const auto& topic : body.topics) {
        auto& topic_result = response.results.emplace_back();
        topic_result.topic_id = topic.topic_id;

        for (const auto& requested : topic.partitions) {
            auto& row = topic_result.partitions.emplace_back();
            const shares::ShareKey key{body.group_id, topic.topic_id, requested.partition};
            if (const auto shard = coordinator_for_node(broker, authz_error, key)) {
                row = (*shard)->core().summary(key);
            } else {
                row.partition = requested.partition;
                row.error_code = node::to_wire(shard.error().code);
                row.error_message = shard.error().detail;
            }
        }
    }

    request.reply(response);
}

} // namespace broker
