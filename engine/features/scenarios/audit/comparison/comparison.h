#pragma once
// Compares the outputs of a ledger with its inputs. Pure; any thread. Source: decision 0177.

#include "features/scenarios/audit/comparison/findings.h"
#include "features/scenarios/audit/comparison/ledger.h"

namespace scenarios {

struct Comparison {
    /// The findings lack descriptions and a mismatch. An input that is in no topic has a place without a
    /// topic.
    Findings findings{};
    std::int64_t repeated_inputs = 0; ///< New inputs that have the ID of another.
    bool has_match = false;           ///< Whether any input of the run has an output.
};

/// Sorts the ledger. The findings are about its new records, and the others show how the application behaves.
Comparison compare_ledger(Ledger& ledger);

} // namespace scenarios
