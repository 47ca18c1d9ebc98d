#pragma once
// Counts records by timestamp, without knowing their range beforehand. Private to engine/profile; one thread
// at a time.
//
// Each step is a multiple of the one before it, so when the range outgrows the bars, they merge exactly.

#include "profile/hashing.h"

#include <map>

namespace profile {

class TimeBuckets {
public:
    explicit TimeBuckets(const TimeZone& zone) : zone_(zone) {}

    /// `series` is the record's value of the field that splits the bars, if any. REQUIRES: is_valid_time(ms).
    void add(std::int64_t ms, TypedText series);
    Histogram histogram() const;

private:
    struct Bucket {
        std::int64_t to_ms = 0, count = 0;
        std::vector<std::int64_t> by_series;
    };
    using Buckets = std::map<std::int64_t, Bucket>; ///< By start.

    Buckets::iterator bucket_at(std::int64_t ms);
    void widen_step();

    const TimeZone& zone_;
    std::size_t step_ = 0; ///< An index into the steps.
    Buckets buckets_;
    Buckets::iterator last_used_ = buckets_.end();

    HashMap<std::size_t> series_index_;
    std::vector<ValueCount> series_; ///< The first few thousand values. Later ones are only in the total.
};

} // namespace profile
