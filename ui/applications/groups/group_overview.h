#pragma once
// The Overview tab of a consumer group: its lag and its pace as charts, and who read which partition. A share
// group, whose members read all partitions together, has the records in flight and redelivered. UI thread.

#include "analysis/assignment_history.h"
#include "api/commands/progress_commands.h"
#include "ui/core/panes/page_parts.h"

namespace ui {

class AssignmentTimeline;
class ChartSet;
class RebalanceInspector;

class GroupOverview : public QWidget {
    Q_OBJECT
public:
    GroupOverview(ClusterContext& cluster, QWidget* parent);

    void setGroup(const std::string& id);
    /// Shows the last `seconds`.
    void setSpan(int seconds);
    void chooseLatestRebalance();
    bool hasRebalances() const { return !history_.rebalances().empty(); }

private:
    void showCharts(bool isShareGroup);
    void loadEvents();
    void addEvents(int count);
    void addEvent(std::size_t index);
    void refresh();
    void showRebalance();
    void replayRebalance();
    std::optional<std::int64_t> refetchedIn(std::size_t rebalance) const;
    QString lagText(const api::PartitionKey& partition) const;
    const api::GroupRow* row() const;

    ClusterContext& cluster_;
    std::string group_;
    int spanSeconds_ = 300;
    std::optional<bool> showsShareGroup_; ///< Unset until the charts of this group are shown.

    api::AssignmentHistory history_;
    std::vector<quint64> eventNumbers_; ///< In History, of each rebalance's last round.
    bool hasAllEvents_ = true;
    api::GroupProgressResponse progress_;

    ChartSet* charts_;
    QHBoxLayout* chartRow_;
    Card* timelineCard_;
    AssignmentTimeline* timeline_;
    RebalanceInspector* inspector_;
};

} // namespace ui
