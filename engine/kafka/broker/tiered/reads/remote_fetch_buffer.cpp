#include "kafka/broker/tiered/reads/remote_fetch_buffer.h"

#include "kafka/broker/replication/partition.h"
#include "kafka/broker/tiered/reads/remote_operation.h"

#include <algorithm>

namespace broker {

using base::Offset;

namespace {

/// The minimum also limits the number of blocks, which are searched linearly.
constexpr std::size_t min_remote_block_bytes = std::size_t{256} << 10U;
constexpr std::size_t max_remote_block_bytes = std::size_t{4} << 20U;
/// Also the time between retries of a failed load, because some clients fetch again without a backoff.
constexpr auto remote_sweep_interval = std::chrono::milliseconds(250);
/// An unused block may be evicted after the first time, even if it is awaited, and is dropped after the
/// second.
constexpr auto remote_block_protection = std::chrono::seconds(5),
               remote_block_lifetime = std::chrono::seconds(60);

} // namespace

base::Result<RemoteFetched> RemoteFetchBuffer::read(const Partition& partition, const RemoteFetch& fetch) {
    const base::Instant now = loop_.turn_time();
    if (!timer_.armed()) timer_.set_after(remote_sweep_interval, [this] { sweep(); });

    Client& client = clients_[fetch.connection];
    if (fetch.may_repeat) {
        drop_if(client, [&](const Block& old) {
            return old.key == partition.key() && old.loaded() && old.load->next_offset <= fetch.from;
        });
    }

    RemoteFetched result{.records = {{}, fetch.from}, .aborted = {}, .pending = true};
    Block* block = find(client, partition, fetch.read_committed, fetch.from);
    if (!block) {
        const std::size_t size = block_size(fetch.max_bytes);
        client.out_of_memory = client.out_of_memory || !make_room(client, size);
        if (client.out_of_memory) return result;

        block = &load(partition, fetch, fetch.from, size);
        block->use = Block::Use::awaited;
        block->linger_until = now + remote_fetch_linger;
    }

    block->used_at = now;
    if (!block->status->done) {
        block->use = Block::Use::awaited;
        result.just_started = now < block->linger_until;
        return result;
    }

    if (!block->loaded()) {
        if (block->use == Block::Use::idle) return result; // sweep() allows the next attempt.
        block->use = Block::Use::returned;
        return base::Error(block->status->error);
    }

    result.pending = false;
    while (block && block->loaded()) {
        const bool exhausted = take(*block, fetch, result);
        block->use = exhausted && !fetch.may_repeat ? Block::Use::exhausted : Block::Use::returned;
        block->used_at = now;
        read_ahead(*block, partition, fetch);
        block =
            exhausted ? find(client, partition, fetch.read_committed, result.records.next_offset) : nullptr;
    }

    return result;
}

RemoteFetchBuffer::Block* RemoteFetchBuffer::find(Client& client, const Partition& partition,
                                                  bool read_committed, Offset offset) {
    const replica::TopicPartitionId key = partition.key();
    for (Block& block : client.blocks) {
        if (block.key != key || block.epoch != partition.leader_epoch() ||
            block.read_committed != read_committed)
            continue;
        if (offset == block.from ||
            (block.loaded() && offset > block.from && offset < block.load->next_offset))
            return &block;
    }

    return nullptr;
}

bool RemoteFetchBuffer::take(const Block& block, const RemoteFetch& fetch, RemoteFetched& into) {
    const base::Buffer& batches = block.load->batches;
    const Offset from = into.records.next_offset;
    const std::size_t taken = into.records.bytes();

    std::size_t begin = block.load->position_before(from), size = 0;
    records::BatchWalker walker(batches.bytes().subspan(begin));
    while (const auto at = walker.next()) {
        if (at->header.last_offset() < from.value) {
            begin += at->bytes.size();
            continue;
        }

        const bool forced = fetch.at_least_one_batch && taken + size == 0;
        if (at->header.next_offset() > fetch.limit.value ||
            (!forced && taken + size + at->bytes.size() > fetch.max_bytes))
            break;

        size += at->bytes.size();
        into.records.next_offset = Offset(at->header.next_offset());
    }
    if (size == 0) return false;

    // A small response that the client does not read must not keep a large block in memory.
    const base::Buffer slice = batches.slice(begin, size);
    into.records.data.push_back(size < batches.size() / 8 ? base::Buffer::copy_of(slice.bytes()) : slice);

    constexpr auto marker = &storage::AbortedTransaction::last_offset;
    const auto& aborted = block.load->aborted;
    for (auto at = std::ranges::lower_bound(aborted, from, {}, marker); at != aborted.end(); ++at) {
        if (at->first_offset < into.records.next_offset) {
            const auto place = std::ranges::lower_bound(into.aborted, at->last_offset, {}, marker);
            if (place == into.aborted.end() || place->last_offset != at->last_offset)
                into.aborted.insert(place, *at);
        }
        if (at->last_stable_offset >= into.records.next_offset) break;
    }

    return begin + size == batches.size();
}

// ---- loads

RemoteFetchBuffer::Block& RemoteFetchBuffer::load(const Partition& partition, const RemoteFetch& fetch,
                                                  Offset from, std::size_t size) {
    Client& client = clients_.at(fetch.connection);
    Block& block = client.blocks.emplace_back();
    block.key = partition.key();
    block.epoch = partition.leader_epoch();
    block.read_committed = fetch.read_committed;
    block.from = from;
    block.used_at = loop_.turn_time();

    block.load = std::make_shared<RemoteBatchLoad>(from, fetch.limit, size, fetch.read_committed);
    block.status =
        scheduler_.start(fetch.connection, partition, block.load,
                         [this, connection = fetch.connection, &block] { on_loaded(connection, block); });
    resize(client, block, size);
    return block;
}

void RemoteFetchBuffer::read_ahead(Block& after, const Partition& partition, const RemoteFetch& fetch) {
    Client& client = clients_.at(fetch.connection);
    const Offset from = after.load->next_offset;

    // Blocks grow while a consumer keeps reading, which hides the latency of the store.
    const std::size_t size = block_size(std::max(fetch.max_bytes, 2 * after.bytes));
    const bool has_room =
        client.bytes + size <= max_connection_bytes / 2 && bytes_ + size <= max_total_bytes / 2;
    if (after.has_read_ahead || !has_room || from >= std::min(fetch.limit, partition.local_log_start()))
        return;

    after.has_read_ahead = true;
    if (!find(client, partition, fetch.read_committed, from)) load(partition, fetch, from, size);
}

void RemoteFetchBuffer::on_loaded(std::uint64_t connection, Block& block) {
    Client& client = clients_.at(connection);
    const std::size_t size =
        block.load->batches.size() + block.load->aborted.size() * sizeof(storage::AbortedTransaction);
    resize(client, block, std::max(size, min_remote_block_bytes));
    block.used_at = loop_.turn_time();

    if (std::exchange(client.out_of_memory, false) || block.use == Block::Use::awaited) wake_(connection);
    // The error of a read-ahead may be outdated when the consumer gets there.
    if (!block.loaded() && block.use == Block::Use::idle)
        drop_if(client, [&](const Block& other) { return &other == &block; });
}

// ---- memory

std::size_t RemoteFetchBuffer::block_size(std::size_t wanted) const {
    const std::size_t fair_share = max_total_bytes / (2 * clients_.size());
    return std::clamp(std::min(wanted, fair_share), min_remote_block_bytes, max_remote_block_bytes);
}

bool RemoteFetchBuffer::make_room(Client& client, std::size_t size) {
    const base::Instant stale = loop_.turn_time() - remote_block_protection;
    const auto rank = [](const Block& block) {
        return std::pair(block.use != Block::Use::idle, block.used_at);
    };

    while (client.bytes + size > max_connection_bytes || bytes_ + size > max_total_bytes) {
        const bool own_limit = client.bytes + size > max_connection_bytes;

        Client* owner = nullptr;
        const Block* victim = nullptr;
        for (auto& [connection, other] : clients_) {
            if (own_limit && &other != &client) continue;
            for (const Block& block : other.blocks) {
                const bool has_more = other.bytes - block.bytes >= client.bytes + size;
                const bool evictable = block.use == Block::Use::idle || block.used_at < stale || has_more;
                // A tie goes to the later block, which is less likely to be loading already.
                if (!evictable || (victim && rank(*victim) < rank(block))) continue;
                owner = &other;
                victim = &block;
            }
        }

        if (!victim) return false;
        if (owner != &client && victim->use == Block::Use::awaited) owner->out_of_memory = true;
        drop_if(*owner, [&](const Block& block) { return &block == victim; });
    }

    return true;
}

void RemoteFetchBuffer::resize(Client& client, Block& block, std::size_t size) {
    client.bytes = client.bytes - block.bytes + size;
    bytes_ = bytes_ - block.bytes + size;
    block.bytes = size;
}

std::size_t RemoteFetchBuffer::drop_if(Client& client, const std::function<bool(const Block&)>& condition) {
    for (Block& block : client.blocks)
        if (condition(block)) resize(client, block, 0);
    return client.blocks.remove_if([](const Block& block) { return block.bytes == 0; });
}

void RemoteFetchBuffer::on_response(std::uint64_t connection) {
    const auto found = clients_.find(connection);
    if (found == clients_.end()) return;
    Client& client = found->second;
    drop_if(client, [](const Block& block) { return block.use == Block::Use::exhausted; });
    for (Block& block : client.blocks)
        if (block.use == Block::Use::returned) block.use = Block::Use::idle;
    client.out_of_memory = false;
}

void RemoteFetchBuffer::connection_closed(std::uint64_t connection) {
    if (const auto client = clients_.extract(connection)) bytes_ -= client.mapped().bytes;
}

void RemoteFetchBuffer::sweep() {
    const base::Instant expired = loop_.turn_time() - remote_block_lifetime;
    const auto is_obsolete = [&](const Block& block) {
        return block.status->done &&
               (block.used_at < expired || (!block.loaded() && block.use == Block::Use::idle));
    };

    for (auto& [connection, client] : clients_) {
        const bool dropped = drop_if(client, is_obsolete) > 0;
        if (std::exchange(client.out_of_memory, false) || dropped) wake_(connection);
    }

    std::erase_if(clients_, [](const auto& client) { return client.second.blocks.empty(); });
    if (!clients_.empty()) timer_.set_after(remote_sweep_interval, [this] { sweep(); });
}

} // namespace broker
