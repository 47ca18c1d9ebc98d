#include "sim/consumer_reader.h"

#include <fmt/format.h>

namespace sim {

using kafka::ErrorCode;

void ConsumerReader::begin() {
    client_ = {};
    client_.group = group();
    client_.topics = {ApplicationChecks::source};
    client_.rebalance_ms = 1000;
    client_.id = id_ = fmt::format("{:x}", world_.rng.next());

    positions_.clear();
    looked_up_.clear();

    send_heartbeat();
    work();
}

void ConsumerReader::send_heartbeat() {
    send_request<wire::ConsumerGroupHeartbeatResponse>(
        coordinator(),
        [request = client_.request()](BrokerHost& broker, const auto& reply) {
            broker.coordinators().consumer_heartbeat(request, reply);
        },
        [this](ErrorCode code, const wire::ConsumerGroupHeartbeatResponse& answer) {
            if (static_cast<ErrorCode>(answer.error_code) == code)
                take(answer);
            else
                client_.sends_all_fields = true; // No coordinator responded.
            later(ms(100), [this] { send_heartbeat(); });
        });
}

bool ConsumerReader::owns(std::int32_t partition) const {
    return !client_.owned.empty() && client_.owned.begin()->second.contains(partition);
}

void ConsumerReader::take(const wire::ConsumerGroupHeartbeatResponse& answer) {
    client_.take(answer);
    generation_ = client_.epoch;

    std::erase_if(positions_, [this](const auto& entry) { return !owns(entry.first); });
    std::erase_if(looked_up_, [this](const auto& entry) { return !owns(entry.first); });

    if (client_.owned.empty()) return;
    for (const std::int32_t partition : client_.owned.begin()->second) {
        if (looked_up_.contains(partition)) continue;

        world_.count("KIP-848 partitions assigned");
        checks_.owns(group(), generation_, partition, id_);
        find_position(partition);
    }
}

void ConsumerReader::find_position(std::int32_t partition) {
    const std::uint64_t lookup_id = looked_up_[partition] = world_.rng.next();

    send_request<Coordinators::Positions>(
        coordinator(),
        [group = group(), partition](BrokerHost& broker, const auto& reply) {
            broker.coordinators().offsets(group, ApplicationChecks::source, {partition}, reply);
        },
        [this, partition, lookup_id](ErrorCode code, const Coordinators::Positions& positions) {
            const auto found = looked_up_.find(partition);
            if (found == looked_up_.end() || found->second != lookup_id) return; // Revoked meanwhile.
            if (code == ErrorCode::none) {
                positions_[partition] = positions.at(partition);
            } else {
                later(ms(20), [this, partition, lookup_id] {
                    const auto current = looked_up_.find(partition);
                    if (current != looked_up_.end() && current->second == lookup_id) find_position(partition);
                });
            }
        });
}

void ConsumerReader::work() {
    if (quiescing_ || positions_.empty()) return later(ms(50), [this] { work(); });
    read_and_commit([this](ErrorCode) { later(world_.between(ms(20), ms(200)), [this] { work(); }); });
}

} // namespace sim
