#pragma once
// A thread pool for external clients' TLS handshakes. A handshake costs as much as dozens of requests, so a
// flood of them on a loop would stall all its brokers. Private to engine/io/net. Source: decision 0034.

#include "io/net/loop.h"
#include "io/net/tls/tls_session.h"

#include <mutex>

namespace net {

class HandshakePool;
/// Returns the process-wide pool, which lives while it is referenced. Any thread.
std::shared_ptr<HandshakePool> handshake_pool();

/// One TlsSession::do_handshake() call on the pool. Do not access the session meanwhile. Thread: the loop's.
class HandshakeStep {
public:
    /// `done` runs on `loop`.
    HandshakeStep(HandshakePool& pool, Loop& loop, std::shared_ptr<TlsSession> session,
                  std::function<void()> done);
    /// Cancels `done` without blocking. The loop may be destroyed afterwards.
    ~HandshakeStep();
    HandshakeStep(const HandshakeStep&) = delete;
    HandshakeStep& operator=(const HandshakeStep&) = delete;

private:
    struct CallbackTarget {
        std::mutex mutex;
        Loop* loop = nullptr; ///< Null after cancellation.
    };
    std::shared_ptr<CallbackTarget> callback_target_ = std::make_shared<CallbackTarget>();
};

} // namespace net
