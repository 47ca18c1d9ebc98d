#include "metrics/traffic_history.h"

#include <algorithm>

namespace metrics {

namespace {

constexpr std::int64_t traffic_bucket_s = 5;
/// Members send a heartbeat every few seconds, so a full table keeps the current ones.
constexpr std::int64_t active_membership_s = 10;

std::string bounded_name(const std::string& name) {
    return name.substr(0, ClientSample::max_name_bytes);
}

} // namespace

void TrafficHistory::take(const Sample& sample) {
    for (const auto& [name, client] : sample.clients) {
        const std::string id = bounded_name(name.id);
        if (client.topics_truncated) truncated_tick_ = current_tick_;

        for (const auto& [topic, counts] : client.produced)
            add({id, topic, true}, name, client.weak_acks.value_or(-1), counts);
        for (const auto& [topic, counts] : client.fetched) add({id, topic, false}, name, -1, counts);
        for (const std::string& group : client.groups) {
            if (memberships_.size() < max_flows || memberships_.contains({id, group}))
                memberships_[{id, group}] = current_tick_;
        }
    }
}

void TrafficHistory::add(const FlowKey& key, const api::ClientName& name, std::int16_t acks,
                         const FlowSample& counts) {
    if (flows_.size() >= max_flows && !flows_.contains(key)) evict_flows();
    const auto [at, is_new] = flows_.try_emplace(key);
    Flow& flow = at->second;
    if (is_new) flow.first_tick = current_tick_;
    flow.last_tick = current_tick_;
    if (counts.bytes > 0) flow.last_success_tick = current_tick_;
    flow.latest.software = bounded_name(name.software);
    flow.latest.version = bounded_name(name.version);
    flow.latest.acks = acks;
    if (counts.errors > 0) flow.latest.last_error = kafka::name(counts.last_error);

    const std::int64_t start = current_tick_ - current_tick_ % traffic_bucket_s;
    if (flow.buckets.empty() || flow.buckets.back().start != start) {
        std::erase_if(flow.buckets, [&](const Bucket& old) {
            return old.start < start - api::DescribeTraffic::max_window_s;
        });
        flow.buckets.push_back({.start = start});
    }
    flow.buckets.back().records += counts.records;
    flow.buckets.back().bytes += counts.bytes;
    flow.buckets.back().errors += counts.errors;
}

/// Drops a quarter. Of the flows that are still active, the newest go first, so that a flood of client IDs
/// does not displace steady clients.
void TrafficHistory::evict_flows() {
    std::vector<std::map<FlowKey, Flow>::iterator> order;
    for (auto at = flows_.begin(); at != flows_.end(); ++at) order.push_back(at);

    std::ranges::sort(order, {}, [this](const auto& at) {
        return std::pair(std::min(at->second.last_tick, current_tick_ - traffic_bucket_s),
                         -at->second.first_tick);
    });

    order.resize(max_flows / 4);
    for (const auto& at : order) flows_.erase(at);
    truncated_tick_ = current_tick_;
}

void TrafficHistory::tick() {
    ++current_tick_;
    const std::int64_t oldest = current_tick_ - api::DescribeTraffic::max_window_s;
    std::erase_if(flows_, [&](const auto& flow) { return flow.second.last_tick < oldest; });
    const std::int64_t oldest_membership =
        memberships_.size() < max_flows ? oldest : current_tick_ - active_membership_s;
    std::erase_if(memberships_, [&](const auto& member) { return member.second < oldest_membership; });
}

std::vector<std::string> TrafficHistory::groups_of(const std::string& client_id) const {
    std::vector<std::string> groups;
    for (auto at = memberships_.lower_bound({client_id, {}});
         at != memberships_.end() && at->first.first == client_id && groups.size() < ClientSample::max_groups;
         ++at)
        groups.push_back(at->first.second);
    return groups;
}

api::TrafficResponse TrafficHistory::describe(std::int32_t window_s) const {
    const std::int64_t window_start = std::max<std::int64_t>(
        0, current_tick_ - std::clamp(window_s, 1, api::DescribeTraffic::max_window_s));
    const std::int64_t from = window_start - window_start % traffic_bucket_s;

    api::TrafficResponse response;
    response.truncated = truncated_tick_ >= from;
    for (const auto& [key, flow] : flows_) {
        if (flow.last_tick < from) continue;

        api::TopicTraffic& traffic = response.traffic.emplace_back(flow.latest);
        std::tie(traffic.client_id, traffic.topic, traffic.produced) = key;
        traffic.failing = flow.last_success_tick < flow.last_tick;
        if (!traffic.produced) traffic.groups = groups_of(traffic.client_id);

        const auto seconds = static_cast<double>(std::max(current_tick_, flow.last_tick + 1) -
                                                 std::max(from, flow.first_tick));
        for (const Bucket& bucket : flow.buckets) {
            if (bucket.start < from) continue;
            traffic.records_rate += static_cast<double>(bucket.records) / seconds;
            traffic.bytes_rate += static_cast<double>(bucket.bytes) / seconds;
            traffic.errors += bucket.errors;
        }

        // The first bucket can begin before the window, which must not make an idle client look active.
        if (flow.last_success_tick < window_start) traffic.records_rate = traffic.bytes_rate = 0;
        if (traffic.errors == 0) traffic.last_error.clear();
    }

    return response;
}

} // namespace metrics
