// The Raft APIs of a controller: Vote (52), BeginQuorumEpoch (53), EndQuorumEpoch (54), Fetch (1) of the
// metadata log by voters and brokers, and FetchSnapshot (59). Source: KIP-595, KIP-630.

#include "kafka/controller/controller.h"
#include "kafka/controller/handlers/authorization.h"
#include "kafka/controller/handlers/handlers.h"
#include "kafka/node/codes.h"
#include "kafka/node/disk_pool.h"
#include "kafka/wire/messages/quorum_state.h"

#include <algorithm>
#include <memory>

namespace controller {
namespace {

using base::Error;
using kafka::ErrorCode;

/// Passes a request to the Raft state machine and sends its response.
template <class WireRequest, class RaftResponse, class Response>
void serve_raft_request(Controller& controller, node::Request request) {
    if (!authorize_or_reply<Response>(controller, request, wire::AclOperation::cluster_action)) return;

    WireRequest body;
    if (!request.read(body)) return;

    const auto requested = read_request(body, controller.quorum().identity());
    if (!requested) {
        Response response;
        response.error_code = node::to_wire(requested.error().code == ErrorCode::inconsistent_cluster_id
                                                ? ErrorCode::inconsistent_cluster_id
                                                : ErrorCode::invalid_request);
        return request.reply(response);
    }

    const auto reply = [&controller](node::Request waiting, const raft::Response& result) {
        Response response;
        write_response(response, std::get<RaftResponse>(result), controller.quorum().identity());
        waiting.reply(response);
    };
    controller.quorum().serve(std::move(request), *requested, reply);
}

constexpr std::int32_t max_chunk_bytes = 8 << 20;

using ChunkRequest = wire::FetchSnapshotRequest::PartitionSnapshot;
using ChunkResponse = wire::FetchSnapshotResponse::PartitionSnapshot;

ErrorCode check_chunk(Controller& controller, const ChunkRequest& requested) {
    const raft::Quorum& core = controller.quorum().core();
    if (requested.current_leader_epoch >= 0) {
        if (requested.current_leader_epoch < core.epoch().value) return ErrorCode::fenced_leader_epoch;
        if (requested.current_leader_epoch > core.epoch().value) return ErrorCode::unknown_leader_epoch;
    }
    if (!controller.quorum().leads()) return ErrorCode::not_leader_or_follower;

    const node::SnapshotId id{base::Offset(requested.snapshot_id.end_offset),
                              base::LeaderEpoch(requested.snapshot_id.epoch)};
    if (!controller.snapshots().has(id)) return ErrorCode::snapshot_not_found;
    return requested.position < 0 ? ErrorCode::position_out_of_range : ErrorCode::none;
}

/// Runs on the disk pool.
void read_chunk(platform::Disk& disk, const std::filesystem::path& path, std::int64_t position,
                std::int32_t max_bytes, ChunkResponse& result) {
    const auto file = disk.open(path, platform::OpenMode::read);
    const auto size = file ? (*file)->size() : base::Result<std::uint64_t>(file.error());
    if (!size) {
        result.error_code = node::to_wire(ErrorCode::snapshot_not_found);
        return;
    }

    result.size = static_cast<std::int64_t>(*size);
    if (position >= result.size) {
        result.error_code = node::to_wire(ErrorCode::position_out_of_range);
        return;
    }

    const std::int64_t wanted =
        std::min<std::int64_t>(std::clamp(max_bytes, 1, max_chunk_bytes), result.size - position);
    base::Buffer chunk = base::Buffer::uninitialised(static_cast<std::size_t>(wanted));
    const auto read = (*file)->pread(chunk.writable(), static_cast<std::uint64_t>(position));
    if (!read || *read != chunk.size())
        result.error_code = node::to_wire(ErrorCode::kafka_storage_error);
    else
        result.unaligned_records = wire::Records::of(std::move(chunk));
}

} // namespace

void handle_vote(Controller& controller, node::Request request) {
    serve_raft_request<wire::VoteRequest, raft::VoteResponse, wire::VoteResponse>(controller,
                                                                                  std::move(request));
}

void handle_begin_quorum_epoch(Controller& controller, node::Request request) {
    serve_raft_request<wire::BeginQuorumEpochRequest, raft::BeginQuorumEpochResponse,
                       wire::BeginQuorumEpochResponse>(controller, std::move(request));
}

void handle_end_quorum_epoch(Controller& controller, node::Request request) {
    serve_raft_request<wire::EndQuorumEpochRequest, raft::EndQuorumEpochResponse,
                       wire::EndQuorumEpochResponse>(controller, std::move(request));
}

void handle_metadata_fetch(Controller& controller, node::Request request) {
    if (!authorize_or_reply<wire::FetchResponse>(controller, request, wire::AclOperation::cluster_action))
        return;

    wire::FetchRequest body;
    if (!request.read(body)) return;

    const auto requested = read_request(body, controller.quorum().identity());
    if (!requested && requested.error().code != ErrorCode::inconsistent_cluster_id)
        return request.close_connection("a controller serves only the metadata log");
    if (!requested) {
        wire::FetchResponse response;
        response.error_code = node::to_wire(requested.error().code);
        return request.reply(response);
    }

    const std::int32_t max_bytes = std::min(body.max_bytes, body.topics[0].partitions[0].partition_max_bytes);
    const auto reply = [&controller, max_bytes](node::Request waiting, const raft::Response& result) {
        raft::FetchResponse fetched = std::get<raft::FetchResponse>(result);
        auto records = controller.quorum().read(fetched, max_bytes);
        if (!records) fetched.error = records.error().code;

        wire::FetchResponse response;
        write_response(response, fetched, records ? std::move(*records) : base::Buffers{},
                       controller.quorum().identity());
        waiting.reply(response);
    };

    controller.quorum().serve(std::move(request), *requested, reply);
}

void handle_fetch_snapshot(Controller& controller, node::Request request) {
    if (!authorize_or_reply<wire::FetchSnapshotResponse>(controller, request,
                                                         wire::AclOperation::cluster_action))
        return;

    wire::FetchSnapshotRequest body;
    if (!request.read(body)) return;
    if (body.topics.size() != 1 || body.topics[0].partitions.size() != 1)
        return request.close_connection("a controller serves only snapshots of the metadata log");

    auto response = std::make_shared<wire::FetchSnapshotResponse>();
    if (body.cluster_id && *body.cluster_id != controller.quorum().identity().cluster_id) {
        response->error_code = node::to_wire(ErrorCode::inconsistent_cluster_id);
        return request.reply(*response);
    }

    const ChunkRequest& requested = body.topics[0].partitions[0];
    auto& topic = response->topics.emplace_back();
    topic.name = body.topics[0].name;

    auto& result = topic.partitions.emplace_back();
    result.index = requested.partition;
    result.snapshot_id.end_offset = requested.snapshot_id.end_offset;
    result.snapshot_id.epoch = requested.snapshot_id.epoch;
    result.position = requested.position;
    result.unaligned_records = wire::Records::of(base::Buffers{});
    result.current_leader.leader_id = controller.quorum().core().leader().value;
    result.current_leader.leader_epoch = controller.quorum().core().epoch().value;

    result.error_code = node::to_wire(check_chunk(controller, requested));
    if (result.error_code != 0) return request.reply(*response);

    controller.quorum().snapshot_read_by(base::BrokerId(body.replica_id));
    const auto path = controller.snapshots().path_of(
        {base::Offset(requested.snapshot_id.end_offset), base::LeaderEpoch(requested.snapshot_id.epoch)});

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    controller.services().disk_pool.run([&disk = controller.services().disk, &loop = controller.loop(), path,
                                         position = requested.position, max_bytes = body.max_bytes, response,
                                         waiting] {
        read_chunk(disk, path, position, max_bytes, response->topics[0].partitions[0]);
        loop.post([response, waiting] { waiting->reply(*response); });
    });
}

} // namespace controller
