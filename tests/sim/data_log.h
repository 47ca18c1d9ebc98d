#pragma once
// The in-memory log of one replica, with a model of what survives a power loss. Producer and transaction
// state are tracked by the production code. Records below the local log start offset stay in records(), for
// the checks and in place of a producer snapshot, but are never served.

#include "kafka/replica/types.h"
#include "kafka/storage/epoch_cache.h"
#include "kafka/storage/producer_state.h"
#include "kafka/storage/transaction_index.h"
#include "sim/world.h"

#include <map>

namespace sim {

/// A topic partition. Topic ids are random, so only their first half is compared, for speed.
struct Key {
    base::TopicId first;
    std::int32_t second = 0;
    std::uint64_t half() const { return base::load_be<std::uint64_t>(first.bytes.data()); }
    bool operator==(const Key& other) const { return second == other.second && half() == other.half(); }
    auto operator<=>(const Key& other) const {
        const auto order = half() <=> other.half();
        return order != 0 ? order : second <=> other.second;
    }
};

/// A batch of one record.
struct Record {
    enum class Kind : std::uint8_t { plain, transactional, commit, abort }; ///< The last two are markers.
    /// The sequence of a coordinator's own transactional batches, which is not checked.
    static constexpr std::int32_t uncounted = -1;

    base::LeaderEpoch epoch;
    std::int64_t producer = -1; ///< -1: none
    std::int32_t sequence = uncounted;
    std::int16_t producer_epoch = 0;
    Kind kind = Kind::plain;
    std::int32_t coordinator_epoch = 0; ///< Markers only.
    std::int16_t version = 0;           ///< Markers only.
    std::uint32_t body = 0;             ///< An index into Cluster::bodies.
    base::TimestampMs timestamp_ms = 0; ///< Only in the "tiered" model.
    bool marker() const { return kind >= Kind::commit; }
    bool operator==(const Record&) const = default;
};

class DataLog final : public replica::LogView {
public:
    base::Offset log_start() const override { return starts_.log; }
    base::Offset local_log_start() const override { return std::max(starts_.log, starts_.segments.front()); }
    base::Offset log_end() const override { return base::Offset(static_cast<std::int64_t>(records_.size())); }
    base::LeaderEpoch latest_epoch() const override { return epochs_.latest(); }
    replica::EpochEnd end_of(base::LeaderEpoch epoch) const override;

    const std::vector<Record>& records() const { return records_; }
    const std::vector<storage::EpochCache::Entry>& epochs() const { return epochs_.entries(); }
    void append(const Record& record);
    void begin_epoch(base::LeaderEpoch epoch) { epochs_.assign(epoch, log_end()); }
    void truncate(base::Offset to);
    /// Rebuilds the producer state from the log, as after a restart.
    void recover();

    /// The base offsets of the local segments.
    const std::vector<base::Offset>& segments() const { return starts_.segments; }
    void roll() { starts_.segments.push_back(log_end()); }
    /// A power loss undoes this until a segment is deleted.
    void advance_log_start(base::Offset to) { starts_.log = std::max(starts_.log, to); }
    /// Also makes both start offsets durable.
    void delete_first_segment();
    /// Replaces the log with an empty one that follows `history`.
    void restart(std::vector<Record> history, const std::vector<storage::EpochCache::Entry>& epochs,
                 base::Offset log_start);

    /// Validates an append on the leader. For a duplicate, returns the offset of the original.
    base::Result<std::optional<base::Offset>> check(const Record& record) const;
    const storage::ProducerState& producers() const { return producers_; }
    /// The last stable offset.
    base::Offset stable_end(base::Offset high_watermark) {
        return producers_.last_stable_offset(high_watermark);
    }
    std::vector<storage::AbortedTransaction> aborted(base::Offset from, base::Offset upto) const {
        return aborted_.overlapping(from, upto);
    }

    /// Makes all records durable, as the kernel's periodic writeback does.
    void write_back() { durable_ = records_.size(); }
    void power_loss(World& world);
    void disk_loss();
    /// Takes the copy that roll_back() restores.
    void back_up() {
        backup_ = records_;
        backup_starts_ = starts_;
    }
    void roll_back();
    /// True if the log has the record, or had it before a data loss.
    bool ever_had(base::Offset offset, const Record& record) const;

    base::Offset checkpointed_high_watermark{0};

private:
    struct Starts {
        base::Offset log, durable_log;
        std::vector<base::Offset> segments{base::Offset(0)};
    };

    void note(const Record& record, base::Offset at);

    std::vector<Record> records_;
    std::vector<std::vector<Record>> before_losses_;
    std::vector<Record> backup_;
    Starts starts_, backup_starts_;
    std::size_t durable_ = 0;
    storage::EpochCache epochs_;
    storage::ProducerState producers_;
    storage::TransactionIndex aborted_;
};

} // namespace sim
