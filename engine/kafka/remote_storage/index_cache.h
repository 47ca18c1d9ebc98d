#pragma once
// Keeps the most recently used indexes of remote segments in memory, like Kafka's RemoteIndexCache.
// Thread: any thread except an event loop; a miss blocks only its caller. Errors: those of fetch_index().

#include "kafka/remote_storage/chunk_index.h"
#include "kafka/remote_storage/segment_objects.h"
#include "kafka/storage/transaction_index.h"

#include <list>
#include <map>
#include <mutex>

namespace remote_storage {

/// Only the member for the requested part is filled.
struct CachedIndex {
    std::vector<Chunk> chunks;
    storage::TransactionIndex aborted;
};

class IndexCache {
public:
    using IndexPtr = std::shared_ptr<const CachedIndex>;

    /// The newest index is kept even if it alone exceeds `max_bytes`.
    IndexCache(ObjectStore& store, std::size_t max_bytes) : store_(store), max_bytes_(max_bytes) {}

    /// REQUIRES: `part` is checksums or transaction_index.
    base::Result<IndexPtr> get(const tiering::SegmentMetadata& segment, SegmentPart part,
                               const std::stop_token& stop);

private:
    struct Entry {
        std::string key;
        IndexPtr index;
        std::size_t bytes;
    };

    IndexPtr find(const std::string& key);
    void insert(const std::string& key, const IndexPtr& index);

    ObjectStore& store_;
    const std::size_t max_bytes_;
    std::mutex mutex_;
    std::list<Entry> entries_; ///< The most recently used is first.
    std::map<std::string_view, std::list<Entry>::iterator> by_key_;
    std::size_t bytes_ = 0;
};

} // namespace remote_storage
