#include "ui/topics/records/record_delegate.h"

#include "ui/core/style/colors.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/painting.h"
#include "ui/topics/records/records_model.h"

#include <QPainter>

namespace ui {
namespace {

const style::StateColors& badgeColors(int kind) {
    const style::Colors& c = style::colors();
    return kind == RecordsModel::okBadge ? c.ok : kind == RecordsModel::badBadge ? c.bad : c.warning;
}

} // namespace

void RecordCellDelegate::setSearch(const api::ScanRecords& scan) {
    using Root = serde::Filter::Root;
    for (const Root part : {Root::key, Root::value, Root::header}) highlights_[part] = {scan, part};
}

QSize RecordCellDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const QString badge = index.data(RecordsModel::badgeRole).toString();
    const QString content = index.data().toString();
    const int text =
        QFontMetrics(cellFontFor(content, style::font(style::Text::mono))).horizontalAdvance(content + u' ');
    // A long key must not take width from the value, which gets whatever is left.
    const bool isLimited = index.column() == RecordsModel::key || index.column() >= RecordsModel::columns;
    const int width = isLimited && option.widget ? std::min(text, option.widget->width() / 4) : text;
    return {width + 2 * padding + (badge.isEmpty() ? 0 : static_cast<int>(badgeWidth(badge)) + 8),
            option.rect.height()};
}

void RecordCellDelegate::paintContent(QPainter& painter, const QStyleOptionViewItem& option,
                                      const QModelIndex& index) const {
    const style::Colors& c = style::colors();
    QRect box = option.rect.adjusted(padding, 0, -padding, 0);
    const QFontMetrics metrics(option.font);

    if (index.data(RecordsModel::batchRole).toBool()) {
        painter.setPen(QPen(c.textFaint, 1, Qt::DashLine));
        painter.drawLine(option.rect.topLeft(), option.rect.topRight());
    }

    if (const QString badge = index.data(RecordsModel::badgeRole).toString(); !badge.isEmpty()) {
        const QString word = badgeWidth(badge) <= box.width() ? badge : QString();
        const qreal width = badgeWidth(word);
        drawBadge(painter, box.left() + width, box.center().y() + 1, word,
                  badgeColors(index.data(RecordsModel::badgeKindRole).toInt()));
        box.setLeft(box.left() + static_cast<int>(width) + 8);
    }

    painter.setFont(option.font);
    static const MatchHighlight nothing;
    const auto found = highlights_.find(model_.partOf(index.column()));
    const MatchHighlight& highlight = found == highlights_.end() ? nothing : found->second;

    // Keys often differ only at their end.
    const auto elision = index.column() == RecordsModel::key ? Qt::ElideMiddle : Qt::ElideRight;
    const QString text = highlight.draw(painter, box, index, elision);

    const QString note = index.data(RecordsModel::noteRole).toString();
    if (note.isEmpty()) return;

    box.setLeft(box.left() + metrics.horizontalAdvance(text) + 14);
    painter.setFont(style::font(style::Text::caption));
    painter.setPen(c.textMuted);
    painter.drawText(box, int(Qt::AlignLeft | Qt::AlignVCenter),
                     QFontMetrics(painter.font()).elidedText(note, Qt::ElideRight, box.width()));
}

} // namespace ui
