#include "kafka/capture/ring.h"

#include <algorithm>
#include <tuple>

namespace capture {

namespace {

constexpr std::size_t block_bytes = 256 << 10;

auto fixed_size_fields(api::Exchange& it) {
    return std::tie(it.number, it.time_us, it.broker, it.of_node, it.api, it.version, it.latency,
                    it.broken_off, it.rule, it.request.size, it.request.kept, it.response.size,
                    it.response.kept);
}

/// Calls `take` with each field in storage order.
template <class Take>
void for_each_stored_field(api::Exchange& it, bool all, Take take) {
    const auto each = [&](auto&... parts) { (take(parts), ...); };
    std::apply(each, fixed_size_fields(it));
    take(it.client.id);
    if (all) {
        each(it.client.software, it.client.version, it.client.listener, it.client.principal, it.from, it.to,
             it.request.bytes, it.response.bytes);
    }
}

template <class Part>
void pack_field(base::Byte*& at, const Part& part) {
    if constexpr (std::is_trivially_copyable_v<Part>) {
        std::memcpy(at, &part, sizeof part);
        at += sizeof part;
    } else {
        pack_field(at, static_cast<std::uint32_t>(part.size()));
        at = std::copy_n(reinterpret_cast<const base::Byte*>(part.data()), part.size(), at);
    }
}

template <class Part>
void unpack_field(const base::Byte*& at, Part& part) {
    if constexpr (std::is_trivially_copyable_v<Part>) {
        std::memcpy(&part, at, sizeof part);
        at += sizeof part;
    } else {
        std::uint32_t size = 0;
        unpack_field(at, size);
        part.assign(at, at + size);
        at += size;
    }
}

api::Exchange unpack_exchange(const base::Byte* at, bool all) {
    api::Exchange it;
    for_each_stored_field(it, all, [&](auto& part) { unpack_field(at, part); });
    return it;
}

} // namespace

api::Exchange Ring::Packed::unpack_summary() const {
    return unpack_exchange(bytes.data(), false);
}

api::Exchange Ring::Packed::unpack() const {
    return unpack_exchange(bytes.data(), true);
}

void Ring::keep(api::Exchange& exchange) {
    std::size_t size = 0;
    for_each_stored_field(exchange, true, [&]<class Part>(const Part& part) {
        if constexpr (std::is_trivially_copyable_v<Part>)
            size += sizeof part;
        else
            size += sizeof(std::uint32_t) + part.size();
    });

    const std::lock_guard lock(mutex_);
    if (blocks_.empty() || blocks_.back().used + sizeof size + size > blocks_.back().bytes.size()) {
        const std::size_t wanted = std::max(block_bytes, sizeof size + size);
        for (size_ += wanted; size_ > capacity_bytes_ && !blocks_.empty(); blocks_.pop_front())
            size_ -= blocks_.front().bytes.size();
        blocks_.push_back({base::Buffer::uninitialised(wanted)});
    }

    Block& block = blocks_.back();
    block.last = exchange.number = ++last_number_;

    base::Byte* at = &block.bytes.writable()[block.used];
    pack_field(at, size);
    for_each_stored_field(exchange, true, [&](const auto& part) { pack_field(at, part); });
    block.used += sizeof size + size;
}

std::uint64_t Ring::last() const {
    const std::lock_guard lock(mutex_);
    return last_number_;
}

std::vector<Ring::Packed> Ring::since(std::uint64_t after) const {
    std::unique_lock lock(mutex_);
    const std::vector<Block> blocks(std::ranges::upper_bound(blocks_, after, {}, &Block::last),
                                    blocks_.end());
    lock.unlock();

    std::vector<Packed> found;
    for (const Block& block : blocks) {
        for (std::size_t at = 0, size = 0; at < block.used; at += sizeof size + size) {
            const base::Byte* head = block.bytes.data() + at;
            std::uint64_t number = 0;
            unpack_field(head, size);
            unpack_field(head, number);
            if (number > after) found.push_back({block.bytes.slice(at + sizeof size, size)});
        }
    }

    return found;
}

} // namespace capture
