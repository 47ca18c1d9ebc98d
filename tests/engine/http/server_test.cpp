#include "engine/http/test_server.h"
#include "io/http/buffer_budget.h"
#include "support/test_program.h"

#include <atomic>

using namespace http_test;
using namespace std::chrono_literals;

namespace {

/// POST /upload passes its request stream to the test.
http::Router upload_router(Awaited<http::BodyStream>& stream) {
    return http::Router().add(
        "POST", "/upload",
        [&stream](http::Request request, const http::Responder&) { stream.set(request.stream); },
        http::BodyMode::streamed);
}

base::Result<std::string> next_chunk(TestServer& server, const http::BodyStream& stream) {
    const auto chunk = std::make_shared<Awaited<base::Result<std::string>>>();
    server.loop.run([&] { stream([chunk](base::Result<std::string> it) { chunk->set(std::move(it)); }); });
    return chunk->get();
}

/// GET /later passes its responder to the test.
http::Router deferred_router(Awaited<http::Responder>& responder) {
    return http::Router().add("GET", "/later", [&responder](const http::Request&, http::Responder respond) {
        responder.set(std::move(respond));
    });
}

} // namespace

class HttpServerTest : public QObject {
    Q_OBJECT
private slots:
    void routes_match_method_and_path_template() {
        http::Router router;
        router.add("PUT", "/subjects/{name}/versions/{version}", responding({}));
        router.add("GET", "/subjects/{name}/versions/{version}", responding({}));

        const auto match = router.match("PUT", "/subjects/a%2Fb%zz%4/versions/%31");
        QVERIFY(match.handler);
        QCOMPARE(match.path_parameters.at("name"), "a/b%zz%4");
        QCOMPARE(match.path_parameters.at("version"), "1");

        for (const char* path : {"/subjects//versions/1", "/subjects/a/versions/1/", "/subjects/a", "", "*"})
            QCOMPARE(router.match("PUT", path).error.status, 404);

        const http::Response refused = router.match("POST", "/subjects/a/versions/1").error;
        QCOMPARE(refused.status, 405);
        QCOMPARE(refused.headers, (http::Headers{{"Allow", "GET, HEAD, PUT"}}));

        QVERIFY(router.otherwise(responding({})).match("POST", "/other").handler);
    }
    void pipelined_requests_share_a_connection_until_it_is_closed() {
        TestServer server;
        const Socket client(
            server, "GET /hello?a=b HTTP/1.1\r\n\r\nHEAD /hello HTTP/1.1\r\n\r\n"
                    "POST /echo HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n1\r\nb\r\n0\r\n\r\n"
                    "POST /echo HTTP/1.1\r\nContent-Length: 1\r\nConnection: close\r\n\r\nc" +
                        get_hello);

        const QByteArray hello = "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 5\r\n\r\n";
        QCOMPARE(client.read_until_closed(),
                 hello + "hello" + hello +
                     "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nab"
                     "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nConnection: close\r\n\r\nc");
    }
    void a_target_in_absolute_form_is_routed_by_its_path() {
        TestServer server;
        const Socket client(server, "GET http://a.localhost:1/hello HTTP/1.0\r\nHost: a.localhost:1\r\n\r\n");
        VERIFY_ENDS_WITH(client.read_until_closed(), "hello");
    }
    void half_closed_and_http_1_0_clients_get_their_response() {
        TestServer server;
        const Socket client(server, get_hello);
        client.shutdown_write_side();
        VERIFY_ENDS_WITH(client.read_until_closed(), "hello");
        VERIFY_ENDS_WITH(Socket(server, "GET /hello HTTP/1.0\r\n\r\n").read_until_closed(), "hello");
    }
    void hostile_requests_get_one_error_and_are_disconnected_data() {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<int>("status");

        const auto row = [](const char* name, const QByteArray& request, int status) {
            QTest::newRow(name) << request << status;
        };

        const QByteArray post = "POST /echo HTTP/1.1\r\n", chunked = post + "Transfer-Encoding: chunked\r\n";
        row("garbage", "\1\2\r\n\r\n", 400);
        row("negative_length", post + "Content-Length: -1\r\n\r\n", 400);
        row("two_lengths", post + "Content-Length: 0\r\nContent-Length: 1\r\n\r\n", 400);
        row("length_and_chunked", chunked + "Content-Length: 5\r\n\r\n0\r\n\r\n", 400);
        row("unknown_encoding", post + "Transfer-Encoding: gzip\r\n\r\n", 400);
        row("bad_chunk_size", chunked + "\r\nz\r\n", 400);
        row("endless_chunk_extension", chunked + "\r\n1;" + QByteArray(100'000, 'a'), 400);
        row("endless_trailer", chunked + "\r\n0\r\nA: " + QByteArray(100'000, 'a'), 400);

        row("two_hosts", post + "Host: localhost\r\nHost: localhost\r\n\r\n", 400);
        row("dns_rebinding", post + "Host: evil.example\r\n\r\n", 403);
        row("request_in_unread_body", "POST /missing HTTP/1.1\r\nContent-Length: 23\r\n\r\n", 404);

        row("large_length", post + "Content-Length: 999999999999\r\nExpect: 100-continue\r\n\r\n", 413);
        row("large_chunk", chunked + "\r\nffffff\r\n" + QByteArray(101, 'a'), 413);
        row("unknown_expectation", post + "Expect: more\r\n\r\n", 417);
        row("long_target", "GET /" + QByteArray(100'000, 'a'), 431);
        row("many_headers", post + QByteArray("A: b\r\n").repeated(3000) + "\r\n", 431);
    }
    void hostile_requests_get_one_error_and_are_disconnected() {
        QFETCH(QByteArray, request);
        QFETCH(int, status);
        TestServer server({}, {.max_body_bytes = 100, .local_hosts_only = true});
        const QByteArray response = Socket(server, request.toStdString() + get_hello).read_until_closed();
        QCOMPARE(response.left(12), "HTTP/1.1 " + QByteArray::number(status));
        QCOMPARE(response.count("HTTP/1.1 "), 1);
        VERIFY_ENDS_WITH(Socket(server, get_hello).read_until("hello"), "hello");
    }
    void a_handler_can_send_its_own_error_for_a_large_body() {
        TestServer server({}, {.handle_too_large = true});
        const Socket client(server, "POST /echo HTTP/1.1\r\nContent-Length: 9000000\r\n\r\n");
        QVERIFY(client.send(std::string(9'000'000, 'a')));
        VERIFY_ENDS_WITH(client.read_until_closed(), "Connection: close\r\n\r\nomitted");
    }
    void expect_100_continue_is_answered_before_the_body() {
        TestServer server;
        const Socket client(server,
                            "POST /echo HTTP/1.1\r\nContent-Length: 4\r\nExpect: 100-Continue\r\n\r\n");
        QCOMPARE(client.read_until("\r\n\r\n"), "HTTP/1.1 100 Continue\r\n\r\n");
        client.send("body");
        VERIFY_STARTS_WITH(client.read_until("body"), "HTTP/1.1 200");
    }
    void a_header_value_cannot_add_a_header_and_204_has_no_body() {
        TestServer server(
            http::Router().add("GET", "/", responding({204, "", "lost", {{"A", "b\r\nC: d"}}})));
        QCOMPARE(Socket(server, "GET / HTTP/1.0\r\n\r\n").read_until_closed(),
                 "HTTP/1.1 204 No Content\r\nConnection: close\r\nA: b  C: d\r\n\r\n");
    }
    void admission_is_checked_for_every_request() {
        TestServer server({}, {.admit = [count = 0](const http::Request&) mutable { return ++count == 1; }});
        QCOMPARE(Socket(server, get_hello + get_hello).read_until_closed().count("HTTP/1.1"), 1);
    }
    void a_second_response_does_not_answer_the_next_request() {
        Awaited<http::Responder> responder;
        TestServer server(deferred_router(responder));
        const Socket client(server, "GET /later HTTP/1.1\r\n\r\n");
        const http::Responder respond = responder.get();

        server.loop.run([&] { respond(http::Response{.body = "first"}); });
        VERIFY_ENDS_WITH(client.read_until("first"), "first");

        responder = {};
        client.send("GET /later HTTP/1.1\r\n\r\n");
        const http::Responder respond_again = responder.get();

        server.loop.run([&] {
            respond(http::Response{.body = "stale."});
            respond_again(http::Response{.body = "second."});
        });
        VERIFY_ENDS_WITH(client.read_until("d."), "\r\n\r\nsecond.");
    }
    void idle_clients_slow_clients_and_silent_handlers_time_out() {
        Awaited<http::Responder> responder;
        const TestServer idle({}, {.idle_timeout = 50ms}), slow({}, {.client_timeout = 100ms}),
            silent(deferred_router(responder), {.handler_timeout = 50ms});

        QCOMPARE(Socket(idle).read_until_closed(), "");
        QCOMPARE(Socket(silent, "GET /later HTTP/1.1\r\n\r\n").read_until_closed(), "");

        // One byte every 10 ms must not extend the timeout.
        const Socket client(slow, "GET /");
        int bytes = 0;
        while (bytes < 2000 && !client.readable(10) && client.send("a")) ++bytes;
        QCOMPARE_LT(bytes, 2000);
    }
    void a_new_connection_evicts_an_idle_one_but_not_a_busy_one() {
        Awaited<http::Responder> responder;
        TestServer server(deferred_router(responder), {.max_connections = 2});
        const Socket busy(server, "GET /later HTTP/1.1\r\n\r\n");
        const http::Responder respond = responder.get();

        const Socket idle(server, "GET /hel"), second(server, get_hello);
        QCOMPARE(idle.read_until_closed(), "");
        VERIFY_ENDS_WITH(second.read_until("hello"), "hello");

        responder = {};
        second.send("GET /later HTTP/1.1\r\n\r\n");
        responder.get();
        QCOMPARE(Socket(server, get_hello).read_until_closed(), "");

        server.loop.run([&] { respond(http::Response{.body = "done"}); });
        VERIFY_ENDS_WITH(busy.read_until("done"), "done");
    }
    void a_disconnected_client_releases_its_connection_slot_data() {
        QTest::addColumn<std::size_t>("junk_bytes");
        QTest::newRow("after its request") << std::size_t{0};
        QTest::newRow("after more input than the server reads") << std::size_t{40'000};
    }
    void a_disconnected_client_releases_its_connection_slot() {
        QFETCH(const std::size_t, junk_bytes);
        Awaited<http::Responder> responder;
        TestServer server(deferred_router(responder), {.max_connections = 1});
        const Socket gone(server, "GET /later HTTP/1.1\r\n\r\n" + std::string(junk_bytes, 'x'));
        const http::Responder respond = responder.get();
        gone.shutdown_write_side();
        QTRY_VERIFY(Socket(server, "GET /hello HTTP/1.0\r\n\r\n").read_until_closed().endsWith("hello"));
    }
    void destroying_the_server_closes_its_connections() {
        Awaited<http::Responder> responder;
        TestServer server(deferred_router(responder));
        const Socket client(server, "GET /later HTTP/1.1\r\n\r\n");
        const http::Responder respond = responder.get();

        server.loop.run([&] {
            server.server.reset();
            respond(http::Response{});
        });
        QCOMPARE(client.read_until_closed(), "");
    }

    void a_request_stream_can_be_piped_into_the_response() {
        const auto pipe = [](http::Request request, const http::Responder& respond) {
            respond(http::Response{.stream = request.stream});
        };

        TestServer server(http::Router().add("POST", "/pipe", pipe, http::BodyMode::streamed));
        const Socket client(server,
                            "POST /pipe HTTP/1.1\r\nContent-Length: 6\r\nExpect: 100-continue\r\n\r\n");
        QCOMPARE(client.read_until("\r\n\r\n"), "HTTP/1.1 100 Continue\r\n\r\n");

        client.send("one");
        VERIFY_CONTAINS(client.read_until("3\r\none\r\n"), "Transfer-Encoding: chunked");

        client.send("two");
        QCOMPARE(client.read_until_closed(), "3\r\ntwo\r\n0\r\n\r\n");
    }
    void an_unread_request_stream_blocks_the_client() {
        Awaited<http::BodyStream> awaited;
        TestServer server(upload_router(awaited));
        const Socket client(server, "POST /upload HTTP/1.1\r\nContent-Length: 1000000000\r\n\r\n");
        const http::BodyStream stream = awaited.get();

        const std::string block(1 << 16, 'a');
        std::size_t sent = 0, received = 0;
        for (pollfd writable{client.fd(), POLLOUT, 0}; sent < 100'000'000 && ::poll(&writable, 1, 200) == 1;)
            sent += client.send_some(block);
        QCOMPARE_LT(sent, 100'000'000);

        client.shutdown_write_side();
        // Everything that was sent arrives, and then an error because the body is incomplete.
        for (auto chunk = next_chunk(server, stream); chunk; chunk = next_chunk(server, stream)) {
            QVERIFY(!chunk->empty());
            received += chunk->size();
        }
        QCOMPARE(received, sent);
    }
    void a_request_stream_has_a_size_limit() {
        Awaited<http::BodyStream> awaited;
        TestServer server(upload_router(awaited), {.max_streamed_body_bytes = 4});
        VERIFY_STARTS_WITH(
            Socket(server, "POST /upload HTTP/1.1\r\nContent-Length: 5\r\n\r\n").read_until_closed(),
            "HTTP/1.1 413");

        const Socket client(server,
                            "POST /upload HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nabcd\r\n");
        const http::BodyStream stream = awaited.get();
        QCOMPARE(next_chunk(server, stream).value(), "abcd");

        client.send("1\r\ne\r\n");
        QVERIFY(!next_chunk(server, stream));
    }
    void a_response_stream_waits_for_a_client_that_does_not_read_and_is_then_dropped() {
        std::atomic<int> chunks = 0;
        Awaited<bool> dropped;

        const auto endless = [&](const http::Request&, const http::Responder& respond) {
            const std::shared_ptr<void> on_drop(nullptr, [&](void*) { dropped.set(true); });
            respond(http::Response{.stream = [&chunks, on_drop](const http::ChunkCallback& callback) {
                callback(std::string(++chunks < 1000 ? 1 << 17 : 0, 'a'));
            }});
        };

        TestServer server(http::Router().add("GET", "/", endless), {.client_timeout = 200ms});
        const Socket client(server, "GET / HTTP/1.1\r\n\r\n");
        QVERIFY(dropped.get());
        QCOMPARE_LT(chunks, 1000);
    }
    void a_paused_response_stream_is_dropped_when_the_client_disconnects() {
        Awaited<bool> dropped;
        const auto paused = [&](const http::Request&, const http::Responder& respond) {
            const std::shared_ptr<void> on_drop(nullptr, [&](void*) { dropped.set(true); });
            respond(http::Response{.stream = [on_drop](const http::ChunkCallback&) {}});
        };
        TestServer server(http::Router().add("GET", "/", paused));
        VERIFY_STARTS_WITH(Socket(server, "GET / HTTP/1.1\r\n\r\n").read_until("\r\n\r\n"), "HTTP/1.1 200");
        QVERIFY(dropped.get());
    }
    void unread_responses_of_all_servers_share_a_budget_and_the_oldest_is_dropped() {
        constexpr std::size_t size = http::buffer_budget_bytes / 4;
        const auto large = [](const http::Request&, const http::Responder& respond) {
            respond(http::Response{.body = std::string(size, 'a')});
        };

        TestServer first(http::Router().add("GET", "/", large)),
            second(http::Router().add("GET", "/", large));
        std::list<Socket> clients;
        for (const TestServer* server : {&first, &second, &second, &second, &second})
            clients.emplace_back(*server, "GET / HTTP/1.0\r\n\r\n").read_until("\r\n\r\n");
        VERIFY_ENDS_WITH(Socket(first, get_hello).read_until("hello"), "hello");

        std::string body(size, ' ');
        QCOMPARE_LT(::recv(clients.front().fd(), body.data(), size, MSG_WAITALL), std::ssize(body));
        QCOMPARE(::recv(clients.back().fd(), body.data(), size, MSG_WAITALL), std::ssize(body));
    }
    void only_large_requests_are_refused_while_handlers_hold_their_share_of_the_budget() {
        TestServer server;
        const auto status = [&](std::size_t size) {
            const std::string header =
                "POST /echo HTTP/1.1\r\nContent-Length: " + std::to_string(size) + "\r\n\r\n";
            return Socket(server, header + std::string(size, 'a')).read_until("\r\n").mid(9, 3);
        };

        auto held = http::reserve_for_handler(http::buffer_budget_bytes / 2);
        QCOMPARE(status(http::min_budgeted_bytes), "503");
        QCOMPARE(status(100), "200");

        held.reset();
        QCOMPARE(status(http::min_budgeted_bytes), "200");
    }
    void a_failed_response_stream_omits_the_last_chunk() {
        const auto stream = [calls = 0](const http::ChunkCallback& callback) mutable {
            ++calls == 1 ? callback(std::string("part")) : callback(base::Error());
        };
        TestServer server(http::Router().add("GET", "/", responding({.stream = stream})));
        VERIFY_ENDS_WITH(Socket(server, "GET / HTTP/1.1\r\n\r\n").read_until_closed(),
                         "\r\n\r\n4\r\npart\r\n");
    }
};

RIPARIUM_TEST(HttpServerTest)
#include "server_test.moc"
