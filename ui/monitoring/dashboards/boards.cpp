#include "ui/monitoring/dashboards/boards.h"

#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "ui/core/models/record_text.h"
#include "ui/core/settings/settings.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/time_chart.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDateTime>
#include <QLockFile>
#include <QPainter>
#include <QSvgGenerator>

#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct Boards {
    Q_DECLARE_TR_FUNCTIONS(Boards)
};

/// All dashboards are one value of QSettings, which does not merge the changes of two processes.
void changeDashboards(const std::function<void(QVariantMap&)>& change) {
    QLockFile lock(settingsFileName() + ".boards"_L1);
    lock.tryLock(std::chrono::seconds(2));

    QVariantMap all = settings::customDashboards.get();
    change(all);
    settings::customDashboards.set(all);
}

QRect chartsBoundingRect(const std::vector<TimeChart*>& charts) {
    QRect area;
    for (const TimeChart* chart : charts) area |= chart->geometry();
    return area.adjusted(-10, -10, 10, 10);
}

void drawDashboard(QPaintDevice& device, const std::vector<TimeChart*>& charts) {
    QPainter painter(&device);
    painter.fillRect(QRect({0, 0}, chartsBoundingRect(charts).size()), style::colors().window);
    for (TimeChart* chart : charts) {
        painter.save();
        painter.translate(chart->pos() - chartsBoundingRect(charts).topLeft());
        chart->draw(painter);
        painter.restore();
    }
}

/// Collects the charts of a built-in dashboard, and skips those that do not apply to its subject.
struct BuiltInCharts {
    BuiltInCharts(const QString& kind, const QString& subject) {
        if (kind == "broker"_L1) only.broker = metrics::broker_dimension(subject.toInt());
        if (kind == "topic"_L1) only.topic = subject.toStdString();
        if (kind.endsWith("group"_L1)) only.group = subject.toStdString();
    }

    void add(const QString& title, const char* metric, api::Dimension by, api::Statistic statistic = {}) {
        const api::Selection what{metric, by, only.broker, only.topic, only.group};
        if (metrics::problem_of(what).empty()) board.charts.push_back({title.toStdString(), what, statistic});
    }

    api::Selection only;
    metrics::Dashboard board;
};

/// An average would hide short spikes.
constexpr auto peakOfStep = api::Statistic::maximum;

metrics::Dashboard clusterDashboard(bool isPolled) {
    using enum api::Dimension;
    BuiltInCharts charts(u"cluster"_s, {});

    if (isPolled) {
        charts.add(Boards::tr("Bytes in, estimated"), "BytesInPerSec", broker);
        charts.add(Boards::tr("Records in"), "MessagesInPerSec", broker);
        charts.add(Boards::tr("Brokers online"), "ActiveBrokerCount", none, api::Statistic::minimum);
    } else {
        charts.add(Boards::tr("Bytes in"), "BytesInPerSec", broker);
        charts.add(Boards::tr("Bytes out"), "BytesOutPerSec", broker);
        charts.add(Boards::tr("Produce latency, p99"), "ProduceTotalTimeMsP99", none, peakOfStep);
    }

    charts.add(Boards::tr("Consumer lag"), "GroupLag", group, peakOfStep);
    charts.add(Boards::tr("Under-replicated partitions"), "UnderReplicatedPartitions", none, peakOfStep);
    charts.add(Boards::tr("Fullest disk"), "KafkaDataLogsDiskUsed", none, peakOfStep);
    return charts.board;
}

metrics::Dashboard groupDashboard(const QString& kind, const QString& id) {
    using enum api::Dimension;
    BuiltInCharts charts(kind, id);

    if (kind == "share-group"_L1) {
        charts.add(Boards::tr("Records in flight"), "ShareRecordsInFlight", none, peakOfStep);
        charts.add(Boards::tr("Records redelivered"), "ShareRedeliveriesPerSec", none);
        return charts.board;
    }

    charts.add(Boards::tr("Consumer lag"), "GroupLag", none, peakOfStep);
    charts.add(Boards::tr("Time to catch up"), "GroupCatchUpTime", none);
    charts.add(Boards::tr("Records read"), "GroupReadPerSec", none);
    charts.add(Boards::tr("Records written"), "GroupWrittenPerSec", none);
    charts.add(Boards::tr("Lag per partition"), "OffsetLag", partition, peakOfStep);
    return charts.board;
}

} // namespace

metrics::Dashboard standardDashboard(const QString& kind, const QString& subject) {
    using enum api::Dimension;
    if (kind == "cluster"_L1) return clusterDashboard(false);
    if (kind.endsWith("group"_L1)) return groupDashboard(kind, subject);

    BuiltInCharts charts(kind, subject);
    const api::Selection& only = charts.only;

    const api::Dimension traffic = only.broker != 0 ? topic : broker;
    charts.add(Boards::tr("Bytes in"), "BytesInPerSec", traffic);
    charts.add(Boards::tr("Bytes out"), "BytesOutPerSec", traffic);
    charts.add(Boards::tr("Records in"), "MessagesInPerSec", only.topic.empty() ? topic : broker);
    charts.add(Boards::tr("Produce latency, p99"), "ProduceTotalTimeMsP99", broker, peakOfStep);
    charts.add(Boards::tr("Consumer lag"), "GroupLag", group, peakOfStep);
    charts.add(Boards::tr("Time to catch up"), "GroupCatchUpTime", group);
    charts.add(Boards::tr("Under-replicated partitions"), "UnderReplicatedPartitions", broker, peakOfStep);
    charts.add(Boards::tr("Offline partitions"), "OfflinePartitionsCount", none, peakOfStep);
    charts.add(Boards::tr("Leaders"), "LeaderCount", broker);
    charts.add(Boards::tr("CPU idle"), "CpuIdle", broker);
    charts.add(Boards::tr("Disk used"), "KafkaDataLogsDiskUsed", broker);
    charts.add(Boards::tr("Client connections"), "ClientConnectionCount", broker);

    if (kind != "details"_L1) charts.add(Boards::tr("Size on disk"), "LogSizeBytes", traffic);
    return charts.board;
}

metrics::Dashboard polledDashboard(const QString& kind, const QString& subject) {
    using enum api::Dimension;
    if (kind == "cluster"_L1) return clusterDashboard(true);
    if (kind.endsWith("group"_L1)) return groupDashboard(kind, subject);

    BuiltInCharts charts(kind, subject);
    const bool isCluster = kind == "details"_L1;

    charts.add(Boards::tr("Records in"), "MessagesInPerSec", broker);
    if (isCluster) charts.add(Boards::tr("Records in by topic"), "MessagesInPerSec", topic);
    charts.add(Boards::tr("Bytes in, estimated"), "BytesInPerSec", broker);
    charts.add(Boards::tr("Consumer lag"), "GroupLag", group, peakOfStep);
    charts.add(Boards::tr("Time to catch up"), "GroupCatchUpTime", group);
    charts.add(Boards::tr("Under-replicated partitions"), "UnderReplicatedPartitions", broker, peakOfStep);
    charts.add(Boards::tr("Partitions under min ISR"), "UnderMinIsrPartitionCount", broker, peakOfStep);
    charts.add(Boards::tr("Offline partitions"), "OfflinePartitionsCount", none, peakOfStep);
    charts.add(Boards::tr("Brokers online"), "ActiveBrokerCount", none, api::Statistic::minimum);
    charts.add(Boards::tr("Leaders"), "LeaderCount", broker);
    charts.add(Boards::tr("Disk used"), "KafkaDataLogsDiskUsed", broker);
    charts.add(Boards::tr("Size on disk"), "LogSizeBytes", broker);
    if (isCluster) charts.add(Boards::tr("Size on disk by topic"), "LogSizeBytes", topic);
    return charts.board;
}

metrics::Dashboard tieredStorageDashboard(const std::string& topicName) {
    metrics::Dashboard board;
    const auto add = [&](const QString& title, const char* metric, api::Statistic statistic = {}) {
        const api::Selection what{metric, api::Dimension::broker, 0, topicName};
        if (metrics::problem_of(what).empty()) board.charts.push_back({title.toStdString(), what, statistic});
    };

    add(Boards::tr("Remote size"), "RemoteLogSizeBytes");
    add(Boards::tr("Size on disk"), "LogSizeBytes");
    add(Boards::tr("Copy lag"), "RemoteCopyLagBytes", api::Statistic::maximum);
    add(Boards::tr("Bytes copied"), "RemoteCopyBytesPerSec");
    add(Boards::tr("Remote bytes read"), "RemoteFetchBytesPerSec");
    add(Boards::tr("Copy errors"), "RemoteCopyErrorsPerSec", api::Statistic::maximum);
    add(Boards::tr("Read errors"), "RemoteFetchErrorsPerSec", api::Statistic::maximum);
    add(Boards::tr("Queued reads"), "RemoteLogReaderTaskQueueSize", api::Statistic::maximum);
    add(Boards::tr("Disk used"), "KafkaDataLogsDiskUsed");

    return board;
}

std::vector<metrics::Dashboard> customDashboards() {
    std::vector<metrics::Dashboard> all;
    for (const QVariant& text : settings::customDashboards.get()) {
        if (auto board = metrics::parse_dashboard(text.toString().toStdString()))
            all.push_back(std::move(*board));
    }
    return all;
}

QString unreadableDashboardError() {
    const QVariantMap all = settings::customDashboards.get();
    for (const auto& [name, text] : all.asKeyValueRange()) {
        if (const auto board = metrics::parse_dashboard(text.toString().toStdString()); !board) {
            return Boards::tr("The dashboard “%1” cannot be read, and stays in %2: %3")
                .arg(name, settingsFileName(), qt(board.error().detail));
        }
    }
    return {};
}

void saveDashboard(const metrics::Dashboard& board) {
    changeDashboards([&](QVariantMap& all) {
        const QString name = qt(board.name);
        const QString replaced = all.value(name).toString();
        if (!replaced.isEmpty() && !metrics::parse_dashboard(replaced.toStdString()))
            all[name + ".damaged"_L1] = replaced;
        all[name] = qt(metrics::print_dashboard(board));
    });
}

void deleteDashboard(const std::string& name) {
    changeDashboards([&](QVariantMap& all) { all.remove(qt(name)); });
}

void resetChartSizes(metrics::Dashboard& board) {
    metrics::ChartSize size;
    if (board.charts.size() <= 4) size.width = metrics::ChartSize::columns / 2;
    for (metrics::Chart& chart : board.charts) chart.size = size;
}

void saveBuiltInLayout(const QString& key, const std::vector<metrics::Chart>& charts) {
    settings::dashboardLayout.of(key).set(qt(metrics::print_dashboard({key.toStdString(), charts})));
}

void restoreBuiltInLayout(const QString& key, metrics::Dashboard& board) {
    resetChartSizes(board);
    const auto saved = metrics::parse_dashboard(settings::dashboardLayout.of(key).get().toStdString());
    if (!saved) return;

    // Titles depend on the language, and filters on the chosen broker, topic or group.
    auto next = board.charts.begin();
    for (const metrics::Chart& placed : saved->charts) {
        const auto found = std::find_if(next, board.charts.end(), [&](const metrics::Chart& it) {
            return it.what.metric == placed.what.metric && it.what.by == placed.what.by;
        });
        if (found == board.charts.end()) continue;

        found->size = placed.size;
        std::rotate(next, found, found + 1);
        ++next;
    }
}

QByteArray dashboardToPng(const std::vector<TimeChart*>& charts) {
    // QPainter draws nothing beyond 32,767 pixels, which a column of tall charts would exceed.
    constexpr double maxHeight = 32'000;
    const QSize size = chartsBoundingRect(charts).size();
    const double scale = std::min(2.0, maxHeight / size.height());

    QImage image(size * scale, QImage::Format_RGB32);
    image.setDevicePixelRatio(scale);
    drawDashboard(image, charts);
    QBuffer file;
    image.save(&file, "PNG");
    return file.data();
}

QByteArray dashboardToSvg(const std::vector<TimeChart*>& charts) {
    QBuffer file;
    QSvgGenerator svg;
    svg.setOutputDevice(&file);
    if (!charts.empty()) svg.setResolution(charts[0]->logicalDpiY());
    svg.setSize(chartsBoundingRect(charts).size());
    svg.setViewBox(QRect({0, 0}, svg.size()));
    drawDashboard(svg, charts);
    return file.data();
}

QByteArray dashboardToCsv(const std::vector<TimeChart*>& charts) {
    QByteArray text = "time,chart,curve,value\r\n";
    for (const TimeChart* chart : charts) {
        for (const TimeChart::TimeSeries& series : chart->content().timeseries) {
            const TimeChart::Content& content = chart->content();
            for (qint64 second = content.from; const double& value : series.values) {
                if (&value == &series.values.back()) second = content.currentTime.value_or(second);
                if (!std::isnan(value)) {
                    const QDateTime time = QDateTime::fromSecsSinceEpoch(second, Qt::UTC);
                    text += time.toString(Qt::ISODate).toUtf8() + ',' + csvField(chart->title()) + ',' +
                            csvField(series.name) + ',' + QByteArray::number(value, 'g', 8) + "\r\n";
                }
                second += content.step;
            }
        }
    }

    return text;
}

} // namespace ui
