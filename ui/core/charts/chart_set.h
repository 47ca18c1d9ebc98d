// A set of metric charts with a shared time range, crosshair and shaded faults. It polls while its page is
// visible, and updates one chart at a time to keep frames short. UI thread.
#pragma once

#include "metrics/documents.h"
#include "ui/core/charts/chart_content.h"
#include "ui/core/panes/cluster_context.h"

#include <deque>

namespace ui {

class ChartSet : public QObject {
    Q_OBJECT
public:
    struct Range {
        int span = 300;                        ///< In seconds.
        qint64 until = 0;                      ///< 0 means now (live).
        std::optional<api::MetricLevel> asAws; ///< Mimics CloudWatch at this monitoring level.
    };

    /// The chart set is owned by `page`.
    ChartSet(ClusterContext& cluster, QWidget& page, std::chrono::milliseconds pace);

    /// The caller adds the chart to a layout. REQUIRES: the metric exists.
    TimeChart* add(const metrics::Chart& chart, QWidget* parent);
    void clear();
    std::vector<TimeChart*> charts() const;
    void setRange(const Range& range);
    const Range& range() const { return range_; }
    void setBrokerView(BrokerView view);
    BrokerView brokerView() const { return brokerView_; }

    /// Leaves the lines that have the same colour in all charts to a ChartLegend.
    void shareLegend() { sharesLegend_ = true; }
    /// Those in the time range, as of the last poll.
    const std::vector<ChartFault>& faults() const { return faults_; }

signals:
    void spanChosen(qint64 from, qint64 until);
    /// The charts or their contents have changed.
    void updated();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        metrics::Chart chart;
        TimeChart* widget;
    };
    void poll();
    void showNext();
    QString awsUnavailableReason(const api::Selection& what) const;
    TimeChart::Content contentOf(const api::ReadSeries& request, Reply<api::SeriesResponse> reply,
                                 const api::SeriesResponse* current) const;
    void read(const api::ReadSeries& request, std::function<void(Reply<api::SeriesResponse>)> then);
    void pollChart(const Entry& entry);
    void readLines(TimeChart* widget, const api::ReadSeries& request,
                   std::optional<api::SeriesResponse> current);
    int step() const;

    ClusterContext& cluster_;
    QWidget& page_;
    std::chrono::milliseconds pollInterval_;
    Range range_;
    BrokerView brokerView_ = BrokerView::azs;
    std::vector<Entry> entries_;
    std::vector<ChartFault> faults_;
    std::deque<std::pair<TimeChart*, TimeChart::Content>> pendingUpdates_;
    int pollSequence_ = 0, pendingResponses_ = 0;
    bool sharesLegend_ = false;
    QTimer pollTimer_, nextUpdateTimer_;
};

} // namespace ui
