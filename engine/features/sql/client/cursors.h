#pragma once
// Cursors holds the running SELECT and PRINT statements of a session. A cursor stops reading its connection
// while 1 MiB of rows waits, and closing that connection ends the query. Thread: its loop.

#include "features/sql/client/query_decoder.h"
#include "io/http/client.h"

namespace sql {

using ResultCallback = std::function<void(base::Result<api::SqlResultResponse>)>;
using RowsCallback = std::function<void(base::Result<api::SqlRowsResponse>)>;

class Cursors {
public:
    Cursors(net::Loop& loop, const base::Clock& clock) : loop_(loop), clock_(clock) {}

    /// Calls back once, with the cursor and its columns or with a rejection.
    void open(http::ClientRequest request, QueryDecoder::Format format, ResultCallback callback);
    void fetch(const api::FetchSqlRows& command, RowsCallback callback);
    base::Result<> close(std::uint64_t id);
    /// Ends all queries. The rows that have arrived can still be fetched, and are followed by `reason`.
    void fail_all(const base::Error& reason);
    /// Closes the cursors that were abandoned or never opened.
    void tick();

private:
    class Cursor;

    net::Loop& loop_;
    const base::Clock& clock_;
    std::uint64_t last_id_ = 0;
    std::map<std::uint64_t, std::shared_ptr<Cursor>> cursors_;
};

} // namespace sql
