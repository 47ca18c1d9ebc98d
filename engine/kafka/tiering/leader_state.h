#pragma once
// What a leader knows about its partition, and the copy and retention decisions that follow from it. Sizes
// are bytes. Any thread. Source: KIP-405, KIP-950, Apache Kafka's RemoteLogManager.

#include "kafka/tiering/remote_view.h"

namespace tiering {

struct TopicPolicy {
    /// remote.storage.enable. Turning it off deletes the remote tier: the controller has checked that
    /// remote.log.delete.on.disable was set at that time.
    bool enabled = true;
    bool copy_disabled = false;        ///< remote.log.copy.disable
    std::int64_t retention_ms = -1;    ///< The limit for both tiers; negative means unlimited.
    std::int64_t retention_bytes = -1; ///< Likewise.

    bool copies() const { return enabled && !copy_disabled; }
};

struct LocalSegment {
    OffsetRange offsets; ///< From its base offset to that of the next segment, or to the log end offset.
    std::int64_t size = 0;
    base::TimestampMs max_timestamp_ms = 0; ///< The file's modification time if no record has a timestamp.
    bool txn_index_empty = true;
};

struct LeaderState {
    TopicPolicy policy;
    Lineage lineage;
    std::vector<LocalSegment> segments; ///< Ascending and not empty. The last one is the active segment.
    base::Offset high_watermark, last_stable_offset;
    /// replica::Leader::low_watermark(). Retention deletes only below it, and a deposed leader cannot move
    /// it.
    base::Offset low_watermark;
    /// Every replica is in the ISR and has fetched in this leader epoch, so none has another lineage.
    bool all_replicas_follow = false;
    base::Offset image_offset; ///< The last offset of the broker's cluster metadata image.

    base::Offset local_log_start() const;
};

/// The closed segments that are not completely copied.
struct CopyLag {
    std::int64_t bytes = 0;
    std::int32_t segments = 0;
};
CopyLag copy_lag(const LeaderState& state, const RemoteView& view);

/// The first closed segment with records that have no copy, if all its records are stable. Otherwise null.
const LocalSegment* next_segment_to_copy(const LeaderState& state, const RemoteView& view);

/// The log start offset after retention, disabling and the deletions of earlier leaders.
base::Offset wanted_log_start(const LeaderState& state, const RemoteLog& log, const RemoteView& view,
                              base::TimestampMs now_ms);

} // namespace tiering
