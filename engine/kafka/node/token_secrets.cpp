#include "kafka/node/token_secrets.h"

#include "io/crypto/digest.h"

namespace node {

metadata::TokenHmacFunction token_secrets(const metadata::StaticConfig& settings) {
    const auto found = settings.find("delegation.token.secret.key");
    if (found == settings.end() || found->second.empty()) return {};
    return [key = found->second](const std::string& id) {
        return crypto::hmac(crypto::Digest::sha512, base::as_bytes(key), base::as_bytes(id));
    };
}

} // namespace node
