#include "ui/shell/sidebar/page_tabs.h"

#include "ui/core/style/theme.h"

namespace ui {

using namespace Qt::StringLiterals;

PageTabs::PageTabs(const PaneRegistry& registry, QWidget* parent) : QTabBar(parent), registry_(registry) {
    setObjectName(u"pageTabs"_s);
    setAccessibleName(tr("Related pages"));
    setFont(style::font(style::Text::title));
    setExpanding(false);
    connect(this, &QTabBar::currentChanged, this,
            [this](int index) { emit pageSelected(tabData(index).toString(), hasFocus()); });
}

void PageTabs::refresh(const QString& page, const ClusterContext* cluster) {
    const PaneInfo* current = registry_.pane(page);
    std::vector<const PaneInfo*> tabs;
    if (current && cluster) tabs = registry_.tabsOf(*current, *cluster);
    setVisible(tabs.size() > 1 && std::ranges::count(tabs, current) > 0);

    const QSignalBlocker blocker(this);
    while (count() > std::ssize(tabs)) removeTab(count() - 1);
    for (int index = 0; const PaneInfo* tab : tabs) {
        const QString text =
            u"%1  %2"_s.arg(tab->title, tab->count ? tab->count(*cluster) : QString()).trimmed();
        if (index == count()) addTab(text);
        if (tabText(index) != text) setTabText(index, text);
        setTabData(index, tab->id);
        if (tab == current) setCurrentIndex(index);
        ++index;
    }
}

} // namespace ui
