#include "services/components/reconciler_thread.h"

#include "platform/thread.h"

namespace components {

ReconcilerThread::ReconcilerThread(const char* name, Pass pass)
    : thread_([this, name, pass = std::move(pass)](const std::stop_token& stop) {
          platform::set_thread_name(name);
          run(pass, stop);
      }) {}

ReconcilerThread::~ReconcilerThread() {
    thread_.request_stop();
    wake(true);
}

void ReconcilerThread::wake(bool interrupt) {
    const std::lock_guard lock(mutex_);
    if (interrupt) current_pass_.request_stop();
    woken_ = true;
    changed_.notify_all();
}

void ReconcilerThread::run(const Pass& pass, const std::stop_token& stop) {
    const auto is_woken = [this] { return woken_; };
    std::unique_lock lock(mutex_);
    changed_.wait(lock, stop, is_woken);

    while (!stop.stop_requested()) {
        woken_ = false;
        current_pass_ = {};
        const std::stop_token interrupted = current_pass_.get_token();

        lock.unlock();
        const bool settled = pass(interrupted);
        lock.lock();

        changed_.wait_for(lock, stop, std::chrono::milliseconds(settled ? 2000 : 100), is_woken);
    }
}

} // namespace components
