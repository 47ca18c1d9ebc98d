#pragma once
// The sections in the sidebar. Up and Down move between them, and Enter moves on to the page. UI thread.

#include "ui/core/panes/pane_registry.h"

#include <QListWidget>

namespace ui {

struct SectionInfo {
    PaneSection section;
    QString title;
    QString icon;
};

/// From top to bottom.
std::vector<SectionInfo> sidebarSections();

class SectionList : public QListWidget {
    Q_OBJECT
public:
    SectionList(const PaneRegistry& registry, QWidget* parent);

    /// Hides the sections that have no page for `cluster`, which may be null.
    void refresh(const ClusterContext* cluster);
    void select(PaneSection section);
    /// Shows the titles as tooltips, for a list that has room only for its icons.
    void setCompact(bool isCompact);

signals:
    /// `browsing` is true if the user moved here with the arrow keys, so that the focus must stay in the
    /// list.
    void sectionSelected(ui::PaneSection section, bool browsing);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    PaneSection sectionAt(int index) const { return sections_[static_cast<std::size_t>(index)].section; }

    const PaneRegistry& registry_;
    std::vector<SectionInfo> sections_ = sidebarSections();
};

} // namespace ui
