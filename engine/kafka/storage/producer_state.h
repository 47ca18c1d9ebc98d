#pragma once
// A partition's producer state. It deduplicates retried batches, rejects sequence gaps, and tracks the open
// transactions that limit read_committed consumers. Every replica rebuilds it from the log and saves it in
// `.snapshot` files. Thread: the node's loop. Source: KIP-98, KIP-890; Apache Kafka's ProducerStateManager.

#include "kafka/records/control.h"

#include "base/clock.h"
#include "base/types.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <variant>
#include <vector>

namespace storage {

/// The metadata needed to recognize a retry of a batch.
struct ProducerBatch {
    std::int32_t first_sequence = -1;
    std::int32_t last_sequence = -1;
    std::int64_t last_offset = -1;
    std::int32_t offset_delta = 0; ///< last offset minus first offset
    base::TimestampMs timestamp = base::no_timestamp;

    std::int64_t first_offset() const { return last_offset - offset_delta; }
};

struct ProducerEntry {
    static constexpr std::size_t remembered = 5;

    std::int16_t epoch = -1;
    std::int32_t coordinator_epoch = -1;
    base::TimestampMs last_timestamp = base::no_timestamp; ///< The max timestamp of its last batch.
    /// The wall time of its last write. Expiry uses this, because record timestamps may be old.
    base::TimestampMs last_seen = 0;
    std::optional<base::Offset> transaction_start; ///< first offset of the open transaction

    /// Oldest first; at most `remembered`.
    const ProducerBatch* begin() const { return batches_.data(); }
    const ProducerBatch* end() const { return batches_.data() + count_; }
    bool empty() const { return count_ == 0; }
    const ProducerBatch& last() const { return batches_[count_ - 1]; }
    void push(const ProducerBatch& batch);
    void forget_batches() { count_ = 0; }
    void copy_batches_from(const ProducerEntry& other) {
        batches_ = other.batches_;
        count_ = other.count_;
    }

private:
    std::array<ProducerBatch, remembered> batches_{};
    std::size_t count_ = 0;
};

/// A transaction that a marker ended in this log.
struct EndedTransaction {
    base::ProducerId producer;
    base::Offset first_offset;
    base::Offset last_offset; ///< The offset of the marker.
    bool committed = false;
    /// The start of the oldest transaction still open at that point, or else the offset after the marker.
    base::Offset last_stable_offset;
};

class ProducerState {
public:
    /// The batch may be appended.
    struct Accepted {};
    /// A retry. Respond with success and these offsets, and append nothing.
    struct Duplicate {
        base::Offset base_offset;
        base::Offset last_offset;
        base::TimestampMs timestamp; ///< max timestamp of the batch as it was written
    };
    /// INVALID_PRODUCER_EPOCH, OUT_OF_ORDER_SEQUENCE_NUMBER or INVALID_TXN_STATE, with a message.
    struct Refused {
        base::Error error;
    };
    using Check = std::variant<Accepted, Duplicate, Refused>;

    /// Checks a client's batch. A batch without a producer id is always accepted. An unknown producer may
    /// start at any sequence, because its records may have been deleted. If the log was `never_written`, it
    /// must start at 0: its first batch may still be in flight (KAFKA-15591).
    Check check(const records::BatchHeader& header, bool never_written) const;

    /// Checks a transaction marker. Errors: INVALID_PRODUCER_EPOCH if the producer has a newer epoch;
    /// TRANSACTION_COORDINATOR_FENCED if a newer coordinator has written to this partition.
    base::Result<> check_marker(base::ProducerId id, std::int16_t epoch,
                                const records::TransactionMarker& marker) const;

    /// Updates the state for an appended batch. `marker` is the content of a control batch. Returns the
    /// transaction that it ended, if any.
    std::optional<EndedTransaction> record(const records::BatchHeader& header, base::TimestampMs now,
                                           const std::optional<records::TransactionMarker>& marker = {});

    /// Forgets producers that were not seen for `max_age_ms`, never one with an open transaction.
    void expire(base::TimestampMs now, std::int64_t max_age_ms);

    /// The first offset of the oldest open transaction: the last stable offset may not pass it.
    std::optional<base::Offset> first_unstable_offset() const;
    /// Returns the offset below which every transaction has ended with a marker below the high watermark.
    /// REQUIRES: `high_watermark` never decreases between calls.
    base::Offset last_stable_offset(base::Offset high_watermark);
    /// Whether the producer has an open transaction on this partition in this epoch.
    bool in_transaction(base::ProducerId id, std::int16_t epoch) const;
    /// The producer's entry if it has a transaction open in an epoch before `epoch`, else null. A coordinator
    /// ends a transaction before the next epoch may write, so it has lost track of this one.
    const ProducerEntry* find_hanging_transaction(base::ProducerId id, std::int16_t epoch) const;

    std::size_t size() const { return entries_.size(); }
    bool empty() const { return entries_.empty(); }
    const ProducerEntry* find(base::ProducerId id) const;
    /// Returns the producers sorted by id, for DescribeProducers.
    std::vector<std::pair<base::ProducerId, ProducerEntry>> sorted() const;

    /// Copies earlier batches from `seen`, built from the end of the same log, for the producers whose last
    /// batch matches.
    void merge_earlier_batches(const ProducerState& seen);
    /// Rolls back record() for the batch at `offset` after a failed write. `before` is the previous entry, or
    /// nullopt if the producer was unknown.
    void restore(base::ProducerId id, const std::optional<ProducerEntry>& before, base::Offset offset);
    void clear() { *this = ProducerState(); }

    /// Encodes Kafka's snapshot file, version 1, with each producer's last five batches.
    std::vector<base::Byte> encode_snapshot() const;
    /// Returns nullopt if the bytes are malformed or the CRC is wrong.
    static std::optional<ProducerState> decode_snapshot(base::Bytes bytes, base::TimestampMs now);

private:
    void open(ProducerEntry& entry, base::ProducerId id, base::Offset at);
    void close(ProducerEntry& entry);

    std::unordered_map<base::ProducerId, ProducerEntry> entries_;
    std::map<base::Offset, base::ProducerId> open_transactions_; ///< transactions, by their first offset
    /// First offset to marker offset of ended transactions, until the high watermark passes the marker.
    std::map<base::Offset, base::Offset> unreplicated_transactions_;
};

} // namespace storage
