// Finds, reads and acquires the records of a ShareFetch.

#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/share_fetch.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/node/codes.h"
#include "kafka/storage/compaction/cleaned_transactions.h"

#include <algorithm>

namespace broker {

using base::Offset;

namespace {

constexpr std::int64_t max_share_fetch_bytes = 57'671'680; // fetch.max.bytes

/// Returns the whole batches of `read` that cover the offsets from `first` to `last`.
base::Buffers batches_in_range(const base::Buffers& read, Offset first, Offset last) {
    base::Buffers kept;
    for (const base::Buffer& run : read) {
        std::size_t begin = run.size(), end = 0;
        records::BatchWalker walk(run.bytes());
        while (const auto at = walk.next()) {
            if (at->header.last_offset() < first.value || at->header.base_offset > last.value) continue;
            begin = std::min(begin, at->position);
            end = at->position + at->bytes.size();
        }

        if (begin < end) kept.push_back(run.slice(begin, end - begin));
    }

    return kept;
}

} // namespace

kafka::ErrorCode ShareFetchHandler::authorize_read(const node::Request& request,
                                                   const base::TopicId& topic) const {
    const metadata::TopicInfo* known = broker_.image().topic(topic);
    return known ? broker_.access().authorize_topic(request, wire::AclOperation::read, known->name)
                 : kafka::ErrorCode::none;
}

ShareFetchHandler::Parts ShareFetchHandler::find(Fetch& fetch, shares::ShareSessions::Session& session) {
    Parts parts;
    for (const auto* item : session.rotated_items()) {
        const shares::ShareKey key{fetch.member.group, item->key.topic, item->key.partition};
        if (const auto authz_error = authorize_read(fetch.request, key.topic);
            authz_error != kafka::ErrorCode::none) {
            fetch.rows[item->key].error_code = node::to_wire(authz_error);
            parts.failed = true;
            continue;
        }

        const auto shared = partitions_.get(key);
        if (!shared) {
            Row& row = fetch.rows[item->key];
            row.error_code = node::to_wire(shared.error().code);
            row.error_message = shared.error().detail;
            parts.failed = true;
            continue;
        }

        if (!*shared || !(*shared)->core.can_acquire()) continue;
        Partition* partition = broker_.replicas().partition(key.topic, key.partition);
        const Offset limit =
            (*shared)->group_config.committed ? partition->last_stable_offset() : partition->high_watermark();
        if (partition->log() && (*shared)->core.next_fetch() < limit)
            parts.found.push_back({key, partition, **shared, limit, {}, {}});
    }

    return parts;
}

base::Result<> ShareFetchHandler::read(const Fetch& fetch, Part& part, std::int64_t max_bytes,
                                       bool first) const {
    const Offset from = part.shared.core.next_fetch();
    const bool committed = part.shared.group_config.committed;
    const auto size = static_cast<std::size_t>(max_bytes);

    part.read = {{}, from};
    if (from >= part.limit) return {};

    part.remote = from < part.partition->local_log_start();
    if (part.remote) {
        auto remote = broker_.remote_reads().buffer().read(
            *part.partition, {fetch.connection, from, part.limit, size, first, committed, true});
        if (!remote) return remote.error();

        part.read = std::move(remote->records);
        part.aborted = std::move(remote->aborted);
        part.pending = remote->pending;
        return {};
    }

    auto local = part.partition->log()->read(from, size, part.limit, first);
    if (!local) return local.error();

    part.read = std::move(*local);
    if (committed) part.aborted = part.partition->log()->aborted().overlapping(from, part.read.next_offset);
    return {};
}

void ShareFetchHandler::read_all(Fetch& fetch, Parts& parts) const {
    if (parts.found.empty()) return;

    const std::int64_t all = std::min<std::int64_t>(fetch.body.max_bytes, max_share_fetch_bytes);
    const std::int64_t each = std::max<std::int64_t>(1, all / static_cast<std::int64_t>(parts.found.size()));

    for (Part& part : parts.found) {
        const auto done = read(fetch, part, each, parts.bytes == 0);
        if (!done) {
            Row& row = fetch.rows[{part.key.topic, part.key.partition}];
            row.error_code = node::to_wire(done.error().code);
            row.error_message = done.error().detail;
            parts.failed = true;
            continue;
        }

        parts.bytes += static_cast<std::int64_t>(part.read.bytes());
    }
}

std::vector<shares::FetchedBatch> ShareFetchHandler::batches_of(const Part& part) {
    std::vector<shares::FetchedBatch> batches;
    std::optional<storage::CleanedTransactions> transactions;

    for (const base::Buffer& run : part.read.data) {
        records::BatchWalker walk(run.bytes());
        while (const auto at = walk.next()) {
            const records::BatchHeader& header = at->header;
            bool deliver = !header.control();
            if (deliver && part.shared.group_config.committed && header.transactional()) {
                if (!transactions) transactions.emplace(part.aborted);
                deliver = !transactions->is_aborted(header);
            }

            batches.push_back({Offset(header.base_offset), Offset(header.last_offset()), deliver});
        }
    }

    return batches;
}

std::int64_t ShareFetchHandler::acquire(Fetch& fetch, Part& part, std::int64_t record_budget) {
    constexpr std::int8_t record_limit = 1; // KIP-1206

    const shares::AcquireParams terms{fetch.member.id, record_budget, std::max(1, fetch.body.batch_size),
                                      fetch.body.share_acquire_mode == record_limit};
    shares::SharePartition& core = part.shared.core;
    std::vector<shares::Acquired> got;

    // The batches may contain nothing to deliver, such as only markers or aborted records.
    for (int tries = 0; tries < 8 && !part.read.data.empty(); ++tries) {
        const Offset from = core.next_fetch();
        got = core.acquire(terms, batches_of(part), broker_.loop().liveness_time());
        if (!got.empty() || core.next_fetch() == from) break;
        if (!read(fetch, part, static_cast<std::int64_t>(part.read.bytes()), true)) break;
    }

    partitions_.acquired(part.key);
    if (got.empty()) return 0;

    Row& row = fetch.rows[{part.key.topic, part.key.partition}];
    std::int64_t count = 0;
    for (const shares::Acquired& range : got) {
        auto& acquired = row.acquired_records.emplace_back();
        acquired.first_offset = range.first.value;
        acquired.last_offset = range.last.value;
        acquired.delivery_count = range.deliveries;
        count += range.last - range.first + 1;
        if (range.deliveries > 1)
            broker_.accounting().meter().count_redelivered(part.key.group, range.last - range.first + 1);
    }

    row.records = wire::Records::of(batches_in_range(part.read.data, got.front().first, got.back().last));
    fetch.bytes += static_cast<std::int64_t>(row.records.size());
    return count;
}

} // namespace broker
