#pragma once
// The broker side of fetch sessions. A client lists its partitions once; later requests and responses contain
// only changes. An append marks the partition in each session, and a fetch reads only marked partitions. No
// I/O. Thread: the node's loop. Source: KIP-227, KIP-516.
//
// Usage: call begin(), and respond at once if it sets an error. Read each item of due(). If there is enough
// data, send reply(). Otherwise wait in WaitingFetches, on wait_key() or, without a session, on the
// partitions.

#include "kafka/replica/types.h"
#include "kafka/wire/messages/fetch.h"

#include "base/rng.h"

#include <list>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>

namespace replica {

using FetchSessionId = std::int32_t;

/// One partition that a fetch asks for.
struct FetchItem {
    std::string topic;    ///< The topic name before v13, otherwise empty.
    TopicPartitionId key; ///< The topic id is zero for an unknown name.
    wire::FetchRequest::FetchPartition fetch_params;
    // The values in the last response, or -1 if none was sent.
    std::int64_t sent_high_watermark = -1;
    std::int64_t sent_log_start = -1;
    bool failed = false; ///< The last response was an error.
    bool due = false;    ///< Managed by FetchSessions.
};

/// The state of one fetch request in progress.
struct FetchContext {
    kafka::ErrorCode error = kafka::ErrorCode::none; ///< A top-level error; no partitions are returned.
    FetchSessionId session = 0;                      ///< 0 if there is no session.
    bool incremental = false;                        ///< The response contains only changed partitions.
    bool follower = false;
    std::vector<FetchItem> own; ///< The requested partitions, if there is no session.
};

/// The result of reading one item. `data.partition_index` need not be set.
struct FetchRead {
    FetchItem* item = nullptr;
    wire::FetchResponse::PartitionData data;
    /// The response was already full. The item stays due and is read first next time. Its high watermark and
    /// log start offset are still sent.
    bool passed_over = false;
    // Set by FetchSessions::reply().
    bool stays_due = false;
    bool served = false;
    std::int64_t offsets = 0; ///< How far the records advance the fetch offset. Only for metrics.
};

class FetchSessions {
public:
    struct Options {
        std::size_t max_sessions = 1000; ///< max.incremental.fetch.session.cache.slots
        base::Duration keep =
            std::chrono::minutes(2); ///< The minimum age for eviction by a session of equal rank.
    };
    /// Returns the id for a topic name, or zero if the topic is unknown.
    using Resolve = std::function<base::TopicId(const std::string&)>;

    explicit FetchSessions(base::Rng& rng) : FetchSessions(rng, Options()) {}
    FetchSessions(base::Rng& rng, Options options);
    ~FetchSessions();

    /// Opens, continues, replaces or closes a session as requested, and stores the request's partitions in
    /// it. It may set `error` to FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH or
    /// FETCH_SESSION_TOPIC_ID_ERROR.
    FetchContext begin(const wire::FetchRequest& request, std::int16_t version, base::Instant now,
                       const Resolve& resolve);
    /// Returns the items to read: the marked ones of a session, or all if there is no session. The pointers
    /// are valid until reply() or the next begin(). Sets context.error if the session was closed while the
    /// fetch waited.
    std::vector<FetchItem*> due(FetchContext& context, const Resolve& resolve);
    /// Builds the response. REQUIRES: `reads` matches the preceding due(), in order.
    wire::FetchResponse reply(const FetchContext& context, std::vector<FetchRead> reads);

    enum class PartitionChange {
        appended,  ///< Records were appended. Wakes followers.
        committed, ///< The high watermark moved. Wakes consumers; followers learn it later.
        changed,   ///< The leader or log start changed, or it was deleted. Wakes every fetch.
    };
    /// Marks the partition in every session that has it. Returns the sessions whose waiting fetch should wake
    /// (see wait_key). The result is valid until the next call.
    const std::vector<FetchSessionId>& mark(const TopicPartitionId& partition, PartitionChange change);

    /// The pseudo-partition on which a session's fetch waits in WaitingFetches. No real topic has id zero.
    static TopicPartitionId wait_key(FetchSessionId session) { return {base::TopicId(), session}; }

    std::size_t size() const { return sessions_.size(); }
    /// Partitions in all sessions.
    std::size_t partitions() const { return partitions_; }
    std::uint64_t evictions() const { return evictions_; }
    void check_invariants() const;

private:
    struct Session;
    using Items = std::list<FetchItem>;
    struct Link {
        Session* session;
        Items::iterator item;
    };

    Session* find(FetchSessionId id);
    Session* open(bool follower, bool by_id, std::size_t size, base::Instant now);
    bool make_room(bool follower, std::size_t size, base::Instant now);
    void close(FetchSessionId id);
    kafka::ErrorCode continue_session(const wire::FetchRequest& request, bool by_id, base::Instant now);
    void update_partitions(Session& session, const wire::FetchRequest& request, bool by_id,
                           const Resolve& resolve);
    void forget(Session& session, const wire::FetchRequest& request, bool by_id);
    void remove(Session& session, Items::iterator item);
    void link(Session& session, Items::iterator item);
    void unlink(Session& session, Items::iterator item);
    void list(Session& session, Items::iterator item);
    void resolve_again(Session& session, Items::iterator item, const Resolve& resolve);
    bool must_respond(const FetchItem& item, const wire::FetchResponse::PartitionData& data) const;
    void requeue_items(Session& session, const std::vector<FetchRead>& reads);

    base::Rng& rng_;
    Options options_;
    std::map<FetchSessionId, std::unique_ptr<Session>> sessions_;
    std::unordered_map<TopicPartitionId, std::vector<Link>, TopicPartitionIdHash> links_;
    std::vector<FetchSessionId> sessions_to_wake_;
    std::size_t partitions_ = 0;
    std::uint64_t evictions_ = 0;
};

} // namespace replica
