#pragma once
// The tabs above a page that shares its sidebar entry with others. Hidden on any other page. UI thread.

#include "ui/core/panes/pane_registry.h"

#include <QTabBar>

namespace ui {

class PageTabs : public QTabBar {
    Q_OBJECT
public:
    PageTabs(const PaneRegistry& registry, QWidget* parent);

    /// Shows the tabs of `page` with their counts. `cluster` may be null.
    void refresh(const QString& page, const ClusterContext* cluster);

signals:
    /// `browsing` is true if the tabs have the keyboard focus, which they must then keep.
    void pageSelected(const QString& page, bool browsing);

private:
    const PaneRegistry& registry_;
};

} // namespace ui
