#pragma once
// Holds the remote batches that each connection has requested or will request next. A load outlives the fetch
// that started it, so consumers progress even if the store is slower than remote.fetch.max.wait.ms. Memory is
// limited per connection and per broker; only batches larger than a block exceed the limits. Thread: the
// node's loop.

#include "kafka/broker/tiered/reads/remote_read_scheduler.h"
#include "kafka/storage/log_results.h"
#include "kafka/storage/transaction_index.h"

#include <list>

namespace broker {

class RemoteBatchLoad;

/// How long a fetch that already has records waits for its other remote partitions.
inline constexpr auto remote_fetch_linger = std::chrono::milliseconds(50);

struct RemoteFetch {
    std::uint64_t connection = 0;
    base::Offset from, limit;
    std::size_t max_bytes = 0;
    bool at_least_one_batch = false;
    bool read_committed = false;
    bool may_repeat = false; ///< The caller may send only a part of the result, and request the rest again.
};

struct RemoteFetched {
    storage::Fetched records;
    std::vector<storage::AbortedTransaction> aborted;
    bool pending = false;      ///< There are no records yet. The wake-up callback follows.
    bool just_started = false; ///< The pending load is younger than remote_fetch_linger.
};

class RemoteFetchBuffer {
public:
    static constexpr std::size_t max_total_bytes = std::size_t{128} << 20U;
    static constexpr std::size_t max_connection_bytes = std::size_t{32} << 20U;

    /// `wake` schedules another attempt of a connection's waiting fetches. It must not call this object.
    RemoteFetchBuffer(net::Loop& loop, RemoteReadScheduler& scheduler,
                      std::function<void(std::uint64_t)> wake)
        : loop_(loop), scheduler_(scheduler), wake_(std::move(wake)), timer_(loop) {}

    /// REQUIRES: `fetch.from` is below the limit and the local log start offset. Errors: see
    /// RemoteReadStatus.
    base::Result<RemoteFetched> read(const Partition& partition, const RemoteFetch& fetch);
    /// Call this when the results of read() are sent. Until then, they can be read again.
    void on_response(std::uint64_t connection);
    void connection_closed(std::uint64_t connection);
    std::size_t bytes() const { return bytes_; }

private:
    struct Block {
        replica::TopicPartitionId key;
        base::LeaderEpoch epoch;
        bool read_committed = false;
        base::Offset from;
        std::shared_ptr<RemoteBatchLoad> load;
        RemoteReadHandle status;
        std::size_t bytes = 0; ///< What it counts towards the limits.
        base::Instant linger_until{}, used_at{};
        /// An idle block was read ahead, or its records or its error were sent.
        enum class Use { idle, awaited, returned, exhausted } use = Use::idle;
        bool has_read_ahead = false;

        bool loaded() const { return status->done && status->error == kafka::ErrorCode::none; }
    };
    struct Client {
        std::list<Block> blocks;
        std::size_t bytes = 0;
        bool out_of_memory = false; ///< A load could not start, and none is tried until something changes.
    };

    static Block* find(Client& client, const Partition& partition, bool read_committed, base::Offset offset);
    /// Appends batches to `into`, and returns whether it reached the end of the block.
    static bool take(const Block& block, const RemoteFetch& fetch, RemoteFetched& into);
    Block& load(const Partition& partition, const RemoteFetch& fetch, base::Offset from, std::size_t size);
    void read_ahead(Block& after, const Partition& partition, const RemoteFetch& fetch);
    void on_loaded(std::uint64_t connection, Block& block);
    std::size_t block_size(std::size_t wanted) const;
    bool make_room(Client& client, std::size_t size);
    void resize(Client& client, Block& block, std::size_t size);
    std::size_t drop_if(Client& client, const std::function<bool(const Block&)>& condition);
    void sweep();

    net::Loop& loop_;
    RemoteReadScheduler& scheduler_;
    std::function<void(std::uint64_t)> wake_;
    std::map<std::uint64_t, Client> clients_; ///< By connection.
    std::size_t bytes_ = 0;
    net::Timer timer_;
};

} // namespace broker
