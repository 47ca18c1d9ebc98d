#pragma once
// The files of a cluster's current or last plan. The processes that manage one external cluster share them:
// the holder of the lock runs the plan and writes, and the others read and leave requests. Errors name the
// path. Thread: the session's loop, which only save() blocks for a sync. Source: decision 0157.

#include "platform/descriptor.h"
#include "platform/posix_disk.h"
#include "session/admin/plans/plan_record.h"

namespace admin {

/// The record. It is durable, and changes only when the user's intent does or the plan ends.
inline constexpr const char* plan_journal_name = "plan-journal.json";
/// A newer status. A power cut may lose it, because the cluster also shows which moves are done.
inline constexpr const char* plan_status_name = "plan-status.json";

class PlanJournal {
public:
    /// Without `is_shared`, the caller has the folder to itself. The files of another cluster are ignored.
    PlanJournal(std::filesystem::path folder, std::string cluster_id, bool is_shared);

    /// Returns false if another process or session holds the lock. Fails if a newer Riparium wrote the plan.
    base::Result<bool> try_lock();
    void unlock() { lock_ = platform::Descriptor(); }

    /// Fails with `not_found` if there is no plan.
    base::Result<PlanRecord> load();
    /// An unfinished plan that no process runs is `interrupted`, and a damaged one has `failed`.
    std::optional<PlanStatus> read_status();

    /// These three require the lock.
    base::Result<> save(PlanRecord record);
    base::Result<> save_status(PlanStatus status);
    base::Result<> erase();

    /// Leaves a request for the holder of the lock, which removes it once it has carried it out.
    base::Result<> leave_request(const PlanControl& control);
    std::optional<PlanControl> read_request();
    void remove_request();

private:
    /// Returns an empty string if the file cannot be read.
    std::string read(const char* name);
    base::Result<> check_version(const char* name, std::string_view text) const;
    base::Result<> write(const char* name, std::string_view text, bool is_durable);
    platform::Descriptor open_lock() const;

    platform::PosixDisk disk_;
    std::filesystem::path folder_;
    std::string cluster_id_;
    bool is_shared_;
    platform::Descriptor lock_;
};

} // namespace admin
