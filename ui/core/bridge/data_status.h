#pragma once
// Describes what is known about an external cluster, and how old it is. Everything is known about a local
// cluster. Times are milliseconds since 1970. Pure; any thread.

#include "api/rows/row_store.h"

#include <QStringList>
#include <chrono>
#include <vector>

namespace ui {

/// Whether the rows hold values of this kind. Otherwise their zeros mean "unknown".
bool isKnown(const api::ClusterRow& cluster, api::DataKind kind);
bool isBytesInKnown(const api::ClusterRow& cluster);
bool isBytesOutKnown(const api::ClusterRow& cluster);
/// Returns `text` if the kind is known, and otherwise a dash.
QString textIfKnown(const api::ClusterRow& cluster, api::DataKind kind, const QString& text);

/// Returns the text of a sum, marked as a lower bound if some of its terms are unknown.
QString sumText(const QString& text, bool isPartial);

/// Returns why the cluster does not support or permit reading this kind, or an empty string if it does.
QString dataUnavailableReason(const api::ClusterRow& cluster, api::DataKind kind);

struct DataAge {
    qint64 observedMs = 0; ///< When the oldest value was read. 0 if none was.
    bool isStale = false;  ///< A poll has failed or is overdue.
    QStringList missing;   ///< The names of the kinds that the cluster does not support or permit.
    QStringList details;   ///< One line per kind, for a tooltip.
};
DataAge dataAge(const api::ExternalRow& external, const std::vector<api::DataKind>& kinds, qint64 nowMs);

/// Whether this is an external cluster whose brokers have stopped responding, so that its health is unknown.
bool isMetadataStale(const api::ClusterRow& cluster, qint64 nowMs);

/// Without traffic, an external cluster has new values only after a sweep (decision 0163). Otherwise 0.
std::chrono::milliseconds timeBetweenNewValues(const api::RowStore& rows);

/// "SASL_SSL (SCRAM-SHA-512)"
QString protocolText(const api::ExternalRow& external);

} // namespace ui
