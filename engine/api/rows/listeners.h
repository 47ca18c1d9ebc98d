#pragma once
// The client listeners of a cluster, each with its own port on every broker, and MSK's rules for combining
// them. Values and pure functions; any thread. Source: MSK Developer Guide, "Port information".

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace api {

enum class ListenerKind {
    plaintext,      ///< Port 9092: no authentication, no encryption.
    tls,            ///< Port 9094: TLS, optionally with client certificates.
    scram,          ///< Port 9096: SASL/SCRAM over TLS.
    sasl_plaintext, ///< SASL without encryption, for experiments.
    iam,            ///< Port 9098: IAM authentication over TLS.
};
inline constexpr std::array listener_kinds{ListenerKind::plaintext, ListenerKind::tls, ListenerKind::scram,
                                           ListenerKind::iam, ListenerKind::sasl_plaintext};
constexpr bool encrypts(ListenerKind kind) {
    return kind != ListenerKind::plaintext && kind != ListenerKind::sasl_plaintext;
}

/// Whether the TLS listener requests client certificates (ssl.client.auth).
enum class ClientCertificate { none, accepted, required };

/// Where clients can connect from.
enum class ListenerReach {
    machine,    ///< This machine only (127.x).
    containers, ///< Also containers on this machine, through their bridge address.
    network,    ///< Also the local network, on authenticated listeners only.
};
/// The names used in documents and on the command line, in enum order.
inline constexpr std::array<std::string_view, 3> listener_reach_names{"machine", "containers", "network"};
std::optional<ListenerReach> parse_listener_reach(std::string_view word);

/// Which listeners are enabled.
struct ListenerPlan {
    bool plaintext = true;
    bool tls = false;
    ClientCertificate certificate = ClientCertificate::none; ///< Applies to the `tls` listener.
    bool scram = false;
    bool sasl_plaintext = false;
    bool iam = false;
    bool in_cluster_tls = false; ///< Brokers and controllers use mutual TLS with each other.
    ListenerReach reach = ListenerReach::machine;

    /// Whether the listener is also reachable from outside 127.x.
    bool is_public(ListenerKind kind) const;
    /// Whether a client can connect without authenticating (MSK's `unauthenticated.enabled`).
    bool allows_unauthenticated() const;
    /// Whether some listener authenticates its clients.
    bool authenticates() const;
    bool is_open(ListenerKind kind) const;
    void open(ListenerKind kind, bool open);
    bool operator==(const ListenerPlan&) const = default;
};

/// Configurations that MSK rejects. Riparium runs them anyway, except for the first two.
enum class ListenerRule {
    nothing_open, ///< No client could connect.
    /// Network access needs SCRAM over TLS, IAM or required client certificates.
    network_needs_authentication,
    login_needs_in_cluster_tls,             ///< SCRAM, IAM and client certificates need in-cluster TLS.
    public_access_excludes_unauthenticated, ///< Public access requires authentication on all listeners.
    public_access_needs_deny_by_default,    ///< Public SCRAM or mTLS must deny resources without ACLs.
    no_login_without_encryption,            ///< MSK has no SASL_PLAINTEXT listener.
    certificates_need_tls_listener          ///< Client certificates need the TLS listener.
};
/// The rules that `plan` violates, in the order of the enum. The Security page and the MSK API both use this.
/// Pass allow.everyone.if.no.acl.found as `allow_without_acl` where it is known.
/// Sources: the MSK API Reference, ClientAuthentication (SASL may be combined with TLS_PLAINTEXT when
/// unauthenticated access is on), and the MSK Developer Guide, "Turn on public access".
std::vector<ListenerRule> violated_listener_rules(const ListenerPlan& plan, bool allow_without_acl = false);
/// Returns the closest plan that satisfies all rules. Secure listeners that were enabled stay enabled.
ListenerPlan nearest_msk_plan(ListenerPlan plan);

} // namespace api
