#pragma once
// The main windows of one process, and what they have in common: the tray icon and the stored session. The
// first window owns the group, and the group owns the other windows. A window that is closed while another
// stays open is only hidden, so it keeps its unsaved input until "New window" shows it again.
// UI thread. Source: decision 0165.

#include "ui/core/panes/pane_registry.h"

#include <map>
#include <memory>
#include <vector>

namespace ui {

class Background;
class MainWindow;
class SessionRestore;

class WindowGroup : public QObject {
    Q_OBJECT
public:
    static constexpr int max_windows = 8;

    /// Each further window gets a copy of `panes`. `session` must outlive the group.
    WindowGroup(MainWindow& first, PaneRegistry panes, SessionRestore& session);
    ~WindowGroup() override;

    /// The open window that was active most recently.
    MainWindow& current() const { return *open_.back(); }
    /// Never empty. A window that is in the tray counts as open.
    const std::vector<MainWindow*>& openWindows() const { return open_; }
    /// Includes the closed windows.
    std::vector<MainWindow*> allWindows() const;
    /// The contexts of all windows, for one cluster or, with an empty key, for all.
    std::vector<ClusterContext*> contexts(const QString& key = {}) const;
    Background& background() { return *background_; }
    SessionRestore& session() { return session_; }

    /// Opens the window with the lowest free ID at `location`. Returns null if all are open.
    MainWindow* openWindow(const Location& location);
    /// Hides the window, and moves its lab and its modeless dialogs to another. REQUIRES: another is open.
    void closeWindow(MainWindow& window);
    void showOpenWindows();

    /// Reopens the clusters and the windows of the previous launch, and records the session from then on.
    void restoreSession();
    /// Replaces the other windows of `former` with windows in the current language, which are not yet shown.
    void rebuildFrom(WindowGroup& former);

    /// A window calls this when it is activated, deactivated, minimised or restored.
    void onWindowStateChanged(MainWindow& window);
    /// Drains the sessions as often as the most active window needs.
    void updateRefreshRate();

private:
    /// Creates the window if it does not exist yet.
    MainWindow& windowWithId(int id);
    void adopt(MainWindow* window);
    void setCurrent(MainWindow& window);
    bool isOpen(int id) const;
    void recordWindows();

    MainWindow& first_;
    PaneRegistry panes_;
    SessionRestore& session_;
    Background* background_;
    std::vector<MainWindow*> open_;                     ///< The least recently active comes first.
    std::map<int, std::unique_ptr<MainWindow>> others_; ///< By ID, from 1.
};

/// A dialog blocks only its own window, but may hold input or a running job. Returns false if there is none.
bool revealDialogOfOtherWindow(MainWindow& window);

/// Describes the sends and exports that quitting would interrupt. Empty if there are none.
QString runningTransfersText(const WindowGroup& group);
/// Calls `then` if nothing is being sent or exported, or if the user agrees to stop it.
void confirmStoppingTransfers(MainWindow& window, const std::function<void()>& then);

} // namespace ui
