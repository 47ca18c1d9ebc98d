#pragma once
// SHA-2, MD5 and HMAC. Any thread.

#include "base/bytes.h"

#include <vector>

namespace crypto {

enum class Digest { sha256, sha512 };

std::vector<base::Byte> hash(Digest digest, base::Bytes message);
std::vector<base::Byte> hmac(Digest digest, base::Bytes key, base::Bytes message);
/// For identifiers that another system defines. Never use it for security.
std::vector<base::Byte> md5(base::Bytes message);
bool constant_time_equal(base::Bytes a, base::Bytes b);

} // namespace crypto
