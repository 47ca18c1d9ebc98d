// DescribeShareGroupOffsets (API 90): a share group's start offset and lag in each partition. Start offsets
// come from the share coordinators and end offsets from the partition leaders. Source: KIP-932, KIP-1226.

#include "kafka/wire/messages/groups/share_group_offsets.h"
#include "kafka/broker/background_work.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/groups.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/list_offsets.h"

#include <fmt/format.h>
#include <memory>

namespace broker {
namespace {

using OffsetsResponse = wire::DescribeShareGroupOffsetsResponse;
using OffsetRow = OffsetsResponse::PartitionResponse;

/// This is limited because each partition costs two requests to other brokers.
constexpr std::size_t max_described_share_partitions = 20'000;

struct PendingOffsets {
    node::Request request;
    OffsetsResponse response;
    std::size_t pending_count = 1; ///< Starts at 1 so that immediate results do not send the response early.

    void decided() {
        if (--pending_count == 0) request.reply(response);
    }
};

/// Locates a response row by index, which stays valid when the vectors reallocate.
struct RowPosition {
    std::shared_ptr<PendingOffsets> pending;
    std::size_t group, topic, partition;

    OffsetRow& row() const { return pending->response.groups[group].topics[topic].partitions[partition]; }
    const std::string& topic_name() const { return pending->response.groups[group].topics[topic].topic_name; }
};

/// Computes the lag: the records in the log whose delivery is not complete.
void compute_share_lag(BrokerContext& broker, const RowPosition& place, std::int32_t settled) {
    constexpr std::int16_t version = 9;
    constexpr std::int64_t latest_offset_timestamp = -1;

    const metadata::TopicInfo* topic = broker.image().topic(std::string_view(place.topic_name()));
    const auto index = static_cast<std::size_t>(place.row().partition_index);
    const base::BrokerId leader =
        topic && index < topic->partitions.size() ? topic->partitions[index].leader : base::no_broker;
    if (leader == base::no_broker) return place.pending->decided();

    const auto request = std::make_shared<wire::ListOffsetsRequest>();
    auto& topic_request = request->topics.emplace_back();
    topic_request.name = place.topic_name();
    auto& partition = topic_request.partitions.emplace_back();
    partition.partition_index = place.row().partition_index;
    partition.timestamp = latest_offset_timestamp;

    const auto response = std::make_shared<wire::ListOffsetsResponse>();
    broker.coordinators().calls().call(
        leader, request, response, version, [place, response, settled](const base::Result<>& called) {
            OffsetRow& row = place.row();
            const bool has_result =
                called && response->topics.size() == 1 && response->topics[0].partitions.size() == 1;
            if (has_result && response->topics[0].partitions[0].error_code == 0)
                row.lag = response->topics[0].partitions[0].offset - row.start_offset - settled;
            place.pending->decided();
        });
}

/// An unknown offset is reported as -1 and not as an error, as in OffsetFetch.
void describe_row(BrokerContext& broker, const RowPosition& place) {
    const auto& group = place.pending->response.groups[place.group];
    const shares::ShareKey key{group.group_id, group.topics[place.topic].topic_id,
                               place.row().partition_index};

    ++place.pending->pending_count;
    broker.coordinators().persister().summarize(
        key, [&broker, place](const base::Result<SharePersister::Summary>& summary) {
            if (!summary) return place.pending->decided();

            OffsetRow& row = place.row();
            row.start_offset = summary->start_offset;
            row.leader_epoch = summary->leader_epoch;

            if (row.start_offset < 0 || summary->delivery_complete_count < 0) return place.pending->decided();
            compute_share_lag(broker, place, summary->delivery_complete_count);
        });
}

using ShareOffsetsQuery = wire::DescribeShareGroupOffsetsRequest::GroupRequest;

/// Returns the partitions that the group has initialised.
std::vector<wire::DescribeShareGroupOffsetsRequest::TopicRequest>
initialized_share_topics(const BrokerContext& broker, const groups::ShareGroup* group) {
    std::vector<wire::DescribeShareGroupOffsetsRequest::TopicRequest> topics;
    if (!group) return topics;

    for (const auto& [id, indexes] : group->progress().initialized) {
        const metadata::TopicInfo* topic = broker.image().topic(id);
        if (!topic) continue;

        auto& row = topics.emplace_back();
        row.topic_name = topic->name;
        row.partitions = {indexes.begin(), indexes.end()};
    }

    return topics;
}

/// Adds the rows of a group to the response, and those that need a lookup to `places`. If the request names
/// no topics, returns the number of the group's partitions, including those that the client may not see.
std::size_t describe_group(BrokerContext& broker, const std::shared_ptr<PendingOffsets>& pending,
                           std::size_t number, const ShareOffsetsQuery& group_request,
                           std::vector<RowPosition>& places) {
    OffsetsResponse::GroupResponse& group_response = pending->response.groups[number];
    group_response.group_id = group_request.group_id;

    const auto served = check_share_groups_enabled(broker);
    const auto shard = served ? nonempty_group_for(broker, pending->request, wire::AclOperation::describe,
                                                   group_request.group_id)
                              : served.error();
    if (!shard) {
        group_response.error_code = node::to_wire(shard.error().code);
        group_response.error_message = shard.error().detail;
        return 0;
    }

    const auto topics =
        group_request.topics
            ? *group_request.topics
            : initialized_share_topics(broker, (*shard)->shares().find(group_request.group_id));
    std::size_t examined = 0;

    for (const auto& topic : topics) {
        examined +=
            group_request.topics ? 0 : topic.partitions.size(); // Named ones are bounded by the request.
        const auto authz_error =
            broker.access().authorize_topic(pending->request, wire::AclOperation::describe, topic.topic_name);
        if (authz_error != kafka::ErrorCode::none && !group_request.topics) continue;

        auto& row = group_response.topics.emplace_back();
        row.topic_name = topic.topic_name;
        if (authz_error != kafka::ErrorCode::none) { // Leaving the topic id zero skips the lookups.
            for (const std::int32_t index : topic.partitions) {
                auto& partition = row.partitions.emplace_back();
                partition.partition_index = index;
                partition.error_code = node::to_wire(authz_error);
            }
            continue;
        }

        row.topic_id = broker.topic_id(topic.topic_name);
        for (const std::int32_t index : topic.partitions) {
            auto& partition = row.partitions.emplace_back();
            partition.partition_index = index;
            partition.start_offset = -1;
        }
    }

    for (std::size_t t = 0; t < group_response.topics.size(); ++t) {
        for (std::size_t p = 0; p < group_response.topics[t].partitions.size(); ++p)
            if (!group_response.topics[t].topic_id.is_zero()) places.push_back({pending, number, t, p});
    }
    return examined;
}

} // namespace

void handle_describe_share_group_offsets(BrokerContext& broker, node::Request request) {
    wire::DescribeShareGroupOffsetsRequest body;
    if (!request.read(body)) return;

    const auto pending = std::make_shared<PendingOffsets>(PendingOffsets{std::move(request), {}});
    pending->response.groups.resize(body.groups.size());

    std::vector<RowPosition> places;
    std::size_t examined = 0;
    for (std::size_t i = 0; i < body.groups.size(); ++i) {
        examined += describe_group(broker, pending, i, body.groups[i], places);
        if (std::max(examined, places.size()) > max_described_share_partitions) {
            return pending->request.close_connection(
                fmt::format("its DescribeShareGroupOffsets request names more than {} partitions (split it "
                            "into smaller requests)",
                            max_described_share_partitions));
        }
    }

    const std::size_t count = places.size();
    broker.background().for_each(
        count,
        [&broker, places = std::move(places)](std::size_t index) {
            describe_row(broker, places[index]);
            return BackgroundWork::Next();
        },
        [pending] { pending->decided(); });
}

} // namespace broker
