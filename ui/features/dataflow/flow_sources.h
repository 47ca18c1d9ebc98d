#pragma once
// Polls the session and the AWS account for the inputs of the data flow graph, while the page is visible. It
// never opens the account. UI thread.

#include "ui/core/panes/poller.h"

#include "api/commands/schema_commands.h"
#include "features/kafka_connect/api/connector_commands.h"
#include "features/sql/api/sql_commands.h"
#include "ui/features/dataflow/commit_rates.h"
#include "ui/features/dataflow/flow_builder.h"

namespace ui {

class FlowSources : public QObject {
    Q_OBJECT
public:
    /// It is owned by `page`.
    FlowSources(ClusterContext& cluster, QWidget& page);

    void setWindow(int seconds);
    void pollConnectors() { connectorPoller_->poll(); }

    /// Returns a copy, which may be passed to another thread.
    FlowInputs inputs();
    /// Sentences that say what the graph lacks, and why.
    QStringList limitations() const;
    /// Returns null if the node is not a connector.
    const api::ConnectorStatus* connector(const QString& nodeId) const;

signals:
    void changed();

private:
    /// Keeps `latest` at the last response. The query is skipped, and `latest` cleared, while it returns
    /// nullopt.
    template <class Response>
    Poller* addPoller(QWidget& page, Response& latest, Poller::QueryFactory query);
    void pollReplicators();
    void describeReplicator(const QString& arn, const QString& name);
    std::map<std::string, FlowGroup> groups();
    std::vector<FlowStage> stages(const std::map<std::string, FlowGroup>& groupsById) const;

    struct Replicator {
        QJsonObject description;
        std::optional<qint64> lag;
    };
    ClusterContext& cluster_;
    int windowSeconds_ = 60;
    api::TrafficResponse traffic_;
    api::GroupsResponse groups_;
    api::ConnectorsResponse connectors_;
    api::SubjectsResponse subjects_;
    api::SqlCatalogResponse sqlCatalog_;
    std::map<QString, Replicator> replicators_; ///< By ARN.
    CommitRates commitRates_;
    Poller *trafficPoller_, *groupPoller_, *connectorPoller_, *subjectPoller_, *sqlPoller_;
};

} // namespace ui
