#pragma once
// Display text for cluster problems and what-if predictions: titles, details and links to remedies. UI
// thread.

#include "analysis/problems.h"
#include "analysis/text/problem_text.h"
#include "analysis/what_if.h"
#include "ui/core/models/application_text.h"

#include <QString>
#include <QStringList>
#include <map>
#include <vector>

namespace ui {

using api::Remedy;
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
    QString shortName; ///< For the cluster switcher's tooltip.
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
