#pragma once
// Events for denied connections, failed authentication and denied operations, with enough detail to suggest a
// fix. The broker reports repeats once per second with a count. They contain no secrets. Any thread.

#include "api/rows/security.h"

#include <optional>

namespace api {

enum class RefusalCause {
    // Connection errors, before the client is identified.
    address_blocked,      ///< Denied by the firewall; `detail` is the rule.
    too_many_connections, ///< `detail` is the configuration key of the limit.
    too_slow,             ///< The client did not authenticate in time.
    nodes_only,           ///< The listener accepts only cluster nodes.
    foreign_protocol,     ///< Not the Kafka protocol; HTTP, for example.
    plaintext_on_tls,     ///< The client sent plaintext to a TLS listener.
    tls_on_plaintext,
    no_common_tls,          ///< There is no common TLS version or cipher.
    certificate_missing,    ///< The listener requires a client certificate.
    certificate_unknown_ca, ///< The client certificate is not signed by a trusted CA.
    certificate_expired,
    certificate_not_yet_valid,
    certificate_revoked,
    certificate_invalid,  ///< `detail` has the reason.
    broker_not_trusted,   ///< The client does not trust the cluster's CA.
    broker_name_wrong,    ///< The client's host name verification failed.
    broker_expired,       ///< The broker's certificate or the CA certificate has expired.
    broker_address_wrong, ///< the broker's certificate lacks the broker's address
    handshake_broken,     ///< The handshake was aborted; `detail` is the TLS alert, if any.
    // Authentication errors.
    login_missing, ///< The client sent a request before SASL: check security.protocol.
    mechanism_off, ///< `detail` is the requested mechanism, which is not enabled.
    user_unknown,
    mechanism_other, ///< the user has a password only for the mechanism in `detail`
    password_wrong,
    token_invalid, ///< An invalid OAUTHBEARER or delegation token; `detail` has the reason.
    login_expired, ///< The client did not re-authenticate in time (KIP-368).
    login_broken,  ///< A malformed SASL message.
    iam_refused,   ///< `detail` has the reason.
    // Authorization errors.
    acl_missing,    ///< No ACL allows the operation.
    acl_denies,     ///< `acl` denies the operation.
    policy_missing, ///< No IAM policy allows it; `detail` is "ACTION on ARN".
    policy_denies,  ///< An IAM policy denies it; `detail` also names the statement.
    security_group, ///< No inbound rule allows the connection; `detail` names the missing rule.
};

struct AccessRefused {
    RefusalCause cause = RefusalCause::handshake_broken;
    std::int32_t broker = -1;
    ListenerKind listener = ListenerKind::plaintext;
    std::string host;      ///< The client's address, without the port.
    std::string client_id; ///< Empty if not sent yet.
    std::string principal; ///< "User:alice" or a certificate subject; empty if not known yet.
    std::string detail;
    std::string api;                         ///< For example "Produce". Only for authorization errors.
    std::optional<Operation> operation;      ///< Only for authorization errors.
    std::optional<ResourcePattern> resource; ///< Only for authorization errors; always literal.
    std::optional<Acl> acl;                  ///< The ACL that decided.
    std::int32_t times = 1;                  ///< Occurrences since the last report.
    std::int32_t process = 0;                ///< As in ClientName.
};

/// A successful authentication or authorization. Only used by the audit log.
struct AccessGranted {
    std::int32_t broker = -1;
    std::string host, principal;
    std::string
        /// For authentication: "SCRAM-SHA-512", or "SSL" for mTLS. The members below are then unset.
        mechanism;
    std::string api; ///< "Produce"
    std::optional<Operation> operation;
    std::optional<ResourcePattern> resource; ///< Always a literal pattern.
    std::optional<Acl> acl; ///< The ACL that decided; unset for a super user or a resource without ACLs.
};

} // namespace api
