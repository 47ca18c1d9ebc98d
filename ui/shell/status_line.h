#pragma once
// The status bar: cluster health and size, the memory and CPU use of this process and of running components,
// and the time. UI thread.

#include "ui/core/panes/cluster_context.h"

#include <QPointer>
#include <QTimer>
#include <optional>

class QLabel;
class QToolButton;
class QStatusBar;

namespace ui {

class PlanStatusButton;

class StatusLine : public QObject {
    Q_OBJECT
public:
    explicit StatusLine(QStatusBar& bar);
    void setCluster(ClusterContext* cluster);

signals:
    void problemsRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Usage {
        qint64 residentBytes = 0;
        double cpuSeconds = 0;
    };
    static std::optional<Usage> usage();
    void update();
    void updateHealth();
    void updateClockAndUsage();

    QToolButton* health_ = nullptr;
    PlanStatusButton* plan_ = nullptr;
    QLabel* summary_ = nullptr;
    QLabel* clock_ = nullptr;
    QPointer<ClusterContext> cluster_;
    QTimer timer_;
    QString usageText_;
    double lastCpuSeconds_ = 0;
    qint64 lastSampleAtMs_ = 0;
};

} // namespace ui
