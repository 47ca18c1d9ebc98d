#include "features/scenarios/verdict/inputs.h"

#include "features/scenarios/verdict/stall_causes.h"

namespace scenarios::judging {
namespace {

bool is_lost(const Evidence& seen, const Violation& missing) {
    if (!missing.input) return !seen.is_advancing(); // It is from --list-inputs, so it has no offset.

    const Commit* commit = seen.commit_past(*missing.input);
    if (!seen.is_advancing()) return seen.commits.empty() ? missing.is_overtaken : commit != nullptr;

    // While it works, both are needed: a commit can precede the output, and threads can overtake each other.
    return missing.is_overtaken && commit && seen.has_lag() &&
           commit->time() <= seen.history.recovery->period.end;
}

} // namespace

const Findings* valid_findings(const History& history) {
    const bool is_valid =
        history.findings && history.findings->mismatch.empty() && history.other_writer.empty();
    return is_valid ? &*history.findings : nullptr;
}

const Findings* delivery_findings(const History& history) {
    const bool needs_outputs =
        history.checks.delivery != Delivery::none || !history.application.count_field.empty();
    return needs_outputs ? valid_findings(history) : nullptr;
}

InputStates classify_inputs(const Evidence& seen) {
    InputStates states;
    const Findings* found = delivery_findings(seen.history);
    if (found) {
        const Violations& missing = found->missing.count > 0 ? found->missing : found->undercounted;
        for (const Violation& it : missing.samples)
            (is_lost(seen, it) ? states.lost : states.pending).push_back(it);
    }

    const History::Wait* stall = first_of(seen.history.waits, [](const auto& it) { return it.timed_out; });
    if (!stall && !seen.has_lag() && states.pending.empty()) return states;
    states.why_pending = stall ? cause_of_stall(seen, *stall) : cause_of_lag(seen);

    // Delivered inputs need no commit. But a wrong commit makes each start repeat or skip inputs.
    const bool is_delivered = found && seen.history.application.has_inputs() && states.pending.empty();
    constexpr std::array causes_of_pending_inputs{Cause::too_slow, Cause::poison_record, Cause::tombstone};
    const bool commits_wrongly =
        states.why_pending && std::ranges::count(causes_of_pending_inputs, states.why_pending.cause) == 0;
    states.has_pending = stall || !is_delivered || commits_wrongly;
    return states;
}

} // namespace scenarios::judging
