// The words for a fault rule. Pure; any thread.
#pragma once

#include "api/rows/faults.h"
#include "api/text.h"

namespace api {

/// "Produce of orders: NOT_ENOUGH_REPLICAS, once".
Text fault_rule_text(const FaultRule& rule, std::string_view api_name);

} // namespace api
