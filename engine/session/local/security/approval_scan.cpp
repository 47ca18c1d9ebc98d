#include "session/local/security/approval_scan.h"

#include "api/rows/remote_store.h"
#include "base/extensions.h"
#include "base/topics/service_topics.h"
#include "metrics/documents.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "services/monitoring/monitor.h"
#include "session/local/extension.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <set>

namespace local {

namespace fs = std::filesystem;
using api::ApprovalKind;

namespace {

api::Approval symlink_approval(const fs::path& link) {
    std::error_code error;
    return {ApprovalKind::symlink, link.parent_path(),
            fmt::format("{} -> {}", link.filename().string(), fs::read_symlink(link, error).string())};
}

std::vector<api::Approval> layout_approvals(const fs::path& document, const fs::path& data_dir) {
    std::vector<api::Approval> approvals;

    const auto add = [&](const api::ClusterLayout& layout) {
        if (layout.listeners.reach != api::ListenerReach::machine)
            approvals.push_back(reach_approval(data_dir, layout.listeners.reach));
        if (auto advertised = advertised_approval(data_dir, layout.broker_config))
            approvals.push_back(*advertised);
        if (layout.tiered_storage && !layout.tiered_storage->location.empty())
            approvals.push_back(remote_store_approval(data_dir, *layout.tiered_storage));
    };

    if (const auto layout = load_document(document)) add(*layout);
    platform::PosixDisk disk;
    if (const auto list = load_node_list(disk, data_dir)) {
        for (const auto& layout : {list->layout, list->document})
            if (layout) add(*layout);

        for (const Extension& extension : base::extensions<Extension>()) {
            if (!list->layout || !extension.needed_approvals) continue;

            const auto needed = extension.needed_approvals(list->layout->features, data_dir);
            std::ranges::copy(needed, std::back_inserter(approvals));
        }
    }

    return approvals;
}

std::vector<api::Approval> monitoring_approvals(const fs::path& data_dir) {
    const auto text = platform::read_private_file(data_dir / monitoring::settings_name);
    const auto settings = text ? metrics::parse_settings(*text) : text.error();
    return settings ? monitoring::approvals_needed(*settings, data_dir) : std::vector<api::Approval>();
}

} // namespace

api::Approval reach_approval(const fs::path& data_dir, api::ListenerReach reach) {
    return {ApprovalKind::reach, data_dir,
            std::string(api::listener_reach_names[static_cast<std::size_t>(reach)])};
}

std::optional<api::Approval> advertised_approval(const fs::path& data_dir,
                                                 const std::map<std::string, std::string>& broker_config) {
    if (custom_listeners_of({.broker_config = broker_config}).empty()) return std::nullopt;
    return api::Approval{ApprovalKind::reach, data_dir, broker_config.at(metadata::custom_listeners_key)};
}

base::Result<> check_advertised_approved(const fs::path& data_dir,
                                         const std::map<std::string, std::string>& broker_config,
                                         const ApprovalStore& store) {
    const auto approval = advertised_approval(data_dir, broker_config);
    if (!approval || store.contains(*approval)) return {};

    return base::Error(
        base::ErrorCategory::refused,
        fmt::format("{} is not approved, and would send clients to {}. Review it with 'ripariumctl approval "
                    "list PATH', where PATH is the cluster file or {}.",
                    metadata::custom_listeners_key, approval->value, data_dir.string()));
}

api::Approval connectors_approval(const fs::path& data_dir) {
    return {ApprovalKind::connectors, data_dir, base::connect_config_topic};
}

api::Approval remote_store_approval(const fs::path& data_dir, const api::RemoteStoreConfig& config) {
    return {ApprovalKind::remote_store, data_dir, api::remote_store_text(config)};
}

base::Result<> check_remote_store_approved(const fs::path& data_dir, const api::RemoteStoreConfig& config,
                                           const ApprovalStore& store) {
    if (config.location.empty()) return {};
    const api::ApprovalStatus status = store.status_of(remote_store_approval(data_dir, config));
    if (status.approved) return {};

    return base::Error(
        base::ErrorCategory::refused,
        fmt::format("The remote store {} is not approved, and would receive the cluster's records. Review it "
                    "with 'ripariumctl approval list PATH', where PATH is the cluster file or {}.",
                    status.display_value, data_dir.string()));
}

api::Approval declared_connector_approval(const fs::path& document, const api::ConnectorSpec& connector) {
    // With the separators escaped, different configurations cannot give the same text.
    const auto escaped = [](std::string_view text) {
        std::string result;
        for (const char c : text) result.append(std::string_view(" =$\\").find(c) != text.npos, '\\') += c;
        return result;
    };

    std::string value = escaped(connector.name);
    for (const auto& [key, setting] : connector.config)
        value += fmt::format(" {}={}", escaped(key), escaped(setting));
    for (const auto& [key, variable] : connector.config_env)
        value += fmt::format(" {}=${}", escaped(key), variable);

    std::error_code error;
    return {ApprovalKind::declared_connector, fs::absolute(document, error).parent_path(), value};
}

std::vector<api::Approval> declared_connector_approvals(const fs::path& document) {
    std::vector<api::Approval> approvals;
    if (const auto loaded = load_cluster_document(document); loaded && loaded->resources.connectors) {
        for (const api::ConnectorSpec& connector : *loaded->resources.connectors)
            approvals.push_back(declared_connector_approval(document, connector));
    }
    return approvals;
}

base::Result<std::vector<api::Approval>> find_symlinks(const fs::path& folder, const ApprovalStore& store) {
    std::vector<api::Approval> links;
    if (folder.empty()) return links;

    std::error_code ignored;
    fs::path top = fs::absolute(folder, ignored);
    if (!top.has_filename()) top = top.parent_path();
    // A document implies this name. A link with any other name is the user's own choice of path.
    if (top.extension() == ".data" && fs::is_symlink(top, ignored))
        if (!store.contains(links.emplace_back(symlink_approval(top)))) return links;
    std::set<std::pair<std::uint64_t, std::uint64_t>> visited;
    for (std::vector<fs::path> pending{top}; !pending.empty();) {
        const fs::path current = std::move(pending.back());
        pending.pop_back();
        const auto status = platform::file_status(current);
        if (status && !visited.emplace(status->device, status->inode).second) continue;

        std::error_code error;
        for (const auto& [name, is_known_folder] : platform::list_except_regular_files(current, error)) {
            fs::path path = current / name;
            if (!is_known_folder && fs::is_symlink(path, ignored)) {
                links.push_back(symlink_approval(path));
                if (store.contains(links.back()) && fs::is_directory(path, ignored))
                    pending.push_back(fs::canonical(path, ignored));
            } else if (is_known_folder || fs::is_directory(path, ignored)) {
                pending.push_back(std::move(path));
            }
        }
        if (error && fs::is_directory(current, ignored) &&
            platform::can_access(current, platform::Access::execute)) {
            return base::Error(base::ErrorCategory::io,
                               fmt::format("{} cannot be checked for symbolic links: {}. Make it readable.",
                                           current.string(), error.message()));
        }
    }

    return links;
}

base::Result<> check_safe_to_write(const fs::path& folder, const ApprovalStore& store) {
    if (const auto supported = check_folder_format(folder); !supported) return supported;
    return check_symlinks(folder, store);
}

base::Result<> check_symlinks(const fs::path& folder, const ApprovalStore& store) {
    const auto links = find_symlinks(folder, store);
    if (!links) return links.error();

    for (const api::Approval& link : *links) {
        if (!store.contains(link)) {
            return base::Error(base::ErrorCategory::refused,
                               fmt::format("The symbolic link {} is not approved, and could redirect writes "
                                           "outside the folder. Remove it, or review it with 'ripariumctl "
                                           "approval list {}'.",
                                           store.status_of(link).display_value, folder.string()));
        }
    }
    return {};
}

base::Result<std::vector<api::ApprovalStatus>>
scan_cluster(const fs::path& document, const fs::path& data_dir, const ApprovalStore& store) {
    const auto links = find_symlinks(data_dir, store);
    if (!links) return links.error();

    std::vector<api::ApprovalStatus> found;
    for (const auto& approvals : {monitoring_approvals(data_dir), layout_approvals(document, data_dir),
                                  declared_connector_approvals(document), *links}) {
        for (const api::Approval& approval : approvals) {
            if (std::ranges::count(found, approval, &api::ApprovalStatus::approval) == 0)
                found.push_back(store.status_of(approval));
        }
    }
    return found;
}

} // namespace local
