#pragma once
// RestClient turns the commands of features/sql/api/sql_commands.h into requests of ksqlDB's REST API. Each
// call invokes its callback once, possibly before it returns. Thread: the loop of its endpoint.

#include "features/sql/client/cursors.h"
#include "features/sql/client/endpoint.h"
#include "features/sql/client/rest_json.h"

namespace sql {

class RestClient {
public:
    using Callback = std::function<void(api::ResponseBody)>;

    RestClient(Endpoint& endpoint, Cursors& cursors) : endpoint_(endpoint), cursors_(cursors) {}

    void execute(const api::ExecuteSql& command, const Callback& callback);
    void describe_catalog(const api::DescribeSqlCatalog& command, const Callback& callback);
    /// Responds with a SqlCatalogResponse that has only the queries.
    void list_queries(const Callback& callback);
    void diagnose(const api::DiagnoseSqlQuery& command, const Callback& callback);
    void infer(const api::InferSqlStream& command, const Callback& callback);

private:
    using JsonCallback = std::function<void(const base::Json&)>;

    void run_statement(const std::string& text, const api::SqlProperties& properties,
                       const ResultCallback& callback);
    void run_query(const std::string& text, const api::SqlProperties& properties,
                   const ResultCallback& callback);
    void run_setting(const std::string& text, const api::ExecuteSql& command, const Callback& callback);
    void list(const std::string& statements, const ServerInfo& server, const Callback& callback);
    /// Any status but 200 goes to `on_failure`.
    void read(RestRequest request, const Callback& on_failure, const JsonCallback& on_success);
    /// Like read(), for a request that only Riparium's server knows.
    void read_extension(const RestRequest& request, const Callback& on_failure,
                        const JsonCallback& on_success);

    Endpoint& endpoint_;
    Cursors& cursors_;
};

} // namespace sql
