#include "ui/shell/navigation_row_delegate.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/theme.h"

#include <QPainter>

namespace ui {

namespace {

void paintRowIcon(QPainter* painter, const QString& name, const QColor& color, int size, int left,
                  const QRect& row) {
    if (name.isEmpty()) return;
    painter->drawPixmap(left, row.top() + (row.height() - size) / 2,
                        style::iconPixmap(name, color, size, painter->device()->devicePixelRatioF()));
}

void paintTitledRow(QPainter* painter, QRect box, const QStyleOptionViewItem& option,
                    const QModelIndex& index) {
    const style::Colors& c = style::colors();
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    paintRowIcon(painter, index.data(NavigationRowDelegate::iconName).toString(),
                 selected ? c.accent : c.textMuted, 16, box.left(), box);
    if (option.rect.width() <= NavigationRowDelegate::icon_only_width) return;
    box.setLeft(box.left() + 24);

    if (const QString end = index.data(NavigationRowDelegate::trailing).toString(); !end.isEmpty()) {
        painter->setFont(style::font(style::Text::caption));
        painter->setPen(c.textMuted);
        painter->drawText(box, Qt::AlignRight | Qt::AlignVCenter, end);
        box.setRight(box.right() - painter->fontMetrics().horizontalAdvance(end) - 8);
    }

    painter->setFont(style::font(style::Text::body));
    painter->setPen(!option.state.testFlag(QStyle::State_Enabled) ? c.textFaint
                    : selected                                    ? c.accent
                                                                  : c.text);
    painter->drawText(
        box, Qt::AlignLeft | Qt::AlignVCenter,
        painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, box.width()));
}

} // namespace

void NavigationRowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                                  const QModelIndex& index) const {
    const style::Colors& c = style::colors();
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    const bool hovered = option.state.testFlag(QStyle::State_MouseOver);
    const bool focused = option.state.testFlag(QStyle::State_HasFocus);
    const QRect ground = option.rect.adjusted(6, 0, -6, 0);

    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(focused ? QPen(c.accentLine) : QPen(Qt::NoPen));
    painter->setBrush(selected ? QBrush(c.accentTint) : hovered ? QBrush(c.raised) : QBrush());
    painter->drawRoundedRect(QRectF(ground).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);

    const QRect box = ground.adjusted(10, 0, -8, 0);
    paintTitledRow(painter, box, option, index);
    painter->restore();
}

QSize NavigationRowDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    if (const QSize own = index.data(Qt::SizeHintRole).toSize(); own.isValid()) return own;
    return {120, option.fontMetrics.height() + 8};
}

} // namespace ui
