#include "app/ctl/reassignment_text.h"

#include "analysis/json_names.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "planner/planner_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace ctl {
namespace {

std::string plan_summary_text(const api::PlanProgress& plan) {
    const api::Text figures = api::Text::join(api::plan_progress_texts(plan), ", ");
    return api::Description{api::plan_state_text(plan), figures}.english();
}

std::string plan_details_text(const api::PlanProgress& plan) {
    std::string text =
        fmt::format("  Started {}. {}\n", time_text(plan.started_ms), api::plan_limits_text(plan).english());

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
    Table table{"PARTITION", "TO", "CHANGE", "SIZE", "COPIED", "STATE"};
    for (const api::OngoingMove& move : moves) {
        table.row({fmt::format("{}-{}", move.key.topic, move.key.partition),
                   fmt::to_string(fmt::join(move.to, ",")), replica_change_text(move.adding, move.removing),
                   move.bytes ? size_text(static_cast<double>(*move.bytes)) : "?",
                   move.copied ? fmt::format("{}%", static_cast<int>(*move.copied * 100)) : "?",
                   move.stuck ? "stuck: " + api::stuck_text(*move.stuck).english() : "copying"});
    }
    return table.text();
}

} // namespace

std::string plan_progress_text(const api::RowStore& rows) {
    if (!rows.cluster.plan || api::has_ended(rows.cluster.plan->state)) return {};
    return plan_summary_text(*rows.cluster.plan);
}

std::string reassignment_status_text(const api::RowStore& rows) {
    std::string text;
    if (rows.cluster.plan && !api::has_ended(rows.cluster.plan->state))
        text = plan_summary_text(*rows.cluster.plan) + '\n';

    if (const std::int64_t moving = std::ssize(api::ongoing_moves(rows)); moving > 0)
        text += fmt::format("{} being reassigned: see 'reassign list'.\n", pluralize(moving, "partition"));
    return text;
}

std::string reassignment_list_text(const api::RowStore& rows) {
    std::string text;
    if (const auto& plan = rows.cluster.plan)
        text = plan_summary_text(*plan) + '\n' + plan_details_text(*plan);
    if (!api::are_moves_known(rows)) return text;

    if (api::has_leftover_throttle(rows))
        text += "A plan has left a replication throttle. 'reassign cancel' removes it.\n";

    const std::int32_t hidden = rows.cluster.external ? rows.cluster.external->hidden_moves : 0;
    if (hidden > 0) text += fmt::format("ACLs hide {} in progress.\n", pluralize(hidden, "reassignment"));

    const std::vector<api::OngoingMove> moves = api::ongoing_moves(rows);
    if (!moves.empty()) return text + ongoing_moves_table(moves);
    return hidden > 0 ? text : text + "No reassignment is in progress.\n";
}

std::string replica_change_text(const std::vector<std::int32_t>& adding,
                                const std::vector<std::int32_t>& removing) {
    std::vector<std::string> parts;
    if (!adding.empty()) parts.push_back(fmt::format("adding {}", fmt::join(adding, ",")));
    if (!removing.empty()) parts.push_back(fmt::format("removing {}", fmt::join(removing, ",")));
    return fmt::to_string(fmt::join(parts, ", "));
}

} // namespace ctl
