#include "features/sql/client/sql_service.h"

#include "features/sql/client/rest_client.h"
#include "session/router/job_queue.h"

namespace sql {

struct SqlService::Parts {
    template <class C>
    auto handler(void (RestClient::*call)(const C&, const RestClient::Callback&)) {
        return [this, call](api::RequestId id, const C& command) {
            (client.*call)(command,
                           [this, id](api::ResponseBody body) { responder.respond(id, std::move(body)); });
        };
    }

    void on_polled(const api::ResponseBody& body) {
        constexpr std::size_t max_failing_queries = 100;

        if (!endpoint.servers()) return;
        next_poll = clock.now() + std::chrono::seconds(endpoint.servers()->managed ? 5 : 15);

        failing_queries.clear();
        problem = body.is<api::Failed>() ? body.get<api::Failed>().detail : "";
        if (const auto* catalog = body.get_if<api::SqlCatalogResponse>()) {
            for (const api::SqlQuery& query : catalog->queries) {
                if (query.persistent && query.state == "ERROR" &&
                    failing_queries.size() < max_failing_queries)
                    failing_queries.push_back(query.id);
            }
        }

        on_changed();
    }

    net::Loop& loop;
    const base::Clock& clock;
    router::Responder& responder;
    const std::function<void()> on_changed;
    Endpoint endpoint{loop, clock};
    Cursors cursors{loop, clock};
    RestClient client{endpoint, cursors};
    base::Instant next_poll = base::Instant::min();
    std::optional<std::string> problem{}; ///< Of the last poll. Unset before the first one.
    std::vector<std::string> failing_queries{};
};

SqlService::SqlService(net::Loop& loop, const base::Clock& clock, router::Responder& responder,
                       std::function<void()> on_changed, router::Precondition precondition)
    : precondition_(std::move(precondition)),
      parts_(new Parts{loop, clock, responder, std::move(on_changed)}) {}

SqlService::~SqlService() = default;

void SqlService::register_commands(router::CommandRouter& router) {
    router.add<api::ExecuteSql>(precondition_, parts_->handler(&RestClient::execute));
    router.add<api::DescribeSqlCatalog>(precondition_, parts_->handler(&RestClient::describe_catalog));
    router.add<api::DiagnoseSqlQuery>(precondition_, parts_->handler(&RestClient::diagnose));
    router.add<api::InferSqlStream>(precondition_, parts_->handler(&RestClient::infer));

    router.add<api::FetchSqlRows>({}, [this](api::RequestId id, const api::FetchSqlRows& command) {
        parts_->cursors.fetch(command, [this, id](base::Result<api::SqlRowsResponse> rows) {
            parts_->responder.respond(id, router::response_of(std::move(rows)));
        });
    });

    router.add_immediate<api::CloseSqlCursor>(
        {}, [this](const api::CloseSqlCursor& command) { return parts_->cursors.close(command.cursor); });
}

void SqlService::connect(Servers servers) {
    parts_->endpoint.connect(std::move(servers));
}

void SqlService::disconnect(base::Error reason) {
    parts_->next_poll = base::Instant::min();
    parts_->problem.reset();
    parts_->failing_queries.clear();
    parts_->endpoint.disconnect(reason);
    parts_->cursors.fail_all(reason);
}

void SqlService::cancel_changes() {
    parts_->endpoint.cancel_changes();
}

void SqlService::tick() {
    parts_->endpoint.tick();
    parts_->cursors.tick();
    const Servers* servers = parts_->endpoint.servers();
    if (!servers || servers->urls.empty() || parts_->clock.now() < parts_->next_poll) return;
    parts_->next_poll = base::Instant::max();
    parts_->client.list_queries(std::bind_front(&Parts::on_polled, parts_.get()));
}

void SqlService::update_row(api::SqlRow& row) const {
    using enum api::SqlRow::State;
    row.failing_queries = parts_->failing_queries;
    if (const Servers* servers = parts_->endpoint.servers(); !servers || servers->managed) return;
    row.problem = parts_->problem.value_or("");
    row.state = !parts_->problem ? starting : row.problem.empty() ? running : failed;
}

} // namespace sql
