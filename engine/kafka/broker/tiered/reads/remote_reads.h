#pragma once
// The state that Fetch, ShareFetch and ListOffsets keep for reads of the remote tier. Thread: the node's
// loop.

#include "kafka/broker/tiered/reads/remote_fetch_buffer.h"

namespace broker {

class DelayedRemoteListOffsets;

class RemoteReads {
public:
    explicit RemoteReads(BrokerContext& broker);

    RemoteReadScheduler& scheduler() { return scheduler_; }
    RemoteFetchBuffer& buffer() { return buffer_; }
    /// Owns `request` until the connection closes or sends another one.
    void keep(std::uint64_t connection, std::shared_ptr<DelayedRemoteListOffsets> request) {
        list_offsets_[connection] = std::move(request);
    }
    /// Cancels the connection's reads and frees their memory.
    void connection_closed(std::uint64_t connection);

    base::Duration max_fetch_wait() const { return setting("remote.fetch.max.wait.ms"); }
    base::Duration list_offsets_timeout() const { return setting("remote.list.offsets.request.timeout.ms"); }

private:
    base::Duration setting(std::string_view name) const;

    BrokerContext& broker_;
    RemoteReadScheduler scheduler_;
    RemoteFetchBuffer buffer_;
    std::map<std::uint64_t, std::shared_ptr<DelayedRemoteListOffsets>> list_offsets_;
};

} // namespace broker
