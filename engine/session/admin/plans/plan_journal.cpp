#include "session/admin/plans/plan_journal.h"

#include "base/stored_format.h"
#include "platform/files.h"
#include "platform/private_files.h"

#include <cerrno>
#include <fmt/format.h>

namespace admin {
namespace {

constexpr const char* plan_request_name = "plan-request.json";
constexpr std::size_t max_journal_bytes = std::size_t{256} << 20U;
constexpr std::int64_t plan_journal_version = 1;

} // namespace

PlanJournal::PlanJournal(std::filesystem::path folder, std::string cluster_id, bool is_shared)
    : folder_(std::move(folder)), cluster_id_(std::move(cluster_id)), is_shared_(is_shared) {}

std::string PlanJournal::read(const char* name) {
    if (folder_.empty()) return {};
    const auto bytes = platform::read_file(disk_, folder_ / name, max_journal_bytes);
    return bytes ? std::string(base::as_text(*bytes)) : std::string();
}

base::Result<> PlanJournal::check_version(const char* name, std::string_view text) const {
    const base::JsonObject content = base::parse_object(text).value_or(base::JsonObject());
    return base::check_stored_version((folder_ / name).string(), content, plan_journal_version);
}

base::Result<> PlanJournal::write(const char* name, std::string_view text, bool is_durable) {
    return platform::replace_file(disk_, folder_ / name, base::as_bytes(text), is_durable);
}

/// Readers also take this lock for a moment, to see whether it is free. Every caller holds a DirectoryLock,
/// so that none mistakes a reader for the plan's process.
platform::Descriptor PlanJournal::open_lock() const {
    return platform::open_locked(folder_ / "lock", platform::LockMode::try_exclusive,
                                 platform::LockFile::create_no_follow);
}

base::Result<bool> PlanJournal::try_lock() {
    if (const auto supported = check_version(plan_journal_name, read(plan_journal_name)); !supported)
        return supported.error();

    if (!is_shared_ || lock_) return true;
    if (folder_.empty()) {
        return base::Error(base::ErrorCategory::io,
                           "The plan cannot be saved, because there is no home folder. Set XDG_STATE_HOME.");
    }

    if (const auto made = disk_.make_folder(folder_.parent_path()); !made) return made.error();
    if (const auto made = platform::make_private_folder(folder_); !made) return made.error();

    const platform::DirectoryLock guard(folder_);
    lock_ = open_lock();
    if (!lock_ && errno == EWOULDBLOCK) return false;
    if (!lock_) {
        return base::Error(
            base::ErrorCategory::io,
            fmt::format("The plan cannot be locked. Check the permissions of {}.", folder_.string()));
    }

    remove_request(); // It was meant for a process that has ended.
    return true;
}

base::Result<PlanRecord> PlanJournal::load() {
    const base::Error no_plan(base::ErrorCategory::not_found, "This cluster has no plan.");
    if (folder_.empty() || !disk_.exists(folder_ / plan_journal_name)) return no_plan;

    const std::string text = read(plan_journal_name);
    if (const auto supported = check_version(plan_journal_name, text); !supported) return supported.error();

    std::optional<PlanRecord> record = parse_plan_record(text);
    if (!record) {
        (void)disk_.remove(folder_ / plan_status_name); // It would hide the damage from read_status().
        return base::Error(base::ErrorCategory::corruption,
                           fmt::format("The last plan cannot be read from {}. Check the reassignments in "
                                       "progress, and make a new plan.",
                                       (folder_ / plan_journal_name).string()));
    }
    if (record->status.cluster_id != cluster_id_) return no_plan;

    std::optional<PlanStatus> newer = parse_plan_status(read(plan_status_name));
    if (newer && newer->progress.started_ms == record->status.progress.started_ms &&
        newer->moves.size() == record->plan.moves.size())
        record->status = std::move(*newer);
    return std::move(*record);
}

std::optional<PlanStatus> PlanJournal::read_status() {
    if (folder_.empty() || !disk_.exists(folder_ / plan_journal_name)) return std::nullopt;

    std::optional<platform::DirectoryLock> guard;
    if (is_shared_) guard.emplace(folder_);
    const bool runs_elsewhere = is_shared_ && !lock_ && !open_lock();

    const std::string text = read(plan_status_name);
    std::optional<PlanStatus> status = parse_plan_status(text);
    if (!status || status->cluster_id != cluster_id_ || !check_version(plan_status_name, text)) {
        auto record = load();
        if (!record && record.error().is(base::ErrorCategory::not_found)) return std::nullopt;
        if (!record)
            return PlanStatus{.progress = {.state = api::PlanState::failed, .detail = record.error().detail}};
        status = std::move(record->status);
    }

    api::PlanProgress& progress = status->progress;
    if (runs_elsewhere || api::has_ended(progress.state)) return status;

    progress.state = api::PlanState::interrupted;
    progress.remaining_ms.reset();
    progress.actual_throttle.reset();
    progress.is_blocked = progress.awaits_safe_rollback = false;
    progress.detail.clear();
    return status;
}

base::Result<> PlanJournal::save(PlanRecord record) {
    record.status.cluster_id = cluster_id_;

    // The old status goes first, because it would override the new record after a crash.
    if (auto removed = disk_.remove(folder_ / plan_status_name); !removed) return removed;
    if (auto written = write(plan_journal_name, journal_text(record), true); !written) return written;

    (void)save_status(std::move(record.status)); // Without it, readers take the record.
    return {};
}

base::Result<> PlanJournal::save_status(PlanStatus status) {
    status.cluster_id = cluster_id_;
    return write(plan_status_name, journal_text(status), false);
}

base::Result<> PlanJournal::erase() {
    if (auto removed = disk_.remove(folder_ / plan_status_name); !removed) return removed;
    return disk_.remove(folder_ / plan_journal_name);
}

base::Result<> PlanJournal::leave_request(const PlanControl& control) {
    const platform::DirectoryLock guard(folder_);
    if (read_request()) {
        return base::Error(base::ErrorCategory::aborted,
                           "Another command for this plan is waiting. Try again.");
    }
    return write(plan_request_name, journal_text(control), false);
}

std::optional<PlanControl> PlanJournal::read_request() {
    return is_shared_ ? parse_plan_control(read(plan_request_name)) : std::nullopt;
}

void PlanJournal::remove_request() {
    (void)disk_.remove(folder_ / plan_request_name);
}

} // namespace admin
