#include "kafka/broker/coordinators/add_partitions_to_txn_manager.h"

#include "kafka/broker/broker_calls.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/transactions.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/wire/messages/transactions.h"

#include <utility>

namespace broker {

using kafka::ErrorCode;

namespace {

constexpr std::int16_t verifying_version = 4;
constexpr auto verification_backoff = std::chrono::milliseconds(20); // add.partitions.to.txn.retry.backoff.ms
constexpr auto verification_timeout = std::chrono::seconds(5);

ErrorCode producer_error(ErrorCode code, std::int16_t produce_version) {
    constexpr std::int16_t knows_abortable = 11;
    switch (code) {
    case ErrorCode::none:
    case ErrorCode::invalid_producer_id_mapping:
    case ErrorCode::invalid_producer_epoch:
    case ErrorCode::invalid_request: // The transactional id is empty, so a retry cannot help.
        return code;
    case ErrorCode::invalid_txn_state:
    case ErrorCode::transaction_abortable:
        return produce_version >= knows_abortable ? ErrorCode::transaction_abortable
                                                  : ErrorCode::invalid_txn_state;
    case ErrorCode::producer_fenced: // PRODUCER_FENCED would be fatal for a producer that can still recover.
        return ErrorCode::invalid_producer_epoch;
    default: // The coordinator was unreachable. Every client retries this error.
        return ErrorCode::not_enough_replicas;
    }
}

ErrorCode first_error_code(const wire::AddPartitionsToTxnResponse& response) {
    if (response.error_code != 0) return static_cast<ErrorCode>(response.error_code);
    for (const auto& transaction : response.results_by_transaction) {
        for (const auto& topic : transaction.topic_results) {
            for (const auto& partition : topic.results_by_partition)
                return static_cast<ErrorCode>(partition.partition_error_code);
        }
    }
    return ErrorCode::network_exception;
}

} // namespace

bool AddPartitionsToTxnManager::is_pending(const Key& partition, transactions::Producer producer) const {
    const auto found = verifications_.find(partition);
    return found != verifications_.end() && found->second.contains(producer_key(producer));
}

void AddPartitionsToTxnManager::on_marker_written(const Key& partition, base::ProducerId producer) {
    const auto found = verifications_.find(partition);
    if (found == verifications_.end()) return;
    for (auto& [producer_key, verification] : found->second)
        if (producer_key.first == producer) verification.outdated = true;
}

void AddPartitionsToTxnManager::verify(const Partition& partition, VerifyRequest claim,
                                       VerifiedCallback on_verified) {
    const Key key = partition.key();
    const bool pending = is_pending(key, claim.producer);
    Verification& verification = verifications_[key][producer_key(claim.producer)];
    verification.waiting.push_back({claim.produce_version, std::move(on_verified)});
    if (pending) return;

    verification.until = broker_.loop().turn_time() + verification_timeout;
    verification.claim = claim;
    send_to_coordinator(key, claim);
}

void AddPartitionsToTxnManager::send_to_coordinator(const Key& partition, const VerifyRequest& claim) {
    const auto done = [&](ErrorCode code) { complete(partition, claim.producer, code); };

    // Without the transaction state topic no transaction exists, and the lookup must not create that topic.
    const metadata::TopicInfo* topic = broker_.image().topic(partition.topic);
    if (!topic || !broker_.image().topic(metadata::transaction_state_topic))
        return done(ErrorCode::invalid_producer_id_mapping);

    const auto coordinator = broker_.coordinators().transactions().coordinator_of(claim.transactional_id);
    if (!coordinator) return done(coordinator.error().code);

    const transactions::TopicPartition name{topic->name, partition.partition};
    if (*coordinator == broker_.config().id)
        verify_locally(partition, claim, name);
    else
        verify_remotely(*coordinator, partition, claim, name);
}

void AddPartitionsToTxnManager::verify_locally(const Key& partition, const VerifyRequest& claim,
                                               const transactions::TopicPartition& name) {
    const auto shard = transaction_shard(broker_, claim.transactional_id);
    if (!shard) return complete(partition, claim.producer, shard.error().code);

    transactions::Coordinator& core = (*shard)->core();
    if (!claim.adds)
        return complete(partition, claim.producer, core.verify(claim.transactional_id, claim.producer, name));

    const auto reply = [this, partition, producer = claim.producer,
                        alive = std::weak_ptr(alive_)](const transactions::CoordinatorResponse& response) {
        if (!alive.expired()) complete(partition, producer, response.code);
    };
    core.add_for_broker((*shard)->now(), (*shard)->register_reply(reply), claim.transactional_id,
                        claim.producer, {name});
    (*shard)->apply_effects();
}

void AddPartitionsToTxnManager::verify_remotely(base::BrokerId coordinator, const Key& partition,
                                                const VerifyRequest& claim,
                                                const transactions::TopicPartition& name) {
    const auto request = std::make_shared<wire::AddPartitionsToTxnRequest>();
    auto& transaction = request->transactions.emplace_back();
    transaction.transactional_id = claim.transactional_id;
    transaction.producer_id = claim.producer.id.value;
    transaction.producer_epoch = claim.producer.epoch;
    transaction.verify_only = !claim.adds;

    auto& topic = transaction.topics.emplace_back();
    topic.name = name.first;
    topic.partitions.push_back(name.second);

    const auto response = std::make_shared<wire::AddPartitionsToTxnResponse>();
    broker_.coordinators().calls().call(
        coordinator, request, response, verifying_version,
        [this, response, partition, producer = claim.producer,
         alive = std::weak_ptr(alive_)](const base::Result<>& called) {
            if (alive.expired()) return;
            complete(partition, producer, called ? first_error_code(*response) : called.error().code);
        });
}

/// Returns false if the deadline has passed.
bool AddPartitionsToTxnManager::schedule_retry(const Key& partition, Verification& verification) {
    const base::Instant next = broker_.loop().turn_time() + verification_backoff;
    if (next > verification.until) return false;
    verification.outdated = false;
    verification.retry_timer = std::make_unique<net::Timer>(broker_.loop());
    verification.retry_timer->set(
        next, [this, partition, claim = verification.claim] { send_to_coordinator(partition, claim); });
    return true;
}

void AddPartitionsToTxnManager::complete(const Key& partition, transactions::Producer producer,
                                         ErrorCode code) {
    const auto found = verifications_.find(partition);
    Verification& pending = found->second.at(producer_key(producer));
    if (pending.outdated) code = ErrorCode::concurrent_transactions;
    if (code == ErrorCode::concurrent_transactions && schedule_retry(partition, pending)) return;

    const Verification verification = std::move(pending);
    found->second.erase(producer_key(producer));
    if (found->second.empty()) verifications_.erase(found);

    for (const Waiting& waiter : verification.waiting)
        waiter.on_verified(producer_error(code, waiter.produce_version));
}

} // namespace broker
