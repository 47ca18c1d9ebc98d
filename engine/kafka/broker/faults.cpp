// Fault injection for a broker: freeze, thaw and kill. Source: decision 0012.
#include "base/log.h"
#include "kafka/broker/broker.h"

namespace broker {

void Broker::freeze() {
    listeners_.pause();
    runtime_.freeze();
    if (meter_) meter_->sample_while_frozen();
}

void Broker::thaw() {
    if (!frozen()) return;
    listeners_.resume();
    runtime_.thaw();
}

void Broker::kill(std::function<void()> stopped) {
    const base::log::NodeScope node(config_.name);
    state_ = api::NodeState::offline;
    listeners_.close(net::CloseKind::reset);
    if (reporter_) reporter_->flush();

    runtime_.kill([this, stopped = std::move(stopped)] {
        // No disk job uses these members any more. The directory lock is released last.
        if (channel_) channel_->drop_log();
        channel_.reset();
        log_dir_.reset();
        stopped();
    });

    on_stopped_ = nullptr;
    if (channel_) channel_->stop();
    destroy_components();

    found_logs_.clear();
    partitions_.clear();
    leaderless_.clear();
}

} // namespace broker
