#include "features/scenarios/verdict/verdict.h"

#include "features/scenarios/verdict/checks.h"
#include "features/scenarios/verdict/inputs.h"
#include "features/scenarios/verdict/marks.h"
#include "features/scenarios/verdict/stall_causes.h"

namespace scenarios {

namespace {

/// Outputs alone can show duplicates, but no loss.
bool has_compared_records(const History& history) {
    if (!history.findings || history.findings->inputs == 0) return false;
    if (!history.application.count_field.empty()) return true;
    return history.application.has_inputs() && history.checks.delivery != Delivery::none;
}

bool shows_only_fetches(const judging::Evidence& seen) {
    const History& history = seen.history;
    if (history.recovery || !history.checks.lag || !history.application.output_topics.empty()) return false;

    const double since = history.waits.empty() ? history.steps.start : history.waits.back().period.start;
    return !seen.fetches.empty() && (seen.writes.empty() || seen.writes.back().time() < since);
}

/// Only transactions keep an input that is read again from being counted again.
bool may_count_twice(const judging::Evidence& seen) {
    const auto is_transactional = [](const judging::Commit& it) {
        return it->kind == api::activity::Commit::Kind::transactional;
    };
    const bool uses_transactions =
        !seen.commits.empty() && std::ranges::all_of(seen.commits, is_transactional);
    return !seen.history.application.count_field.empty() && !uses_transactions;
}

/// Empty if enough inputs were followed to their outputs for a loss to show.
Text why_loss_could_hide(const judging::Evidence& seen) {
    const Findings& found = *seen.history.findings;
    if (found.has_unexplained_variation) {
        return Text("Some inputs have fewer outputs than others, which may be a loss. If each needs the same "
                    "number, pass --outputs-per-input. If it depends on the data, pass --varying-outputs.");
    }
    if (seen.history.application.allow_no_comparison) return {};

    if (found.overcounted.count > 0 || may_count_twice(seen)) {
        return Text(
            "In a count, a repeated record can hide a lost one. Count exactly once with transactions, "
            "compare IDs instead of --count-field, or pass --allow-no-comparison.");
    }

    if (found.dead_lettered.count == found.inputs) {
        return Text(
            "All inputs went to the dead letter topic, so their processing was not tested. Check that "
            "the application accepts them.");
    }

    if (found.excused > found.deleted_on_purpose) {
        return Text("Only %1 of %2 inputs were compared, because records were deleted or compacted. Raise "
                    "retention.ms or min.compaction.lag.ms, or pass --allow-no-comparison.",
                    found.inputs, found.inputs + found.excused);
    }
    return {};
}

/// Explains why checks without a failure do not show that the application is safe. Empty if they do.
Text reason_against_pass(const judging::Evidence& seen) {
    const History& history = seen.history;
    if (!history.incomplete.empty()) return history.incomplete;
    if (!history.other_writer.empty()) {
        return Text("The client %1 also writes to the output, so the faults and the outputs may be its own. "
                    "Stop it first.",
                    history.other_writer);
    }
    if (history.findings && !history.findings->mismatch.empty()) return history.findings->mismatch;
    if (!history.gaps.empty()) {
        return Text("Some of the application's requests were not recorded. Run the scenario again with a "
                    "lower --rate.");
    }

    if (has_compared_records(history)) return why_loss_could_hide(seen);
    if (!history.commands.empty()) return {};
    if (shows_only_fetches(seen)) {
        return Text("Only fetches were seen, which a client library continues even if the application hangs. "
                    "Commit offsets, name the output topic, or add --check.");
    }

    if (history.application.allow_no_comparison || history.checks.delivery == Delivery::none) return {};
    if (history.findings && history.application.has_inputs()) {
        return Text("Inputs and outputs were not compared, because no input needed an output. Check "
                    "that records arrive during the scenario, and that they match --where.");
    }
    return Text(
        "Inputs and outputs were not compared. Name the inputs with --input-topic or --list-inputs, and the "
        "outputs with --output-topic or --list-outputs. Or pass --check or --allow-no-comparison.");
}

std::vector<Text> untested_aspects(const History& history) {
    std::vector<Text> aspects = history.not_covered;
    if (history.findings) std::ranges::copy(history.findings->not_covered, std::back_inserter(aspects));

    if (has_compared_records(history)) {
        aspects.push_back(
            Text("The rest of each output's content, and other side effects, were not checked."));
    } else if (history.commands.empty()) {
        aspects.push_back(Text(
            "Inputs and outputs were not compared, so the application may still drop or repeat records."));
    } else {
        aspects.push_back(Text("Only your own check looked for lost, repeated or reordered records."));
    }

    if (history.findings && (!history.checks.order || history.findings->ordered_pairs == 0))
        aspects.push_back(Text("The order of each key's records was not checked."));
    if (history.findings && history.checks.order && history.findings->unkeyed.count > 0) {
        aspects.push_back(
            Text("Outputs without a key were in several partitions, so no reader gets them in order."));
    }

    const auto is_second = [](const History::InstanceEvent& it) { return it.instance > 0; };
    if (!history.has_command) {
        aspects.push_back(
            Text("The application's processes were not watched, because no command was given."));
    } else if (history.application.instances == 1 && std::ranges::none_of(history.instances, is_second)) {
        aspects.push_back(Text("Only one copy of the command ran."));
    }
    return aspects;
}

} // namespace

ScenarioResult judge(const History& history, ScenarioResult result) {
    const judging::Evidence seen(history);
    result.checks = judging::evaluate_checks(seen);
    result.reason = reason_against_pass(seen);

    for (CheckResult& check : result.checks) {
        if (check.state == State::passed && !history.incomplete.empty())
            check = {check.name, check.title, State::skipped};
        if (check.state == State::invalid) result.reason = Text::join({check.detail, check.advice});
    }

    result.state = result.reason.empty() ? State::passed : State::invalid;
    for (const CheckResult& check : result.checks)
        if (check.state != State::warning) result.state = std::max(result.state, check.state);
    if (result.state == State::failed) result.reason = {};

    for (Text& aspect : untested_aspects(history)) {
        if (std::ranges::count(result.not_covered, aspect) == 0) {
            result.not_covered.push_back(std::move(aspect));
        }
    }
    result.marks = judging::chart_marks(seen, result.checks);
    if (const auto stall = judging::longest_stall(seen)) result.longest_stall = stall->seconds;
    return result;
}

bool is_forced_exit(const History& history, const History::InstanceEvent& exit) {
    return judging::was_forced_to_exit(judging::Evidence(history), exit);
}

bool has_pending_inputs(const History& history) {
    return judging::classify_inputs(judging::Evidence(history)).has_pending;
}

Text stopped_instance_text(int instance) {
    return Text("Instance %1 has stopped working, although its process is still running.", instance + 1);
}

Text lasting_denial_text(const History& history) {
    const History::Denial* denial = judging::lasting_denial(judging::Evidence(history));
    return denial ? judging::denial_text(denial->event) : Text();
}

} // namespace scenarios
