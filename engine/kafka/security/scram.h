#pragma once
// Derives SCRAM credentials, the salted keys that a server stores instead of a password. Any thread. Source:
// RFC 5802, 7677; KIP-84.

#include "io/crypto/digest.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace security {

/// The values are Kafka's mechanism ids, as stored in the metadata log.
enum class ScramMechanism : std::int8_t { sha256 = 1, sha512 = 2 };

constexpr crypto::Digest digest_of(ScramMechanism mechanism) {
    return mechanism == ScramMechanism::sha256 ? crypto::Digest::sha256 : crypto::Digest::sha512;
}
std::string_view name_of(ScramMechanism mechanism);
std::optional<ScramMechanism> scram_mechanism(std::string_view name);
std::optional<ScramMechanism> scram_mechanism(std::int8_t number);

/// The range of iteration counts that Kafka accepts.
inline constexpr std::int32_t min_scram_iterations = 4096, max_scram_iterations = 16384;

struct ScramKeys {
    std::vector<base::Byte> stored_key, server_key;
};

struct ScramCredential {
    std::vector<base::Byte> salt;
    std::int32_t iterations = min_scram_iterations;
    ScramKeys keys;
};

/// The credentials of one user.
using ScramCredentials = std::vector<std::pair<ScramMechanism, ScramCredential>>;

/// Runs PBKDF2, which takes about 2 ms for 4096 iterations. REQUIRES: iterations > 0.
std::vector<base::Byte> salted_password(ScramMechanism mechanism, std::string_view password, base::Bytes salt,
                                        std::int32_t iterations);
ScramKeys scram_keys(ScramMechanism mechanism, base::Bytes salted_password);
ScramCredential scram_credential(ScramMechanism mechanism, std::string_view password,
                                 std::vector<base::Byte> salt, std::int32_t iterations);
bool is_password_of(ScramMechanism mechanism, const ScramCredential& credential, std::string_view password);

/// Returns a credential that matches no password but resembles `model`. Its salt is derived from `name` and
/// the server key of `model`.
ScramCredential scram_decoy(ScramMechanism mechanism, std::string_view name, const ScramCredential& model);

} // namespace security
