#pragma once
// Makes the tabs and buttons inside a page available in the command palette, and puts actions into menus.
// UI thread.

#include "ui/core/panes/pane_registry.h"

class QMenu;

namespace ui {

/// A tab of a page, or a button on it.
struct PageTarget {
    QString page;
    QStringList path;
    QString button; ///< The object name of the button to press. Empty to only show the page.
};

/// Shows the page and presses the button. Pages enable their buttons once their data has loaded, so this
/// waits briefly for that. If the button stays disabled, a message box shows the reason from its tooltip.
void openTarget(ClusterContext& cluster, QWidget* window, const PageTarget& target);

/// Returns an action that calls openTarget(). `keywords` is as in ActionInfo.
ActionInfo pageAction(const QString& id, const QString& title, const QString& keywords, PageTarget target);

/// The kind of resource that an action applies to.
enum class ResourceType { topic, group };
/// Returns why there is nothing to choose from, or an empty string.
QString noResourceReason(const ClusterContext& cluster, ResourceType subject);
/// Calls `then` with the topic or group that the current page shows, or with the only one. Otherwise, a
/// dialog titled `title` lets the user choose one first.
void withSelectedResource(ClusterContext& cluster, QWidget* window, ResourceType subject,
                          const QString& title, const std::function<void(const QString& name)>& then);

/// Like pageAction(), for a topic's or group's page. The subject's name is prepended to the path.
ActionInfo resourceAction(ResourceType subject, const QString& id, const QString& title,
                          const QString& keywords, const QStringList& path, const QString& button = {});

/// Adds the actions by their short titles, with separators between groups and tooltips on disabled ones.
/// Actions with a category go into a submenu of that title.
void fillMenu(QMenu& menu, ClusterContext& cluster, const std::vector<ActionInfo>& actions, QWidget* window);

/// Submits a command and shows a message box over `window` if it fails.
void submitOrReport(ClusterContext& cluster, api::Command command, QWidget* window);
/// An `ActionInfo::run` function that submits a command without parameters.
template <class Command>
void runCommand(ClusterContext* cluster, QWidget* window) {
    submitOrReport(*cluster, Command{}, window);
}

} // namespace ui
