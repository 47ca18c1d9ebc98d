#include "session/admin/plans/reassignment_throttle.h"

#include "base/text.h"
#include "kafka/client/admin/bulk.h"
#include "kafka/client/admin/reassignments.h"
#include "kafka/client/concurrently.h"
#include "session/admin/awaitables.h"
#include "session/admin/plans/plan_execution.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace admin {
namespace {

/// A topic that was deleted needs no throttle.
base::Result<> check_topic_rejections(const client::Rejections& rejections) {
    for (const auto& [topic, error] : rejections) {
        if (error.code != kafka::ErrorCode::unknown_topic_or_partition)
            return base::Error(error, fmt::format("topic {}: {}", topic, error.detail));
    }
    return {};
}

client::Awaitable<base::Result<>>
alter_replica_lists(client::ClusterClient& client,
                    const std::map<std::string, client::ConfigChanges>& changes, bool validate_only) {
    if (changes.empty()) co_return base::Result<>();
    const auto rejections = co_await client::alter_topic_configs(client, changes, validate_only);
    if (!rejections) co_return rejections.error();
    co_return check_topic_rejections(*rejections);
}

base::Error throttle_rate_error(std::int32_t broker, const base::Error& cause) {
    return {cause, fmt::format("broker {}: {}", broker, cause.detail)};
}

/// Takes one layer of a rate. The sources are those of DescribeConfigs.
void add_rate_layer(ThrottleRate& rate, std::int8_t source, const std::optional<std::string>& text) {
    constexpr std::int8_t of_broker = 2, of_all_brokers = 3, from_file = 4;

    std::int64_t value = ThrottleRate::hidden;
    if (text) std::from_chars(text->data(), text->data() + text->size(), value);

    // The versions that hide the value also ignore it in server.properties.
    if (source == of_broker) rate.of_broker = value;
    if (source == of_all_brokers || (source == from_file && text && !rate.inherited)) rate.inherited = value;
}

client::Awaitable<base::Result<>> read_throttle_rates(client::ClusterClient& client, std::int32_t broker,
                                                      std::map<std::string, ThrottleRate>& rates) {
    const std::vector<std::string> keys(throttle_rate_keys.begin(), throttle_rate_keys.end());
    const auto layers = co_await client::describe_broker_layers(client, broker, keys);
    if (!layers) co_return throttle_rate_error(broker, layers.error());

    for (const std::string& key : keys) rates.try_emplace(key);
    for (const client::TopicConfig& layer : *layers)
        if (rates.contains(layer.name)) add_rate_layer(rates[layer.name], layer.source, layer.value);

    co_return base::Result<>();
}

} // namespace

client::Awaitable<base::Result<>> ReassignmentThrottle::read_topics(client::ClusterClient& client,
                                                                    const api::Placement& placement,
                                                                    const WantedThrottle& wanted) {
    std::set<std::string> needed = own_.topics;
    for (const auto& topic : wanted.topics) needed.insert(topic.first);

    std::set<std::string> asked = needed;
    if (!has_read_marks_) {
        for (const api::Placement::Partition& partition : placement.partitions) {
            asked.insert(partition.key.topic);
        }
    }

    const std::vector<std::string> names(asked.begin(), asked.end());
    auto overrides = co_await client::describe_topic_overrides(client, names, std::nullopt);
    if (!overrides) co_return overrides.error();

    for (const std::string& name : names)
        if (!overrides->rejections.contains(name)) configs_.topics[name] = overrides->by_topic[name];

    // A mark that cannot be read must not count as removed.
    std::erase_if(overrides->rejections,
                  [&](const auto& rejection) { return !needed.contains(rejection.first); });
    co_return check_topic_rejections(overrides->rejections);
}

client::Awaitable<base::Result<>> ReassignmentThrottle::read(client::ClusterClient& client,
                                                             const api::Placement& placement,
                                                             const WantedThrottle& wanted) {
    configs_ = ThrottleConfigs();
    if (wanted.topics.empty() && own_.empty() && !follows_another_) co_return base::Result<>();

    const auto topics = co_await read_topics(client, placement, wanted);
    if (!topics) co_return topics;
    if (!std::exchange(has_read_marks_, true)) own_ = marked_resources(configs_, own_);

    // A broker that counts as dead may only be slow, and then its rate must not be removed unread.
    std::set<std::int32_t> brokers = own_.brokers;
    brokers.insert(wanted.brokers.begin(), wanted.brokers.end());
    std::vector<client::Awaitable<base::Result<>>> requests;
    for (const std::int32_t id : brokers)
        requests.push_back(read_throttle_rates(client, id, configs_.brokers[id]));
    const auto results = co_await client::collect_concurrently(std::move(requests));

    auto result = results.begin();
    for (const std::int32_t id : brokers) {
        for (auto& [key, rate] : configs_.brokers[id]) rate.last_sent = sent_rates_[id];

        const base::Result<>& done = *result++;
        if (!done && placement.is_live(id)) co_return done;
        if (!done) configs_.brokers.erase(id);
    }

    co_return base::Result<>();
}

client::Awaitable<base::Result<>> ReassignmentThrottle::check(client::ClusterClient& client,
                                                              const api::Placement& placement,
                                                              const WantedThrottle& wanted) {
    constexpr int max_checks = 5;
    if (wanted.brokers.empty()) co_return base::Result<>();

    // A broker may still show the rate that the previous plan has just removed.
    for (int check = 1;; ++check) {
        const auto done = co_await read(client, placement, wanted);
        if (!done) co_return done;

        std::string obstacle = conflict(wanted);
        if (obstacle.empty()) obstacle = hidden_rate_conflict(configs_, own_);
        if (obstacle.empty()) break;
        if (check == max_checks)
            co_return base::Error(base::ErrorCategory::refused, "Nothing was changed. " + obstacle);
        co_await pause_for(std::chrono::milliseconds(300));
    }

    std::map<std::string, ConfigEdits> lists;
    for (const auto& topic : wanted.topics) lists[topic.first][throttled_leaders_key] = "*";
    const auto may_list = co_await alter_replica_lists(client, lists, true);
    if (!may_list) co_return may_list;

    ConfigEdits rates;
    rates[throttle_rate_keys[0]] = std::to_string(wanted.bytes_per_second);
    co_return co_await client.alter_config(client::ConfigResource::broker(*wanted.brokers.begin()), rates,
                                           true);
}

client::Awaitable<base::Result<>> ReassignmentThrottle::update(client::ClusterClient& client,
                                                               const WantedThrottle& wanted,
                                                               const ForeignMoves& foreign) {
    ThrottleUpdate changes(configs_, wanted, foreign, own_);
    const auto lists = changes.lists();
    const auto listed = co_await alter_replica_lists(client, lists, false);
    if (!listed) co_return listed;

    // Each broker takes only its own configs.
    std::vector<client::Awaitable<base::Result<>>> requests;
    for (const auto& [broker, edits] : changes.rates())
        requests.push_back(client.alter_broker_config(broker, edits));
    const auto results = co_await client::collect_concurrently(std::move(requests));

    auto result = results.begin();
    for (const auto& [broker, edits] : changes.rates()) {
        const base::Result<>& done = *result++;
        if (done) sent_rates_[broker] = wanted.bytes_per_second;
        if (done || done.error().code == kafka::ErrorCode::broker_id_not_registered)
            changes.on_rates_sent(broker);
        else if (configs_.brokers.contains(broker))
            co_return throttle_rate_error(broker, done.error());
    }
    actual_rate_ = changes.actual_rate();

    const auto unneeded = changes.unneeded_lists();
    const auto cleared = co_await alter_replica_lists(client, unneeded, false);
    if (cleared) changes.on_unneeded_lists_sent();

    // The lists of another team's plan may be out of reach. They must not hold up the moves.
    co_return wanted.topics.empty() ? cleared : base::Result<>();
}

} // namespace admin
