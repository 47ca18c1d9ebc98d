#include "session/local/services/layout_service.h"

#include "analysis/layout_edit.h"
#include "base/log.h"
#include "session/admin/plans/plan_journal.h"
#include "session/local/security/at_rest.h"
#include "session/local/topology/layout_merge.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {
namespace {

base::Error layout_error(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

std::filesystem::path stored_broker_folder(const DataDir& data_dir, std::int32_t broker) {
    return data_dir.path() / fmt::format("broker-{}", broker);
}

/// Counts the folders named TOPIC-PARTITION, other than the metadata log.
base::Result<std::int64_t> count_partition_folders(platform::Disk& disk,
                                                   const std::filesystem::path& folder) {
    if (!disk.exists(folder)) return std::int64_t{0};
    const auto entries = disk.list(folder);
    if (!entries) return entries.error();

    const auto is_partition = [](const auto& entry) {
        const bool ends_in_number = entry.name.back() >= '0' && entry.name.back() <= '9';
        return entry.directory && ends_in_number && entry.name != "__cluster_metadata-0";
    };
    return std::int64_t{std::ranges::count_if(*entries, is_partition)};
}

std::map<std::int32_t, std::string> azs_by_broker_id(const api::ClusterLayout& layout) {
    std::map<std::int32_t, std::string> azs;
    for (const auto& [id, placement] : broker_placements_of(layout)) azs[id] = placement.az;
    return azs;
}

/// The next start continues a plan, which was checked against the brokers and AZs of its time.
base::Result<> check_no_stored_plan(platform::Disk& disk, const DataDir& folder) {
    if (folder.path().empty() || !disk.exists(folder.path())) return {};
    const auto cluster_id = folder.cluster_id();
    if (!cluster_id) return cluster_id.error();
    if (!*cluster_id) return {};

    const auto status = admin::PlanJournal(folder.path(), (*cluster_id)->text(), false).read_status();
    if (!status || api::has_ended(status->progress.state)) return {};
    return layout_error("The brokers cannot change, because a plan has not ended. Start the cluster, and let "
                        "the plan finish or cancel it.");
}

} // namespace

void LayoutService::register_commands(router::CommandRouter& router) {
    const router::Precondition is_safe = approvals_.when_safe_to_write();

    router.add_immediate<api::DescribeLayout>(is_safe,
                                              [this](const api::DescribeLayout&) -> api::ResponseBody {
                                                  const auto current = lock_and_read();
                                                  if (!current) return api::Failed(current.error());
                                                  return current->description;
                                              });
    router.add_immediate<api::EditLayout>(is_safe,
                                          [this](const api::EditLayout& command) { return edit(command); });
}

base::Result<> LayoutService::check_editable() const {
    if (cluster_.row.created_by_msk) {
        return layout_error("This cluster was created through the MSK API, which manages its layout. Start "
                            "it, and use UpdateBrokerCount or UpdateBrokerStorage.");
    }
    return cluster_.check_stopped();
}

base::Result<LayoutService::LockedLayout> LayoutService::lock_and_read() {
    if (const auto editable = check_editable(); !editable) return editable.error();

    const DataDir& folder = cluster_.data_dir;
    auto lock = folder.lock();
    if (!lock) return lock.error();

    // Unlocking a folder that is not encrypted yet would encrypt it.
    const bool has_folder = !folder.path().empty();
    if (has_folder && AtRest(folder.path(), {}, cluster_.clock).is_encrypted())
        if (const auto unlocked = encryption_.unlock(); !unlocked) return unlocked.error();

    auto stored = planner_.read_stored();
    if (!stored) return stored.error();

    LockedLayout current{std::move(*lock), std::move(*stored), {}};
    current.description.azs = current.stored.layout.azs;
    if (!has_folder) return current;

    const auto controllers = folder.controllers();
    if (!controllers) return controllers.error();
    current.description.controllers = static_cast<std::int32_t>(*controllers);

    // A damaged metadata log lists too few replicas, so the folders count too.
    for (const auto& [id, placement] : broker_placements_of(current.stored.layout)) {
        const auto on_disk = count_partition_folders(cluster_.posix_disk, stored_broker_folder(folder, id));
        if (!on_disk) return on_disk.error();

        const std::int64_t replicas = std::max(*on_disk, current.stored.assigned[id].replicas);
        if (replicas > 0) current.description.replicas[id] = replicas;
    }
    return current;
}

base::Result<> LayoutService::edit(const api::EditLayout& command) {
    auto current = lock_and_read();
    if (!current) return current.error();

    const api::ClusterLayout before = current->stored.layout;
    if (before.azs != command.before) {
        return layout_error(
            "The layout has changed since this edit began. Nothing was saved. Edit it again.");
    }
    if (const auto refusal = api::layout_edit_refusal(current->description, command.after))
        return layout_error(api::layout_refusal_message(*refusal));

    api::ClusterLayout& after = current->stored.layout;
    after.azs = command.after;
    if (const auto problems = api::problems_of(after); !problems.empty())
        return layout_error(problems.front().message);
    if (azs_by_broker_id(before) != azs_by_broker_id(after)) {
        if (const auto is_free = check_no_stored_plan(cluster_.posix_disk, cluster_.data_dir); !is_free) {
            return is_free;
        }
    }

    std::map<std::string, std::string> settings;
    if (current->description.controllers > 0) settings = api::kept_replication_defaults(before, after);
    after.broker_config.insert(settings.begin(), settings.end());

    const auto saved = cluster_.topology_store.save_stopped(cluster_.data_dir.path(), after.azs, settings);
    if (!saved) return saved;
    delete_removed_folders(before, after);

    planner_.preview_edited(std::move(current->stored));
    cluster_.clear_addresses();
    cluster_.publish_row();
    return {};
}

void LayoutService::delete_removed_folders(const api::ClusterLayout& before,
                                           const api::ClusterLayout& after) {
    if (cluster_.data_dir.path().empty()) return;

    const auto remaining = broker_placements_of(after);
    for (const auto& [id, placement] : broker_placements_of(before)) {
        const std::filesystem::path folder = stored_broker_folder(cluster_.data_dir, id);
        if (remaining.contains(id) || !cluster_.posix_disk.exists(folder)) continue;

        const auto removed = platform::remove_tree(cluster_.fault_disk, folder);
        if (!removed) base::log::warn("cluster", "{}", removed.error().detail);
    }
}

} // namespace local
