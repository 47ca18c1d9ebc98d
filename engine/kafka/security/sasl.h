#pragma once
// The client and server sides of SASL SCRAM-SHA-256, SCRAM-SHA-512, PLAIN and OAUTHBEARER, without I/O. Both
// sides are safe on untrusted input. The caller supplies time and nonces. Not thread-safe. Source: RFC 4422,
// 5802, 7677, 4616, 7628; KIP-43, KIP-84, KIP-255.

#include "base/caller.h"
#include "base/clock.h"
#include "base/result.h"
#include "kafka/security/scram.h"

#include <memory>
#include <span>

namespace security {

struct TokenRules;

inline constexpr std::string_view plain = "PLAIN", oauthbearer = "OAUTHBEARER";
/// Returns the supported mechanisms, the recommended one first.
std::span<const std::string_view> sasl_mechanisms();

// ---- server side

/// Why authentication failed. This is for the operator; the client gets less detail.
enum class LoginProblem {
    malformed,    ///< The message violates the mechanism's format.
    unknown_user, ///< The user has no credential for this mechanism.
    wrong_password,
    authzid_mismatch, ///< The authorization id differs from the user.
    bad_token,        ///< An OAUTHBEARER token failed validation.
    expired_token,    ///< An OAUTHBEARER or delegation token has expired.
    unknown_mechanism,
    identity_changed, ///< Re-authentication changed the user or mechanism.
    rejected_by_iam,
};

/// The result of successful authentication.
struct Login {
    base::Principal principal;
    std::optional<base::TimestampMs> until; ///< The credential's expiry, if any.
    bool by_token = false;                  ///< A delegation token was used; it cannot create others.
};

struct Refusal {
    LoginProblem problem = LoginProblem::malformed;
    std::string user;           ///< The claimed user name (untrusted).
    std::string client_message; ///< The message for the client; empty for a generic one.
    std::string why;            ///< Details for the operator only.
};

struct SaslResponse {
    std::vector<base::Byte> reply; ///< Sent to the client unless authentication failed.
    std::optional<Login> login;    ///< Set when authentication has succeeded.
    std::optional<Refusal> refusal;
};

/// The server's record of a delegation token.
struct TokenAccount {
    base::Principal owner;
    base::TimestampMs expires = 0;
    ScramCredential credential;
};

/// The server's credential store.
class Accounts {
public:
    virtual ~Accounts() = default;
    virtual std::optional<ScramCredential> user(ScramMechanism mechanism, const std::string& name) = 0;
    virtual std::optional<TokenAccount> token(ScramMechanism mechanism, const std::string& id) = 0;
    /// Returns a deterministic decoy credential for an unknown user, which prevents user enumeration.
    virtual ScramCredential decoy_credential(ScramMechanism mechanism, const std::string& name) = 0;
};

/// One authentication exchange. Messages after success or failure are rejected.
class SaslServer {
public:
    virtual ~SaslServer() = default;
    virtual SaslResponse respond(base::Bytes message, base::TimestampMs now) = 0;
};

/// Returns null for an unknown mechanism. `nonce` must be random, printable and free of commas. `accounts`
/// and `tokens` must outlive the result.
std::unique_ptr<SaslServer> sasl_server(std::string_view mechanism, Accounts& accounts,
                                        const TokenRules& tokens, std::string nonce);

/// Extracts the token from an OAUTHBEARER initial response, if it is well-formed.
std::optional<std::string_view> bearer_token(std::string_view message);

// ---- client side

/// A client's SASL credentials. They must never be printed, logged or saved.
struct Credentials {
    std::string mechanism = "SCRAM-SHA-512";
    std::string user;
    std::string password;          ///< For OAUTHBEARER, the token.
    bool delegation_token = false; ///< If true, `user` is the token id and `password` its base64 HMAC.
};

class SaslClient {
public:
    virtual ~SaslClient() = default;
    virtual std::vector<base::Byte> begin() = 0;
    /// Returns the next message, or nothing on success. Fails with SASL_AUTHENTICATION_FAILED, also if the
    /// server's SCRAM signature is wrong.
    virtual base::Result<std::optional<std::vector<base::Byte>>> respond(base::Bytes message) = 0;
};

/// Returns null for an unknown mechanism.
std::unique_ptr<SaslClient> sasl_client(const Credentials& credentials, std::string nonce);

} // namespace security
