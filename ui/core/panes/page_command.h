// Offers an item of a page's menu in the command palette. UI thread.
#pragma once

#include "ui/core/panes/pane_registry.h"

namespace ui {

/// Returns an action that shows the page with the id `page`, and calls `command` on it.
template <class ShownPage>
ActionInfo pageCommand(const QString& id, const QString& title, const QString& keywords, const QString& page,
                       void (ShownPage::*command)()) {
    ActionInfo action{.id = id, .title = title, .keywords = keywords, .page = page};
    action.run = [page, command](ClusterContext* cluster, QWidget* window) {
        cluster->navigator().open({cluster->key(), page, {}});

        for (ShownPage* shown : window->findChildren<ShownPage*>())
            if (shown->isVisible() && shown->window() == window->window()) return (shown->*command)();
    };
    return action;
}

} // namespace ui
