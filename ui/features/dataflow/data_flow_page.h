#pragma once
// The Data flow page. Its path is empty, or the ID and name of the node to focus on. The graph is built,
// filtered and laid out on a pool thread, one update at a time. UI thread.

#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/pane_registry.h"

#include <stop_token>

class QCheckBox;

namespace ui {

class FlowDetail;
class FlowSources;
class FlowView;

void addDataFlowPanes(PaneRegistry& registry);

class DataFlowPage : public Page {
    Q_OBJECT
public:
    explicit DataFlowPage(ClusterContext& cluster, QWidget* parent = nullptr);
    ~DataFlowPage() override;

    void open(const QStringList& path) override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct Update;

    void buildHeader();
    QWidget* buildCanvas();
    void refresh();
    void refilter();
    void apply(const Update& next);
    void showEmptyState();
    void runEmptyStateAction();
    void showSelected();
    void toggleFocus();
    void traceRecord();
    bool isFiltered() const;

    ClusterContext& cluster_;
    FlowSources* sources_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QCheckBox* problemsOnly_ = nullptr;
    QLabel *limitations_ = nullptr, *summary_ = nullptr;
    QSplitter* splitter_ = nullptr;
    FlowView* view_ = nullptr;
    EmptyState* empty_ = nullptr;
    FlowDetail* detail_ = nullptr;
    QPushButton *open_ = nullptr, *focus_ = nullptr, *trace_ = nullptr, *export_ = nullptr;
    QString focusId_;
    std::set<std::string> liveTopics_; ///< A topic stays here, so that a pause moves no node.
    QTimer timer_;
    std::stop_source stop_;
    bool updating_ = false;
    bool outdated_ = false;      ///< The inputs changed during the running update.
    bool filterChanged_ = false; ///< The view is fitted after the next update.
};

} // namespace ui
