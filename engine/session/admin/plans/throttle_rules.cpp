#include "session/admin/plans/throttle_rules.h"

#include "base/hash.h"
#include "base/text.h"

#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace admin {
namespace {

constexpr std::string_view broker_mark = "2147483647:", rate_mark = "2147483646:",
                           checksum_mark = "2147483645:";

/// Kafka parses both parts of an entry as 32-bit integers.
std::int64_t marked_form(std::int64_t rate) {
    return rate & INT32_MAX;
}

std::string list_at(const ConfigOverrides& topic, const std::string& key) {
    return topic.contains(key) ? topic.at(key) : "";
}

std::set<std::int32_t> marked_values(const ConfigOverrides& topic, std::string_view mark) {
    std::set<std::int32_t> values;
    for (const std::string& entry : base::split(list_at(topic, throttled_followers_key), ',')) {
        if (!entry.starts_with(mark)) continue;

        std::int32_t value = 0;
        const auto parsed = std::from_chars(entry.data() + mark.size(), entry.data() + entry.size(), value);
        if (parsed.ec == std::errc()) values.insert(value);
    }

    return values;
}

/// Ignores the order, because other tools sort a list when they remove their entries from it.
std::int32_t list_checksum(const std::string& leaders, const std::string& followers) {
    std::uint32_t sum = 0;
    for (const std::string& entry : base::split(leaders + ',' + followers, ',')) {
        if (!entry.empty() && !entry.starts_with(checksum_mark))
            sum += static_cast<std::uint32_t>(base::murmur2(base::as_bytes(entry)));
    }

    return static_cast<std::int32_t>(sum & INT32_MAX);
}

bool throttles_all(const ConfigOverrides& topic, const WantedThrottle::Replicas& replicas) {
    const auto covers = [&](const char* key, const std::vector<std::string>& entries) {
        const std::string list = ',' + list_at(topic, key) + ',';
        const auto is_listed = [&](const std::string& entry) {
            return list.find(',' + entry + ',') != list.npos;
        };
        return list == ",*," || std::ranges::all_of(entries, is_listed);
    };

    return covers(throttled_leaders_key, replicas.leaders) ||
           covers(throttled_followers_key, replicas.followers);
}

bool has_foreign_lists(const ConfigOverrides& topic) {
    const bool has_lists =
        !list_at(topic, throttled_leaders_key).empty() || !list_at(topic, throttled_followers_key).empty();
    return has_lists && !has_own_throttle(topic);
}

bool is_foreign_rate(std::int32_t broker, const ThrottleRate& rate, const ThrottledResources& own) {
    if (!rate.of_broker) return false;

    const bool has_own_value =
        rate.of_broker == ThrottleRate::hidden || own.rates.contains(marked_form(*rate.of_broker));
    return !own.brokers.contains(broker) || !has_own_value;
}

bool has_hidden_rate(const ThrottleConfigs& configs, std::int32_t broker) {
    const auto is_hidden = [](const auto& entry) { return entry.second.of_broker == ThrottleRate::hidden; };
    return configs.brokers.contains(broker) && std::ranges::any_of(configs.brokers.at(broker), is_hidden);
}

/// Without marks and replicas, this deletes both lists.
ConfigEdits replica_lists(const ThrottledResources& marked, const WantedThrottle::Replicas& replicas) {
    constexpr std::size_t max_bytes = 30'000; // Of a config value. The leaders throttle the rest.

    std::string followers;
    for (const std::int32_t broker : marked.brokers) followers += fmt::format(",{}{}", broker_mark, broker);
    for (const std::int64_t rate : marked.rates) followers += fmt::format(",{}{}", rate_mark, rate);
    for (const std::string& replica : replicas.followers)
        if (followers.size() < max_bytes) followers += ',' + replica;

    std::string leaders = fmt::format("{}", fmt::join(replicas.leaders, ","));
    if (leaders.size() >= max_bytes) leaders = "*";
    if (!followers.empty())
        followers += fmt::format(",{}{}", checksum_mark, list_checksum(leaders, followers));

    ConfigEdits edits{{throttled_leaders_key, std::nullopt}, {throttled_followers_key, std::nullopt}};
    if (!leaders.empty()) edits[throttled_leaders_key] = leaders;
    if (!followers.empty()) edits[throttled_followers_key] = followers.substr(1);
    return edits;
}

std::string conflict_text(const std::string& resource, const char* key, const char* other_key) {
    return fmt::format("Another tool has set a replication throttle on {0}. Remove it with that tool, or run "
                       "on this cluster: ripariumctl config unset {0} {1} {2}",
                       resource, key, other_key);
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

ThrottleUpdate::ThrottleUpdate(const ThrottleConfigs& configs, const WantedThrottle& wanted,
                               ForeignMoves foreign, ThrottledResources& own)
    : configs_(configs), wanted_(wanted), foreign_(std::move(foreign)), own_(own) {
    forget_replaced();

    if (wanted.topics.empty()) {
        for (const std::int32_t broker : own.brokers) remove_rates(broker);
        return;
    }

    for (const std::int32_t broker : wanted.brokers)
        for (const auto& [key, rate] : configs.brokers.at(broker)) set_rate(broker, key, rate);

    for (const auto& [broker, edits] : rates_) own.brokers.insert(broker);
    own.rates.merge(new_rates_);
}

/// A throttle that is merely absent stays recorded, because a broker shows a change only after a moment.
void ThrottleUpdate::forget_replaced() {
    std::erase_if(own_.topics, [&](const std::string& topic) {
        return !configs_.topics.contains(topic) || has_foreign_lists(configs_.topics.at(topic));
    });

    for (const auto& [broker, rates] : configs_.brokers) {
        const auto is_foreign = [this, id = broker](const auto& entry) {
            const bool may_be_replaced =
                entry.second.of_broker == ThrottleRate::hidden && foreign_.involves(id);
            return may_be_replaced || is_foreign_rate(id, entry.second, own_);
        };
        if (std::ranges::all_of(rates, is_foreign)) own_.brokers.erase(broker);
    }
}

void ThrottleUpdate::set_rate(std::int32_t broker, const std::string& key, const ThrottleRate& rate) {
    const std::int64_t target = std::min(wanted_.bytes_per_second, rate.inherited.value_or(INT64_MAX));
    const bool is_locked = is_foreign_rate(broker, rate, own_) ||
                           (rate.of_broker && rate.of_broker < target && foreign_.involves(broker));

    const std::int64_t actual = is_locked ? *rate.of_broker : target;
    const bool is_hidden = actual == ThrottleRate::hidden || actual_rate_ == ThrottleRate::hidden;
    actual_rate_ = is_hidden ? ThrottleRate::hidden : std::max(actual, actual_rate_.value_or(0));

    // After a restart, only the marks tell what was sent.
    const bool was_sent = rate.last_sent > 0 ? rate.last_sent == wanted_.bytes_per_second
                                             : own_.rates == std::set{marked_form(target)};
    const bool is_present = rate.of_broker == ThrottleRate::hidden ? was_sent : rate.of_broker == target;
    if (is_locked || target == ThrottleRate::hidden || is_present) return;

    rates_[broker][key] = std::to_string(target);
    new_rates_.insert(marked_form(target));
}

void ThrottleUpdate::remove_rates(std::int32_t broker) {
    if (foreign_.involves(broker)) return;
    if (has_hidden_rate(configs_, broker) && !wanted_.removes_hidden_rates) return;

    const auto read = configs_.brokers.find(broker);
    for (const char* key : throttle_rate_keys) {
        if (read == configs_.brokers.end() || !is_foreign_rate(broker, read->second.at(key), own_))
            rates_[broker][key] = std::nullopt;
    }
}

std::map<std::string, ConfigEdits> ThrottleUpdate::lists() {
    std::map<std::string, ConfigEdits> changes;
    for (const auto& [topic, replicas] : wanted_.topics) {
        const auto read = configs_.topics.find(topic);
        if (read == configs_.topics.end()) continue;

        if (has_foreign_lists(read->second)) {
            if (!throttles_all(read->second, replicas)) actual_rate_ = 0;
            continue;
        }
        if (foreign_.involves(topic) && has_own_throttle(read->second)) continue;

        const ConfigEdits edits = replica_lists(own_, replicas);
        const auto is_set = [&](const auto& edit) {
            return list_at(read->second, edit.first) == edit.second;
        };
        if (own_.topics.insert(topic).second || !std::ranges::all_of(edits, is_set)) changes[topic] = edits;
    }

    return changes;
}

void ThrottleUpdate::on_rates_sent(std::int32_t broker) {
    if (wanted_.topics.empty()) own_.brokers.erase(broker);
}

std::map<std::string, ConfigEdits> ThrottleUpdate::unneeded_lists() const {
    std::map<std::string, ConfigEdits> changes;
    for (const std::string& topic : own_.topics) {
        if (!wanted_.topics.contains(topic) && !foreign_.involves(topic)) {
            changes[topic] = replica_lists({}, {});
        }
    }

    // One topic keeps the marks of the rates that have to stay.
    if (wanted_.topics.empty() && !own_.brokers.empty() && !changes.empty())
        changes.begin()->second = replica_lists(own_, {});
    return changes;
}

void ThrottleUpdate::on_unneeded_lists_sent() {
    for (const auto& [topic, edits] : unneeded_lists())
        if (!edits.at(throttled_followers_key)) own_.topics.erase(topic);

    if (own_.empty()) own_.rates.clear();
}

std::string throttle_conflict(const ThrottleConfigs& configs, const WantedThrottle& wanted,
                              const ThrottledResources& own) {
    for (const std::int32_t broker : wanted.brokers) {
        for (const auto& [key, rate] : configs.brokers.at(broker)) {
            if (is_foreign_rate(broker, rate, own)) {
                return conflict_text(fmt::format("broker {}", broker), throttle_rate_keys[0],
                                     throttle_rate_keys[1]);
            }
        }
    }

    for (const auto& [topic, overrides] : configs.topics) {
        if (wanted.topics.contains(topic) && has_foreign_lists(overrides))
            return conflict_text("topic " + topic, throttled_leaders_key, throttled_followers_key);
    }

    return {};
}

std::string hidden_rate_conflict(const ThrottleConfigs& configs, const ThrottledResources& own) {
    for (const std::int32_t broker : own.brokers) {
        if (!has_hidden_rate(configs, broker)) continue;
        return fmt::format(
            "An earlier plan has left a throttle rate on broker {}, whose value Kafka hides. If "
            "nobody else needs it, remove it with 'ripariumctl reassign cancel'.",
            broker);
    }

    return {};
}

ThrottledResources marked_resources(const ThrottleConfigs& configs, ThrottledResources recorded) {
    const auto exists = [&](const std::string& topic) { return configs.topics.contains(topic); };
    ThrottledResources own =
        std::ranges::any_of(recorded.topics, exists) ? ThrottledResources() : std::move(recorded);

    for (const auto& [topic, overrides] : configs.topics) {
        if (has_own_throttle(overrides)) own.topics.insert(topic);
        own.brokers.merge(marked_values(overrides, broker_mark));
        for (const std::int32_t rate : marked_values(overrides, rate_mark)) own.rates.insert(rate);
    }

    return own;
}

bool has_own_throttle(const ConfigOverrides& topic) {
    const std::int32_t checksum =
        list_checksum(list_at(topic, throttled_leaders_key), list_at(topic, throttled_followers_key));
    return marked_values(topic, checksum_mark).contains(checksum);
}

void hide_own_throttle(ConfigOverrides& topic) {
    if (!has_own_throttle(topic)) return;

    topic.erase(throttled_leaders_key);
    topic.erase(throttled_followers_key);
}

} // namespace admin
