#include "platform/posix_disk.h"

#include "platform/posix_io.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <climits>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <shared_mutex>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>

namespace platform {
namespace {

std::string_view remedy(int code) {
    switch (code) {
    case ENOSPC:
        return "; free some space on that disk, or choose another folder";
    case EDQUOT:
        return "; your disk quota is used up";
    case EROFS:
        return "; the disk is read-only: choose another folder or mount it writable";
    case EACCES:
    case EPERM:
        return "; give yourself write permission there, or choose another folder";
    case EMFILE:
    case ENFILE:
        return "; raise the limit of open files (ulimit -n)";
    case EIO:
        return "; the disk reports a hardware fault";
    default:
        return "";
    }
}

std::atomic<std::uint64_t> open_files{0};

std::shared_mutex disk_changes; ///< A change holds it shared, and a WritePause exclusively.
std::uint64_t link_epoch = 1;   ///< Counts the pauses. Guarded by `disk_changes`.

/// The path that an open file has now, or an empty one if that name was removed.
fs::path present_name(int descriptor) {
    std::error_code error;
    const fs::path name = fs::read_symlink(descriptor_path(descriptor), error);
    return name.native().ends_with(" (deleted)") ? fs::path() : name;
}

/// Durably gives `name` an inode of its own, and opens it.
Result<Descriptor> replace_by_copy(const fs::path& name) {
    const fs::path copy = fs::path(name) += ".tmp";
    std::error_code error;
    fs::copy_file(name, copy, fs::copy_options::overwrite_existing, error);
    Descriptor file(error ? -1 : ::open(copy.c_str(), O_RDWR | O_CLOEXEC));

    if (file.get() < 0 || ::fdatasync(file.get()) != 0 || ::rename(copy.c_str(), name.c_str()) != 0) {
        const Error failure = io_error("copy", name, error ? error.value() : errno);
        ::unlink(copy.c_str());
        return failure;
    }

    // The descriptor must follow the name even if this fails. A later sync of the folder reports that.
    (void)PosixDisk().sync_folder(name.parent_path());
    return file;
}

class PosixFile final : public File {
public:
    PosixFile(Descriptor fd, fs::path path) : fd_(std::move(fd)), path_(std::move(path)) {
        open_files.fetch_add(1, std::memory_order_relaxed);
    }
    ~PosixFile() override { open_files.fetch_sub(1, std::memory_order_relaxed); }
    PosixFile(const PosixFile&) = delete;
    PosixFile& operator=(const PosixFile&) = delete;

    Result<> pwritev(std::span<const Bytes> parts, std::uint64_t at) override {
        const std::shared_lock change(disk_changes);
        if (const auto own = unshare(); !own) return own;

        std::array<iovec, 256> slots;
        std::size_t part = 0;
        std::size_t skip = 0; // bytes of parts[part] already written

        while (part < parts.size()) {
            std::size_t used = 0;
            for (std::size_t i = part; i < parts.size() && used < slots.size(); ++i, ++used) {
                const Bytes rest = i == part ? parts[i].subspan(skip) : parts[i];
                slots[used] = {const_cast<Byte*>(rest.data()), rest.size()};
            }

            const ssize_t n =
                ::pwritev(fd_.get(), slots.data(), static_cast<int>(used), static_cast<off_t>(at));
            if (n < 0 && errno == EINTR) continue;
            if (n < 0) return io_error("write", path_, errno);

            at += static_cast<std::uint64_t>(n);
            skip += static_cast<std::size_t>(n);
            if (n == 0 && skip < parts[part].size()) return io_error("write", path_, ENOSPC);
            while (part < parts.size() && skip >= parts[part].size()) skip -= parts[part++].size();
        }
        return {};
    }

    Result<std::size_t> pread(std::span<Byte> into, std::uint64_t at) override {
        std::size_t got = 0;
        while (got < into.size()) {
            const ssize_t n =
                ::pread(fd_.get(), into.data() + got, into.size() - got, static_cast<off_t>(at + got));
            if (n < 0 && errno == EINTR) continue;
            if (n < 0) return io_error("read", path_, errno);
            if (n == 0) break;

            got += static_cast<std::size_t>(n);
        }
        return got;
    }

    Result<> fdatasync() override {
        if (::fdatasync(fd_.get()) != 0) return io_error("sync", path_, errno);
        return {};
    }

    void preallocate(std::uint64_t at, std::uint64_t length) override {
        // Ignore errors: some file systems lack fallocate, and the write will report a full disk.
        (void)::fallocate(fd_.get(), FALLOC_FL_KEEP_SIZE, static_cast<off_t>(at), static_cast<off_t>(length));
    }

    Result<> truncate(std::uint64_t size) override {
        const std::shared_lock change(disk_changes);
        if (has_other_names()) {
            const auto before = this->size();
            if (const auto own = before && *before == size ? Result<>() : unshare(); !own) return own;
        }

        if (::ftruncate(fd_.get(), static_cast<off_t>(size)) != 0) return io_error("truncate", path_, errno);
        return {};
    }

    Result<std::uint64_t> size() override {
        struct stat info{};
        if (::fstat(fd_.get(), &info) != 0) return io_error("examine", path_, errno);
        return static_cast<std::uint64_t>(info.st_size);
    }

    int descriptor() const override { return fd_.get(); }

    bool is_shared() override {
        const std::shared_lock change(disk_changes);
        return has_other_names();
    }

private:
    /// Only a pause adds names, so a file is examined once after each. REQUIRES: `disk_changes` is held.
    bool has_other_names() {
        if (unshared_in_epoch_ == link_epoch) return false;

        struct stat info{};
        if (::fstat(fd_.get(), &info) != 0) return false;
        if (info.st_nlink > 1 || (info.st_nlink == 1 && present_name(fd_.get()).empty())) return true;

        unshared_in_epoch_ = link_epoch;
        return false;
    }

    /// Leaves the inode to its other names. REQUIRES: `disk_changes` is held.
    Result<> unshare() {
        if (!has_other_names()) return {};

        // Nobody reads what is written to a file that was removed.
        const fs::path name = present_name(fd_.get());
        const auto own =
            name.empty() ? Descriptor(::memfd_create("removed", MFD_CLOEXEC)) : replace_by_copy(name);
        if (!own) return own.error();
        if (::dup3(own->get(), fd_.get(), O_CLOEXEC) < 0) return io_error("copy", path_, errno);
        return {};
    }

    Descriptor fd_;
    fs::path path_;
    std::atomic<std::uint64_t> unshared_in_epoch_ = 0;
};

class FileLock final : public Lock {
public:
    explicit FileLock(Descriptor fd) : fd_(std::move(fd)) {}
    /// Closing is not enough: a child that another thread is starting has a copy of the descriptor.
    ~FileLock() override {
        struct flock whole_file{};
        whole_file.l_type = F_UNLCK;
        ::fcntl(fd_.get(), F_OFD_SETLK, &whole_file);
        ::flock(fd_.get(), LOCK_UN);
    }

private:
    Descriptor fd_;
};

constexpr mode_t file_mode = 0600; // ACLs do not protect records from a user who can read the files.

} // namespace

Error io_error(std::string_view doing, const fs::path& path, int code) {
    return {kafka::ErrorCode::kafka_storage_error,
            fmt::format("cannot {} {}: {}{}", doing, path.string(), std::strerror(code), remedy(code))};
}

std::shared_ptr<File> adopt_file(Descriptor fd, fs::path path) {
    return std::make_shared<PosixFile>(std::move(fd), std::move(path));
}

WritePause::WritePause() {
    disk_changes.lock();
    ++link_epoch;
}

WritePause::~WritePause() {
    disk_changes.unlock();
}

Result<std::shared_ptr<File>> PosixDisk::open(const fs::path& path, OpenMode mode) {
    std::shared_lock change(disk_changes, std::defer_lock);
    if (mode != OpenMode::read) change.lock();

    struct stat info{};
    if (mode == OpenMode::truncate && ::stat(path.c_str(), &info) == 0 && S_ISREG(info.st_mode) &&
        info.st_nlink > 1 && ::unlink(path.c_str()) != 0)
        return io_error("replace", path, errno);

    int flags = O_CLOEXEC;
    flags |= mode == OpenMode::read ? O_RDONLY : O_RDWR;
    if (mode == OpenMode::create || mode == OpenMode::truncate) flags |= O_CREAT;
    if (mode == OpenMode::truncate) flags |= O_TRUNC;
    Descriptor fd(::open(path.c_str(), flags, file_mode));
    if (fd.get() < 0) return io_error("open", path, errno);
    return adopt_file(std::move(fd), path);
}

bool PosixDisk::near_open_file_limit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return false;
    return open_files.load(std::memory_order_relaxed) >= limit.rlim_cur / 4 * 3;
}

bool PosixDisk::exists(const fs::path& path) {
    return ::access(path.c_str(), F_OK) == 0;
}

Result<std::vector<DirectoryEntry>> PosixDisk::list_with_sizes(const fs::path& folder,
                                                               std::string_view suffix) {
    DIR* const stream = ::opendir(folder.c_str());
    if (stream == nullptr) return io_error("list", folder, errno);

    std::vector<DirectoryEntry> entries;
    while (const dirent* entry = ::readdir(stream)) {
        const std::string_view name = entry->d_name;
        if (name == "." || name == "..") continue;

        if (!name.ends_with(suffix) && entry->d_type != DT_UNKNOWN) {
            entries.push_back({std::string(name), entry->d_type == DT_DIR, 0, 0});
            continue;
        }

        struct stat info{};
        if (::fstatat(::dirfd(stream), entry->d_name, &info, AT_SYMLINK_NOFOLLOW) != 0)
            continue; // It was removed during the listing.
        const auto modified = std::int64_t{info.st_mtim.tv_sec} * 1000 + info.st_mtim.tv_nsec / 1'000'000;
        entries.push_back(
            {std::string(name), S_ISDIR(info.st_mode), static_cast<std::uint64_t>(info.st_size), modified});
    }

    ::closedir(stream);
    std::sort(entries.begin(), entries.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
    return entries;
}

Result<> PosixDisk::make_folder(const fs::path& folder) {
    const std::shared_lock change(disk_changes);
    if (::mkdir(folder.c_str(), 0700) == 0) return {};
    std::error_code code;
    if (fs::create_directories(folder, code)) fs::permissions(folder, fs::perms::owner_all, code);
    if (code) return io_error("create the folder", folder, code.value());
    return {};
}

Result<> PosixDisk::rename(const fs::path& from, const fs::path& to) {
    const std::shared_lock change(disk_changes);
    if (::rename(from.c_str(), to.c_str()) != 0) return io_error("rename", from, errno);
    return {};
}

Result<> PosixDisk::remove(const fs::path& path) {
    const std::shared_lock change(disk_changes);
    if (::remove(path.c_str()) != 0 && errno != ENOENT) return io_error("remove", path, errno);
    return {};
}

Result<> PosixDisk::sync_folder(const fs::path& folder) {
    const Descriptor fd(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (fd.get() < 0) return io_error("open", folder, errno);
    // File systems that cannot sync a directory return EINVAL.
    if (::fsync(fd.get()) != 0 && errno != EINVAL) return io_error("sync", folder, errno);
    return {};
}

Result<> PosixDisk::sync_all(const fs::path& folder) {
    const Descriptor fd(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (fd.get() < 0) return io_error("open", folder, errno);
    if (::syncfs(fd.get()) != 0) return io_error("sync", folder, errno);
    return {};
}

Result<Space> PosixDisk::space(const fs::path& folder) {
    struct statvfs info{};
    if (::statvfs(folder.c_str(), &info) != 0) return io_error("examine", folder, errno);
    const std::uint64_t block = info.f_frsize;
    return Space{.free = info.f_bavail * block, .total = info.f_blocks * block};
}

Result<std::unique_ptr<Lock>> PosixDisk::lock(const fs::path& path) {
    Descriptor fd(::open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, file_mode));
    if (fd.get() < 0) return io_error("open", path, errno);

    // Apache Kafka takes a record lock on the same file, and on Linux flock() does not conflict with that.
    struct flock whole_file{};
    whole_file.l_type = F_WRLCK;
    if (::flock(fd.get(), LOCK_EX | LOCK_NB) != 0 || ::fcntl(fd.get(), F_OFD_SETLK, &whole_file) != 0) {
        if (errno != EWOULDBLOCK) return io_error("lock", path, errno);
        return Error(
            kafka::ErrorCode::kafka_storage_error,
            fmt::format(
                "the folder {} is in use by another process; stop that one first, or choose another folder",
                path.parent_path().string()));
    }

    return std::unique_ptr<Lock>(std::make_unique<FileLock>(std::move(fd)));
}

} // namespace platform
