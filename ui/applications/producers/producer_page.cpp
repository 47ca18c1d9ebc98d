#include "ui/applications/producers/producer_page.h"

#include "analysis/progress.h"
#include "analysis/text/application_text.h"
#include "ui/applications/list/application_list.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/polling_focus.h"
#include "ui/core/charts/stat_strip.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/style/colors.h"
#include "ui/core/widgets/cell_delegate.h"
#include "ui/core/widgets/painting.h"

#include <QLocale>
#include <QTimer>

#include <algorithm>
#include <array>
#include <numeric>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class SpreadColumn { partition, records, share, bar };
enum ProducerStat { rateStat, batchStat, compressionStat, acksStat, retriesStat, latencyStat };

class SpreadBar : public CellDelegate {
public:
    using CellDelegate::CellDelegate;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {360, 0}; }

protected:
    void paintContent(QPainter& painter, const QStyleOptionViewItem& option,
                      const QModelIndex& index) const override {
        const QRectF bar(option.rect.left() + padding, option.rect.center().y() - 3,
                         option.rect.width() - 2 * padding, 8);
        drawMeter(painter, bar, index.data(LinesModel::sortRole).toDouble(), style::colors().accent);
    }
};

QString codecNames(const std::vector<api::Compression>& codecs) {
    constexpr std::array names{"none"_L1, "gzip"_L1, "snappy"_L1, "lz4"_L1, "zstd"_L1};
    QStringList used;
    for (const api::Compression codec : codecs) used << names.at(static_cast<std::size_t>(codec));
    return used.join(u", "_s);
}

} // namespace

api::ProducerStats producerStatsOf(const std::vector<api::Record>& records) {
    api::ProducerStats stats;
    std::set<std::pair<std::int32_t, std::int64_t>> batches;
    for (const api::Record& record : records) {
        if (!batches.emplace(record.partition, record.batch_offset).second) continue;

        ++stats.batches;
        stats.records += record.batch_count;
        if (!std::ranges::contains(stats.compression, record.compression))
            stats.compression.push_back(record.compression);
    }
    return stats;
}

ProducerPage::ProducerPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), headline_(new Headline(this)), strip_(new StatStrip(this)),
      spread_(new TableCard(u"producer-spread"_s, tr("Spread over the partitions"),
                            {{SpreadColumn::partition, tr("Partition")},
                             {SpreadColumn::records, tr("Records"), true},
                             {SpreadColumn::share, tr("Share"), true},
                             {SpreadColumn::bar, tr("Of the largest")}},
                            this)) {
    for (const QString& caption : {tr("Rate"), tr("Records per batch"), tr("Compression"), u"acks"_s,
                                   tr("Retries"), tr("Latency, p99")})
        strip_->add(caption);

    spread_->showTitle();
    spread_->empty().offer(u"partition"_s, tr("No records have arrived yet"));
    spread_->table().setItemDelegateForColumn(columnIndex(SpreadColumn::bar), new SpreadBar(this));

    QVBoxLayout* column = beginColumn(this);
    column->addWidget(headline_);
    column->addWidget(strip_);
    column->addWidget(spread_, 1);

    auto* timer = new QTimer(this);
    timer->callOnTimeout(this, &ProducerPage::refresh);
    timer->start(std::chrono::seconds(2));
}

void ProducerPage::open(const QStringList& path) {
    path_ = path;
    topic_ = path.value(0) == "topic"_L1 ? path.value(1).toStdString() : std::string();
    if (isVisible()) readNewestBatches();
    refresh();
}

void ProducerPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    readNewestBatches();
    refresh();
}

void ProducerPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    PollingFocus::of(cluster_.bridge()).set(this, {});
}

void ProducerPage::readNewestBatches() {
    if (const api::RequestId running = std::exchange(scan_, 0))
        cluster_.bridge().submit(api::CancelScan{running});
    batches_ = {};
    readFailure_.clear();
    firstEnds_.clear();
    if (topic_.empty()) return;

    api::SetPollingFocus focus;
    focus.topics = {topic_};
    PollingFocus::of(cluster_.bridge()).set(this, focus);

    const auto onReply = [this, topic = topic_,
                          records = std::vector<api::Record>()](Reply<api::RecordsResponse> reply) mutable {
        if (topic != topic_ || (reply && reply->cancelled)) return;
        if (!reply || reply->finished) scan_ = 0;

        if (reply)
            records.append_range(reply->records);
        else
            readFailure_ = reply.error();
        batches_ = producerStatsOf(records);
        refresh();
    };
    scan_ = cluster_.bridge().ask(api::ScanRecords{.topic = topic_}, this, onReply);
}

void ProducerPage::refresh() {
    if (isVisible()) topic_.empty() ? showClient() : showTopic();
}

void ProducerPage::showClient() {
    const Application candidates{.clients = Health::of(cluster_.bridge()).clients()};
    const api::Client* client = candidates.clientAt(path_);
    if (!client || !client->producer) {
        headline_->set(path_.value(1), style::Tone::muted,
                       tr("It has not produced in the last five minutes."));
        return showStats({});
    }

    const ApplicationStatus status = clientStatus(*client);
    QString sentence = status.label + u'.';
    if (status.isProblem())
        sentence = u"%1: %2 %3"_s.arg(status.label, status.cause, status.remedy);
    else if (!client->findings.empty())
        sentence += u' ' + translated(api::advice_text(client->findings.front()));

    headline_->set(translated(api::client_title(client->name)),
                   status.isProblem() ? style::Tone::warning : style::Tone::normal, sentence);
    showStats(*client->producer);
}

void ProducerPage::showTopic() {
    const api::RowStore& rows = cluster_.bridge().rows();
    api::ProducerStats stats = batches_;
    if (const auto topic = rows.topics.find({topic_});
        topic != rows.topics.end() && isKnown(rows.cluster, api::DataKind::offsets))
        stats.record_rate = topic->second.records_in_rate;

    std::vector<std::int64_t>& growth = stats.partition_records[topic_];
    for (api::PartitionKey key{topic_, 0}; rows.partitions.contains(key); ++key.partition) {
        const api::PartitionRow& row = rows.partitions.at(key);
        const std::int64_t end = row.high_watermark;
        const std::int64_t first =
            row.offsets_unknown ? end : firstEnds_.try_emplace(key.partition, end).first->second;
        growth.push_back(std::max<std::int64_t>(0, end - first));
    }

    headline_->set(qt(topic_), style::Tone::normal,
                   readFailure_.isEmpty()
                       ? tr("All of its producers together, from its newest batches and from the "
                            "records that have arrived since you opened this page.")
                       : tr("Its batches cannot be read: %1").arg(readFailure_));
    showStats(stats);
}

void ProducerPage::showStats(const api::ProducerStats& stats) {
    const auto set = [this](ProducerStat stat, const QString& value, const QString& rest,
                            const QString& help) {
        strip_->set(stat, value.isEmpty() ? QString(format::none) : value, value.isEmpty() ? QString() : rest,
                    style::Tone::normal,
                    value.isEmpty() && !topic_.empty() ? tr("A stored batch does not tell.") : help);
    };
    const auto acksText = [](std::int16_t acks) { return acks < 0 ? u"all"_s : format::id(acks); };

    const double perBatch =
        static_cast<double>(stats.records) / static_cast<double>(std::max<qint64>(1, stats.batches));
    const QString batchText =
        perBatch < 10 ? QLocale().toString(perBatch, 'f', 1) : format::number(qRound64(perBatch));
    const QString batchBytes = format::bytes(stats.bytes.value_or(0) / std::max<qint64>(1, stats.batches));
    const QString median = tr("median %1").arg(format::duration(stats.latency_p50_us.value_or(0)));

    set(rateStat, stats.record_rate.transform(format::recordRate).value_or(QString()), {}, {});
    set(batchStat, stats.batches > 0 ? batchText : QString(), stats.bytes ? batchBytes : QString(),
        tr("It follows from linger.ms, batch.size and the rate of each partition."));
    set(compressionStat, codecNames(stats.compression), {}, u"compression.type"_s);
    set(acksStat, stats.acks.transform(acksText).value_or(QString()), {}, {});
    set(retriesStat, stats.retries.transform(format::number).value_or(QString()), {},
        tr("Batches that a broker refused with a retriable error or had already, in the last 15 to 30 "
           "seconds of "
           "writing"));
    set(latencyStat, stats.latency_p99_us.transform(format::duration).value_or(QString()), median,
        tr("From the broker's reading of a request to its response. The client's own waiting is not "
           "included."));
    showSpread(stats);
}

void ProducerPage::showSpread(const api::ProducerStats& stats) {
    std::vector<Line> lines;
    for (auto [topic, counts] : stats.partition_records) {
        const auto total = static_cast<double>(std::reduce(counts.begin(), counts.end()));
        if (total == 0) continue;

        const auto largest = static_cast<double>(std::ranges::max(counts));
        while (cluster_.bridge().partitions().contains({topic, static_cast<std::int32_t>(counts.size())}))
            counts.push_back(0);

        for (api::PartitionKey key{topic, 0}; const qint64 records : counts) {
            const double share = static_cast<double>(records) / total;
            Line& line = lines.emplace_back(RowKey::of<api::PartitionKey>(key));
            line[SpreadColumn::partition] = {partitionName(key), std::ssize(lines) + qint64{0}};
            line[SpreadColumn::records] = countCell(records);
            line[SpreadColumn::share] = {format::percent(share), share};
            line[SpreadColumn::bar] = {QString(), static_cast<double>(records) / largest};
            ++key.partition;
        }
    }
    spread_->set(std::move(lines));
}

void addProducerPane(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"producer"_s,
                          .title = ProducerPage::tr("Producer"),
                          .help = "groups.md#see-how-a-producer-behaves",
                          .area = PaneArea::child_page,
                          .parent = u"groups"_s,
                          .icon = u"send"_s,
                          .create = makePage<ProducerPage>,
                          .data = {api::DataKind::offsets}});
}

} // namespace ui
