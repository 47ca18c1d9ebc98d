// InitProducerId (API 22). Source: KIP-98, KIP-360.

#include "base/hash.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/producer_ids.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/transactions.h"
#include "kafka/broker/log/log_manager.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/producer_ids.h"

#include <functional>
#include <memory>

namespace broker {

using kafka::ErrorCode;

namespace {

/// Calls `done` when the transaction log of this id is durable, so that a power loss cannot make the
/// coordinator give the same producer epoch to a second producer (decision 0048).
void flush_transaction_log(BrokerContext& broker, const std::string& transactional_id,
                           std::function<void(bool durable)> done) {
    const metadata::TopicInfo* topic = broker.image().topic(metadata::transaction_state_topic);
    if (topic == nullptr) return done(false);
    const auto partitions = static_cast<std::int32_t>(topic->partitions.size());
    Partition* partition =
        broker.replicas().partition(topic->id, base::partition_of_id(transactional_id, partitions));
    if (partition == nullptr) return done(false);
    broker.replicas().log_manager().flush_now(*partition, std::move(done));
}

void init_transactional(BrokerContext& broker, node::Request request,
                        const wire::InitProducerIdRequest& body) {
    constexpr std::int16_t knows_fenced = 4;

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    const auto reply = [waiting](const transactions::CoordinatorResponse& answer) {
        wire::InitProducerIdResponse response;
        response.error_code = fenced_error_for(waiting->version(), knows_fenced, answer.code);
        response.producer_id = answer.producer.id.value;
        response.producer_epoch = answer.producer.epoch;
        waiting->reply(response);
    };

    const auto shard = authorized_transaction_shard(broker, *waiting, *body.transactional_id);
    if (!shard) return reply({0, shard.error().code, {}});

    const auto decided = [&broker, reply,
                          id = *body.transactional_id](const transactions::CoordinatorResponse& answer) {
        if (answer.code != ErrorCode::none) return reply(answer);
        flush_transaction_log(broker, id, [reply, answer](bool durable) {
            reply(durable ? answer
                          : transactions::CoordinatorResponse{0, ErrorCode::coordinator_not_available, {}});
        });
    };

    (*shard)->core().init((*shard)->now(), (*shard)->register_reply(decided), *body.transactional_id,
                          body.transaction_timeout_ms,
                          {base::ProducerId(body.producer_id), body.producer_epoch});
    (*shard)->apply_effects();
}

} // namespace

void handle_init_producer_id(BrokerContext& broker, node::Request request) {
    wire::InitProducerIdRequest body;
    if (!request.read(body)) return;

    if (body.transactional_id) return init_transactional(broker, std::move(request), body);

    if (const ErrorCode authz_error = broker.access().authorize_producer_id(request);
        authz_error != ErrorCode::none) {
        wire::InitProducerIdResponse refused;
        refused.error_code = node::to_wire(authz_error);
        refused.producer_epoch = -1;
        return request.reply(refused);
    }

    broker.producer_ids().next(
        [waiting = std::make_shared<node::Request>(std::move(request))](base::Result<std::int64_t> id) {
            wire::InitProducerIdResponse response;
            if (id)
                response.producer_id = *id;
            else
                response.error_code = node::to_wire(id.error().code);
            response.producer_epoch = id ? 0 : -1;
            waiting->reply(response);
        });
}

} // namespace broker
