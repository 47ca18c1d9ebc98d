// Chooses the records that a fetch acquires. Records that are redelivered often are handed out in smaller
// batches and finally alone, so that a poison record does not cause its neighbours to be archived with it
// (KIP-1203).
#include "kafka/shares/share_partition.h"

#include <algorithm>

namespace shares {

using base::Instant;
using base::Offset;

/// The records that one fetch has acquired so far, and its remaining limit.
class SharePartition::Acquisition {
public:
    Acquisition(const AcquireParams& terms, const Settings& settings)
        : params_(terms), max_deliveries_(settings.max_deliveries), remaining_records_(terms.max_records) {}

    bool full() const { return remaining_records_ <= 0; }
    void stop() { remaining_records_ = 0; }
    bool is_throttling_redelivery() const { return throttled_batch_.has_value(); }

    /// Returns how many of `count` available records may be redelivered. `batch_size()` gives the number of
    /// records that were first acquired together.
    template <class BatchSize>
    std::int64_t redeliverable_count(const Record& record, std::int64_t count, BatchSize batch_size) {
        const int throttle_threshold = std::max(2, (max_deliveries_ + 1) / 2);
        const bool last_time = max_deliveries_ > 2 && record.deliveries == max_deliveries_ - 1;
        const bool suspect = record.deliveries >= throttle_threshold;
        const bool same_batch = throttled_batch_ == record.batch;

        if (!acquired_.empty() &&
            (last_time || (suspect && !same_batch) || (throttled_batch_ && !same_batch))) {
            stop();
            return 0;
        }

        if (suspect && !throttled_batch_) {
            throttled_batch_ = record.batch;
            remaining_records_ =
                last_time
                    ? 1
                    : std::max<std::int64_t>(1, batch_size() >> (record.deliveries - throttle_threshold + 1));
        }

        return limit(count);
    }
    /// Returns how many of `count` records fit the fetch's limit.
    std::int64_t limit(std::int64_t count) const {
        return params_.strict || throttled_batch_ ? std::min(count, remaining_records_) : count;
    }

    /// Returns the first offset of the acquisition batch that this new record belongs to.
    Offset batch_of(Offset first) {
        const bool more =
            current_batch_start_ && (params_.strict || first - *current_batch_start_ < params_.batch_size);
        if (!more) current_batch_start_ = first;
        return *current_batch_start_;
    }

    void take(Offset first, Offset last, const Record& record) {
        remaining_records_ -= last - first + 1;
        const bool follows = !acquired_.empty() && acquired_.back().last + 1 == first &&
                             acquired_.back().deliveries == record.deliveries && last_batch_ == record.batch;
        last_batch_ = record.batch;
        if (follows)
            acquired_.back().last = last;
        else
            acquired_.push_back({first, last, record.deliveries});
    }
    std::vector<Acquired> rows() && { return std::move(acquired_); }

    const AcquireParams& terms() const { return params_; }
    Instant until{};

private:
    const AcquireParams& params_;
    int max_deliveries_;
    std::int64_t remaining_records_;
    std::optional<Offset> throttled_batch_; ///< The batch whose redelivery is being throttled.
    std::optional<Offset> current_batch_start_;
    Offset last_batch_; ///< The acquisition batch of the last range.
    std::vector<Acquired> acquired_;
};

Offset SharePartition::next_fetch() const {
    for (const auto& [first, run] : records_.map())
        if (run.value.free()) return first;
    return end_;
}

std::int64_t SharePartition::acquired_records() const {
    std::int64_t count = 0;
    for (const auto& [first, run] : records_.map())
        if (run.value.state == RecordState::acquired) count += run.last - first + 1;
    return count;
}

bool SharePartition::can_acquire() const {
    return in_flight() < settings_.max_in_flight || next_fetch() < end_;
}

std::vector<Acquired> SharePartition::acquire(const AcquireParams& terms,
                                              std::span<const FetchedBatch> batches, Instant now) {
    Acquisition acquisition(terms, settings_);
    acquisition.until = now + settings_.lock;

    Offset next = next_fetch();
    for (const FetchedBatch& batch : batches) {
        if (acquisition.full()) break;
        if (batch.last < next) continue;

        if (next < batch.first) archive_range(next, batch.first - 1); // Removed by compaction.
        if (batch.deliver) {
            reacquire(acquisition, batch);
            acquire_new(acquisition, batch);
        } else {
            archive_range(std::max(next, batch.first), batch.last);
        }
        next = batch.last + 1;
    }

    advance_start_offset();
    verify();
    return std::move(acquisition).rows();
}

void SharePartition::reacquire(Acquisition& acquisition, const FetchedBatch& batch) {
    const Offset last = std::min(batch.last, end_ - 1);
    records_.for_each_in_range(std::max(batch.first, start_), last, [&](Offset first, Run& run) {
        Record& record = run.value;
        if (acquisition.full() || !record.free()) return;

        const std::int64_t count = run.last - first + 1;
        const std::int64_t taken =
            acquisition.redeliverable_count(record, count, [&] { return size_of_batch(record.batch); });
        if (taken <= 0) return;
        if (taken < count) records_.from(first + taken); // The rest stays available.

        record.state = RecordState::acquired;
        record.member = acquisition.terms().member;
        record.until = acquisition.until;
        ++record.deliveries;
        acquisition.take(first, run.last, record);
    });
}

void SharePartition::acquire_new(Acquisition& acquisition, const FetchedBatch& batch) {
    const Offset first = std::max(batch.first, end_);
    if (acquisition.full() || first > batch.last) return;

    const std::int64_t room = settings_.max_in_flight - in_flight();
    if (acquisition.is_throttling_redelivery() || room <= 0) return acquisition.stop();

    std::int64_t count = acquisition.limit(batch.last - first + 1);
    if (acquisition.terms().strict) count = std::min(count, room);

    Record record;
    record.state = RecordState::acquired;
    record.deliveries = 1;
    record.batch = acquisition.batch_of(first);
    record.member = acquisition.terms().member;
    record.until = acquisition.until;

    end_ = first + count;
    acquisition.take(first, end_ - 1, record);
    records_.put(first, end_ - 1, std::move(record));
    if (end_ <= batch.last) acquisition.stop();
}

/// Archives offsets with nothing to deliver. This is not persisted, because it can be derived from the log.
void SharePartition::archive_range(Offset first, Offset last) {
    records_.for_each_in_range(first, std::min(last, end_ - 1), [](Offset, Run& run) {
        if (run.value.free()) run.value.state = RecordState::archived;
    });
    if (last < end_) return;

    Record none;
    none.state = RecordState::archived;
    none.batch = end_;
    records_.put(end_, last, std::move(none));
    end_ = last + 1;
}

std::int64_t SharePartition::size_of_batch(Offset batch) const {
    std::int64_t count = 0;
    const auto& runs = records_.map();
    for (auto at = runs.lower_bound(batch); at != runs.end(); ++at)
        if (at->second.value.batch == batch) count += at->second.last - at->first + 1;
    return count;
}

} // namespace shares
