#pragma once
// The topic configs that affect a log, with Kafka's names and defaults. Any thread.

#include <cstdint>

namespace storage {

inline constexpr std::int64_t unlimited = -1;

struct LogConfig {
    std::int32_t segment_bytes = 1 << 30;
    std::int64_t segment_ms = 604'800'000; ///< Measured by record timestamps.
    std::int64_t segment_jitter_ms = 0;    ///< Rolls up to this much earlier, so logs do not roll together.
    std::int32_t segment_index_bytes = 10 << 20;
    std::int32_t index_interval_bytes = 4096;
    std::int64_t retention_ms = 604'800'000; ///< May be `unlimited`. Uses a segment's max timestamp.
    std::int64_t retention_bytes = unlimited;
    bool delete_old = true;                        ///< cleanup.policy lists "delete"
    bool compact = false;                          ///< cleanup.policy lists "compact"
    std::int64_t delete_retention_ms = 86'400'000; ///< How long tombstones stay after their first compaction.
    std::int64_t min_compaction_lag_ms = 0;
    std::int64_t max_compaction_lag_ms = INT64_MAX;
    double min_cleanable_dirty_ratio = 0.5;
    std::int64_t flush_messages = INT64_MAX; ///< A write syncs once this many records are unflushed.
    bool preallocate = false;                ///< Reserves a segment's full size when it is created.
    bool remote_storage = false;             ///< remote.storage.enable (KIP-405)
    bool remote_copy_disabled = false;       ///< remote.log.copy.disable (KIP-950)
    /// With remote storage, the limits of the local tier. Kafka's -2 is resolved to the overall limit.
    std::int64_t local_retention_ms = unlimited, local_retention_bytes = unlimited;
    std::int64_t restored_ms = 0; ///< When a snapshot was restored. No segment counts as older than that.
};

} // namespace storage
