#include "ui/features/canvas/canvas_painting.h"

#include "ui/core/style/format.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QTextDocument>

namespace ui {

double canvasScale() {
    return std::max(1.0, QFontInfo(style::font(style::Text::body)).pixelSize() / 13.0);
}

QString fittingText(const QFont& font, const Wordings& wordings, qreal width) {
    for (const QString& text : wordings)
        if (style::tabularWidth(font, text) <= width) return text;
    return {};
}

qreal drawFitting(QPainter& painter, const QRectF& rect, Qt::Alignment alignment, const Wordings& wordings,
                  const QColor& color) {
    const QString text = fittingText(painter.font(), wordings, rect.width());
    painter.setPen(color);
    style::drawTabular(painter, rect, alignment, text);
    return style::tabularWidth(painter.font(), text);
}

void drawCanvasReplica(QPainter& painter, const QRectF& rect, const CanvasReplica& replica,
                       const style::AzColors& az) {
    using Move = CanvasReplica::Move;
    const style::Colors& c = style::colors();
    const bool isLeader = replica.state == api::ReplicaState::leader;
    const bool isOffline = replica.state == api::ReplicaState::offline;
    const bool isGrey = isOffline || replica.move == Move::leaving || replica.move == Move::removing;

    QPen outline(isGrey ? c.line : az.line, 1);
    if (replica.move == Move::arriving || replica.move == Move::copying) outline.setDashPattern({3, 2});
    const QRectF box = rect.adjusted(0.5, 0.5, -0.5, -0.5);
    painter.setPen(outline);
    painter.setBrush(isLeader ? outline.color() : c.surface);
    painter.drawRoundedRect(box, 4, 4);

    QColor shade = az.line;
    shade.setAlphaF(0.35F);
    const QRectF inside = box.adjusted(1, 1, -1, -1);
    if (isOffline) {
        painter.setPen(QPen(c.bad.shape, 1));
        painter.drawLine(inside.bottomLeft(), inside.topRight());
    } else if (replica.copied) {
        painter.fillRect(inside.adjusted(0, inside.height() * (1 - *replica.copied), 0, 0), shade);
    } else if (replica.state == api::ReplicaState::catching_up) {
        shade.setAlphaF(0.7F);
        painter.fillRect(inside, QBrush(shade, Qt::BDiagPattern));
    }

    if (replica.willLead) {
        const QPointF corner = box.topLeft();
        painter.setPen(Qt::NoPen);
        painter.setBrush(az.line);
        painter.drawPolygon(QPolygonF({corner, corner + QPointF(8, 0), corner + QPointF(0, 8)}));
    }

    const QColor onFill = c.dark ? c.window : c.surface;
    painter.setPen(isGrey ? c.textMuted : isLeader ? onFill : az.text);
    painter.setFont(style::font(style::Text::caption));
    style::drawTabular(painter, rect, Qt::AlignHCenter, format::id(replica.partition));
}

QString plainToolTip(const QString& text) {
    return Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text) : text;
}

} // namespace ui
