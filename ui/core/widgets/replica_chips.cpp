#include "ui/core/widgets/replica_chips.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/tabular.h"
#include "ui/core/style/theme.h"

#include <QPainterPath>
#include <algorithm>

namespace ui {
namespace {

constexpr qreal replica_chip_height = 20;
constexpr qreal replica_chip_padding = 8;

QString replicaChipLabel(const ReplicaChip& chip, ChipSize size) {
    return size == ChipSize::full ? chip.text() : chip.shortText();
}

style::AzColors colorsOf(const ReplicaChip& chip) {
    const style::Colors& c = style::colors();
    return chip.az >= 0 ? style::azColors(chip.az) : style::AzColors{c.textMuted, c.raised, c.text};
}

} // namespace

QFont chipFont() {
    QFont font = style::font(style::Text::caption);
    font.setWeight(QFont::Medium);
    return font;
}

qreal chipWidth(const ReplicaChip& chip, ChipSize size) {
    const qreal text =
        style::tabularWidth(chipFont(), replicaChipLabel(chip, size)) + 2 * replica_chip_padding;
    return std::max(size == ChipSize::full ? 58.0 : 26.0, text);
}

void drawChip(QPainter& painter, const QRectF& rect, const ReplicaChip& chip, ChipSize size) {
    const style::Colors& c = style::colors();
    const style::AzColors az = colorsOf(chip);

    const QRectF line = rect.adjusted(0.75, 0.75, -0.75, -0.75);
    QPainterPath path;
    path.addRoundedRect(line, 5, 5);

    QColor ink = az.text;
    painter.setBrush(c.surface);
    switch (chip.kind()) {
    case ReplicaChip::Kind::leader:
        painter.setPen(QPen(az.line, 1.5));
        painter.setBrush(az.line);
        ink = c.dark ? c.window : c.surface;
        break;
    case ReplicaChip::Kind::in_sync:
        painter.setPen(QPen(az.line, 1.5));
        break;
    case ReplicaChip::Kind::catching_up:
        painter.setPen(QPen(az.line, 1.2, Qt::DashLine));
        break;
    case ReplicaChip::Kind::offline:
        painter.setPen(QPen(c.textMuted, 1.2, Qt::DashLine));
        ink = c.textMuted;
        break;
    }
    painter.drawPath(path);

    painter.setPen(ink);
    style::drawTabular(painter, rect, Qt::AlignHCenter, replicaChipLabel(chip, size));
}

void drawChips(QPainter& painter, const QRectF& rect, const QList<ReplicaChip>& chips) {
    const QFont font = chipFont();
    painter.setFont(font);
    painter.setRenderHint(QPainter::Antialiasing);

    qreal full = -chip_gap;
    for (const ReplicaChip& chip : chips) full += chipWidth(chip, ChipSize::full) + chip_gap;
    const ChipSize size = full <= rect.width() ? ChipSize::full : ChipSize::compact;

    qreal x = rect.left();
    for (const ReplicaChip& chip : chips) {
        const qreal width = chipWidth(chip, size);
        if (x + width > rect.right() + 1) break;

        drawChip(painter, {x, rect.center().y() - replica_chip_height / 2 + 0.5, width, replica_chip_height},
                 chip, size);
        x += width + chip_gap;
    }
}

void drawReplicaCell(QPainter& painter, const QRectF& rect, ReplicaChip::Kind kind, const QColor& az) {
    const style::Colors& c = style::colors();
    const QRectF box = rect.adjusted(0.75, 0.75, -0.75, -0.75);
    const qreal radius = std::min(2.5, rect.width() / 5);

    painter.setBrush(Qt::NoBrush);
    switch (kind) {
    case ReplicaChip::Kind::leader:
        painter.setPen(Qt::NoPen);
        painter.setBrush(az);
        painter.drawRoundedRect(rect.adjusted(0.25, 0.25, -0.25, -0.25), radius, radius);
        return;
    case ReplicaChip::Kind::in_sync:
        painter.setPen(QPen(az, 1.3));
        painter.drawRoundedRect(box, radius, radius);
        return;
    case ReplicaChip::Kind::catching_up:
        painter.setPen(QPen(az, 1.3));
        painter.drawRoundedRect(box, radius, radius);
        painter.setPen(QPen(az, 1.2));
        painter.drawLine(box.bottomLeft(), box.topRight());
        painter.drawLine(QPointF(box.left(), box.center().y()), QPointF(box.center().x(), box.top()));
        painter.drawLine(QPointF(box.center().x(), box.bottom()), QPointF(box.right(), box.center().y()));
        return;
    case ReplicaChip::Kind::offline:
        break;
    }

    painter.setPen(QPen(c.textFaint, 1));
    painter.drawRoundedRect(box, radius, radius);

    painter.setPen(QPen(c.textMuted, 1.2));
    const QRectF cross = box.adjusted(2, 2, -2, -2);
    painter.drawLine(cross.topLeft(), cross.bottomRight());
    painter.drawLine(cross.topRight(), cross.bottomLeft());
}

} // namespace ui
