// The Components tab of Preferences: installs and removes managed components, and chooses the AWS emulator.
// UI thread.
#pragma once

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/table_card.h"
#include "ui/features/components/component_monitor.h"

class QLabel;

namespace ui {

class PaneRegistry;

void addComponentPanes(PaneRegistry& registry);

class ComponentsPage : public Page {
    Q_OBJECT
public:
    explicit ComponentsPage(ClusterContext& cluster, QWidget* parent = nullptr);
    void open(const QStringList& path) override;

private:
    QWidget* buildUpstreamCard();
    void showList();
    void showSelected();
    void confirmRemove();
    void loadUpstream();
    void promptUpstream();

    ClusterContext& cluster_;
    ComponentMonitor& monitor_;
    QString upstreamUrl_;
    Banner* banner_;
    TableCard* list_;
    QLabel *summary_, *problem_, *upstream_;
    QPushButton *install_, *remove_, *showLog_, *changeUpstream_;
};

} // namespace ui
