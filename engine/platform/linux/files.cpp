#include "platform/files.h"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <dirent.h>
#include <fcntl.h>
#include <string_view>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace platform {
namespace {

FileStatus to_file_status(const struct stat& info) {
    FileType type = FileType::other;
    if (S_ISREG(info.st_mode)) type = FileType::regular;
    if (S_ISDIR(info.st_mode)) type = FileType::folder;
    if (S_ISLNK(info.st_mode)) type = FileType::link;
    if (S_ISSOCK(info.st_mode)) type = FileType::socket;

    return {.type = type,
            .is_own = info.st_uid == ::geteuid(),
            .device = info.st_dev,
            .inode = info.st_ino,
            .size = info.st_size,
            .modified = {info.st_mtim.tv_sec, info.st_mtim.tv_nsec},
            .changed = {info.st_ctim.tv_sec, info.st_ctim.tv_nsec}};
}

} // namespace

bool can_access(const std::filesystem::path& path, Access access) {
    int mode = F_OK;
    if (access == Access::read || access == Access::all) mode |= R_OK;
    if (access == Access::write || access == Access::all) mode |= W_OK;
    if (access == Access::execute || access == Access::all) mode |= X_OK;

    return ::access(path.c_str(), mode) == 0;
}

std::optional<FileStatus> file_status(const std::filesystem::path& path) {
    struct stat info{};
    if (::stat(path.c_str(), &info) != 0) return std::nullopt;
    return to_file_status(info);
}

std::optional<FileStatus> link_status(const std::filesystem::path& path) {
    struct stat info{};
    if (::lstat(path.c_str(), &info) != 0) return std::nullopt;
    return to_file_status(info);
}

FolderIdentity identity_of_folder(const std::filesystem::path& folder) {
    struct statx info{};
    if (::statx(AT_FDCWD, folder.c_str(), 0, STATX_INO | STATX_BTIME, &info) != 0) return {};

    if ((info.stx_mask & STATX_BTIME) == 0) return {info.stx_ino, {}};
    return {info.stx_ino, {info.stx_btime.tv_sec, info.stx_btime.tv_nsec}};
}

std::vector<ListedEntry> list_except_regular_files(const std::filesystem::path& folder,
                                                   std::error_code& error) {
    std::vector<ListedEntry> entries;
    DIR* const stream = ::opendir(folder.c_str());
    for (const dirent* entry = nullptr; stream && (errno = 0, entry = ::readdir(stream));) {
        const std::string_view name = entry->d_name;
        if (entry->d_type == DT_REG || name == "." || name == "..") continue;
        entries.push_back({std::string(name), entry->d_type == DT_DIR});
    }

    error.assign(errno, std::generic_category());
    if (stream) ::closedir(stream);
    return entries;
}

void touch_file(const std::filesystem::path& path) {
    ::utimensat(AT_FDCWD, path.c_str(), nullptr, 0);
}

bool remove_file(const std::filesystem::path& path) {
    return ::unlink(path.c_str()) == 0;
}

bool remove_empty_folder(const std::filesystem::path& path) {
    return ::rmdir(path.c_str()) == 0;
}

bool create_unique_folder(std::string& pattern) {
    return ::mkdtemp(pattern.data()) != nullptr;
}

Descriptor create_unique_file(std::string& pattern) {
    return Descriptor(::mkstemp(pattern.data()));
}

Descriptor open_locked(const std::filesystem::path& path, LockMode mode, LockFile kind) {
    int flags = O_RDONLY;
    if (kind == LockFile::create_read_only) flags = O_RDONLY | O_CREAT;
    if (kind == LockFile::create) flags = O_RDWR | O_CREAT;
    if (kind == LockFile::create_no_follow) flags = O_RDWR | O_CREAT | O_NOFOLLOW;

    int operation = mode == LockMode::shared ? LOCK_SH : LOCK_EX;
    if (mode == LockMode::try_exclusive) operation |= LOCK_NB;

    Descriptor file(::open(path.c_str(), flags | O_CLOEXEC, 0600));
    if (!file || ::flock(file.get(), operation) != 0) return Descriptor();
    return file;
}

Descriptor open_for_reading(const std::filesystem::path& path) {
    return Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
}

std::shared_ptr<const void> map_file(const std::filesystem::path& path, std::size_t size) {
    const Descriptor file = open_for_reading(path);
    void* const mapped = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file.get(), 0);
    if (mapped == MAP_FAILED) return nullptr;

    return {mapped, [size](void* address) { ::munmap(address, size); }};
}

bool sync_file(const Descriptor& file) {
    return ::fsync(file.get()) == 0;
}

bool sync_file_system(const Descriptor& file) {
    return ::syncfs(file.get()) == 0;
}

bool write_back(int file, std::uint64_t position) {
    const auto offset = static_cast<off_t>(position);
    (void)::sync_file_range(file, offset, 0, SYNC_FILE_RANGE_WRITE);

    if (offset == 0 || ::sync_file_range(file, 0, offset, SYNC_FILE_RANGE_WAIT_BEFORE) == 0) return true;
    return errno == ENOSYS || errno == EINVAL || errno == EOPNOTSUPP;
}

Descriptor open_folder_reference(const std::filesystem::path& path) {
    return Descriptor(::open(path.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
}

Descriptor open_folder(const std::filesystem::path& path) {
    return Descriptor(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

Descriptor open_folder_in(int folder, const std::filesystem::path& name) {
    return Descriptor(::openat(folder, name.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
}

Descriptor open_file_in(int folder, const std::filesystem::path& name) {
    return Descriptor(::openat(folder, name.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
}

Descriptor create_file_in(int folder, const std::filesystem::path& name) {
    return Descriptor(::openat(folder, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
}

bool create_folder_in(int folder, const std::filesystem::path& name) {
    return ::mkdirat(folder, name.c_str(), 0700) == 0;
}

bool rename_in(int folder, const std::filesystem::path& name, int new_folder,
               const std::filesystem::path& new_name) {
    return ::renameat(folder, name.c_str(), new_folder, new_name.c_str()) == 0;
}

bool remove_file_in(int folder, const std::filesystem::path& name) {
    return ::unlinkat(folder, name.c_str(), 0) == 0;
}

bool remove_empty_folder_in(int folder, const std::filesystem::path& name) {
    return ::unlinkat(folder, name.c_str(), AT_REMOVEDIR) == 0;
}

} // namespace platform
