#pragma once
// Makes a second launch open a window in the running process. There is one such process for each display and
// settings folder of a user. UI thread. Source: decision 0165.

#include "platform/descriptor.h"

#include <QSocketNotifier>
#include <QString>
#include <functional>
#include <optional>

namespace ui {
class WindowGroup;
}

namespace app {

struct LaunchRequest {
    QString document; ///< It may be empty.
    bool start = false;
};

class SingleInstance {
public:
    /// Returns true if the running process has received `request`. Otherwise this one takes that role, if it
    /// can. Requests then wait until serve() is called.
    bool forward(const LaunchRequest& request);
    void serve(std::function<void(const LaunchRequest&)> handler);

private:
    platform::Descriptor socket_;
    std::optional<QSocketNotifier> notifier_;
};

/// Opens a new window, unless all are hidden or minimised, or the document is already open.
void showLaunchRequest(ui::WindowGroup& windows, const LaunchRequest& request);

} // namespace app
