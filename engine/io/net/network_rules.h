#pragma once
// Admission checks for new connections: firewall rules by address and port, security groups, and
// per-broker connection limits. Cluster nodes are exempt. Source: KIP-402.

#include "base/result.h"
#include "io/net/security_groups.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace net {

/// Allows a CIDR range to connect to a range of ports.
struct NetworkRule {
    std::string from; ///< "127.10.0.0/16", "::1", "0.0.0.0/0"
    std::uint16_t first_port = 0, last_port = 65535;

    NetworkRule() = default;
    NetworkRule(std::string source, std::uint16_t first, std::uint16_t last)
        : from(std::move(source)), first_port(first), last_port(last) {}
    bool operator==(const NetworkRule&) const = default;
};

/// Parses "127.10.0.0/16", "127.10.0.0/16:9092" or "[::1]:9092-9096". The error shows the expected format.
base::Result<NetworkRule> parse_network_rule(std::string_view text);
std::string text_of(const NetworkRule& rule);

/// The rules shared by all listeners of a cluster. Changes affect new connections only. Any thread.
class NetworkRules {
public:
    /// Replaces the rules. nullopt allows all clients; an empty list denies all. If a rule is invalid, the
    /// error names it and nothing changes.
    base::Result<> set(const std::optional<std::vector<NetworkRule>>& rules);

    /// Checks a numeric IP address and updates the counters.
    bool admit(const std::string& address, std::uint16_t port);

    struct Count {
        NetworkRule rule;
        std::uint64_t admitted = 0; ///< Since the rule was added.
    };
    std::vector<Count> counts() const;
    std::uint64_t refused() const { return refused_.load(std::memory_order_relaxed); }

    /// A client of a broker needs their permission too. admit() does not check them.
    SecurityGroups security_groups;
    /// Set while a starting cluster may have outdated passwords, ACLs or topics. New clients wait until it is
    /// cleared, as they do in Kafka until the authorizer is loaded. admit() does not check it.
    std::atomic<bool> defers_clients{false};
    /// The same for the IAM listeners, while the cluster lacks the identities of its AWS account.
    std::atomic<bool> defers_iam_clients{false};
    bool defers(std::string_view listener) const {
        return defers_clients || (defers_iam_clients && listener.starts_with("SASL_IAM"));
    }

private:
    using Address = std::array<std::uint8_t, 16>; // IPv4 is stored as IPv4-mapped IPv6.
    struct Entry {
        Count count;
        Address network{};
        unsigned prefix = 0; // bits
    };
    static std::optional<Address> address_of(const std::string& text);
    static base::Result<Entry> entry_of(const NetworkRule& rule);

    mutable std::mutex mutex_;
    std::optional<std::vector<Entry>> entries_;
    std::atomic<std::uint64_t> refused_{0};
};

/// Limits a broker's external connections. Use from one loop only.
class ConnectionCaps {
public:
    /// The limits are max.connections and max.connections.per.ip.
    ConnectionCaps(std::size_t max_total, std::size_t max_per_ip)
        : max_total_(max_total), max_per_ip_(max_per_ip) {}

    /// Returns false if a limit is reached. After true, the caller must call leave().
    bool enter(const std::string& address);
    void leave(const std::string& address);

private:
    std::size_t max_total_, max_per_ip_, total_ = 0;
    std::unordered_map<std::string, std::size_t> per_ip_;
};

} // namespace net
