#pragma once
// Runs RemoteOperations on the reader threads. Connections take turns, and none gets more than half of the
// threads. It observes the remote fetch quota (KIP-956), and reports and logs failures. Thread: the node's
// loop.

#include "base/result.h"
#include "io/net/loop.h"
#include "kafka/replica/types.h"

#include <map>
#include <memory>
#include <optional>

namespace remote_storage {
class SegmentReader;
}

namespace broker {

class BrokerContext;
class Partition;
class RemoteOperation;

struct RemoteReadStatus {
    bool done = false;
    /// The error for the client: UNKNOWN_SERVER_ERROR for a missing segment (as in Kafka), CORRUPT_MESSAGE
    /// for a damaged one, KAFKA_STORAGE_ERROR while the store fails, or a retriable error about the
    /// partition's state.
    kafka::ErrorCode error = kafka::ErrorCode::none;
};
/// Releasing it cancels the operation. It must not outlive the scheduler.
using RemoteReadHandle = std::shared_ptr<const RemoteReadStatus>;

class RemoteReadScheduler {
public:
    explicit RemoteReadScheduler(BrokerContext& broker);

    /// Calls `on_done` when the operation is done, unless it already is when this returns. The operation
    /// fails if the partition's leader epoch changes.
    RemoteReadHandle start(std::uint64_t connection, const Partition& partition,
                           std::shared_ptr<RemoteOperation> operation, std::function<void()> on_done);

private:
    struct Job;
    using JobPtr = std::shared_ptr<Job>;
    struct Client {
        std::map<std::uint64_t, std::weak_ptr<Job>> queued; ///< By job id, so the oldest is first.
        std::size_t running = 0;
        std::uint64_t turn = 0; ///< The client with the lowest value is next.
    };

    /// Returns null if the partition was removed or has another leader epoch.
    Partition* partition_of(const Job& job) const;
    void plan(const JobPtr& job);
    void await_metadata(const JobPtr& job, const Partition& partition);
    void dispatch();
    bool run(const JobPtr& job);
    void on_executed(const JobPtr& job, const base::Result<std::size_t>& result);
    void finish(Job& job, kafka::ErrorCode error);
    void log_failure(const base::Error& error);
    void forget_if_idle(std::uint64_t connection);

    BrokerContext& broker_;
    std::shared_ptr<remote_storage::SegmentReader> reader_;
    std::map<std::uint64_t, Client> clients_; ///< By connection.
    std::size_t running_ = 0;
    std::uint64_t sequence_ = 0;
    std::map<std::string, base::Instant> logged_at_;
    net::Timer timer_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

} // namespace broker
