#include "session/local/data_dir.h"

#include "platform/files.h"
#include "platform/private_files.h"
#include "session/local/control/remote_access.h"
#include "session/local/snapshots/snapshot_store.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/ranges.h>
#include <optional>

namespace local {

namespace fs = std::filesystem;
using kafka::ErrorCode;

namespace {
constexpr const char* meta_file = "meta.properties";
}

DataDir::DataDir(platform::Disk& disk, fs::path wanted)
    : disk_(disk), path_(std::move(wanted)), temporary_(path_.empty()) {}

base::Result<> DataDir::prepare() {
    if (temporary_ && path_.empty()) {
        std::error_code error;
        std::string name = (fs::temp_directory_path(error) / "riparium-XXXXXX").string();
        if (error || !platform::create_unique_folder(name)) {
            return base::Error(base::ErrorCategory::io,
                               "Cannot create a temporary folder. Specify a data folder for the cluster.");
        }

        path_ = name;
        return {};
    }

    std::error_code error;
    const fs::path absolute = fs::absolute(path_, error);
    if (!error) path_ = absolute;

    const auto made = disk_.make_folder(path_);
    if (made) platform::restrict_to_owner(path_);
    return made;
}

base::Result<DataDirLock> DataDir::lock() const {
    if (const auto own = check_not_attached(path_); !own) return own.error();
    if (const auto supported = check_folder_format(path_); !supported) return supported.error();

    DataDirLock held;
    if (!disk_.exists(path_)) return held;
    auto folder = disk_.lock(path_ / ".lock");
    if (!folder) return folder.error();
    held.folder = std::move(*folder);
    if (const auto whole = SnapshotStore(path_).finish_install(); !whole) return whole.error();
    const auto entries = disk_.list(path_);
    if (!entries) return entries.error();
    for (const auto& entry : *entries) {
        if (!entry.directory || !has_node(entry.name)) continue;
        auto node = disk_.lock(path_ / entry.name / ".lock");
        if (!node) return node.error();
        held.nodes.push_back(std::move(*node));
    }
    return held;
}

base::Result<std::optional<base::Uuid>> DataDir::cluster_id() const {
    std::optional<base::Uuid> found;
    const auto entries = disk_.list(path_);
    if (!entries) return entries.error();

    for (const auto& entry : *entries) {
        const fs::path file = path_ / entry.name / meta_file;
        if (!entry.directory || !disk_.exists(file)) continue;
        const auto content = platform::read_file(disk_, file);
        if (!content) return content.error();

        const std::string_view text = base::as_text(*content);
        constexpr std::string_view key = "cluster.id=";
        const auto at = text.find(key);
        if (at == std::string_view::npos) continue;

        const auto id = base::Uuid::parse(text.substr(at + key.size(), 22));
        if (!id) {
            return base::Error(
                base::ErrorCategory::corruption,
                fmt::format("{} cannot be parsed. Restore or delete that file.", file.string()));
        }
        if (found && *found != *id) {
            return base::Error(
                ErrorCode::inconsistent_cluster_id,
                fmt::format("{} belongs to another cluster than the other node folders (different "
                            "cluster.id). Choose another data folder, or remove that folder.",
                            file.parent_path().string()));
        }
        found = id;
    }

    return found;
}

bool DataDir::has_node(const std::string& name) const {
    return disk_.exists(path_ / name / meta_file);
}

/// Whether a broker has a copy of the metadata log, which proves that a quorum once existed.
bool DataDir::had_metadata() const {
    const auto entries = disk_.list(path_);
    return entries && std::ranges::any_of(*entries, [this](const auto& entry) {
               const auto log = disk_.list(path_ / entry.name / "__cluster_metadata-0");
               return entry.name.starts_with("broker-") && log &&
                      std::ranges::any_of(*log, [](const auto& file) {
                          return file.name.ends_with(".log") && file.size > 0;
                      });
           });
}

std::size_t DataDir::controller_folders() const {
    const auto entries = disk_.list(path_);
    if (!entries) return 0;
    return static_cast<std::size_t>(std::ranges::count_if(*entries, [this](const auto& entry) {
        return entry.name.starts_with("controller-") && has_node(entry.name);
    }));
}

base::Result<std::size_t> DataDir::controllers() const {
    const auto list = load_node_list(disk_, path_);
    // The folder is new or from a snapshot file, or the list will be rewritten.
    if (!list || list->nodes.empty()) return controller_folders();

    std::size_t known = 0;
    std::vector<std::string> missing;
    for (const NodeList::Node& node : list->nodes) {
        if (node.ref.kind != api::NodeKind::controller) continue;
        ++known;
        if (!has_node(node.name)) missing.push_back(node.name);
    }

    if (missing.empty() || 2 * missing.size() < known || !had_metadata()) return known;
    return base::Error(
        base::ErrorCategory::io,
        fmt::format("{} {} missing in {}, and with most controllers' folders gone the cluster's metadata is "
                    "lost. Put them back, or choose an empty data folder.",
                    fmt::join(missing, ", "), missing.size() == 1 ? "is" : "are", path_.string()));
}

void DataDir::remove_if_temporary() {
    if (!temporary_ || path_.empty()) return;
    (void)platform::remove_tree(disk_, path_);
    path_.clear();
}

} // namespace local
