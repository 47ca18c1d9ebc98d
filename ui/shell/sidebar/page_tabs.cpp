#include "ui/shell/sidebar/page_tabs.h"

namespace ui {

using namespace Qt::StringLiterals;

PageTabs::PageTabs(const PaneRegistry& registry, QWidget* parent) : QTabBar(parent), registry_(registry) {
    setObjectName(u"pageTabs"_s);
    setAccessibleName(tr("Pages of the section"));
    setExpanding(false);
    ensurePolished(); // Otherwise the layout keeps the height from before the style rule for this name.
    connect(this, &QTabBar::currentChanged, this,
            [this](int index) { emit pageSelected(tabData(index).toString(), hasFocus()); });
}

void PageTabs::refresh(const QString& page, const ClusterContext* cluster) {
    const PaneInfo* current = registry_.pane(page);
    if (current && !current->create) current = &registry_.tabOf(*current);

    std::vector<const PaneInfo*> tabs;
    if (current) tabs = registry_.tabsOf(registry_.tabOf(*current).section, cluster);
    if (current && std::ranges::count(tabs, current) == 0) tabs.push_back(current);

    const QSignalBlocker blocker(this);
    while (count() > std::ssize(tabs)) removeTab(count() - 1);
    for (int index = 0; const PaneInfo* tab : tabs) {
        if (index == count()) {
            addTab(tab->title);
            updateGeometry(); // QTabBar omits this while it is hidden.
        }
        if (tabText(index) != tab->title) setTabText(index, tab->title);
        setTabData(index, tab->id);
        if (tab == current) setCurrentIndex(index);
        ++index;
    }
}

} // namespace ui
