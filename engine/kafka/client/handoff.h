#pragma once
// Passes one result from another thread to a coroutine that waits on a timer. The other thread may outlive
// the coroutine and its io_context. Private to engine/kafka/client.

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>

namespace client {

template <class T>
class Handoff {
public:
    /// `timer` is cancelled when the result arrives. It must outlive this object.
    explicit Handoff(boost::asio::steady_timer& timer) : shared_(std::make_shared<Shared>()) {
        shared_->timer = &timer;
    }
    ~Handoff() {
        const std::lock_guard lock(shared_->mutex);
        shared_->timer = nullptr;
    }
    Handoff(const Handoff&) = delete;
    Handoff& operator=(const Handoff&) = delete;

    /// Returns the function that delivers the result. It may be called from any thread, and at any time.
    std::function<void(T)> sender() const {
        return [shared = shared_](T result) {
            const std::lock_guard lock(shared->mutex);
            if (!shared->timer) return;

            shared->result.emplace(std::move(result));
            boost::asio::post(shared->timer->get_executor(), [shared] {
                const std::lock_guard posted_lock(shared->mutex);
                if (shared->timer) shared->timer->cancel();
            });
        };
    }
    bool ready() const {
        const std::lock_guard lock(shared_->mutex);
        return shared_->result.has_value();
    }
    /// REQUIRES: ready().
    T take() {
        const std::lock_guard lock(shared_->mutex);
        return std::move(*shared_->result);
    }

private:
    struct Shared {
        std::mutex mutex;
        boost::asio::steady_timer* timer = nullptr;
        std::optional<T> result;
    };
    std::shared_ptr<Shared> shared_;
};

} // namespace client
