#include "features/containers/data_volume.h"

#include "base/text.h"

#include <algorithm>

namespace containers {
namespace {

constexpr const char* default_data_volume = "/var/lib/kafka/data";

/// Where files for the common images mount their volume, and the folder to use in it.
constexpr std::pair<const char*, const char*> usual_data_volumes[] = {
    {"/bitnami/kafka/data", "/bitnami/kafka/data"},
    {"/bitnami/kafka", "/bitnami/kafka/data"},
    {"/bitnami", "/bitnami/kafka/data"},
    {default_data_volume, default_data_volume},
    {"/var/lib/kafka", "/var/lib/kafka"},
    {"/kafka/data", "/kafka/data"},
    {"/kafka", "/kafka"},
    {"/tmp/kraft-combined-logs", "/tmp/kraft-combined-logs"},
    {"/tmp/kafka-logs", "/tmp/kafka-logs"}};

/// Docker, podman and containerd name an anonymous volume with 64 hexadecimal digits.
bool is_anonymous_volume(std::string_view source) {
    if (source.ends_with("/_data")) source = source.substr(0, source.rfind('/'));
    const std::string_view name = source.substr(source.rfind('/') + 1);
    return name.size() == 64 && name.find_first_not_of("0123456789abcdef") == name.npos &&
           source.ends_with("/volumes/" + std::string(name));
}

} // namespace

std::vector<ContainerMount> parse_container_mounts(std::string_view table) {
    constexpr std::size_t source = 3, target = 4;

    std::vector<ContainerMount> mounts;
    for (const std::string& line : base::split(table, '\n')) {
        const std::vector<std::string> fields = base::split(line, ' ');
        if (fields.size() > target && fields[target] != "/")
            mounts.push_back({fields[target], is_anonymous_volume(fields[source])});
    }
    return mounts;
}

bool is_mounted_by_user(const std::string& path, const std::vector<ContainerMount>& mounts) {
    const ContainerMount* innermost = nullptr;
    for (const ContainerMount& mount : mounts) {
        if ((path + '/').starts_with(mount.path + '/') &&
            (!innermost || mount.path.size() >= innermost->path.size()))
            innermost = &mount;
    }
    return innermost && !innermost->is_anonymous;
}

std::string choose_data_volume(const std::string& log_dir, const std::vector<ContainerMount>& mounts,
                               const std::function<bool(const std::string&)>& can_write) {
    if (is_mounted_by_user(log_dir, mounts)) return log_dir;

    for (const auto& [target, folder] : usual_data_volumes) {
        const bool is_mounted = std::ranges::count(mounts, std::string(target), &ContainerMount::path) > 0 &&
                                is_mounted_by_user(folder, mounts);
        if (is_mounted && (log_dir.empty() || can_write(folder))) return folder;
    }

    // Images that run as root can create any folder.
    return !log_dir.empty() && can_write(log_dir) ? log_dir : default_data_volume;
}

} // namespace containers
