#pragma once
// The layout of a local cluster: AZs, brokers, storage, listeners and configuration overrides. A `.riparium`
// document stores it as JSON (session/local/topology/document.h). Values only; any thread.

#include "api/rows/feature_settings.h"
#include "api/rows/listeners.h"
#include "api/rows/tiered_storage.h"
#include "base/result.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace api {

struct BrokerLayout {
    std::int32_t id = 0;                     ///< 1 to 99; unique in the cluster
    std::int64_t storage_bytes = 10LL << 30; ///< The disk size; at least 1 GiB.
    bool operator==(const BrokerLayout&) const = default;
};

struct AzLayout {
    std::string name;                  ///< "a", "b", "c"
    std::vector<BrokerLayout> brokers; ///< May be empty: the AZ then keeps its subnet and controllers.
    bool operator==(const AzLayout&) const = default;
};

inline constexpr std::size_t max_local_azs = 6;      ///< As in AWS's largest region.
inline constexpr std::size_t max_local_brokers = 30; ///< MSK's default quota per cluster.
inline constexpr std::int32_t max_broker_id = 99;    ///< Controller IDs start at 101.
inline constexpr std::int64_t max_recovery_delay_ms = 60 * 60'000;

struct ClusterLayout {
    std::string name;
    std::vector<AzLayout> azs;           ///< An AZ's position determines its subnet.
    std::uint16_t plaintext_port = 9092; ///< The same on every broker, because each has its own address.
    ListenerPlan listeners;              ///< The enabled listeners and their authentication.
    /// Allowed client sources, such as "127.0.0.0/8:9092-9096". Unset allows all; an empty list denies all.
    std::optional<std::vector<std::string>> network_rules;
    std::map<std::string, std::string> broker_config; ///< Overrides, by Kafka's configuration key.
    /// N in the cluster's permanent address range 127.N.0.0/16, or 0 if not chosen yet.
    std::int32_t address_range = 0;
    FeatureSettings features{};
    std::optional<RemoteStoreConfig> tiered_storage; ///< Unset if tiered storage is off.
    /// A broker takes no writes while its logs fill its `storage_bytes`, as on MSK.
    bool enforce_volume_size = false;
    /// A broker that was killed, is frozen or has lost its volume is replaced after the delay, as on MSK.
    bool automatic_recovery = false;
    std::int64_t recovery_delay_ms = 10'000;

    std::size_t broker_count() const;
    std::int64_t storage_bytes() const;
    /// Like MSK, one replica per AZ that has brokers, up to three. With a single AZ, one per broker.
    std::int32_t default_replication_factor() const;
    bool operator==(const ClusterLayout&) const = default;
};

/// Returns the preset `single`, `dev`, `ha` or `ha6` (1x1, 1x3, 3x1 or 3x2 AZs x brokers), or an error.
/// Broker IDs are assigned round-robin across the AZs, as on MSK: a:1, b:2, c:3, a:4 and so on.
base::Result<ClusterLayout> preset(std::string_view name);
/// The preset names, in display order.
std::vector<std::string_view> preset_names();

/// A reason why a layout cannot be started. `path` is a JSON path such as "azs[1].brokers[0].id".
struct LayoutProblem {
    std::string path;
    std::string message;
};
std::vector<LayoutProblem> problems_of(const ClusterLayout& layout);

} // namespace api
