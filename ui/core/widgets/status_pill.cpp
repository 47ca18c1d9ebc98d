#include "ui/core/widgets/status_pill.h"

#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"

#include <cmath>

namespace ui {
namespace {

constexpr int pill_margin = 6;

} // namespace

void PillDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const {
    const auto* colors = index.data(pillRole).value<const style::StateColors*>();
    const bool isNormal = colors == &style::colors().ok && index.data(pillNoteRole).toString().isEmpty();
    if (!colors || isNormal) return QStyledItemDelegate::paint(painter, option, index);

    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    const QString text = std::exchange(item.text, {});
    item.widget->style()->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);

    painter->save();
    painter->setClipRect(item.rect);
    painter->setRenderHint(QPainter::Antialiasing);

    QRectF rest = QRectF(item.rect).adjusted(pill_margin + badgeWidth(text), 0, -pill_margin, 0);
    drawBadge(*painter, rest.left(), rest.center().y(), text, *colors);

    rest.setLeft(rest.left() + pill_margin);
    painter->setFont(style::font(style::Text::caption));
    painter->setPen(style::colors().textMuted);

    // A fragment such as "1 …" would be misread as a number.
    constexpr qsizetype min_elided_length = 7;
    const QString note = index.data(pillNoteRole).toString();
    const QString shown =
        painter->fontMetrics().elidedText(note, Qt::ElideRight, qRound(std::ceil(rest.width())));
    if (shown == note || shown.size() >= min_elided_length) painter->drawText(rest, Qt::AlignVCenter, shown);

    painter->restore();
}

QSize PillDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QSize size = QStyledItemDelegate::sizeHint(option, index);
    if (!index.data(pillRole).isValid()) return size;
    size.setWidth(qRound(std::ceil(badgeWidth(index.data().toString()))) + 2 * pill_margin);
    if (const QString note = index.data(pillNoteRole).toString(); !note.isEmpty()) {
        size.rwidth() +=
            pill_margin + QFontMetrics(style::font(style::Text::caption)).horizontalAdvance(note);
    }
    return size;
}

StatusPill::StatusPill(QWidget* parent) : QLabel(parent) {
    style::styleLabel(this, style::Text::caption);
    hide();
}

void StatusPill::set(const QString& text, const style::StateColors& colors) {
    colors_ = &colors;
    setText(text);
    setFixedSize(qRound(std::ceil(badgeWidth(text))), fontMetrics().height() + 8);
    setVisible(!text.isEmpty());
    update();
}

void StatusPill::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    drawBadge(painter, width(), height() / 2.0, text(), *colors_);
}

} // namespace ui
