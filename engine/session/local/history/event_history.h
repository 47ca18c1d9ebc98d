#pragma once
// EventHistory holds the most recent events of a cluster, in the format in which they are stored: a line with
// the version, and then one line of JSON for each event. Denied requests, consumer group events and all other
// events each have their own limit, so that a flood of one kind does not evict the others. It does no I/O.
// One thread at a time.

#include "api/events/events.h"

#include <array>
#include <deque>
#include <string_view>

namespace local {

inline constexpr const char* event_history_name = "events.jsonl";
inline constexpr std::int64_t event_history_version = 2;

class EventHistory {
public:
    /// The limits of each of the three kinds of events.
    static constexpr std::size_t max_events = 2'000;
    static constexpr std::size_t max_bytes = 4U << 20U;

    /// Adds the events in the result of serialize(), followed by any results of add(). Returns the number of
    /// lines that cannot be read. A last line without its end is an interrupted write, and does not count.
    std::size_t read(std::string_view text);

    /// Adds an event and returns the line to append to the stored history. An event that exceeds `max_bytes`
    /// is ignored, and the result is empty.
    std::string add(const api::Event& event);
    /// Oldest first.
    std::vector<api::Event> events() const;
    std::string serialize() const;

private:
    struct Entry {
        std::uint64_t sequence = 0;
        api::Event event;
        std::string line; ///< As it was read, so that members which this build does not know are kept.
    };
    struct Queue {
        std::deque<Entry> entries;
        std::size_t bytes = 0;
    };
    void add_line(api::Event event, std::string line);
    std::vector<const Entry*> sorted_entries() const;

    std::array<Queue, 3> queues_;
    std::uint64_t next_sequence_ = 0;
};

} // namespace local
