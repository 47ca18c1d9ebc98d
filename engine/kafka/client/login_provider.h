#pragma once
// Supplies SASL credentials that must be fetched and that expire, such as OAuth tokens and AWS credentials.
// One provider serves many connections, on any thread.

#include "base/result.h"
#include "io/net/address.h"

#include <functional>
#include <memory>

namespace security {
class SaslClient;
}

namespace client {

class LoginProvider {
public:
    using Callback = std::function<void(base::Result<std::shared_ptr<security::SaslClient>>)>;

    virtual ~LoginProvider() = default;
    virtual std::string mechanism() const = 0;
    /// Does not block. Calls `callback` at most once, now or later, on any thread.
    virtual void begin_login(const net::Endpoint& broker, Callback callback) = 0;
    /// A broker has rejected the credentials, so the next login should use fresh ones.
    virtual void on_rejected() = 0;
};

} // namespace client
