#include "ui/core/widgets/wrap_layout.h"

#include <algorithm>

namespace ui {

WrapLayout::WrapLayout(QWidget* parent) : QLayout(parent) {
    setContentsMargins(0, 0, 0, 0);
    setSpacing(6);
}

WrapLayout::~WrapLayout() {
    for (QLayoutItem* item : items_) delete item;
}

QLayoutItem* WrapLayout::itemAt(int index) const {
    return index >= 0 && index < count() ? items_[static_cast<std::size_t>(index)] : nullptr;
}

QLayoutItem* WrapLayout::takeAt(int index) {
    QLayoutItem* item = itemAt(index);
    if (item) items_.erase(items_.begin() + index);
    return item;
}

QSize WrapLayout::sizeHint() const {
    QSize size(0, 0);
    for (const QLayoutItem* item : items_) {
        if (item->isEmpty()) continue;
        const QSize hint = item->sizeHint();
        size = {size.width() + hint.width() + (size.width() > 0 ? spacing() : 0),
                std::max(size.height(), hint.height())};
    }
    return size;
}

QSize WrapLayout::minimumSize() const {
    QSize size(0, 0);
    for (const QLayoutItem* item : items_)
        if (!item->isEmpty()) size = size.expandedTo(item->minimumSize());
    return size;
}

void WrapLayout::setGeometry(const QRect& rect) {
    QLayout::setGeometry(rect);
    arrange(rect, true);
}

int WrapLayout::arrange(const QRect& rect, bool place) const {
    int y = rect.top();
    for (std::size_t first = 0; first < items_.size();) {
        int width = -spacing(), height = 0;
        std::size_t last = first;
        for (; last < items_.size(); ++last) {
            if (items_[last]->isEmpty()) continue;
            const QSize hint = items_[last]->sizeHint();
            if (width > 0 && width + spacing() + hint.width() > rect.width()) break;
            width += spacing() + hint.width();
            height = std::max(height, hint.height());
        }

        int x = rect.left() + (alignsLeft_ ? 0 : std::max(0, rect.width() - width));
        for (; first < last; ++first) {
            if (items_[first]->isEmpty()) continue;
            const QSize hint = items_[first]->sizeHint();
            if (place) items_[first]->setGeometry({QPoint(x, y + (height - hint.height()) / 2), hint});
            x += hint.width() + spacing();
        }

        y += height + (last < items_.size() ? spacing() : 0);
    }

    return y - rect.top();
}

} // namespace ui
