#pragma once
// Replicates the partitions that one other broker leads, over one connection and one fetch session. A fetch
// waits at the leader and completes in the same turn as the append there. The next fetch acknowledges the
// records and is sent as soon as they are written. The cost of a poll is proportional to what changed, not to
// the number of partitions.
//
// If partitions are added or removed while a fetch waits, a second fetch on the same session makes the leader
// complete the first. A new leader thus sees its followers immediately instead of after
// replica.fetch.wait.max.ms. A failing partition backs off on its own while the others continue.
//
// Thread: the node's loop. Source: KIP-227, KIP-595.

#include "base/types.h"
#include "io/net/loop.h"
#include "kafka/replica/fetch_plan.h"
#include "kafka/wire/messages/fetch.h"

#include <boost/asio/awaitable.hpp>
#include <map>
#include <memory>

namespace client {
class Connection;
}

namespace broker {

class BrokerContext;
class Partition;

class ReplicaFetcher final : public std::enable_shared_from_this<ReplicaFetcher> {
public:
    using Key = replica::TopicPartitionId;

    ReplicaFetcher(BrokerContext& broker, base::BrokerId leader);
    ~ReplicaFetcher();

    /// Starts the connection loop. Call it once.
    void start();
    /// Fetches the partition from its log end. Call it again whenever the leader epoch changes.
    void follow(const Partition& partition);
    void unfollow(const Key& partition);
    bool idle() const { return plan_.size() == 0 && paused_.empty(); }
    /// The leader has re-registered, possibly at a new address. Ends the reconnect backoff.
    void leader_changed();
    /// Resumes the partitions that wait for the throttle or a backoff.
    void end_timed_pauses();
    /// Closes the connection. The fetcher does not access the broker afterwards.
    void stop();

private:
    template <class T>
    using Awaitable = boost::asio::awaitable<T>;
    using ConnectionPtr = std::shared_ptr<client::Connection>;
    struct Timers;

    void spawn(Awaitable<void> task);
    Awaitable<void> run();
    Awaitable<void> connect();
    Awaitable<void> poll(ConnectionPtr connection);
    base::Duration remaining_disk_delay(base::Instant taken) const;
    wire::FetchRequest next_request();
    /// A position within a fetch response.
    struct ResponsePosition {
        std::size_t topic = 0;
        std::size_t partition = 0;
    };
    /// Applies the response from `at`. Returns false if the time slice ended first; call it again to
    /// continue.
    bool apply_response(const wire::FetchResponse& response, ResponsePosition& at);
    void apply_partition_response(const Key& key, const wire::FetchResponse::PartitionData& answer);
    void schedule_send_changes();
    void send_changes();
    void begin_poll();
    void pause(const Key& key, base::Instant until);
    void resume_paused();
    void disconnect();

    BrokerContext& broker_;
    const base::BrokerId leader_;
    replica::FetchPlan plan_;
    std::unordered_map<Key, base::Instant, replica::TopicPartitionIdHash> paused_;
    base::Instant resume_at_ = base::Instant::max(); ///< When `resume_timer_` fires.
    ConnectionPtr connection_;                       ///< null while disconnected
    std::uint64_t fetches_sent_ = 0;                 ///< fetches on this connection
    std::int32_t fetches_in_flight_ = 0;             ///< fetches in flight
    std::int32_t failed_connections_ = 0;            ///< consecutive connections without a successful fetch
    std::size_t empty_responses_ = 0;                ///< Consecutive ones; see replica::fetch_wait().
    bool send_scheduled_ = false;
    bool applying_ = false; ///< Whether a response is being applied over several turns.
    bool stopped_ = false;
    net::Timer resume_timer_;
    std::unique_ptr<Timers> timers_;
};

} // namespace broker
