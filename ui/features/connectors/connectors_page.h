#pragma once
// The Connectors page. Its paths are {"connectors", name, worker group}, {"plugins"} and {"workers"}. An
// external cluster has only the first. UI thread.

#include "ui/core/panes/page.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/panes/service_settings.h"

#include <QCheckBox>

namespace ui {

class ConnectorsTab;

void addConnectorPanes(PaneRegistry& registry);
ServiceSettings kafkaConnectSettings();

class ConnectorsPage : public Page {
    Q_OBJECT
public:
    ConnectorsPage(ClusterContext& cluster, QWidget* parent);
    void open(const QStringList& path) override;

private:
    /// Asks to install the worker first if it is missing.
    void enable();
    void saveLocation();
    void refresh();

    ClusterContext& cluster_;
    bool navigating_ = false;
    FeatureSwitch* switch_;
    QPushButton* create_;
    Banner* banner_;
    QTabWidget* tabs_;
    ConnectorsTab* connectors_;
};

} // namespace ui
