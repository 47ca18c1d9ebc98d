#pragma once
// Broker reachability for clients and for replication, derived from the node, AZ and fault rows. Unlike the
// controller's partition state, it stays accurate when the quorum is lost. Build it once and query it for
// each partition. Pure; a value; any thread.

#include "api/rows/row_store.h"

#include <set>
#include <unordered_map>

namespace api {

class Reach {
public:
    Reach() = default;
    explicit Reach(const RowStore& rows);

    /// Whether the broker responds to clients. An unknown broker is assumed to respond.
    bool is_reachable(std::int32_t broker) const;
    /// Whether the broker responds and is not fenced.
    bool online(std::int32_t broker) const;
    /// Whether the broker's disk accepts writes.
    bool writes(std::int32_t broker) const;
    /// Whether the broker's logs have reached its enforced storage size.
    bool is_volume_full(std::int32_t broker) const;
    /// Whether `follower` can fetch from `leader` and store the records.
    bool follows(std::int32_t follower, std::int32_t leader) const;

    bool operator==(const Reach&) const = default;

private:
    /// Queries run for every replica, so they compare numbers instead of names.
    using AzNumber = std::size_t;
    struct Broker {
        AzNumber az = 0;
        bool is_az_isolated = false;
        bool runs = true; ///< neither dead nor frozen
        bool is_reachable = true;
        bool online = true;
        bool writes = true;
        bool volume_full = false;
        bool operator==(const Broker&) const = default;
    };
    const Broker* find(std::int32_t id) const;
    bool connected(const Broker& broker, const Broker& other) const;

    std::unordered_map<std::int32_t, Broker> brokers_;
    std::set<std::pair<AzNumber, AzNumber>> dead_links_; ///< Each is listed in both directions.
};

} // namespace api
