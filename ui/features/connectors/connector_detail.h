#pragma once
// One connector with its actions, and tabs for the cause of a failure, tasks, configuration, offsets, log and
// dead letter queue. The Connectors and Data flow pages embed it. UI thread.

#include "features/kafka_connect/api/connector_commands.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/widgets/card.h"

#include <QPushButton>
#include <QTabWidget>

namespace ui {

class Banner;
class CauseTab;
class DeadLetterTab;
class OffsetsTab;
class SchemaCodeEdit;
class TableCard;
class WorkerLogView;

class ConnectorDetail : public Card {
    Q_OBJECT
public:
    ConnectorDetail(ClusterContext& cluster, QWidget* parent);
    /// The owner polls ListConnectors, and calls this after each poll.
    void setConnector(const api::ConnectorStatus& connector);

signals:
    /// The user changed the connector, so the owner should poll now.
    void changed();

private:
    class Badge;
    using Action = api::ControlConnector::Action;
    void buildHeader();
    void buildTabs();
    void showTasks();
    void updateButtons();
    void showMenu();
    void control(const api::ConnectorStatus& connector, Action action);

    ClusterContext& cluster_;
    api::ConnectorStatus connector_;
    QLabel *name_, *summary_, *notices_;
    Badge* badge_;
    QPushButton *edit_, *pause_, *restart_, *more_;
    Banner* banner_;
    QTabWidget* tabs_;
    CauseTab* cause_;
    TableCard* tasks_;
    SchemaCodeEdit* config_;
    OffsetsTab* offsets_;
    WorkerLogView* log_;
    DeadLetterTab* deadLetters_;
};

} // namespace ui
