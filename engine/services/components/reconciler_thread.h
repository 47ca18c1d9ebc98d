// A thread that repeats a pass, which starts and stops programs until they match a plan. All methods are
// thread-safe.
#pragma once

#include <condition_variable>
#include <functional>
#include <thread>

namespace components {

class ReconcilerThread {
public:
    /// Returns false while a program starts or stops. The next pass then follows after 0.1 s instead of 2 s.
    using Pass = std::function<bool(const std::stop_token&)>;

    /// The first pass follows the first wake().
    ReconcilerThread(const char* name, Pass pass);
    /// Interrupts the current pass and waits for it.
    ~ReconcilerThread();

    /// Starts another pass as soon as possible. The current one may be compiling sources or waiting for
    /// another installation, which `interrupt` cancels.
    void wake(bool interrupt);

private:
    void run(const Pass& pass, const std::stop_token& stop);

    std::mutex mutex_;
    std::condition_variable_any changed_;
    bool woken_ = false;
    std::stop_source current_pass_;
    std::jthread thread_; ///< Last, so that it is joined first.
};

} // namespace components
