#pragma once
// File operations that std::filesystem lacks. Any thread that may block. A failure is false or an empty
// value, with its cause in errno. Only the owner can access what is created here.

#include "platform/descriptor.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace platform {

enum class Access { exists, read, write, execute, all };

/// The time since the Unix epoch.
struct FileTime {
    std::int64_t seconds = 0;
    std::int64_t nanoseconds = 0;
};

enum class FileType { regular, folder, link, socket, other };

struct FileStatus {
    FileType type = FileType::other;
    bool is_own = false; ///< It belongs to the user of this process.
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    std::int64_t size = 0;
    FileTime modified;
    FileTime changed; ///< The last change of content or status. Unlike `modified`, a program cannot set it.
};

/// Distinguishes folders that have had the same path. No archive or copy can set these values.
struct FolderIdentity {
    std::uint64_t inode = 0;
    FileTime created; ///< Zero if the file system does not record it.
};

struct ListedEntry {
    std::string name;
    bool is_known_folder = false; ///< Some file systems report no types in a listing.
};

enum class LockMode {
    shared,
    exclusive,
    try_exclusive, ///< Fails with EWOULDBLOCK instead of waiting.
};

enum class LockFile {
    existing, ///< A file or a folder.
    create_read_only,
    create,
    create_no_follow, ///< Fails at a symbolic link.
};

/// Whether this process may use `path` in that way.
bool can_access(const std::filesystem::path& path, Access access);

/// Follows symbolic links.
std::optional<FileStatus> file_status(const std::filesystem::path& path);

/// Describes a symbolic link itself.
std::optional<FileStatus> link_status(const std::filesystem::path& path);

/// Returns zeros on failure.
FolderIdentity identity_of_folder(const std::filesystem::path& folder);

/// Lists what is not known to be a regular file, which is much faster than std::filesystem where there are
/// many of those. After an error, returns the entries before it.
std::vector<ListedEntry> list_except_regular_files(const std::filesystem::path& folder,
                                                   std::error_code& error);

/// Sets the times of an existing file to now, by the file system's clock.
void touch_file(const std::filesystem::path& path);

/// Never removes a folder.
bool remove_file(const std::filesystem::path& path);

/// Never removes a file or a symbolic link.
bool remove_empty_folder(const std::filesystem::path& path);

/// `pattern` is a path that ends with XXXXXX. These replace that part to make a new name.
bool create_unique_folder(std::string& pattern);
Descriptor create_unique_file(std::string& pattern);

/// Takes an advisory lock, which lasts until the descriptor is closed or the process ends.
Descriptor open_locked(const std::filesystem::path& path, LockMode mode, LockFile kind = LockFile::existing);

/// Opens a file or a folder.
Descriptor open_for_reading(const std::filesystem::path& path);

/// Maps the first `size` bytes of a file into memory. REQUIRES: the file has that many.
std::shared_ptr<const void> map_file(const std::filesystem::path& path, std::size_t size);

/// Makes a file's content, or a folder's entries, durable.
bool sync_file(const Descriptor& file);

/// Makes everything on the file system of `file` durable.
bool sync_file_system(const Descriptor& file);

/// Starts writing the data from `position` on to the disk, and waits for the data before it. Succeeds where
/// that is unsupported. The kernel reports a write-back error only once, so a later sync would not repeat it.
bool write_back(int file, std::uint64_t position);

/// The result is only for descriptor_path(), and needs no permission to read the folder.
Descriptor open_folder_reference(const std::filesystem::path& path);

/// Opens a folder for the functions below. They stay in it even if its path is replaced, and do not follow
/// `name` if it is a symbolic link.
Descriptor open_folder(const std::filesystem::path& path);
Descriptor open_folder_in(int folder, const std::filesystem::path& name);

/// Opens for reading, and does not wait at a FIFO.
Descriptor open_file_in(int folder, const std::filesystem::path& name);

/// Opens for writing. Fails if the name exists.
Descriptor create_file_in(int folder, const std::filesystem::path& name);
bool create_folder_in(int folder, const std::filesystem::path& name);
bool rename_in(int folder, const std::filesystem::path& name, int new_folder,
               const std::filesystem::path& new_name);
bool remove_file_in(int folder, const std::filesystem::path& name);
bool remove_empty_folder_in(int folder, const std::filesystem::path& name);

} // namespace platform
