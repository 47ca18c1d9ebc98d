#pragma once
// The words for the health of clients and consumer groups. Pure; any thread.

#include "analysis/stalled_groups.h"
#include "api/commands/progress_commands.h"
#include "api/commands/wire_commands.h"
#include "api/text.h"

namespace api {

/// "shop", or "rdkafka (PID 4711)" for a client without an ID of its own.
Text client_title(const ClientName& name);

/// Why a client is unhealthy: a word or two ("Denied"), a clause, and the next step.
struct ClientHealthText {
    Text label{}, cause{}, remedy{};
};
ClientHealthText client_health_text(const ClientHealth& health);

/// The title is a word or two that can follow "is".
Description group_state_text(StalledGroup::State state);

/// The title is the state, such as "Catching up". The detail has the lag, the age of the next record if it is
/// given, and the time to catch up.
Description group_progress_text(const GroupProgress& progress, std::optional<std::int64_t> age_ms = {});
/// Rounded to the precision that it has: "6 min", "2 h 10 min".
Text catch_up_text(double seconds);

Text advice_text(const GroupAdvice& advice);
Text advice_text(const ClientFinding& finding);

} // namespace api
