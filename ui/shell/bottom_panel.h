#pragma once
// The collapsible panel below the page, with one tab for each PaneArea::panel pane. A tab's content is
// created per cluster when it is first needed. When collapsed, only the tabs and the latest event remain. The
// panel's state is stored in QSettings "panel/". UI thread.

#include "ui/core/panes/pane_registry.h"

#include <QFrame>
#include <QPointer>
#include <map>
#include <vector>

class QSplitter;
class QStackedWidget;
class QTabBar;
class QToolButton;

namespace ui {

class ElidedLabel;

class BottomPanel : public QFrame {
    Q_OBJECT
public:
    /// Appends the panel to `splitter`, which must be vertical and already contain the page area.
    BottomPanel(const PaneRegistry& registry, QSplitter& splitter);

    /// Shows this cluster's tabs. Without a cluster, the panel is hidden.
    void setCluster(ClusterContext* cluster);
    /// Deletes the contents of a cluster that is being closed.
    void removeCluster(const QString& cluster);
    /// Expands the panel, selects the pane's tab and focuses its content.
    Q_INVOKABLE void reveal(const QString& pane, const QStringList& path = {});
    /// Passes Edit > Find to the selected tab if the panel has the focus.
    bool find();
    /// Expands or collapses the panel at the user's request.
    void toggle();
    /// Restores the default height and collapses the panel.
    void reset();
    bool isExpanded() const { return expanded_; }
    /// The id of the selected tab's pane.
    QString currentPane() const;

signals:
    /// The panel collapsed while it had the focus.
    void focusReleased();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* buildHeader();
    int indexOf(const QString& pane) const;
    /// Returns the tab's content for the current cluster, or null if there is no cluster.
    Page* content(int tab);
    void setExpanded(bool expanded);
    void onTabSelected();
    void refreshTabs();
    void refreshLatestEvent();
    bool needsHeight() const;
    void applyHeight();
    void save() const;

    QSplitter& splitter_;
    std::vector<const PaneInfo*> panes_; ///< In tab order.
    /// By cluster key and tab.
    std::map<std::pair<QString, int>, Page*> contents_;
    QPointer<ClusterContext> cluster_;
    QWidget* header_ = nullptr;
    QTabBar* tabs_ = nullptr;
    ElidedLabel* latestEventLabel_ = nullptr;
    QToolButton* toggleButton_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    bool expanded_ = false;
    int userHeight_ = 0; ///< The height that the user dragged it to, in pixels; 0 for the default.
};

} // namespace ui
