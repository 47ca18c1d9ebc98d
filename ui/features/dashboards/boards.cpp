#include "ui/features/dashboards/boards.h"

#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "ui/core/models/record_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/time_chart.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDateTime>
#include <QPainter>
#include <QSettings>
#include <QSvgGenerator>

#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct Boards {
    Q_DECLARE_TR_FUNCTIONS(Boards)
};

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

} // namespace

metrics::Dashboard standardDashboard(const QString& kind, const QString& subject) {
    using enum api::Dimension;
    metrics::Dashboard board;

    api::Selection only;
    if (kind == "broker"_L1) only.broker = metrics::broker_dimension(subject.toInt());
    if (kind == "topic"_L1) only.topic = subject.toStdString();
    if (kind == "group"_L1) only.group = subject.toStdString();

    // An average would hide short spikes.
    constexpr auto peak = api::Statistic::maximum;
    const auto add = [&](const QString& title, const char* metric, api::Dimension by,
                         api::Statistic statistic = {}) {
        const api::Selection what{metric, by, only.broker, only.topic, only.group};
        if (metrics::problem_of(what).empty()) board.charts.push_back({title.toStdString(), what, statistic});
    };

    const api::Dimension traffic = only.broker != 0 ? topic : broker,
                         lag = only.group.empty() ? group : topic;
    add(Boards::tr("Bytes in"), "BytesInPerSec", traffic);
    add(Boards::tr("Bytes out"), "BytesOutPerSec", traffic);
    add(Boards::tr("Records in"), "MessagesInPerSec", only.topic.empty() ? topic : broker);
    add(Boards::tr("Produce time, p99"), "ProduceTotalTimeMsP99", broker, peak);
    add(Boards::tr("Consumer lag"), "SumOffsetLag", lag);
    add(Boards::tr("Under-replicated partitions"), "UnderReplicatedPartitions", broker, peak);
    add(Boards::tr("Offline partitions"), "OfflinePartitionsCount", none, peak);
    add(Boards::tr("Leaders"), "LeaderCount", broker);
    add(Boards::tr("Replication in"), "ReplicationBytesInPerSec", broker);
    add(Boards::tr("CPU idle"), "CpuIdle", broker);
    add(Boards::tr("Disk used"), "KafkaDataLogsDiskUsed", broker);
    add(Boards::tr("Client connections"), "ClientConnectionCount", broker);

    if (kind == "cluster"_L1) return board;
    add(Boards::tr("Requests"), "RequestsPerSec", broker);
    add(Boards::tr("Size on disk"), "LogSizeBytes", traffic);
    add(Boards::tr("Estimated time lag"), "EstimatedMaxTimeLag", lag);

    if (only.group.empty()) return board;
    add(Boards::tr("Lag per partition"), "OffsetLag", partition);
    add(Boards::tr("Max partition lag"), "MaxOffsetLag", lag);
    return board;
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
    add(Boards::tr("Remote reads"), "RemoteFetchRequestsPerSec");
    add(Boards::tr("Copy errors"), "RemoteCopyErrorsPerSec", api::Statistic::maximum);
    add(Boards::tr("Read errors"), "RemoteFetchErrorsPerSec", api::Statistic::maximum);
    add(Boards::tr("Queued reads"), "RemoteLogReaderTaskQueueSize", api::Statistic::maximum);
    add(Boards::tr("Copiers idle"), "RemoteLogManagerTasksAvgIdlePercent");
    add(Boards::tr("Readers idle"), "RemoteLogReaderAvgIdlePercent");
    add(Boards::tr("Disk used"), "KafkaDataLogsDiskUsed");

    return board;
}

std::vector<metrics::Dashboard> customDashboards() {
    std::vector<metrics::Dashboard> all;
    for (const QVariant& text : QSettings().value("boards"_L1).toMap()) {
        if (auto board = metrics::parse_dashboard(text.toString().toStdString()))
            all.push_back(std::move(*board));
    }
    return all;
}

void saveDashboard(const metrics::Dashboard& board) {
    QVariantMap all = QSettings().value("boards"_L1).toMap();
    all[qt(board.name)] = qt(metrics::print_dashboard(board));
    QSettings().setValue("boards"_L1, all);
}

void deleteDashboard(const std::string& name) {
    QVariantMap all = QSettings().value("boards"_L1).toMap();
    all.remove(qt(name));
    QSettings().setValue("boards"_L1, all);
}

QByteArray dashboardToPng(const std::vector<TimeChart*>& charts) {
    QImage image(chartsBoundingRect(charts).size() * 2, QImage::Format_RGB32);
    image.setDevicePixelRatio(2);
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
            QDateTime time = QDateTime::fromSecsSinceEpoch(chart->content().from, Qt::UTC);
            for (const double value : series.values) {
                if (!std::isnan(value)) {
                    text += time.toString(Qt::ISODate).toUtf8() + ',' + csvField(chart->title()) + ',' +
                            csvField(series.name) + ',' + QByteArray::number(value, 'g', 8) + "\r\n";
                }
                time = time.addSecs(chart->content().step);
            }
        }
    }

    return text;
}

} // namespace ui
