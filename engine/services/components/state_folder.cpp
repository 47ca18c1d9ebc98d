#include "services/components/state_folder.h"

#include "platform/private_files.h"
#include "services/components/jars/files.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

namespace components {

base::Result<std::unique_ptr<StateFolder>> StateFolder::create(const std::filesystem::path& parent) {
    if (const auto made = platform::make_private_folder(parent); !made) return made.error();
    // This keeps other processes from deleting the new folder before it is locked.
    const platform::Descriptor parent_lock = open_locked(parent, O_RDONLY, LOCK_EX);
    for (std::error_code ignored; const auto& other : folder_entries(parent))
        if (open_locked(other, O_RDONLY, LOCK_EX | LOCK_NB)) remove_all(other, ignored);
    std::string name = parent / "XXXXXX";
    if (::mkdtemp(name.data())) return std::unique_ptr<StateFolder>(new StateFolder(name));
    const std::string cause = std::generic_category().message(errno);
    return base::Error(
        base::ErrorCategory::io,
        fmt::format("Cannot create a folder in {}: {}. Check that disk.", parent.string(), cause));
}

StateFolder::StateFolder(std::filesystem::path path)
    : path_(std::move(path)), lock_(open_locked(path_, O_RDONLY, LOCK_EX)) {}

StateFolder::~StateFolder() {
    std::error_code ignored;
    remove_all(path_, ignored);
}

} // namespace components
