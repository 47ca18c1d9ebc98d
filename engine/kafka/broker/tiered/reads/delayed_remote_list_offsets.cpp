#include "kafka/broker/tiered/reads/delayed_remote_list_offsets.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/tiered/reads/remote_operation.h"
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/node/codes.h"

namespace broker {

DelayedRemoteListOffsets::DelayedRemoteListOffsets(BrokerContext& broker, std::uint64_t connection,
                                                   std::shared_ptr<wire::ListOffsetsResponse> response)
    : broker_(broker), connection_(connection), response_(std::move(response)), timer_(broker.loop()) {}

void DelayedRemoteListOffsets::add(const Partition& partition, std::shared_ptr<RemoteOffsetSearch> search,
                                   Row& row) {
    RemoteReadHandle status =
        broker_.remote_reads().scheduler().start(connection_, partition, search, [this] {
            if (--unfinished_ == 0 && request_) reply();
        });
    if (!status->done) ++unfinished_;
    searches_.push_back({std::move(search), std::move(status), &row});
}

void DelayedRemoteListOffsets::reply_when_done(node::Request request, std::int64_t timeout_ms) {
    request_.emplace(std::move(request));
    if (unfinished_ == 0) return reply();
    timer_.set_after(timeout_ms > 0 ? std::chrono::milliseconds(timeout_ms)
                                    : broker_.remote_reads().list_offsets_timeout(),
                     [this] { reply(); });
}

void DelayedRemoteListOffsets::reply() {
    for (const Search& search : std::exchange(searches_, {})) {
        const auto error = search.status->done ? search.status->error : kafka::ErrorCode::request_timed_out;
        const auto found =
            error == kafka::ErrorCode::none ? search.operation->found : storage::TimestampOffset();
        if (!found) continue;

        search.row->error_code = node::to_wire(error);
        search.row->timestamp = found->timestamp;
        search.row->offset = found->offset.value;
        search.row->leader_epoch = found->leader_epoch.value;
    }

    timer_.cancel();
    // The reply may close the connection or start its next request, which destroys this object.
    const auto response = std::move(response_);
    std::exchange(request_, std::nullopt)->reply(*response);
}

} // namespace broker
