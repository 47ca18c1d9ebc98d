#include "kafka/remote_storage/index_cache.h"

#include "kafka/tiering/segment_metadata.h"

namespace remote_storage {

base::Result<IndexCache::IndexPtr> IndexCache::get(const tiering::SegmentMetadata& segment, SegmentPart part,
                                                   const std::stop_token& stop) {
    const std::string key = object_key(segment, part);
    if (IndexPtr cached = find(key)) return cached;

    const auto bytes = fetch_index(store_, segment, part, stop);
    if (!bytes) return bytes.error();

    const auto index = std::make_shared<CachedIndex>();
    if (part == SegmentPart::checksums) {
        auto chunks = decode_chunks(*bytes, segment.size, segment.end_offset);
        if (!chunks) return corrupt_object(store_, key, "it contradicts the segment's metadata");
        index->chunks = std::move(*chunks);
    } else if (!index->aborted.load(*bytes)) {
        return corrupt_object(store_, key, "it is not a transaction index");
    }

    insert(key, index);
    return IndexPtr(index);
}

IndexCache::IndexPtr IndexCache::find(const std::string& key) {
    const std::lock_guard lock(mutex_);
    const auto found = by_key_.find(key);
    if (found == by_key_.end()) return nullptr;
    entries_.splice(entries_.begin(), entries_, found->second);
    return found->second->index;
}

void IndexCache::insert(const std::string& key, const IndexPtr& index) {
    constexpr std::size_t entry_overhead = 256;
    const std::size_t bytes = entry_overhead + key.size() + index->chunks.capacity() * sizeof(Chunk) +
                              index->aborted.entries().capacity() * sizeof(storage::AbortedTransaction);

    const std::lock_guard lock(mutex_);
    if (by_key_.contains(key)) return; // Another thread fetched it meanwhile.

    while (!entries_.empty() && bytes_ + bytes > max_bytes_) {
        bytes_ -= entries_.back().bytes;
        by_key_.erase(entries_.back().key);
        entries_.pop_back();
    }

    entries_.push_front({key, index, bytes});
    by_key_.emplace(entries_.front().key, entries_.begin());
    bytes_ += bytes;
}

} // namespace remote_storage
