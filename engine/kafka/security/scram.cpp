#include "kafka/security/scram.h"

#include "base/assert.h"

#include <algorithm>
#include <cctype>
#include <openssl/evp.h>

namespace security {
namespace {

std::size_t key_size(ScramMechanism mechanism) {
    return mechanism == ScramMechanism::sha256 ? 32 : 64;
}

} // namespace

std::string_view name_of(ScramMechanism mechanism) {
    return mechanism == ScramMechanism::sha256 ? "SCRAM-SHA-256" : "SCRAM-SHA-512";
}

std::optional<ScramMechanism> scram_mechanism(std::string_view name) {
    for (const ScramMechanism one : {ScramMechanism::sha256, ScramMechanism::sha512})
        if (name == name_of(one)) return one;
    return std::nullopt;
}

std::optional<ScramMechanism> scram_mechanism(std::int8_t number) {
    const auto mechanism = static_cast<ScramMechanism>(number);
    if (mechanism == ScramMechanism::sha256 || mechanism == ScramMechanism::sha512) return mechanism;
    return std::nullopt;
}

std::vector<base::Byte> salted_password(ScramMechanism mechanism, std::string_view password, base::Bytes salt,
                                        std::int32_t iterations) {
    std::vector<base::Byte> out(key_size(mechanism));
    const EVP_MD* const function = mechanism == ScramMechanism::sha256 ? EVP_sha256() : EVP_sha512();
    const int done = PKCS5_PBKDF2_HMAC(
        password.empty() ? "" : password.data(), static_cast<int>(password.size()), salt.data(),
        static_cast<int>(salt.size()), iterations, function, static_cast<int>(out.size()), out.data());
    RIPARIUM_ASSERT(done == 1, "PBKDF2 takes every password and salt");
    return out;
}

ScramKeys scram_keys(ScramMechanism mechanism, base::Bytes salted_password) {
    const crypto::Digest digest = digest_of(mechanism);
    const auto client_key = crypto::hmac(digest, salted_password, base::as_bytes("Client Key"));
    return {crypto::hash(digest, client_key),
            crypto::hmac(digest, salted_password, base::as_bytes("Server Key"))};
}

ScramCredential scram_credential(ScramMechanism mechanism, std::string_view password,
                                 std::vector<base::Byte> salt, std::int32_t iterations) {
    ScramCredential made;
    made.keys = scram_keys(mechanism, salted_password(mechanism, password, salt, iterations));
    made.salt = std::move(salt);
    made.iterations = iterations;
    return made;
}

bool is_password_of(ScramMechanism mechanism, const ScramCredential& credential, std::string_view password) {
    const auto salted = salted_password(mechanism, password, credential.salt, credential.iterations);
    return crypto::constant_time_equal(scram_keys(mechanism, salted).stored_key, credential.keys.stored_key);
}

ScramCredential scram_decoy(ScramMechanism mechanism, std::string_view name, const ScramCredential& model) {
    const crypto::Digest digest = digest_of(mechanism);
    ScramCredential decoy;
    decoy.iterations = model.iterations;
    decoy.keys.stored_key.assign(key_size(mechanism), 0); // No known input hashes to zero.
    decoy.keys.server_key = decoy.keys.stored_key;

    // Java clients generate salts of lower-case letters and digits.
    const bool readable = std::ranges::all_of(model.salt, [](base::Byte b) { return std::isalnum(b) != 0; });
    constexpr std::string_view alphabet = "0123456789abcdefghijklmnopqrstuvwxyz";

    auto block = crypto::hmac(digest, model.keys.server_key, base::as_bytes(name));
    while (decoy.salt.size() < model.salt.size()) {
        for (const base::Byte b : block) {
            if (decoy.salt.size() == model.salt.size()) break;
            decoy.salt.push_back(readable ? static_cast<base::Byte>(alphabet[b % alphabet.size()]) : b);
        }
        block = crypto::hmac(digest, model.keys.server_key, block);
    }

    return decoy;
}

} // namespace security
