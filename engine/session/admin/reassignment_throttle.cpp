#include "session/admin/reassignment_throttle.h"

#include "base/text.h"
#include "kafka/client/admin/bulk.h"
#include "kafka/client/admin/reassignments.h"
#include "session/admin/awaitables.h"

#include <charconv>
#include <fmt/format.h>
#include <set>

namespace admin {
namespace {

constexpr const char* throttled_leaders_key = "leader.replication.throttled.replicas";
constexpr const char* throttled_followers_key = "follower.replication.throttled.replicas";
constexpr std::string_view throttle_mark = "2147483647:";

struct OwnThrottles {
    std::set<std::int32_t> brokers;
    std::set<std::string> topics;

    OwnThrottles() = default;
};

std::set<std::int32_t> marked_brokers(const std::map<std::string, std::string>& overrides) {
    std::set<std::int32_t> brokers;
    if (!overrides.contains(throttled_followers_key)) return brokers;

    for (const std::string& replica : base::split(overrides.at(throttled_followers_key), ',')) {
        if (std::int32_t id = 0;
            replica.starts_with(throttle_mark) &&
            std::from_chars(replica.data() + throttle_mark.size(), replica.data() + replica.size(), id).ec ==
                std::errc())
            brokers.insert(id);
    }
    return brokers;
}

client::Awaitable<base::Result<OwnThrottles>> find_own_throttles(client::ClusterClient& client) {
    const auto topics = co_await client::list_topic_shapes(client, std::nullopt);
    if (!topics) co_return topics.error();

    std::vector<std::string> names;
    for (const auto& topic : *topics) names.push_back(topic.first);
    const auto overrides = co_await client::describe_topic_overrides(client, names, std::nullopt);
    if (!overrides) co_return overrides.error();

    OwnThrottles own;
    for (const auto& [name, config] : overrides->by_topic) {
        for (const std::int32_t broker : marked_brokers(config)) {
            own.brokers.insert(broker);
            own.topics.insert(name);
        }
    }
    co_return own;
}

client::ConfigChanges throttled_rates(const std::optional<std::string>& rate) {
    return {{"leader.replication.throttled.rate", rate}, {"follower.replication.throttled.rate", rate}};
}

client::ConfigChanges throttled_replicas(const std::optional<std::string>& followers) {
    return {{throttled_leaders_key, followers ? std::optional<std::string>("*") : std::nullopt},
            {throttled_followers_key, followers}};
}

/// By topic.
std::map<std::string, std::string> follower_lists(const ReassignmentThrottle& throttle) {
    constexpr std::size_t max_bytes = 30'000; // Of a config value. The leaders throttle the rest.

    std::map<std::string, std::string> lists;
    for (const client::Reassignment& move : throttle.moves) {
        std::string& list = lists[move.topic];
        if (list.empty()) {
            for (const std::int32_t broker : throttle.brokers)
                list += fmt::format("{}{}{}", list.empty() ? "" : ",", throttle_mark, broker);
        }
        for (const std::int32_t broker : move.replicas)
            if (list.size() < max_bytes) list += fmt::format(",{}:{}", move.partition, broker);
    }

    return lists;
}

client::Awaitable<base::Result<>> await_idle_topics(client::ClusterClient& client,
                                                    const std::set<std::string>& topics) {
    std::vector<client::Reassignment> any;
    for (const std::string& topic : topics) {
        any.emplace_back().topic = topic;
        any.back().partition = -1;
    }

    for (;;) {
        // The pause comes first, because a throttle is set just before its reassignment starts.
        co_await pause_for(std::chrono::milliseconds(500));
        const auto ongoing = co_await client::is_reassigning(client, any);
        if (!ongoing) co_return ongoing.error();
        if (!*ongoing) co_return base::Result<>();
    }
}

base::Result<> check_no_throttle_config(const base::Result<std::vector<client::TopicConfig>>& configs,
                                        const std::string& resource) {
    constexpr std::int8_t topic_source = 1, broker_source = 2;
    if (!configs) return configs.error();

    std::string keys;
    // Kafka may hide a rate's value, so its source decides.
    for (const client::TopicConfig& config : *configs) {
        if ((config.source == topic_source || config.source == broker_source) && config.value != "" &&
            config.name.find(".replication.throttled.") != std::string::npos)
            keys += ' ' + config.name;
    }
    if (keys.empty()) return {};

    return base::Error(
        base::ErrorCategory::invalid_argument,
        fmt::format(
            "Nothing was changed, because {0} already has a replication throttle, which "
            "would be lost. Reassign without a throttle, or wait for the other "
            "reassignment. To remove that throttle, run on this cluster: ripariumctl config unset {0}{1}",
            resource, keys));
}

} // namespace

client::Awaitable<base::Result<>> check_unthrottled(client::ClusterClient& client,
                                                    ReassignmentThrottle wanted) {
    auto own = co_await find_own_throttles(client);
    if (!own) co_return own.error();

    for (const std::int32_t broker : wanted.brokers) {
        if (own->brokers.contains(broker)) continue;
        const auto configs = co_await client.describe_config(client::ConfigResource::broker(broker));
        const auto checked = check_no_throttle_config(configs, fmt::format("broker {}", broker));
        if (!checked) co_return checked;
    }

    for (const client::Reassignment& move : wanted.moves) {
        const std::string& topic = move.topic;
        if (!own->topics.insert(topic).second) continue;
        const auto configs = co_await client.describe_topic_config(topic);
        const auto checked = check_no_throttle_config(configs, "topic " + topic);
        if (!checked) co_return checked;
    }

    co_return base::Result<>();
}

client::Awaitable<base::Result<>> set_throttle(client::ClusterClient& client,
                                               ReassignmentThrottle throttled) {
    const std::map<std::string, std::string> lists = follower_lists(throttled);
    for (const auto& list : lists) {
        const client::ConfigChanges replicas = throttled_replicas(list.second);
        const auto done = co_await client.alter_topic_config(list.first, replicas);
        if (!done) co_return done;
    }
    if (lists.empty()) co_return base::Result<>();

    const client::ConfigChanges rates = throttled_rates(std::to_string(throttled.bytes_per_second));
    for (const std::int32_t broker : throttled.brokers) {
        const auto done = co_await client.alter_broker_config(broker, rates);
        if (!done) co_return done;
    }
    co_return base::Result<>();
}

client::Awaitable<base::Result<>> remove_throttles_when_idle(client::ClusterClient& client,
                                                             ReassignmentThrottle known) {
    OwnThrottles own;
    if (!known.moves.empty()) own.brokers.insert(known.brokers.begin(), known.brokers.end());
    for (const client::Reassignment& move : known.moves) own.topics.insert(move.topic);

    // Reassignments share the brokers' rates, and another may start during the wait.
    for (std::size_t idle = 0;; idle = own.topics.size()) {
        auto found = co_await find_own_throttles(client);
        if (!found) co_return found.error();

        own.brokers.merge(found->brokers);
        own.topics.merge(found->topics);
        if (own.topics.size() == idle) break;

        const auto ended = co_await await_idle_topics(client, own.topics);
        if (!ended) co_return ended;
    }

    const client::ConfigChanges rates = throttled_rates({}), replicas = throttled_replicas({});
    base::Result<> first;
    for (const std::int32_t broker : own.brokers) {
        const auto done = co_await client.alter_broker_config(broker, rates);
        if (!done && kafka::retriable(done.error().code))
            co_return done; // The marks stay for a later attempt.
        if (first && !done && done.error().code != kafka::ErrorCode::broker_id_not_registered) first = done;
    }

    for (const std::string& topic : own.topics) {
        const auto done = co_await client.alter_topic_config(topic, replicas);
        if (first && !done && done.error().code != kafka::ErrorCode::unknown_topic_or_partition) first = done;
    }

    co_return first;
}

void hide_own_throttle(std::map<std::string, std::string>& overrides) {
    if (marked_brokers(overrides).empty()) return;
    overrides.erase(throttled_leaders_key);
    overrides.erase(throttled_followers_key);
}

} // namespace admin
