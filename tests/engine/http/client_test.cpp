#include "io/http/client.h"

#include "engine/http/test_server.h"
#include "io/net/peer_user.h"
#include "support/test_authority.h"
#include "support/test_program.h"

#include <csignal>
#include <openssl/ssl.h>
#include <thread>

using namespace http_test;
using namespace std::chrono_literals;

namespace {

using FetchResult = base::Result<http::ClientResponse>;

/// Returns "STATUS BODY" or the error message.
QString outcome_of(const FetchResult& result) {
    return QString::fromStdString(result ? std::to_string(result->status) + ' ' + result->body
                                         : result.error().detail);
}

/// GET /hang sends a header and then nothing. It reports when it starts and when its client has disconnected.
http::Router hanging_router(Awaited<bool>& started, Awaited<bool>& disconnected) {
    return http::Router().add("GET", "/hang", [&](const http::Request&, const http::Responder& respond) {
        const std::shared_ptr<void> on_drop(nullptr, [&](void*) { disconnected.set(true); });
        respond(http::Response{.stream = [on_drop](const http::ChunkCallback&) {}});
        started.set(true);
    });
}

/// Fetches from a TLS server that has the given certificate and serves one connection.
QString fetch_over_tls(const net::TlsFiles& server, const std::string& ca_file) {
    const std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context(SSL_CTX_new(TLS_server_method()),
                                                               SSL_CTX_free);
    SSL_CTX_use_certificate_chain_file(context.get(), server.certificates.c_str());
    SSL_CTX_use_PrivateKey_file(context.get(), server.key.c_str(), SSL_FILETYPE_PEM);

    std::unique_ptr<BIO, void (*)(BIO*)> acceptor(BIO_new_accept("127.0.0.1:0"), BIO_free_all);
    BIO_set_accept_bios(acceptor.get(), BIO_new_ssl(context.get(), 0));
    BIO_do_accept(acceptor.get()); // The first call binds the port.
    const std::string url = std::string("https://127.0.0.1:") + BIO_get_accept_port(acceptor.get());

    const std::jthread serving([&] {
        sigset_t all;
        sigfillset(&all);
        pthread_sigmask(SIG_BLOCK, &all, nullptr); // OpenSSL's writes can raise SIGPIPE.

        char request[1024];
        if (BIO_do_accept(acceptor.get()) > 0 && BIO_read(acceptor.get(), request, sizeof request) > 0)
            BIO_puts(acceptor.get(), "HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nsecure");
        acceptor.reset(); // This writes the TLS close_notify.
    });

    return outcome_of(http::fetch({.url = url, .ca_file = ca_file}));
}

} // namespace

class HttpClientTest : public QObject {
    Q_OBJECT
private slots:
    void a_request_is_the_owners_only_if_it_says_so_even_with_kept_connections() {
        TestServer server(http::Router().add(
            "GET", "/who", [](const http::Request& request, const http::Responder& respond) {
                const bool is_owner =
                    net::identify_peer(request.local, request.remote) == net::PeerKind::owner;
                respond(http::Response{.body = is_owner ? "owner" : "other"});
            }));

        QCOMPARE(outcome_of(http::fetch({.url = server.url("/who")})), "200 other");
        using enum http::Authority;
        for (const auto authority : {owner_to_helper, proxy, owner_to_helper, owner, proxy, owner}) {
            QCOMPARE(outcome_of(http::fetch(
                         {.url = server.url("/who"), .keep_connection = true, .authority = authority})),
                     authority == proxy ? "200 other" : "200 owner");
        }
    }

    void method_headers_credentials_and_body_are_sent() {
        const auto describe = [](http::Request request, const http::Responder& respond) {
            std::string text = request.target;
            for (const char* name : {"authorization", "content-type", "expect"})
                text += ' ' + std::string(http::header_value(request.headers, name));
            respond(http::Response{409, "", text + request.body, {{"X-Id", "7"}}});
        };

        TestServer server(http::Router().add("PUT", "/a", describe));

        const FetchResult result = http::fetch({.method = "PUT",
                                                .url = "http://u:p%77@" + server.endpoint.text() + "/a?b",
                                                .headers = {{"Content-Type", "a/b"}},
                                                .body = "body"});
        QCOMPARE(outcome_of(result), "409 /a?b Basic dTpwdw== a/b body");
        QCOMPARE(http::header_value(result->headers, "x-id"), "7");

        QCOMPARE(outcome_of(http::fetch({.method = "HEAD", .url = server.url("/hello")})), "200 ");
    }
    void other_protocols_and_line_breaks_are_rejected() {
        TestServer server;
        for (const std::string& url :
             {std::string("file:///etc/passwd"), "gopher://" + server.endpoint.text(), server.endpoint.text(),
              server.url("/hello") + '\0', std::string()})
            QVERIFY2(outcome_of(http::fetch({.url = url})).contains("not a valid http:"), url.c_str());
        VERIFY_CONTAINS(
            outcome_of(http::fetch({.url = server.url("/hello"), .headers = {{"A", "b\r\nC: d"}}})),
            "line break");
    }
    void redirects_are_followed_only_on_request() {
        http::Router router;
        for (const auto& [path, location] :
             {std::pair("/moved", "/hello"), {"/loop", "/loop"}, {"/file", "file:///etc/passwd"}})
            router.add("GET", path, responding({302, "", "", {{"Location", location}}}));
        TestServer server(router);

        QCOMPARE(outcome_of(http::fetch({.url = server.url("/moved")})), "302 ");
        QCOMPARE(outcome_of(http::fetch({.url = server.url("/moved"), .max_redirects = 1})), "200 hello");
        QVERIFY(!http::fetch({.url = server.url("/loop"), .max_redirects = 3}));
        QVERIFY(!http::fetch({.url = server.url("/file"), .max_redirects = 3}));
    }
    void a_proxy_is_used_only_on_request() {
        TestServer server, proxy(http::Router().otherwise(responding({.body = "proxied"})));
        qputenv("http_proxy", proxy.url("").c_str());
        qunsetenv("no_proxy");
        qunsetenv("NO_PROXY");

        const QString direct = outcome_of(http::fetch({.url = server.url("/other")}));
        qunsetenv("http_proxy");
        VERIFY_STARTS_WITH(direct, "404 ");
        QCOMPARE(outcome_of(http::fetch({.url = server.url("/other"), .proxy = proxy.url("")})),
                 "200 proxied");
    }
    void endless_bodies_and_headers_exceed_the_size_limit() {
        const auto endless = [](const http::ChunkCallback& callback) { callback(std::string(10'000, 'a')); };
        TestServer server(
            http::Router()
                .add("GET", "/body", responding({.stream = endless}))
                .add("GET", "/headers",
                     responding({.headers = http::Headers(100, {"A", std::string(1000, 'a')})})));

        for (const char* path : {"/body", "/headers"})
            VERIFY_CONTAINS(outcome_of(http::fetch({.url = server.url(path)})), "size limit");
        QCOMPARE(outcome_of(http::fetch({.url = server.url("/body"), .discard_body = true})), "200 ");

        QVERIFY(http::fetch({.url = server.url("/hello"), .max_response_bytes = 5}));
        QVERIFY(!http::fetch({.url = server.url("/hello"), .max_response_bytes = 4}));
    }
    void a_timeout_names_only_the_host() {
        TestServer server(http::Router().otherwise([](const http::Request&, const http::Responder&) {}));
        const FetchResult result = http::fetch(
            {.url = "http://u:secret@" + server.endpoint.text() + "/secret?secret", .timeout = 50ms});
        QCOMPARE(outcome_of(result).toStdString(), server.endpoint.text() + " did not respond in time");
        QCOMPARE(result.error().code, kafka::ErrorCode::request_timed_out);
    }
    void a_certificate_must_be_trusted_and_name_the_host() {
        test_support::TestAuthority authority, other;
        const std::string ca_file = authority.anonymous_client().authorities;
        QCOMPARE(fetch_over_tls(authority.node(), ca_file), "200 secure");
        VERIFY_CONTAINS(fetch_over_tls(other.node(), ca_file), "not trusted");
        VERIFY_CONTAINS(fetch_over_tls(authority.node("CN=a", {"a.example"}), ca_file), "another host");
    }
    void a_blocking_fetch_can_be_stopped() {
        Awaited<bool> started, disconnected;
        Awaited<QString> outcome;
        TestServer server(hanging_router(started, disconnected));

        std::jthread fetching([&](const std::stop_token& stop) {
            outcome.set(outcome_of(http::fetch({.url = server.url("/hang"), .timeout = 1h}, stop)));
        });
        started.get();

        fetching.request_stop();
        VERIFY_CONTAINS(outcome.get(), "cancelled");
    }
    void transfers_run_concurrently_and_a_cancelled_one_never_calls_back() {
        Awaited<bool> started, disconnected;
        Awaited<QString> outcome;
        TestServer server(hanging_router(started, disconnected));
        http::Client client(server.loop);

        bool called = false;
        http::Client::TransferId hanging = 0;
        server.loop.run([&] {
            hanging = client.send({.url = server.url("/hang"), .timeout = 1h},
                                  [&](const FetchResult&) { called = true; });
        });
        started.get();

        server.loop.run([&] {
            client.send({.url = server.url("/hello")}, [&](const FetchResult& result) {
                client.cancel(hanging);
                outcome.set(server.loop.on_loop() ? outcome_of(result) : "not on the loop");
            });
        });
        QCOMPARE(outcome.get(), "200 hello");
        QVERIFY(disconnected.get());

        server.loop.stop();
        QVERIFY(!called);
    }
    void fetch_keeps_a_connection_only_on_request() {
        TestServer server(http::Router().add(
            "GET", "/port", [](const http::Request& request, const http::Responder& respond) {
                respond(http::Response{.body = std::to_string(request.remote.port)});
            }));
        const auto port = [&](bool keep) {
            return http::fetch({.url = server.url("/port"), .keep_connection = keep}).value().body;
        };

        const std::string kept = port(true);
        QCOMPARE(port(true), kept);
        QCOMPARE_NE(port(false), kept);
    }
    void dropping_a_streamed_response_cancels_its_transfer() {
        Awaited<bool> started, disconnected;
        Awaited<int> status;
        TestServer server(hanging_router(started, disconnected));
        http::Client client(server.loop);

        server.loop.run([&] {
            client.send_streamed({.url = server.url("/hang"), .timeout = 1h}, {},
                                 [&](const base::Result<http::Response>& response) {
                                     status.set(response ? response->status : 0);
                                 });
        });
        QCOMPARE(status.get(), 200);
        QVERIFY(disconnected.get());

        server.loop.stop();
    }
    void destroying_the_client_cancels_its_transfers() {
        Awaited<bool> started, disconnected;
        TestServer server(hanging_router(started, disconnected));
        auto client = std::make_unique<http::Client>(server.loop);

        bool called = false;
        server.loop.run([&] {
            client->send({.url = server.url("/hang"), .timeout = 1h},
                         [&](const FetchResult&) { called = true; });
        });
        started.get();

        server.loop.run([&] { client.reset(); });
        QVERIFY(disconnected.get());
        server.loop.stop();
        QVERIFY(!called);
    }
};

RIPARIUM_TEST(HttpClientTest)
#include "client_test.moc"
