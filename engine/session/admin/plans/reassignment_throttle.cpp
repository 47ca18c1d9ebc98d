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

constexpr const char* throttled_leaders_key = "leader.replication.throttled.replicas";
constexpr const char* throttled_followers_key = "follower.replication.throttled.replicas";
constexpr std::string_view throttle_mark = "2147483647:";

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

client::ConfigChanges throttled_rates(const std::optional<std::string>& rate) {
    return {{"leader.replication.throttled.rate", rate}, {"follower.replication.throttled.rate", rate}};
}

/// Without brokers and replicas, this deletes both lists.
client::ConfigChanges throttled_replicas(const std::set<std::int32_t>& marked,
                                         const WantedThrottle::Replicas& replicas) {
    constexpr std::size_t max_bytes = 30'000; // Of a config value. The leaders throttle the rest.

    std::string followers;
    for (const std::int32_t broker : marked) followers += fmt::format(",{}{}", throttle_mark, broker);
    for (const std::string& replica : replicas.followers)
        if (followers.size() < max_bytes) followers += ',' + replica;
    const std::string leaders = fmt::format("{}", fmt::join(replicas.leaders, ","));

    client::ConfigChanges changes{{throttled_leaders_key, std::nullopt},
                                  {throttled_followers_key, std::nullopt}};
    if (!leaders.empty()) changes[throttled_leaders_key] = leaders.size() < max_bytes ? leaders : "*";
    if (!followers.empty()) changes[throttled_followers_key] = followers.substr(1);
    return changes;
}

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

/// Each broker takes only its own configs. The results are in the order of `brokers`.
client::Awaitable<std::vector<base::Result<>>> alter_throttle_rates(client::ClusterClient& client,
                                                                    const std::vector<std::int32_t>& brokers,
                                                                    const client::ConfigChanges& rates) {
    std::vector<client::Awaitable<base::Result<>>> requests;
    for (const std::int32_t broker : brokers) requests.push_back(client.alter_broker_config(broker, rates));
    return client::collect_concurrently(std::move(requests));
}

base::Error throttle_rate_error(std::int32_t broker, const base::Error& cause) {
    return {cause, fmt::format("broker {}: {}", broker, cause.detail)};
}

bool is_throttle_key(const std::string& key) {
    return key.find(".replication.throttled.") != std::string::npos;
}

struct OtherThrottle {
    std::string resource; ///< Such as "broker 1".
    std::string keys;     ///< Each follows a space. Empty if the resource has no throttle.
};

/// `throttles` must not be empty.
base::Error other_throttle_error(const std::vector<OtherThrottle>& throttles) {
    constexpr std::size_t max_commands = 12;

    std::string commands;
    for (std::size_t index = 0; index < std::min(throttles.size(), max_commands); ++index) {
        commands += fmt::format("{}ripariumctl config unset {}{}", index > 0 ? " && " : "",
                                throttles[index].resource, throttles[index].keys);
    }
    const std::string scope = throttles.size() > max_commands ? fmt::format("the first {} of {} throttles",
                                                                            max_commands, throttles.size())
                                                              : "it yourself";

    return {base::ErrorCategory::refused,
            fmt::format("The moves cannot start, because {} already has a replication throttle, which would "
                        "be lost. Use a throttle of 0, which sets none, or wait for the other reassignment. "
                        "kafka-reassign-partitions.sh removes its throttle only with --verify. "
                        "To remove {}, run on this cluster: {}",
                        throttles.front().resource, scope, commands)};
}

/// A broker may still show the rate that the previous plan has just removed, so a rate counts only if it
/// lasts.
client::Awaitable<base::Result<OtherThrottle>> read_other_rate(client::ClusterClient& client,
                                                               std::int32_t broker) {
    constexpr std::int8_t broker_source = 2;
    constexpr int max_checks = 5;

    for (int check = 1;; ++check) {
        const auto configs = co_await client.describe_config(client::ConfigResource::broker(broker));
        if (!configs) co_return configs.error();

        // Kafka may hide a rate's value, so its source decides.
        std::string keys;
        for (const client::TopicConfig& config : *configs)
            if (config.source == broker_source && is_throttle_key(config.name)) keys += ' ' + config.name;

        const OtherThrottle found{fmt::format("broker {}", broker), keys};
        if (keys.empty() || check == max_checks) co_return found;
        co_await pause_for(std::chrono::milliseconds(300));
    }
}

} // namespace

WantedThrottle::WantedThrottle(const api::Placement& placement, const std::vector<api::PartitionMove>& moves,
                               std::int64_t rate)
    : bytes_per_second(rate) {
    if (rate <= 0) return;

    for (const api::PartitionMove& move : moves) {
        const std::vector<std::int32_t> added = new_replicas_of(move);
        if (added.empty()) continue;

        const auto list = [&](std::vector<std::string>& entries, std::int32_t broker) {
            entries.push_back(fmt::format("{}:{}", move.key.partition, broker));
            if (placement.is_live(broker)) brokers.insert(broker);
        };
        Replicas& replicas = topics[move.key.topic];
        for (const std::int32_t broker : move.from) list(replicas.leaders, broker); // Any of them may lead.
        for (const std::int32_t broker : added) list(replicas.followers, broker);
    }
}

/// Takes over the marked throttles, except those of other topics that are moving.
client::Awaitable<base::Result<>> ReassignmentThrottle::read_marks(client::ClusterClient& client) {
    const auto topics = co_await client::list_topic_shapes(client, std::nullopt);
    if (!topics) co_return topics.error();

    std::vector<std::string> names;
    for (const auto& topic : *topics) names.push_back(topic.first);
    const auto overrides = co_await client::describe_topic_overrides(client, names, std::nullopt);
    if (!overrides) co_return overrides.error();
    const auto ongoing = co_await client::list_reassignments(client);
    if (!ongoing) co_return ongoing.error();

    // A mark that cannot be read must not count as removed.
    client::Rejections unread = overrides->rejections;
    std::erase_if(unread, [&](const auto& rejection) { return !own_.topics.contains(rejection.first); });
    if (const auto readable = check_topic_rejections(unread); !readable) co_return readable;

    std::set<std::string> moved_by_others;
    for (const auto& entry : *ongoing)
        if (!own_.topics.contains(entry.first.first)) moved_by_others.insert(entry.first.first);

    // An operator may have replaced the throttle of an earlier process. So its record counts only if the
    // marks were deleted with their topics.
    const auto exists = [&](const std::string& topic) { return topics->contains(topic); };
    if (!std::exchange(has_read_marks_, true) && std::ranges::any_of(own_.topics, exists))
        own_ = ThrottledResources();
    std::erase_if(own_.topics, std::not_fn(exists));

    shared_brokers_.clear();
    for (const auto& [topic, configs] : overrides->by_topic) {
        for (const std::int32_t broker : marked_brokers(configs)) {
            may_be_set_ = true;
            own_.brokers.insert(broker);
            if (moved_by_others.contains(topic))
                shared_brokers_.insert(broker);
            else
                own_.topics.insert(topic);
        }
    }
    co_return base::Result<>();
}

client::Awaitable<base::Result<>>
ReassignmentThrottle::check_no_other_throttle(client::ClusterClient& client, const WantedThrottle& wanted) {
    if (!has_read_marks_) {
        const auto read = co_await read_marks(client);
        if (!read) co_return read;
    }

    std::vector<client::Awaitable<base::Result<OtherThrottle>>> checks;
    for (const std::int32_t broker : wanted.brokers)
        if (!own_.brokers.contains(broker)) checks.push_back(read_other_rate(client, broker));
    const auto results = co_await client::collect_concurrently(std::move(checks));

    std::vector<OtherThrottle> others;
    for (const base::Result<OtherThrottle>& rate : results) {
        if (!rate) co_return rate.error();
        if (!rate->keys.empty()) others.push_back(*rate);
    }

    std::vector<std::string> names;
    for (const auto& topic : wanted.topics)
        if (!own_.topics.contains(topic.first)) names.push_back(topic.first);
    auto overrides = co_await client::describe_topic_overrides(client, names, std::nullopt);
    if (!overrides) co_return overrides.error();

    for (auto& [topic, configs] : overrides->by_topic) {
        hide_own_throttle(configs);
        std::string keys;
        for (const auto& [key, value] : configs)
            if (is_throttle_key(key) && !value.empty()) keys += ' ' + key;
        if (!keys.empty()) others.push_back({"topic " + topic, keys});
    }

    if (!others.empty()) co_return other_throttle_error(others);
    co_return check_topic_rejections(overrides->rejections);
}

client::Awaitable<base::Result<>> ReassignmentThrottle::check(client::ClusterClient& client,
                                                              const WantedThrottle& wanted) {
    if (wanted.brokers.empty()) co_return base::Result<>();
    const auto is_free = co_await check_no_other_throttle(client, wanted);
    if (!is_free) co_return is_free;

    TopicChanges lists;
    for (const auto& topic : wanted.topics) lists[topic.first] = throttled_replicas(wanted.brokers, {});
    const auto may_list = co_await alter_replica_lists(client, lists, true);
    if (!may_list) co_return may_list;

    const client::ConfigChanges rates = throttled_rates(std::to_string(wanted.bytes_per_second));
    co_return co_await client.alter_config(client::ConfigResource::broker(*wanted.brokers.begin()), rates,
                                           true);
}

client::Awaitable<base::Result<>> ReassignmentThrottle::set(client::ClusterClient& client,
                                                            const WantedThrottle& wanted) {
    const auto is_free = co_await check_no_other_throttle(client, wanted);
    if (!is_free) co_return is_free;

    may_be_set_ = true;
    own_.brokers.insert(wanted.brokers.begin(), wanted.brokers.end());
    TopicChanges lists;
    TopicChanges changed;
    for (const auto& [topic, replicas] : wanted.topics) {
        own_.topics.insert(topic);
        lists[topic] = throttled_replicas(own_.brokers, replicas);
        if (lists[topic] != sent_lists_[topic]) changed[topic] = lists[topic];
    }

    sent_lists_.clear(); // A request that fails may still take effect.
    const auto listed = co_await alter_replica_lists(client, changed, false);
    if (!listed) co_return listed;
    sent_lists_ = lists;

    const client::ConfigChanges rates = throttled_rates(std::to_string(wanted.bytes_per_second));
    std::vector<std::int32_t> brokers;
    for (const std::int32_t broker : wanted.brokers)
        if (sent_rates_[broker] != wanted.bytes_per_second) brokers.push_back(broker);
    const auto results = co_await alter_throttle_rates(client, brokers, rates);

    base::Result<> limited;
    for (std::size_t index = 0; index < brokers.size(); ++index) {
        sent_rates_[brokers[index]] = results[index] ? wanted.bytes_per_second : 0;
        if (!results[index]) limited = throttle_rate_error(brokers[index], results[index].error());
    }
    if (!limited) co_return limited;

    co_return co_await clear_topics_except(client, lists);
}

client::Awaitable<base::Result<>> ReassignmentThrottle::clear_topics_except(client::ClusterClient& client,
                                                                            const TopicChanges& kept) {
    TopicChanges cleared;
    for (const std::string& topic : own_.topics)
        if (!kept.contains(topic)) cleared[topic] = throttled_replicas({}, {});

    const auto done = co_await alter_replica_lists(client, cleared, false);
    if (done) std::erase_if(own_.topics, [&](const std::string& topic) { return cleared.contains(topic); });
    co_return done;
}

client::Awaitable<base::Result<>> ReassignmentThrottle::remove(client::ClusterClient& client,
                                                               const api::Placement& placement) {
    if (!may_be_set_) co_return base::Result<>();
    forget_sent();
    const auto read = co_await read_marks(client);
    if (!read) co_return read;

    std::erase_if(own_.brokers, [&](std::int32_t broker) { return shared_brokers_.contains(broker); });
    const std::vector<std::int32_t> brokers(own_.brokers.begin(), own_.brokers.end());
    const client::ConfigChanges no_rates = throttled_rates({});
    const auto results = co_await alter_throttle_rates(client, brokers, no_rates);

    base::Result<> removed;
    for (std::size_t index = 0; index < brokers.size(); ++index) {
        const base::Result<>& done = results[index];
        if (done || done.error().code == kafka::ErrorCode::broker_id_not_registered)
            own_.brokers.erase(brokers[index]);
        else if (placement.is_live(brokers[index]))
            removed = throttle_rate_error(brokers[index], done.error());
    }
    if (!removed) co_return removed;

    TopicChanges marks;
    if (!own_.brokers.empty() && !own_.topics.empty())
        marks[*own_.topics.begin()] = throttled_replicas(own_.brokers, {});
    const auto marked = co_await alter_replica_lists(client, marks, false);
    if (!marked) co_return marked;

    const auto cleared = co_await clear_topics_except(client, marks);
    if (cleared) may_be_set_ = has_read_marks_ = false;
    co_return cleared;
}

void ReassignmentThrottle::forget_sent() {
    sent_lists_.clear();
    sent_rates_.clear();
}

void hide_own_throttle(std::map<std::string, std::string>& overrides) {
    if (marked_brokers(overrides).empty()) return;
    overrides.erase(throttled_leaders_key);
    overrides.erase(throttled_followers_key);
}

} // namespace admin
