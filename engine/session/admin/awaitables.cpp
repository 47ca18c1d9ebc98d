#include "session/admin/awaitables.h"

#include "io/net/completion_token.h"

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>

namespace admin {
namespace {

struct RecordLookup {
    explicit RecordLookup(const boost::asio::any_io_executor& executor) : timer(executor) {}
    boost::asio::steady_timer timer; ///< Cancelled when the scan has finished.
    std::vector<client::ScanRecord> records;
    std::optional<base::Error> failure =
        base::Error(base::ErrorCategory::timed_out, "The request timed out.");
};

} // namespace

client::Awaitable<void> pause_for(base::Duration duration) {
    const auto executor = co_await boost::asio::this_coro::executor;
    boost::asio::steady_timer timer(executor, duration);
    co_await timer.async_wait(net::awaiting);
}

client::Awaitable<base::Result<std::vector<client::ScanRecord>>>
collect_records(client::ClusterClient& client, client::ScanQuery query) {
    const auto executor = co_await boost::asio::this_coro::executor;
    const auto lookup = std::make_shared<RecordLookup>(executor);
    lookup->timer.expires_after(client.options().operation_timeout);

    const auto scan = client::Scan::start(client, std::move(query), [lookup](client::ScanPage page) {
        for (client::ScanRecord& record : page.records) lookup->records.push_back(std::move(record));
        if (!page.finished) return;
        lookup->failure = page.failure;
        lookup->timer.cancel();
    });

    co_await lookup->timer.async_wait(net::awaiting);
    scan->cancel();

    if (lookup->failure) co_return *lookup->failure;
    co_return std::move(lookup->records);
}

} // namespace admin
