#pragma once
// Fetch (API 1): returns whole batches, immediately or once min_bytes are available. As in Kafka, a partition
// counts towards min_bytes up to its partition_max_bytes. Consumers read up to the high watermark, from the
// leader or a replica in their rack. Followers read up to the log end, and their fetch offset reports their
// position. With a fetch session, the cost of a poll is proportional to what changed. A waiting fetch is
// woken at most once per turn. A second fetch on a session completes the waiting one, so a follower can add
// partitions without delay. Thread: the node's loop. Source: KIP-227, KIP-392, KIP-405, KIP-595, KIP-951.

#include "io/net/loop.h"
#include "kafka/node/request.h"
#include "kafka/replica/fetch_sessions.h"
#include "kafka/replica/waiting_fetches.h"
#include "kafka/wire/messages/fetch.h"

#include <unordered_map>

namespace metadata {
struct TopicInfo;
}

namespace broker {

class BrokerContext;
class Partition;
struct RemoteFetch;

class FetchHandler {
public:
    explicit FetchHandler(BrokerContext& broker);
    ~FetchHandler();

    void handle(node::Request request);
    /// Called when `bytes` were appended to a partition that this broker leads. Followers can now fetch them.
    void on_appended(const replica::TopicPartitionId& partition, std::int64_t bytes);
    /// Called when `bytes` more bytes of the partition have become readable for consumers.
    void on_committed(const replica::TopicPartitionId& partition, std::int64_t bytes);
    /// Completes the fetches on a partition whose leader or log start offset changed, or that was deleted.
    void on_partition_changed(const replica::TopicPartitionId& partition);
    /// Re-evaluates the connection's fetches, because a read of the remote tier has ended.
    void on_remote_read(std::uint64_t connection);
    void connection_closed(std::uint64_t connection);
    std::size_t sessions() const { return sessions_.size(); }
    std::size_t waiting() const { return fetches_.size(); }

private:
    using Key = replica::TopicPartitionId;
    using FetchId = replica::WaitingFetches::FetchId;
    /// A fetch in progress. Its partitions are in `context`, not in `body`.
    struct Fetch {
        node::Request request;
        wire::FetchRequest body;
        replica::FetchContext context;
        std::uint64_t connection = 0;
        base::BrokerId follower = base::no_broker; ///< no_broker for a consumer.
        std::int64_t broker_epoch = -1;            ///< The follower's broker epoch.
        base::Instant deadline{};                  ///< From max_wait_ms.
        base::Instant received{};
    };
    /// The data read for a fetch.
    struct Read {
        std::vector<replica::FetchRead> parts;
        std::vector<wire::FetchResponse::NodeEndpoint> endpoints;
        std::int64_t bytes = 0;
        std::int64_t offered = 0;  ///< Counts towards min_bytes: `bytes` plus what did not fit.
        bool must_respond = false; ///< Set after an error or a diverging epoch, when waiting would not help.
        bool first_read = false;   ///< The first read of this fetch, which reports a follower's position.
        bool remote_pending = false;      ///< A partition waits for the remote tier.
        bool remote_just_started = false; ///< See RemoteFetched::just_started.
    };

    // fetch.cpp
    void complete_previous_fetch(const wire::FetchRequest& body, std::uint64_t connection);
    static bool has_enough(const Fetch& fetch, const Read& read);
    /// When the fetch completes unless more records arrive. It may be in the past.
    base::Instant respond_at(const Fetch& fetch, const Read& read) const;
    void wait(Fetch fetch, const Read& read);
    /// Re-evaluates the fetches at the end of the turn. With `changed`, they complete even below min_bytes.
    void mark_ready(const std::vector<FetchId>& ids, bool changed = false);
    void respond_to_ready();
    /// Removes a waiting fetch. Returns nullopt if its client has disconnected.
    std::optional<Fetch> take_waiting(FetchId id);
    void finish(FetchId id);
    void reply(Fetch& fetch, Read read);
    void arm_timer();

    // fetch_read.cpp
    /// Whether the fetch is from a read_committed consumer.
    static bool reads_committed(const Fetch& fetch);
    Read read(Fetch& fetch, bool first_read);
    void read_item(Fetch& fetch, const replica::FetchItem& item, Read& into, replica::FetchRead& part);
    void read_remote(const RemoteFetch& remote, const Partition& partition, Read& into,
                     replica::FetchRead& part);
    kafka::ErrorCode find(Fetch& fetch, const replica::FetchItem& item, Partition*& partition) const;
    /// `topic` is null if it does not exist.
    kafka::ErrorCode authorize_read(const Fetch& fetch, const replica::FetchItem& item,
                                    const metadata::TopicInfo* topic) const;
    /// Returns false if the partition's response is complete without records.
    bool check_position(Fetch& fetch, const replica::FetchItem& item, Partition& partition, Read& into,
                        wire::FetchResponse::PartitionData& answer);
    /// Whether the follower is throttled (KIP-73): it is out of sync and listed in the topic's configuration.
    bool throttle_applies(base::BrokerId follower, const Partition& partition) const;
    /// Whether the follower is throttled and the replication quota is used up.
    bool is_over_replication_quota(base::BrokerId follower, const Partition& partition) const;
    bool redirect_to_follower(const Fetch& fetch, const replica::FetchItem& item, Partition& partition,
                              wire::FetchResponse::PartitionData& answer);
    /// Whether a consumer was recently redirected to a follower. If so, followers get the high watermark at
    /// once.
    bool has_follower_reads(const Key& partition);

    BrokerContext& broker_;
    base::Rng rng_;
    replica::FetchSessions sessions_;
    replica::WaitingFetches waiting_;
    std::unordered_map<FetchId, Fetch> fetches_;
    std::unordered_map<std::uint64_t, std::vector<FetchId>> by_connection_;
    std::unordered_map<replica::FetchSessionId, FetchId> by_session_;
    std::unordered_map<Key, base::Instant, replica::TopicPartitionIdHash>
        follower_reads_until_; ///< Expiry times.
    struct Ready {
        FetchId id;
        bool changed;
    };
    std::vector<Ready> ready_; ///< Re-evaluated at the end of this turn.
    FetchId next_id_ = 1;
    net::Timer timer_;
    base::Instant timer_at_{};
    std::shared_ptr<FetchHandler*> alive_;
};

} // namespace broker
