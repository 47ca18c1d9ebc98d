#include "app/ctl/reassignment_text.h"

#include "analysis/json_names.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace ctl {
namespace {

std::string time_left_text(std::int64_t ms) {
    const std::int64_t seconds = ms / 1'000 + 1;
    if (seconds < 120) return fmt::format("{} s", seconds);
    if (seconds < 2 * 3'600) return fmt::format("{} min", seconds / 60);
    return fmt::format("{} h {} min", seconds / 3'600, seconds / 60 % 60);
}

std::string plan_counts_text(const api::PlanProgress& plan) {
    std::string text = fmt::format("{} of {} done", plan.moves_done, pluralize(plan.moves, "move"));
    if (plan.moves_skipped > 0) text += fmt::format(", {} skipped", plan.moves_skipped);
    if (plan.bytes > 0) {
        text += fmt::format(", {} of {} copied", size_text(static_cast<double>(plan.bytes_copied)),
                            size_text(static_cast<double>(*plan.bytes)));
    }
    if (plan.remaining_ms) text += fmt::format(", about {} left", time_left_text(*plan.remaining_ms));
    return text;
}

std::string plan_state_line(const api::PlanProgress& plan) {
    return fmt::format("Plan {}: {}\n", api::json_name(plan.state), plan_counts_text(plan));
}

std::string plan_details_text(const api::PlanProgress& plan) {
    const std::int64_t throttle = plan.limits.throttle;
    std::string text = fmt::format(
        "  started {}, {}, {} per broker at a time\n", time_text(plan.started_ms),
        throttle > 0 ? "throttle " + size_text(static_cast<double>(throttle)) + "/s" : "no throttle",
        pluralize(plan.limits.moves_per_broker, "move"));

    if (!plan.added_brokers.empty())
        text += fmt::format("  brokers to add: {}\n", fmt::join(plan.added_brokers, ", "));
    if (!plan.removed_brokers.empty())
        text += fmt::format("  brokers to remove: {}\n", fmt::join(plan.removed_brokers, ", "));
    if (!plan.detail.empty()) text += "  " + printable(plan.detail) + '\n';
    if (plan.state == api::PlanState::interrupted || plan.state == api::PlanState::paused)
        text += "  Run 'reassign resume' or 'reassign cancel'.\n";
    return text;
}

std::string ongoing_moves_table(const std::vector<api::OngoingMove>& moves) {
    Table table{"PARTITION", "FROM", "TO", "SIZE", "COPIED", "STATE"};
    for (const api::OngoingMove& move : moves) {
        table.row({fmt::format("{}-{}", move.key.topic, move.key.partition),
                   fmt::to_string(fmt::join(move.from, ",")), fmt::to_string(fmt::join(move.to, ",")),
                   move.bytes ? size_text(static_cast<double>(*move.bytes)) : "?",
                   move.copied ? fmt::format("{}%", static_cast<int>(*move.copied * 100)) : "?",
                   move.stuck ? "stuck: " + api::stuck_text(*move.stuck).english() : "copying"});
    }
    return table.text();
}

} // namespace

std::string plan_progress_text(const api::RowStore& rows) {
    if (!rows.cluster.plan || api::has_ended(rows.cluster.plan->state)) return {};
    const api::PlanProgress& plan = *rows.cluster.plan;

    if (plan.state == api::PlanState::cancelling) return "Cancelling the plan";
    if (plan.state == api::PlanState::paused) return "Paused: " + plan_counts_text(plan);
    if (plan.phase == api::PlanPhase::adding_brokers)
        return "Starting " + pluralize(std::ssize(plan.added_brokers), "new broker");
    if (plan.phase == api::PlanPhase::removing_brokers)
        return "Removing " + pluralize(std::ssize(plan.removed_brokers), "broker");
    return "Reassigning replicas: " + plan_counts_text(plan);
}

std::string reassignment_status_text(const api::RowStore& rows) {
    std::string text;
    if (rows.cluster.plan && !api::has_ended(rows.cluster.plan->state))
        text = plan_state_line(*rows.cluster.plan);

    if (const std::int64_t moving = std::ssize(api::ongoing_moves(rows)); moving > 0)
        text += fmt::format("{} being reassigned: see 'reassign list'.\n", pluralize(moving, "partition"));
    return text;
}

std::string reassignment_list_text(const api::RowStore& rows) {
    std::string text;
    if (const auto& plan = rows.cluster.plan) text = plan_state_line(*plan) + plan_details_text(*plan);
    if (!api::are_moves_known(rows)) return text;

    const std::vector<api::OngoingMove> moves = api::ongoing_moves(rows);
    return text + (moves.empty() ? "No reassignment is in progress.\n" : ongoing_moves_table(moves));
}

std::string replica_change_text(const std::vector<std::int32_t>& adding,
                                const std::vector<std::int32_t>& removing) {
    std::vector<std::string> parts;
    if (!adding.empty()) parts.push_back(fmt::format("adding {}", fmt::join(adding, ",")));
    if (!removing.empty()) parts.push_back(fmt::format("removing {}", fmt::join(removing, ",")));
    return fmt::to_string(fmt::join(parts, ", "));
}

} // namespace ctl
