#pragma once
// The totals at the top of the Overview page. They follow a replay. UI thread.

#include "analysis/disk_forecast.h"
#include "ui/core/bridge/session_bridge.h"
#include "ui/features/dashboards/stat_strip.h"

namespace ui {

class ClusterTotals : public StatStrip {
    Q_OBJECT
public:
    ClusterTotals(SessionBridge& bridge, QWidget* parent);

    void refresh();

signals:
    /// "full in about 4 d"; empty unless the cluster is running.
    void forecastChanged(const QString& text);

private:
    SessionBridge& bridge_;
    api::DiskForecaster forecaster_;
};

} // namespace ui
