#pragma once
// The registry of panes and actions, by id. The window does not know the pane classes: it looks a pane up
// here and creates it when it is first shown. Adding a pane takes one call to `add`. UI thread.

#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/page.h"

#include <QIcon>
#include <QKeySequence>
#include <QString>
#include <functional>
#include <utility>
#include <vector>

namespace ui {

enum class PaneArea {
    page,        ///< A tab of its section.
    child_page,  ///< Central, without a tab. Its `parent` page and the command palette lead to it.
    inspector,   ///< Opens at the right of any page.
    preferences, ///< A tab of the Preferences dialog.
};

/// The sidebar's entries, from top to bottom. A page of `none`, such as Welcome, has no entry.
enum class PaneSection { none, cluster, topics, applications, security, monitoring, pipelines, learn, aws };

/// Something that a page shows, and that the command palette finds by its name.
struct PageItem {
    QString name;
    QString kind;     ///< Translated, such as "Connector".
    QStringList path; ///< Its location within the page.
};
using PageItemsCallback = std::function<void(const std::vector<PageItem>&)>;

struct PaneInfo {
    QString id;                 ///< A stable id such as "topics", stored in settings and locations.
    QString title;              ///< The translated title.
    const char* help = nullptr; ///< What F1 shows: a link relative to resources/guide.
    /// For tabs with a section of their own: the tab's object name or class, and the link.
    std::vector<std::pair<const char*, const char*>> tabHelp;
    PaneArea area = PaneArea::page;
    int order = 0;               ///< The sort position within its area.
    QString parent;              ///< For a child page: the page that leads to it.
    QString icon;                ///< The base name of an SVG file in resources/icons.
    bool perApplication = false; ///< A page that needs no cluster, such as Welcome.
    QKeySequence shortcut;       ///< Goes to the page.
    /// `cluster` is null only when `perApplication`.
    std::function<Page*(ClusterContext* cluster, QWidget* parent)> create;
    PaneSection section = PaneSection::none; ///< Not set for a child page.
    /// Other terms that find the pane in the command palette, separated by commas: "lag, rebalance". They are
    /// Kafka's and AWS's terms, so they are not translated.
    QString keywords;
    /// The capability that a cluster must have for the pane to be offered. Null if every cluster has the
    /// pane.
    bool api::Capabilities::* needs = nullptr;
    /// What the page shows. For an external cluster, the window shows the age of these kinds above the page.
    std::vector<api::DataKind> data = {api::DataKind::metadata};
    /// Requests the page's items. If there is a response, `done` runs later, while `context` exists.
    void (*listItems)(ClusterContext& cluster, QObject* context, const PageItemsCallback& done) = nullptr;
    /// For a page: called when a window gets a cluster, even if the page is never shown.
    void (*onClusterAdded)(ClusterContext& cluster) = nullptr;

    /// A child page without keywords is about one item, such as a group, which its path must name.
    bool opensWithoutPath() const { return area != PaneArea::child_page || !keywords.isEmpty(); }
    bool appliesTo(const ClusterContext& cluster) const {
        return !needs || cluster.bridge().cluster().capabilities.*needs;
    }
};

/// A `PaneInfo::create` function for pages whose constructor needs only the cluster.
template <class MadePage>
Page* makePage(ClusterContext* cluster, QWidget* parent) {
    return new MadePage(*cluster, parent);
}

/// The clusters for which an action is offered. For the others, it is hidden.
enum class OfferedFor { all, local, external };

struct ActionInfo {
    QString id;         ///< "topic.create"
    QString title;      ///< Translated, and starts with a verb: "Create topic…".
    QString menu;       ///< "file", "cluster" and so on (shell/menus.cpp). Empty: command palette only.
    int group = 0;      ///< The group within the menu. Groups are divided by separators.
    QString category;   ///< The title of the menu that contains the submenu, if any: "Brokers".
    QString submenu;    ///< The submenu's title, if any: "Broker 2", "Theme".
    QString shortTitle; ///< The title in a submenu or context menu: "Kill".
    QString icon;
    QKeySequence shortcut;
    bool needsCluster = true;
    /// Returns why the action is disabled, for the tooltip, or an empty string if it is enabled.
    std::function<QString(const ClusterContext* cluster)> disabledReason;
    std::function<void(ClusterContext* cluster, QWidget* window)> run;
    /// For one of several exclusive options: whether it is selected. Null for a plain action.
    std::function<bool()> isChosen;
    QString keywords; ///< As in PaneInfo.
    QString page; ///< The pane that the action shows, if any. The palette omits both if it does not apply.
    OfferedFor offeredFor = OfferedFor::all;
    /// For an action that switches a setting on and off: whether it is on. `cluster` may be null.
    std::function<bool(const ClusterContext* cluster)> isChecked;
    /// Makes the action a format of the Export dialog: says what it writes and what it leaves out.
    QString exportNote;

    /// `cluster` is null if none is open.
    bool appliesTo(const ClusterContext* cluster) const {
        return offeredFor == OfferedFor::all ||
               (offeredFor == OfferedFor::external) == (cluster && cluster->isExternal());
    }
};

/// Supplies actions that depend on the cluster's contents, such as a fault for each broker. It is called
/// whenever a menu or the command palette opens.
struct ActionSource {
    std::function<std::vector<ActionInfo>(const ClusterContext& cluster)> actions;
};

class PaneRegistry {
public:
    /// REQUIRES: the id is not registered yet.
    void add(PaneInfo pane);
    void add(ActionInfo action);
    void add(ActionSource source) { sources_.push_back(std::move(source)); }

    const PaneInfo* pane(const QString& id) const;
    const ActionInfo* action(const QString& id) const;
    /// Sorted by `order`.
    std::vector<const PaneInfo*> panes(PaneArea area) const;
    /// The section's pages that apply to `cluster`, which is null if none is open.
    std::vector<const PaneInfo*> tabsOf(PaneSection section, const ClusterContext* cluster) const;
    /// The page itself, or the parent of a child page.
    const PaneInfo& tabOf(const PaneInfo& page) const;
    const std::vector<ActionInfo>& actions() const { return actions_; }
    /// Sorted by `group`.
    std::vector<const ActionInfo*> actionsByGroup() const;
    /// The actions of all ActionSources for the cluster's current state.
    std::vector<ActionInfo> actionsFor(const ClusterContext& cluster) const;

private:
    std::vector<PaneInfo> panes_;
    std::vector<ActionInfo> actions_;
    std::vector<ActionSource> sources_;
};

/// Opens a pane of PaneArea::inspector and gives it the focus. `window` is any widget of the window.
void showInInspector(QWidget* window, const QString& pane);

} // namespace ui
