#pragma once
// Display text for cluster problems and what-if predictions: titles, details and links to remedies. UI
// thread.

#include "analysis/problems.h"
#include "analysis/what_if.h"
#include "ui/core/models/application_text.h"

#include <QString>
#include <QStringList>
#include <map>
#include <vector>

namespace ui {

/// The action behind a problem's link.
enum class Remedy {
    undo_fault, ///< Submits LiftFault for Problem::fault.
    partitions, ///< Opens the Partitions page with a filter.
    what_if,    ///< Opens the what-if dialog for Problem::node.
    timeline,
    dismiss, ///< Submits DismissLosses.
    restart, ///< Restarts the nodes that still use an old configuration.
    keys,    ///< Opens the Encryption at rest tab.
    access,  ///< Opens the Access tab.
    certificates,
    transactions,
    cancel_moves, ///< Rolls back the reassignments that are stuck because of Problem::stuck.
    plan_throttle,
    resume_plan,
    cancel_plan,
    dismiss_plan,
    service,      ///< Opens the page of Problem::service.
    grow_storage, ///< Opens the dialog that grows the storage of Problem::node.
    storage,      ///< Opens the Storage tab of the only affected topic, or else the Storage page.
    client,       ///< Selects Problem::client on the Clients page.
    denied,       ///< Opens the Denied tab.
    group,        ///< Opens the group that lags, or the list if there are several.
    create_topic, ///< Opens the dialog that creates the topic that Problem::client misses.
};
struct ProblemLink {
    QString text;
    Remedy remedy;
    std::optional<api::FaultKey> fault; ///< Set for Remedy::undo_fault.
};
struct ProblemText {
    QString title;
    QString detail;
    std::vector<ProblemLink> links;
};

/// How the window presents a feature's service outside the feature's own pages. Each member is optional.
struct ServiceText {
    QString shortName;   ///< For the status bar.
    QString unavailable; ///< The title of ProblemKind::service_unavailable.
    QString (*failingJobs)(int count) = [](int count) { return QString::number(count); };
    QString linkText;
    QString page; ///< The link's destination.
    QStringList path;
    QString topicAction; ///< Offered for each topic. It opens `page` at {"topic", NAME}.
    /// For a topic of the service that may be deleted, returns what is lost. Empty for any other topic.
    QString (*topicWarning)(std::string_view topic) = [](std::string_view) { return QString(); };
    QString urlTitle, urlName; ///< If set, the Client configuration dialog shows the service's URL.
    /// For the component named like the service: where its logs are, and what removing it deletes.
    QString componentLogs, componentRemoval;
};
/// A feature assigns to it when it adds its panes.
ServiceText& serviceText(const std::string& id);
std::map<std::string, ServiceText>& serviceTexts();
/// The first ServiceText::topicWarning that is not empty.
QString serviceTopicWarning(std::string_view topic);

/// `nowMs` is the reference for relative times ("12 s ago"). `rows` supplies the active faults.
ProblemText textOf(const api::Problem& problem, const api::RowStore& rows, qint64 nowMs);
/// The nodes that still need a restart: "Broker 2, Broker 3".
QString outdatedText(const api::ClusterRow& cluster);
/// "broker 2 frozen 12 s ago, broker 3 catching up"; empty without causes.
QString causesText(const std::vector<api::NodeDiagnosis>& causes, qint64 nowMs);

/// "AZ b fails", "broker 2 fails".
QString lossText(const api::Loss& loss);
/// Explains whether the failure can be undone. With `power`, unflushed data is lost, possibly permanently.
QString undoText(const api::WhatIf& whatIf, bool power);
/// The predicted effects, one per line: partitions first, then the quorum.
QStringList predictionLines(const api::WhatIf& whatIf);
/// "goes offline", "refuses writes", ...
QString displayName(api::Outcome outcome);
/// The reason for one partition's outcome: "broker 3 leads; 2 in sync, 2 needed".
QString outcomeDetail(const api::PartitionOutcome& outcome);
/// Whether a partition would go offline, stall or refuse writes, or the metadata quorum would be lost.
bool causesOutage(const api::WhatIf& whatIf);

} // namespace ui
