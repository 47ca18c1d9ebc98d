#pragma once
// The facts that decide who can use a local cluster. analysis/access.h evaluates them. Values only; any
// thread. Source: decision 0146.

#include "api/rows/listeners.h"

#include <string>

namespace api {

/// What a client must prove.
enum class Authentication {
    unknown,
    none,
    unsigned_token, ///< OAUTHBEARER without a key, so a client can claim any name.
    sasl,
    password, ///< HTTP's basic authentication.
    certificate,
    iam,
    token, ///< RIPARIUM_TOKEN
    owner, ///< It must be a process of the user who runs the cluster.
};

/// What any client that passes the authentication can do. A super user can always do everything.
enum class Rights {
    unknown,
    nothing,
    acls,         ///< What the ACLs allow.
    unprotected,  ///< Also everything on resources without ACLs.
    everything,   ///< It can change the ACLs and the passwords, and so take every other right.
    iam_policies, ///< What its IAM policies allow.
    schemas,      ///< Read and change all schemas.
    metrics,      ///< Read all metrics.
    owner,        ///< Everything, including running code as the cluster's owner.
};

/// One way into a cluster.
struct EntryPoint {
    std::string name; ///< A listener, such as "scram", or a service, such as "schema_registry".
    ListenerReach reach = ListenerReach::machine;
    Authentication authentication = Authentication::unknown;
    Rights rights = Rights::unknown;
    /// The sources that the firewall and the security groups allow. Unset allows all, and empty none.
    std::optional<std::vector<std::string>> firewall{}, security_groups{};

    bool is_blocked() const {
        return (firewall && firewall->empty()) || (security_groups && security_groups->empty());
    }
    bool operator==(const EntryPoint&) const = default;
};

/// Describes the AWS endpoint of the cluster's account.
inline EntryPoint aws_entry_point(ListenerReach reach) {
    return {"aws_endpoint", reach, Authentication::iam, Rights::iam_policies};
}

/// The sockets of all brokers that have the same kind, reach and certificate mode.
struct BoundListener {
    ListenerKind kind = ListenerKind::plaintext;
    ListenerReach reach = ListenerReach::machine;
    ClientCertificate certificate = ClientCertificate::none;
    std::vector<std::uint16_t> ports{};
    std::uint16_t security_group_port = 0; ///< Its port on MSK.
    bool operator==(const BoundListener&) const = default;
};

/// A rule of the firewall or of a security group.
struct SourceRule {
    std::string source; ///< An address, a CIDR range or the ID of a security group.
    std::uint16_t first_port = 0, last_port = 65535;
    bool operator==(const SourceRule&) const = default;
};

/// What the ALLOW ACLs give a principal. Hosts and DENY ACLs are ignored, so this never understates.
enum class AclGrant { none, some, alter_cluster };

/// What the metadata log says about access.
struct AuthorizationSummary {
    bool has_users_or_acls = false;
    bool cluster_has_acls = false;       ///< The cluster resource has one, so the default does not apply.
    AclGrant everyone = AclGrant::none;  ///< User:*
    AclGrant anonymous = AclGrant::none; ///< User:ANONYMOUS, without the grants of User:*.
    bool accepts_unsigned_tokens = false;
    bool operator==(const AuthorizationSummary&) const = default;
};

struct AccessFacts {
    std::vector<BoundListener> listeners{};
    std::optional<std::vector<SourceRule>> firewall{}, security_groups{}; ///< Unset allows all.
    std::optional<AuthorizationSummary> authorization{}; ///< Unset until a controller is active.
    std::vector<EntryPoint> process_entry_points{};      ///< Those that the process opens beside the cluster.
    std::vector<std::string> foreign_addresses{};        ///< Advertised, but not the brokers' own.
    std::vector<std::string> widened_settings{};         ///< They may admit more than in the previous run.
    bool previous_settings_lost = false;           ///< The cluster has run before, with unknown settings.
    std::vector<std::string> placeholder_groups{}; ///< Set if all security groups are made up.
    bool operator==(const AccessFacts&) const = default;
};

enum class AccessWarningKind {
    authentication_bypassed, ///< `entry` needs no authentication, although the user has set some up.
    unsigned_tokens,
    advertised_elsewhere, ///< `subjects` are the addresses.
    widened,              ///< `subjects` are keys of the cluster file.
    settings_lost,
    placeholder_groups, ///< `subjects` are their IDs.
};

struct AccessWarning {
    AccessWarningKind kind{};
    EntryPoint entry{};
    std::vector<std::string> subjects{};
};

} // namespace api
