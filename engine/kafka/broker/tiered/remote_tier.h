#pragma once
// What request handlers and replica fetchers may use of tiered storage (KIP-405). RemoteLogManager implements
// it. Thread: the node's loop. Do not keep a returned pointer beyond the current loop turn.

#include "base/clock.h"
#include "base/result.h"
#include "base/uuid.h"
#include "kafka/replica/types.h"

#include <functional>
#include <stop_token>

namespace tiering {
class RemoteLog;
class RemoteView;
} // namespace tiering

namespace broker {

class Partition;

class RemoteTier {
public:
    /// The remote segments in the lineage of a leader or follower. Empty if the topic is not tiered.
    /// Error: REPLICA_NOT_AVAILABLE, which is retriable, until the broker has read the partition's metadata
    /// in the current leader epoch.
    virtual base::Result<const tiering::RemoteView*> view(Partition& partition) = 0;
    /// The remote segments of all lineages, as far as this broker has read the metadata.
    virtual const tiering::RemoteLog& remote_log(const Partition& partition) = 0;
    /// Reads the partition's metadata up to its current end. `done` runs in a later turn, with an error if
    /// the metadata stays unavailable for some seconds. It does not run if the broker stops first.
    virtual void sync_metadata(const Partition& partition, std::function<void(base::Result<>)> done) = 0;

    /// Runs `work` on a reader thread, then `done` on the loop. `work` must own everything that it uses. If
    /// the broker stops, the token is triggered, and `done` is destroyed on the loop without running. Returns
    /// false, and runs neither, if remote.log.reader.max.pending.tasks jobs are waiting.
    [[nodiscard]] virtual bool run_reader(std::function<void(std::stop_token)> work,
                                          std::function<void()> done) = 0;
    /// remote.log.reader.threads
    virtual std::size_t reader_threads() const = 0;
    /// When remote.log.manager.fetch.max.bytes.per.second allows the next read. It may be in the past.
    virtual base::Instant next_read_at() = 0;
    /// Records the bytes read from a segment, or the error, for the fetch quota, the metrics and the
    /// partition's report. The partition need not exist any more.
    virtual void record_read(const replica::TopicPartitionId& partition, const base::Uuid& segment,
                             const base::Result<std::size_t>& bytes) = 0;

protected:
    ~RemoteTier() = default;
};

} // namespace broker
