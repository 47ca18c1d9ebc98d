// The installations of managed components that the window has started, and the `riparium` operations for
// components. Thread: gateway. Private to engine/aws/gateway.
#pragma once

#include "services/components/installer.h"

#include <map>
#include <mutex>
#include <thread>

namespace gateway {

struct Operation;

struct InstallStatus {
    bool is_running = false;
    components::InstallProgress progress;
    std::string error; ///< Why the last installation failed. Empty after a cancellation.
};

/// Each installation has a thread, `installer`. The destructor cancels them and waits.
class ComponentInstalls {
public:
    /// Does nothing if the component is already being installed.
    void start(const components::Component& component);
    /// Returns at once. The status changes when the installation has stopped.
    void cancel(const components::Component& component);
    InstallStatus status(const components::Component& component) const;

    const std::filesystem::path cache = components::default_cache_folder();

private:
    mutable std::mutex mutex_; ///< Guards `statuses_`.
    std::map<std::string_view, InstallStatus> statuses_;
    std::map<std::string_view, std::jthread> threads_;
};

std::vector<Operation> component_operations();

} // namespace gateway
