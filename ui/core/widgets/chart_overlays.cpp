#include "ui/core/widgets/chart_overlays.h"

#include "ui/core/style/colors.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ui {

namespace {

struct ChartOverlays {
    Q_DECLARE_TR_FUNCTIONS(ui::ChartOverlays)
};

constexpr int seriesSampleWidth = 18, seriesValueGap = 6;

} // namespace

double highestWithoutOutliers(std::vector<double> values) {
    constexpr std::size_t valuesPerOutlier = 6;
    constexpr std::size_t maxOutliers = 5;
    constexpr double leastJump = 4;

    std::erase_if(values, [](double value) { return !std::isfinite(value); });
    if (values.empty()) return 0;
    std::ranges::sort(values, std::greater());

    // A line at zero has no detail to lose.
    const double usual = values[std::min(maxOutliers, values.size() / valuesPerOutlier)];
    if (usual <= 0) return values.front();

    return *std::ranges::find_if(values, [usual](double value) { return value <= leastJump * usual; });
}

QPen chartSeriesPen(int colour) {
    constexpr Qt::PenStyle dashes[] = {Qt::SolidLine, Qt::DashLine, Qt::DotLine};
    constexpr double width = 1.8;
    if (colour == totalSeriesColour) return {style::colors().textMuted, width};

    return {style::seriesColor(colour), width, dashes[colour / style::seriesColorCount % 3], Qt::FlatCap,
            Qt::BevelJoin};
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
    QStringList footer = readout.notes;
    const int maxRows =
        std::max(1, (room.height() - 2 * padding) / line - 2 - static_cast<int>(footer.size()));
    const int maxColumns = std::max(1, (widest + gap) / (rowWidth + gap));
    const int columns = std::clamp((count + maxRows - 1) / maxRows, 1, maxColumns);
    const int shown = std::min(count, columns * maxRows);
    const int rows = (shown + columns - 1) / columns;
    if (shown < count) footer.prepend(ChartOverlays::tr("%1 more: maximise the chart").arg(count - shown));

    int width = columns * (rowWidth + gap) - gap;
    for (const QString& text : std::as_const(footer))
        width = std::max(width, std::min(metrics.horizontalAdvance(text) + 2, widest * 4 / 5));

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
