#pragma once
// Limits the file descriptors held by a node's logs, because thousands of partitions exceed the process
// limit. Near the limit, the least recently used logs close their files and reopen them on demand. Thread:
// the node's loop (or the disk pool before the loop starts).

#include "kafka/storage/disk/disk_types.h"

#include <list>

namespace storage {

class Log;

class OpenFiles {
public:
    explicit OpenFiles(Disk& disk) : disk_(disk) {}
    OpenFiles(const OpenFiles&) = delete;
    OpenFiles& operator=(const OpenFiles&) = delete;

    /// A log's entry in the eviction queue.
    class Place {
    public:
        Place(std::shared_ptr<OpenFiles> files, Log& log) : files_(std::move(files)), log_(log) {}
        ~Place() { leave(); }
        Place(const Place&) = delete;
        Place& operator=(const Place&) = delete;
        /// Marks the log as used, which may make other logs close their files.
        void used();
        /// Reports that the log has closed its files.
        void leave();

    private:
        friend class OpenFiles;
        std::shared_ptr<OpenFiles> files_; ///< Null means no limit.
        Log& log_;
        std::list<Place*>::iterator at_;
        bool queued_ = false;
        bool recently_used_ = false; ///< Used since the last eviction pass.
    };

    std::size_t size() const { return queue_.size(); }

private:
    void evict_if_needed();

    Disk& disk_;
    std::list<Place*> queue_; ///< Eviction candidates, oldest first.
};

} // namespace storage
