#pragma once
// The table of connectors above the selected one's detail. Without connectors, it shows the state of Kafka
// Connect and the next step. UI thread.

#include "features/kafka_connect/api/connect_row.h"
#include "features/kafka_connect/api/connector_status.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/connectors/connector_detail.h"

#include <functional>

namespace ui {

class ConnectorsTab : public QWidget {
    Q_OBJECT
public:
    ConnectorsTab(ClusterContext& cluster, FeatureSwitch& featureSwitch, QWidget* parent);
    /// The connector may appear only in a later poll.
    void select(const api::ConnectorRef& connector);
    const api::ConnectorRef& selected() const { return selected_; }

signals:
    void selectionChanged();

private:
    void onClusterChanged();
    void showConnectors();
    void showSelected();
    void showState();
    void showEmptyState();

    ClusterContext& cluster_;
    FeatureSwitch& switch_;
    api::ConnectRow row_;
    std::vector<api::ConnectorStatus> connectors_;
    api::ConnectorRef selected_;
    RowKey shownKey_; ///< The row in `detail_`.
    Poller* poller_;
    Banner* problem_;
    EmptyState* empty_;
    QWidget* content_;
    QLineEdit* filter_;
    TableCard* table_;
    ConnectorDetail* detail_;
};

} // namespace ui
