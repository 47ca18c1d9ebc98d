#pragma once
// What the runner reads from a history while it still grows: where the application's records go, and whether
// it is worth waiting for. Pure; any thread. Source: decision 0174.

#include "features/scenarios/verdict/history.h"

namespace scenarios {

/// Sums up the successful fetches of the input, and the writes of the output topics or else of any topic.
class RecentTraffic {
public:
    struct Reading {
        std::int64_t first_offset = 0, next_offset = 0; ///< The lowest, and the present one.
        std::optional<int> instance{};                  ///< The last reader.
        /// The offset to which the application last went back, how often in a row, and when.
        std::int64_t rewound_to = -1;
        int rewinds = 0;
        double rewinding_since = 0, rewound_at = 0;
    };
    struct Totals {
        std::map<std::int32_t, Reading> input; ///< By partition.
        std::set<std::pair<std::string, std::int32_t>> written_partitions;
        std::set<std::string> reader_ids;
        std::int64_t written_records = 0;
        bool has_plain_writes = false; ///< A producer wrote without idempotence.
    };

    /// It counts the requests that were handled from `since` on. `history` must outlive it.
    RecentTraffic(const History& history, double since) : history_(history), since_(since) {}

    /// Each call reads only the requests that are new.
    const Totals& totals();
    /// Whether the application has received the input before these offsets.
    bool has_fetched(const PartitionOffsets& ends);
    /// Whether it is in a crash loop, or has fetched the same record more often and for longer than any
    /// client library retries by default.
    bool is_stuck();

private:
    void add(const History::Request& request, const api::activity::Fetch& fetch);
    void add(const api::activity::Produce& write);

    const History& history_;
    double since_;
    std::size_t next_request_ = 0;
    Totals totals_;
};

/// The offsets from which the application must process its input: the lowest that it has fetched. A reset to
/// the latest offset, while none is committed, starts anew. A partition without a position is left out.
PartitionOffsets starting_offsets(const History& history);

} // namespace scenarios
