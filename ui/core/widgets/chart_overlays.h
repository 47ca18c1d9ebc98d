// What a TimeChart shows beside its lines: faults, the top of its axis, and the values at the cursor. UI
// thread.
#pragma once

#include <QPainter>

#include <vector>

namespace ui {

/// A time in which a fault was active, in milliseconds since 1970.
struct ChartFault {
    qint64 fromMs = 0;
    qint64 untilMs = 0;
    QString text; ///< "AZ b was cut off for 50 s"
};

/// A change that the user has made, at a time in milliseconds since 1970.
struct ChartMark {
    qint64 timeMs = 0;
    QString text;
};

/// Returns the highest value that is not an outlier, or 0 if there is none. Outliers are the few values that
/// are so far above all others that they would flatten the chart. NaN is ignored.
double highestWithoutOutliers(std::vector<double> values);

/// The `colour` of a line that stands for the whole cluster.
inline constexpr int totalSeriesColour = 1000;
QPen chartSeriesPen(int colour);

struct CursorReadout {
    struct Row {
        QPen pen;
        QString name, value;
    };

    QString time;
    std::vector<Row> rows;
    QStringList notes;
};

/// Draws a box within `room`, beside the cursor at `x`. It uses several columns if one is too short, and
/// counts the rows that still do not fit.
void drawCursorReadout(QPainter& painter, const QRect& room, int x, const CursorReadout& readout);
/// Draws a sample of the line, the name, and the value at the right.
void drawSeriesRow(QPainter& painter, const QRect& box, const CursorReadout::Row& row);
int seriesRowWidth(const QFontMetrics& metrics, const QString& name, const QString& value);

} // namespace ui
