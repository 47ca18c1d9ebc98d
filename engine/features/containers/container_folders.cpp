#include "features/containers/container_folders.h"

#include "platform/files.h"
#include "platform/private_files.h"
#include "platform/process.h"
#include "session/local/topology/node_list.h"

#include <cstdlib>
#include <fmt/format.h>

namespace containers {

namespace fs = std::filesystem;

void replace_read_only_folders() {
    const char* const scratch = std::getenv("RIPARIUM_SCRATCH_DIR");
    if (!scratch) return;

    const char* const home = std::getenv("HOME");
    const std::pair<const char*, const char*> defaults[] = {
        {"XDG_STATE_HOME", home}, {"XDG_CONFIG_HOME", home}, {"TMPDIR", "/tmp"}};
    for (const auto& [variable, usual] : defaults) {
        if (std::getenv(variable) || (usual && platform::can_access(usual, platform::Access::all))) continue;

        // The containers of a pod share /dev/shm, so another user may have taken the name.
        const fs::path folder =
            fs::path(scratch) / fmt::format("riparium-{}-{}", platform::user_id(), variable);
        if (!platform::link_status(folder)) (void)platform::make_private_folder(folder);
        if (const auto status = platform::link_status(folder); status && status->is_own)
            platform::set_variable(variable, folder.c_str());
    }
}

void restore_private_modes(const fs::path& data_dir) {
    std::error_code error;
    const fs::perms mode = fs::status(data_dir, error).permissions();
    const bool was_opened =
        (mode & (fs::perms::group_write | fs::perms::sticky_bit)) == fs::perms::group_write;
    if (!was_opened || !fs::exists(data_dir / local::node_list_name, error)) return;

    // A key that keeps its mode fails the start with its own error.
    for (fs::recursive_directory_iterator at(data_dir, error), end; !error && at != end;
         at.increment(error)) {
        if (std::error_code ignored; !at->is_symlink(ignored)) {
            fs::permissions(*at, fs::perms::group_all | fs::perms::others_all, fs::perm_options::remove,
                            ignored);
        }
    }
}

} // namespace containers
