// Fault injection for a controller: freeze, thaw and kill. Source: decision 0012.
#include "base/log.h"
#include "kafka/controller/controller.h"

namespace controller {

void Controller::freeze() {
    listeners_.pause();
    runtime_.freeze();
}

void Controller::thaw() {
    if (!frozen()) return;
    listeners_.resume();
    runtime_.thaw();
}

void Controller::kill(std::function<void()> stopped) {
    const base::log::NodeScope node(config_.name);
    runtime_.kill([this, stopped = std::move(stopped)] {
        quorum_.reset();
        log_.drop();
        log_dir_.reset();
        stopped();
    });

    tick_timer_.cancel();
    active_ = false;
    state_ = api::NodeState::offline;

    if (quorum_) quorum_->abandon();
    listeners_.close(net::CloseKind::reset);
    pending_commits_.clear();
    report();
}

} // namespace controller
