// A time series chart with a title, its current value, shaded faults and a crosshair. The chart library is
// private to the .cpp. The series are rendered to a cached pixmap once per change, and the crosshair is drawn
// over it. Times are seconds since the epoch. UI thread.
#pragma once

#include "ui/core/widgets/chart_overlays.h"

#include <QPixmap>
#include <QWidget>

#include <functional>
#include <memory>
#include <optional>

namespace ui {

class TimeChart : public QWidget {
    Q_OBJECT
public:
    struct TimeSeries {
        QString name;
        int colour = 0;             ///< Selects a color and dash pattern, consistently across charts.
        std::vector<double> values; ///< One value per step. NaN is a gap.
    };
    struct Content {
        qint64 from = 0;
        int step = 1;
        std::vector<TimeSeries> timeseries; ///< All have the same length, a few hundred points.
        std::vector<ChartFault> faults;
        int more = 0; ///< The number of omitted series.
        QString emptyReason;
        QString caption;   ///< Says what the series include or omit.
        QStringList notes; ///< Say how the values were aggregated. They appear at the crosshair.
        bool hasLegend = true;
        QString stepNote; ///< Says how the samples of a step were combined.
        /// Set if the last point is not a step, but the current value at this time.
        std::optional<qint64> currentTime;
        std::vector<ChartMark> marks{}; ///< Oldest first.
    };
    struct Scale {
        std::function<QString(double)> text;
        double least = 1;       ///< The minimum upper bound of the axis.
        bool binary = false;    ///< Round the axis in powers of 1024.
        double unitSeconds = 0; ///< Set for a duration, whose axis is rounded to minutes, hours or days.
    };

    TimeChart(const QString& title, Scale scale, QWidget* parent = nullptr);
    ~TimeChart() override;

    void setContent(Content content);
    const Content& content() const { return content_; }
    const QString& title() const { return title_; }
    /// The large figure below the title. Without one, the plot gets its space.
    void setValue(const QString& value);
    const QString& value() const { return value_; }
    /// Draws a dashed line. The axis always includes it.
    void setThreshold(double value);
    void setCrosshair(std::optional<qint64> time);
    std::optional<qint64> crosshair() const { return crosshair_; }
    /// The name of the only series drawn; empty if all are drawn.
    const QString& isolated() const { return isolatedSeries_; }
    /// A name that the chart does not have shows all series.
    void isolate(const QString& series);
    /// The legend entry's rectangle, where a click isolates the series. Empty if the entry does not fit.
    QRect legendOf(std::size_t series) const;
    /// The area of the lines, and that of the title.
    QRectF plot() const;
    QRect titleBar() const;
    /// Keeps this many pixels free at the right of the title.
    void reserveInTitleBar(int pixels) { reservedWidth_ = pixels; }
    /// The value at the top of the plot.
    double axisTop() const { return axisTop_; }
    /// The highest value, if it is an outlier above the axis.
    std::optional<double> peak() const;
    /// Every drawn series at the crosshair, the highest first.
    CursorReadout readout() const;
    /// Draws the whole chart without the pixmap cache, for export.
    void draw(QPainter& painter);
    QSize minimumSizeHint() const override;

signals:
    /// The user moved the crosshair with the mouse or keys; nullopt if it was cleared.
    void crosshairMoved(std::optional<qint64> time);
    void spanChosen(qint64 from, qint64 until);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Library;
    void redraw();
    void moveCrosshair(std::optional<qint64> time);
    void drawBackground(QPainter& painter);
    void drawTimeAxis(QPainter& painter) const;
    void drawSeries(QPainter& painter);
    void drawValueAxis(QPainter& painter) const;
    void drawFaults(QPainter& painter) const;
    void drawMarks(QPainter& painter) const;
    void drawOutliers(QPainter& painter) const;
    void drawHeading(QPainter& painter) const;
    void drawLegend(QPainter& painter) const;
    void drawCrosshair(QPainter& painter) const;
    void drawOverlay(QPainter& painter) const;
    QString toolTipAt(const QPoint& at) const;
    /// The value at the crosshair, or the latest value if there is none.
    QString valueOf(const TimeSeries& series) const;
    bool isDrawn(const TimeSeries& series) const {
        return isolatedSeries_.isEmpty() || series.name == isolatedSeries_;
    }
    double valueAtCrosshair(const TimeSeries& series) const;
    QRect valueRow() const;
    int legendColumns() const;
    int legendRows() const;
    /// The number of series that the legend has room for.
    std::size_t legendSize() const;
    QRect legendCell(std::size_t index) const;
    qint64 until() const;
    double xOf(double time) const;
    double yOf(double value) const;
    qint64 timeAt(double x) const;

    QString title_, value_, isolatedSeries_;
    Scale scale_;
    Content content_;
    int legendEntryWidth_ = 1; ///< The width of a legend entry.
    std::optional<qint64> crosshair_, dragStartTime_;
    std::optional<double> threshold_;
    int reservedWidth_ = 0;
    double axisTop_ = 1;
    bool leadsCrosshair_ = false;    ///< The user moves the shared crosshair in this chart.
    std::optional<double> pointerX_; ///< Set while the pointer holds the crosshair.
    std::vector<double> highest_;    ///< For each step, of the drawn series. -infinity in a gap.
    QPixmap background_;
    std::unique_ptr<Library> library_;
};

} // namespace ui
