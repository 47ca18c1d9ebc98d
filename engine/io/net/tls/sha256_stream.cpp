#include "io/net/tls/sha256_stream.h"

#include "base/assert.h"

#include <openssl/evp.h>

namespace net {

Sha256Stream::Sha256Stream() : context_(EVP_MD_CTX_new(), EVP_MD_CTX_free) {
    const bool started = context_ && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1;
    RIPARIUM_ASSERT(started, "OpenSSL provides SHA-256");
}

void Sha256Stream::add(base::Bytes part) {
    EVP_DigestUpdate(context_.get(), part.data(), part.size());
}

std::vector<base::Byte> Sha256Stream::finish() {
    std::vector<base::Byte> digest(32);
    EVP_DigestFinal_ex(context_.get(), digest.data(), nullptr);
    EVP_DigestInit_ex(context_.get(), nullptr, nullptr);
    return digest;
}

} // namespace net
