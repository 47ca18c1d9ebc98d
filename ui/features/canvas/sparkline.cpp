#include "ui/features/canvas/sparkline.h"

#include <QPainter>
#include <algorithm>

namespace ui {

void Sparkline::add(double value) {
    values_.push_back(value);
    if (values_.size() > capacity) values_.pop_front();
}

bool Sparkline::isAllZero() const {
    return std::ranges::all_of(values_, [](double value) { return value <= 0; });
}

void Sparkline::paint(QPainter& painter, const QRectF& rect, const QColor& color) const {
    if (values_.size() < 2) return;

    const double largest = *std::ranges::max_element(values_);
    // The axis starts at zero, so small fluctuations look small and a stop stands out.
    const double ceiling = largest <= 0 ? 1 : largest * 1.1;
    const qreal step = rect.width() / static_cast<qreal>(capacity - 1);
    const qreal left = rect.right() - step * static_cast<qreal>(values_.size() - 1);

    QPolygonF points;
    for (const double value : values_) {
        points << QPointF(left + step * static_cast<qreal>(points.size()),
                          rect.bottom() - rect.height() * value / ceiling);
    }

    // Qt draws hairlines directly, but turns a wider line into a polygon, which is many times slower.
    painter.setPen(QPen(color, 0));
    const qreal pixel = 1 / painter.device()->devicePixelRatioF();
    for (qreal shift = 0; shift < 1; shift += pixel / 2) painter.drawPolyline(points.translated(0, -shift));
}

} // namespace ui
