#pragma once
// The matches over time, as bars that a field can split. A click on a bar, or a drag over several, chooses
// their time. UI thread.

#include "profile/profile.h"

#include <QWidget>

namespace ui {

class MatchHistogram : public QWidget {
    Q_OBJECT
public:
    explicit MatchHistogram(QWidget* parent);

    void setHistogram(profile::Histogram histogram, bool utc);
    /// The area of a bar, from the axis to the top of the chart.
    QRectF barArea(std::size_t bar) const;

    QSize sizeHint() const override;

signals:
    /// Both ends are included.
    void timesChosen(qint64 fromMs, qint64 untilMs);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    struct Layer {
        QString title;
        QColor color;
        std::vector<std::int64_t> counts;
    };

    /// The series, and then the other matches.
    std::vector<Layer> layers() const;
    QRectF plotArea() const;
    QRectF barArea(std::size_t bar, const QRectF& plot) const;
    std::size_t barAt(qreal x) const;
    qint64 stepMs() const;
    void paintLegend(QPainter& painter, const std::vector<Layer>& shown) const;
    void paintTimes(QPainter& painter) const;

    profile::Histogram histogram_;
    /// The value that each color stands for. A value keeps its color while the counts change.
    std::array<std::optional<profile::Value>, profile::Histogram::max_series> colorOwners_;
    std::int64_t axisTop_ = 1;
    bool utc_ = false;
    std::optional<qreal> pointerX_;
    std::optional<profile::TimeSpan> pressedBar_; ///< By time, because the bars can change during a drag.
};

} // namespace ui
