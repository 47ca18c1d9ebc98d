#pragma once
// Keeps long work from blocking the loop that brokers share. Work that needs the broker's state runs in time
// slices on the loop. Work on plain values, such as decompression, runs on one worker thread of the process,
// so that only one large batch is in memory at a time. Thread: the node's loop. Source: decision 0051.

#include "io/net/loop.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>

namespace broker {

/// How long one request may run before other requests get their turn.
inline constexpr auto time_slice = std::chrono::milliseconds(10);
/// A batch that decompresses to more bytes than this is opened on the worker thread.
inline constexpr std::size_t max_inline_batch_bytes = std::size_t{4} << 20U;

/// Callbacks that have not run when this object is destroyed are destroyed with it, on the loop.
class BackgroundWork {
public:
    using Task = std::function<void()>;

    /// Process lookups have their own thread, so that they and large batches do not wait for each other.
    enum class Thread { worker, lookup };

    explicit BackgroundWork(net::Loop& loop);
    ~BackgroundWork();
    BackgroundWork(const BackgroundWork&) = delete;
    BackgroundWork& operator=(const BackgroundWork&) = delete;

    /// Runs `work` on `thread`, then `done` on the loop. `work` may outlive the broker, so it must
    /// own everything that it uses.
    void run(Task work, Task done, Thread thread = Thread::worker);
    /// Runs `done` in a later turn, after the responses of this turn were sent.
    void yield(Task done);

    /// The result of one step of for_each().
    struct Next {
        bool stop = false; ///< skip the remaining steps and `done`
        Task retry_after;  ///< if set: run this on the worker thread, then repeat the step
    };
    using Step = std::function<Next(std::size_t index)>;
    /// Calls `step` for 0 to `count` - 1 in time slices, then `done`. The first slice runs before this
    /// returns.
    void for_each(std::size_t count, Step step, Task done);

private:
    struct Mailbox;
    struct Iteration;

    /// Stores `done` and returns a task for any thread that schedules it on the loop.
    Task store(Task done);
    void run_slice(const std::shared_ptr<Iteration>& iteration);

    net::Loop& loop_;
    std::shared_ptr<Mailbox> mailbox_;
    std::map<std::uint64_t, Task> callbacks_;
    std::uint64_t next_id_ = 0;
};

} // namespace broker
