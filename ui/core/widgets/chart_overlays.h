// What a TimeChart shows beside its lines: merged events, and the values at the cursor. UI thread.
#pragma once

#include <QPainter>

#include <vector>

namespace ui {

struct ChartEvent {
    enum class Severity { plain, good, warning, bad };

    double time = 0; ///< Seconds since the epoch.
    Severity severity = Severity::plain;
    QString message;
    int more = 0; ///< Further events of this kind in the same second.
};

/// The events from `from` up to `until`, which share one marker.
struct ChartEventGroup {
    double from = 0, until = 0;
    std::vector<ChartEvent> events; ///< The most severe first, and then the oldest. Never empty.

    int count() const;
    /// At most `limit` events, and a line that counts the others.
    QStringList lines(int limit) const;
};

/// Groups start at multiples of `seconds`, so that they keep their events while the chart scrolls.
std::vector<ChartEventGroup> mergeChartEvents(const std::vector<ChartEvent>& events, double seconds);
QColor chartEventColor(const ChartEvent& event);
/// Draws the number of events in the color of the worst.
void drawChartEventGroup(QPainter& painter, const QRectF& box, const ChartEventGroup& group);

struct CursorReadout {
    struct Row {
        QPen pen;
        QString name, value;
    };

    QString time;
    std::vector<Row> rows;
    QStringList events;
};

/// Draws a box within `room`, beside the cursor at `x`. It uses several columns if one is too short, and
/// counts the rows that still do not fit.
void drawCursorReadout(QPainter& painter, const QRect& room, int x, const CursorReadout& readout);
/// Draws a sample of the line, the name, and the value at the right.
void drawSeriesRow(QPainter& painter, const QRect& box, const CursorReadout::Row& row);
int seriesRowWidth(const QFontMetrics& metrics, const QString& name, const QString& value);

} // namespace ui
