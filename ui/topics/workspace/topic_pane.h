#pragma once
// The content of one workspace tab: a topic's views, with their own state and their own Produce draft. It is
// an empty widget until it is first shown, and each view is also created on first use. UI thread.

#include "ui/core/panes/page.h"
#include "ui/topics/workspace/workspace_state.h"

namespace ui {

class Banner;
class ClusterContext;
class ConfigEditor;
class ProducePanel;
class RecordsTab;
class RecordTools;
class TopicViews;

class TopicPane : public Page {
    Q_OBJECT
public:
    TopicPane(ClusterContext& cluster, TopicTabState state, QWidget* parent = nullptr);

    /// {view}, {"records", partition, offset}, {"records", filter}, {"partitions", partition} or
    /// {"configuration", key}.
    void open(const QStringList& path) override;
    bool find() override;
    void takeFocus() override;
    void setVisible(bool visible) override;

    const QString& topic() const { return state_.topic; }
    TopicTabState state() const;
    TailState tailState() const;
    bool hasFilterOrTail() const;
    /// Whether the user has changed neither the view nor the query since open() last did.
    bool isAsOpened() const;
    /// Whether the topic is missing, or is not the one for which the draft was written.
    bool hasTopicProblem() const { return topicStatus_ != TopicStatus::present; }

    bool isKept() const { return state_.isKept; }
    void setKept(bool kept);
    /// Whether the user has only looked at the tab, so that it may be closed to make room.
    bool isDisposable() const;
    /// Describes what closing would interrupt or discard. Empty if there is nothing.
    QString closingWarning() const;

    /// Only the active pane handles the shortcuts that work regardless of the focus.
    void setActive(bool active);
    /// Pauses a live tail while the window is closed, without changing state().
    void setSuspended(bool suspended);

    /// The summary and the menu of views, which the pane's TabGroup borrows while the pane is current.
    QWidget& header();
    RecordsTab& records();
    ConfigEditor& config();
    ProducePanel& showProducePanel();

signals:
    void changed();

private:
    enum class TopicStatus { present, missing, recreated };

    TopicViews& views();
    /// Creates a view of another section on first use.
    Page* contributedView(int view);
    void createCurrentView();
    template <class Content, class... Arguments>
    Content* addView(int view, Arguments&&... arguments);

    const Draft& draft() const;
    RecordsViewState recordsState() const;
    void checkTopic();
    void showTopicStatus();
    void acceptRecreatedTopic();

    ClusterContext& cluster_;
    TopicTabState state_; ///< Its `records` and `draft` apply only until `records_` exists.
    TopicStatus topicStatus_ = TopicStatus::present;
    QString openedView_;
    RecordsViewState openedRecords_;
    bool isActive_ = true;
    bool isTailSuspended_ = false;

    Banner* banner_ = nullptr;
    TopicViews* views_ = nullptr;
    RecordsTab* records_ = nullptr;
    RecordTools* tools_ = nullptr;
    std::map<int, Page*> contributedViews_;
    ConfigEditor* config_ = nullptr;
};

} // namespace ui
