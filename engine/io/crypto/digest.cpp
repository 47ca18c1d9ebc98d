#include "io/crypto/digest.h"

#include "base/assert.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

namespace crypto {
namespace {

const EVP_MD* evp_digest_for(Digest digest) {
    return digest == Digest::sha256 ? EVP_sha256() : EVP_sha512();
}

std::vector<base::Byte> digest_with(const EVP_MD* algorithm, base::Bytes message) {
    std::vector<base::Byte> out(EVP_MAX_MD_SIZE);
    unsigned size = 0;
    const int done = EVP_Digest(message.data(), message.size(), out.data(), &size, algorithm, nullptr);
    RIPARIUM_ASSERT(done == 1, "OpenSSL's default provider has SHA-2 and MD5");
    out.resize(size);
    return out;
}

/// Every cluster hashes paths at its start. EVP_Digest() would initialize OpenSSL's providers for that, which
/// costs 2 MB.
std::vector<base::Byte> sha256_without_provider(base::Bytes message) {
    std::vector<base::Byte> out(SHA256_DIGEST_LENGTH);
    SHA256_CTX context;

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
    SHA256_Init(&context);
    SHA256_Update(&context, message.data(), message.size());
    SHA256_Final(out.data(), &context);
#pragma GCC diagnostic pop
    OPENSSL_cleanse(&context, sizeof context);

    return out;
}

} // namespace

std::vector<base::Byte> hash(Digest digest, base::Bytes message) {
    if (digest == Digest::sha256) return sha256_without_provider(message);
    return digest_with(evp_digest_for(digest), message);
}

std::vector<base::Byte> md5(base::Bytes message) {
    return digest_with(EVP_md5(), message);
}

std::vector<base::Byte> hmac(Digest digest, base::Bytes key, base::Bytes message) {
    std::vector<base::Byte> out(EVP_MAX_MD_SIZE);
    unsigned size = 0;
    const void* const bytes = key.empty() ? "" : static_cast<const void*>(key.data());
    const auto* const done = HMAC(evp_digest_for(digest), bytes, static_cast<int>(key.size()), message.data(),
                                  message.size(), out.data(), &size);
    RIPARIUM_ASSERT(done != nullptr, "SHA-2 is there");
    out.resize(size);
    return out;
}

bool constant_time_equal(base::Bytes a, base::Bytes b) {
    return a.size() == b.size() && (a.empty() || CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0);
}

} // namespace crypto
