#pragma once
// The file system interfaces. Tests and the simulator substitute disks that tear writes,
// lose data, fill up or fail. Errors are KAFKA_STORAGE_ERROR, with a message that names the path and any
// remedy. A File or Disk may be used concurrently from the node's loop and the disk pool.

#include "base/bytes.h"
#include "base/clock.h"
#include "base/result.h"

#include <filesystem>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace platform {

namespace fs = std::filesystem;
using base::Byte;
using base::Bytes;
using base::Error;
using base::Result;

/// An open file. Positions and sizes are bytes.
class File {
public:
    virtual ~File() = default;

    /// Writes the parts consecutively at position `at`. After an error, any prefix may have been written.
    virtual Result<> pwritev(std::span<const Bytes> parts, std::uint64_t at) = 0;
    /// Reads into `into` from position `at`. Returns the byte count, which is short only at the end of the
    /// file.
    virtual Result<std::size_t> pread(std::span<Byte> into, std::uint64_t at) = 0;
    /// Returns once the content and size are durable. After an error, the writes since the last success may
    /// be lost and a retry does not help, so the log directory must go offline.
    virtual Result<> fdatasync() = 0;
    /// Preallocates blocks past the end without changing the size. Failures are ignored.
    virtual void preallocate(std::uint64_t at, std::uint64_t length) = 0;
    /// Sets the size and frees any blocks preallocated past it.
    virtual Result<> truncate(std::uint64_t size) = 0;
    virtual Result<std::uint64_t> size() = 0;
    /// The descriptor for sendfile(2), or -1 if the file must be read with pread().
    virtual int descriptor() const { return -1; }

    /// Whether a snapshot has a hard link to the file. A change is still safe, but copies the file first.
    virtual bool is_shared() { return false; }
};

struct DirectoryEntry {
    std::string name;
    bool directory = false;
    std::uint64_t size = 0;
    base::TimestampMs modified_ms = 0; ///< wall time of the last change
};

struct Space {
    std::uint64_t free = 0; ///< Bytes available to an unprivileged process.
    std::uint64_t total = 0;
};

enum class OpenMode {
    read,       ///< The file must exist.
    read_write, ///< The file must exist.
    create,     ///< Creates the file if it is missing, and keeps existing content.
    truncate,   ///< Creates the file if it is missing, and discards existing content.
};

/// A file lock that is released on destruction.
class Lock {
public:
    virtual ~Lock() = default;
};

/// A file system.
class Disk {
public:
    virtual ~Disk() = default;

    /// The injected extra latency of writes and disk jobs in `folder`. The disk does not wait; the caller
    /// delays its own work without blocking a thread.
    virtual base::Duration injected_latency(const fs::path& folder) {
        (void)folder;
        return {};
    }
    virtual Result<std::shared_ptr<File>> open(const fs::path& path, OpenMode mode) = 0;
    /// Whether the process is near its limit of open files. If so, close a file before opening another.
    virtual bool near_open_file_limit() { return false; }
    virtual bool exists(const fs::path& path) = 0;
    /// Entries of a folder without "." and "..", sorted by name. A missing folder is an error.
    virtual Result<std::vector<DirectoryEntry>> list(const fs::path& folder) = 0;
    /// A cheaper list(): size and time are guaranteed only for names that end with `suffix`.
    virtual Result<std::vector<DirectoryEntry>> list_with_sizes(const fs::path& folder,
                                                                std::string_view /*suffix*/) {
        return list(folder);
    }
    /// Creates the folder and its parents. Succeeds if they already exist.
    virtual Result<> make_folder(const fs::path& folder) = 0;
    /// Replaces an existing file atomically. A folder must not exist at `to`.
    virtual Result<> rename(const fs::path& from, const fs::path& to) = 0;
    /// Removes a file or an empty folder. Succeeds if it does not exist.
    virtual Result<> remove(const fs::path& path) = 0;
    /// Makes the creations, renames and removals in `folder` durable.
    virtual Result<> sync_folder(const fs::path& folder) = 0;
    /// Syncs the whole file system of `folder`. Use it instead of syncing many files one by one.
    virtual Result<> sync_all(const fs::path& folder) = 0;
    virtual Result<Space> space(const fs::path& folder) = 0;
    /// Takes an exclusive lock on the file `path`. Fails immediately if another process or object holds it.
    virtual Result<std::unique_ptr<Lock>> lock(const fs::path& path) = 0;
};

/// Reads a whole file. Fails if it is larger than `limit` bytes.
Result<std::vector<Byte>> read_file(Disk& disk, const fs::path& path, std::size_t limit = 64U << 20U);

/// Replaces `path` atomically by writing PATH.tmp and renaming it, so it is safe against kill -9. With
/// `durable`, it also syncs the file and its folder, so it survives a power cut.
Result<> replace_file(Disk& disk, const fs::path& path, Bytes content, bool durable);

/// Writes a new file in place. It may be incomplete after kill -9, so readers must tolerate that.
Result<> write_new_file(Disk& disk, const fs::path& path, Bytes content);

/// Checks that `folder` has room for `bytes` more by writing them to an unlinked temporary file.
Result<> probe_free_space(Disk& disk, const fs::path& folder, std::size_t bytes);

/// Removes a folder recursively.
Result<> remove_tree(Disk& disk, const fs::path& folder);

} // namespace platform
