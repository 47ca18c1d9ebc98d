#pragma once
// Factories and helpers for the mechanisms of sasl.h. Private to engine/kafka/security.

#include "kafka/security/sasl_tokens.h"

namespace security {

std::unique_ptr<SaslServer> scram_server(ScramMechanism mechanism, Accounts& accounts, std::string nonce);
std::unique_ptr<SaslClient> scram_client(ScramMechanism mechanism, const Credentials& credentials,
                                         std::string nonce);
std::unique_ptr<SaslServer> oauthbearer_server(const TokenRules& rules);

/// Builds a failure response. `user` is untrusted and is sanitised.
SaslResponse refuse_login(LoginProblem problem, std::string_view user = {}, std::string client_message = {});

std::vector<base::Byte> to_bytes(std::string_view text);
/// Unescapes "=2C" (comma) and "=3D" (equals sign). Returns nullopt if the name is malformed or empty.
std::optional<std::string> from_sasl_name(std::string_view coded);

} // namespace security
