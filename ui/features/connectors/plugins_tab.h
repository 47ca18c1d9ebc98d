#pragma once
// The plugin catalogue of a local cluster. Plugins are installed for the user, so all clusters share them. UI
// thread.

#include "features/kafka_connect/api/worker_commands.h"
#include "ui/core/panes/page_parts.h"

namespace ui {

class PluginsTab : public QWidget {
    Q_OBJECT
public:
    /// `banner` shows errors.
    PluginsTab(ClusterContext& cluster, Banner& banner, QWidget* parent);

private:
    void buildDetail();
    /// A package without a name if none is selected.
    api::PluginPackage selected() const;
    void showPackages();
    void showSelected();
    void install(const api::PluginPackage& package);
    void confirmRemove();

    ClusterContext& cluster_;
    Banner& banner_;
    std::vector<api::PluginPackage> packages_;
    Poller* poller_;
    QLineEdit* filter_;
    TableCard* table_;
    DetailPane* detail_;
    QLabel *summary_, *facts_;
    QPushButton *install_, *remove_, *create_;
};

} // namespace ui
