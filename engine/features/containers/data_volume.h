#pragma once
// Chooses the folder for a container's data, so that it is in the volume that the user has mounted. Pure; any
// thread. Source: decision 0179.

#include <functional>
#include <string>
#include <vector>

namespace containers {

struct ContainerMount {
    std::string path;
    bool is_anonymous = false; ///< The engine has made it for the image's VOLUME, and removes it again.
};

/// Parses the format of proc_pid_mountinfo(5). The root is left out.
std::vector<ContainerMount> parse_container_mounts(std::string_view table);

/// Whether `path` is, or is in, a volume, a folder or a file that the user has mounted.
bool is_mounted_by_user(const std::string& path, const std::vector<ContainerMount>& mounts);

/// `log_dir` is Kafka's setting, or empty. The result may be unwritable: a volume that Kafka would have used
/// is never passed over for a folder that is lost with the container.
std::string choose_data_volume(const std::string& log_dir, const std::vector<ContainerMount>& mounts,
                               const std::function<bool(const std::string&)>& can_write);

} // namespace containers
