#pragma once
// Commands and responses for the recorded changes of a cluster, their undo, and what a change puts at stake.
// Values only; any thread. Source: decision 0195.

#include "api/commands/config_commands.h"
#include "api/commands/group_commands.h"
#include "api/commands/plan_commands.h"
#include "api/commands/quota_commands.h"
#include "api/commands/security_commands.h"

#include <array>
#include <variant>

namespace api {

enum class ChangeOutcome {
    unknown, ///< It is in progress, its process has ended, or it has timed out.
    started, ///< Its plan has not ended yet.
    succeeded,
    partial,
    failed,
};
constexpr auto enum_names(ChangeOutcome) {
    return std::array{"unknown", "started", "succeeded", "partial", "failed"};
}

/// A config, a quota, an ACL, or the offset or the replicas of a partition. Unset means that it is not set.
struct ChangedValue {
    std::string key;
    std::optional<std::string> before, after;
    bool is_secret = false; ///< Both values are masked.
};

/// One command that has reached the cluster. It has no secret and no record's contents.
struct Change {
    std::int64_t id = 0; ///< Counts the changes of one cluster from 1.
    std::int64_t time_ms = 0;
    std::string action;                ///< The command's type, such as "AlterConfig".
    std::vector<std::string> subjects; ///< Such as "topic orders".
    std::vector<ChangedValue> values;
    bool has_old_values = false; ///< Otherwise, ChangedValue::before is unknown.
    ChangeOutcome outcome = ChangeOutcome::unknown;
    std::string error;
    std::int64_t undoes = 0, undone_by = 0; ///< The IDs of other changes, or 0.

    // What an undo needs beside the values. Each action has at most one of these.
    std::optional<ConfigResource> config_owner;
    ClientQuotaEntity quota_owner;
    std::string acls;         ///< Those that were added or removed, as acl_list() writes them.
    std::int64_t plan_id = 0; ///< PlanProgress::started_ms
};

using ReversibleCommand = std::variant<AlterConfig, AlterQuota, AddAcls, RemoveAcls, ResetGroup, ExecutePlan>;

// ---- commands

/// Needs no running cluster. ClusterRow::changes_revision tells when to ask again.
struct DescribeChanges {
    using Response = struct ChangesResponse;
    static constexpr Effect effect = Effect::reads;
};

/// Fails if the change cannot be undone, or if its values were changed since.
struct PlanUndo {
    using Response = struct UndoPlan;
    static constexpr Effect effect = Effect::reads;
    /// 0 selects the last change that had an effect, is not an undo and was not undone.
    std::int64_t id = 0;
};

/// Counts the records that a shorter retention or an offset reset affects. What cannot be read is marked as
/// unknown in the response.
struct PreviewChange {
    using Response = struct ChangePreview;
    static constexpr Permissions permissions{};
    static constexpr Effect effect = Effect::reads;
    ReversibleCommand command;
};

// ---- responses

struct ChangesResponse {
    std::vector<Change> changes; ///< Oldest first.
    std::string problem;         ///< Why changes are missing, or are not being saved.
};

struct UndoPlan {
    Change change;
    ReversibleCommand inverse;
    bool restarts_nodes = false;

    /// The command to submit. It fails if the values were changed after this plan.
    Command command() const {
        Command undo = std::visit([](const auto& typed) { return Command(typed); }, inverse);
        undo.set_undoes(change.id);
        return undo;
    }
};

/// Records are counted as offsets, so transaction markers and compacted records are included.
struct ChangePreview {
    std::int64_t skipped = 0, repeated = 0;
    std::int64_t uncommitted_partitions = 0; ///< The reset gives them their first commit.

    struct Unread {
        std::string group;
        std::int64_t records = 0;
    };
    std::int64_t deleted = 0;   ///< An upper limit, because brokers delete whole segments.
    std::vector<Unread> unread; ///< Of the deleted records; the most first.

    bool is_incomplete = false; ///< Some records could not be counted.
    bool are_groups_unknown = false;
    bool has_secret = false;

    void count(const OffsetResetPlan::Step& step) {
        if (!step.before) ++uncommitted_partitions;
        (step.skipped > 0 ? skipped : repeated) += std::max(step.skipped, -step.skipped);
    }
};

using ChangeCommands = base::TypeList<DescribeChanges, PlanUndo, PreviewChange>;
template <base::ListedIn<ChangeCommands> T>
inline constexpr bool is_command<T> = true;

using ChangeResponses = base::TypeList<ChangesResponse, UndoPlan, ChangePreview>;
template <base::ListedIn<ChangeResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
