// ListOffsets (API 2) and OffsetForLeaderEpoch (API 23).

#include "kafka/wire/messages/list_offsets.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/broker/replication/leader_epochs.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/reads/delayed_remote_list_offsets.h"
#include "kafka/broker/tiered/reads/remote_operation.h"
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/node/codes.h"
#include "kafka/records/timestamp_search.h"

#include <map>

namespace broker {
namespace {

using kafka::ErrorCode;

// Special timestamp values.
constexpr std::int64_t latest = -1;
constexpr std::int64_t earliest = -2;
constexpr std::int64_t max_timestamp = -3;
constexpr std::int64_t earliest_local = -4;
constexpr std::int64_t latest_tiered = -5;
constexpr std::int64_t earliest_pending_upload = -6;

constexpr std::int16_t offset_not_available_since = 5;
constexpr std::int16_t max_timestamp_since = 7;
constexpr std::int16_t earliest_local_since = 8;
constexpr std::int16_t latest_tiered_since = 9;
constexpr std::int16_t earliest_pending_upload_since = 11;

using OffsetQuery = wire::ListOffsetsRequest::ListOffsetsPartition;
using OffsetResult = wire::ListOffsetsResponse::ListOffsetsPartitionResponse;

void set_offset_result(OffsetResult& result, base::TimestampMs timestamp, base::Offset offset,
                       base::LeaderEpoch epoch) {
    result.timestamp = timestamp;
    result.offset = offset.value;
    result.leader_epoch = epoch.value;
}

/// Until a new leader's high watermark reaches its epoch's start, offsets could go backwards (KIP-207).
bool high_watermark_lags_epoch(const Partition& partition) {
    return partition.high_watermark() < partition.leader()->epoch_start();
}

void set_offset_not_available(OffsetResult& result, std::int16_t version) {
    result.error_code =
        node::to_wire(version >= offset_not_available_since ? ErrorCode::offset_not_available
                                                            : ErrorCode::leader_not_available);
}

/// `end` is the offset up to which the client may read.
void search_by_timestamp(Partition& partition, const OffsetQuery& requested, std::int16_t version,
                         base::Offset end, records::TimestampSearch& batches, OffsetResult& result) {
    storage::Log* log = partition.log();
    if (!log) return;

    const auto found = requested.timestamp == max_timestamp
                           ? log->max_timestamp(end, &batches)
                           : log->find_by_timestamp(requested.timestamp, end, &batches);
    if (!found) {
        result.error_code = node::to_wire(found.error().code);
        return;
    }

    if (*found)
        return set_offset_result(result, (*found)->timestamp, (*found)->offset, (*found)->leader_epoch);
    if (high_watermark_lags_epoch(partition)) set_offset_not_available(result, version);
}

bool needs_newer_version(std::int64_t timestamp, std::int16_t version) {
    return (timestamp == max_timestamp && version < max_timestamp_since) ||
           (timestamp == earliest_local && version < earliest_local_since) ||
           (timestamp == latest_tiered && version < latest_tiered_since) ||
           (timestamp == earliest_pending_upload && version < earliest_pending_upload_since) ||
           timestamp < earliest_pending_upload;
}

void list_partition(BrokerContext& broker, const std::string& topic, const OffsetQuery& requested,
                    std::int16_t version, bool committed, records::TimestampSearch& batches,
                    OffsetResult& result) {
    if (needs_newer_version(requested.timestamp, version)) {
        result.error_code = node::to_wire(ErrorCode::unsupported_version);
        return;
    }

    const auto found = broker.replicas().leader_of(topic, requested.partition_index);
    if (!found) {
        result.error_code = node::to_wire(found.error().code);
        return;
    }

    Partition& partition = **found;
    const ErrorCode code = check_leader_epoch(partition, requested.current_leader_epoch);
    if (code != ErrorCode::none) {
        result.error_code = node::to_wire(code);
        return;
    }

    const base::Offset end = committed ? partition.last_stable_offset() : partition.high_watermark();
    switch (requested.timestamp) {
    case latest:
        if (high_watermark_lags_epoch(partition)) return set_offset_not_available(result, version);
        return set_offset_result(result, -1, end, partition.leader_epoch());
    case earliest:
    case earliest_local: {
        const base::Offset start =
            requested.timestamp == earliest ? partition.log_start() : partition.local_log_start();
        const auto epoch = partition.log() ? partition.log()->epoch_of(start) : partition.leader_epoch();
        return set_offset_result(result, -1, start, epoch);
    }
    case latest_tiered:
    case earliest_pending_upload:
        return; // The offset stays -1 unless remote_search() finds one.
    default:
        return search_by_timestamp(partition, requested, version, end, batches, result);
    }
}

/// Returns the search that completes the local result, or null if the remote tier cannot change it.
std::shared_ptr<RemoteOffsetSearch> remote_search(Partition& partition, const wire::ListOffsetsRequest& body,
                                                  std::int64_t timestamp) {
    using Kind = RemoteOffsetSearch::Kind;
    if (!partition.log()) return nullptr;

    const base::Offset readable =
        body.isolation_level == 1 ? partition.last_stable_offset() : partition.high_watermark();
    if (timestamp <= latest_tiered && partition.config().remote_storage_enable) {
        return std::make_shared<RemoteOffsetSearch>(
            timestamp == latest_tiered ? Kind::latest_tiered : Kind::earliest_pending_upload, 0,
            body.replica_id == -1 ? readable : partition.log_end());
    }

    // As in Kafka, the largest timestamp is that of the local tier.
    if (!partition.log()->has_remote_part() || timestamp < 0) return nullptr;
    return std::make_shared<RemoteOffsetSearch>(Kind::by_timestamp, timestamp,
                                                std::min(readable, partition.local_log_start()));
}

/// Answers the partitions of one ListOffsets request, one at a time.
class OffsetLister {
public:
    OffsetLister(BrokerContext& broker, wire::ListOffsetsRequest body)
        : broker_(broker), body_(std::move(body)),
          positions_(
              partition_positions(body_.topics, &wire::ListOffsetsRequest::ListOffsetsTopic::partitions)) {
        for (const auto& topic : body_.topics) {
            response_->topics.emplace_back().name = topic.name;
            response_->topics.back().partitions.reserve(topic.partitions.size()); // Rows must not move.

            auto& counts = occurrences_[topic.name];
            for (const auto& partition : topic.partitions) ++counts[partition.partition_index];
        }
    }

    std::shared_ptr<const wire::Message> response() const { return response_; }
    std::size_t rows() const { return positions_.size(); }

    AddedRow add_row(const node::Request& request, std::size_t index) {
        const auto [t, p] = positions_[index];
        const std::string& topic = body_.topics[t].name;
        const OffsetQuery& requested = body_.topics[t].partitions[p];

        if (p == 0)
            topic_error_ = broker_.access().authorize_topic(request, wire::AclOperation::describe, topic);
        if (!timestamp_search_)
            timestamp_search_ = std::make_shared<records::TimestampSearch>(max_inline_batch_bytes);

        OffsetResult result;
        result.partition_index = requested.partition_index;
        if (topic_error_ != ErrorCode::none) {
            result.error_code = node::to_wire(topic_error_);
        } else if (occurrences_.at(topic).at(requested.partition_index) > 1) {
            result.error_code = node::to_wire(ErrorCode::invalid_request);
        } else {
            list_partition(broker_, topic, requested, request.version(), body_.isolation_level == 1,
                           *timestamp_search_, result);
        }

        if (timestamp_search_->has_deferred())
            return AddedRow(BackgroundWork::Task([batches = timestamp_search_] { batches->run_deferred(); }));
        timestamp_search_.reset();

        OffsetResult& row = response_->topics[t].partitions.emplace_back(std::move(result));
        if (row.error_code == 0) search_remote_tier(request, topic, requested, row);
        return row;
    }

    void reply(node::Request request) {
        if (!remote_ || !request.connection().open()) return request.reply(*response_);
        broker_.remote_reads().keep(request.connection().id(), remote_);
        remote_->reply_when_done(std::move(request), body_.timeout_ms);
    }

private:
    /// Runs in the same turn as the local search, so that no segment changes tiers in between.
    void search_remote_tier(const node::Request& request, const std::string& topic,
                            const OffsetQuery& requested, OffsetResult& row) {
        if (requested.timestamp == latest || requested.timestamp == earliest) return;

        Partition& partition = **broker_.replicas().leader_of(topic, requested.partition_index);
        auto search = remote_search(partition, body_, requested.timestamp);
        if (!search) return;

        if (!remote_) {
            remote_ =
                std::make_shared<DelayedRemoteListOffsets>(broker_, request.connection().id(), response_);
        }
        remote_->add(partition, std::move(search), row);
    }

    BrokerContext& broker_;
    const wire::ListOffsetsRequest body_;
    const std::vector<std::pair<std::size_t, std::size_t>> positions_;
    std::shared_ptr<wire::ListOffsetsResponse> response_ = std::make_shared<wire::ListOffsetsResponse>();
    /// How often the request names each partition.
    std::map<std::string_view, std::map<std::int32_t, std::int32_t>> occurrences_;
    ErrorCode topic_error_ = ErrorCode::none;
    std::shared_ptr<records::TimestampSearch> timestamp_search_; ///< The search in the current partition.
    std::shared_ptr<DelayedRemoteListOffsets> remote_;
};

} // namespace

void handle_list_offsets(BrokerContext& broker, node::Request request) {
    wire::ListOffsetsRequest body;
    if (!request.read(body)) return;

    const auto lister = std::make_shared<OffsetLister>(broker, std::move(body));
    reply_in_slices(
        broker, std::move(request), lister->response(), lister->rows(),
        [lister](const node::Request& sliced_request, std::size_t index) {
            return lister->add_row(sliced_request, index);
        },
        [lister](node::Request listed) { lister->reply(std::move(listed)); });
}

void handle_offset_for_leader_epoch(BrokerContext& broker, node::Request request) {
    wire::OffsetForLeaderEpochRequest body;
    if (!request.read(body)) return;

    wire::OffsetForLeaderEpochResponse response;
    const bool is_node = broker.access().is_allowed_on_cluster(request, wire::AclOperation::cluster_action);
    for (const auto& topic : body.topics) {
        auto& topic_result = response.topics.emplace_back();
        topic_result.topic = topic.topic;

        // Followers are authorized by ClusterAction, consumers by Describe on the topic (KIP-320).
        const ErrorCode authz_error =
            is_node ? ErrorCode::none
                    : broker.access().authorize_topic(request, wire::AclOperation::describe, topic.topic);

        for (const auto& requested : topic.partitions) {
            auto& result = topic_result.partitions.emplace_back();
            result.partition = requested.partition;
            result.error_code = node::to_wire(authz_error);
            if (authz_error != ErrorCode::none) continue;

            const auto found = broker.replicas().leader_of(topic.topic, requested.partition);
            const ErrorCode code =
                found ? check_leader_epoch(**found, requested.current_leader_epoch) : found.error().code;
            result.error_code = node::to_wire(code);
            if (code != ErrorCode::none) continue;

            const auto end = end_of_epoch(**found, base::LeaderEpoch(requested.leader_epoch));
            if (!end) continue;
            result.leader_epoch = end->epoch.value;
            result.end_offset = end->end.value;
        }
    }

    request.reply(response);
}

} // namespace broker
