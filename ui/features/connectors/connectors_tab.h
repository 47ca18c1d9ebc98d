#pragma once
// The table of connectors above the selected one's detail. Without connectors, it shows the state of Kafka
// Connect and the next step. UI thread.

#include "features/kafka_connect/api/connect_row.h"
#include "features/kafka_connect/api/connector_status.h"
#include "ui/core/panes/poller.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/table_card.h"
#include "ui/features/connectors/connector_detail.h"

#include <QLineEdit>
#include <QSplitter>
#include <functional>

namespace ui {

class ConnectorsTab : public QWidget {
    Q_OBJECT
public:
    /// `filter` filters the table.
    ConnectorsTab(ClusterContext& cluster, QLineEdit& filter, QWidget* parent);
    /// The connector may appear only in a later poll.
    void select(const api::ConnectorRef& connector);
    const api::ConnectorRef& selected() const { return selected_; }

signals:
    void selectionChanged();
    /// The user wants the default workers installed and running.
    void enableRequested();

private:
    void onClusterChanged();
    void showConnectors();
    void showSelected();
    void showState();
    void showEmptyState();
    void offer(const QString& title, const QString& message, const QString& action = {},
               std::function<void()> run = {});

    ClusterContext& cluster_;
    api::ConnectRow row_;
    std::vector<api::ConnectorStatus> connectors_;
    api::ConnectorRef selected_;
    QString shownKey_; ///< The row in `detail_`.
    QString shownProblem_;
    std::function<void()> emptyAction_;
    Poller* poller_;
    Banner* problem_;
    EmptyState* empty_;
    QSplitter* splitter_;
    TableCard* table_;
    ConnectorDetail* detail_;
};

} // namespace ui
