// Invariant: a request is checked against the committed state when it leaves the queue, and no other write of
// its share-partition is then in flight. Two epochs keep outdated writers out:
//
// - A read with a new leader epoch commits that epoch before it responds. So each write of the previous
//   leader is either part of the state that the new leader reads, or is fenced.
// - initialize() sets the state epoch. A higher one fences a leader that still has the state from before a
//   reset.

#include "kafka/shares/coordinator.h"

#include "kafka/wire/coordinator_codes.h"

#include <algorithm>

namespace shares {

using base::Instant;
using kafka::ErrorCode;

namespace {

/// Pruning is not worthwhile below this number of obsolete records.
constexpr std::uint64_t min_records_to_prune = 1000;

Coordinator::Result result_of(const ShareKey& key, ErrorCode code = ErrorCode::none,
                              std::string_view why = {}) {
    Coordinator::Result result;
    result.partition = key.partition;
    result.error_code = static_cast<std::int16_t>(code);
    if (code != ErrorCode::none) result.error_message = why.empty() ? kafka::message(code) : why;
    return result;
}

} // namespace

// ---- the log

base::Result<> Coordinator::replay(base::Bytes key, std::optional<base::Bytes> value) {
    const auto parsed = parse_state_record(key, value);
    if (!parsed) return parsed.error();
    ++records_since_prune_;
    if (*parsed) apply_record(**parsed);
    return {};
}

void Coordinator::apply_record(const StateRecord& record) {
    if (std::holds_alternative<std::monostate>(record.value)) {
        const auto found = partitions_.find(record.key);
        if (found == partitions_.end()) return;

        found->second.state.reset();
        found->second.leader_epoch = -1;
        if (!found->second.writing && found->second.waiting.empty()) partitions_.erase(found);
        return;
    }

    Entry& entry = partitions_[record.key];
    if (const auto* snapshot = std::get_if<PartitionState>(&record.value)) {
        entry.state = *snapshot;
        entry.changes = 0;
    } else {
        if (!entry.state) entry.state.emplace(); // Another coordinator pruned its snapshot.
        apply(*entry.state, std::get<StateChange>(record.value));
        ++entry.changes;
    }

    entry.leader_epoch = std::max(entry.leader_epoch, entry.state->leader_epoch);
}

void Coordinator::loaded(const Now& now) {
    prune_at_ = now.instant + settings_.prune_interval;
}

void Coordinator::stored(const Now& now, std::uint64_t id, ErrorCode code) {
    const auto written = pending_writes_.extract(id);
    if (written.empty()) return;

    Writing& writing = written.mapped();
    const ShareKey key = writing.record.key;
    partitions_[key].writing = false;

    if (code == ErrorCode::none) {
        ++records_since_prune_;
        apply_record(writing.record);
    }

    if (writing.answer) {
        const ErrorCode client_code = wire::client_error_for_append(code);
        respond(writing.answer->token,
                client_code == ErrorCode::none ? writing.answer->result : result_of(key, client_code));
    }
    if (writing.prunes) on_snapshot_done(code == ErrorCode::none);

    process_queue(now, key);
}

// ---- the request queue

void Coordinator::respond(Token token, Result result) {
    if (token != 0) ready_.responses.push_back({token, std::move(result)});
}

void Coordinator::submit(const Now& now, const ShareKey& key, Request request) {
    partitions_[key].waiting.push_back(std::move(request));
    process_queue(now, key);
}

void Coordinator::process_queue(const Now& now, const ShareKey& key) {
    const auto found = partitions_.find(key);
    if (found == partitions_.end()) return;

    Entry& entry = found->second;
    while (!entry.writing && !entry.waiting.empty()) {
        const Request request = std::move(entry.waiting.front());
        entry.waiting.pop_front();

        Decision decision = request.decide(now, key, entry);
        if (!decision.record) {
            respond(request.token, std::move(decision.result));
            if (request.prunes) on_snapshot_done(true);
            continue;
        }

        const std::uint64_t id = next_id_++;
        entry.writing = true;
        ready_.append.push_back({id, {to_log(*decision.record)}});

        Writing writing{std::move(*decision.record), std::nullopt, now.instant + settings_.write_timeout,
                        request.prunes};
        if (request.token != 0) writing.answer = OutgoingResponse{request.token, std::move(decision.result)};
        pending_writes_.emplace(id, std::move(writing));
    }

    if (!entry.writing && !entry.state) partitions_.erase(found);
}

void Coordinator::refuse_waiting(const ShareKey& key, ErrorCode code) {
    const auto found = partitions_.find(key);
    if (found == partitions_.end()) return;
    std::erase_if(found->second.waiting, [&](const Request& request) {
        respond(request.token, result_of(key, code));
        return request.token != 0;
    });
}

// ---- requests

ErrorCode Coordinator::check_partition(const ShareKey& key) const {
    return partition_exists_(key.topic, key.partition) ? ErrorCode::none
                                                       : ErrorCode::unknown_topic_or_partition;
}

void Coordinator::initialize(const Now& now, Token token, const ShareKey& key, std::int32_t state_epoch,
                             std::int64_t start, std::int32_t log_epoch) {
    if (key.partition < 0)
        return respond(token, result_of(key, ErrorCode::invalid_request, "The partition is negative."));

    submit(now, key,
           {token, [=, this](const Now& at, const ShareKey& share_key, const Entry& entry) -> Decision {
                if (state_epoch != -1 && entry.state && entry.state->state_epoch > state_epoch)
                    return {result_of(share_key, ErrorCode::fenced_state_epoch), {}};
                if (const ErrorCode code = check_partition(share_key); code != ErrorCode::none)
                    return {result_of(share_key, code), {}};

                PartitionState fresh;
                fresh.snapshot_epoch = entry.state ? entry.state->snapshot_epoch + 1 : 0;
                fresh.state_epoch = state_epoch;
                fresh.start_offset = start;
                fresh.writer_epoch = log_epoch;
                if (start >= 0) fresh.delivery_complete_count = 0;
                fresh.create_timestamp = fresh.write_timestamp = at.wall;
                return {result_of(share_key), StateRecord{share_key, std::move(fresh)}};
            }});
}

/// Writes an update record, or periodically a full snapshot, as Kafka does.
Coordinator::Decision Coordinator::change(const Now& now, const ShareKey& key, const Entry& entry,
                                          StateChange change) const {
    change.snapshot_epoch = entry.state->snapshot_epoch;
    if (entry.changes < settings_.changes_per_snapshot) {
        change.state_batches = combine({}, change.state_batches, change.start_offset);
        return {result_of(key), StateRecord{key, std::move(change)}};
    }

    PartitionState whole = *entry.state;
    apply(whole, change);
    ++whole.snapshot_epoch;
    whole.create_timestamp = whole.write_timestamp = now.wall;
    return {result_of(key), StateRecord{key, std::move(whole)}};
}

void Coordinator::read(const Now& now, Token token, const ShareKey& key, std::int32_t leader_epoch) {
    submit(now, key,
           {token, [=, this](const Now& at, const ShareKey& share_key, const Entry& entry) -> Decision {
                if (!entry.state) {
                    return {result_of(share_key, ErrorCode::invalid_request,
                                      "The share partition is not initialized for this group."),
                            {}};
                }
                if (entry.leader_epoch > leader_epoch)
                    return {result_of(share_key, ErrorCode::fenced_leader_epoch), {}};
                if (const ErrorCode code = check_partition(share_key); code != ErrorCode::none)
                    return {result_of(share_key, code), {}};

                Decision decision{result_of(share_key), {}};
                if (entry.leader_epoch != leader_epoch) {
                    StateChange led;
                    led.leader_epoch = leader_epoch;
                    led.start_offset = entry.state->start_offset;
                    led.delivery_complete_count = entry.state->delivery_complete_count;
                    decision = change(at, share_key, entry, std::move(led));
                }

                decision.result.state_epoch = entry.state->state_epoch;
                decision.result.writer_epoch = entry.state->writer_epoch;
                decision.result.start_offset = entry.state->start_offset;
                decision.result.state_batches = entry.state->state_batches;
                return decision;
            }});
}

void Coordinator::write(const Now& now, Token token, const ShareKey& key, const Change& request) {
    if (!well_formed(request.state_batches)) {
        return respond(token, result_of(key, ErrorCode::invalid_request,
                                        "The state batches have invalid offset ranges."));
    }

    submit(now, key,
           {token, [=, this](const Now& at, const ShareKey& share_key, const Entry& entry) -> Decision {
                if (!entry.state) {
                    return {result_of(share_key, ErrorCode::invalid_request,
                                      "The share partition is not initialized for this group."),
                            {}};
                }
                if (request.leader_epoch != -1 && entry.leader_epoch > request.leader_epoch)
                    return {result_of(share_key, ErrorCode::fenced_leader_epoch), {}};
                if (request.state_epoch != -1 && entry.state->state_epoch > request.state_epoch)
                    return {result_of(share_key, ErrorCode::fenced_state_epoch), {}};
                if (const ErrorCode code = check_partition(share_key); code != ErrorCode::none)
                    return {result_of(share_key, code), {}};

                StateChange done;
                done.leader_epoch = entry.state->leader_epoch;
                done.writer_epoch = request.leader_epoch;
                done.start_offset = request.start_offset;
                done.delivery_complete_count = request.delivery_complete_count;
                done.state_batches = request.state_batches;
                return change(at, share_key, entry, std::move(done));
            }});
}

void Coordinator::remove(const Now& now, Token token, const ShareKey& key) {
    submit(now, key, {token, [this](const Now&, const ShareKey& share_key, const Entry& entry) -> Decision {
                          if (const ErrorCode code = check_partition(share_key); code != ErrorCode::none)
                              return {result_of(share_key, code), {}};
                          Decision decision{result_of(share_key), {}};
                          if (entry.state) decision.record = StateRecord{share_key, {}};
                          return decision;
                      }});
}

wire::ReadShareGroupStateSummaryResponse::PartitionResult Coordinator::summary(const ShareKey& key) const {
    wire::ReadShareGroupStateSummaryResponse::PartitionResult result;
    result.partition = key.partition;
    result.start_offset = -1;

    if (const ErrorCode code = check_partition(key); code != ErrorCode::none) {
        result.error_code = static_cast<std::int16_t>(code);
        result.error_message = kafka::message(code);
        return result;
    }

    const auto found = partitions_.find(key);
    if (found == partitions_.end() || !found->second.state) return result;

    const PartitionState& state = *found->second.state;
    result.state_epoch = state.state_epoch;
    result.leader_epoch = state.leader_epoch;
    result.start_offset = state.start_offset;
    result.delivery_complete_count = state.delivery_complete_count;
    return result;
}

// ---- timers and external events

void Coordinator::topic_deleted(const Now& now, const base::TopicId& topic) {
    std::vector<ShareKey> gone;
    for (const auto& [key, entry] : partitions_)
        if (key.topic == topic) gone.push_back(key);

    const auto forget = [](const Now&, const ShareKey& share_key, const Entry& entry) -> Decision {
        Decision decision;
        if (entry.state) decision.record = StateRecord{share_key, {}};
        return decision;
    };
    for (const ShareKey& key : gone) submit(now, key, {0, forget});
}

/// Marks the log end and writes a snapshot of every state after the mark.
void Coordinator::snapshot_all(const Now& now) {
    ready_.mark_end = true;
    records_since_prune_ = 0;

    std::vector<ShareKey> keys;
    for (const auto& [key, entry] : partitions_) keys.push_back(key);

    pending_snapshots_ = keys.size() + 1; // The extra count is released at the end of this function.
    all_snapshots_stored_ = true;

    const auto again = [](const Now& at, const ShareKey& share_key, const Entry& entry) -> Decision {
        if (!entry.state) return {};
        PartitionState whole = *entry.state;
        ++whole.snapshot_epoch;
        whole.write_timestamp = at.wall;
        return {{}, StateRecord{share_key, std::move(whole)}};
    };

    for (const ShareKey& key : keys) submit(now, key, {0, again, true});
    on_snapshot_done(true);
}

/// One failed snapshot cancels the deletion, because its state still depends on records before the mark.
void Coordinator::on_snapshot_done(bool committed) {
    all_snapshots_stored_ = all_snapshots_stored_ && committed;
    if (--pending_snapshots_ == 0) ready_.delete_marked = all_snapshots_stored_;
}

void Coordinator::tick(const Now& now) {
    for (auto& [id, writing] : pending_writes_) {
        if (writing.deadline > now.instant) continue;

        // The record may still be committed and take effect after the error response.
        const ShareKey& key = writing.record.key;
        if (writing.answer)
            respond(writing.answer->token, result_of(key, ErrorCode::coordinator_not_available));
        writing.answer.reset();
        writing.deadline = Instant::max();
        refuse_waiting(key, ErrorCode::coordinator_not_available);
    }

    if (prune_at_ > now.instant) return;
    prune_at_ = now.instant + settings_.prune_interval;
    if (pending_snapshots_ == 0 && records_since_prune_ >= min_records_to_prune + partitions_.size())
        snapshot_all(now);
}

Instant Coordinator::next_deadline() const {
    // Deadlines increase with the id, so the first write that has not timed out expires next.
    for (const auto& [id, writing] : pending_writes_)
        if (writing.deadline != Instant::max()) return std::min(prune_at_, writing.deadline);
    return prune_at_;
}

void Coordinator::resign() {
    for (auto& [id, writing] : pending_writes_) {
        if (writing.answer)
            respond(writing.answer->token, result_of(writing.record.key, ErrorCode::not_coordinator));
    }
    for (const auto& [key, entry] : partitions_) refuse_waiting(key, ErrorCode::not_coordinator);
    partitions_.clear();
    pending_writes_.clear();
}

} // namespace shares
