#pragma once
// The results of the remote reads of one replica. Single-threaded.

#include "api/rows/tiered_storage.h"
#include "kafka/broker/quotas/rate_meter.h"
#include "kafka/remote_storage/segment_objects.h"
#include "kafka/tiering/remote_log.h"
#include "metrics/sample.h"

namespace broker {

class RemoteReadStats {
public:
    void record(const base::Uuid& segment, const base::Result<std::size_t>& bytes, base::Instant now) {
        ++fetches_;
        if (bytes) {
            bytes_.add(static_cast<std::int64_t>(*bytes), now);
            store_error_.clear();
            damaged_.erase(segment);
            return;
        }

        ++errors_;
        if (remote_storage::is_damage(bytes.error())) {
            damaged_[segment] = bytes.error().detail;
        } else {
            store_error_ = bytes.error().detail;
            failed_at_ = now;
        }
    }

    /// Forgets the errors of deleted segments, and a store error whose reader has given up. Returns true if
    /// there were any.
    bool expire_errors(const tiering::RemoteLog& log, base::Instant now) {
        const bool stale = !store_error_.empty() && now - failed_at_ > std::chrono::seconds(10);
        if (stale) store_error_.clear();
        return std::erase_if(damaged_, [&](const auto& entry) { return !log.segment(entry.first); }) > 0 ||
               stale;
    }

    void add_to(api::RemoteLogState& state, base::Instant now) {
        state.fetch_bytes_rate = bytes_.rate(now);
        if (state.store_error.empty()) state.store_error = store_error_;
        if (!damaged_.empty()) state.segment_error = damaged_.begin()->second;
    }

    void add_to(metrics::RemoteLogSample& sample) const {
        sample.fetch_bytes = bytes_.total();
        sample.fetches = fetches_;
        sample.fetch_errors = errors_;
    }

private:
    RateMeter bytes_;
    std::int64_t fetches_ = 0, errors_ = 0;
    std::string store_error_;
    base::Instant failed_at_{};
    std::map<base::Uuid, std::string> damaged_; ///< The error of each missing or corrupt segment.
};

} // namespace broker
