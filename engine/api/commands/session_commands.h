#pragma once
// Commands that every session supports, whatever its cluster. Values only; any thread.

#include "api/commands/command.h"

namespace api {

/// Responds with Done once the session is connected and has delivered its first rows and events, or with
/// Failed and the reason why it cannot connect.
struct Ping {
    static constexpr Effect effect = Effect::reads;
};

using SessionCommands = base::TypeList<Ping>;
template <base::ListedIn<SessionCommands> T>
inline constexpr bool is_command<T> = true;

} // namespace api
