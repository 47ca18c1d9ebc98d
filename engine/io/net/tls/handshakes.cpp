#include "io/net/tls/handshakes.h"

#include "platform/thread.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <thread>

namespace net {

class HandshakePool : public boost::asio::thread_pool {
public:
    HandshakePool() : thread_pool(std::clamp(std::thread::hardware_concurrency() / 2, 1U, 4U)) {}
};

std::shared_ptr<HandshakePool> handshake_pool() {
    static std::mutex mutex;
    static std::weak_ptr<HandshakePool> known;
    const std::lock_guard lock(mutex);
    auto threads = known.lock();
    if (!threads) known = threads = std::make_shared<HandshakePool>();
    return threads;
}

HandshakeStep::HandshakeStep(HandshakePool& pool, Loop& loop, std::shared_ptr<TlsSession> session,
                             std::function<void()> done) {
    callback_target_->loop = &loop;

    boost::asio::post(pool,
                      [back = callback_target_, wanted = std::weak_ptr(session), done = std::move(done)] {
                          if (thread_local bool begun = false; !std::exchange(begun, true))
                              platform::set_thread_name("handshakes");
                          if (const auto open = wanted.lock()) open->do_handshake();

                          const std::lock_guard lock(back->mutex);
                          if (back->loop) {
                              back->loop->post([back, done] {
                                  if (back->loop) done();
                              });
                          }
                      });
}

HandshakeStep::~HandshakeStep() {
    const std::lock_guard lock(callback_target_->mutex);
    callback_target_->loop = nullptr;
}

} // namespace net
