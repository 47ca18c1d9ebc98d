// Invariant: at most one member holds a record, and a record is not delivered again once the acknowledgement
// that accepts or rejects it has succeeded.
//
// - available to acquired: the delivery count increases. This is not stored, so a new leader finds the record
//   available and does not count that delivery.
// - acquired to acknowledged, archived or available, by an acknowledgement: the record stays acquired, with
//   `decided` set, until the write ends. Meanwhile it cannot expire, be released or be acknowledged again, so
//   a failed write is undone by clearing `decided`.
// - acquired to available, by a lock timeout or a closed session: this takes effect at once and is stored
//   afterwards, because losing it costs only one more delivery. At the delivery limit the record is archived.
//
// Acknowledged and archived are final. The start offset passes only final or deleted records, so one
// unfinished record keeps all later ones counting towards `max_in_flight`.

#include "kafka/shares/share_partition.h"

#include "base/assert.h"
#include "base/planted.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace shares {

using base::Instant;
using base::Offset;
using kafka::ErrorCode;

namespace {

std::string_view name(RecordState state) {
    switch (state) {
    case RecordState::available:
        return "free";
    case RecordState::acquired:
        return "acquired";
    case RecordState::acknowledged:
        return "acknowledged";
    case RecordState::archived:
        return "given up";
    }
    return "?";
}

/// Calls `visit(first, last, type)` for each run of offsets with the same acknowledge type.
template <class Visit>
void for_each_ack_type(const Acknowledgement& ack, Offset from, Visit visit) {
    if (ack.types.size() == 1) return visit(from, ack.last, static_cast<AcknowledgeType>(ack.types[0]));
    const auto at = [&](Offset offset) { return ack.types[static_cast<std::size_t>(offset - ack.first)]; };
    Offset first = from;
    for (Offset next = from; next <= ack.last; next += 1) {
        if (next < ack.last && at(next) == at(next + 1)) continue;
        visit(first, next, static_cast<AcknowledgeType>(at(next)));
        first = next + 1;
    }
}

} // namespace

bool well_formed(std::span<const Acknowledgement> acknowledgements, AcknowledgeType newest) {
    Offset before{-1};
    for (const Acknowledgement& ack : acknowledgements) {
        if (ack.first < before || ack.last < ack.first || ack.first < Offset(0)) return false;

        const std::size_t count = ack.types.size();
        if (count == 0) return false;
        if (count > 1 && static_cast<std::uint64_t>(ack.last - ack.first) != count - 1) return false;

        const auto known = [&](std::int8_t type) {
            return type >= 0 && type <= static_cast<std::int8_t>(newest);
        };
        if (!std::ranges::all_of(ack.types, known)) return false;

        before = ack.last;
    }
    return true;
}

// ---- loading stored state

bool SharePartition::acceptable(const Stored& stored) {
    if (stored.start < Offset(0)) return false;

    Offset next = stored.start;
    for (const StateBatch& batch : stored.batches) {
        const bool storable = batch.state == RecordState::available || is_final(batch.state);
        if (batch.first < next || batch.last < batch.first || !storable || batch.deliveries < 0) return false;
        if (batch.last.value == std::numeric_limits<std::int64_t>::max()) return false;
        next = batch.last + 1;
    }
    return true;
}

SharePartition::SharePartition(const Settings& settings, const Stored& stored)
    : settings_(settings), start_(stored.start), end_(stored.start) {
    RIPARIUM_ASSERT(acceptable(stored), "the stored state was validated");

    const auto add = [this](Offset first, Offset last, RecordState state, std::int16_t deliveries) {
        Record record;
        record.state = state;
        record.deliveries = deliveries;
        record.batch = first;
        records_.put(first, last, std::move(record));
        end_ = last + 1;
    };

    for (const StateBatch& batch : stored.batches) {
        const RecordState gap_state =
            RIPARIUM_PLANTED(gaps_are_done) ? RecordState::acknowledged : RecordState::available;
        if (end_ < batch.first) add(end_, batch.first - 1, gap_state, 0);
        add(batch.first, batch.last, batch.state, batch.deliveries);
    }

    advance_start_offset();
    verify();
}

// ---- acknowledgements

SharePartition::Outcome SharePartition::check(const std::string& member,
                                              std::span<const Acknowledgement> acknowledgements) const {
    const auto refuse = [](ErrorCode code, std::string why) { return Outcome{code, std::move(why), 0}; };
    Offset next{0};

    for (const Acknowledgement& ack : acknowledgements) {
        if (ack.last < start_) continue;
        if (in_flight() == 0)
            return refuse(ErrorCode::invalid_record_state, "None of these records is acquired.");
        if (ack.last >= end_)
            return refuse(ErrorCode::invalid_request, "Some of these records were never acquired.");

        const bool twice = ack.first < next;
        next = ack.last + 1;

        const auto& runs = records_.map();
        const auto stop = runs.upper_bound(ack.last);
        for (auto at = std::prev(runs.upper_bound(std::max(ack.first, start_))); at != stop; ++at) {
            if (twice || !at->second.value.held_by(member)) {
                return refuse(ErrorCode::invalid_record_state,
                              fmt::format("Record {} is not acquired by this member.",
                                          std::max(at->first, ack.first).value));
            }
        }

        const auto renews = [](std::int8_t type) {
            return type == static_cast<std::int8_t>(AcknowledgeType::renew);
        };
        if (!settings_.renews && std::ranges::any_of(ack.types, renews))
            return refuse(ErrorCode::invalid_record_state, "This group does not renew acquisition locks.");
    }

    return {};
}

SharePartition::Outcome SharePartition::acknowledge(const std::string& member,
                                                    std::span<const Acknowledgement> acknowledgements,
                                                    Instant now) {
    Outcome outcome = check(member, acknowledgements);
    if (outcome.code != ErrorCode::none) return outcome;

    for (const Acknowledgement& ack : acknowledgements) {
        if (ack.last < start_) continue;
        for_each_ack_type(
            ack, std::max(ack.first, start_), [&](Offset first, Offset last, AcknowledgeType type) {
                apply_acknowledgement(first, last, type, now);
                if (type != AcknowledgeType::renew && !RIPARIUM_PLANTED(acknowledged_before_stored))
                    outcome.write = next_write_;
            });
    }

    records_.join();
    verify();
    return outcome;
}

void SharePartition::apply_acknowledgement(Offset first, Offset last, AcknowledgeType type, Instant now) {
    records_.for_each_in_range(first, last, [&](Offset begin, Run& run) {
        Record& record = run.value;
        if (type == AcknowledgeType::renew) {
            record.until = now + settings_.lock;
            return;
        }

        RecordState to = RecordState::archived;
        if (type == AcknowledgeType::accept) to = RecordState::acknowledged;
        if (type == AcknowledgeType::release && record.deliveries < settings_.max_deliveries)
            to = RecordState::available;

        record.decided = Decision{next_write_, to};
        unsaved_.put(begin, run.last, {to, record.deliveries});
    });
}

// ---- releasing records

void SharePartition::release_run(Offset first, Run& run) {
    Record& record = run.value;
    const bool too_often = record.deliveries >= settings_.max_deliveries;
    record.state = too_often ? RecordState::archived : RecordState::available;
    record.member.clear();
    record.until = {};
    record.decided.reset();
    unsaved_.put(first, run.last, {record.state, record.deliveries});
}

void SharePartition::release(const std::string& member) {
    for (auto& [first, run] : records_)
        if (run.value.held_by(member)) release_run(first, run);
    advance_start_offset();
    verify();
}

void SharePartition::expire(Instant now) {
    for (auto& [first, run] : records_) {
        const Record& record = run.value;
        // Acknowledged records wait for the share coordinator; see stored().
        if (record.state == RecordState::acquired && !record.decided && record.until <= now)
            release_run(first, run);
    }
    advance_start_offset();
    verify();
}

Instant SharePartition::next_deadline() const {
    Instant next = Instant::max();
    for (const auto& [first, run] : records_.map()) {
        if (run.value.state == RecordState::acquired && !run.value.decided)
            next = std::min(next, run.value.until);
    }
    return next;
}

void SharePartition::log_start_moved(Offset log_start) {
    if (log_start <= start_) return;
    records_.erase_before(log_start);
    start_ = log_start;
    end_ = std::max(end_, log_start);
    advance_start_offset();
    verify();
}

void SharePartition::on_log_truncated(Offset log_end) {
    if (log_end >= end_) return;
    records_.erase_from(log_end);
    unsaved_.erase_from(log_end);
    end_ = log_end;
    start_ = std::min(start_, log_end);
    verify();
}

/// Moves the start offset past finished records.
void SharePartition::advance_start_offset() {
    records_.join();
    while (!records_.empty() && is_final(records_.begin()->second.value.state)) {
        start_ = records_.begin()->second.last + 1;
        records_.erase_before(start_);
    }
    if (unsaved_.empty() || unsaved_.begin()->first >= start_) return;
    unsaved_.erase_before(start_);
    start_unsaved_ = true;
}

// ---- persistence

std::optional<SharePartition::Write> SharePartition::take_write() {
    if (writing_ || (unsaved_.empty() && !start_unsaved_)) return std::nullopt;

    const auto soon_final = [](const Record& record) {
        return is_final(record.decided ? record.decided->state : record.state);
    };

    Write write;
    write.id = next_write_++;
    write.start = start_;
    for (const auto& [first, run] : records_.map()) {
        if (!soon_final(run.value)) continue;
        if (first == write.start)
            write.start = run.last + 1;
        else
            write.final_records += run.last - first + 1;
    }

    unsaved_.erase_before(write.start);
    unsaved_.join();
    for (const auto& [first, run] : unsaved_.map())
        write.batches.push_back({first, run.last, run.value.state, run.value.deliveries});

    unsaved_.clear();
    start_unsaved_ = false;
    writing_ = true;
    return write;
}

/// A failed write may have been applied anyway, so the next write repeats the whole state.
void SharePartition::mark_all_unsaved() {
    for (const auto& [first, run] : records_.map()) {
        const Record& record = run.value;
        if (record.state != RecordState::acquired && record.deliveries > 0)
            unsaved_.put(first, run.last, {record.state, record.deliveries});
    }
}

void SharePartition::stored(ErrorCode code, Instant now) {
    RIPARIUM_ASSERT(writing_, "an answer follows a write");
    writing_ = false;

    const std::uint64_t write = next_write_ - 1;
    for (auto& [first, run] : records_) {
        Record& record = run.value;
        if (!record.decided || record.decided->write != write) continue;

        const RecordState to = record.decided->state;
        record.decided.reset();
        if (code == ErrorCode::none) {
            record.state = to;
            record.member.clear();
            record.until = {};
        } else if (record.until <= now) {
            release_run(first, run);
        }
    }

    if (code != ErrorCode::none) mark_all_unsaved();
    advance_start_offset();
    verify();
}

// ---- debugging

void SharePartition::verify() const {
#ifdef RIPARIUM_INVARIANTS
    check_invariants();
#endif
}

void SharePartition::check_invariants() const {
    Offset next = start_;
    for (const auto& [first, run] : records_.map()) {
        const Record& record = run.value;
        const bool acquired = record.state == RecordState::acquired;

        RIPARIUM_ASSERT(first == next && first <= run.last, "every record in flight has one state");
        RIPARIUM_ASSERT(acquired != record.member.empty(), "an acquired record has a member");
        RIPARIUM_ASSERT(acquired || !record.decided, "only acquired records have a pending acknowledgement");
        RIPARIUM_ASSERT(!record.decided || record.decided->write <= next_write_, "writes have an order");
        next = run.last + 1;
    }

    RIPARIUM_ASSERT(next == end_, "what is in flight ends where the next records begin");
    RIPARIUM_ASSERT(records_.map().empty() || !is_final(records_.map().begin()->second.value.state),
                    "the first in-flight record is not finished");
}

std::string SharePartition::describe() const {
    std::string text = fmt::format("{}..{}", start_.value, end_.value);
    std::string_view before = ": ";

    for (const auto& [first, run] : records_.map()) {
        const Record& record = run.value;

        text += std::exchange(before, ", ");
        text += first == run.last ? fmt::format("{}", first.value)
                                  : fmt::format("{}-{}", first.value, run.last.value);
        text += fmt::format(" {}", name(record.state));
        if (!record.member.empty()) text += fmt::format(" by {}", record.member);
        if (record.decided) text += fmt::format(", soon {}", name(record.decided->state));
        if (record.deliveries > 0) text += fmt::format(" ({})", record.deliveries);
    }

    return text;
}

} // namespace shares
