#pragma once
// The delivery state of one partition for one share group (KIP-932): which records are available, acquired or
// finished. The partition leader owns it. Durable changes go to the share coordinator, and an acknowledgement
// succeeds once it is stored there.
//
// It is sans-IO. The caller:
// 1. Reads the log from next_fetch() if can_acquire(), and passes the batches to acquire().
// 2. Passes acknowledgements to acknowledge(), and responds when Outcome::write is stored.
// 3. Sends each take_write() to the share coordinator and reports the result with stored().
// 4. Calls expire() at next_deadline().
//
// Records in [start(), end()) are in flight. Earlier ones are finished, and later ones have never been
// delivered. Thread: the event loop of the owning node.

#include "base/clock.h"
#include "base/result.h"
#include "kafka/shares/offset_runs.h"
#include "kafka/shares/types.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace shares {

/// The group's settings, or else the broker's (group.share.*), with Kafka's defaults.
struct Settings {
    base::Duration lock = std::chrono::seconds(30); ///< share.record.lock.duration.ms
    std::int16_t max_deliveries = 5;                ///< share.delivery.count.limit
    std::int64_t max_in_flight = 2000;              ///< share.partition.max.record.locks
    bool renews = true;                             ///< share.renew.acknowledge.enable
};

/// The state that the share coordinator has stored. Gaps between batches were acquired but never
/// acknowledged.
struct Stored {
    base::Offset start;
    std::vector<StateBatch> batches; ///< In ascending order.
};

/// A record batch that was read from the log.
struct FetchedBatch {
    base::Offset first;
    base::Offset last;
    bool deliver = true; ///< False for a control batch or an aborted transaction.
};

/// The parameters of a fetch.
struct AcquireParams {
    std::string member;
    std::int64_t max_records = 500;
    std::int64_t batch_size = 500; ///< The number of records that are acquired as one batch.
    bool strict = false;           ///< Never exceed max_records. Otherwise, acquire whole log batches.
};

struct Acquired {
    base::Offset first;
    base::Offset last;
    std::int16_t deliveries = 1; ///< The delivery count, including this delivery.
    bool operator==(const Acquired&) const = default;
};

/// The acknowledgement of an offset range: one type for the whole range, or one per record.
struct Acknowledgement {
    base::Offset first;
    base::Offset last;
    std::vector<std::int8_t> types;
};
enum class AcknowledgeType : std::int8_t { gap = 0, accept = 1, release = 2, reject = 3, renew = 4 };

/// Checks that the ranges are in order and the types are known. `newest` is the highest type that the
/// request's version supports.
bool well_formed(std::span<const Acknowledgement> acknowledgements, AcknowledgeType newest);

class SharePartition {
public:
    /// REQUIRES: acceptable(stored).
    SharePartition(const Settings& settings, const Stored& stored);
    /// Checks that the batches ascend from the start offset and have states that can be persisted.
    static bool acceptable(const Stored& stored);
    void configure(const Settings& settings) { settings_ = settings; }
    const Settings& settings() const { return settings_; }

    // ---- acquiring records

    /// The offset from which to read the log for the next fetch.
    base::Offset next_fetch() const;
    /// False if the in-flight limit is reached and no in-flight record is available.
    bool can_acquire() const;
    /// Acquires some, all or none of `batches`, which were read from next_fetch() on. Records that are no
    /// longer in the log are archived.
    std::vector<Acquired> acquire(const AcquireParams& terms, std::span<const FetchedBatch> batches,
                                  base::Instant now);

    // ---- acknowledging and releasing records

    struct Outcome {
        kafka::ErrorCode code = kafka::ErrorCode::none; ///< An error rejects all of the acknowledgements.
        std::string why;
        /// The id of the write that must be stored first, or 0 if none is needed.
        std::uint64_t write = 0;
    };
    /// Errors: INVALID_RECORD_STATE if the member has not acquired all of the records, INVALID_REQUEST if
    /// some were never delivered. Records before start() are ignored. REQUIRES: well_formed().
    Outcome acknowledge(const std::string& member, std::span<const Acknowledgement> acknowledgements,
                        base::Instant now);
    /// Releases the records of a member whose share session ended. The attempt counts as a delivery, so a
    /// record that crashes its consumers is archived at the delivery limit (KIP-932).
    void release(const std::string& member);
    /// Releases the records whose acquisition locks have expired.
    void expire(base::Instant now);
    /// The next lock expiry, or Instant::max().
    base::Instant next_deadline() const;
    /// Drops the state before the new log start offset.
    void log_start_moved(base::Offset log_start);
    /// Drops the state at and after `log_end`, after an unclean leader election truncated the log.
    void on_log_truncated(base::Offset log_end);

    // ---- persistence

    struct Write {
        std::uint64_t id = 0;
        base::Offset start;             ///< The start offset once this write is stored.
        std::int64_t final_records = 0; ///< Acknowledged or archived records after the start offset.
        std::vector<StateBatch> batches;
    };
    /// Forces a write of the start offset, even if nothing else has changed.
    void save_start() { start_unsaved_ = true; }
    /// Returns the changes since the last write, or nullopt if there are none or a write is in flight.
    std::optional<Write> take_write();
    /// Reports the result of the last write. After an error, its records stay acquired by their members.
    void stored(kafka::ErrorCode code, base::Instant now);

    /// True between take_write() and stored().
    bool is_writing() const { return writing_; }

    base::Offset start() const { return start_; }
    base::Offset end() const { return end_; }
    std::int64_t in_flight() const { return end_ - start_; }
    /// Those of them that a member holds.
    std::int64_t acquired_records() const;
    void check_invariants() const;
    /// Formats the state for tests, such as "3..9: 3-4 acknowledged, 5-8 acquired by m1 (2)".
    std::string describe() const;

private:
    /// An acknowledged state that takes effect when its write is stored.
    struct Decision {
        std::uint64_t write = 0;
        RecordState state = RecordState::available;
        bool operator==(const Decision&) const = default;
    };
    struct Record {
        RecordState state = RecordState::available;
        std::int16_t deliveries = 0;
        base::Offset batch; ///< The first offset of the batch in which it was first acquired.
        // For acquired records only:
        std::string member;
        base::Instant until{};
        std::optional<Decision> decided;

        bool free() const { return state == RecordState::available; }
        bool held_by(const std::string& member_id) const {
            return state == RecordState::acquired && !decided && member == member_id;
        }
        bool operator==(const Record&) const = default;
    };
    struct Saved {
        RecordState state = RecordState::available;
        std::int16_t deliveries = 0;
        bool operator==(const Saved&) const = default;
    };
    using Run = OffsetRuns<Record>::Run;
    class Acquisition;

    // share_acquire.cpp
    void reacquire(Acquisition& acquisition, const FetchedBatch& batch);
    void acquire_new(Acquisition& acquisition, const FetchedBatch& batch);
    void archive_range(base::Offset first, base::Offset last);
    std::int64_t size_of_batch(base::Offset batch) const;

    Outcome check(const std::string& member, std::span<const Acknowledgement> acknowledgements) const;
    void apply_acknowledgement(base::Offset first, base::Offset last, AcknowledgeType type,
                               base::Instant now);
    void release_run(base::Offset first, Run& run);
    void advance_start_offset();
    void mark_all_unsaved();
    void verify() const;

    Settings settings_;
    OffsetRuns<Record> records_; ///< Covers exactly [start_, end_).
    OffsetRuns<Saved> unsaved_;  ///< Changes for the next write.
    bool start_unsaved_ = false; ///< The start offset must be written.
    base::Offset start_;
    base::Offset end_;
    std::uint64_t next_write_ = 1;
    bool writing_ = false; ///< Write number next_write_ - 1 is in flight.
};

} // namespace shares
