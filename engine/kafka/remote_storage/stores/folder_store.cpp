#include "kafka/remote_storage/stores/folder_store.h"

#include "kafka/remote_storage/stores/store_helpers.h"
#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/posix_io.h"
#include "platform/process.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <fmt/format.h>

namespace remote_storage {

namespace fs = std::filesystem;
using base::Result;
using kafka::ErrorCode;
using platform::Descriptor;
using platform::io_error;

namespace {

/// The start of a temporary file's name. No valid key has it.
constexpr std::string_view upload_file_prefix = "~upload-";
constexpr std::size_t write_back_bytes = 512 << 10;

Result<Descriptor> open_store_root(const fs::path& root) {
    Descriptor folder = platform::open_folder(root);
    if (folder.get() >= 0) return folder;
    if (errno != ENOENT) return io_error("open the remote store", root, errno);
    return base::Error(ErrorCode::kafka_storage_error,
                       fmt::format("The remote store {} is unavailable, because the folder is missing. Mount "
                                   "its disk or restore it",
                                   root.string()));
}

/// Checks the arguments of a call, and opens the root.
Result<Descriptor> begin_folder_call(const fs::path& root, const std::string& key,
                                     const std::stop_token& stop) {
    if (const auto valid = check_object_key(key); !valid) return valid.error();
    if (stop.stop_requested()) return cancellation_error((root / key).string());
    return open_store_root(root);
}

base::Error object_open_error(const fs::path& path, int code) {
    if (code != ENOENT) return io_error("open", path, code);
    return {ErrorCode::resource_not_found, fmt::format("{} does not exist", path.string())};
}

/// Some file systems cannot sync a folder, and return EINVAL.
bool sync_open_folder(const Descriptor& folder) {
    return platform::sync_file(folder) || errno == EINVAL;
}

enum class MissingFolder { fail, create };

/// Opens the folder that contains `key`, without following symbolic links. Errors name `path`.
Result<Descriptor> open_folder_of(int root, const fs::path& key, const fs::path& path,
                                  MissingFolder missing) {
    Descriptor folder = platform::duplicate_descriptor(root);
    if (folder.get() < 0) return io_error("open", path, errno);

    for (const fs::path& part : key.parent_path()) {
        if (missing == MissingFolder::create) {
            const bool created = platform::create_folder_in(folder.get(), part);
            if (created ? !sync_open_folder(folder) : errno != EEXIST) return io_error("create", path, errno);
        }

        Descriptor next = platform::open_folder_in(folder.get(), part);
        if (!next) return object_open_error(path, errno);
        folder = std::move(next);
    }

    return folder;
}

/// Keeps at most two chunks in the disk's queue, so that a broker's sync never waits behind a whole segment.
Result<> write_in_chunks(platform::File& file, const ObjectSource& source, const fs::path& path,
                         const std::stop_token& stop) {
    std::vector<base::Byte> buffer(std::min<std::uint64_t>(source.size, write_back_bytes));
    for (std::uint64_t at = 0; at < source.size; at += buffer.size()) {
        if (stop.stop_requested()) return cancellation_error(path.string());

        buffer.resize(std::min<std::uint64_t>(buffer.size(), source.size - at));
        if (auto filled = source.read(buffer, at); !filled) return filled;

        const base::Bytes chunk(buffer);
        if (auto written = file.pwritev({&chunk, 1}, at); !written) return written;
        if (!platform::write_back(file.descriptor(), at)) return io_error("write", path, errno);
    }

    return file.fdatasync();
}

} // namespace

Result<> FolderStore::put(const std::string& key, const ObjectSource& source, std::stop_token stop) {
    const auto root = begin_folder_call(root_, key, stop);
    if (!root) return root.error();

    static std::atomic<std::uint64_t> uploads{0};
    const std::string upload = fmt::format("{}{}-{}", upload_file_prefix, platform::process_id(), ++uploads);
    const fs::path path = root_ / key;
    Descriptor file = platform::create_file_in(root->get(), upload);
    if (file.get() < 0) return io_error("create", path, errno);

    auto done = write_in_chunks(*platform::adopt_file(std::move(file), path), source, path, stop);
    if (done) done = publish(root->get(), upload, key);
    if (!done) platform::remove_file_in(root->get(), upload);
    return done;
}

Result<> FolderStore::publish(int root, const std::string& upload, const std::string& key) {
    const fs::path path = root_ / key;
    std::unique_lock lock(folders_mutex_);
    const auto folder = open_folder_of(root, key, path, MissingFolder::create);
    if (!folder) return base::Error(ErrorCode::kafka_storage_error, folder.error().detail);
    if (!platform::rename_in(root, upload, folder->get(), path.filename()))
        return io_error("create", path, errno);
    lock.unlock();

    if (!sync_open_folder(*folder)) return io_error("sync", path, errno);
    return {};
}

Result<std::size_t> FolderStore::read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                      std::stop_token stop) {
    const auto root = begin_folder_call(root_, key, stop);
    if (!root) return root.error();

    const fs::path path = root_ / key;
    const auto folder = open_folder_of(root->get(), key, path, MissingFolder::fail);
    if (!folder) return folder.error();
    Descriptor file = platform::open_file_in(folder->get(), path.filename());
    if (file.get() < 0) return object_open_error(path, errno);
    return platform::adopt_file(std::move(file), path)->pread(into, at);
}

Result<std::vector<ObjectInfo>> FolderStore::list(const std::string& prefix, std::stop_token stop) {
    platform::PosixDisk disk;
    std::vector<ObjectInfo> objects;
    for (std::vector<std::string> folders(1); !folders.empty();) {
        if (stop.stop_requested()) return cancellation_error(location(prefix));
        const std::string folder = std::move(folders.back());
        folders.pop_back();

        const std::lock_guard lock(folders_mutex_);
        const auto entries = disk.list(root_ / folder);
        if (!entries) {
            if (const auto root = open_store_root(root_); !root) return root.error();
            if (disk.exists(root_ / folder)) return entries.error();
            continue; // Its last object was just removed.
        }
        for (const platform::DirectoryEntry& entry : *entries) {
            const std::string key = folder + entry.name;
            const bool matches =
                key.starts_with(prefix) || (entry.directory && prefix.starts_with(key + '/'));
            if (!matches || !check_object_key(key)) continue;
            entry.directory ? folders.push_back(key + '/') : objects.push_back({key, entry.size});
        }
    }

    std::ranges::sort(objects, {}, &ObjectInfo::key);
    return objects;
}

Result<> FolderStore::remove(const std::string& key, std::stop_token stop) {
    const auto root = begin_folder_call(root_, key, stop);
    if (!root) return root.error();

    const fs::path path = root_ / key;
    const auto folder = open_folder_of(root->get(), key, path, MissingFolder::fail);
    if (!folder) return folder.error().code == ErrorCode::resource_not_found ? Result<>() : folder.error();
    // The removal is not synced: an object that returns after a power loss is an orphan, and is removed
    // again.
    if (!platform::remove_file_in(folder->get(), path.filename()) && errno != ENOENT)
        return io_error("remove", path, errno);

    const std::lock_guard lock(folders_mutex_);
    fs::path parent = fs::path(key).parent_path();
    while (!parent.empty() && platform::remove_empty_folder_in(root->get(), parent))
        parent = parent.parent_path();
    return {};
}

void FolderStore::discard_interrupted_uploads() {
    platform::PosixDisk disk;
    if (const auto entries = disk.list(root_)) {
        for (const platform::DirectoryEntry& entry : *entries)
            if (entry.name.starts_with(upload_file_prefix)) (void)disk.remove(root_ / entry.name);
    }
}

} // namespace remote_storage
