// The follower side of Partition: truncation, and validating and appending the leader's records.

#include "kafka/broker/replication/partition.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker {

using base::Error;
using base::Offset;
using kafka::ErrorCode;

namespace {

/// Returns a response's records as one buffer. Usually they already are a single slice of its frame.
base::Buffer contiguous_records(const wire::Records& records) {
    if (records.parts.empty()) return {};
    if (records.parts.size() == 1) return records.parts[0];
    std::vector<base::Byte> all;
    for (const base::Buffer& part : records.parts)
        all.insert(all.end(), part.bytes().begin(), part.bytes().end());
    return base::Buffer::of(std::move(all));
}

} // namespace

replica::FetchState Partition::fetch_state() const {
    return follower_->fetch_state(view_, high_watermark());
}

Partition::Replicated Partition::append_fetched(const replica::FetchState& sent,
                                                const wire::FetchResponse::PartitionData& response) {
    using Do = replica::FollowerStep::Do;

    Replicated done;
    done.awaits_folder = is_creating_folder();
    if (done.awaits_folder) return done;

    const base::Instant now = context_.clock.now();
    const replica::LeaderResponse leader_response{
        .code = static_cast<ErrorCode>(response.error_code),
        .high_watermark = Offset(response.high_watermark),
        .log_start = Offset(response.log_start_offset),
        .diverging = {base::LeaderEpoch(response.diverging_epoch.epoch),
                      Offset(response.diverging_epoch.end_offset)}};
    const replica::FollowerStep step = follower_->handle_response(sent, leader_response, view_, now);
    if (step.what == Do::nothing) {
        done.code = leader_response.code;
        return done;
    }

    auto result = step.what == Do::append
                      ? append_replicated_records(response.records, sent.leader_epoch, done)
                      : truncate_log(step, done);
    if (!result) {
        done.code = result.error().code;
        done.detail = result.error().detail;
        follower_->failed(now);
        return done;
    }

    if (done.awaits_folder) return done;
    follower_->succeeded();
    if (step.what == Do::append) adopt_leader_offsets(response, done);
    return done;
}

void Partition::on_log_replaced() {
    high_watermark_ = std::clamp(high_watermark_, local_log_start(), log_end());
    uncommitted_.clear();
}

base::Result<> Partition::truncate_log(const replica::FollowerStep& step, Replicated& done) {
    auto log = writable_log();
    if (!log) return log.error();

    if (step.what == replica::FollowerStep::Do::restart_from_remote) {
        done.awaits_folder = create_folder(base::no_epoch);
        done.restart_from_remote = !done.awaits_folder;
        done.truncated_to = step.at;
        return {};
    }

    const auto result = step.what == replica::FollowerStep::Do::start_over
                            ? (*log)->truncate_fully_and_start_at(step.at)
                            : (*log)->truncate_to(step.at);
    done.truncated = true;
    done.truncated_to = log_end();
    on_log_replaced();
    return result;
}

base::Result<> Partition::append_replicated_records(const wire::Records& records, base::LeaderEpoch epoch,
                                                    Replicated& done) {
    const base::Buffer run = contiguous_records(records);
    if (run.empty()) return {};

    auto log = writable_log();
    if (!log) return log.error();

    done.awaits_folder = create_folder(epoch);
    if (done.awaits_folder) return {};

    records::BatchWalker walk(run.bytes());
    base::LeaderEpoch latest = (*log)->latest_epoch();
    base::Result<> result;
    while (result) {
        const auto at = walk.next();
        if (!at) break;

        const base::LeaderEpoch of_batch(at->header.partition_leader_epoch);
        if (!records::crc_matches(at->bytes)) {
            result = Error(ErrorCode::corrupt_message,
                           fmt::format("the batch at offset {} has a wrong CRC", at->header.base_offset));
        } else if (of_batch > epoch || of_batch < latest || of_batch.value < 0) {
            result =
                Error(ErrorCode::corrupt_message,
                      fmt::format("the batch at offset {} has leader epoch {}, expected between {} and {}",
                                  at->header.base_offset, of_batch.value, latest.value, epoch.value));
        } else {
            result =
                append_replicated_batch(**log, run.slice(at->position, at->bytes.size()), at->header, done);
        }
        latest = of_batch;
    }

    // Keep the valid batches before a bad one. The next fetch starts after them.
    const Offset before = log_end();
    auto written = (*log)->write_staged();
    if (written) written = (*log)->flush_if_due();
    if (log_end() > before) track_uncommitted(log_end(), done.bytes);

    if (!result) return result;
    if (!written) return written;
    if (walk.error()) return *walk.error();
    return {};
}

base::Result<> Partition::append_replicated_batch(storage::Log& log, const base::Buffer& batch,
                                                  const records::BatchHeader& header, Replicated& done) {
    const bool empty = log.log_start_offset() == log.next_offset();
    if (empty && header.base_offset < log.next_offset().value &&
        header.last_offset() >= log.next_offset().value) {
        // After DeleteRecords the leader's log can start inside its first batch, which is still sent whole.
        if (auto begun = log.truncate_fully_and_start_at(Offset(header.base_offset)); !begun) return begun;
        done.truncated = true;
        done.truncated_to = Offset(header.base_offset);
    }

    const auto appended = log.append_as_follower(batch, header);
    if (!appended) return appended.error();

    done.bytes += static_cast<std::int64_t>(batch.size());
    done.records += header.record_count;
    last_record_ms_ = std::max(last_record_ms_, header.max_timestamp);
    return {};
}

void Partition::adopt_leader_offsets(const wire::FetchResponse::PartitionData& response, Replicated& done) {
    const Offset committed = std::min(Offset(response.high_watermark), log_end());
    if (committed > high_watermark_) {
        high_watermark_ = committed;
        done.high_watermark_moved = true;
        done.readable_bytes = take_readable_bytes();
    }
    advance_log_start(Offset(response.log_start_offset));
}

} // namespace broker
