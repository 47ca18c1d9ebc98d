#pragma once
// All fields of the matches, within a limit of memory. Private to engine/profile; one thread at a time.

#include "profile/field_statistics.h"
#include "profile/profiler.h"

namespace profile {

class FieldSet {
public:
    /// Adds the values that the workers have collected. REQUIRES: each call gets the same workers.
    base::Result<> add(std::span<const FieldColumns* const> workers, std::size_t max_bytes,
                       const ParallelFor& run);
    /// Sets the result's `fields` and `has_more_fields`.
    void describe(Result& result, const TimeZone& zone, const ParallelFor& run);

private:
    struct Entry {
        FieldStatistics statistics;
        /// What this round adds, with the worker that has it.
        std::vector<std::pair<const FieldColumn*, const FieldColumns*>> columns;
        std::size_t new_values = 0;

        std::size_t peak_bytes() const { return statistics.peak_bytes(new_values); }
    };

    /// Returns null if there are too many fields.
    Entry* entry_for(const std::string& path);
    base::Result<> make_room(std::size_t max_bytes);

    std::deque<Entry> entries_;
    boost::unordered_flat_map<std::string, Entry*> by_path_;
    std::vector<std::vector<Entry*>> entry_of_column_; ///< For each worker.
    Sample<Moment, 40'000> moments_;
    bool has_more_fields_ = false;
};

} // namespace profile
