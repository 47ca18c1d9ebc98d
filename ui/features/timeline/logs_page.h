// The Logs page: the stored logs of a cluster's nodes, with filters, follow mode and links to the timeline.
// It also shows the output of installed components, for which its path is {"component", NAME}. UI thread.
#pragma once

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/poller.h"
#include "ui/core/widgets/table_card.h"

class QCheckBox;
class QLineEdit;

namespace ui {

class ComponentLogView;

class LogsPage : public Page {
    Q_OBJECT
public:
    explicit LogsPage(ClusterContext& cluster, QWidget* parent = nullptr);
    void open(const QStringList& path) override;
    bool find() override;

private:
    void listSources();
    /// The chosen component's name, or an empty string if the cluster's log is shown.
    QString component() const;
    void showSource();
    std::optional<api::Command> nextRequest() const;
    void onResponse(const api::LogsResponse& response);
    /// Loads the monitoring settings and passes them to `then`.
    void withSettings(void (LogsPage::*then)(api::MonitoringSettings));
    void showLevels(api::MonitoringSettings settings);
    void promptLogFolder(api::MonitoringSettings settings);

    ClusterContext& cluster_;
    Poller* poller_;
    std::vector<Line> lines_;
    std::int64_t lastSequence_ = -1;
    Choice *node_, *category_, *level_;
    QLineEdit* searchEdit_;
    QCheckBox* follow_;
    QPushButton* levels_;
    Banner* banner_;
    TableCard* list_;
    ComponentLogView* componentLog_;
    bool failed_ = false; ///< Whether the banner shows an error from the last search.
};

} // namespace ui
