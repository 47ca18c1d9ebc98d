#include "ui/core/style/deferred_style.h"

#include <QApplication>
#include <QStyle>

namespace ui::style {
namespace {

/// Set on pages only. True if the page has missed a theme change.
constexpr auto stale_property = "staleStyle";

/// The widgets of a page that Qt has styled with the application's style, parents first. The page's own
/// windows are left out, because they can be shown without the page.
QWidgetList styledWidgets(QWidget& page) {
    QWidgetList all = page.findChildren<QWidget*>();
    all.prepend(&page);
    all.removeIf([&page](const QWidget* widget) {
        return widget->window() != page.window() || widget->testAttribute(Qt::WA_SetStyle) ||
               !widget->testAttribute(Qt::WA_WState_Polished);
    });
    return all;
}

} // namespace

void restyleBeforeShowing(QWidget& page) {
    const bool stale = page.property(stale_property).toBool();
    page.setProperty(stale_property, false);
    if (!stale) return;

    const QWidgetList widgets = styledWidgets(page);
    for (QWidget* widget : widgets) widget->style()->polish(widget);
    for (QWidget* widget : widgets) {
        QEvent change(QEvent::StyleChange);
        QCoreApplication::sendEvent(widget, &change);
    }
}

// QApplication::setStyle polishes only widgets with WA_WState_Polished, and notifies only those without
// WA_SetStyle.
SkipHiddenPages::SkipHiddenPages() {
    for (QWidget* page : QApplication::allWidgets()) {
        if (!page->isHidden() || !page->property(stale_property).isValid()) continue;

        page->setProperty(stale_property, true);
        for (QWidget* widget : styledWidgets(*page)) {
            // Only the outgoing style can restore the palette and the font that it replaced.
            const bool styled = widget->testAttribute(Qt::WA_StyleSheet);
            if (styled && (widget->testAttribute(Qt::WA_SetPalette) || widget->font().resolveMask() != 0))
                widget->style()->unpolish(widget);

            widget->setAttribute(Qt::WA_WState_Polished, false);
            widget->setAttribute(Qt::WA_SetStyle, true);
            skipped_.emplace_back(widget);
        }
    }
}

SkipHiddenPages::~SkipHiddenPages() {
    for (const QPointer<QWidget>& widget : skipped_) {
        if (!widget) continue;
        widget->setAttribute(Qt::WA_WState_Polished, true);
        widget->setAttribute(Qt::WA_SetStyle, false);
    }
}

} // namespace ui::style
