// Keeps the last 15 minutes of traffic by client ID, topic and direction, in bounded memory. Each call of
// tick() advances time by a second. One thread.
#pragma once

#include "api/commands/traffic_commands.h"
#include "metrics/sample.h"

#include <tuple>

namespace metrics {

class TrafficHistory {
public:
    /// When there are more, the least recently active flows are dropped.
    static constexpr std::size_t max_flows = 4096;

    void take(const Sample& sample);
    void tick();
    /// The window is extended to the start of its first five-second bucket.
    api::TrafficResponse describe(std::int32_t window_s) const;

private:
    struct Bucket {
        std::int64_t start = 0, records = 0, bytes = 0, errors = 0;
    };
    struct Flow {
        api::TopicTraffic latest;    ///< Without the members that depend on the window.
        std::vector<Bucket> buckets; ///< Those with traffic, oldest first.
        std::int64_t first_tick = 0, last_tick = 0, last_success_tick = -1;
    };
    using FlowKey = std::tuple<std::string, std::string, bool>; ///< Client ID, topic and direction.

    void add(const FlowKey& key, const api::ClientName& name, std::int16_t acks, const FlowSample& counts);
    void evict_flows();
    std::vector<std::string> groups_of(const std::string& client_id) const;

    std::map<FlowKey, Flow> flows_;
    std::map<std::pair<std::string, std::string>, std::int64_t>
        memberships_; ///< Client ID, group: last tick.
    std::int64_t current_tick_ = 0;
    std::optional<std::int64_t> truncated_tick_;
};

} // namespace metrics
