#pragma once
// EventHistory holds the most recent events of a cluster, in the format in which they are stored. Denied
// requests, consumer group events and all other events each have their own limit, so that a flood of one kind
// does not evict the others. It does no I/O. One thread at a time.

#include "api/events/events.h"

#include <array>
#include <deque>
#include <string_view>

namespace local {

class EventHistory {
public:
    /// The limits of each of the three kinds of events.
    static constexpr std::size_t max_events = 2'000;
    static constexpr std::size_t max_bytes = 1U << 20U;
    static constexpr std::int64_t max_age_ms = std::int64_t{30} * 24 * 3'600'000;

    /// Reads the result of serialize(), followed by any results of add(). It stops at the first damaged
    /// entry, and skips events that have expired or are implausible. Any other input gives an empty history.
    static EventHistory parse(std::string_view bytes, std::int64_t now_ms);

    /// Adds an event and returns the bytes to append to the stored history. An event that exceeds `max_bytes`
    /// is ignored, and the result is empty.
    std::string add(const api::Event& event);
    /// Oldest first.
    std::vector<api::Event> events() const;
    std::string serialize() const;

private:
    struct Entry {
        std::uint64_t sequence = 0;
        std::string bytes; ///< The size and the CRC-32C of the encoded event, then the event.
    };
    struct Queue {
        std::deque<Entry> entries;
        std::size_t bytes = 0;
    };
    std::vector<const Entry*> sorted_entries() const;

    std::array<Queue, 3> queues_;
    std::uint64_t next_sequence_ = 0;
};

} // namespace local
