#include "kafka/broker/background_work.h"

#include "platform/thread.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include <mutex>
#include <utility>

namespace broker {
namespace {

/// This is separate from the disk pool, so that a compression bomb cannot delay a sync of the metadata log.
boost::asio::thread_pool& worker_thread() {
    static boost::asio::thread_pool pool(1);
    return pool;
}

boost::asio::thread_pool& lookup_thread() {
    static boost::asio::thread_pool pool(1);
    return pool;
}

} // namespace

/// Shared with the worker thread.
struct BackgroundWork::Mailbox {
    std::mutex mutex;
    BackgroundWork* owner = nullptr; ///< Null after its destruction. Written on the loop, under the mutex.

    bool open() {
        const std::lock_guard lock(mutex);
        return owner != nullptr;
    }
};

struct BackgroundWork::Iteration {
    std::size_t next, count;
    Step step;
    Task done;
};

BackgroundWork::BackgroundWork(net::Loop& loop) : loop_(loop), mailbox_(std::make_shared<Mailbox>()) {
    mailbox_->owner = this;
}

BackgroundWork::~BackgroundWork() {
    const std::lock_guard lock(mailbox_->mutex);
    mailbox_->owner = nullptr;
}

BackgroundWork::Task BackgroundWork::store(Task done) {
    const std::uint64_t id = next_id_++;
    callbacks_.emplace(id, std::move(done));

    return [mailbox = mailbox_, id] {
        const std::lock_guard lock(mailbox->mutex);
        if (!mailbox->owner) return;
        mailbox->owner->loop_.post([mailbox, id] {
            if (mailbox->owner) mailbox->owner->callbacks_.extract(id).mapped()();
        });
    };
}

void BackgroundWork::run(Task work, Task done, Thread thread) {
    const bool is_lookup = thread == Thread::lookup;
    boost::asio::post(
        is_lookup ? lookup_thread() : worker_thread(),
        [is_lookup, mailbox = mailbox_, work = std::move(work), schedule = store(std::move(done))] {
            platform::set_thread_name(is_lookup ? "lookup" : "worker");
            if (mailbox->open()) work();
            schedule();
        });
}

void BackgroundWork::yield(Task done) {
    loop_.at_turn_end(net::TurnEnd::flush, store(std::move(done)));
}

void BackgroundWork::for_each(std::size_t count, Step step, Task done) {
    run_slice(std::make_shared<Iteration>(Iteration{0, count, std::move(step), std::move(done)}));
}

void BackgroundWork::run_slice(const std::shared_ptr<Iteration>& iteration) {
    const auto resume = [this, iteration] { run_slice(iteration); };

    const base::Instant end = std::chrono::steady_clock::now() + time_slice;
    while (iteration->next < iteration->count) {
        Next next = iteration->step(iteration->next);
        if (next.stop) return;
        if (next.retry_after) return run(std::move(next.retry_after), resume);

        if (++iteration->next < iteration->count && std::chrono::steady_clock::now() > end)
            return yield(resume);
    }

    iteration->done();
}

} // namespace broker
