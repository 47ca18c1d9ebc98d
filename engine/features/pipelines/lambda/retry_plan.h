// Decides what happens to one batch until every record is delivered or at the on-failure destination:
// retries, bisecting, partial batch responses and expiry. Unlike Lambda, it never gives up a record if there
// is no destination. Pure; one thread. Source: the Lambda Developer Guide, "Configuring error handling
// controls for Kafka event sources".
#pragma once

#include "features/pipelines/lambda/batcher.h"

namespace pipelines {

struct RetryPolicy {
    std::int64_t max_retries = -1;      ///< -1 is unlimited, or 10 with a destination.
    std::int64_t max_record_age_s = -1; ///< -1 is unlimited.
    bool bisect = false, has_destination = false;

    bool operator==(const RetryPolicy&) const = default;
};

class RetryPlan {
public:
    /// Records that are handled together.
    struct Step {
        std::vector<EventRecord> records;
        std::int64_t attempts = 0;            ///< How often the function has failed for them.
        std::optional<DiscardReason> discard; ///< If set, they go to the destination and not to the function.
        bool has_failed = false; ///< Unlike `attempts`, it also counts a failure that split the batch.
    };

    explicit RetryPlan(RetryPolicy policy) : policy_(policy) {}

    bool is_done() const { return steps_.empty(); }
    /// REQUIRES: is_done().
    void start(EventBatch batch);
    /// The end of the back-off.
    base::Instant not_before() const { return not_before_; }
    /// Returns the next step. Report its outcome with one of the `on_` methods, which invalidate the
    /// reference. REQUIRES: !is_done().
    const Step& next(base::TimestampMs wall_ms);

    /// The step's first `count` records were delivered, or have reached the destination.
    void on_finished(std::size_t count);
    /// The function ran and failed for the marked records. The others were delivered.
    void on_failed(const std::vector<bool>& failed, base::Instant now);
    /// The function or the destination could not be reached, which does not count as an attempt.
    void on_unavailable(base::Instant now);

    void revoke(const TopicPartition& partition);
    /// The lowest offset in each partition that is not finished.
    Offsets unfinished() const;
    /// The number of unfinished records for which the function has failed.
    std::int64_t failing_records() const;

private:
    void back_off(base::Instant now);

    RetryPolicy policy_;
    std::deque<Step> steps_;
    base::Instant not_before_{};
    base::Duration delay_{};
};

} // namespace pipelines
