#pragma once
// A ListOffsets response that waits for searches in the remote tier (KIP-1075). Thread: the node's loop.

#include "kafka/broker/tiered/reads/remote_read_scheduler.h"
#include "kafka/node/request.h"
#include "kafka/wire/messages/list_offsets.h"

namespace broker {

class RemoteOffsetSearch;

class DelayedRemoteListOffsets {
public:
    using Row = wire::ListOffsetsResponse::ListOffsetsPartitionResponse;

    DelayedRemoteListOffsets(BrokerContext& broker, std::uint64_t connection,
                             std::shared_ptr<wire::ListOffsetsResponse> response);

    /// Starts a search. If it finds an offset or fails, it overwrites `row`, which is a part of the response.
    void add(const Partition& partition, std::shared_ptr<RemoteOffsetSearch> search, Row& row);
    /// Responds when all searches are done. Those that outlast the timeout get REQUEST_TIMED_OUT. Unless
    /// `timeout_ms` is positive, remote.list.offsets.request.timeout.ms applies.
    void reply_when_done(node::Request request, std::int64_t timeout_ms);

private:
    struct Search {
        std::shared_ptr<RemoteOffsetSearch> operation;
        RemoteReadHandle status;
        Row* row;
    };

    void reply();

    BrokerContext& broker_;
    const std::uint64_t connection_;
    std::shared_ptr<wire::ListOffsetsResponse> response_;
    std::vector<Search> searches_;
    std::size_t unfinished_ = 0;
    std::optional<node::Request> request_;
    net::Timer timer_;
};

} // namespace broker
