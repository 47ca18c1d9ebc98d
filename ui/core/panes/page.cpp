#include "ui/core/panes/page.h"

#include "ui/core/widgets/filter_bar.h"

#include <QAbstractItemView>
#include <QHeaderView>
#include <QTabBar>

namespace ui {

bool Page::find() {
    for (FilterEdit* filter : findChildren<FilterEdit*>()) {
        if (filter->isVisible() && filter->window() == window()) {
            filter->activate();
            return true;
        }
    }
    return false;
}

void Page::takeFocus() {
    QWidget* target = this;
    if (!focusProxy()) {
        QWidgetList candidates;
        for (QTabBar* tabs : findChildren<QTabBar*>()) candidates << tabs;
        for (QAbstractItemView* view : findChildren<QAbstractItemView*>())
            if (!qobject_cast<QHeaderView*>(view)) candidates << view;

        const auto top = [this](const QWidget* widget) { return widget->mapTo(this, QPoint()).y(); };
        for (QWidget* candidate : std::as_const(candidates)) {
            const bool usable = candidate->window() == window() && candidate->isVisibleTo(this) &&
                                candidate->isEnabled() && (candidate->focusPolicy() & Qt::TabFocus);
            if (usable && (target == this || top(candidate) < top(target))) target = candidate;
        }
    }

    // With any other reason, an item view would make its first row current, which opens that row's details.
    target->setFocus(Qt::MouseFocusReason);
}

} // namespace ui
