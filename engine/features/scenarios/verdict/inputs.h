#pragma once
// Each input is delivered, pending or lost. Pure; any thread. Source: decision 0177.
//
// An input is delivered if it has its outputs. Otherwise it is lost if the application has moved past it, so
// that not even a restart would bring it back, and pending if not. A commit shows that move. If the
// application keeps its offsets elsewhere, the output of a later input of the same partition does.

#include "features/scenarios/verdict/cause.h"
#include "features/scenarios/verdict/evidence.h"

namespace scenarios::judging {

struct InputStates {
    /// Samples of the inputs without an output. With a count field, each is the last input of a key.
    std::vector<Violation> lost, pending;
    /// Also true without samples, if a step waited in vain or the committed offsets are wrong.
    bool has_pending = false;
    Diagnosis why_pending;
};

/// Null if there are no findings, or if the options do not fit the records or another client wrote outputs.
const Findings* valid_findings(const History& history);
/// Like valid_findings(), but also null if the inputs need no outputs.
const Findings* delivery_findings(const History& history);

InputStates classify_inputs(const Evidence& seen);

} // namespace scenarios::judging
