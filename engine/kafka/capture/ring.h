// A ring buffer of the newest exchanges, packed into large blocks. Separate objects would fragment the heap
// and slow down the brokers' allocations. Any thread.
#pragma once

#include "api/commands/wire_commands.h"

#include <deque>
#include <mutex>

namespace capture {

class Ring {
public:
    /// One exchange in its packed form.
    struct Packed {
        base::Buffer bytes;
        /// Unpacks only the numeric fields and the client ID, which is enough for most filtering.
        api::Exchange unpack_summary() const;
        /// Unpacks everything except the fields that fill_summary() derives.
        api::Exchange unpack() const;
    };

    /// The capacity is allocated in whole blocks.
    explicit Ring(std::size_t capacity_bytes) : capacity_bytes_(capacity_bytes) {}

    /// Stores the exchange and assigns it the next number.
    void keep(api::Exchange& exchange);
    std::uint64_t last() const;
    /// Returns the exchanges with a number above `after`, oldest first.
    std::vector<Packed> since(std::uint64_t after) const;

private:
    struct Block {
        base::Buffer bytes; ///< The first `used` bytes are immutable.
        std::size_t used = 0;
        std::uint64_t last = 0;
    };

    const std::size_t capacity_bytes_;
    mutable std::mutex mutex_;
    std::deque<Block> blocks_;
    std::size_t size_ = 0;
    std::uint64_t last_number_ = 0;
};

} // namespace capture
