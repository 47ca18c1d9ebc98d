#include "ui/core/widgets/painting.h"

#include "ui/core/style/theme.h"

#include <QPainterPath>
#include <algorithm>

namespace ui {
namespace {

constexpr qreal badge_dot = 6;
constexpr qreal badge_side = 9;

QFont badgeFont() {
    QFont font = style::font(style::Text::caption);
    font.setWeight(QFont::Medium);
    return font;
}

/// Some states are in lower case, because they also appear inside sentences.
QString badgeText(const QString& word) {
    return word.left(1).toUpper() + word.mid(1);
}

} // namespace

void drawCard(QPainter& painter, const QRectF& rect, const QColor& bar, const QColor& border) {
    const style::Colors& c = style::colors();
    const QRectF line = rect.adjusted(0.5, 0.5, -0.5, -0.5);
    QPainterPath shape;
    shape.addRoundedRect(line, 8, 8);

    painter.setPen(Qt::NoPen);
    painter.setBrush(c.surface);
    painter.drawPath(shape);

    if (bar.isValid()) {
        painter.save();
        painter.setClipPath(shape);
        painter.fillRect(QRectF(rect.left(), rect.top(), 4, rect.height()), bar);
        painter.restore();
    }

    painter.setPen(QPen(border.isValid() ? border : c.line, 1));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(shape);
}

qreal badgeWidth(const QString& word) {
    const qreal words =
        word.isEmpty() ? 0 : QFontMetricsF(badgeFont()).horizontalAdvance(badgeText(word)) + 5;
    return words + badge_dot + 2 * badge_side;
}

qreal drawBadge(QPainter& painter, qreal right, qreal middle, const QString& word,
                const style::StateColors& colors) {
    const QFont font = badgeFont();
    const QFontMetricsF metrics(font);
    const qreal width = badgeWidth(word);
    const qreal height = metrics.height() + 5;
    const QRectF pill(right - width, middle - height / 2, width, height);

    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.tint);
    painter.drawRoundedRect(pill, height / 2, height / 2);

    painter.setBrush(colors.shape);
    painter.drawEllipse(QPointF(pill.left() + badge_side + badge_dot / 2, middle), badge_dot / 2,
                        badge_dot / 2);

    painter.setFont(font);
    painter.setPen(colors.text);
    painter.drawText(pill.adjusted(badge_side + badge_dot + 5, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
                     badgeText(word));
    return width;
}

void drawMeter(QPainter& painter, const QRectF& rect, double fraction, const QColor& color) {
    const qreal radius = rect.height() / 2;
    painter.setPen(Qt::NoPen);
    painter.setBrush(style::colors().track);
    painter.drawRoundedRect(rect, radius, radius);

    if (fraction <= 0) return;
    QRectF full = rect;
    full.setWidth(std::clamp(rect.width() * fraction, rect.height(), rect.width()));
    painter.setBrush(color);
    painter.drawRoundedRect(full, radius, radius);
}

} // namespace ui
