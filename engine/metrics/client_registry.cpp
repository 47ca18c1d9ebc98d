#include "metrics/client_registry.h"

namespace metrics {

namespace {

using Finding = api::ClientFinding::Kind;
constexpr std::int64_t client_retention_s = 300, finding_retention_s = 60;
constexpr std::int16_t kafka_2_1_produce_version = 7, kafka_2_1_fetch_version = 10;
constexpr std::int64_t rebalance_storm_count = 6, many_batches = 500, tiny_bytes = 1024, high_lag = 1000;
/// Clients pick a bootstrap address at random. With three addresses, five equal picks have a 1 in 81 chance.
constexpr std::int32_t min_same_bootstraps = 5;

} // namespace

void ClientRegistry::take(const Sample& sample) {
    for (const auto& [name, use] : sample.clients) {
        if (clients_.size() >= max_clients && !clients_.contains(name)) {
            const auto oldest =
                std::ranges::min_element(clients_, {}, [](const auto& one) { return one.second.seen; });
            if (oldest->second.seen >= current_tick_ - 1) continue;
            clients_.erase(oldest);
        }
        TrackedClient& client = clients_[name];
        client.seen = current_tick_;
        api::Client& sum = client.gathered;
        if (use.connections > 0) sum.brokers.push_back(sample.broker);
        sum.connections += use.connections;
        sum.request_rate += static_cast<double>(use.requests) / sample.seconds;
        sum.bytes_in_rate += static_cast<double>(use.bytes_in) / sample.seconds;
        sum.bytes_out_rate += static_cast<double>(use.bytes_out) / sample.seconds;
        sum.throttle_ms = std::max(sum.throttle_ms, use.throttle_ms);
        if (!use.rack.empty()) sum.rack = use.rack;
        if (use.since < client.first_contact) {
            client.first_contact = use.since;
            client.first_broker = sample.broker;
        }
        client.batches += use.batches;
        client.batch_bytes += use.bytes_in;
        if (use.weak_acks) add_finding(client, {Finding::no_acks_all, {}, *use.weak_acks});
        if (use.produce_version && *use.produce_version < kafka_2_1_produce_version)
            add_finding(client, {Finding::old_protocol, "Produce", *use.produce_version});
        if (use.fetch_version && *use.fetch_version < kafka_2_1_fetch_version)
            add_finding(client, {Finding::old_protocol, "Fetch", *use.fetch_version});
        if (use.auto_commit_group.empty()) continue;
        client.auto_commit_group = use.auto_commit_group;
        client.auto_commit_tick = current_tick_;
    }
}

void ClientRegistry::take(const api::GroupRebalanced& event) {
    rebalances_.emplace_back(current_tick_, event.group);
    const std::int64_t times =
        std::ranges::count(rebalances_, event.group, &std::pair<std::int64_t, std::string>::second);
    if (times < rebalance_storm_count) return;
    for (auto& [name, client] : clients_)
        if (std::ranges::count(event.members, name.id, &api::RebalanceParticipant::client_id) > 0)
            add_finding(client, {Finding::rebalance_storm, event.group, times});
}

void ClientRegistry::detect_problems(TrackedClient& client, const std::vector<api::Point>& points,
                                     std::size_t brokers) const {
    if (client.published.connections == 0) { // The client has just connected.
        client.bootstraps = client.first_broker == client.usual_broker ? client.bootstraps + 1 : 1;
        client.usual_broker = client.first_broker;
        client.findings.erase(Finding::one_bootstrap_address);
    }
    if (brokers > 1 && client.bootstraps >= min_same_bootstraps)
        add_finding(client,
                    {Finding::one_bootstrap_address, std::to_string(client.usual_broker), client.bootstraps});
    if (client.batches >= many_batches && client.batch_bytes / client.batches < tiny_bytes)
        add_finding(client, {Finding::tiny_batches, {}, client.batch_bytes / client.batches});
    if (!client.auto_commit_group.empty() && client.auto_commit_tick == current_tick_) {
        // Right after a commit, the lag counts only records that have not been read.
        double lag = 0, time = 0;
        for (const auto& [series, value] : points) {
            if (series.group != client.auto_commit_group) continue;
            if (series.metric == "SumOffsetLag") lag += value;
            if (series.metric == "EstimatedMaxTimeLag") time = std::max(time, value);
        }
        constexpr double two_commits_s = 10;
        if (lag >= high_lag && time > two_commits_s)
            add_finding(client, {Finding::auto_commit_with_lag, client.auto_commit_group,
                                 static_cast<std::int64_t>(lag)});
    }
    std::erase_if(client.findings, [this](const auto& one) {
        return current_tick_ - one.second.second > finding_retention_s;
    });
}

void ClientRegistry::tick(const std::vector<api::Point>& points, std::size_t brokers, std::int64_t now_ms) {
    for (auto& [name, client] : clients_) {
        if (client.seen == current_tick_) {
            // Riparium's own clients are exempt.
            if (name.software != "riparium") detect_problems(client, points, brokers);
            client.gathered.seen_ms = now_ms;
        }
        if (current_tick_ % 5 == 0) client.batches = client.batch_bytes = 0;
        client.first_contact = base::Instant::max();
        client.published = std::exchange(client.gathered,
                                         {.rack = client.gathered.rack, .seen_ms = client.gathered.seen_ms});
    }
    ++current_tick_;
    std::erase_if(clients_,
                  [this](const auto& one) { return current_tick_ - one.second.seen > client_retention_s; });
    while (!rebalances_.empty() && current_tick_ - rebalances_.front().first > 60) rebalances_.pop_front();
}

std::vector<api::Client> ClientRegistry::clients() const {
    std::vector<api::Client> all;
    for (const auto& [name, client] : clients_) {
        api::Client& published = all.emplace_back(client.published);
        published.name = name;
        std::ranges::sort(published.brokers);
        for (const auto& [kind, finding] : client.findings) published.findings.push_back(finding.first);
    }
    return all;
}

} // namespace metrics
