#pragma once
// The tabs of the current section. A child page has the last tab while it is shown. UI thread.

#include "ui/core/panes/pane_registry.h"

#include <QTabBar>

namespace ui {

class PageTabs : public QTabBar {
    Q_OBJECT
public:
    PageTabs(const PaneRegistry& registry, QWidget* parent);

    /// Shows the tabs of `page`. `cluster` may be null.
    void refresh(const QString& page, const ClusterContext* cluster);

signals:
    /// `browsing` is true if the tabs have the keyboard focus, which they must then keep.
    void pageSelected(const QString& page, bool browsing);

private:
    const PaneRegistry& registry_;
};

} // namespace ui
