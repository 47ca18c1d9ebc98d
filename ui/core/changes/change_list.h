#pragma once
// The recorded changes of one cluster, including those of earlier runs and of the command line. UI thread.
// Source: decision 0195.

#include "api/commands/change_commands.h"
#include "ui/core/bridge/session_bridge.h"
#include "ui/core/widgets/chart_overlays.h"

namespace ui {

class ChangeList : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static ChangeList& of(SessionBridge& bridge);

    /// Oldest first.
    const std::vector<api::Change>& changes() const { return changes_; }
    /// Why changes are missing. It may be empty.
    const QString& problem() const { return problem_; }
    /// The changes that may have had an effect between two times.
    std::vector<ChartMark> marksBetween(qint64 fromMs, qint64 untilMs) const;

signals:
    void changed();

private:
    explicit ChangeList(SessionBridge& bridge);
    void reloadIfOutdated();

    SessionBridge& bridge_;
    std::vector<api::Change> changes_;
    QString problem_;
    std::pair<qint64, qint64> requested_; ///< The start of the cluster's process, and its revision.
    bool isLoading_ = false;
};

} // namespace ui
