#include "kafka/broker/coordinators/group_events.h"

#include <chrono>
#include <utility>

namespace broker {
namespace {

api::GroupCause cause_of(groups::Cause cause) {
    static_assert(static_cast<int>(groups::Cause::rejoined) == static_cast<int>(api::GroupCause::rejoined),
                  "both name the same causes in the same order");
    return static_cast<api::GroupCause>(cause);
}

std::int64_t whole_ms(base::Duration duration) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

std::vector<api::Handover> to_api_handovers(std::vector<groups::Handover> handovers) {
    std::vector<api::Handover> all;
    for (groups::Handover& it : handovers) {
        all.push_back({std::move(it.partitions), it.released.transform(whole_ms),
                       it.assigned.transform(whole_ms), std::move(it.member)});
    }
    return all;
}

} // namespace

api::GroupRebalanced to_rebalance_event(groups::Rebalance rebalance, base::BrokerId coordinator) {
    api::GroupRebalanced event;
    event.group = std::move(rebalance.group);
    event.coordinator = coordinator.value;
    event.generation_before = rebalance.generation_before;
    event.generation = rebalance.generation;
    event.assignor = std::move(rebalance.protocol);
    event.pause_ms = whole_ms(rebalance.pause);
    event.handovers = std::move(rebalance.handovers).transform(to_api_handovers);

    for (groups::Part& part : rebalance.parts) {
        api::RebalanceParticipant& member = event.members.emplace_back();
        member.member = std::move(part.member);
        member.client_id = std::move(part.client_id);
        member.host = std::move(part.client_host);
        member.instance = std::move(part.instance);
        member.cause = cause_of(part.cause);
        member.client_reason = std::move(part.client_reason);
        member.timeout_ms = part.timeout_ms;
        member.stays = part.stays;
        member.before = std::move(part.before);
        member.after = std::move(part.after);
    }

    return event;
}

} // namespace broker
