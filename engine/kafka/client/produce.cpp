// ClusterClient's producer: partitions, batches and sends records.

#include "kafka/wire/messages/produce.h"
#include "base/hash.h"
#include "kafka/client/routing.h"
#include "kafka/client/sequenced_produce.h"
#include "kafka/records/builder.h"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <iterator>

namespace client {
namespace {

// Version 13 uses topic ids, and the cached id may belong to a deleted topic of the same name.
constexpr std::int16_t max_produce_by_name_version = 12;
constexpr std::int32_t produce_timeout_ms = 30'000;
// Well below what topics allow by default (max.message.bytes).
constexpr std::size_t max_batch_bytes = 512 << 10;

std::optional<base::Bytes> bytes_of(const std::optional<std::vector<base::Byte>>& bytes) {
    if (!bytes) return {};
    return base::Bytes(*bytes);
}

/// The records of one batch.
struct PendingBatch {
    std::int32_t partition = 0;
    std::vector<const ProducerRecord*> records;
    std::size_t size = 0; ///< Estimated bytes.
};

base::Buffer batch_of(const std::vector<const ProducerRecord*>& records, std::int64_t now,
                      std::int64_t producer_id = -1, std::int32_t sequence = -1) {
    records::BatchOptions options;
    if (producer_id >= 0) {
        options.producer_id = producer_id;
        options.producer_epoch = 0;
        options.base_sequence = sequence;
    }
    options.codec = records.front()->codec;
    records::BatchBuilder builder(options);
    for (const ProducerRecord* record : records) {
        std::vector<records::HeaderView> headers;
        for (const RecordHeader& header : record->headers) {
            records::HeaderView view;
            view.key = header.key;
            view.value = bytes_of(header.value);
            headers.push_back(view);
        }
        builder.add(record->timestamp_ms.value_or(now), bytes_of(record->key), bytes_of(record->value),
                    headers);
    }
    return std::move(builder).build();
}

wire::ProduceRequest request_of(const ProducerRecord& record, std::int32_t partition,
                                const base::Buffer& batch) {
    wire::ProduceRequest::PartitionProduceData data;
    data.index = partition;
    data.records = wire::Records::of(batch);
    wire::ProduceRequest::TopicProduceData topic;
    topic.name = record.topic;
    topic.partition_data.push_back(std::move(data));
    wire::ProduceRequest request;
    request.acks = record.acks;
    request.timeout_ms = produce_timeout_ms;
    request.topic_data.push_back(std::move(topic));
    return request;
}

/// Partitions by key hash. Records without a key go round robin over the partitions that have a leader.
std::int32_t choose_partition(const ProducerRecord& record, const Topic& topic, std::uint32_t& next) {
    if (record.partition) return *record.partition;
    const auto count = static_cast<std::int32_t>(topic.partitions.size());
    if (record.key) return base::partition_of_key(*record.key, count);
    for (std::size_t tried = 0; tried < topic.partitions.size(); ++tried) {
        const Partition& partition = topic.partitions[next++ % topic.partitions.size()];
        if (partition.leader >= 0) return partition.index;
    }
    return topic.partitions[next++ % topic.partitions.size()].index;
}

base::Error produce_error(const wire::ProduceResponse::PartitionProduceResponse& response) {
    base::Error error = broker_error(response.error_code, response.error_message);
    for (const auto& record : response.record_errors)
        if (const auto& why = record.batch_index_error_message;
            why && error.detail.find(*why) == std::string::npos)
            error.detail += ": " + *why;
    return error;
}

struct ProduceAttempt {
    Produced produced;
    base::Error error{kafka::ErrorCode::none, {}};
    bool may_be_written = false; // The attempt failed, but the batch may have been appended.

    ProduceAttempt() = default;
};

/// Makes one produce attempt.
Awaitable<ProduceAttempt> try_produce(Connection& connection, const wire::ProduceRequest& request) {
    ProduceAttempt sent;
    const auto agreed = connection.version_for(wire::ProduceRequest::api);
    if (!agreed) {
        sent.error = agreed.error();
        co_return sent;
    }
    const std::int16_t version = std::min(*agreed, max_produce_by_name_version);
    if (request.acks == 0) {
        const auto done = connection.send(request, version);
        if (!done) sent.error = done.error();
        co_return sent;
    }
    wire::ProduceResponse response;
    const auto begun = std::chrono::steady_clock::now();
    const auto done = co_await connection.call(request, response, version);
    sent.produced.latency = std::chrono::steady_clock::now() - begun;
    if (!done) {
        sent.error = done.error();
        sent.may_be_written = true;
        co_return sent;
    }
    if (response.responses.size() != 1 || response.responses[0].partition_responses.size() != 1) {
        sent.error = missing_in_response("the record's partition");
        sent.may_be_written = true;
        co_return sent;
    }
    const auto& answer = response.responses[0].partition_responses[0];
    sent.produced.offset = answer.base_offset;
    sent.produced.log_append_time = answer.log_append_time_ms;
    if (answer.error_code != 0) sent.error = produce_error(answer);
    // With these two errors, the leader has appended the batch but it is not fully replicated.
    sent.may_be_written = sent.error.code == kafka::ErrorCode::request_timed_out ||
                          sent.error.code == kafka::ErrorCode::not_enough_replicas_after_append;
    co_return sent;
}

/// Produces a batch, retrying only while it is certain that nothing was written.
Awaitable<base::Result<Produced>> write_batch(std::shared_ptr<ClusterClient::State> state,
                                              const wire::ProduceRequest& request,
                                              bool* may_be_written = nullptr) {
    const std::string topic = request.topic_data[0].name;
    const std::int32_t partition = request.topic_data[0].partition_data[0].index;
    Retry retry = state->retry();
    for (;;) {
        base::Error error;
        bool final_error = false;
        const auto leader = co_await state->leader_for_records(topic, partition);
        if (leader) {
            auto sent = co_await try_produce(*leader->connection, request);
            sent.produced.partition = partition;
            if (sent.error.code == kafka::ErrorCode::none) co_return sent.produced;
            error = sent.error;
            final_error = sent.may_be_written;
            if (final_error && may_be_written)
                *may_be_written = true;
            else if (final_error)
                error.detail += " (the record may have been written)";
            state->invalidate_topic(topic);
        } else {
            error = leader.error();
        }
        if (final_error || state->closed || !retry.allows(error)) co_return error;
        co_await retry.pause();
    }
}

bool is_partitioned_by_key(const ProducerRecord& record) {
    return record.key && !record.partition;
}

/// With `by_key`, the cache is refreshed: after another client has added partitions or recreated the topic, a
/// stale count would send keys to the wrong partitions without an error.
Awaitable<base::Result<Topic>> resolve_produce_topic(std::shared_ptr<ClusterClient::State> state,
                                                     std::string name, bool by_key) {
    if (by_key || !state->topics.contains(name)) { // Let the broker auto-create the topic.
        const std::vector<std::string> requested(1, name);
        const auto refreshed = co_await state->refresh_metadata(requested, true);
        if (refreshed && !refreshed->topics.empty() && refreshed->topics[0].partitions.empty())
            state->invalidate_topic(name);
    }
    auto topic = co_await state->topic(name);
    if (topic && topic->partitions.empty())
        co_return base::Error(kafka::ErrorCode::leader_not_available,
                              fmt::format("topic {} has no partitions yet", name));
    co_return std::move(topic);
}

std::size_t size_of(const ProducerRecord& record) {
    std::size_t size = 32;
    if (record.key) size += record.key->size();
    if (record.value) size += record.value->size();
    for (const RecordHeader& header : record.headers)
        size += header.key.size() + (header.value ? header.value->size() : 0);
    return size;
}

/// Groups records into batches. Records without a key share a partition, as with the sticky partitioner.
std::deque<PendingBatch> batches_of(const std::vector<ProducerRecord>& records, const Topic& topic,
                                    std::uint32_t& next) {
    std::deque<PendingBatch> batches;
    std::map<std::int32_t, std::size_t> open; // The index of each partition's open batch.
    std::optional<std::int32_t> without_key;
    for (const ProducerRecord& record : records) {
        const bool anywhere = !record.key && !record.partition;
        if (anywhere && !without_key) without_key = choose_partition(record, topic, next);
        const std::int32_t partition = anywhere ? *without_key : choose_partition(record, topic, next);
        const auto found = open.find(partition);
        const std::size_t size = size_of(record);
        if (found == open.end() || batches[found->second].size + size > max_batch_bytes) {
            open[partition] = batches.size();
            batches.emplace_back().partition = partition;
        }
        PendingBatch& batch = batches[open[partition]];
        batch.records.push_back(&record);
        batch.size += size;
    }
    return batches;
}

/// Splits a batch in two and queues the halves at the front, which preserves the order.
void split_batch(const PendingBatch& batch, std::deque<PendingBatch>& waiting) {
    const auto middle = batch.records.begin() + static_cast<std::ptrdiff_t>(batch.records.size() / 2);
    PendingBatch first = batch, second = batch;
    first.records.assign(batch.records.begin(), middle);
    second.records.assign(middle, batch.records.end());
    waiting.push_front(std::move(second));
    waiting.push_front(std::move(first));
}

} // namespace

Awaitable<base::Result<Produced>> ClusterClient::produce_one(ProducerRecord record, bool* may_be_written) {
    const auto state = state_;
    const auto topic = co_await resolve_produce_topic(state, record.topic, is_partitioned_by_key(record));
    if (!topic) co_return topic.error();
    const std::int32_t partition = choose_partition(record, *topic, state->next_partition);
    const std::vector<const ProducerRecord*> alone(1, &record);
    const base::Buffer batch = batch_of(alone, state->clock.wall_ms());
    const wire::ProduceRequest request = request_of(record, partition, batch);
    co_return co_await write_batch(state, request, may_be_written);
}

Awaitable<ProduceAllResult> ClusterClient::produce_all(std::vector<ProducerRecord> records) {
    return produce_sequenced(*this, std::move(records), ProducerSequences());
}

Awaitable<ProduceAllResult> produce_sequenced(const ClusterClient& cluster,
                                              std::vector<ProducerRecord> records,
                                              ProducerSequences sequences) {
    const auto state = cluster.state();
    ProduceAllResult all;
    if (records.empty()) co_return all;
    const bool by_key = std::ranges::any_of(records, is_partitioned_by_key);
    const auto topic = co_await resolve_produce_topic(state, records.front().topic, by_key);
    if (!topic) {
        all.failure = topic.error();
        co_return all;
    }
    std::deque<PendingBatch> waiting = batches_of(records, *topic, state->next_partition);
    while (!waiting.empty()) {
        const PendingBatch next_pending = std::move(waiting.front());
        waiting.pop_front();
        std::int32_t& sequence = sequences.next[next_pending.partition];
        const base::Buffer batch =
            batch_of(next_pending.records, state->clock.wall_ms(), sequences.producer_id, sequence);
        const wire::ProduceRequest request =
            request_of(*next_pending.records.front(), next_pending.partition, batch);
        const auto done = co_await write_batch(state, request);
        if (done) {
            sequence += static_cast<std::int32_t>(next_pending.records.size());
            if (all.written == 0) all.first_offset = done->offset;
            all.written += static_cast<std::int64_t>(next_pending.records.size());
        } else if (done.error().code == kafka::ErrorCode::message_too_large &&
                   next_pending.records.size() > 1) {
            split_batch(next_pending, waiting); // Each half may fit within the size limit.
        } else {
            all.failure = done.error();
            co_return all;
        }
    }
    co_return all;
}

} // namespace client
