#include "metrics/client_evidence.h"

#include "base/utf8.h"

#include <algorithm>
#include <bit>

namespace metrics {

namespace {

constexpr std::int64_t occurrence_pause_s = 60;
/// Members send a heartbeat every few seconds.
constexpr std::int64_t group_activity_s = 15;
/// A member that waits for a rebalance sends nothing, for up to the default max.poll.interval.ms.
constexpr std::int64_t rebalance_wait_s = 300;

void shorten_text(std::string& text) {
    constexpr std::size_t max_bytes = 500;
    std::string kept;
    for (std::string_view rest = text; !rest.empty() && kept.size() < max_bytes;)
        base::append_utf8(kept, base::take_utf8(rest));
    text = std::move(kept);
}

bool denies_records(const api::AccessRefused& denial) {
    return denial.operation == api::Operation::read || denial.operation == api::Operation::write;
}

/// Whether a client is still in a group. One that goes on fetching without the group's requests has left it.
bool is_member(std::int64_t now, std::int64_t group_tick, std::int64_t activity_tick) {
    return now - group_tick <=
           (activity_tick - group_tick > group_activity_s ? group_activity_s : rebalance_wait_s);
}

std::optional<std::int64_t> age_of(std::int64_t then, std::int64_t now) {
    return then < 0 ? std::nullopt : std::optional(now - then);
}

} // namespace

void OccurrenceCounter::add(std::int64_t tick, std::int64_t count) {
    if (count <= 0) return;
    if (tick - last_tick_ >= occurrence_pause_s) *this = {};
    seconds_ = (count_ > 0 ? seconds_ << (tick - last_tick_) : 0) | 1U;
    count_ += count;
    last_tick_ = tick;
}

api::Occurrences OccurrenceCounter::at(std::int64_t tick) const {
    const std::int64_t age = tick - last_tick_;
    const std::int64_t in_window = std::max<std::int64_t>(0, api::Occurrences::window_s - age);
    return {count_, age, std::popcount(seconds_ & ((std::uint64_t{1} << in_window) - 1))};
}

void DenialHistory::add(std::int64_t tick, api::AccessRefused denial) {
    // An incidental denial does not hide a recent one that stops records.
    const bool is_recent = counter.at(tick).recent_seconds > 0;
    if (is_recent && denies_records(latest) && !denies_records(denial)) return;
    counter.add(tick, denial.times);
    for (std::string* text : {&denial.client_id, &denial.principal, &denial.detail}) shorten_text(*text);
    if (denial.resource) shorten_text(denial.resource->name);
    latest = std::move(denial);
}

void ClientHistory::add(std::int64_t tick, std::int32_t broker, const ClientSample& sample) {
    if (sample.connections > 0 || sample.requests > 0) seen_tick_ = tick;

    BrokerUse& use = uses_[broker];
    if (sample.produce_version || sample.fetch_version) use.records_tick = tick;
    if (sample.waits || (sample.gave_up && use.stall_tick < 0)) use.wait_tick = tick;
    if (use.wait_tick == tick && use.stall_tick < 0) use.stall_tick = tick;
    if (!sample.known_brokers.empty()) known_brokers_ = sample.known_brokers;

    for (const auto& [topic, flow] : sample.produced) add_flow(tick, {topic, true}, flow);
    for (const auto& [topic, flow] : sample.fetched) add_flow(tick, {topic, false}, flow);
    if (!sample.unknown_topic.empty()) {
        auto_creates_topics_ = sample.auto_creates_topics;
        add_flow(tick, {sample.unknown_topic, false},
                 {.errors = 1, .last_error = kafka::ErrorCode::unknown_topic_or_partition});
    }
    if (sample.fetch_version) activity_tick_ = tick;
    if (sample.produce_version) acks_all_ = !sample.weak_acks;

    misdirected_.add(tick, sample.misdirected);
    throttles_.add(tick, sample.throttle_ms > 0 ? 1 : 0);
    if (sample.throttle_ms > 0) throttle_ms_ = sample.throttle_ms;

    std::erase_if(groups_, [&](const auto& group) { return !is_member(tick, group.second, activity_tick_); });
    for (const std::string& group : sample.groups)
        if (groups_.size() < ClientSample::max_groups || groups_.contains(group)) groups_[group] = tick;
}

void ClientHistory::add_flow(std::int64_t tick, const TopicKey& key, const FlowSample& flow) {
    if (flow.bytes > 0) activity_tick_ = tick;

    if (topics_.size() >= max_topics && !topics_.contains(key)) {
        // A topic with errors stays for longer, because it explains a failure.
        const auto last_use = [](const auto& entry) {
            const std::int64_t error_tick = entry.second.errors.last_tick();
            return std::max(entry.second.success_tick, error_tick < 0 ? -1 : error_tick + occurrence_pause_s);
        };
        topics_.erase(std::ranges::min_element(topics_, {}, last_use));
    }

    Topic& topic = topics_[key];
    if (flow.bytes > 0) topic.success_tick = tick;
    topic.errors.add(tick, flow.errors);
    if (flow.errors > 0) topic.last_error = flow.last_error;
}

void ClientHistory::set_connected(std::int32_t broker, bool connected, const ClusterConditions& cluster) {
    const auto responds = [&](std::int32_t id) { return !cluster.unreachable_brokers.contains(id); };

    if (const auto use = uses_.find(broker); use != uses_.end() && responds(broker))
        use->second.stall_tick = -1;

    if (connected) {
        brokers_.insert(broker);
        if (responds(broker)) left_ = false;
    } else if (brokers_.erase(broker) > 0 && responds(broker)) {
        // A client that gives up on an unreachable broker may still be trying to connect to it.
        left_ = std::ranges::none_of(brokers_, responds);
    }
}

std::vector<std::string> ClientHistory::groups(std::int64_t tick) const {
    std::vector<std::string> active;
    for (const auto& [group, last] : groups_)
        if (is_member(tick, last, left_ ? tick : activity_tick_)) active.push_back(group);
    return active;
}

bool ClientHistory::has_succeeded_since(const DenialHistory& denials) const {
    // A sample covers the second before it arrives, so the next one can still predate the denial.
    const std::int64_t denied = denials.counter.last_tick() + 1;
    const api::AccessRefused& denial = denials.latest;
    if (!denial.resource) return seen_tick_ > denied; // Only authenticated clients are sampled.

    if (denial.resource->kind == api::ResourceKind::group) {
        const auto group = groups_.find(denial.resource->name);
        return group != groups_.end() && group->second > denied;
    }

    return std::ranges::any_of(topics_, [&](const auto& entry) {
        const auto& [topic, produces] = entry.first;
        if (entry.second.success_tick <= denied) return false;
        if (denial.resource->kind != api::ResourceKind::topic) return produces;
        return topic == denial.resource->name &&
               denial.operation != (produces ? api::Operation::read : api::Operation::write);
    });
}

api::ClientEvidence ClientHistory::evidence(std::int64_t tick, const ClusterConditions& cluster,
                                            const DenialHistory* denials) const {
    // A broker that has died sends no last sample, so its connections end by age.
    constexpr std::int64_t missed_samples = 3;
    api::ClientEvidence result{.connected = !brokers_.empty() && !left_ && tick - seen_tick_ < missed_samples,
                               .left = left_,
                               .planned = tick <= cluster.planned_until,
                               .auto_creates_topics = auto_creates_topics_,
                               .activity_age_s = age_of(activity_tick_, tick),
                               .misdirected = misdirected_.at(tick),
                               .throttles = throttles_.at(tick),
                               .throttle_ms = throttle_ms_};

    if (denials && !has_succeeded_since(*denials)) {
        result.denial = denials->latest;
        result.denials = denials->counter.at(tick);
    }

    for (const auto& [key, topic] : topics_) {
        const auto found = cluster.outages.find(key.first);
        if (found == cluster.outages.end() && topic.errors.last_tick() < 0) continue;

        api::TopicEvidence& it = result.topics.emplace_back(
            api::TopicEvidence{key.first, key.second, age_of(topic.success_tick, tick), topic.errors.at(tick),
                               topic.last_error});
        if (found == cluster.outages.end()) continue;

        const auto& [outage, since] = found->second;
        it.unavailable = outage.offline + (it.produces && acks_all_ ? outage.writes_wait : 0);
        it.outage_s = tick - since;
        it.broker = outage.broker;
        it.az = outage.cut_az;
    }

    for (const auto& [broker, az] : cluster.unreachable_brokers) {
        const auto found = uses_.find(broker);
        if (found == uses_.end() || found->second.stall_tick < 0) continue;

        const BrokerUse& use = found->second;
        result.stalls.push_back(
            {.broker = broker,
             .az = az,
             .age_s = tick - use.stall_tick,
             .wait_age_s = tick - use.wait_tick,
             .carried_records =
                 use.records_tick >= 0 && use.stall_tick - use.records_tick <= api::ClientEvidence::in_use_s,
             .in_metadata = std::ranges::count(known_brokers_, broker) > 0});
    }

    return result;
}

} // namespace metrics
