#pragma once
// Display text for the resources of clusters and documents, for plans and for differences. Pure functions; UI
// thread.

#include "api/commands/resource_commands.h"
#include "api/documents/resource_diff.h"
#include "ui/core/models/lines_model.h"

#include <QStringList>

namespace ui {

enum class ChangeColumn { action, type, name, setting, before, after };

struct ChangeRowKey {
    std::size_t change = 0; ///< The index in the list of changes.
    qint64 row = 0;
    std::strong_ordering operator<=>(const ChangeRowKey&) const = default;
};

/// Whether changes are the steps of a plan, or the differences between a left and a right side.
enum class ChangeMode { plan, comparison };

/// "Topic", "User", "ACL", "Quota", "Schema" or "Connector".
QString resourceTypeName(api::ResourceType type);
/// Empty if a comparison has no filter for the type.
QString resourceFilterTitle(api::ResourceType type);
/// "4 topics, 2 users, 6 ACLs, 1 quota". A list that is unset is left out.
QString resourceCountsText(const api::ClusterResources& resources);
/// Replaces the characters that the name of a local cluster may not contain.
QString localClusterName(QString name);

int countChanges(const std::vector<api::ResourceChange>& changes, api::ResourceChange::Action action);
/// "2 to create, 1 to update" or "1 only on the left, 3 different". Empty if there are no changes.
QString changeCountsText(const std::vector<api::ResourceChange>& changes, ChangeMode mode);
/// One line with all the fields and the note: "Update: Topic orders (partitions 6 → 12)".
QString changeText(const api::ResourceChange& change, ChangeMode mode);
/// Rows with a ChangeRowKey and the cells of ChangeColumn. An update has one row per field.
std::vector<Line> changeLines(const std::vector<api::ResourceChange>& changes, ChangeMode mode);

/// One side of a comparison.
struct ComparedSide {
    QString name;
    bool isDocument = false;
    api::ClusterResources resources;
    QStringList warnings;
    std::optional<api::ComparedBrokers> brokers{}; ///< Unset for a document that declares no AZs.
};
/// One line for each AZ with another number of brokers, and for each broker setting that differs.
QStringList brokerDifferences(const ComparedSide& left, const ComparedSide& right);
/// One line for each broker that is in another AZ.
QStringList brokerAzDifferences(const std::vector<api::FieldChange>& brokers);
/// Says which lists were not compared, and why.
QStringList comparisonNotes(const ComparedSide& left, const ComparedSide& right);
/// The resources of `left` whose type `right` also lists.
api::ClusterResources comparedResources(const ComparedSide& left, const ComparedSide& right);

} // namespace ui
