// WriteTxnMarkers (API 27), sent by a coordinator or by an administrator who aborts a hanging transaction.
// The response is sent once every in-sync replica has the marker. Source: KIP-98, KIP-664.

#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/produce.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/transactions.h"

#include <memory>

namespace broker {

using kafka::ErrorCode;

namespace {

struct PendingMarkers {
    node::Request request;
    wire::WriteTxnMarkersResponse response;
    std::size_t pending_count = 1;

    void decided() {
        if (--pending_count == 0) request.reply(response);
    }
};

/// The position of a result in the response.
struct MarkerPosition {
    std::size_t marker;
    std::size_t topic;
    std::size_t partition;
};

std::int16_t& code_at(wire::WriteTxnMarkersResponse& response, const MarkerPosition& at) {
    return response.markers[at.marker].topics[at.topic].partitions[at.partition].error_code;
}

void write_marker(BrokerContext& broker, const std::shared_ptr<PendingMarkers>& pending,
                  const wire::WriteTxnMarkersRequest::WritableTxnMarker& marker, const std::string& topic,
                  std::int32_t index, const MarkerPosition& at) {
    const auto found = broker.replicas().leader_of(topic, index);
    ErrorCode refused =
        broker.access().authorize_service_topic(pending->request, wire::AclOperation::write, topic);
    if (refused == ErrorCode::none)
        refused = found ? broker.coordinators().check_marker_allowed((*found)->key()) : found.error().code;
    if (refused != ErrorCode::none) {
        code_at(pending->response, at) = node::to_wire(refused);
        return;
    }

    ++pending->pending_count;
    const TransactionEnd end{
        base::ProducerId(marker.producer_id),
        marker.producer_epoch,
        {marker.transaction_result, marker.coordinator_epoch, marker.transaction_version}};
    const auto stored = [pending, at, &broker, key = (*found)->key(), end](ErrorCode code) {
        code_at(pending->response, at) = node::to_wire(code);
        if (code == ErrorCode::none)
            broker.coordinators().transaction_ended(key, end.producer, end.marker.committed);
        pending->decided();
    };

    broker.produce().append_marker(**found, end, stored);
}

} // namespace

void handle_write_txn_markers(BrokerContext& broker, node::Request request) {
    wire::WriteTxnMarkersRequest body;
    if (!request.read(body)) return;

    const ErrorCode authz_error =
        broker.access().is_allowed_on_cluster(request, wire::AclOperation::alter)
            ? ErrorCode::none
            : broker.access().authorize_cluster(request, wire::AclOperation::cluster_action);

    const auto pending = std::make_shared<PendingMarkers>(PendingMarkers{std::move(request), {}});
    for (const auto& marker : body.markers) {
        auto& result = pending->response.markers.emplace_back();
        result.producer_id = marker.producer_id;

        for (const auto& topic : marker.topics) {
            auto& row = result.topics.emplace_back();
            row.name = topic.name;
            for (const std::int32_t index : topic.partition_indexes) {
                auto& partition = row.partitions.emplace_back();
                partition.partition_index = index;
                partition.error_code = node::to_wire(authz_error);
            }
        }
    }

    if (authz_error != ErrorCode::none) return pending->decided();

    for (std::size_t m = 0; m < body.markers.size(); ++m) {
        for (std::size_t t = 0; t < body.markers[m].topics.size(); ++t) {
            const auto& topic = body.markers[m].topics[t];
            for (std::size_t p = 0; p < topic.partition_indexes.size(); ++p) {
                write_marker(broker, pending, body.markers[m], topic.name, topic.partition_indexes[p],
                             {m, t, p});
            }
        }
    }

    pending->decided();
}

} // namespace broker
