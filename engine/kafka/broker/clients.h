#pragma once
// Tracks a broker's clients by client.id and software: their connections and throughput. Other cluster nodes
// are not counted. A client is tracked while it has an open connection. Thread: the node's loop. Source:
// KIP-511 (client software name and version).

#include "api/rows/rows.h"
#include "base/caller.h"
#include "kafka/broker/quotas/rate_meter.h"
#include "kafka/wire/messages/headers.h"
#include "metrics/sample.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace metadata {
struct TopicInfo;
}
namespace net {
class Connection;
}
namespace node {
struct Config;
}
namespace wire {
struct MetadataResponse;
}

namespace broker {

class Clients {
public:
    struct Client {
        RateMeter bytes_in, records_in; ///< Produced by the client.
        RateMeter bytes_out;            ///< Fetched by the client.
        base::Duration wait{};          ///< The most recent throttle time.
        base::Instant wait_until{};
        std::string_view throttling_quota; ///< The quota that caused the throttling.
        api::ClientName name;
        base::Principal principal;
        metrics::ClientSample reading;          ///< Counters for the current second.
        std::set<net::Connection*> connections; ///< Each stays until record_close().

        void add_produced(std::int64_t bytes, std::int64_t records, base::Instant now);
        void add_fetched(std::int64_t bytes, base::Instant now);
    };

    explicit Clients(const node::Config& config) : config_(config) {}

    /// Records the client software reported in an ApiVersions request.
    void record_software(net::Connection& connection, const wire::RequestHeader& header,
                         const std::string& software, const std::string& version);
    /// Returns the client that sent a request, or null for another cluster node.
    Client* client_for(net::Connection& connection, const wire::RequestHeader& header);
    /// Returns null for another cluster node, or if the connection has sent no request yet.
    static Client* find_client(const net::Connection& connection);
    /// Whether the cluster's own session sent the request, to browse records.
    static bool is_browsing(const net::Connection& connection, const wire::RequestHeader& header);
    /// REQUIRES: called for each connection that was passed to this class, before it is destroyed.
    static void record_close(net::Connection& connection);
    /// Counts a request. REQUIRES: `frame` holds at least an API key and a version.
    void record_request(net::Connection& connection, const base::Buffer& frame);
    /// Records that the client takes part in a group.
    static void record_group(const net::Connection& connection, const std::string& group);
    /// Records which brokers the client was told about, and a topic that it looked up in vain.
    static void record_metadata(const net::Connection& connection, const wire::MetadataResponse& response,
                                bool auto_creates_topics);
    enum class Direction { produced, fetched };
    /// Counts the result for one partition. It ignores a null `topic`, so clients cannot invent names.
    /// Returns the counters of the topic if the result was counted and is no error.
    metrics::FlowSample* record_flow(const net::Connection& connection, Direction direction,
                                     const metadata::TopicInfo* topic, std::int64_t records,
                                     std::int64_t bytes, std::int16_t error_code);
    void record_produced(const net::Connection& connection, const metadata::TopicInfo* topic,
                         std::int32_t partition, std::int64_t records, std::int64_t bytes,
                         std::int16_t error_code);
    void record_fetched(const net::Connection& connection, const metadata::TopicInfo* topic,
                        const metrics::FetchedRange& range, std::int64_t bytes, std::int16_t error_code);
    /// Visits each client seen since the last call, then resets the counters.
    void read(base::Instant now, const std::function<void(const Client&)>& visit);
    /// Records that the client was throttled. `kind` is Kafka's quota key and must have static lifetime.
    static void record_throttle(net::Connection& connection, std::string_view kind, base::Duration wait,
                                base::Instant now);

    /// Closes the connections of the clients with these IDs.
    void disconnect(const std::vector<std::string>& client_ids, std::string_view reason);

    /// Returns at most `api::BrokerRow::max_clients` clients, busiest first.
    std::vector<api::ClientTraffic> report(base::Instant now);

private:
    void connect(net::Connection& connection, api::ClientName name);

    const node::Config& config_;
    /// Connections share ownership (net::Connection::user). A client that none refers to is removed by the
    /// next read().
    std::map<api::ClientName, std::shared_ptr<Client>> clients_;
    std::size_t flows_ = 0; ///< The entries that record_flow() has added in the current second.
};

} // namespace broker
