#pragma once
// SASL authentication. Every request on a SASL listener passes through here first, and the authenticated
// principal is stored in the connection's `caller`. A failure response is delayed, for longer after each
// failure, and closes the connection. Thread: the node's loop. Source: KIP-152, KIP-306, KIP-368.

#include "io/net/connection.h"
#include "io/net/loop.h"
#include "kafka/broker/jwks_cache.h"
#include "kafka/metadata/delegation_tokens.h"
#include "kafka/node/request.h"
#include "kafka/security/failed_logins.h"
#include "kafka/security/login.h"

#include <unordered_map>

namespace broker {

class Broker;

class Logins final : private security::Accounts {
public:
    Logins(Broker& broker, node::DiskPool& pool);

    /// Returns whether the broker should serve the request. Otherwise the request has been consumed: it was
    /// part of the SASL exchange, or it arrived without a valid login.
    bool admit_request(net::Exchange& exchange, base::Buffer& frame);
    void on_connection_closed(const net::Connection& connection) { sessions_.erase(connection.id()); }
    /// Whether the connection authenticated with a delegation token. If so, it cannot obtain further tokens.
    bool used_delegation_token(const net::Connection& connection) const;
    const metadata::TokenHmacFunction& token_secret_of() const { return token_secret_of_; }
    /// Reloads the broker's SASL settings.
    void configure();

private:
    struct Session {
        Session(security::Accounts& accounts, const security::LoginRules& rules, net::Loop& loop)
            : dialog(accounts, rules), refusal(loop) {}
        security::SaslAuthenticator dialog;
        net::Timer refusal; ///< Fires when the delayed failure response is due.
    };

    std::optional<security::ScramCredential> user(security::ScramMechanism mechanism,
                                                  const std::string& name) override;
    std::optional<security::TokenAccount> token(security::ScramMechanism mechanism,
                                                const std::string& id) override;
    security::ScramCredential decoy_credential(security::ScramMechanism mechanism,
                                               const std::string& name) override;

    std::unique_ptr<Session> session_for(const net::Connection& connection);
    void begin(Session& session, node::Request request);
    void finish_handshake(Session& session, node::Request request, const std::string& mechanism);
    void step(Session& session, node::Request request);
    void step_raw_token(Session& session, net::Exchange exchange, const base::Buffer& message);
    /// The logic shared by step() and step_raw_token().
    security::SaslAuthenticator::Step evaluate_token(Session& session, net::Connection& connection,
                                                     base::Bytes message);
    /// Calls `end` after the failure delay. `end` must respond and close the connection, which ends the
    /// session.
    void refuse(Session& session, net::Connection& connection, const security::Refusal& refusal,
                std::function<void()> end);

    Broker& broker_;
    JwksCache jwks_cache_;
    security::LoginRules rules_;
    std::string jwks_url_;                   ///< If empty, unsigned tokens are accepted (for development).
    base::Duration initial_failure_delay_{}; ///< connection.failed.authentication.delay.ms
    security::FailedLogins failed_logins_;
    metadata::TokenHmacFunction token_secret_of_; ///< Empty if delegation tokens are disabled.
    /// Cached credentials of tokens in use. Deriving one is as slow as hashing a password.
    std::map<std::pair<security::ScramMechanism, std::string>, security::ScramCredential> token_credentials_;
    std::unordered_map<std::uint64_t, std::unique_ptr<Session>> sessions_; ///< Keyed by connection id.
};

} // namespace broker
