#include "ui/shell/page_stack.h"

#include "ui/core/style/deferred_style.h"

namespace ui {

PageStack::PageStack(const PaneRegistry& registry, QWidget* parent)
    : QStackedWidget(parent), registry_(registry) {}

Page* PageStack::show(const Location& to, ClusterContext* cluster) {
    const PaneInfo* pane = registry_.pane(to.page);
    if (!pane || (!pane->perApplication && !cluster)) return nullptr;

    // A child page without a widget of its own is another location of its parent's.
    if (!pane->create) pane = &registry_.tabOf(*pane);

    const auto key = std::make_pair(pane->perApplication ? QString() : to.cluster, pane->id);
    Page*& page = pages_[key];
    if (!page) {
        page = pane->create(pane->perApplication ? nullptr : cluster, this);
        page->setAccessibleName(pane->title);
        addWidget(page);
    }

    style::restyleBeforeShowing(*page);
    page->open(to.path);

    // A stack is as large as its largest page, so a wide hidden page would leave no room for the inspector.
    if (currentWidget()) currentWidget()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    page->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    setCurrentWidget(page);
    return page;
}

void PageStack::removeCluster(const QString& cluster) {
    for (auto it = pages_.begin(); it != pages_.end();) {
        if (it->first.first != cluster) {
            ++it;
            continue;
        }

        removeWidget(it->second);
        delete it->second;
        it = pages_.erase(it);
    }
}

} // namespace ui
