#include "sim/application.h"

#include "kafka/metadata/topic_names.h"

#include <algorithm>

namespace sim {

using kafka::ErrorCode;

namespace {

constexpr Duration retry_pause = ms(20);
constexpr Duration heartbeat_interval = ms(150);

} // namespace

// ---- Application

void Application::start() {
    world_.start(host_);
    running_ = true;
    leaders_.clear();
    begin();
}

void Application::stop() {
    if (!std::exchange(running_, false)) return;
    world_.die(host_);
    cluster_.network.died(host_);
}

Key Application::key(std::string_view topic, std::int32_t partition) const {
    return {cluster_.topics.find(topic)->second.first, partition};
}

std::int32_t Application::partitions_of(std::string_view topic) const {
    return cluster_.topics.find(topic)->second.second;
}

HostId Application::target(const Key& key) {
    const auto known = leaders_.find(key);
    if (known != leaders_.end() && cluster_.brokers.contains(known->second)) return known->second;
    return leaders_[key] = 1 + world_.pick(static_cast<int>(cluster_.brokers.size()));
}

// ---- Worker

Key Worker::coordinator() const {
    return key(metadata::consumer_offsets_topic);
}

wire::OffsetCommitRequest Worker::commit_request(std::int32_t partition, std::int64_t offset) const {
    wire::OffsetCommitRequest request;
    request.group_id = group_;
    request.member_id = id_;
    request.generation_id_or_member_epoch = generation_;

    auto& topic = request.topics.emplace_back();
    topic.name = ApplicationChecks::source;
    auto& row = topic.partitions.emplace_back();
    row.partition_index = partition;
    row.committed_offset = offset;
    return request;
}

void Worker::read_and_commit(const std::function<void(ErrorCode)>& committed) {
    const auto chosen = std::next(positions_.begin(), world_.pick(static_cast<int>(positions_.size())));
    const std::int32_t partition = chosen->first;
    const std::int64_t offset = chosen->second += world_.pick(5);
    reached_[{generation_, partition}] = offset;

    send_request<EmptyResponse>(
        coordinator(),
        [request = commit_request(partition, offset)](BrokerHost& broker, const auto& reply) {
            broker.coordinators().commit(request, {}, reply);
        },
        [this, partition, offset, committed](ErrorCode code, const EmptyResponse&) {
            if (code == ErrorCode::none) checks_.offset_confirmed(group(), partition, offset);
            committed(code);
        });
}

// ---- Member

void Member::begin() {
    id_.clear();
    generation_ = -1;
    reached_.clear();
    join();
}

void Member::join() {
    positions_.clear();
    assignment_.clear();
    must_join_ = false;
    ++heartbeat_id_;

    wire::JoinGroupRequest request;
    request.group_id = group_;
    request.member_id = id_;
    request.session_timeout_ms = 1000;
    request.rebalance_timeout_ms = 1000;
    request.protocol_type = "consumer";
    request.protocols.emplace_back().name = "range";

    send_request<wire::JoinGroupResponse>(
        coordinator(),
        [request](BrokerHost& broker, const auto& reply) { broker.coordinators().join(request, reply); },
        [this](ErrorCode code, const wire::JoinGroupResponse& response) {
            if (code == ErrorCode::none) return joined(response);
            if (code == ErrorCode::member_id_required) id_ = response.member_id;
            refused(code);
            later(code == ErrorCode::member_id_required ? Duration() : retry_pause, [this] { join(); });
        });
}

void Member::joined(const wire::JoinGroupResponse& joined) {
    generation_ = joined.generation_id;
    id_ = joined.member_id;

    wire::SyncGroupRequest request;
    request.group_id = group_;
    request.member_id = id_;
    request.generation_id = generation_;

    for (const auto& member : joined.members) request.assignments.emplace_back().member_id = member.member_id;
    for (std::int32_t i = 0; i < partitions_of(ApplicationChecks::source) && !request.assignments.empty();
         ++i) {
        request.assignments[static_cast<std::size_t>(i) % request.assignments.size()].assignment.push_back(
            static_cast<base::Byte>(i));
    }

    send_request<wire::SyncGroupResponse>(
        coordinator(),
        [request](BrokerHost& broker, const auto& reply) { broker.coordinators().sync(request, reply); },
        [this](ErrorCode code, const wire::SyncGroupResponse& response) {
            if (code == ErrorCode::none) return on_assignment(response);
            refused(code);
            later(retry_pause, [this] { join(); });
        });
}

void Member::on_assignment(const wire::SyncGroupResponse& synced) {
    world_.count("assignments received");
    for (const base::Byte partition : synced.assignment) {
        assignment_.push_back(partition);
        checks_.owns(group_, generation_, partition, id_);
    }
    send_heartbeat(generation_);
    find_positions();
}

void Member::find_positions() {
    if (must_join_) return join();
    if (assignment_.empty()) return assigned();

    send_request<Coordinators::Positions>(
        coordinator(),
        [group = group_, part = assignment_](BrokerHost& broker, const auto& reply) {
            broker.coordinators().offsets(group, ApplicationChecks::source, part, reply);
        },
        [this](ErrorCode code, const Coordinators::Positions& positions) {
            if (code != ErrorCode::none) return later(retry_pause, [this] { find_positions(); });
            for (const auto& [partition, offset] : positions)
                positions_[partition] = std::max(offset, reached_[{generation_, partition}]);
            assigned();
        });
}

void Member::send_heartbeat(std::int32_t generation) {
    wire::HeartbeatRequest request;
    request.group_id = group_;
    request.member_id = id_;
    request.generation_id = generation;

    const std::uint64_t heartbeat_id = ++heartbeat_id_;
    send_request<EmptyResponse>(
        coordinator(),
        [request](BrokerHost& broker, const auto& reply) { broker.coordinators().heartbeat(request, reply); },
        [this, generation, heartbeat_id](ErrorCode code, const EmptyResponse&) {
            if (heartbeat_id != heartbeat_id_) return;

            refused(code);
            later(heartbeat_interval, [this, generation, heartbeat_id] {
                if (heartbeat_id == heartbeat_id_) send_heartbeat(generation);
            });
        });
}

void Member::refused(ErrorCode code) {
    switch (code) {
    case ErrorCode::unknown_member_id:
        id_.clear();
        [[fallthrough]];
    case ErrorCode::illegal_generation:
    case ErrorCode::rebalance_in_progress:
        must_join_ = true;
        return;
    default:
        return; // The caller retries.
    }
}

// ---- Reader

void Reader::work() {
    if (must_join()) return join();
    if (quiescing_ || positions_.empty()) return later(ms(50), [this] { work(); });
    read_and_commit([this](ErrorCode code) {
        refused(code);
        later(world_.between(ms(20), ms(200)), [this] { work(); });
    });
}

} // namespace sim
