#ifndef Q_MOC_RUN
#include "engine/http/test_server.h"
#include "features/sql/client/query_decoder.h"
#include "features/sql/client/sql_service.h"

#include <algorithm>
#endif
#include "features/sql/api/sql_row.h"
#include "features/sql/api/sql_script.h"
#include "support/test_program.h"

namespace {

/// The JSON in these tests has ' for ".
std::string double_quoted(std::string json) {
    std::ranges::replace(json, '\'', '"');
    return json;
}

const std::string query_header =
    "[{'header':{'queryId':'q1','schema':'`ID` STRING KEY, `s` STRUCT<`KEY` DECIMAL(30, 2), `B` INTEGER>'}}";

/// A session with only the SQL commands. Its first ksqlDB server is down, and the second one is scripted.
struct SqlSession {
    SqlSession() {
        service.register_commands(commands);
        service.connect({{"http://127.0.0.1:1", server.url("/")}, false});
        loop.start();
    }
    ~SqlSession() { loop.stop(); }

    void handle(const http::Request& request, const http::Responder& respond) {
        if (request.target == "/info") {
            return respond(
                http::Response{.body = double_quoted("{'KsqlServerInfo':{'ksqlServiceId':'x_'}}")});
        }
        bodies.push_back(request.body);
        handler(request, respond);
    }
    void script(const http::Handler& next) {
        server.loop.run([&] { handler = next; });
    }
    void script(int status, const std::string& json) {
        script(http_test::responding({.status = status, .body = double_quoted(json)}));
    }
    /// Repeats `chunk` after the header. The result expires when the client has disconnected.
    std::weak_ptr<bool> script_endless(const std::string& start, const std::string& chunk) {
        auto started = std::make_shared<bool>();
        script([=](const http::Request&, const http::Responder& respond) mutable {
            respond(http::Response{.stream = [=, flag = std::exchange(started, {})](const auto& send) {
                send(std::exchange(*flag, true) ? chunk : double_quoted(query_header + start));
            }});
        });
        return started;
    }
    std::vector<std::string> received() {
        std::vector<std::string> copy;
        server.loop.run([&] { copy = bodies; });
        return copy;
    }

    std::shared_ptr<http_test::Awaited<api::ResponseBody>> send(const api::Command& command) {
        const auto response = std::make_shared<http_test::Awaited<api::ResponseBody>>();
        loop.run([&] {
            commands.dispatch(responder.request_with_callback([response](auto body) { response->set(body); }),
                              command);
        });
        return response;
    }
    api::SqlResultResponse execute(const api::ExecuteSql& command) {
        return send(command)->get().get<api::SqlResultResponse>();
    }
    api::Failed failure(const api::Command& command) { return send(command)->get().get<api::Failed>(); }
    api::SqlRowsResponse fetch(std::uint64_t cursor, std::int32_t max_rows = 1000) {
        for (int second = 0; second < 60; ++second) {
            const auto rows = send(api::FetchSqlRows{cursor, max_rows})->get().get<api::SqlRowsResponse>();
            if (rows.finished || !rows.rows.empty()) return rows;
        }
        throw std::runtime_error("no rows");
    }
    api::SqlRow tick(int seconds) {
        api::SqlRow row;
        loop.run([&] {
            clock.advance(std::chrono::seconds(seconds));
            service.tick();
            service.update_row(row);
        });
        return row;
    }

    http::Handler handler = http_test::responding({.body = "[]"});
    std::vector<std::string> bodies;
    http_test::TestServer server{http::Router().otherwise(std::bind_front(&SqlSession::handle, this))};
    net::Loop loop{"control"};
    base::ManualClock clock;
    router::Responder responder{nullptr};
    router::CommandRouter commands{responder};
    sql::SqlService service{loop, clock, responder, [] {}};
};

} // namespace

class SqlServiceTest : public QObject {
    Q_OBJECT

private slots:
    void a_change_is_sent_once_even_if_its_connection_breaks() {
        SqlSession session;
        const api::ExecuteSql insert{"INSERT INTO s VALUES (1);"};
        QCOMPARE(session.execute(insert).message, "Row inserted");
        session.script([](const auto&, const http::Responder& respond) { respond(std::nullopt); });
        VERIFY_ENDS_WITH(session.failure(insert).detail, "Check that before you repeat it.");
        session.script(503, "{}");
        QCOMPARE(session.failure(insert).code, kafka::ErrorCode::network_exception);
        QCOMPARE(session.received().size(), 3U);
    }

    void commands_wait_for_a_starting_server_unless_they_are_cancelled_or_overdue() {
        SqlSession session;
        session.loop.run([&] { session.service.connect({}); });
        const auto overdue = session.send(api::ExecuteSql{"SHOW TABLES;"});
        session.tick(120);

        const auto read = session.send(api::ExecuteSql{"SHOW STREAMS;"});
        const auto write = session.send(api::ExecuteSql{"DROP STREAM s;"});
        session.loop.run([&] {
            session.service.cancel_changes();
            session.service.connect({{session.server.url("")}});
        });

        VERIFY_HOLDS(read->get(), api::SqlResultResponse);
        VERIFY_HOLDS(write->get(), api::Failed);
        VERIFY_HOLDS(overdue->get(), api::Failed);
        QCOMPARE(session.received().size(), 1U);
    }

    void settings_travel_with_statements_and_errors_point_into_the_original_text() {
        SqlSession session;
        const auto variables = session.execute({"DEFINE x = 'long_name'"}).variables;
        const auto properties = session.execute({"SET 'a' = 'b';"}).properties;

        session.script(400, "{'message':'line 1:18: No.','correctedStatement':'Yes;'}");
        const api::SqlError error =
            session.execute({"SELECT ${X} FORM -- c", properties, variables}).error.value();
        QCOMPARE(session.received().back(),
                 double_quoted("{'ksql':'SELECT long_name FORM;','streamsProperties':{'a':'b'}}"));
        QCOMPARE(error.column, 13);
        QCOMPARE(error.message, "No.");
        QCOMPARE(error.corrected_statement, "Yes;");

        QCOMPARE(session.execute({"SET 'refused' = 'b';", properties}).properties, properties);
        VERIFY_EMPTY(session.execute({"UNSET 'a';", properties}).properties);
    }

    void the_catalog_of_a_ksqldb_server_is_completed() {
        SqlSession session;
        const std::string queries = "{'queries':[{'id':'Q','state':'RUNNING','statusCount':{'ERROR':1}}]}]";
        session.script(
            200,
            "[{'sourceDescriptions':[{'name':'S','topic':'t','readQueries':[{'id':'Q'}],'fields':"
            "[{'name':'A','type':'KEY','schema':{'type':'ARRAY','memberSchema':{'type':'STRING'}}}]}]},{}," +
                queries);

        const auto catalog = session.send(api::DescribeSqlCatalog{})->get().get<api::SqlCatalogResponse>();
        QCOMPARE(catalog.sources.at(0).columns.at(0), (api::SqlColumn{"A", "ARRAY<STRING>", true}));
        QCOMPARE(catalog.queries.at(0).group, "_confluent-ksql-x_query_Q");
        QCOMPARE(catalog.queries.at(0).source_topics.at(0), "t");
        QCOMPARE(session.failure(api::DiagnoseSqlQuery{"Q"}).code, kafka::ErrorCode::unsupported_version);

        session.script(200, '[' + queries);
        QTRY_COMPARE_WITH_TIMEOUT(session.tick(15).failing_queries.size(), 1U, 30'000);

        session.script(401, "");
        QTRY_COMPARE_WITH_TIMEOUT(session.tick(15).state, api::SqlRow::State::failed, 30'000);
    }

    void connectors_are_shown_without_their_passwords() {
        SqlSession session;
        const api::ExecuteSql create{"CREATE SINK CONNECTOR c WITH ('connection.password' = 'hunter2');"};
        session.script(200,
                       "[{'@type':'connector_info','info':{'name':'C','config':{'password':'hunter2'}}}]");
        const auto created = session.execute(create);
        QCOMPARE(created.message, "Created connector C");
        VERIFY_EMPTY(created.rows);

        session.script(400, "{'message':'hunter2 is too short'}");
        QCOMPARE(session.execute(create).error->message, "******** is too short");

        session.script(200,
                       "[{'connectorClass':'Jdbc','topics':['a'],'status':{'name':'C','connector':{'state':"
                       "'RUNNING'},'tasks':[{'id':0,'state':'FAILED','trace':'at x://u:hunter2@h'}]}}]");
        const auto described = session.execute({"DESCRIBE CONNECTOR c;"});
        QCOMPARE(described.message, "Name: C\nClass: Jdbc\nState: RUNNING\nTopics: a");
        QCOMPARE(api::sql_value_text(described.rows.at(0).values.at(2)), "at x://u:********@h");
    }

    void only_a_connector_statement_may_manage_connectors() {
        SqlSession session;
        session.script([](const http::Request& request, const http::Responder& respond) {
            respond(http::Response{
                .status = http::header_value(request.headers, "riparium-no-connectors").empty() ? 200 : 400,
                .body = "[]"});
        });
        QVERIFY(!session.execute({"SHOW SINK CONNECTORS;"}).error);
        QVERIFY(session.execute({"CREATE STREAM connector;"}).error);
    }

    void print_on_a_ksqldb_server_gives_its_lines() {
        SqlSession session;
        session.script(200, "\nkey: a, value: {\n");
        QCOMPARE(session.fetch(session.execute({"PRINT t;"}).cursor).rows.at(0).values.at(0),
                 "\"key: a, value: {\"");
    }

    void rows_keep_their_digits_however_the_response_is_divided() {
        sql::QueryDecoder decoder(sql::QueryDecoder::Format::json);
        for (const char byte : double_quoted(
                 query_header +
                 ",\n\n{'row':{'columns':['}\\'',123456789012345678901.10]}},"
                 "{'row':{'columns':['a',null],'tombstone':true}},{'errorMessage':{'message':'Failed.'}}]"))
            decoder.feed({&byte, 1});
        QCOMPARE(decoder.header().value().columns,
                 (std::vector<api::SqlColumn>{{"ID", "STRING", true},
                                              {"s", "STRUCT<`KEY` DECIMAL(30, 2), `B` INTEGER>"}}));

        const api::SqlRowsResponse first = decoder.take(1), last = decoder.take(1);
        QCOMPARE(first.rows.at(0).values.at(1), "123456789012345678901.10");
        QVERIFY(!first.finished);
        QVERIFY(last.finished);
        QVERIFY(last.rows.at(0).tombstone);
        QCOMPARE(last.error.value().message, "Failed.");
    }

    void an_unread_query_is_held_back_and_closing_or_abandoning_it_disconnects() {
        for (const bool abandons : {false, true}) {
            SqlSession session;
            const auto stream = session.script_endless(
                "", double_quoted(",{'row':{'columns':[1,'" + std::string(100'000, 'x') + "']}}"));
            const std::uint64_t cursor = session.execute({"SELECT * FROM s EMIT CHANGES;"}).cursor;
            for (int i = 0; i < 25; ++i) QCOMPARE(session.fetch(cursor, 1).rows.size(), 1U);

            session.script(200, "[]");
            for (int i = 0; i < 50; ++i) QVERIFY(!session.execute({"SHOW STREAMS;"}).error);
            QCOMPARE_LT(session.fetch(cursor).rows.size(), 20);
            QVERIFY(!stream.expired());

            abandons ? void(session.tick(60)) : void(session.send(api::CloseSqlCursor{cursor}));
            QTRY_VERIFY_WITH_TIMEOUT(stream.expired(), 30'000);
            QCOMPARE(session.failure(api::FetchSqlRows{cursor}).code, kafka::ErrorCode::resource_not_found);
        }
    }

    void malformed_and_endless_responses_are_errors() {
        SqlSession session;
        const api::ExecuteSql select{"SELECT * FROM s;"};
        for (const std::string& body : std::vector<std::string>{
                 "", "<html>", "[]", "{}", "[{'row':{'columns':[]}}]", std::string(10'000, '[')}) {
            session.script(200, body);
            QVERIFY(session.execute(select).error);
            QCOMPARE(session.failure(api::DescribeSqlCatalog{}).code, kafka::ErrorCode::unknown_server_error);
        }

        for (const char* rest :
             {"", ",{'row':{'columns':[1]}}]", ",{'row':{'columns':[1,}}]", ",{'header':{'a':1}}]"}) {
            session.script(200, query_header + rest);
            QVERIFY2(session.fetch(session.execute(select).cursor).error, rest);
        }

        session.script_endless(",{'row':'", std::string(1 << 20, 'x'));
        VERIFY_STARTS_WITH(session.fetch(session.execute(select).cursor).error.value().message,
                           "A row is larger");
    }

    void a_disconnection_ends_a_query_that_the_server_never_answers() {
        SqlSession session;
        session.script([](const auto&, const auto&) {});
        const auto query = session.send(api::ExecuteSql{"SELECT * FROM s;"});
        QTRY_COMPARE_WITH_TIMEOUT(session.received().size(), 1U, 30'000);
        session.loop.run([&] { session.service.disconnect(); });
        QCOMPARE(query->get().get<api::Failed>().code, kafka::ErrorCode::unsupported_version);
    }
};

RIPARIUM_TEST(SqlServiceTest)
#include "service_test.moc"
