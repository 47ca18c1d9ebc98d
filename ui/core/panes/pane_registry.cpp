#include "ui/core/panes/pane_registry.h"

#include "base/assert.h"

#include <algorithm>
#include <utility>

namespace ui {

void PaneRegistry::add(PaneInfo added) {
    RIPARIUM_ASSERT(!pane(added.id), "a pane id is registered once");
    panes_.push_back(std::move(added));
}

void PaneRegistry::add(ActionInfo added) {
    RIPARIUM_ASSERT(!action(added.id), "an action id is registered once");
    actions_.push_back(std::move(added));
}

std::vector<ActionInfo> PaneRegistry::actionsFor(const ClusterContext& cluster) const {
    std::vector<ActionInfo> all;
    for (const ActionSource& source : sources_) {
        for (const ActionInfo& action : source.actions(cluster))
            if (action.appliesTo(&cluster)) all.push_back(action);
    }
    return all;
}

std::vector<const ActionInfo*> PaneRegistry::actionsByGroup() const {
    std::vector<const ActionInfo*> sorted;
    for (const ActionInfo& action : actions_) sorted.push_back(&action);
    std::ranges::stable_sort(sorted, {}, &ActionInfo::group);
    return sorted;
}

const PaneInfo* PaneRegistry::pane(const QString& id) const {
    const auto found = std::ranges::find(panes_, id, &PaneInfo::id);
    return found == panes_.end() ? nullptr : &*found;
}

const ActionInfo* PaneRegistry::action(const QString& id) const {
    const auto found = std::ranges::find(actions_, id, &ActionInfo::id);
    return found == actions_.end() ? nullptr : &*found;
}

std::vector<const PaneInfo*> PaneRegistry::panes(PaneArea area) const {
    std::vector<const PaneInfo*> found;
    for (const PaneInfo& pane : panes_)
        if (pane.area == area) found.push_back(&pane);
    std::ranges::stable_sort(found, {}, [](const PaneInfo* pane) { return pane->order; });
    return found;
}

std::vector<const PaneInfo*> PaneRegistry::tabsOf(PaneSection section, const ClusterContext* cluster) const {
    if (section == PaneSection::none) return {};

    std::vector<const PaneInfo*> tabs = panes(PaneArea::page);
    std::erase_if(tabs, [&](const PaneInfo* tab) {
        const bool applies = cluster ? tab->appliesTo(*cluster) : tab->perApplication;
        return tab->section != section || !applies;
    });
    return tabs;
}

const PaneInfo& PaneRegistry::tabOf(const PaneInfo& page) const {
    return page.area == PaneArea::child_page ? *pane(page.parent) : page;
}

void showInInspector(QWidget* window, const QString& pane) {
    // The inspector belongs to ui/shell, which this folder must not include.
    if (auto* inspector = window->window()->findChild<QWidget*>(QStringLiteral("windowInspector")))
        QMetaObject::invokeMethod(inspector, "reveal", Qt::DirectConnection, Q_ARG(QString, pane));
}

} // namespace ui
