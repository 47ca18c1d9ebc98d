#pragma once
// Runs blocking engine calls for the window's ports (ui/core/bridge/background_task.h). Call on the UI
// thread.

#include <functional>
#include <stop_token>

class QObject;

namespace app {

/// Runs a function on the UI thread, if the task's owner still exists. Any thread.
using PostToOwner = std::function<void(std::function<void()>)>;

/// Runs `work` on a thread of its own. Destroying `owner` requests a stop, as does calling the returned
/// function. Neither waits for the thread. The application waits up to two seconds for it before it exits, so
/// `work` must own everything that it uses, and its files must survive a crash.
std::function<void()> runInBackground(QObject* owner,
                                      std::function<void(const std::stop_token&, const PostToOwner&)> work);

} // namespace app
