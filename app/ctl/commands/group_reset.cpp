// ripariumctl group reset.

#include "api/change_text.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"
#include "serde/time_input.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/ranges.h>
#include <iostream>
#include <set>

namespace ctl {

namespace {

api::OffsetReset parse_reset_target(const Invocation& call) {
    using To = api::OffsetReset::Target;

    constexpr std::string_view targets[] = {"--to-earliest", "--to-latest", "--to-offset", "--to-datetime",
                                            "--shift-by"};
    if (std::ranges::count_if(targets, [&](std::string_view option) { return call.has(option); }) != 1)
        throw UsageError(fmt::format("group reset requires exactly one of {}.", fmt::join(targets, ", ")));

    if (call.has("--to-earliest")) return api::OffsetReset{To::earliest};
    if (call.has("--to-latest")) return api::OffsetReset{To::latest};
    if (const auto text = call.value("--to-datetime")) {
        const auto time = serde::parse_time_input(*text);
        if (!time) throw UsageError("--to-datetime: " + time.error().detail);
        return api::OffsetReset{To::time, *time};
    }

    const bool shifts = call.has("--shift-by");
    const std::string_view option = shifts ? "--shift-by" : "--to-offset";
    const auto value = integer(*call.value(option));
    if (!value) throw UsageError(fmt::format("{} must be a number.", option));
    return api::OffsetReset{shifts ? To::shift : To::offset, *value};
}

std::string reset_table(const api::OffsetResetPlan& plan) {
    Table table{"TOPIC", "PARTITION", "BEFORE", "AFTER"};
    for (const auto& [after, before, lag, skipped] : plan.steps) {
        table.row({after.topic, std::to_string(after.partition), before ? std::to_string(*before) : "-",
                   std::to_string(after.offset)});
    }
    return table.text();
}

boost::json::array reset_json(const api::OffsetResetPlan& plan) {
    boost::json::array all;
    for (const auto& [after, before, lag, skipped] : plan.steps) {
        all.push_back({{"topic", after.topic},
                       {"partition", after.partition},
                       {"before", before ? boost::json::value(*before) : boost::json::value()},
                       {"after", after.offset},
                       {"skipped", before ? boost::json::value(skipped) : boost::json::value()}});
    }
    return all;
}

/// One line, or nothing if the group stays where it is.
std::string reset_stakes(const api::OffsetResetPlan& plan) {
    api::ChangePreview preview;
    for (const api::OffsetResetPlan::Step& step : plan.steps) preview.count(step);

    const std::string text = api::preview_text(preview).english();
    return text.empty() ? text : text + '\n';
}

void group_reset(const Invocation& call) {
    const auto reset = parse_reset_target(call);

    std::vector<std::string> topics = call.values("--topic");
    if (call.has("--partition")) {
        if (topics.size() != 1 || topics[0].find(':') != std::string::npos) {
            throw UsageError("--partition requires a single --topic without a partition list. Otherwise, "
                             "write --topic orders:0,2.");
        }
        topics[0] += fmt::format(":{}", fmt::join(call.values("--partition"), ","));
    }

    BlockingSession cluster(call);

    const std::string& id = call.arguments[0];
    const auto plan = cluster.request(api::PlanOffsetReset{id, reset, topics});
    if (!plan) throw kafka_failure(plan.error());

    const auto has_commit = [](const api::OffsetResetPlan::Step& step) { return step.before.has_value(); };
    if (std::ranges::none_of(plan->steps, has_commit))
        report_done(fmt::format("Note: Group {} has no committed offset there, or is new.", id));

    const std::string table = reset_table(*plan), count = pluralize(std::ssize(plan->steps), "partition");
    const bool dry_run = call.has("--dry-run");
    if (!dry_run) {
        const api::ResetGroup command{id, plan->offsets()};
        confirm(call, fmt::format("{}{}Reset these offsets of group {}?", table, reset_stakes(*plan), id),
                {command.impact()});
        if (const auto done = cluster.request(command); !done) throw group_failure(done.error(), id);
    }

    if (call.wants_json())
        print_json(reset_json(*plan));
    else
        print(table);
    std::cerr << reset_stakes(*plan);
    if (!dry_run) return report_done(fmt::format("Reset the offsets of group {} in {}.", id, count));
    report_done(fmt::format("Dry run: no offsets were changed.{}",
                            plan->has_members ? " Stop the group's members before the reset." : ""));
}

} // namespace

Commands group_reset_commands() {
    return {
        {"group reset",
         "GROUP",
         "Reset a consumer group's offsets",
         Target::brokers,
         group_reset,
         {{"--to-earliest", "", "Reset to the earliest offset"},
          {"--to-latest", "", "Reset to the latest offset"},
          {"--to-offset", "N", "Reset to this offset in each partition"},
          {"--to-datetime", "TIME", "Reset to this time: 10min (ago), 2026-05-04, \"2026-05-04 10:30\""},
          {"--shift-by", "N", "Shift the offsets by N, which can be negative"},
          {"--topic", "TOPIC[:PARTITIONS]",
           "Reset only this topic or these partitions, e.g. orders:0,2, "
           "even if the group has never consumed them",
           true},
          {"--partition", "N", "With one --topic, reset only this partition", true},
          {"--dry-run", "", "Show the old and new offsets without committing"},
          yes_option,
          output_option},
         "The group must have no members.\n"
         "  ripariumctl group reset billing --topic orders --shift-by -100 --dry-run\n"
         "  ripariumctl group reset billing --topic orders:0,2 --to-earliest"},
    };
}

} // namespace ctl
