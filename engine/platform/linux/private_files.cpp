#include "platform/private_files.h"

#include "base/log.h"
#include "platform/descriptor.h"

#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <system_error>
#include <thread>
#include <unistd.h>

namespace platform {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t max_private_file_bytes = 1U << 20U;

base::Error private_file_error(const char* what, const fs::path& path) {
    const std::string why = std::system_category().message(errno);
    return {kafka::ErrorCode::kafka_storage_error,
            fmt::format("{} cannot be {}: {}", path.string(), what, why)};
}

bool write_all(int descriptor, std::string_view content) {
    while (!content.empty()) {
        const ssize_t count = ::write(descriptor, content.data(), content.size());
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return false;
        content.remove_prefix(static_cast<std::size_t>(count));
    }
    return true;
}

bool sync_folder(const fs::path& folder) {
    const Descriptor directory{
        ::open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
    return directory.get() >= 0 && ::fsync(directory.get()) == 0;
}

bool is_still_at(int descriptor, const fs::path& path) {
    struct stat opened{};
    struct stat named{};
    return ::fstat(descriptor, &opened) == 0 && ::stat(path.c_str(), &named) == 0 &&
           opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
}

void copy_file_access(const struct stat& original, int descriptor) {
    const bool keeps_group = ::fchown(descriptor, original.st_uid, original.st_gid) == 0 ||
                             ::fchown(descriptor, ::geteuid(), original.st_gid) == 0;

    mode_t mode = original.st_mode & (S_IRWXU | S_IRWXO);
    mode |= keeps_group ? original.st_mode & S_IRWXG : (original.st_mode & S_IRWXO) << 3U;
    ::fchmod(descriptor, mode); // If this fails, the file stays private.
}

/// Without `original`, the file stays private.
bool fill_file(const Descriptor& file, std::string_view content, const struct stat* original) {
    if (file && original) copy_file_access(*original, file.get());
    return file && write_all(file.get(), content) && ::fdatasync(file.get()) == 0;
}

/// The file gets its name only once it is complete, so a killed writer leaves no secret behind. A file system
/// without O_TMPFILE, such as NFS, has the name from the start.
bool create_complete_file(const fs::path& path, std::string_view content, const struct stat* original) {
    constexpr mode_t mode = S_IRUSR | S_IWUSR;
    const fs::path folder = path.has_parent_path() ? path.parent_path() : ".";

    if (const Descriptor unnamed{::open(folder.c_str(), O_WRONLY | O_TMPFILE | O_CLOEXEC, mode)}) {
        if (!fill_file(unnamed, content, original)) return false;

        const std::string link = fmt::format("/proc/self/fd/{}", unnamed.get());
        if (::linkat(AT_FDCWD, link.c_str(), AT_FDCWD, path.c_str(), AT_SYMLINK_FOLLOW) == 0) return true;
    }

    const Descriptor named{::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)};
    return fill_file(named, content, original);
}

base::Result<> replace_with_access(const fs::path& path, std::string_view content,
                                   const struct stat* original) {
    fs::path temporary = path;
    temporary += ".tmp";
    ::unlink(temporary.c_str()); // A file left by a crash may have the wrong mode.
    if (!create_complete_file(temporary, content, original)) {
        const base::Error error = private_file_error("written", path);
        ::unlink(temporary.c_str());
        return error;
    }

    if (::rename(temporary.c_str(), path.c_str()) != 0 || !sync_folder(path.parent_path()))
        return private_file_error("written", path);
    return {};
}

} // namespace

base::Result<> make_private_folder(const fs::path& folder) {
    if (::mkdir(folder.c_str(), S_IRWXU) == 0) return {};
    if (errno != EEXIST) return private_file_error("made", folder);

    struct stat info{};
    if (::stat(folder.c_str(), &info) != 0) return private_file_error("read", folder);
    if (!S_ISDIR(info.st_mode)) {
        errno = ENOTDIR;
        return private_file_error("made", folder);
    }

    if ((info.st_mode & (S_IRWXG | S_IRWXO)) == 0) return {};
    return ::chmod(folder.c_str(), S_IRWXU) == 0 ? base::Result<>()
                                                 : private_file_error("made private", folder);
}

void restrict_to_owner(const fs::path& folder) {
    struct stat status{};
    if (::stat(folder.c_str(), &status) != 0 || !S_ISDIR(status.st_mode)) return;
    if ((status.st_mode & (S_IRWXG | S_IRWXO)) == 0) return;

    const bool shared = status.st_uid != ::geteuid() || (status.st_mode & S_ISVTX) != 0;
    if (shared || ::chmod(folder.c_str(), status.st_mode & S_IRWXU) != 0) {
        base::log::warn(
            "storage",
            "Other users can access {}, and its mode was not changed. Use a folder that only you can access.",
            folder.string());
    }
}

base::Result<> write_private_file(const fs::path& path, std::string_view content) {
    return replace_with_access(path, content, nullptr);
}

base::Result<> rewrite_file(const fs::path& path, std::string_view content) {
    struct stat original{};
    return replace_with_access(path, content, ::stat(path.c_str(), &original) == 0 ? &original : nullptr);
}

base::Result<Descriptor> lock_for_rewrite(const fs::path& path) {
    // Any user who can read the file can hold its lock, so the wait has a limit.
    for (int attempt = 0; attempt < 500; ++attempt) {
        Descriptor file{::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC)};
        if (!file) return Descriptor();

        const bool is_locked = ::flock(file.get(), LOCK_EX | LOCK_NB) == 0;
        if (!is_locked && errno != EWOULDBLOCK) return Descriptor();
        if (is_locked && is_still_at(file.get(), path)) return file;
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return base::Error(kafka::ErrorCode::kafka_storage_error,
                       fmt::format("Another program has locked {}. Try again later.", path.string()));
}

base::Result<std::string> read_private_file(const fs::path& path) {
    const Descriptor file{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
    struct stat info{};
    if (file.get() < 0 || ::fstat(file.get(), &info) != 0) return private_file_error("read", path);

    if ((info.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        return base::Error(kafka::ErrorCode::kafka_storage_error,
                           fmt::format("Others may read {}, so it is not used. Run `chmod 600 {}` to make it "
                                       "private, and consider who may have read it.",
                                       path.string(), path.string()));
    }
    if (static_cast<std::size_t>(info.st_size) > max_private_file_bytes) {
        errno = EFBIG;
        return private_file_error("read", path);
    }

    std::string content(static_cast<std::size_t>(info.st_size), '\0');
    std::size_t filled = 0;
    while (filled < content.size()) {
        const ssize_t count = ::read(file.get(), content.data() + filled, content.size() - filled);
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return private_file_error("read", path);
        if (count == 0) break;

        filled += static_cast<std::size_t>(count);
    }

    content.resize(filled);
    return content;
}

DirectoryLock::DirectoryLock(const fs::path& folder)
    : descriptor_(
          ::open((folder / ".turn").c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, S_IRUSR | S_IWUSR)) {
    while (descriptor_ >= 0 && ::flock(descriptor_, LOCK_EX) != 0 && errno == EINTR) {
    }
}

DirectoryLock::~DirectoryLock() {
    if (descriptor_ >= 0) ::close(descriptor_);
}

} // namespace platform
