// Keeps a copy of the upstream's subnets and security groups in the account store, so that clusters apply the
// inbound rules even while the upstream is not running. Thread: gateway. Private to engine/aws/gateway.
// Source: decision 0149.
#pragma once

#include "aws/gateway/store/service_stores.h"
#include "aws/msk/cluster_info.h"

#include <functional>

namespace gateway {

class AwsGateway;

/// Returns the rules that the cluster's listeners apply. An unknown group admits nobody. If none of the
/// groups has ever existed and the account is not `strict`, every client may connect. Pure.
net::IngressPolicy ingress_policy(const Ec2Store& ec2, const msk::ClusterInfo& cluster, bool strict);

/// How an AWS service reaches a cluster.
struct ServiceRoute {
    enum class Kind {
        cluster_interfaces, ///< From the cluster's own subnets and groups, like a mapping for MSK.
        own_interfaces,     ///< From `placement`. In a subnet and without groups, it has the default group.
        private_link, ///< From no address or group of the VPC, like Firehose. Any rule with the port admits
                      ///< it.
    };
    Kind kind = Kind::cluster_interfaces;
    net::Placement placement;
};

/// Fails with `permission_denied`, the missing rule and the next step, unless the cluster's security groups
/// let the service connect to `port`. REQUIRES: the cluster exists. Source: decision 0149.
base::Result<> check_service_ingress(AwsGateway& gateway, const std::string& cluster_arn,
                                     const ServiceRoute& route, std::uint16_t port);

/// Throws the ApiError with which EC2 would reject a request that the emulator accepts: the deletion of a
/// cluster's subnet or security group, or a rule with an invalid CIDR range.
void check_network_change(AwsGateway& gateway, const std::string& operation,
                          const base::JsonObject& parameters);

class NetworkCache {
public:
    explicit NetworkCache(AwsGateway& gateway) : gateway_(gateway) {}

    /// Reads the region's subnets and groups. Calls back when all clusters have applied them, or with the
    /// reason why the upstream could not be asked. It is then asked again every few seconds.
    using Callback = std::function<void(const std::string& failure)>;
    void refresh(const std::string& region, Callback then);
    /// Call it once a second. It does not block.
    void on_tick();

private:
    struct Region {
        /// Reads can overtake each other. They are numbered, so that an earlier one never replaces a later.
        std::uint64_t started = 0, applied = 0;
        int in_flight = 0;
        bool failed = false;
    };

    AwsGateway& gateway_;
    std::map<std::string, Region> regions_;
    std::int64_t ticks_ = 0;
};

} // namespace gateway
