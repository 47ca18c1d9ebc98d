#include "kafka/remote_storage/segment_reader.h"

#include "kafka/records/reader.h"
#include "kafka/remote_storage/index_cache.h"
#include "kafka/tiering/segment_metadata.h"

#include <algorithm>
#include <fmt/format.h>

namespace remote_storage {

using base::Offset;

namespace {

using Chunks = std::span<const Chunk>;

Chunks chunks_from(Chunks chunks, Offset from) {
    return {std::ranges::upper_bound(chunks, from, {}, &Chunk::next_offset), chunks.end()};
}

/// Reads the first chunk, and further intact ones that fit in `max_bytes`, with one request.
base::Result<base::Buffer> read_chunks(ObjectStore& store, const std::string& key, Chunks chunks,
                                       std::size_t max_bytes, const std::stop_token& stop) {
    const std::size_t begin = chunks.front().begin;
    std::size_t count = 1;
    while (count < chunks.size() && chunks[count].end - begin <= max_bytes) ++count;

    auto buffer = base::Buffer::uninitialised(chunks[count - 1].end - begin);
    const auto got = store.read(key, buffer.writable(), begin, stop);
    // An encrypting store rejects the whole range if any part of it is damaged.
    if (!got && count > 1 && got.error().code == kafka::ErrorCode::corrupt_message)
        return read_chunks(store, key, chunks.first(count / 2), max_bytes, stop);
    if (!got) return got.error();

    std::size_t valid = 0;
    for (const Chunk& chunk : chunks.first(count)) {
        const std::size_t end = chunk.end - begin;
        if (end > *got || !chunk.matches(buffer.bytes().subspan(valid, end - valid))) break;
        valid = end;
    }
    if (valid > 0)
        return valid == buffer.size() ? buffer : base::Buffer::copy_of(buffer.bytes().first(valid));

    const std::size_t end = chunks.front().end;
    return corrupt_object(store, key,
                          begin + *got < end
                              ? fmt::format("it is shorter than {} bytes", end)
                              : fmt::format("the checksum of bytes {} to {} does not match", begin, end));
}

/// Returns the batches that end after offset `from` and start at or after byte `position`.
base::Result<RemoteBatches> read_batches(ObjectStore& store, const tiering::SegmentMetadata& segment,
                                         Chunks chunks, Offset from, std::uint64_t position,
                                         std::size_t max_bytes, const std::stop_token& stop) {
    // A position inside the last batch of a chunk needs a second round.
    for (; !chunks.empty(); chunks = chunks.subspan(1)) {
        const auto data = read_chunks(store, object_key(segment), chunks, max_bytes, stop);
        if (!data) return data.error();

        std::size_t skipped = 0, size = 0;
        Offset next;
        records::BatchWalker walker(data->bytes());
        while (const auto at = walker.next()) {
            if (size == 0 &&
                (at->header.last_offset() < from.value || chunks.front().begin + skipped < position)) {
                skipped += at->bytes.size();
                continue;
            }

            if (size > 0 && size + at->bytes.size() > max_bytes) break;
            size += at->bytes.size();
            next = Offset(at->header.next_offset());
        }

        if (size > 0) return RemoteBatches{data->slice(skipped, size), next, chunks.front().begin + skipped};
    }

    return RemoteBatches{{}, segment.end_offset + 1, static_cast<std::uint64_t>(segment.size)};
}

/// A search for the first record in [from, upto) that is not older than `min_timestamp`.
struct RecordSearch {
    Offset from, upto;
    std::int64_t min_timestamp = 0;
    std::optional<storage::TimestampOffset> found = {};

    bool accepts(std::int64_t timestamp) const { return !found && timestamp >= min_timestamp; }

    base::Result<> scan(const base::Buffer& batches) {
        // A batch may expand a thousandfold, so the process holds only one at a time (decision 0051).
        static std::mutex decompression;

        records::BatchWalker walker(batches.bytes());
        while (const auto at = walker.next()) {
            if (!accepts(at->header.max_timestamp)) continue;

            const std::lock_guard lock(decompression);
            auto reader = records::BatchReader::open(batches.slice(at->position));
            if (!reader) return reader.error();

            const base::LeaderEpoch epoch(at->header.partition_leader_epoch);
            for (records::RecordView record; reader->next(record);) {
                if (record.offset >= from.value && record.offset < upto.value && accepts(record.timestamp))
                    found = storage::TimestampOffset{record.timestamp, Offset(record.offset), epoch};
            }
            if (reader->error()) return *reader->error();
        }
        return {};
    }

    storage::TimestampResult run(ObjectStore& store, const std::string& key, Chunks chunks,
                                 const std::stop_token& stop) {
        for (const Chunk& chunk : chunks) {
            if (accepts(chunk.max_timestamp)) {
                const auto data = read_chunks(store, key, Chunks(&chunk, 1), 0, stop);
                if (!data) return data.error();
                if (const auto scanned = scan(*data); !scanned)
                    return corrupt_object(store, key, scanned.error().detail);
            }

            if (found || chunk.next_offset >= upto) break;
        }
        return found;
    }
};

} // namespace

SegmentReader::SegmentReader(std::shared_ptr<ObjectStore> store, std::size_t cache_bytes)
    : store_(std::move(store)), indexes_(std::make_unique<IndexCache>(*store_, cache_bytes)) {}

SegmentReader::~SegmentReader() = default;

base::Result<RemoteBatches> SegmentReader::read(const Segment& segment, Offset from, std::size_t max_bytes,
                                                std::stop_token stop) {
    const auto index = indexes_->get(segment, SegmentPart::checksums, stop);
    if (!index) return index.error();
    return read_batches(*store_, segment, chunks_from((*index)->chunks, from), from, 0, max_bytes, stop);
}

base::Result<RemoteBatches> SegmentReader::read_at(const Segment& segment, std::uint64_t position,
                                                   std::size_t max_bytes, std::stop_token stop) {
    const auto index = indexes_->get(segment, SegmentPart::checksums, stop);
    if (!index) return index.error();
    const Chunks all = (*index)->chunks;
    const Chunks chunks(std::ranges::upper_bound(all, position, {}, &Chunk::end), all.end());
    return read_batches(*store_, segment, chunks, Offset(0), position, max_bytes, stop);
}

base::Result<bool> SegmentReader::collect_aborted(const Segment& segment, Offset from, Offset upto,
                                                  Offset marker_limit,
                                                  std::vector<storage::AbortedTransaction>& into,
                                                  std::stop_token stop) {
    const auto index = indexes_->get(segment, SegmentPart::transaction_index, stop);
    if (!index) return index.error();

    const auto& entries = (*index)->aborted.entries();
    auto at = std::ranges::lower_bound(entries, from, {}, &storage::AbortedTransaction::last_offset);
    for (; at != entries.end() && at->last_offset < marker_limit; ++at) {
        if (at->first_offset < upto) into.push_back(*at);
        if (at->last_stable_offset >= upto) return true;
    }
    return false;
}

storage::TimestampResult SegmentReader::find_by_timestamp(const Segment& segment, std::int64_t timestamp,
                                                          Offset from, Offset upto, std::stop_token stop) {
    const auto index = indexes_->get(segment, SegmentPart::checksums, stop);
    if (!index) return index.error();
    RecordSearch search{from, upto, timestamp};
    return search.run(*store_, object_key(segment), chunks_from((*index)->chunks, from), stop);
}

} // namespace remote_storage
