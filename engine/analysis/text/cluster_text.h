#pragma once
// The words for nodes, partitions, faults and health. Pure; any thread.

#include "analysis/summary.h"
#include "api/text.h"

namespace api {

Text verdict_text(Verdict verdict);
Text application_state_text(ApplicationState state);

/// "Broker 2", "Controller 101".
Text node_text(const NodeRef& node);
/// "frozen", "catching up". Empty for `none`.
Text node_condition_label(NodeCondition condition);
/// "its session expired after 3 s". Empty if there is nothing to explain.
Text reason_text(StateReason reason, std::int32_t session_ms);

/// "orders-3".
Text partition_text(const PartitionKey& key);
/// "4 partitions + 16 internal". `n` includes the internal ones.
Text partition_count_text(std::int64_t n, std::int64_t internal = 0);

/// "Broker 2 was killed". Empty for a rule.
Text fault_message(const FaultRow& fault);
/// "+20 ms · 1 % loss".
Text link_text(const LinkState& link);

/// Cuts a name that a client has chosen to a length that fits in a sentence.
Text short_name(std::string_view name);
/// "a, b, c and 7 more". `unnamed` counts further ones that are not in `names`.
Text first_names_text(const std::vector<std::string>& names, std::int64_t unnamed = 0);

} // namespace api
