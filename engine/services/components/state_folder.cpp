#include "services/components/state_folder.h"

#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/private_files.h"
#include "services/components/jars/files.h"

#include <fmt/format.h>

namespace components {

base::Result<std::unique_ptr<StateFolder>> StateFolder::create(const std::filesystem::path& parent) {
    if (const auto made = platform::make_private_folder(parent); !made) return made.error();

    // This keeps other processes from deleting the new folder before it is locked.
    const platform::Descriptor parent_lock = platform::open_locked(parent, platform::LockMode::exclusive);
    for (std::error_code ignored; const auto& other : folder_entries(parent))
        if (platform::open_locked(other, platform::LockMode::try_exclusive)) remove_all(other, ignored);

    std::string name = parent / "XXXXXX";
    if (platform::create_unique_folder(name)) return std::unique_ptr<StateFolder>(new StateFolder(name));

    const std::string cause = std::generic_category().message(errno);
    return base::Error(
        base::ErrorCategory::io,
        fmt::format("Cannot create a folder in {}: {}. Check that disk.", parent.string(), cause));
}

StateFolder::StateFolder(std::filesystem::path path)
    : path_(std::move(path)), lock_(platform::open_locked(path_, platform::LockMode::exclusive)) {}

StateFolder::~StateFolder() {
    std::error_code ignored;
    remove_all(path_, ignored);
}

} // namespace components
