#pragma once
// The client side of a fetch session (KIP-227), like Kafka's FetchSessionHandler. It tracks which partitions
// the next fetch must add, update or forget, at a cost proportional to the changes. No I/O; single-threaded.
// Uses topic ids (Fetch v13 and later).
//
//     plan.set(key, partition.fetch_state(), max_bytes);       // for each partition that moved
//     wire::FetchRequest request = plan.next();                // then fill replica state, waits and sizes
//     plan.handle_response(response) or plan.failed();                // in the order of the fetches
//
// Once a session exists, a second fetch may be sent before the first completes. The leader then completes the
// first one.

#include "kafka/replica/follower.h"
#include "kafka/wire/messages/fetch.h"

#include <unordered_map>
#include <unordered_set>

namespace replica {

class FetchPlan {
public:
    /// Adds the partition, or updates its fetch state for the next fetch.
    void set(const TopicPartitionId& key, const FetchState& state, std::int32_t max_bytes);
    /// Stops fetching the partition, for example after a leader change or an error.
    void remove(const TopicPartitionId& key);
    bool has(const TopicPartitionId& key) const { return partitions_.contains(key); }
    /// The state that the latest response refers to. Null if the partition was removed or a later fetch
    /// resent it.
    const FetchState* sent_state(const TopicPartitionId& key) const;
    std::size_t size() const { return partitions_.size(); }

    /// Whether a partition was added, changed or removed since the last fetch.
    bool has_changes() const { return !changed_.empty() || !forgotten_.empty(); }
    /// Builds the next fetch: session id, epoch, changed and forgotten partitions. REQUIRES: no fetch is in
    /// flight unless the session is established.
    wire::FetchRequest next();
    /// Handles a response. Returns false for a top-level error such as a lost session; the next fetch is then
    /// a full one.
    bool handle_response(const wire::FetchResponse& response);
    /// Reports that a fetch got no response. The next fetch opens a new session.
    void failed();

    std::int32_t session_id() const { return session_; }
    /// Whether both sides know the session, so that fetches may be pipelined.
    bool established() const { return epoch_ != 0; }
    void check_invariants() const;

private:
    struct Entry {
        FetchState state;
        std::int32_t max_bytes = 0;
        FetchState sent_state;
        bool in_session = false;   ///< The leader's session has the last sent state.
        bool readded = false;      ///< The session may have it from before its removal.
        std::uint64_t sent_in = 0; ///< The number of the fetch that last sent it.
        bool changed = false;      ///< listed in changed_
    };
    using Partitions = std::unordered_map<TopicPartitionId, Entry, TopicPartitionIdHash>;

    void reset_session(std::int32_t session_to_close);
    void add_to_request(wire::FetchRequest& request, const TopicPartitionId& key, Entry& entry);

    Partitions partitions_;
    std::vector<TopicPartitionId> changed_; ///< May include removed partitions.
    std::unordered_set<TopicPartitionId, TopicPartitionIdHash> forgotten_;
    std::int32_t session_ = 0;
    std::int32_t epoch_ = 0; ///< The epoch of the next fetch. 0 means a full fetch.
    std::uint64_t fetches_sent_ = 0;
    std::uint64_t fetches_completed_ = 0;
};

} // namespace replica
