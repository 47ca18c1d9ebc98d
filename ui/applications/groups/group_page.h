#pragma once
// The page of one consumer group: assignments, lag and rebalance history, with actions to reset offsets and
// delete the group. UI thread.

#include "api/commands/group_commands.h"
#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"

class QButtonGroup;
class QStackedWidget;

namespace ui {

class GroupPartitionsTab;
class GroupOverview;

class GroupPage : public Page {
    Q_OBJECT
public:
    explicit GroupPage(ClusterContext& cluster, QWidget* parent = nullptr);

    /// The path is the name, and then perhaps "partitions", "configuration", or "rebalances" for the latest
    /// one.
    void open(const QStringList& path) override;

private:
    enum View { overviewView, partitionsView, configurationView };

    QLayout* buildControls();
    void refresh();
    void showFacts();
    void refreshActions(const api::Group* group);
    void showEmptyState();
    void reset();
    void deleteOffsets();
    void showConfigEditor();
    void confirmDelete();
    void remove();
    /// Null if the group is not loaded yet or does not exist.
    const api::Group* group() const;

    ClusterContext& cluster_;
    PollerOf<api::DescribeGroups>* poller_;
    std::vector<api::Group> groups_;
    QString name_;
    QLabel* title_ = nullptr;
    Headline* headline_ = nullptr;
    ElidedLabel* advice_ = nullptr;
    Choice* span_ = nullptr;
    QButtonGroup* viewSwitch_ = nullptr;
    QPushButton* resetButton_ = nullptr;
    QAction* deleteOffsetsItem_ = nullptr;
    QAction* deleteItem_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    GroupPartitionsTab* partitionsTab_ = nullptr;
    GroupOverview* overview_ = nullptr;
    QStackedWidget* configTab_ = nullptr;
    std::map<QString, QWidget*> configEditors_; ///< By group. Kept to preserve unsaved edits.
    EmptyState* emptyState_ = nullptr;
};

} // namespace ui
