// ripariumctl cluster changes and cluster undo.

#include "app/ctl/commands/changes.h"

#include "api/change_text.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <iostream>

namespace ctl {
namespace {

/// Returns 0 without an argument.
std::int64_t change_id_argument(const Invocation& call) {
    if (call.arguments.empty()) return 0;

    const auto id = integer(call.arguments[0]);
    if (!id || *id <= 0) throw UsageError("CHANGE must be an ID that 'cluster changes' lists.");
    return *id;
}

boost::json::object change_json(const api::Change& change) {
    const auto text_or_null = [](const std::optional<std::string>& text) {
        return text ? boost::json::value(*text) : boost::json::value();
    };
    const auto id_or_null = [](std::int64_t id) {
        return id != 0 ? boost::json::value(id) : boost::json::value();
    };

    boost::json::array values;
    for (const api::ChangedValue& value : change.values) {
        boost::json::object one{{"key", value.key}};
        if (change.has_old_values) one["before"] = text_or_null(value.before);
        one["after"] = text_or_null(value.after);
        values.push_back(std::move(one));
    }

    return {{"id", change.id},
            {"time_ms", change.time_ms},
            {"action", change.action},
            {"subjects", boost::json::value_from(change.subjects)},
            {"values", std::move(values)},
            {"outcome", enum_names(change.outcome).at(static_cast<std::size_t>(change.outcome))},
            {"error", change.error.empty() ? boost::json::value() : boost::json::value(change.error)},
            {"undoes", id_or_null(change.undoes)},
            {"undone_by", id_or_null(change.undone_by)},
            {"can_undo", api::undo_obstacle(change).empty()}};
}

std::string change_heading(const api::Change& change) {
    return printable(fmt::format("Change {} at {}: {}", change.id, time_text(change.time_ms),
                                 api::change_title(change).english()));
}

std::string change_details(const api::Change& change) {
    std::string text =
        fmt::format("{}\nOutcome: {}\n", change_heading(change), api::outcome_text(change).english());
    if (!change.error.empty()) text += fmt::format("Error: {}\n", printable(change.error));
    if (const api::Text obstacle = api::undo_obstacle(change); !obstacle.empty())
        text += fmt::format("No undo: {}\n", obstacle.english());
    if (change.values.empty()) return text;

    Table table{"KEY", "BEFORE", "AFTER"};
    for (const api::ChangedValue& value : change.values) {
        table.row(
            {value.key, api::old_value_text(change, value).english(), api::new_value_text(value).english()});
    }
    return text + '\n' + table.text();
}

void cluster_changes(const Invocation& call) {
    constexpr std::int32_t default_limit = 50;
    const std::int64_t id = change_id_argument(call);
    const std::int32_t limit = positive_int_option(call, "--limit", default_limit);

    BlockingSession cluster(call, BlockingSession::Rows::without, BlockingSession::Monitoring::stored);
    auto [changes, problem] = cluster.ask(api::DescribeChanges{});
    if (!problem.empty()) report_done("Warning: " + printable(problem));

    if (id != 0) {
        const auto found = std::ranges::find(changes, id, &api::Change::id);
        if (found == changes.end()) throw Failure(fmt::format("No change {} is recorded.", id));
        return print_result(call, change_json(*found), change_details(*found));
    }

    const std::int64_t omitted = std::max<std::int64_t>(std::ssize(changes) - limit, 0);
    if (omitted > 0) {
        report_done(
            fmt::format("Left out {}. Raise --limit to list more.", pluralize(omitted, "older change")));
    }

    boost::json::array all;
    Table table{"ID", "TIME", "CHANGE", "SUBJECT", "VALUES", "OUTCOME"};
    for (const api::Change& change : std::span(changes).subspan(static_cast<std::size_t>(omitted))) {
        all.push_back(change_json(change));
        table.row({std::to_string(change.id), time_text(change.time_ms), api::action_text(change).english(),
                   api::subjects_text(change).english(), api::values_text(change).english(),
                   api::outcome_text(change).english()});
    }
    print_result(call, all, changes.empty() ? "No change is recorded for this cluster.\n" : table.text());
}

std::string stakes_text(BlockingSession& cluster, api::ReversibleCommand command) {
    constexpr std::chrono::seconds limit{10};
    const auto preview =
        cluster.finish_read(cluster.start_read(api::PreviewChange{std::move(command)}), limit);
    return printable(
        api::preview_text(preview ? *preview : api::ChangePreview{.is_incomplete = true}).english());
}

std::string undo_preview(BlockingSession& cluster, const api::UndoPlan& plan) {
    Table table{"KEY", "NOW", "AFTER THE UNDO"};
    for (const api::ChangedValue& value : api::undone_values(plan.change)) {
        table.row({value.key, api::new_value_text(value).english(),
                   api::old_value_text(plan.change, value).english()});
    }

    std::string text = change_heading(plan.change) + '\n' + table.text();
    for (const std::string& line : {stakes_text(cluster, plan.inverse), api::undo_warning(plan).english()})
        if (!line.empty()) text += line + '\n';
    return text;
}

void cluster_undo(const Invocation& call) {
    const std::int64_t id = change_id_argument(call);

    std::optional<BlockingSession> cluster(std::in_place, call);
    const api::UndoPlan plan = cluster->ask(api::PlanUndo{id});
    if (call.has("--dry-run")) {
        print(undo_preview(*cluster, plan));
        return report_done("Dry run: nothing was changed.");
    }

    if (const auto* revert = std::get_if<api::ExecutePlan>(&plan.inverse)) {
        cluster.reset();
        report_done(change_heading(plan.change));
        return review_and_run_plan(call, revert->plan);
    }

    // The preview is printed also with --yes, so that a script's log says what was undone.
    const api::Command undo = plan.command();
    std::cerr << printable_lines(undo_preview(*cluster, plan));
    confirm(call, "Undo this change?", {undo.impact()});
    cluster->execute(undo, fmt::format("Undid change {}.", plan.change.id));
}

} // namespace

void review_stakes(const Invocation& call, BlockingSession& cluster, const api::AlterConfig& command) {
    const std::string stakes = stakes_text(cluster, command);
    if (stakes.empty()) return;

    report_done(stakes);
    if (is_interactive() && !command.validate_only) confirm(call, "Change the configs?", {command.impact()});
}

Commands change_commands() {
    return {
        {"cluster changes",
         "[CHANGE]",
         "List the changes that were made from this machine",
         Target::any_cluster,
         cluster_changes,
         {{"--limit", "N", "List this many of the newest changes (default: 50)"}, output_option},
         "It has the changes of the window and the command line, but not those of other Kafka clients. With "
         "an ID, it shows all old and new values of that change. The cluster need not be running.\n"
         "  ripariumctl cluster changes\n"
         "  ripariumctl cluster changes 12"},

        {"cluster undo",
         "[CHANGE]",
         "Undo a change of configs, ACLs, quotas, offsets or replicas",
         Target::any_cluster,
         cluster_undo,
         {{"--dry-run", "", "Show what the undo would do"}, plan_throttle_option, yes_option},
         "Without an ID, it undoes the last change, and each repetition steps further back. It refuses if "
         "the values were changed since. To redo a change, undo its undo.\n"
         "  ripariumctl cluster undo --dry-run\n"
         "  ripariumctl cluster undo 12"},
    };
}

} // namespace ctl
