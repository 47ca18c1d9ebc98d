#include "kafka/broker/handlers/delayed_metadata.h"

#include "kafka/broker/broker_context.h"

#include <algorithm>
#include <utility>

namespace broker {

using base::BrokerId;

DelayedMetadata::DelayedMetadata(BrokerContext& broker) : broker_(broker), timer_(broker.loop()) {}

void DelayedMetadata::on_leader_disconnected(BrokerId leader) {
    suspected_leaders_[leader] = broker_.loop().turn_time() + broker_.config().max_metadata_delay;
    arm_timer();
}

void DelayedMetadata::on_leader_connected(BrokerId leader) {
    if (suspected_leaders_.erase(leader) > 0) release();
}

void DelayedMetadata::metadata_changed() {
    if (!delayed_.empty()) release();
}

bool DelayedMetadata::names_suspected_leader(const wire::MetadataResponse& response) const {
    if (suspected_leaders_.empty()) return false;
    return std::ranges::any_of(response.topics, [&](const auto& topic) {
        return std::ranges::any_of(topic.partitions, [&](const auto& partition) {
            return suspected_leaders_.contains(BrokerId(partition.leader_id));
        });
    });
}

void DelayedMetadata::delay(node::Request request, wire::MetadataRequest body) {
    delayed_.push_back({std::move(request), std::move(body)});
}

void DelayedMetadata::delay_for_this_turn(node::Request request, wire::MetadataRequest body) {
    delay(std::move(request), std::move(body));
    if (std::exchange(turn_end_scheduled_, true)) return;
    broker_.loop().at_turn_end(net::TurnEnd::publish, [this, alive = std::weak_ptr(alive_)] {
        if (alive.expired()) return;
        turn_end_scheduled_ = false;
        release();
    });
}

void DelayedMetadata::release() {
    for (DelayedRequest& entry : std::exchange(delayed_, {}))
        respond_with_metadata(broker_, std::move(entry.request), std::move(entry.body));
}

void DelayedMetadata::arm_timer() {
    if (suspected_leaders_.empty()) return timer_.cancel();
    const auto by_deadline = [](const auto& entry) { return entry.second; };
    timer_.set(std::ranges::min_element(suspected_leaders_, {}, by_deadline)->second, [this] {
        const base::Instant now = broker_.loop().turn_time();
        std::erase_if(suspected_leaders_, [now](const auto& entry) { return entry.second <= now; });
        release();
        arm_timer();
    });
}

} // namespace broker
