#include "features/pipelines/lambda/retry_plan.h"

#include <algorithm>

namespace pipelines {
namespace {

constexpr base::Duration first_retry_delay = std::chrono::milliseconds(100);
constexpr base::Duration max_retry_delay = std::chrono::seconds(5);
constexpr std::int64_t default_retries_with_destination = 10;

/// Moves the records from `first` on into a new list.
std::vector<EventRecord> split_off(std::vector<EventRecord>& records,
                                   std::vector<EventRecord>::iterator first) {
    std::vector<EventRecord> tail(std::make_move_iterator(first), std::make_move_iterator(records.end()));
    records.erase(first, records.end());
    return tail;
}

} // namespace

void RetryPlan::start(EventBatch batch) {
    steps_.push_back({.records = std::move(batch.records)});
    if (!steps_.back().records.front().schema_error.empty())
        steps_.back().discard = DiscardReason::schema_violation;
    if (batch.too_large) steps_.back().discard = DiscardReason::payload_too_large;
    not_before_ = {};
    delay_ = {};
}

const RetryPlan::Step& RetryPlan::next(base::TimestampMs wall_ms) {
    Step& step = steps_.front();
    if (step.discard || !policy_.has_destination || policy_.max_record_age_s < 0) return step;

    const base::TimestampMs oldest = wall_ms - policy_.max_record_age_s * 1000;
    const auto expired =
        std::stable_partition(step.records.begin(), step.records.end(), [&](const EventRecord& it) {
            return it.timestamp == base::no_timestamp || it.timestamp >= oldest;
        });

    if (expired == step.records.begin()) {
        step.discard = DiscardReason::record_age_exceeded;
    } else if (expired != step.records.end()) {
        steps_.push_front({split_off(step.records, expired), step.attempts,
                           DiscardReason::record_age_exceeded, step.has_failed});
    }
    return steps_.front();
}

void RetryPlan::on_finished(std::size_t count) {
    std::vector<EventRecord>& records = steps_.front().records;
    records.erase(records.begin(), records.begin() + static_cast<std::ptrdiff_t>(count));
    if (records.empty()) steps_.pop_front();
    delay_ = {};
}

void RetryPlan::on_failed(const std::vector<bool>& failed, base::Instant now) {
    Step& step = steps_.front();
    std::vector<EventRecord> remaining;
    for (std::size_t i = 0; i < failed.size(); ++i)
        if (failed[i]) remaining.push_back(std::move(step.records[i]));
    step.records = std::move(remaining);
    if (step.records.empty()) return on_finished(0);

    step.has_failed = true;
    if (policy_.bisect && step.records.size() > 1) {
        // A split does not count against the retries.
        Step second{split_off(step.records, step.records.begin() + std::ssize(step.records) / 2),
                    step.attempts,
                    {},
                    true};
        steps_.insert(steps_.begin() + 1, std::move(second));
        return;
    }

    const std::int64_t retries =
        policy_.max_retries < 0 ? default_retries_with_destination : policy_.max_retries;
    if (++step.attempts > retries && policy_.has_destination)
        step.discard = DiscardReason::retries_exhausted;
    else
        back_off(now);
}

void RetryPlan::on_unavailable(base::Instant now) {
    back_off(now);
}

void RetryPlan::back_off(base::Instant now) {
    delay_ = std::clamp(delay_ * 2, first_retry_delay, max_retry_delay);
    not_before_ = now + delay_;
}

void RetryPlan::revoke(const TopicPartition& partition) {
    for (Step& step : steps_)
        std::erase_if(step.records, [&](const EventRecord& record) { return record.partition == partition; });
    std::erase_if(steps_, [](const Step& step) { return step.records.empty(); });
}

Offsets RetryPlan::unfinished() const {
    Offsets lowest;
    for (const Step& step : steps_) {
        for (const EventRecord& record : step.records) {
            std::int64_t& offset = lowest.try_emplace(record.partition, record.offset).first->second;
            offset = std::min(offset, record.offset);
        }
    }
    return lowest;
}

std::int64_t RetryPlan::failing_records() const {
    std::int64_t count = 0;
    for (const Step& step : steps_)
        if (step.has_failed) count += std::ssize(step.records);
    return count;
}

} // namespace pipelines
