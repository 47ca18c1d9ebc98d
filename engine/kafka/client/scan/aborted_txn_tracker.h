#pragma once
// Finds the batches of a fetch response that a read_committed consumer must skip. No I/O; any thread.
// Source: KIP-98.

#include "kafka/records/control.h"
#include "kafka/wire/messages/fetch.h"

#include <algorithm>
#include <set>

namespace client {

/// Tracks aborted transactions as Kafka's consumer does: from the listed first offset to the abort marker.
class AbortedTxnTracker {
public:
    using Aborted = wire::FetchResponse::AbortedTransaction;

    AbortedTxnTracker(const std::optional<std::vector<Aborted>>& aborted, std::set<std::int64_t>& open)
        : aborted_producers_(open) {
        if (aborted) upcoming_aborts_ = *aborted;
        std::sort(upcoming_aborts_.begin(), upcoming_aborts_.end(),
                  [](const Aborted& a, const Aborted& b) { return a.first_offset < b.first_offset; });
    }
    bool hides(const records::BatchHeader& batch) {
        while (next_ < upcoming_aborts_.size() && upcoming_aborts_[next_].first_offset <= batch.last_offset())
            aborted_producers_.insert(upcoming_aborts_[next_++].producer_id);
        return batch.transactional() && aborted_producers_.contains(batch.producer_id);
    }
    void ends(const records::BatchHeader& batch, const records::RecordView& marker) {
        const auto type = records::parse_control_key(marker);
        if (type && *type == records::ControlType::abort) aborted_producers_.erase(batch.producer_id);
    }

private:
    std::vector<Aborted> upcoming_aborts_;
    std::size_t next_ = 0;
    std::set<std::int64_t>& aborted_producers_;
};

} // namespace client
