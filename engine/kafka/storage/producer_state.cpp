// Invariant: while a producer has an entry, its accepted batches of one epoch have consecutive sequence
// numbers. So a batch cannot overtake an earlier one that failed. A client has at most five batches in flight
// per partition, so any batch that it may retry is among the five that are remembered.
//
// check() and check_marker() decide, and record() never refuses. Followers and recovery must accept whatever
// the leader wrote, including the sequence gaps that compaction leaves.

#include "kafka/storage/producer_state.h"

#include "base/planted.h"

#include <algorithm>
#include <fmt/format.h>

namespace storage {
namespace {

using kafka::ErrorCode;

constexpr std::int32_t last_possible_sequence = INT32_MAX;

/// Whether `next` is the sequence number after `last`. If `last` is -1 (none yet), it must be 0.
bool follows(std::int32_t last, std::int32_t next) {
    return last == last_possible_sequence ? next == 0 : next == last + 1;
}

ProducerState::Refused out_of_order(const records::BatchHeader& header, std::int32_t last) {
    return {{ErrorCode::out_of_order_sequence_number,
             fmt::format("producer {} epoch {} sent sequence {}, but {} was expected", header.producer_id,
                         header.producer_epoch, header.base_sequence,
                         last == last_possible_sequence ? 0 : last + 1)}};
}

} // namespace

void ProducerEntry::push(const ProducerBatch& batch) {
    if (count_ == remembered) {
        std::copy(batches_.begin() + 1, batches_.end(), batches_.begin());
        --count_;
    }
    batches_[count_++] = batch;
}

ProducerState::Check ProducerState::check(const records::BatchHeader& header, bool never_written) const {
    if (!header.has_producer()) return Accepted{};

    const ProducerEntry* entry = find(base::ProducerId(header.producer_id));
    if (entry == nullptr && never_written && header.base_sequence != 0) return out_of_order(header, -1);
    if (entry == nullptr) return Accepted{};

    if (header.producer_epoch < entry->epoch) {
        return Refused{{ErrorCode::invalid_producer_epoch,
                        fmt::format("producer {} sent epoch {} but epoch {} is current", header.producer_id,
                                    header.producer_epoch, entry->epoch)}};
    }
    if (header.producer_epoch > entry->epoch) {
        if (header.base_sequence != 0) return out_of_order(header, -1);
        return Accepted{};
    }

    if (entry->transaction_start && !header.transactional()) {
        return Refused{
            {ErrorCode::invalid_txn_state,
             fmt::format("producer {} has an open transaction and cannot write non-transactional records",
                         header.producer_id)}};
    }

    const auto same = std::find_if(entry->begin(), entry->end(), [&](const ProducerBatch& b) {
        return b.first_sequence == header.base_sequence && b.last_sequence == header.last_sequence();
    });
    if (same != entry->end()) {
        return Duplicate{base::Offset(same->first_offset()), base::Offset(same->last_offset),
                         same->timestamp};
    }

    const std::int32_t last = entry->empty() ? -1 : entry->last().last_sequence;
    if (!follows(last, header.base_sequence)) return out_of_order(header, last);
    return Accepted{};
}

base::Result<> ProducerState::check_marker(base::ProducerId id, std::int16_t epoch,
                                           const records::TransactionMarker& marker) const {
    constexpr std::int16_t transaction_v2 = 2;
    const ProducerEntry* entry = find(id);
    if (entry == nullptr) return {};

    // With transaction version 2, a marker carries the next transaction's epoch, so a duplicate must not end
    // that transaction. Kafka always rejects a duplicate. We accept it while no transaction is open, because
    // the first marker may not be committed yet and its sender must wait for that.
    const bool late = marker.version >= transaction_v2 && epoch == entry->epoch && entry->transaction_start &&
                      !RIPARIUM_PLANTED(late_markers_accepted);
    if (epoch < entry->epoch || late) {
        return base::Error(ErrorCode::invalid_producer_epoch,
                           fmt::format("a marker for epoch {} of producer {}, which is at epoch {}", epoch,
                                       id.value, entry->epoch));
    }

    if (marker.coordinator_epoch < entry->coordinator_epoch) {
        return base::Error(ErrorCode::transaction_coordinator_fenced,
                           fmt::format("a marker of coordinator epoch {}, but epoch {} has written here",
                                       marker.coordinator_epoch, entry->coordinator_epoch));
    }
    return {};
}

std::optional<EndedTransaction>
ProducerState::record(const records::BatchHeader& header, base::TimestampMs now,
                      const std::optional<records::TransactionMarker>& marker) {
    if (!header.has_producer()) return std::nullopt;

    const base::ProducerId id(header.producer_id);
    ProducerEntry& entry = entries_[id];
    if (header.producer_epoch != entry.epoch) {
        entry.epoch = header.producer_epoch;
        entry.forget_batches();
    }

    entry.last_timestamp = header.max_timestamp;
    entry.last_seen = now;

    if (header.control()) {
        if (marker) entry.coordinator_epoch = marker->coordinator_epoch;
        if (!entry.transaction_start) return std::nullopt;

        const base::Offset first = *entry.transaction_start;
        close(entry);
        const base::Offset last(header.last_offset());
        unreplicated_transactions_.emplace(first, last);
        return EndedTransaction{id, first, last, marker && marker->committed,
                                open_transactions_.empty() ? last + 1 : open_transactions_.begin()->first};
    }

    entry.push({.first_sequence = header.base_sequence,
                .last_sequence = header.last_sequence(),
                .last_offset = header.last_offset(),
                .offset_delta = header.last_offset_delta,
                .timestamp = header.max_timestamp});
    if (header.transactional() && !entry.transaction_start) open(entry, id, base::Offset(header.base_offset));
    return std::nullopt;
}

void ProducerState::open(ProducerEntry& entry, base::ProducerId id, base::Offset at) {
    entry.transaction_start = at;
    open_transactions_.emplace(at, id);
}

void ProducerState::close(ProducerEntry& entry) {
    if (entry.transaction_start) open_transactions_.erase(*entry.transaction_start);
    entry.transaction_start.reset();
}

void ProducerState::expire(base::TimestampMs now, std::int64_t max_age_ms) {
    std::erase_if(entries_, [&](const auto& pair) {
        return !pair.second.transaction_start && now - pair.second.last_seen >= max_age_ms;
    });
}

std::optional<base::Offset> ProducerState::first_unstable_offset() const {
    if (open_transactions_.empty()) return std::nullopt;
    return open_transactions_.begin()->first;
}

/// An ended transaction still counts until its marker is below the high watermark, because a change of leader
/// could truncate the marker and leave the transaction open again.
base::Offset ProducerState::last_stable_offset(base::Offset high_watermark) {
    base::Offset stable = high_watermark;
    if (!open_transactions_.empty() && !RIPARIUM_PLANTED(undecided_is_stable))
        stable = std::min(stable, open_transactions_.begin()->first);
    if (unreplicated_transactions_.empty()) return stable;
    std::erase_if(unreplicated_transactions_, [&](const auto& one) { return one.second < high_watermark; });
    return unreplicated_transactions_.empty() ? stable
                                              : std::min(stable, unreplicated_transactions_.begin()->first);
}

bool ProducerState::in_transaction(base::ProducerId id, std::int16_t epoch) const {
    const ProducerEntry* entry = find(id);
    return entry != nullptr && entry->epoch == epoch && entry->transaction_start;
}

const ProducerEntry* ProducerState::find_hanging_transaction(base::ProducerId id, std::int16_t epoch) const {
    const ProducerEntry* entry = find(id);
    return entry != nullptr && entry->transaction_start && entry->epoch < epoch ? entry : nullptr;
}

const ProducerEntry* ProducerState::find(base::ProducerId id) const {
    const auto found = entries_.find(id);
    return found == entries_.end() ? nullptr : &found->second;
}

std::vector<std::pair<base::ProducerId, ProducerEntry>> ProducerState::sorted() const {
    std::vector<std::pair<base::ProducerId, ProducerEntry>> all(entries_.begin(), entries_.end());
    std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    return all;
}

void ProducerState::merge_earlier_batches(const ProducerState& seen) {
    for (auto& [id, entry] : entries_) {
        const ProducerEntry* other = seen.find(id);
        if (other == nullptr || other->epoch != entry.epoch || other->empty() || entry.empty()) continue;
        if (other->last().last_offset == entry.last().last_offset &&
            other->begin()->last_offset < entry.begin()->last_offset)
            entry.copy_batches_from(*other);
    }
}

void ProducerState::restore(base::ProducerId id, const std::optional<ProducerEntry>& before,
                            base::Offset offset) {
    std::erase_if(unreplicated_transactions_, [&](const auto& one) { return one.second >= offset; });
    close(entries_[id]);

    if (!before) {
        entries_.erase(id);
        return;
    }
    entries_[id] = *before;
    if (before->transaction_start) open_transactions_.emplace(*before->transaction_start, id);
}

} // namespace storage
