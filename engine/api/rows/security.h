#pragma once
// The security state of a cluster, and Kafka ACLs. Values only; any thread.

#include "api/rows/access.h"
#include "api/rows/listeners.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace api {

struct ListenerRow {
    ListenerKind kind = ListenerKind::plaintext;
    std::uint16_t port = 0;
    std::string bootstrap; ///< "127.10.1.1:9094,..."; empty while it is closed or the cluster is stopped
    /// The bootstrap servers for containers or the network; empty if there is no such address.
    std::string public_bootstrap;
};

/// A firewall rule that allows a range of addresses on a range of ports.
struct NetworkRuleRow {
    std::string rule;          ///< "127.0.0.0/8:9092-9096"
    std::int64_t admitted = 0; ///< Connections allowed since the rule was added.
    bool operator==(const NetworkRuleRow&) const = default;
};

/// The location of the master key that protects a cluster's data keys. Exactly one member is set.
struct MasterKeyLocation {
    std::string file;
    std::string entry; ///< The name of an entry in the desktop keyring.
    bool operator==(const MasterKeyLocation&) const = default;
};

enum class KeyUse { writes, reads, disabled, to_be_deleted };
struct KeyRow {
    std::uint32_t id = 0;
    std::int64_t created_ms = 0;
    KeyUse use = KeyUse::writes;
    std::int64_t delete_at_ms = 0; ///< Set for `to_be_deleted`.
    bool operator==(const KeyRow&) const = default;
};

/// The state of encryption at rest.
struct AtRestRow {
    MasterKeyLocation master; ///< Where the master key was last found.
    std::vector<KeyRow> keys; ///< Sorted by ID. Empty while locked, until UseMasterKey.
    bool operator==(const AtRestRow&) const = default;
};

/// A certificate problem that makes clients reject brokers, now or soon.
struct CertificateIssue {
    enum class Kind { expired, wrong_address, expires_soon };
    Kind kind = Kind::expired;
    /// The broker of an imported certificate; unset for the CA certificate.
    std::optional<std::int32_t> broker;
    std::int64_t until_ms = 0;
    bool operator==(const CertificateIssue&) const = default;
};

/// The security features that this session supports. The GUI shows the others as unavailable.
struct SecurityCapabilities {
    bool listeners = false;    ///< Supports SwitchListeners.
    bool users = false;        ///< Supports managing SCRAM users.
    bool certificates = false; ///< The cluster has a CA that issues certificates.
    bool acls = false;
    bool trials = false; ///< Supports TryConnection.
    bool network_rules = false;
    bool keys = false; ///< Supports encryption at rest, even while the cluster is stopped.
    bool operator==(const SecurityCapabilities&) const = default;
};

struct SecurityRow {
    ListenerPlan plan;                  ///< In effect on all nodes except ClusterRow::outdated.
    std::vector<ListenerRow> listeners; ///< By kind, including disabled ones; empty if unknown.
    SecurityCapabilities can;
    std::string authority_file;      ///< The PEM file of the cluster's CA; empty if there is no CA yet.
    bool open_without_acl = true;    ///< allow.everyone.if.no.acl.found
    std::vector<std::string> admins; ///< super.users, such as "User:admin".
    /// The firewall rules. Unset allows all clients; an empty list denies all.
    std::optional<std::vector<NetworkRuleRow>> network_rules;
    std::int64_t denied_connections = 0;              ///< Connections that no firewall rule allowed.
    std::optional<AtRestRow> at_rest;                 ///< Unset if the cluster is not encrypted.
    std::vector<CertificateIssue> certificate_issues; ///< Only set while the cluster runs.
    std::vector<std::string> security_groups; ///< The IDs of the EC2 security groups that filter clients.
    std::vector<std::string> ingress_rules;   ///< Their rules, such as "sg-1:9098" or "10.0.0.0/16".
    std::optional<AccessFacts> access;        ///< Unset if unknown.
};

// ---- ACLs, with Kafka's numeric codes

enum class ResourceKind : std::int8_t {
    topic = 2,
    group = 3,
    cluster = 4, ///< its name is always "kafka-cluster"
    transactional_id = 5,
    delegation_token = 6,
    user = 7,
};
enum class PatternKind : std::int8_t {
    literal = 3, ///< Matches this exact name, or every name if it is "*".
    prefixed = 4,
};
enum class Operation : std::int8_t {
    all = 2,
    read = 3,
    write = 4,
    create = 5,
    remove = 6, ///< Kafka's DELETE operation (`delete` is a C++ keyword).
    alter = 7,
    describe = 8,
    cluster_action = 9,
    describe_configs = 10,
    alter_configs = 11,
    idempotent_write = 12,
    create_tokens = 13,
    describe_tokens = 14,
};

struct ResourcePattern {
    ResourceKind kind = ResourceKind::topic;
    std::string name;
    PatternKind pattern = PatternKind::literal;
    auto operator<=>(const ResourcePattern&) const = default;
};

struct Acl {
    ResourcePattern resource;
    std::string principal; ///< "User:alice", "User:*"
    std::string host = "*";
    Operation operation = Operation::read;
    bool allow = true; ///< False means DENY, which takes precedence over ALLOW.
    auto operator<=>(const Acl&) const = default;
};

} // namespace api
