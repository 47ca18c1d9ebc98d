#include "kafka/broker/tiered/metadata_partition_client.h"

#include "base/log.h"
#include "kafka/broker/broker_calls.h"
#include "kafka/broker/broker_context.h"
#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/records/builder.h"
#include "kafka/records/reader.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/list_offsets.h"
#include "kafka/wire/messages/produce.h"

#include <algorithm>

namespace broker {

using kafka::ErrorCode;
using metadata::remote_log_metadata_topic;

namespace {

constexpr auto remote_metadata_retry_interval = std::chrono::milliseconds(100);
constexpr auto remote_metadata_timeout = std::chrono::milliseconds(10'000);
/// Limits a produced batch, and the records that are applied in one loop turn.
constexpr std::int32_t remote_metadata_request_bytes = 128 << 10;

/// Returns the result of the only partition of a response, or its error.
template <class Topic, class Row>
base::Result<const Row*> single_partition_result(const std::vector<Topic>& topics,
                                                 std::vector<Row> Topic::* rows) {
    if (topics.empty() || (topics[0].*rows).empty()) return base::Error(ErrorCode::unknown_server_error);
    const Row& row = (topics[0].*rows)[0];
    if (row.error_code != 0) return base::Error(static_cast<ErrorCode>(row.error_code));
    return &row;
}

} // namespace

MetadataPartitionClient::MetadataPartitionClient(BrokerContext& broker, BrokerCalls& calls,
                                                 std::int32_t index, std::function<void(base::Bytes)> apply)
    : broker_(broker), calls_(calls), index_(index), apply_(std::move(apply)), timer_(broker.loop()) {}

void MetadataPartitionClient::submit(Values values, Callback done) {
    if (operations_.empty()) timer_.set_after({}, [this] { poll(); });
    operations_.push_back({std::move(values), std::move(done), broker_.loop().liveness_time()});
}

const metadata::PartitionInfo* MetadataPartitionClient::partition() const {
    return broker_.image().partition(broker_.topic_id(remote_log_metadata_topic),
                                     base::PartitionIndex(index_));
}

void MetadataPartitionClient::poll() {
    const base::log::NodeScope node(broker_.config().name);
    complete_operations();
    if (operations_.empty()) return timer_.cancel();

    timer_.set_after(remote_metadata_retry_interval, [this] { poll(); });

    const metadata::PartitionInfo* info = partition();
    if (truncated_) {
        last_error_ = "It has lost committed records. Unless you have a backup, copy the records of the "
                      "tiered topics elsewhere now: a restart makes their remote segments unreadable.";
    } else if (!info || info->leader == base::no_broker) {
        last_error_ = "It has no leader.";
    } else if (sent_epoch_ != info->leader_epoch) { // An earlier leader may never respond.
        send_next();
    }
}

void MetadataPartitionClient::complete_operations() {
    const base::Instant oldest = broker_.loop().liveness_time() - remote_metadata_timeout;
    std::list<Operation> succeeded, expired;

    for (auto next = operations_.begin(); next != operations_.end();) {
        const auto at = next++;
        if (at->end && *at->end <= position_)
            succeeded.splice(succeeded.end(), operations_, at);
        else if (at->since < oldest)
            expired.splice(expired.end(), operations_, at);
    }

    for (const Operation& operation : succeeded) operation.done({});
    for (const Operation& operation : expired) {
        operation.done(
            base::Error(ErrorCode::replica_not_available,
                        fmt::format("{}-{} is unavailable. {}", remote_log_metadata_topic, index_,
                                    last_error_.empty() ? "Its leader does not respond." : last_error_)));
    }
}

void MetadataPartitionClient::send_next() {
    ++request_;
    sent_epoch_ = partition()->leader_epoch;

    bool reads = false, writes = false;
    for (const Operation& operation : operations_) {
        if (operation.end) return fetch();
        (operation.values.empty() ? reads : writes) = true;
    }

    wrote_last_ = writes && !(reads && wrote_last_);
    if (wrote_last_)
        produce();
    else
        list_end_offset();
}

void MetadataPartitionClient::call(std::shared_ptr<wire::Message> request,
                                   std::shared_ptr<wire::Message> response, std::int16_t version,
                                   std::function<base::Result<>()> handle) {
    calls_.call(partition()->leader, std::move(request), std::move(response), version,
                [this, number = request_, handle = std::move(handle)](base::Result<> result) {
                    if (number != request_) return;

                    sent_epoch_.reset();
                    if (result) result = handle();
                    last_error_ = result ? std::string() : result.error().detail;
                    if (result) poll(); // Otherwise the timer retries.
                });
}

void MetadataPartitionClient::set_end(base::Offset end) {
    for (Operation& operation : operations_)
        if (operation.request == request_) operation.end = end;
}

/// The high watermark of a Fetch response may be stale after an election. That of ListOffsets is not
/// (KIP-207).
void MetadataPartitionClient::list_end_offset() {
    constexpr std::int16_t version = 7;

    for (Operation& operation : operations_)
        if (operation.values.empty()) operation.request = request_;

    const auto request = std::make_shared<wire::ListOffsetsRequest>();
    request->topics.emplace_back().name = remote_log_metadata_topic;
    auto& wanted = request->topics[0].partitions.emplace_back();
    wanted.partition_index = index_;
    wanted.current_leader_epoch = sent_epoch_->value;
    wanted.timestamp = -1; // The latest offset.

    const auto response = std::make_shared<wire::ListOffsetsResponse>();
    call(request, response, version, [this, response]() -> base::Result<> {
        const auto row = single_partition_result(
            response->topics, &wire::ListOffsetsResponse::ListOffsetsTopicResponse::partitions);
        if (!row) return row.error();
        if ((*row)->offset < position_.value) {
            return base::Error(
                ErrorCode::offset_not_available,
                fmt::format(
                    "It ends at offset {}, but was read up to {}. It may have lost committed records.",
                    (*row)->offset, position_.value));
        }

        set_end(base::Offset((*row)->offset));
        return {};
    });
}

void MetadataPartitionClient::produce() {
    constexpr std::int16_t version = 11;

    records::BatchBuilder batch;
    std::int64_t bytes = 0;
    for (Operation& operation : operations_) {
        if (bytes >= remote_metadata_request_bytes) break;
        for (const auto& value : operation.values) {
            batch.add(broker_.clock().wall_ms(), std::nullopt, base::Bytes(value));
            bytes += std::ssize(value);
            operation.request = request_;
        }
    }
    const std::int32_t count = batch.count();

    const auto request = std::make_shared<wire::ProduceRequest>();
    request->acks = -1;
    request->timeout_ms = static_cast<std::int32_t>(remote_metadata_timeout.count());
    request->topic_data.emplace_back().name = remote_log_metadata_topic;
    auto& data = request->topic_data[0].partition_data.emplace_back();
    data.index = index_;
    data.records = wire::Records::of(base::Buffers{std::move(batch).build()});

    const auto response = std::make_shared<wire::ProduceResponse>();
    call(request, response, version, [this, response, count]() -> base::Result<> {
        const auto row = single_partition_result(
            response->responses, &wire::ProduceResponse::TopicProduceResponse::partition_responses);
        if (!row) return row.error();

        truncated_ = (*row)->base_offset < position_.value;
        if (!truncated_) set_end(base::Offset((*row)->base_offset + count));
        return {};
    });
}

void MetadataPartitionClient::fetch() {
    constexpr std::int16_t version = 12;

    const auto request = std::make_shared<wire::FetchRequest>();
    request->topics.emplace_back().topic = remote_log_metadata_topic;
    auto& wanted = request->topics[0].partitions.emplace_back();
    wanted.partition = index_;
    wanted.fetch_offset = position_.value;
    wanted.partition_max_bytes = remote_metadata_request_bytes;

    const auto response = std::make_shared<wire::FetchResponse>();
    call(request, response, version, [this, response, from = position_]() -> base::Result<> {
        const auto row = single_partition_result(response->responses,
                                                 &wire::FetchResponse::FetchableTopicResponse::partitions);
        if (!row) return row.error();

        for (const base::Buffer& batches : (*row)->records.parts)
            if (const auto consumed = consume(batches); !consumed) return consumed;
        if (position_ == from) return base::Error(ErrorCode::offset_not_available);

        for (Operation& operation : operations_) operation.since = broker_.loop().liveness_time();
        return {};
    });
}

/// A damaged batch is never skipped, because the segments that it describes would be removed as orphans.
base::Result<> MetadataPartitionClient::consume(const base::Buffer& batches) {
    records::BatchWalker walk(batches.bytes());
    records::RecordView record;
    while (const auto at = walk.next()) {
        if (!records::crc_matches(at->bytes) || at->header.base_offset != position_.value) {
            return base::Error(ErrorCode::corrupt_message,
                               fmt::format("Its batch at offset {} is corrupt.", position_.value));
        }

        auto reader = records::BatchReader::open(batches.slice(at->position, at->bytes.size()));
        if (!reader) return reader.error();
        while (reader->next(record))
            if (record.value) apply_(*record.value);
        position_ = base::Offset(at->header.last_offset() + 1);
    }

    if (walk.error()) return *walk.error();
    return {};
}

} // namespace broker
