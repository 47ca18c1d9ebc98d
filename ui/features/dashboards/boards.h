// Built-in dashboards, custom dashboards (stored in QSettings under "boards"), and export. UI thread.
#pragma once

#include "metrics/documents.h"

#include <QByteArray>
#include <QString>

namespace ui {

class TimeChart;

/// `kind`: "cluster", or "broker", "topic", "group" with its id or name as `subject`.
metrics::Dashboard standardDashboard(const QString& kind, const QString& subject);
/// MSK's tiered storage metrics, for one topic or, if `topicName` is empty, for all.
metrics::Dashboard tieredStorageDashboard(const std::string& topicName);
std::vector<metrics::Dashboard> customDashboards();
/// Saves a custom dashboard, replacing one with the same name.
void saveDashboard(const metrics::Dashboard& board);
void deleteDashboard(const std::string& name);

/// Renders charts that share a parent widget, in their current layout.
QByteArray dashboardToPng(const std::vector<TimeChart*>& charts);
QByteArray dashboardToSvg(const std::vector<TimeChart*>& charts);
/// Writes one row per sample, with times in UTC and values in the metric's unit.
QByteArray dashboardToCsv(const std::vector<TimeChart*>& charts);

} // namespace ui
