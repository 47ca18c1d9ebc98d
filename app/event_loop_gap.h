#pragma once
// Measures UI stalls: the gaps between event loop iterations, logged every few seconds. It wakes the loop, so
// it runs only with RIPARIUM_DEBUG. UI thread.

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "metrics/histogram.h"

namespace app {

class EventLoopGap : public QObject {
    Q_OBJECT
public:
    explicit EventLoopGap(QObject* parent);

private:
    void beat();
    void report();

    QTimer heartbeatTimer_;
    QTimer reportTimer_;
    QElapsedTimer sinceHeartbeat_;
    metrics::Histogram gapsMs_; ///< Gaps since the last report.
};

} // namespace app
