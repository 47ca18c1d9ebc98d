#pragma once
// Applies the inbound rules of a cluster's EC2 security groups to its clients. Any thread.
// Sources: the Amazon VPC User Guide, "Security group rules", and decision 0149.

#include "io/net/address.h"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>

namespace base {
class JsonFields;
}

namespace net {

/// With these variables in its environment, a local process acts as an instance with other security groups
/// (IDs, separated by commas) or in another subnet.
inline constexpr const char* security_groups_variable = "RIPARIUM_SECURITY_GROUPS";
inline constexpr const char* subnet_variable = "RIPARIUM_SUBNET";

/// Allows TCP connections to a range of ports.
struct IngressRule {
    std::string source; ///< An IPv4 CIDR range, or the ID of a security group.
    std::uint16_t first_port = 0, last_port = 65535;

    void fields(base::JsonFields& f);
    bool operator==(const IngressRule&) const = default;
};

/// Where a client is in the VPC.
struct Placement {
    std::string subnet;              ///< An ID. Empty for a client outside the VPC.
    std::vector<std::string> groups; ///< IDs.

    void fields(base::JsonFields& f);
    bool operator==(const Placement&) const = default;
};

struct IngressPolicy {
    std::vector<std::string> groups; ///< The cluster's groups. Without one, all clients may connect.
    std::vector<IngressRule> rules;  ///< The rules of all of them.
    std::map<std::string, std::string> subnets; ///< CIDR ranges by subnet ID.
    Placement local_client;                     ///< The placement without the variables above.
    std::vector<std::string> placeholders{};    ///< Made-up groups, if they are why `groups` is empty.

    /// Whether no rule has the port, so that it does not matter who connects.
    bool is_closed(std::uint16_t port) const;
    /// Returns a message fragment that names the missing rule, or an empty string if the client may connect.
    /// A CIDR range must contain `address`, or the last usable address of the client's subnet. Pure.
    std::string missing_rule(const std::string& address, const Placement& client, std::uint16_t port) const;

    void fields(base::JsonFields& f);
    bool operator==(const IngressPolicy&) const = default;
};

/// The current policy of a cluster, which its listeners share. Ports are those that MSK would use.
class SecurityGroups {
public:
    void set(IngressPolicy policy);
    std::shared_ptr<const IngressPolicy> policy() const;
    /// For a container: its host and the other containers get IngressPolicy::local_client too.
    void treat_all_clients_as_local() { all_clients_are_local_ = true; }

    bool is_closed(std::uint16_t port) const;
    /// IngressPolicy::missing_rule() for a local process without the variables.
    std::string missing_local_rule(std::uint16_t port) const;
    /// IngressPolicy::missing_rule() for an accepted connection. Riparium's own clients lack no rule. Unless
    /// a rule allows every address, it searches /proc for the client (see identify_peer()).
    std::string missing_rule(const Endpoint& local, const Endpoint& remote, std::uint16_t port) const;

private:
    std::atomic<bool> all_clients_are_local_ = false;
    mutable std::mutex mutex_;
    std::shared_ptr<const IngressPolicy> policy_ = std::make_shared<IngressPolicy>();
};

} // namespace net
