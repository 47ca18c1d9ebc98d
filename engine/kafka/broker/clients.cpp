#include "kafka/broker/clients.h"

#include "api/rows/internal.h"
#include "io/net/connection.h"
#include "io/net/faults/links.h"
#include "kafka/metadata/image.h"
#include "kafka/node/node.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/api_versions.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/messages/produce.h"

#include <algorithm>

namespace broker {

namespace {
constexpr base::Duration throttle_gap_tolerance = std::chrono::seconds(1);
constexpr std::size_t max_flows_per_second = 4096;

/// Clients recover from these by refreshing their metadata.
bool is_stale_metadata(kafka::ErrorCode code) {
    using enum kafka::ErrorCode;
    return code == not_leader_or_follower || code == fenced_leader_epoch || code == unknown_leader_epoch;
}
} // namespace

void Clients::Client::add_produced(std::int64_t bytes, std::int64_t records, base::Instant now) {
    bytes_in.add(bytes, now);
    records_in.add(records, now);
    reading.bytes_in += bytes;
}

void Clients::Client::add_fetched(std::int64_t bytes, base::Instant now) {
    bytes_out.add(bytes, now);
    reading.bytes_out += bytes;
}

void Clients::record_software(net::Connection& connection, const wire::RequestHeader& header,
                              const std::string& software, const std::string& version) {
    if (connection.az() != net::outside) return;
    connect(connection, {header.client_id.value_or(""), software, version});
}

void Clients::connect(net::Connection& connection, api::ClientName name) {
    name.listener = connection.listener();
    name.principal = connection.caller.principal.text();
    if (api::is_default_client_id(name.id)) {
        name.host = connection.remote().host;
        name.process = connection.peer_process.value_or(0);
    }

    std::shared_ptr<Client>& client = clients_[name];
    if (!client) {
        client = std::make_shared<Client>(
            Client{.name = std::move(name), .principal = connection.caller.principal});
    }

    record_close(connection);
    connection.user = client;
    if (connection.open()) client->connections.insert(&connection);
}

void Clients::record_close(net::Connection& connection) {
    if (Client* client = find_client(connection)) client->connections.erase(&connection);
}

void Clients::disconnect(const std::vector<std::string>& client_ids, std::string_view reason) {
    for (const auto& [name, client] : clients_) {
        if (std::ranges::count(client_ids, name.id) == 0) continue;
        for (net::Connection* connection : std::exchange(client->connections, {})) connection->close(reason);
    }
}

Clients::Client* Clients::find_client(const net::Connection& connection) {
    return static_cast<Client*>(connection.user.get());
}

bool Clients::is_browsing(const net::Connection& connection, const wire::RequestHeader& header) {
    // Any client can choose the ID, but only the cluster's own are trusted like a node.
    return connection.caller.node && header.client_id && api::is_browsing_client(*header.client_id);
}

void Clients::record_request(net::Connection& connection, const base::Buffer& frame) {
    const auto key = base::load_be<std::int16_t>(frame.data()),
               version = base::load_be<std::int16_t>(frame.data() + sizeof key);
    if (connection.az() != net::outside || key == wire::ApiVersionsRequest::api.key) return;

    if (!connection.user) {
        const auto parsed = wire::parse_request(frame);
        if (!parsed) return;
        client_for(connection, parsed->header);
    }

    // The client sent ApiVersions before it authenticated, so its principal has changed since.
    if (find_client(connection)->principal != connection.caller.principal)
        connect(connection, find_client(connection)->name);

    metrics::ClientSample& reading = find_client(connection)->reading;
    ++reading.requests;
    if (key == wire::ProduceRequest::api.key) reading.produce_version = version;
    if (key == wire::FetchRequest::api.key) reading.fetch_version = version;
}

void Clients::record_group(const net::Connection& connection, const std::string& group) {
    Client* client = find_client(connection);
    if (!client || group.size() > metrics::ClientSample::max_name_bytes) return;
    auto& groups = client->reading.groups;
    if (groups.size() < metrics::ClientSample::max_groups && std::ranges::count(groups, group) == 0)
        groups.push_back(group);
}

void Clients::record_metadata(const net::Connection& connection, const wire::MetadataResponse& response,
                              bool auto_creates_topics) {
    Client* client = find_client(connection);
    if (!client || response.topics.empty()) return;
    client->reading.auto_creates_topics = auto_creates_topics;
    client->reading.known_brokers.clear();
    for (const auto& broker : response.brokers) client->reading.known_brokers.push_back(broker.node_id);
    for (const auto& topic : response.topics) {
        if (topic.name && topic.name->size() <= metrics::ClientSample::max_name_bytes &&
            static_cast<kafka::ErrorCode>(topic.error_code) == kafka::ErrorCode::unknown_topic_or_partition)
            client->reading.unknown_topic = *topic.name;
    }
}

metrics::FlowSample* Clients::record_flow(const net::Connection& connection, Direction direction,
                                          const metadata::TopicInfo* topic, std::int64_t records,
                                          std::int64_t bytes, std::int16_t error_code) {
    const auto code = static_cast<kafka::ErrorCode>(error_code);
    Client* client = find_client(connection);
    if (!client || !topic || (bytes == 0 && error_code == 0)) return nullptr;

    if (is_stale_metadata(code)) {
        ++client->reading.misdirected;
        return nullptr;
    }

    auto& flows = direction == Direction::produced ? client->reading.produced : client->reading.fetched;
    if (flows_ >= max_flows_per_second && !flows.contains(topic->name)) {
        client->reading.topics_truncated = true;
        return nullptr;
    }

    const auto [at, is_new] = flows.try_emplace(topic->name);
    if (is_new) ++flows_;
    at->second.records += records;
    at->second.bytes += bytes;

    if (error_code == 0) return &at->second;
    ++at->second.errors;
    at->second.last_error = code;
    return nullptr;
}

void Clients::record_produced(const net::Connection& connection, const metadata::TopicInfo* topic,
                              std::int32_t partition, std::int64_t records, std::int64_t bytes,
                              std::int16_t error_code) {
    Client* client = error_code == 0 ? nullptr : find_client(connection);
    if (client && kafka::retriable(static_cast<kafka::ErrorCode>(error_code)))
        ++client->reading.retriable_batches;

    metrics::FlowSample* flow =
        record_flow(connection, Direction::produced, topic, records, bytes, error_code);
    if (!flow) return;

    const auto index = static_cast<std::size_t>(partition);
    if (index >= flow->partition_records.size()) flow->partition_records.resize(index + 1);
    flow->partition_records[index] += records;
    ++flow->batches;
}

void Clients::record_fetched(const net::Connection& connection, const metadata::TopicInfo* topic,
                             const metrics::FetchedRange& range, std::int64_t bytes,
                             std::int16_t error_code) {
    metrics::FlowSample* flow =
        record_flow(connection, Direction::fetched, topic, range.to - range.from, bytes, error_code);
    if (!flow) return;

    constexpr std::size_t max_ranges_per_second = 8;
    std::vector<metrics::FetchedRange>& ranges = flow->ranges[range.partition];
    if (ranges.empty() || (ranges.back().to != range.from && ranges.size() < max_ranges_per_second))
        ranges.push_back(range);
    ranges.back().to = range.to;
}

void Clients::read(base::Instant now, const std::function<void(const Client&)>& visit) {
    for (const auto& [name, client] : clients_) {
        metrics::ClientSample& reading = client->reading;
        for (net::Connection* connection : client->connections) {
            const net::StalledPeer peer = connection->stalled_peer().value_or(net::StalledPeer());
            reading.connections += !peer.closed;
            (peer.closed ? reading.gave_up : reading.waits) |= peer.has_request;
        }

        if (client->wait_until + throttle_gap_tolerance > now) {
            reading.throttle_ms =
                static_cast<std::int32_t>(std::chrono::ceil<std::chrono::milliseconds>(client->wait).count());
        }
        const bool logs_in = name.listener.starts_with("SASL") && client->principal == base::Principal();
        const bool is_active = reading.connections > 0 || reading.requests > 0 || reading.gave_up;
        if (is_active && !logs_in && config_.reports_client(name.id)) visit(*client);

        reading = {};
    }

    flows_ = 0;
    std::erase_if(clients_, [](const auto& entry) { return entry.second.use_count() == 1; });
}

Clients::Client* Clients::client_for(net::Connection& connection, const wire::RequestHeader& header) {
    // Older clients do not report their software.
    if (!connection.user) record_software(connection, header, {}, {});
    return static_cast<Client*>(connection.user.get());
}

void Clients::record_throttle(net::Connection& connection, std::string_view kind, base::Duration wait,
                              base::Instant now) {
    Client* client = find_client(connection);
    if (!client) return;
    client->wait = wait;
    client->wait_until = now + wait;
    client->throttling_quota = kind;
}

std::vector<api::ClientTraffic> Clients::report(base::Instant now) {
    std::vector<api::ClientTraffic> all;
    for (const auto& [name, client] : clients_) {
        if (client->connections.empty() || !config_.reports_client(name.id)) continue;

        api::ClientTraffic& use = all.emplace_back();
        use.client_id = name.id;
        use.software = name.software;
        use.software_version = name.version;
        use.connections = static_cast<std::int32_t>(client->connections.size());

        use.bytes_in_rate = client->bytes_in.rate(now);
        use.records_in_rate = client->records_in.rate(now);
        use.bytes_out_rate = client->bytes_out.rate(now);

        // A client still counts as throttled in the short gap between two throttle periods.
        if (client->wait_until + throttle_gap_tolerance <= now) continue;
        use.throttle_ms =
            static_cast<std::int32_t>(std::chrono::ceil<std::chrono::milliseconds>(client->wait).count());
        use.throttled_by = client->throttling_quota;
    }

    // The services have so many clients that they would leave no room for a user's idle one.
    std::ranges::stable_sort(all, std::greater(), [](const api::ClientTraffic& use) {
        return std::pair(!api::is_internal_client(use.client_id), use.bytes_in_rate + use.bytes_out_rate);
    });
    if (all.size() > api::BrokerRow::max_clients) all.resize(api::BrokerRow::max_clients);
    return all;
}

} // namespace broker
