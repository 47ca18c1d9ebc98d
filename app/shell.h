// Owns the main windows and replaces them when the language changes, while the clusters keep running. UI
// thread.
#pragma once

#include "ui/shell/main_window.h"
#include "ui/shell/window_group.h"

namespace app {

class Shell : public QObject {
public:
    /// Creates and shows the window.
    explicit Shell(ui::SessionFactory sessions);
    /// The window that the user works in.
    ui::MainWindow& window() { return window_->windows().current(); }

private:
    void show(std::unique_ptr<ui::MainWindow> window);

    std::unique_ptr<ui::MainWindow> window_;
};

} // namespace app
