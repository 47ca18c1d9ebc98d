#pragma once
// The words for the health of clients and consumer groups. Pure; any thread.

#include "analysis/stalled_groups.h"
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

} // namespace api
