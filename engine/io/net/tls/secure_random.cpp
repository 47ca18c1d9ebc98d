#include "io/net/tls/secure_random.h"

#include "base/assert.h"
#include "base/base64.h"

#include <openssl/rand.h>

namespace net {

std::vector<base::Byte> secure_random(std::size_t size) {
    std::vector<base::Byte> bytes(size);
    const int done = RAND_bytes(bytes.data(), static_cast<int>(size));
    RIPARIUM_ASSERT(done == 1, "the system has random numbers");
    return bytes;
}

std::string secure_nonce() {
    constexpr std::size_t without_padding = 18;
    return base::to_base64(secure_random(without_padding));
}

} // namespace net
