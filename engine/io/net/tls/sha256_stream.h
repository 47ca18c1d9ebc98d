// SHA-256 of a message that arrives in parts, such as an HTTP body. One thread at a time.
#pragma once

#include "base/bytes.h"

#include <memory>
#include <vector>

struct evp_md_ctx_st;

namespace net {

class Sha256Stream {
public:
    Sha256Stream();

    void add(base::Bytes part);
    /// Returns the digest, and starts a new message.
    std::vector<base::Byte> finish();

private:
    std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st*)> context_;
};

} // namespace net
