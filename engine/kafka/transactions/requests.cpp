// The request handlers. Each runs only while its transactional id has no other operation in progress.

#include "base/planted.h"
#include "kafka/transactions/coordinator.h"

#include <algorithm>
#include <utility>

namespace transactions {

using kafka::ErrorCode;

void Coordinator::init(const Now& now, Token token, const std::string& id, std::int32_t timeout_ms,
                       Producer expected) {
    if ((expected.id == base::no_producer) != (expected.epoch < 0))
        return respond(token, ErrorCode::invalid_request);
    if (!id.empty() && (timeout_ms <= 0 || timeout_ms > settings_.max_timeout_ms))
        return respond(token, ErrorCode::invalid_transaction_timeout);

    submit(now, id,
           {.kind = Kind::init,
            .token = token,
            .producer = expected,
            .version = 0,
            .timeout_ms = timeout_ms,
            .committed = false,
            .partitions = {}});
}

void Coordinator::add(const Now& now, Token token, const std::string& id, Producer producer,
                      std::vector<TopicPartition> partitions, std::int16_t version) {
    submit(now, id,
           {.kind = Kind::add,
            .token = token,
            .producer = producer,
            .version = version,
            .timeout_ms = 0,
            .committed = false,
            .partitions = std::move(partitions)});
}

void Coordinator::add_for_broker(const Now& now, Token token, const std::string& id, Producer producer,
                                 std::vector<TopicPartition> partitions) {
    const auto found = entries_.find(id);
    if (found != entries_.end() && found->second.is_ending())
        return respond(token, ErrorCode::concurrent_transactions);
    add(now, token, id, producer, std::move(partitions), 2);
}

void Coordinator::end(const Now& now, Token token, const std::string& id, Producer producer, bool committed,
                      std::int16_t version) {
    submit(now, id,
           {.kind = Kind::end,
            .token = token,
            .producer = producer,
            .version = version,
            .timeout_ms = 0,
            .committed = committed,
            .partitions = {}});
}

void Coordinator::handle(const Now& now, EntryIt at, Request request) {
    switch (request.kind) {
    case Kind::init:
        return handle_init(now, at, std::move(request));
    case Kind::add:
        return handle_add(now, at, std::move(request));
    case Kind::end:
        return handle_end(now, at, std::move(request));
    }
}

// ---- InitProducerId

void Coordinator::handle_init(const Now& now, EntryIt at, Request request) {
    Entry& entry = at->second;
    if (entry.now.state != State::ongoing) return bump_epoch(now, at, std::move(request));

    const bool expects = request.producer.id != base::no_producer;
    if (expects &&
        (request.producer.id != entry.now.producer_id || request.producer.epoch != entry.now.producer_epoch))
        return respond(request.token, ErrorCode::producer_fenced);

    request.has_fenced = true;
    entry.waiting.push_front(std::move(request));
    fence(now, at);
}

void Coordinator::fence(const Now& now, EntryIt at) {
    Transaction next = at->second.now;
    // Bump the epoch once, as an abort by the producer would (KAFKA-19367). A producer that merely timed out
    // can then abort or re-initialize with its old epoch. A new producer bumps it again in bump_epoch().
    next.previous_epoch = next.producer_epoch;
    if (next.producer_epoch < INT16_MAX && !RIPARIUM_PLANTED(timeout_fences_nobody)) ++next.producer_epoch;
    next.state = State::prepare_abort;
    write(now, at, std::move(next), std::nullopt);
}

/// A request without an expected epoch comes from a new producer. It clears `previous_epoch`, so that the
/// fenced producer cannot pass as a retry and obtain the new epoch (KIP-360).
void Coordinator::bump_epoch(const Now& now, EntryIt at, Request request) {
    const Transaction& current = at->second.now;
    const bool known = current.producer_epoch >= 0;
    const bool expects = known && request.producer.id != base::no_producer;

    // The producer id was replaced after its epochs ran out, and the response was lost.
    const bool was_replaced = request.producer.id == current.previous_producer_id &&
                              request.producer.epoch >= Transaction::last_epoch;
    if (expects && request.producer.id != current.producer_id && !was_replaced)
        return respond(request.token, ErrorCode::producer_fenced);

    const bool fits = !expects || request.producer.epoch == current.producer_epoch;
    // If fence() aborted with the maximum epoch, that epoch must never reach a client (KAFKA-20090).
    const bool overflowed =
        current.producer_epoch > Transaction::last_epoch && request.producer.epoch == current.previous_epoch;

    Transaction next = current;
    if (!known || (current.epoch_exhausted() && fits) || overflowed) {
        const auto fresh = take_producer_id(at, request);
        if (!fresh) return;

        next.producer_id = *fresh;
        next.producer_epoch = 0;
        next.previous_epoch = expects ? request.producer.epoch : std::int16_t{-1};
    } else if (fits) {
        next.previous_epoch = expects ? current.producer_epoch : std::int16_t{-1};
        ++next.producer_epoch;
    } else if (request.producer.epoch != current.previous_epoch) {
        return respond(request.token, ErrorCode::producer_fenced);
    } // Otherwise this is a retry, which gets the same id and epoch again.

    next.timeout_ms = request.timeout_ms;
    next.state = State::empty;
    next.started = base::no_timestamp;

    const CoordinatorResponse then{request.token, ErrorCode::none, {next.producer_id, next.producer_epoch}};
    write(now, at, std::move(next), then);
}

// ---- AddPartitionsToTxn, AddOffsetsToTxn

void Coordinator::handle_add(const Now& now, EntryIt at, Request request) {
    const Transaction& current = at->second.now;
    if (current.producer_id != request.producer.id)
        return respond(request.token, ErrorCode::invalid_producer_id_mapping);
    if (current.producer_epoch != request.producer.epoch)
        return respond(request.token, ErrorCode::producer_fenced);

    const bool open = current.state == State::ongoing;
    const auto is_in = [&](const TopicPartition& candidate) {
        return current.partitions.contains(candidate);
    };
    if (open && std::ranges::all_of(request.partitions, is_in))
        return respond(request.token, ErrorCode::none);

    Transaction next = current;
    next.state = State::ongoing;
    next.client_version = request.version;
    if (!open) next.started = now.wall;
    next.partitions.insert(request.partitions.begin(), request.partitions.end());
    write(now, at, std::move(next), CoordinatorResponse{request.token, ErrorCode::none, {}});
}

ErrorCode Coordinator::verify(const std::string& id, Producer producer,
                              const TopicPartition& partition) const {
    const auto found = entries_.find(id);
    if (found == entries_.end()) return ErrorCode::invalid_producer_id_mapping;

    const Entry& entry = found->second;
    if (entry.now.producer_id != producer.id) return ErrorCode::invalid_producer_id_mapping;
    if (entry.now.producer_epoch != producer.epoch) return ErrorCode::producer_fenced;
    if (entry.is_ending()) return ErrorCode::concurrent_transactions;

    const bool is_in = entry.now.state == State::ongoing && entry.now.partitions.contains(partition);
    return is_in ? ErrorCode::none : ErrorCode::invalid_txn_state;
}

// ---- EndTxn

void Coordinator::handle_end(const Now& now, EntryIt at, Request request) {
    if (request.version >= 2) return handle_end_v2(now, at, std::move(request));

    const Transaction& current = at->second.now;
    if (current.producer_id != request.producer.id)
        return respond(request.token, ErrorCode::invalid_producer_id_mapping);
    if (current.producer_epoch != request.producer.epoch)
        return respond(request.token, ErrorCode::producer_fenced);

    if (current.state == State::ongoing) return prepare_end(now, at, std::move(request));
    const State requested = request.committed ? State::complete_commit : State::complete_abort;
    respond(request.token, current.state == requested ? ErrorCode::none : ErrorCode::invalid_txn_state);
}

/// EndTxn with transaction version 2. The epoch distinguishes a retry from the next transaction (KIP-890).
void Coordinator::handle_end_v2(const Now& now, EntryIt at, Request request) {
    const Transaction& current = at->second.now;
    const Producer& by = request.producer;

    const bool after_rotation = current.previous_producer_id == by.id &&
                                by.epoch == Transaction::last_epoch && current.producer_epoch == 0 &&
                                current.producer_id != by.id;
    if (current.producer_id != by.id && !after_rotation)
        return respond(request.token, ErrorCode::invalid_producer_id_mapping);

    const bool ended = current.state == State::complete_commit || current.state == State::complete_abort;
    const bool is_retry = ended && (after_rotation || current.producer_epoch == by.epoch + 1);
    if (!is_retry && current.producer_epoch != by.epoch)
        return respond(request.token, ErrorCode::producer_fenced);

    if (current.state == State::ongoing) return prepare_end(now, at, std::move(request));

    // The coordinator may have aborted it. Kafka Streams recovers only from this error (KAFKA-20785).
    if (is_retry && request.committed && !current.committed())
        return respond(request.token, ErrorCode::producer_fenced);
    // fence() used up the epochs, so the producer continues with a new id (KAFKA-20090).
    if (is_retry && !request.committed && current.producer_epoch > Transaction::last_epoch)
        return prepare_end(now, at, std::move(request));
    if (is_retry && request.committed == current.committed())
        return respond(request.token, ErrorCode::none, {current.producer_id, current.producer_epoch});

    // An empty transaction cannot be committed. It can be aborted, which bumps the epoch.
    if (is_retry || request.committed) return respond(request.token, ErrorCode::invalid_txn_state);
    prepare_end(now, at, std::move(request));
}

void Coordinator::prepare_end(const Now& now, EntryIt at, Request request) {
    Transaction next = at->second.now;
    CoordinatorResponse then{request.token, ErrorCode::none, {}};

    if (request.version >= 2) {
        // The markers carry the bumped epoch, so the partitions reject late writes of this transaction
        // (KIP-890). They must also carry the old producer id, so a new id takes effect only in complete().
        if (next.epoch_exhausted()) {
            const auto fresh = take_producer_id(at, request);
            if (!fresh) return;
            next.next_producer_id = *fresh;
        }

        next.previous_epoch = next.producer_epoch;
        if (next.producer_epoch < INT16_MAX) ++next.producer_epoch;

        then.producer = {next.producer_id, next.producer_epoch};
        if (next.next_producer_id != base::no_producer) then.producer = {next.next_producer_id, 0};
        if (next.state != State::ongoing) next.started = now.wall;
    }

    next.client_version = request.version; // It may differ from the version that added partitions.
    next.state = request.committed ? State::prepare_commit : State::prepare_abort;
    write(now, at, std::move(next), then);
}

} // namespace transactions
