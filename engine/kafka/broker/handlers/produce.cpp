#include "kafka/broker/handlers/produce.h"

#include "kafka/broker/background_work.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/internal_topics.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/log/volume_watch.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/quotas/capacity.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/replication/leader_hint.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/capture/activity_trace.h"
#include "kafka/metadata/client_quotas.h"
#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/node/codes.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace broker {

using kafka::ErrorCode;

namespace {

constexpr std::int16_t produce_with_leader_hint = 10;     // KIP-951
constexpr std::int16_t first_txn_v2_produce_version = 12; // Adds partitions to transactions (KIP-890).
constexpr std::int16_t produce_with_topic_ids = 13;
/// Limits how long writing thousands of partitions can delay heartbeats and votes on the same loop.
constexpr auto max_write_slice = std::chrono::milliseconds(20);

/// Batches above this size are rebuilt on the worker thread, because compression is slow.
constexpr std::size_t max_inline_rebuild_bytes = 128 << 10;
constexpr std::size_t max_recompressed_request_bytes = 100 << 20;
constexpr std::size_t max_record_errors_per_request = 10'000;

/// The first call starts the time slice.
bool time_slice_expired(std::optional<base::Instant>& end) {
    const base::Instant now = std::chrono::steady_clock::now();
    if (!end) end = now + time_slice;
    return now > *end;
}

bool acks_are_valid(std::int16_t acks) {
    return acks >= -1 && acks <= 1;
}

/// Returns the bytes of a records field as one buffer. In a request they are always contiguous.
base::Buffer batch_of(const wire::Records& records) {
    return records.parts.empty() ? base::Buffer() : records.parts[0];
}

bool is_transactional(const wire::ProduceRequest::PartitionProduceData& data) {
    const auto header = records::parse_header(batch_of(data.records).bytes());
    return header && header->transactional();
}

bool has_transactional_records(const wire::ProduceRequest& request) {
    return std::ranges::any_of(request.topic_data, [](const auto& topic) {
        return std::ranges::any_of(topic.partition_data, is_transactional);
    });
}

void record_codec(const node::Request& request, const base::Buffer& batch) {
    Clients::Client* client = Clients::find_client(request.connection());
    const auto header = records::parse_header(batch.bytes());
    if (client && header)
        client->reading.codecs |= static_cast<std::uint8_t>(1U << std::to_underlying(header->codec()));
}

/// `topic` is a topic of a response, which has either a name or an ID.
void record_produce_flow(BrokerContext& broker, const node::Request& request, const auto& topic,
                         const auto& partition, std::int64_t records, std::int64_t bytes) {
    const auto* known =
        topic.name.empty() ? broker.image().topic(topic.topic_id) : broker.image().topic(topic.name);
    broker.accounting().clients().record_produced(request.connection(), known, partition.index, records,
                                                  bytes, partition.error_code);
}

} // namespace

ProduceHandler::ProduceHandler(BrokerContext& broker)
    : broker_(broker), timer_(broker.loop()), alive_(std::make_shared<ProduceHandler*>(this)) {}

ProduceHandler::~ProduceHandler() {
    *alive_ = nullptr;
}

void ProduceHandler::handle(node::Request request) {
    wire::ProduceRequest body;
    if (!request.read(body)) return;
    if (auto* client = Clients::find_client(request.connection()); client && body.acks != -1)
        client->reading.weak_acks = body.acks;

    auto pending = std::make_shared<Pending>(Pending{std::move(request), {}, body.acks});
    for (const auto& topic : body.topic_data) {
        auto& topic_response = pending->response.responses.emplace_back();
        topic_response.name = topic.name;
        topic_response.topic_id = topic.topic_id;
        topic_response.partition_responses.resize(topic.partition_data.size());
    }

    const ErrorCode transaction = authorize_transaction(pending->request, body);

    // The extra count keeps an immediate result from finishing the request before all partitions are
    // processed.
    pending->pending_count = 1;
    const std::uint64_t connection = pending->request.connection().id();
    Job job{std::move(pending), std::move(body), transaction};
    if ((!paused_jobs_.empty() && paused_jobs_.contains(connection)) || !run(job))
        paused_jobs_[connection].push_back(std::move(job));
}

bool ProduceHandler::run(Job& job) {
    Pending& pending = *job.pending;
    std::optional<base::Instant> slice_end; // Set lazily, so one batch needs no clock read.
    bool first = true;

    for (; job.topic < job.body.topic_data.size(); ++job.topic, job.partition = 0) {
        const auto& topic = job.body.topic_data[job.topic];

        // A resumed job is authorized again, because the name may now belong to a service's topic.
        const ErrorCode authz_error = job.transaction_error == ErrorCode::none
                                          ? authorize_write(pending.request, topic)
                                          : job.transaction_error;
        if (authz_error != ErrorCode::none) {
            refuse_rest_of_topic(job, authz_error);
            continue;
        }

        for (; job.partition < topic.partition_data.size(); ++job.partition) {
            if (!std::exchange(first, false) && time_slice_expired(slice_end)) {
                broker_.background().yield([this, id = pending.request.connection().id()] { resume(id); });
                return false;
            }
            if (!produce_partition(job)) return false;
            job.validated.reset();
        }
    }

    charge_quota(pending); // Charge now: the connection's later requests are read before this completes.
    if (--pending.pending_count == 0) finish(pending);
    return true;
}

void ProduceHandler::resume(std::uint64_t connection) {
    std::deque<Job>& jobs = paused_jobs_.at(connection);
    std::optional<base::Instant> slice_end;

    while (!jobs.empty()) {
        if (time_slice_expired(slice_end))
            return broker_.background().yield([this, connection] { resume(connection); });
        if (!run(jobs.front())) return;
        jobs.pop_front();
    }

    paused_jobs_.erase(connection);
}

std::optional<records::Validated> ProduceHandler::validate(Job& job, const Partition& partition,
                                                           const base::Buffer& batch) {
    if (job.validated) return std::move(*job.validated);

    const std::int16_t version = job.pending->request.version();
    if (batch.size() <= max_inline_batch_bytes) {
        records::ProduceRules rules = partition.rules(version);
        rules.decompressed_limit = max_inline_batch_bytes;
        rules.rebuild_limit = max_inline_rebuild_bytes;

        records::Validated validated = records::validate_produced(batch, rules);
        const auto* refusal = std::get_if<records::Refusal>(&validated);
        if (!refusal || !refusal->over_limit) return validated;
    }

    job.validated = std::make_shared<records::Validated>();
    broker_.background().run(
        [result = job.validated, batch, rules = partition.rules(version)] {
            *result = records::validate_produced(batch, rules);
        },
        [this, id = job.pending->request.connection().id()] { resume(id); });
    return std::nullopt;
}

void ProduceHandler::limit_memory(Job& job, records::Validated& validated) {
    if (auto* refusal = std::get_if<records::Refusal>(&validated)) {
        job.record_errors += refusal->record_errors.size();
        if (job.record_errors > max_record_errors_per_request)
            refusal->record_errors = decltype(refusal->record_errors)();
        return;
    }

    job.valid_bytes += std::get<records::ValidBatch>(validated).batch.size();
    if (job.valid_bytes <= std::max(max_recompressed_request_bytes, job.pending->request.frame().size()))
        return;
    validated = records::Refusal{ErrorCode::message_too_large,
                                 fmt::format("the batches of the request exceed {} bytes after recompression",
                                             max_recompressed_request_bytes)};
}

ErrorCode ProduceHandler::authorize_transaction(const node::Request& request,
                                                const wire::ProduceRequest& body) {
    if (body.transactional_id && broker_.access().allows_everything(request)) return ErrorCode::none;
    if (!has_transactional_records(body)) return ErrorCode::none;
    // Transactional batches require a transactional id.
    if (!body.transactional_id) return ErrorCode::transactional_id_authorization_failed;
    return broker_.access().authorize_transactional_id(request, wire::AclOperation::write,
                                                       *body.transactional_id);
}

ErrorCode ProduceHandler::authorize_write(const node::Request& request,
                                          const wire::ProduceRequest::TopicProduceData& topic) {
    const bool by_id = request.version() >= produce_with_topic_ids;
    const metadata::TopicInfo* known = by_id ? broker_.image().topic(topic.topic_id) : nullptr;
    if (by_id && !known) return ErrorCode::none;
    const std::string& name = known ? known->name : topic.name;
    return broker_.access().authorize_topic(request, wire::AclOperation::write, name);
}

void ProduceHandler::refuse_rest_of_topic(Job& job, ErrorCode code) {
    job.validated.reset();

    const auto& partitions = job.body.topic_data[job.topic].partition_data;
    for (std::size_t p = job.partition; p < partitions.size(); ++p) {
        auto& answer = job.pending->response.responses[job.topic].partition_responses[p];
        answer.index = partitions[p].index;
        answer.base_offset = -1;
        answer.error_code = node::to_wire(code);
    }
}

bool ProduceHandler::produce_partition(Job& job) {
    Pending& pending = *job.pending;
    const wire::ProduceRequest& request = job.body;
    const std::size_t t = job.topic, p = job.partition;
    const auto& topic = request.topic_data[t];
    const auto& data = topic.partition_data[p];

    auto& answer = pending.response.responses[t].partition_responses[p];
    answer.index = data.index;
    answer.base_offset = -1;

    const auto refuse = [&](ErrorCode code, std::string message) {
        answer.error_code = node::to_wire(code);
        if (!message.empty()) answer.error_message = std::move(message);
        return true;
    };

    if (!acks_are_valid(request.acks)) return refuse(ErrorCode::invalid_required_acks, {});

    const std::int16_t version = pending.request.version();
    const bool by_id = version >= produce_with_topic_ids;
    const auto found = by_id ? broker_.replicas().leader_of(topic.topic_id, data.index)
                             : broker_.replicas().leader_of(topic.name, data.index);
    if (!found) {
        refuse(found.error().code, {});
        if (version >= produce_with_leader_hint && found.error().code == ErrorCode::not_leader_or_follower) {
            add_leader_hint(broker_, pending.request.connection(),
                            by_id ? topic.topic_id : broker_.topic_id(topic.name), data.index,
                            answer.current_leader, pending.response.node_endpoints);
        }
        return true;
    }

    Partition& partition = **found;
    if (const ErrorCode code = pending.request.injected_error(partition.name().topic);
        code != ErrorCode::none)
        return refuse(code, "Injected by a Riparium fault rule.");
    if (is_internal_topic(partition.name().topic) && pending.request.header().client_id != admin_client_id)
        return refuse(ErrorCode::invalid_topic_exception, {});
    if (const auto space = check_volumes(*broker_.config().volumes, partition); !space)
        return refuse(space.error().code, space.error().detail);
    if (const auto allowed = metadata::protect_remote_log_metadata(partition.name().topic, "produce to");
        !allowed && pending.request.connection().az() == net::outside)
        return refuse(allowed.error().code, allowed.error().detail);

    const auto deadline =
        broker_.loop().turn_time() + std::chrono::milliseconds(std::max(0, request.timeout_ms));
    const ProduceOptions options{request.acks, version, 0, deadline};
    const base::Buffer batch = batch_of(data.records);

    record_codec(pending.request, batch);
    auto validated = validate(job, partition, batch);
    if (!validated) return false;
    limit_memory(job, *validated);

    if (request.transactional_id && is_transactional(data)) {
        append_verified(partition, {job.pending, t, p}, batch, std::move(*validated),
                        *request.transactional_id, options);
    } else {
        append_produced(partition, {job.pending, t, p}, batch.size(), std::move(*validated), options);
    }
    return true;
}

void ProduceHandler::append_verified(Partition& partition, const Slot& at, const base::Buffer& batch,
                                     records::Validated validated, const std::string& transactional_id,
                                     const ProduceOptions& options) {
    const auto header = records::parse_header(batch.bytes());
    const transactions::Producer producer{base::ProducerId(header->producer_id), header->producer_epoch};

    // A new producer starts at sequence 0, which looks like a retry within an inherited transaction. Only
    // verify that transaction with the coordinator, because adding the partition would reopen it.
    const bool inherited =
        header->base_sequence == 0 && partition.inherited_transaction(producer.id, producer.epoch);
    const bool adds = options.version >= first_txn_v2_produce_version && !inherited;
    AddPartitionsToTxnManager& txn_verifier = broker_.coordinators().txn_verifier();
    const bool may_be_late =
        inherited || ((adds || txn_verifier.verifies()) && partition.begins_transaction(*header));
    if (!may_be_late && !txn_verifier.is_pending(partition.key(), producer))
        return append_produced(partition, at, batch.size(), std::move(validated), options);

    ++at.pending->pending_count;
    auto on_verified = [this, at, size = batch.size(), validated = std::move(validated), options,
                        key = partition.key()](ErrorCode code) mutable {
        Partition* here = broker_.replicas().partition(key.topic, key.partition);
        if (code == ErrorCode::none && !(here && here->leads())) code = ErrorCode::not_leader_or_follower;
        if (code == ErrorCode::none) {
            append_produced(*here, at, size, std::move(validated), options);
        } else {
            at.pending->response.responses[at.topic].partition_responses[at.partition].error_code =
                node::to_wire(code);
        }
        if (--at.pending->pending_count == 0) finish(*at.pending);
    };

    txn_verifier.verify(partition, {transactional_id, producer, options.version, adds},
                        std::move(on_verified));
}

void ProduceHandler::append_produced(Partition& partition, const Slot& at, std::size_t size,
                                     records::Validated validated, ProduceOptions options) {
    options.waiter = next_waiter_++;
    Produced produced = partition.append_validated(std::move(validated), options);

    auto& answer = at.pending->response.responses[at.topic].partition_responses[at.partition];
    answer.log_start_offset = produced.log_start_offset;

    if (produced.code != ErrorCode::none) {
        broker_.accounting().meter().count(metrics::Counter::bytes_rejected, static_cast<std::int64_t>(size));
        answer.error_code = node::to_wire(produced.code);
        if (!produced.message.empty()) answer.error_message = std::move(produced.message);

        for (auto& error : produced.record_errors) {
            auto& record_error = answer.record_errors.emplace_back();
            record_error.batch_index = error.index;
            record_error.batch_index_error_message = std::move(error.message);
        }
        return;
    }

    const bool is_duplicate = produced.bytes == 0;
    if (auto* client = Clients::find_client(at.pending->request.connection()); client && is_duplicate)
        ++client->reading.retriable_batches;

    at.pending->bytes += produced.bytes;
    at.pending->partition_throttle =
        std::max(at.pending->partition_throttle,
                 broker_.accounting().capacity().use(node::Rate::partition_in, partition.key(),
                                                     produced.bytes, broker_.loop().turn_time()));
    if (options.acks != -1) { // A duplicate has the offset of its original, which may be far behind.
        partition.weak_acks_end =
            std::max(partition.weak_acks_end, base::Offset(produced.base_offset + produced.records));
    }

    answer.base_offset = produced.base_offset;
    answer.log_append_time_ms = produced.log_append_time;
    if (!produced.waits) return;

    ++at.pending->pending_count;
    waiting_.emplace(options.waiter,
                     Slot{at.pending, at.topic, at.partition, produced.bytes, produced.records});
    stage(partition);
}

void ProduceHandler::append(Partition& partition, base::Buffer batch, OnStored done) {
    const replica::WaiterId waiter = next_waiter_++;
    internal_appends_.emplace(waiter, std::move(done));
    constexpr std::int16_t all = -1;
    const Produced produced =
        partition.append(batch, {all, produce_with_topic_ids, waiter, base::Instant::max(), true});
    if (produced.waits) return stage(partition);
    respond({{waiter, produced.code}});
}

void ProduceHandler::append_marker(Partition& partition, const TransactionEnd& end, OnStored done) {
    const replica::WaiterId waiter = next_waiter_++;
    internal_appends_.emplace(waiter, std::move(done));

    broker_.coordinators().txn_verifier().on_marker_written(partition.key(), end.producer);
    if (end.marker.committed && partition.has_hanging_transaction(end.producer, end.transaction_epoch()))
        broker_.coordinators().transaction_ended(partition.key(), end.producer, false);

    constexpr std::int16_t all = -1;
    const Produced produced = partition.append_marker(end, {all, 0, waiter, base::Instant::max()});
    if (produced.waits) return stage(partition);
    respond({{waiter, produced.code}});
}

void ProduceHandler::stage(Partition& partition) {
    if (std::ranges::find(staged_, &partition) != staged_.end()) return;
    if (staged_.empty()) {
        broker_.loop().at_turn_end(net::TurnEnd::write, [alive = alive_] {
            if (*alive) (*alive)->write_staged();
        });
    }
    staged_.push_back(&partition);
}

void ProduceHandler::write_staged() {
    const auto staged = std::exchange(staged_, {});

    const base::Instant end = std::chrono::steady_clock::now() + max_write_slice;
    auto next = staged.begin();
    while (next != staged.end()) {
        Partition& partition = **next++;
        if (!partition.awaits_folder()) flush(partition);
        if (std::chrono::steady_clock::now() > end) break;
    }

    arm_timer();
    if (next == staged.end()) return;

    staged_.insert(staged_.begin(), next, staged.end());
    broker_.loop().post([alive = alive_] {
        if (*alive) (*alive)->write_staged();
    });
}

void ProduceHandler::flush(Partition& partition) {
    const base::Offset before = partition.log_end();
    const Partition::Effects effects = partition.write_staged();
    broker_.replicas().on_appended(partition);

    if (partition.next_produce_deadline() != base::Instant::max() &&
        std::ranges::find(awaiting_acks_, &partition) == awaiting_acks_.end())
        awaiting_acks_.push_back(&partition);

    // One byte is enough to wake followers, which then read everything written in this turn.
    if (partition.log_end() > before) broker_.fetch().on_appended(partition.key(), 1);
    broker_.replicas().apply_effects(partition, effects);
}

void ProduceHandler::forget(Partition& partition) {
    std::erase(staged_, &partition);
    std::erase(awaiting_acks_, &partition);
}

// Fetches complete in the write phase and produces in the later publish phase, so consumers receive committed
// data before the producer receives its acknowledgement.
void ProduceHandler::respond(const std::vector<replica::CompletedProduce>& completed) {
    if (completed.empty()) return;
    if (completed_.empty()) {
        broker_.loop().at_turn_end(net::TurnEnd::publish, [alive = alive_] {
            if (*alive) (*alive)->send_queued_results();
        });
    }
    completed_.insert(completed_.end(), completed.begin(), completed.end());
}

void ProduceHandler::send_queued_results() {
    for (const replica::CompletedProduce& result : std::exchange(completed_, {})) {
        if (const auto own = internal_appends_.extract(result.id); !own.empty()) {
            own.mapped()(result.code);
            continue;
        }

        const auto node = waiting_.extract(result.id);
        if (node.empty()) continue;

        const Slot& slot = node.mapped();
        auto& response = slot.pending->response.responses[slot.topic].partition_responses[slot.partition];
        if (result.code != ErrorCode::none) {
            response.error_code = node::to_wire(result.code);
            response.base_offset = -1;
        } else {
            broker_.accounting().record_produced(slot.pending->request, slot.bytes, slot.records);
            record_produce_flow(broker_, slot.pending->request, slot.pending->response.responses[slot.topic],
                                response, slot.records, slot.bytes);
        }

        if (--slot.pending->pending_count == 0) finish(*slot.pending);
    }
}

void ProduceHandler::charge_quota(Pending& pending) {
    if (pending.bytes == 0) return;
    pending.response.throttle_time_ms = broker_.accounting().charge_quota(
        pending.request.connection(), pending.request.header().client_id, metadata::producer_byte_rate,
        static_cast<double>(std::exchange(pending.bytes, 0)), pending.partition_throttle);
}

void ProduceHandler::finish(Pending& pending) {
    charge_quota(pending); // Charge the batches that waited for transaction verification.

    for (const auto& topic : pending.response.responses) {
        for (const auto& partition : topic.partition_responses) {
            broker_.accounting().meter().count(metrics::Counter::produced_batches);
            broker_.accounting().meter().count(metrics::Counter::failed_batches, partition.error_code != 0);
            if (partition.error_code != 0)
                record_produce_flow(broker_, pending.request, topic, partition, 0, 0);
        }
    }

    if (pending.acks != 0) {
        pending.request.reply(pending.response);
        return;
    }

    if (auto* activity = pending.request.activity()) activity->on_response(pending.response);

    // acks=0 has no response, so closing the connection is the only way to signal an error.
    for (const auto& topic : pending.response.responses) {
        for (const auto& partition : topic.partition_responses) {
            if (partition.error_code != 0) {
                pending.request.close_connection("a produce with acks=0 failed");
                return;
            }
        }
    }

    pending.request.finish_without_response();
}

void ProduceHandler::arm_timer() {
    base::Instant next = base::Instant::max();
    std::erase_if(awaiting_acks_, [&](const Partition* partition) {
        const base::Instant deadline = partition->next_produce_deadline();
        next = std::min(next, deadline);
        return deadline == base::Instant::max();
    });

    // A timer that fires early is simply set again, which is cheaper than moving it on every produce.
    if (next == base::Instant::max() || (timer_.armed() && timer_at_ <= next)) return;

    timer_at_ = next;
    timer_.set(next, [this] {
        const auto due = awaiting_acks_;
        for (Partition* partition : due) {
            broker_.replicas().apply_effects(*partition,
                                             partition->expire_produces(broker_.loop().turn_time()));
        }
        arm_timer();
    });
}

} // namespace broker
