#include "ui/core/widgets/chart_overlays.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <map>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ChartOverlays {
    Q_DECLARE_TR_FUNCTIONS(ui::ChartOverlays)
};

constexpr int seriesSampleWidth = 18, seriesValueGap = 6;

const style::StateColors& chartEventColors(const ChartEvent& event) {
    const style::Colors& c = style::colors();
    const style::StateColors* bySeverity[] = {&c.neutral, &c.ok, &c.warning, &c.bad};
    return *bySeverity[static_cast<int>(event.severity)];
}

} // namespace

int ChartEventGroup::count() const {
    int total = 0;
    for (const ChartEvent& event : events) total += 1 + event.more;
    return total;
}

QStringList ChartEventGroup::lines(int limit) const {
    QStringList all;
    for (const ChartEvent& event : events) {
        if (all.size() == limit) break;
        all << format::clockTime(qRound64(event.time * 1000)).chopped(4) + u"  "_s + event.message;
    }

    const int others = count() - static_cast<int>(all.size());
    if (others > 0) all << ChartOverlays::tr("and %n more event(s)", nullptr, others);
    return all;
}

std::vector<ChartEventGroup> mergeChartEvents(const std::vector<ChartEvent>& events, double seconds) {
    std::map<double, std::vector<ChartEvent>> byStart;
    for (const ChartEvent& event : events)
        byStart[std::floor(event.time / seconds) * seconds].push_back(event);

    std::vector<ChartEventGroup> groups;
    for (auto& [start, members] : byStart) {
        std::ranges::sort(members, [](const ChartEvent& a, const ChartEvent& b) {
            return a.severity != b.severity ? a.severity > b.severity : a.time < b.time;
        });
        groups.push_back({start, start + seconds, std::move(members)});
    }
    return groups;
}

QColor chartEventColor(const ChartEvent& event) {
    return chartEventColors(event).shape;
}

void drawChartEventGroup(QPainter& painter, const QRectF& box, const ChartEventGroup& group) {
    const style::StateColors& colors = chartEventColors(group.events.front());
    const bool isFailure = group.events.front().severity == ChartEvent::Severity::bad;

    painter.setPen(isFailure ? QPen(colors.shape) : QPen(Qt::NoPen));
    painter.setBrush(colors.tint);
    painter.drawRoundedRect(box, 4, 4);
    painter.setBrush(Qt::NoBrush);

    painter.setPen(colors.text);
    painter.drawText(box, Qt::AlignCenter, group.count() > 99 ? u"99+"_s : QString::number(group.count()));
}

int seriesRowWidth(const QFontMetrics& metrics, const QString& name, const QString& value) {
    return seriesSampleWidth + metrics.horizontalAdvance(name) + seriesValueGap +
           metrics.horizontalAdvance(value) + 2;
}

void drawSeriesRow(QPainter& painter, const QRect& box, const CursorReadout::Row& row) {
    QPen sample = row.pen;
    sample.setWidth(2);
    painter.setPen(sample);
    const int middle = box.center().y() + 1;
    painter.drawLine(box.left(), middle, box.left() + seriesSampleWidth - 4, middle);

    const QFontMetrics metrics = painter.fontMetrics();
    const QRect words = box.adjusted(seriesSampleWidth, 0, 0, 0);
    const int nameWidth = words.width() - metrics.horizontalAdvance(row.value) - seriesValueGap;
    painter.setPen(style::colors().textMuted);
    painter.drawText(words, Qt::AlignVCenter, metrics.elidedText(row.name, Qt::ElideMiddle, nameWidth));

    painter.setPen(style::colors().text);
    painter.drawText(words, Qt::AlignVCenter | Qt::AlignRight, row.value);
}

void drawCursorReadout(QPainter& painter, const QRect& room, int x, const CursorReadout& readout) {
    constexpr int padding = 8, gap = 12;
    const QFontMetrics metrics = painter.fontMetrics();
    const int line = metrics.height();
    const int widest = room.width() - 2 * padding;

    int rowWidth = metrics.horizontalAdvance(readout.time);
    for (const CursorReadout::Row& row : readout.rows)
        rowWidth = std::max(rowWidth, seriesRowWidth(metrics, row.name, row.value) + gap);
    rowWidth = std::clamp(rowWidth, 1, std::max(1, widest));

    const auto count = static_cast<int>(readout.rows.size());
    QStringList footer = readout.events;
    const int maxRows =
        std::max(1, (room.height() - 2 * padding) / line - 2 - static_cast<int>(footer.size()));
    const int maxColumns = std::max(1, (widest + gap) / (rowWidth + gap));
    const int columns = std::clamp((count + maxRows - 1) / maxRows, 1, maxColumns);
    const int shown = std::min(count, columns * maxRows);
    const int rows = (shown + columns - 1) / columns;
    if (shown < count) footer.prepend(ChartOverlays::tr("%1 more: maximise the chart").arg(count - shown));

    int width = columns * (rowWidth + gap) - gap;
    for (const QString& text : std::as_const(footer))
        width = std::max(width, std::min(metrics.horizontalAdvance(text) + 2, widest * 3 / 5));

    QRect box(0, room.top(), width + 2 * padding,
              (1 + rows + static_cast<int>(footer.size())) * line + 2 * padding);
    const int beside = x > room.center().x() ? x - gap - box.width() : x + gap;
    box.moveLeft(std::max(room.left(), std::min(beside, room.right() - box.width())));

    const style::Colors& c = style::colors();
    painter.setPen(c.line);
    painter.setBrush(c.raised);
    painter.drawRoundedRect(QRectF(box).translated(0.5, 0.5), 6, 6);

    const QRect first(box.left() + padding, box.top() + padding, width, line);
    painter.setPen(c.text);
    painter.drawText(first, Qt::AlignVCenter, readout.time);

    for (int i = 0; i < shown; ++i) {
        QRect place = first.translated(i / rows * (rowWidth + gap), (1 + i % rows) * line);
        place.setWidth(rowWidth);
        drawSeriesRow(painter, place, readout.rows[static_cast<std::size_t>(i)]);
    }

    painter.setPen(c.textMuted);
    for (int i = 0; i < footer.size(); ++i) {
        painter.drawText(first.translated(0, (1 + rows + i) * line), Qt::AlignVCenter,
                         metrics.elidedText(footer[i], Qt::ElideRight, width));
    }
}

} // namespace ui
