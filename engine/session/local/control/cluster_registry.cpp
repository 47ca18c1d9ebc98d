#include "session/local/control/cluster_registry.h"

#include "base/log.h"
#include "io/crypto/digest.h"
#include "platform/descriptor.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/control/control_socket.h"
#include "session/local/control/remote_access.h"
#include "session/local/topology/address_registry.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace local {

namespace fs = std::filesystem;

namespace {

/// Whether `path` itself, not the target of a link, has this file type and belongs to this user.
bool is_own_file(const fs::path& path, platform::FileType type) {
    const auto status = platform::link_status(path);
    return status && status->type == type && status->is_own;
}

/// Another user can recreate a deleted folder under /tmp. Their files are never opened, because a FIFO or a
/// socket that accepts nothing would block.
std::optional<RegisteredCluster> inspect_data_dir(const fs::path& data_dir) {
    if (!is_own_file(data_dir / node_list_name, platform::FileType::regular)) return std::nullopt;

    RegisteredCluster cluster{data_dir.filename(), data_dir, {}, false};
    platform::PosixDisk disk;
    if (const auto list = load_node_list(disk, data_dir)) {
        cluster.name = list->cluster;
        cluster.cluster_id = list->cluster_id;
        for (const NodeList::Node& node : list->nodes) {
            if (node.ref.kind == api::NodeKind::broker)
                cluster.bootstrap += (cluster.bootstrap.empty() ? "" : ",") + node.endpoint.text();
        }
    }
    if (!is_own_file(data_dir / control_socket_name, platform::FileType::socket)) return cluster;
    if (const auto socket = connect_control_socket(data_dir)) {
        platform::close_descriptor(*socket);
        cluster.running = true;
    }

    if (!cluster.running && !check_not_attached(data_dir)) return std::nullopt; // Its `attach` was killed.
    return cluster;
}

} // namespace

ClusterRegistry::ClusterRegistry() : ClusterRegistry(AddressRegistry::default_path().parent_path()) {}

ClusterRegistry::ClusterRegistry(const fs::path& state_dir)
    : root_(state_dir.empty() ? fs::path() : state_dir / "clusters") {}

void ClusterRegistry::add(const fs::path& data_dir) const {
    if (root_.empty()) return;

    std::error_code error;
    const fs::path target = fs::canonical(data_dir, error);
    if (!error) fs::create_directories(root_, error);
    if (!error) {
        (void)platform::make_private_folder(root_);
        const auto digest = crypto::hash(crypto::Digest::sha256, base::as_bytes(target.native()));
        fs::create_symlink(target, root_ / fmt::format("{:02x}", fmt::join(digest, "")), error);
    }

    if (error && error != std::errc::file_exists) {
        base::log::warn("cluster",
                        "Cannot write to {} ({}), so ripariumctl needs --data-dir for this cluster.",
                        root_.string(), error.message());
    }
}

void ClusterRegistry::prune() const {
    for (const fs::path& entry : entries()) {
        if (std::error_code error; fs::status(entry, error).type() == fs::file_type::not_found)
            fs::remove(entry, error);
    }
}

std::vector<RegisteredCluster> ClusterRegistry::list() const {
    prune();

    std::vector<RegisteredCluster> clusters;
    for (const fs::path& entry : entries()) {
        std::error_code error;
        const fs::path data_dir = fs::canonical(entry, error);
        // Two entries lead to one folder if it was moved and replaced with a link.
        if (error || std::ranges::count(clusters, data_dir, &RegisteredCluster::data_dir) > 0) continue;
        if (auto cluster = inspect_data_dir(data_dir)) clusters.push_back(std::move(*cluster));
    }

    std::ranges::sort(clusters, {},
                      [](const RegisteredCluster& it) { return std::tie(it.name, it.data_dir); });
    return clusters;
}

std::vector<fs::path> ClusterRegistry::entries() const {
    std::vector<fs::path> links;
    std::error_code error;
    for (fs::directory_iterator at(root_, error), end; !error && at != end; at.increment(error))
        if (is_own_file(at->path(), platform::FileType::link)) links.push_back(at->path());
    return links;
}

fs::path data_dir_of_cluster(const std::string& cluster_id) {
    fs::path found;
    for (const RegisteredCluster& cluster : ClusterRegistry().list()) {
        // A copied folder has the ID of its original.
        if (cluster.cluster_id == cluster_id && (found.empty() || cluster.running) &&
            check_not_attached(cluster.data_dir))
            found = cluster.data_dir;
    }
    return found;
}

} // namespace local
