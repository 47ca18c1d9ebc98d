#pragma once
// ShareFetch and ShareAcknowledge (APIs 78 and 79, KIP-932). Share group members acquire records from
// partitions that this broker leads and acknowledge them, separately or with the next fetch. A fetch waits
// until enough records can be acquired or it times out. When records become available, the partition's
// waiting fetches are re-evaluated once, at the end of the turn. Thread: the node's loop.
//
// share_fetch.cpp has sessions, waiting and responses, share_fetch_read.cpp reads and acquires records, and
// share_acknowledge.cpp handles acknowledgements.

#include "io/net/loop.h"
#include "kafka/broker/coordinators/share_partitions.h"
#include "kafka/node/request.h"
#include "kafka/replica/waiting_fetches.h"
#include "kafka/shares/share_sessions.h"
#include "kafka/storage/log_results.h"
#include "kafka/storage/transaction_index.h"
#include "kafka/wire/messages/groups/share_fetch.h"

#include <map>
#include <memory>
#include <unordered_map>

namespace broker {

class BrokerContext;
class Partition;

class ShareFetchHandler {
public:
    explicit ShareFetchHandler(BrokerContext& broker);
    ~ShareFetchHandler();

    void fetch(node::Request request);
    void acknowledge(node::Request request);
    std::map<std::string, std::int64_t> acquired_records() const { return partitions_.acquired_records(); }

    // ---- notifications from the broker

    /// The partition's high watermark has advanced.
    void on_committed(const replica::TopicPartitionId& partition);
    /// The partition's leader or epoch has changed, or it was deleted.
    void leader_changed(const replica::TopicPartitionId& partition);
    /// A read of the remote tier has ended.
    void on_remote_read(std::uint64_t connection);
    void connection_closed(std::uint64_t connection);

private:
    static constexpr std::int16_t first_renew_version = 2; ///< The first version with RENEW (KIP-1222).
    using Key = shares::TopicPartition;
    using FetchId = replica::WaitingFetches::FetchId;
    using Row = wire::ShareFetchResponse::PartitionData;

    /// A ShareFetch request in progress.
    struct Fetch {
        explicit Fetch(node::Request from) : request(std::move(from)) {}
        node::Request request;
        wire::ShareFetchRequest body;
        shares::Member member;
        std::uint64_t connection = 0;
        base::Instant received{}, deadline{};
        bool reads = false;            ///< Whether it still needs records.
        std::size_t acknowledging = 0; ///< Partitions whose acknowledgements are not yet stored.
        kafka::ErrorCode refused = kafka::ErrorCode::none;
        std::map<Key, Row> rows;
        std::int64_t bytes = 0;
    };
    using FetchPtr = std::shared_ptr<Fetch>;
    /// A partition from which the fetch may acquire records.
    struct Part {
        shares::ShareKey key;
        Partition* partition;
        SharePartitions::LoadedPartition shared;
        base::Offset limit; ///< The offset up to which the group may read.
        storage::Fetched read;
        std::vector<storage::AbortedTransaction> aborted; ///< Within `read`, if the group is read_committed.
        bool remote = false, pending = false;             ///< See RemoteFetched.
    };
    struct Parts {
        std::vector<Part> found;
        bool failed = false; ///< Whether any partition has an error.
        std::int64_t bytes = 0;
    };

    // share_fetch.cpp
    base::Result<> check(const Fetch& fetch) const;
    kafka::ErrorCode open_session(const Fetch& fetch);
    void refuse(Fetch& fetch, const base::Error& why);
    /// Completes the fetch with records, or makes it wait. With `last`, it completes in any case.
    void try_complete(const FetchPtr& fetch, bool last);
    void wait(const FetchPtr& fetch, const std::vector<replica::TopicPartitionId>& partitions);
    void mark_ready(const replica::TopicPartitionId& partition);
    void mark_ready(const std::vector<FetchId>& ids);
    void retry_ready();
    void reply_if_complete(const FetchPtr& fetch);
    void reply(Fetch& fetch);
    void leave(const shares::Member& member);
    void arm_timer();

    // share_fetch_read.cpp
    Parts find(Fetch& fetch, shares::ShareSessions::Session& session);
    /// Returns NONE for an unknown topic, which is reported separately.
    kafka::ErrorCode authorize_read(const node::Request& request, const base::TopicId& topic) const;
    /// Fills `part` with the next records of its share partition.
    base::Result<> read(const Fetch& fetch, Part& part, std::int64_t max_bytes, bool first) const;
    void read_all(Fetch& fetch, Parts& parts) const;
    /// Returns the number of records acquired.
    std::int64_t acquire(Fetch& fetch, Part& part, std::int64_t record_budget);
    static std::vector<shares::FetchedBatch> batches_of(const Part& part);

    // share_acknowledge.cpp
    using ResultCallback = std::function<void(const Key&, const base::Result<>&)>;
    /// The acknowledgement types that a request may use, depending on its version.
    struct AcknowledgeOptions {
        shares::AcknowledgeType newest = shares::AcknowledgeType::reject;
        bool renews = false; ///< The request's is_renew_ack flag.
    };
    template <class Topics>
    void acknowledge_each(const node::Request& request, const shares::Member& member, const Topics& topics,
                          AcknowledgeOptions options, const ResultCallback& on_result);
    void acknowledge_partition(const shares::ShareKey& key, const std::string& member,
                               const std::vector<shares::Acknowledgement>& acknowledgements,
                               AcknowledgeOptions options, const SharePartitions::OnDone& done);
    void acknowledge_in_fetch(const FetchPtr& fetch);
    struct Acknowledging;
    void reply(Acknowledging& pending);

    BrokerContext& broker_;
    std::shared_ptr<ShareFetchHandler*> alive_;
    SharePartitions partitions_;
    shares::ShareSessions sessions_;
    replica::WaitingFetches waiting_;
    std::unordered_map<FetchId, FetchPtr> fetches_;
    std::vector<FetchId> ready_; ///< Re-evaluated at the end of this turn.
    FetchId next_id_ = 1;
    net::Timer timer_;
    base::Instant timer_at_{};
};

/// Errors: INVALID_REQUEST (a missing id, or a member id that is too long), UNSUPPORTED_VERSION (share groups
/// are disabled), GROUP_AUTHORIZATION_FAILED (no Read permission on the group).
base::Result<> check_share_member(BrokerContext& broker, const node::Request& request,
                                  const std::optional<std::string>& group,
                                  const std::optional<std::string>& member);

} // namespace broker
