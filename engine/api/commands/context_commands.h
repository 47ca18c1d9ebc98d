#pragma once
// Commands that only the session of an external cluster supports. Values only; any thread.

#include "api/commands/command.h"

#include <vector>

namespace api {

/// Changes the safety settings of this session. The saved context is not changed.
struct SetSafety {
    static constexpr Effect effect = Effect::reads;
    bool read_only = true;
    bool production = false;
};
/// Polls everything again as soon as possible. A session that could not connect tries again.
struct RefreshCluster {
    static constexpr Effect effect = Effect::reads;
};
/// Names what the user is looking at. On a large cluster, it is polled more often than the rest.
struct SetPollingFocus {
    static constexpr Effect effect = Effect::reads;
    std::vector<std::string> topics, groups;
    bool last_records = false; ///< TopicRow::last_record_ms is read only while this is set.
};

/// They are not part of AllCommands, because an external session never runs in another process.
using ContextCommands = base::TypeList<SetSafety, RefreshCluster, SetPollingFocus>;
template <base::ListedIn<ContextCommands> T>
inline constexpr bool is_command<T> = true;

} // namespace api
