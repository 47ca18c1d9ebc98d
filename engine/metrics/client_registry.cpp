#include "metrics/client_registry.h"

#include "analysis/json_names.h"
#include "api/rows/internal.h"

#include <cmath>

namespace metrics {

namespace {

using Finding = api::ClientFinding::Kind;
constexpr std::int64_t client_retention_s = 300, finding_retention_s = 60;
constexpr std::int16_t kafka_2_1_produce_version = 7, kafka_2_1_fetch_version = 10;
constexpr std::int64_t rebalance_storm_count = 6;

/// A lagging consumer that has exited stays unhealthy until its group would be reported as stalled.
constexpr std::int64_t lag_after_exit_s = 90;

api::ClientName denial_key(const api::ClientName& name) {
    return {.id = name.id.substr(0, ClientSample::max_name_bytes),
            .principal = name.principal.substr(0, ClientSample::max_name_bytes),
            .host = api::is_default_client_id(name.id) ? name.host : "",
            .process = name.process};
}

bool is_unnamed(const api::ClientName& name) {
    return name.id.empty() && name.principal.empty();
}

/// A port check or a browser causes these once. A Kafka client would try again.
bool is_stray_connection(const api::AccessRefused& denial, const api::Occurrences& denials) {
    using enum api::RefusalCause;
    const bool may_be_probe =
        denial.cause == too_slow || denial.cause == handshake_broken || denial.cause == foreign_protocol;
    return may_be_probe && denials.count < 3;
}

api::ClientHealth with_start_time(api::ClientHealth health, const api::ClientHealth& before,
                                  std::int64_t now_ms) {
    health.since_ms = health.cause == before.cause && before.since_ms > 0 ? before.since_ms : now_ms;
    return health;
}

} // namespace

/// A new process replaces one of the same name that has exited, so a tool that is run often stays one row.
ClientRegistry::TrackedClient& ClientRegistry::track(const api::ClientName& name) {
    const auto [entry, is_new] = clients_.try_emplace(name);
    TrackedClient& client = entry->second;
    if (!is_new || name.process == 0) return client;

    api::ClientName first = name, last = name;
    first.process = 0;
    last.process = std::numeric_limits<std::int32_t>::max();

    const auto end = clients_.upper_bound(last);
    const auto exited = std::find_if(clients_.lower_bound(first), end, [this](const auto& other) {
        return other.second.seen < current_tick_ &&
               other.second.published.health.state == api::ClientState::disconnected;
    });
    if (exited != end) clients_.erase(exited);
    return client;
}

void ClientRegistry::take(const Sample& sample) {
    std::set<const TrackedClient*> connected;
    for (const auto& [name, use] : sample.clients) {
        // A broker that does not respond keeps reporting a connection that the client has closed.
        const bool is_abandoned = use.gave_up && use.connections == 0 && use.requests == 0;
        if (is_abandoned && !clients_.contains(name)) continue;

        if (clients_.size() >= max_clients && !clients_.contains(name)) {
            const auto oldest =
                std::ranges::min_element(clients_, {}, [](const auto& one) { return one.second.seen; });
            if (oldest->second.seen >= current_tick_ - 1) continue;
            clients_.erase(oldest);
        }

        TrackedClient& client = track(name);
        client.history.add(current_tick_, sample.broker, use);
        if (is_abandoned) continue;

        client.seen = current_tick_;
        client.history.set_connected(sample.broker, true, conditions_);
        if (use.connections > 0) connected.insert(&client);

        api::Client& sum = client.gathered;
        if (use.connections > 0) sum.brokers.push_back(sample.broker);
        sum.connections += use.connections;
        sum.request_rate += static_cast<double>(use.requests) / sample.seconds;
        sum.bytes_in_rate += static_cast<double>(use.bytes_in) / sample.seconds;
        sum.bytes_out_rate += static_cast<double>(use.bytes_out) / sample.seconds;
        sum.throttle_ms = std::max(sum.throttle_ms, use.throttle_ms);
        if (!use.rack.empty()) sum.rack = use.rack;

        client.produced.add(use);

        if (use.weak_acks) add_finding(client, {Finding::no_acks_all, {}, *use.weak_acks});
        if (use.produce_version && *use.produce_version < kafka_2_1_produce_version)
            add_finding(client, {Finding::old_protocol, "Produce", *use.produce_version});
        if (use.fetch_version && *use.fetch_version < kafka_2_1_fetch_version)
            add_finding(client, {Finding::old_protocol, "Fetch", *use.fetch_version});
    }

    for (auto& [name, client] : clients_)
        if (!connected.contains(&client)) client.history.set_connected(sample.broker, false, conditions_);
}

void ClientRegistry::take(const api::AccessRefused& denial) {
    api::ClientName key = denial_key({.id = denial.client_id,
                                      .principal = denial.principal,
                                      .host = denial.host,
                                      .process = denial.process});
    if (is_unnamed(key)) key.listener = api::json_name(denial.listener);

    if (denied_.size() >= max_clients && !denied_.contains(key)) {
        denied_.erase(std::ranges::min_element(denied_, {}, [](const auto& one) {
            return std::tuple(one.second.is_tracked, !is_unnamed(one.first),
                              one.second.history.counter.last_tick());
        }));
    }
    denied_[key].history.add(current_tick_, denial);
}

void ClientRegistry::take(const api::GroupRebalanced& event) {
    rebalances_.emplace_back(current_tick_, event.group);
    const std::int64_t times =
        std::ranges::count(rebalances_, event.group, &std::pair<std::int64_t, std::string>::second);
    if (times < rebalance_storm_count) return;
    for (auto& [name, client] : clients_) {
        if (std::ranges::count(event.members, name.id, &api::RebalanceParticipant::client_id) > 0)
            add_finding(client, {Finding::rebalance_storm, event.group, times});
    }
}

void ClientRegistry::update_findings(TrackedClient& client) const {
    // A slow producer has nothing to batch. A few batches of a fast one hold two records by chance.
    constexpr double min_batch_rate = 20, max_records_per_batch = 1.05;
    const std::optional<api::ProducerStats>& stats = client.gathered.producer;
    if (stats && stats->record_rate >= min_batch_rate &&
        static_cast<double>(stats->records) <= max_records_per_batch * static_cast<double>(stats->batches))
        add_finding(client, {Finding::tiny_batches, {}, std::llround(*stats->record_rate)});

    std::erase_if(client.findings, [this](const auto& one) {
        return current_tick_ - one.second.second > finding_retention_s;
    });
}

std::vector<std::string> ClientRegistry::judged_groups(const TrackedClient& client) const {
    const std::int64_t absent_s = current_tick_ - client.seen;
    const std::string& lagging = client.published.health.group;
    if (absent_s > 0 && absent_s <= lag_after_exit_s && !lagging.empty()) return {lagging};

    if (absent_s >= api::Occurrences::window_s) return {};
    return client.history.groups(current_tick_);
}

ClientRegistry::DeniedClient* ClientRegistry::find_denials(const api::ClientName& name) {
    api::ClientName key = denial_key(name);
    auto found = denied_.find(key);

    // A controller does not know the process behind a forwarded request.
    key.process = 0;
    if (found == denied_.end()) found = denied_.find(key);
    return found == denied_.end() ? nullptr : &found->second;
}

void ClientRegistry::update_conditions(const ClusterSnapshot& cluster) {
    conditions_.unreachable_brokers = cluster.unreachable_brokers;
    if (cluster.maintenance || !cluster.reassigning.empty())
        conditions_.planned_until = current_tick_ + api::Occurrences::window_s;
    std::erase_if(conditions_.outages, [&](const auto& one) { return !cluster.outages.contains(one.first); });
    for (const auto& [topic, outage] : cluster.outages)
        conditions_.outages.try_emplace(topic, outage, current_tick_).first->second.first = outage;
}

api::ClientHealth ClientRegistry::judge(const api::ClientName& name, const TrackedClient& client,
                                        const GroupMetrics& groups, std::int64_t now_ms) {
    DeniedClient* denied = find_denials(name);
    if (denied) denied->is_tracked = true;

    api::ClientEvidence evidence =
        client.history.evidence(current_tick_, conditions_, denied ? &denied->history : nullptr);
    for (const std::string& group : judged_groups(client)) {
        const api::GroupProgress* progress = groups.find(group);
        if (!progress || !progress->lag) continue;

        // Ending a consumer that falls behind solves nothing.
        const bool was_ended = progress->state == api::GroupState::stopped && progress->never_catches_up &&
                               client.published.health.group == group;
        if (progress->state == api::GroupState::falling_behind || was_ended)
            evidence.groups.push_back({group, *progress->lag});
    }

    // The window and ripariumctl send single requests, and show their errors themselves.
    if ((name.id == "riparium" || name.id == "riparium-copy") && name.software == "riparium")
        evidence = {.connected = evidence.connected};
    return with_start_time(api::health_of(evidence), client.published.health, now_ms);
}

/// Lists the clients that never got past authentication.
void ClientRegistry::judge_denied_clients(std::int64_t now_ms) {
    std::size_t named = 0, unnamed = 0;
    for (auto& [key, client] : denied_) {
        const api::AccessRefused& denial = client.history.latest;
        if (client.history.counter.last_tick() == current_tick_) client.seen_ms = now_ms;
        const api::Client before = std::exchange(client.listed, {}).value_or(api::Client());

        // A client that was denied an operation has authenticated, so a sample will report it.
        const api::Occurrences denials = client.history.counter.at(current_tick_);
        if (client.is_tracked || denial.operation || is_stray_connection(denial, denials)) continue;

        // Only current failures take a place, so that a past flood does not hide them.
        const api::ClientHealth health =
            api::health_of({.connected = false, .denial = denial, .denials = denials});
        if (health.state == api::ClientState::disconnected) continue;
        if (is_unnamed(key) ? ++unnamed > max_unnamed_clients : ++named > max_denied_clients) continue;

        api::ClientName name = key;
        name.id = denial.client_id; // The key may end within a character.
        name.principal = denial.principal;
        client.listed = api::Client{.name = std::move(name),
                                    .seen_ms = client.seen_ms,
                                    .health = with_start_time(health, before.health, now_ms)};
    }
}

/// An anonymous client that has come back with a login has not exited, and its earlier errors are solved.
void ClientRegistry::forget_replaced_anonymous_clients() {
    constexpr std::string_view anonymous = "User:ANONYMOUS";
    const auto without_login = [](api::ClientName name) {
        name.listener.clear();
        name.principal.clear();
        return name;
    };

    std::set<api::ClientName> logged_in;
    for (const auto& [name, client] : clients_) {
        if (client.seen == current_tick_ && name.principal != anonymous)
            logged_in.insert(without_login(name));
    }

    // One missing sample does not show that a client has gone.
    constexpr std::int64_t gone_after_s = 3;
    std::erase_if(clients_, [&](const auto& one) {
        const bool is_gone = current_tick_ - one.second.seen >= gone_after_s;
        return is_gone && one.first.principal == anonymous && logged_in.contains(without_login(one.first));
    });
}

void ClientRegistry::tick(const GroupMetrics& groups, const ClusterSnapshot& cluster, std::int64_t now_ms) {
    forget_replaced_anonymous_clients();
    update_conditions(cluster);
    for (auto& [key, client] : denied_) client.is_tracked = false;

    for (auto& [name, client] : clients_) {
        client.produced.tick();
        client.gathered.producer = client.produced.stats();
        if (client.seen == current_tick_) {
            // Riparium's own clients are exempt.
            if (name.software != "riparium") update_findings(client);
            client.gathered.seen_ms = now_ms;
        }

        client.gathered.groups = client.history.groups(current_tick_);
        client.gathered.health = judge(name, client, groups, now_ms);
        client.published = std::exchange(client.gathered,
                                         {.rack = client.gathered.rack, .seen_ms = client.gathered.seen_ms});
    }

    judge_denied_clients(now_ms);
    ++current_tick_;

    std::erase_if(clients_,
                  [this](const auto& one) { return current_tick_ - one.second.seen > client_retention_s; });
    std::erase_if(denied_, [this](const auto& one) {
        return current_tick_ - one.second.history.counter.last_tick() > client_retention_s;
    });
    while (!rebalances_.empty() && current_tick_ - rebalances_.front().first > 60) rebalances_.pop_front();
}

std::vector<std::string> ClientRegistry::groups_of(const api::ClientName& name) const {
    const auto found = clients_.find(name);
    return found == clients_.end() ? std::vector<std::string>() : found->second.published.groups;
}

std::vector<api::Client> ClientRegistry::clients() const {
    std::vector<api::Client> all;
    for (const auto& [name, client] : clients_) {
        api::Client& published = all.emplace_back(client.published);
        published.name = name;
        std::ranges::sort(published.brokers);
        for (const auto& [kind, finding] : client.findings) published.findings.push_back(finding.first);
    }

    for (const auto& [key, client] : denied_)
        if (client.listed) all.push_back(*client.listed);
    return all;
}

} // namespace metrics
