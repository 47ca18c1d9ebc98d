// Built-in dashboards, custom dashboards (stored in the settings), and export. UI thread.
#pragma once

#include "metrics/documents.h"

#include <QByteArray>
#include <QString>

namespace ui {

class TimeChart;

/// `kind`: "cluster", "details" (more about the cluster), or "broker", "topic", "group", "share-group" with
/// its id or name as `subject`.
metrics::Dashboard standardDashboard(const QString& kind, const QString& subject);
/// The same for an external cluster without a Prometheus port, from what Kafka's protocol reports.
metrics::Dashboard polledDashboard(const QString& kind, const QString& subject);
/// MSK's tiered storage metrics, for one topic or, if `topicName` is empty, for all.
metrics::Dashboard tieredStorageDashboard(const std::string& topicName);
std::vector<metrics::Dashboard> customDashboards();
/// Describes the first stored dashboard that customDashboards() leaves out. Empty if there is none.
QString unreadableDashboardError();
/// Saves a custom dashboard, replacing a readable one with the same name.
void saveDashboard(const metrics::Dashboard& board);
void deleteDashboard(const std::string& name);

/// Gives the charts the size that suits their number.
void resetChartSizes(metrics::Dashboard& board);
/// Saves the order and the sizes of a built-in dashboard's charts under `key`. No charts reset the layout.
void saveBuiltInLayout(const QString& key, const std::vector<metrics::Chart>& charts);
/// A chart that the saved layout does not have comes last.
void restoreBuiltInLayout(const QString& key, metrics::Dashboard& board);

/// Renders charts that share a parent widget, in their current layout.
QByteArray dashboardToPng(const std::vector<TimeChart*>& charts);
QByteArray dashboardToSvg(const std::vector<TimeChart*>& charts);
/// Writes one row per sample, with times in UTC and values in the metric's unit.
QByteArray dashboardToCsv(const std::vector<TimeChart*>& charts);

} // namespace ui
