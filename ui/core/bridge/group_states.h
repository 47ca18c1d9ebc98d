#pragma once
// Whether each consumer group keeps up, as the session has measured it. Every page asks here. UI thread.

#include "analysis/commit_rates.h"
#include "api/commands/progress_commands.h"
#include "ui/core/bridge/session_bridge.h"

namespace ui {

class GroupStates : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static GroupStates& of(SessionBridge& bridge);

    /// Includes stalls. The state is unknown for a group that has not been measured.
    api::GroupProgress find(const std::string& group) const;
    /// The rates of each topic, over a time that the caller chooses.
    api::CommitRates& commitRates() { return commitRates_; }

    /// Asks the session now instead of within two seconds.
    void poll();

signals:
    void changed();

private:
    explicit GroupStates(SessionBridge& bridge);

    SessionBridge& bridge_;
    std::vector<api::GroupProgress> groups_; ///< Sorted by ID.
    api::CommitRates commitRates_;
    bool isPolling_ = false; ///< A response is outstanding.
};

} // namespace ui
