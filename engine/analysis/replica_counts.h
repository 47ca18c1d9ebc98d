#pragma once
// The one rule for counting partitions, replicas and leaders: those of the user's topics come
// first, and those of internal topics are named beside them, as in "5 + 16 internal". Pure; any thread.

#include "api/rows/row_store.h"

namespace api {

struct SplitCount {
    std::int64_t user = 0;
    std::int64_t internal = 0; ///< See is_internal_topic().

    std::int64_t total() const { return user + internal; }
    void add(bool is_internal, std::int64_t count = 1) { (is_internal ? internal : user) += count; }
    bool operator==(const SplitCount&) const = default;
};

struct ReplicaCounts {
    SplitCount leaders;
    SplitCount replicas; ///< Includes the leaders.
    bool operator==(const ReplicaCounts&) const = default;
};

/// Has an entry for the ID of every broker in `rows`. Only an online broker has leaders.
std::map<std::int32_t, ReplicaCounts> replica_counts_by_broker(const RowStore& rows);

/// "5 leaders + 16 internal", or "1 leader" if none is internal. `noun` is singular.
std::string split_count_text(const SplitCount& count, std::string_view noun);
/// "5 + 16 internal", or "5".
std::string split_count_text(const SplitCount& count);

} // namespace api
