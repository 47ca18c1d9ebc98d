// AddPartitionsToTxn (API 24), AddOffsetsToTxn (25), EndTxn (26). Source: KIP-98, KIP-890.

#include "kafka/broker/handlers/transactions.h"
#include "base/hash.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/internal_topics.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/transactions.h"

#include <algorithm>
#include <map>

namespace broker {

using kafka::ErrorCode;

namespace {

using TxnResponse = transactions::CoordinatorResponse;
using TxnPartition = transactions::TopicPartition;
using Transaction = wire::AddPartitionsToTxnRequest::AddPartitionsToTxnTransaction;
using RequestedTxnTopics = std::vector<wire::AddPartitionsToTxnRequest::AddPartitionsToTxnTopic>;
using TxnTopicResults = std::vector<wire::AddPartitionsToTxnResponse::AddPartitionsToTxnTopicResult>;

constexpr std::int16_t first_inter_broker_version = 4;
constexpr std::int16_t first_abortable_version = 5; // TRANSACTION_ABORTABLE instead of INVALID_TXN_STATE
constexpr std::int16_t epoch_bump_txn_version = 2;

std::vector<TxnPartition> partitions_of(const RequestedTxnTopics& topics) {
    std::vector<TxnPartition> all;
    for (const auto& topic : topics)
        for (const std::int32_t partition : topic.partitions) all.emplace_back(topic.name, partition);
    return all;
}

template <class CodeOf>
TxnTopicResults txn_topic_results(const RequestedTxnTopics& topics, const CodeOf& code_of) {
    TxnTopicResults results;
    for (const auto& topic : topics) {
        auto& row = results.emplace_back();
        row.name = topic.name;

        for (const std::int32_t partition : topic.partitions) {
            auto& result = row.results_by_partition.emplace_back();
            result.partition_index = partition;
            result.partition_error_code = code_of(TxnPartition(topic.name, partition));
        }
    }

    return results;
}

bool txn_partition_exists(BrokerContext& broker, const TxnPartition& partition) {
    const metadata::TopicInfo* topic = broker.image().topic(std::string_view(partition.first));
    return topic && partition.second >= 0 &&
           static_cast<std::size_t>(partition.second) < topic->partitions.size();
}

/// Returns true, with the errors filled in, if any partition is unknown or unauthorized. Then none is added.
bool reject_partitions(BrokerContext& broker, const node::Request& request, const RequestedTxnTopics& topics,
                       TxnTopicResults& results) {
    std::map<std::string_view, ErrorCode> topic_errors;
    for (const auto& topic : topics) {
        topic_errors[topic.name] =
            is_internal_topic(topic.name)
                ? ErrorCode::topic_authorization_failed
                : broker.access().authorize_topic(request, wire::AclOperation::write, topic.name);
    }

    const auto code_of = [&](const TxnPartition& topic_partition) {
        const ErrorCode authz_error = topic_errors.at(topic_partition.first);
        if (authz_error != ErrorCode::none) return authz_error;
        return txn_partition_exists(broker, topic_partition) ? ErrorCode::none
                                                             : ErrorCode::unknown_topic_or_partition;
    };

    const auto all = partitions_of(topics);
    if (std::ranges::all_of(
            all, [&](const auto& topic_partition) { return code_of(topic_partition) == ErrorCode::none; }))
        return false;

    results = txn_topic_results(topics, [&](const TxnPartition& topic_partition) {
        const ErrorCode code = code_of(topic_partition);
        return node::to_wire(code == ErrorCode::none ? ErrorCode::operation_not_attempted : code);
    });
    return true;
}

void add_for_client(BrokerContext& broker, node::Request request,
                    const wire::AddPartitionsToTxnRequest& body) {
    constexpr std::int16_t knows_fenced = 2;

    wire::AddPartitionsToTxnResponse response;
    const RequestedTxnTopics& topics = body.v3_and_below_topics;

    const ErrorCode authz_error = broker.access().authorize_transactional_id(
        request, wire::AclOperation::write, body.v3_and_below_transactional_id);
    if (authz_error != ErrorCode::none) {
        response.results_by_topic_v3_and_below =
            txn_topic_results(topics, [&](const auto&) { return node::to_wire(authz_error); });
        return request.reply(response);
    }
    if (reject_partitions(broker, request, topics, response.results_by_topic_v3_and_below))
        return request.reply(response);

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    const auto reply = [waiting, topics](const TxnResponse& answer) {
        const auto code = fenced_error_for(waiting->version(), knows_fenced, answer.code);
        wire::AddPartitionsToTxnResponse result;
        result.results_by_topic_v3_and_below =
            txn_topic_results(topics, [code](const auto&) { return code; });
        waiting->reply(result);
    };

    const auto shard = transaction_shard(broker, body.v3_and_below_transactional_id);
    if (!shard) return reply(TxnResponse{0, shard.error().code, {}});

    const transactions::Producer producer{base::ProducerId(body.v3_and_below_producer_id),
                                          body.v3_and_below_producer_epoch};
    (*shard)->core().add((*shard)->now(), (*shard)->register_reply(reply), body.v3_and_below_transactional_id,
                         producer, partitions_of(topics));
    (*shard)->apply_effects();
}

/// A leader's request to verify partitions or, with transaction version 2, to add them.
struct PendingBrokerAdd {
    node::Request request;
    wire::AddPartitionsToTxnResponse response;
    std::size_t pending_count = 1;

    void decided() {
        if (--pending_count == 0) request.reply(response);
    }
};

void add_or_verify(BrokerContext& broker, const std::shared_ptr<PendingBrokerAdd>& pending,
                   const Transaction& transaction) {
    const std::size_t at = pending->response.results_by_transaction.size();
    auto& result = pending->response.results_by_transaction.emplace_back();
    result.transactional_id = transaction.transactional_id;

    const auto respond_to_all = [&](ErrorCode code) {
        result.topic_results =
            txn_topic_results(transaction.topics, [&](const auto&) { return node::to_wire(code); });
    };

    const auto shard = transaction_shard(broker, transaction.transactional_id);
    if (!shard) return respond_to_all(shard.error().code);

    const transactions::Producer producer{base::ProducerId(transaction.producer_id),
                                          transaction.producer_epoch};
    if (transaction.verify_only) {
        const bool abortable = pending->request.version() >= first_abortable_version;
        result.topic_results =
            txn_topic_results(transaction.topics, [&](const TxnPartition& topic_partition) {
                const ErrorCode code =
                    (*shard)->core().verify(transaction.transactional_id, producer, topic_partition);
                const bool is_not_in = code == ErrorCode::invalid_txn_state;
                return node::to_wire(is_not_in && abortable ? ErrorCode::transaction_abortable : code);
            });
        return;
    }

    ++pending->pending_count;
    const auto reply = [pending, at, topics = transaction.topics](const TxnResponse& answer) {
        pending->response.results_by_transaction[at].topic_results =
            txn_topic_results(topics, [&](const auto&) { return node::to_wire(answer.code); });
        pending->decided();
    };

    (*shard)->core().add_for_broker((*shard)->now(), (*shard)->register_reply(reply),
                                    transaction.transactional_id, producer,
                                    partitions_of(transaction.topics));
    (*shard)->apply_effects();
}

/// Returns the partition count of `__consumer_offsets`, or the configured count if it does not exist yet.
std::int32_t offsets_partitions(const BrokerContext& broker) {
    const metadata::TopicInfo* offsets = broker.image().topic(metadata::consumer_offsets_topic);
    if (offsets) return static_cast<std::int32_t>(offsets->partitions.size());
    const auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    return static_cast<std::int32_t>(metadata::broker_integer(consumer_offsets().partitions_key, layers));
}

} // namespace

base::Result<TransactionShard*> transaction_shard(BrokerContext& broker, const std::string& id) {
    if (id.empty()) return base::Error(ErrorCode::invalid_request);
    const auto shard = broker.coordinators().transactions().shard_of(id);
    if (!shard) return shard.error();
    return static_cast<TransactionShard*>(*shard);
}

base::Result<TransactionShard*>
authorized_transaction_shard(BrokerContext& broker, const node::Request& request, const std::string& id) {
    const ErrorCode authz_error =
        broker.access().authorize_transactional_id(request, wire::AclOperation::write, id);
    if (authz_error != ErrorCode::none) return base::Error(authz_error);
    return transaction_shard(broker, id);
}

void handle_add_partitions_to_txn(BrokerContext& broker, node::Request request) {
    wire::AddPartitionsToTxnRequest body;
    if (!request.read(body)) return;

    if (request.version() < first_inter_broker_version)
        return add_for_client(broker, std::move(request), body);

    const ErrorCode authz_error =
        broker.access().authorize_cluster(request, wire::AclOperation::cluster_action);
    if (authz_error != ErrorCode::none) {
        wire::AddPartitionsToTxnResponse refused;
        refused.error_code = node::to_wire(authz_error);
        return request.reply(refused);
    }

    const auto pending = std::make_shared<PendingBrokerAdd>(PendingBrokerAdd{std::move(request), {}});
    for (const Transaction& transaction : body.transactions) add_or_verify(broker, pending, transaction);
    pending->decided();
}

void handle_add_offsets_to_txn(BrokerContext& broker, node::Request request) {
    constexpr std::int16_t knows_fenced = 2;

    wire::AddOffsetsToTxnRequest body;
    if (!request.read(body)) return;

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    const auto reply = [waiting](const TxnResponse& answer) {
        wire::AddOffsetsToTxnResponse response;
        response.error_code = fenced_error_for(waiting->version(), knows_fenced, answer.code);
        waiting->reply(response);
    };
    const auto refuse = [&](ErrorCode code) { reply(TxnResponse{0, code, {}}); };

    const auto shard = authorized_transaction_shard(broker, *waiting, body.transactional_id);
    if (!shard && shard.error().code == ErrorCode::transactional_id_authorization_failed)
        return refuse(shard.error().code);

    // As in Kafka, authorization errors take precedence over coordinator errors.
    const ErrorCode authz_error =
        broker.access().authorize_group(*waiting, wire::AclOperation::read, body.group_id);
    if (authz_error != ErrorCode::none) return refuse(authz_error);
    if (!shard) return refuse(shard.error().code);

    const std::int32_t partition = base::partition_of_id(body.group_id, offsets_partitions(broker));
    // This lookup creates `__consumer_offsets` if necessary. Some clients do not retry.
    (void)broker.coordinators().groups().coordinator_of(body.group_id);

    (*shard)->core().add((*shard)->now(), (*shard)->register_reply(reply), body.transactional_id,
                         {base::ProducerId(body.producer_id), body.producer_epoch},
                         {{std::string(metadata::consumer_offsets_topic), partition}});
    (*shard)->apply_effects();
}

void handle_end_txn(BrokerContext& broker, node::Request request) {
    constexpr std::int16_t knows_fenced = 2;
    constexpr std::int16_t first_with_epoch_bump = 5;

    wire::EndTxnRequest body;
    if (!request.read(body)) return;

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    const auto reply = [waiting](const TxnResponse& answer) {
        wire::EndTxnResponse response;
        response.error_code = fenced_error_for(waiting->version(), knows_fenced, answer.code);
        response.producer_id = answer.producer.id.value;
        response.producer_epoch = answer.producer.epoch;
        waiting->reply(response);
    };

    const auto shard = authorized_transaction_shard(broker, *waiting, body.transactional_id);
    if (!shard) return reply(TxnResponse{0, shard.error().code, {}});

    const bool bumps = waiting->version() >= first_with_epoch_bump;
    (*shard)->core().end((*shard)->now(), (*shard)->register_reply(reply), body.transactional_id,
                         {base::ProducerId(body.producer_id), body.producer_epoch}, body.committed,
                         bumps ? epoch_bump_txn_version : std::int16_t{0});
    (*shard)->apply_effects();
}

} // namespace broker
