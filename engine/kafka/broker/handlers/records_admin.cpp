// DeleteRecords (API 21) and DescribeProducers (API 61). Source: KIP-107, KIP-664.

#include "kafka/wire/messages/admin/records_admin.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/delete_records.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/node/codes.h"

namespace broker {

using kafka::ErrorCode;

namespace {

void describe_producers(BrokerContext& broker, const node::Request& request, const std::string& topic,
                        wire::DescribeProducersResponse::PartitionResponse& response) {
    const ErrorCode authz_error = broker.access().authorize_topic(request, wire::AclOperation::read, topic);
    const auto found = authz_error == ErrorCode::none
                           ? broker.replicas().leader_of(topic, response.partition_index)
                           : base::Result<Partition*>(base::Error(authz_error));
    if (!found) {
        response.error_code = node::to_wire(found.error().code);
        response.error_message = std::string(kafka::message(found.error().code));
        return;
    }

    if (!(*found)->log()) return;
    for (const auto& [id, entry] : (*found)->log()->producers().sorted()) {
        auto& producer = response.active_producers.emplace_back();
        producer.producer_id = id.value;
        producer.producer_epoch = entry.epoch;
        producer.last_sequence = entry.empty() ? -1 : entry.last().last_sequence;
        producer.last_timestamp = entry.last_timestamp;
        producer.coordinator_epoch = entry.coordinator_epoch;
        producer.current_txn_start_offset = entry.transaction_start ? entry.transaction_start->value : -1;
    }
}

} // namespace

void handle_delete_records(BrokerContext& broker, node::Request request) {
    broker.delete_records().handle(std::move(request));
}

void handle_describe_producers(BrokerContext& broker, node::Request request) {
    wire::DescribeProducersRequest body;
    if (!request.read(body)) return;

    const auto response = std::make_shared<wire::DescribeProducersResponse>();
    for (const auto& topic : body.topics) response->topics.emplace_back().name = topic.name;

    auto positions =
        partition_positions(body.topics, &wire::DescribeProducersRequest::TopicRequest::partition_indexes);
    const std::size_t rows = positions.size();

    auto add_row = [&broker, response, body = std::move(body), positions = std::move(positions)](
                       const node::Request& sliced_request, std::size_t index) -> AddedRow {
        const auto [t, p] = positions[index];
        auto& answer = response->topics[t].partitions.emplace_back();
        answer.partition_index = body.topics[t].partition_indexes[p];
        describe_producers(broker, sliced_request, body.topics[t].name, answer);
        return answer;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

} // namespace broker
