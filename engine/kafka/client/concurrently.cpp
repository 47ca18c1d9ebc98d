#include "kafka/client/concurrently.h"

#include "io/net/completion_token.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>

namespace client {
namespace {

/// A broker answers a connection's requests in turn, and the last one must not time out.
constexpr int max_concurrent_tasks = 100;

struct RunningTasks {
    explicit RunningTasks(const boost::asio::any_io_executor& executor)
        : ended(executor, base::Instant::max()) {}

    boost::asio::steady_timer ended; ///< Cancelled whenever a task ends.
    int count = 0;
    std::exception_ptr thrown;
};

} // namespace

Awaitable<void> run_concurrently(std::vector<Awaitable<void>> tasks) {
    const auto executor = co_await boost::asio::this_coro::executor;
    const auto running = std::make_shared<RunningTasks>(executor);

    for (Awaitable<void>& task : tasks) {
        while (running->count == max_concurrent_tasks) co_await running->ended.async_wait(net::awaiting);

        ++running->count;
        boost::asio::co_spawn(executor, std::move(task), [running](std::exception_ptr thrown) {
            if (!running->thrown) running->thrown = std::move(thrown);
            --running->count;
            running->ended.cancel();
        });
    }

    while (running->count > 0) co_await running->ended.async_wait(net::awaiting);
    if (running->thrown) std::rethrow_exception(running->thrown);
}

} // namespace client
