#include "engine/net/tls_client.h"

#include "base/rng.h"
#include "support/test_authority.h"
#include "support/test_program.h"

#include <fcntl.h>
#include <future>
#include <thread>

using namespace net_test;
using namespace std::chrono_literals;
using net::ClientCertificate;
using net::TlsContext;
using net::TlsProblem;
using test_support::TestAuthority;

namespace {

using Context = std::shared_ptr<TlsContext>;

/// A TLS server that records the connections that it rejects.
class SecureServer final : public net::FrameHandler {
public:
    using OnFrame = std::function<void(net::Exchange, base::Buffer)>;

    explicit SecureServer(const Context& context, OnFrame on_frame = Server::echo,
                          net::ListenerConfig config = {})
        : on_frame_(std::move(on_frame)) {
        loop_.start();

        config.name = "SSL";
        config.endpoint = {"127.0.0.1", 0};
        if (config.protocol == base::SecurityProtocol::plaintext)
            config.protocol = base::SecurityProtocol::ssl;
        config.tls = context;

        listener_ = net::Listener::open(loop_, std::move(config), *this).value();
    }
    ~SecureServer() override {
        loop_.run([this] { listener_.reset(); });
    }

    void on_frame(net::Exchange exchange, base::Buffer frame) override {
        on_frame_(std::move(exchange), std::move(frame));
    }
    void on_refused(const net::Refusal& refusal) override {
        refusals_.push_back(refusal);
        if (awaited_) std::exchange(awaited_, nullptr)->set_value();
    }

    net::Endpoint endpoint() const { return listener_->endpoint(); }
    net::Loop& loop() { return loop_; }
    /// Waits for the first rejection and returns it.
    net::Refusal refusal() {
        std::promise<void> rejected;
        loop_.run([&] {
            if (refusals_.empty())
                awaited_ = &rejected;
            else
                rejected.set_value();
        });
        if (rejected.get_future().wait_for(20s) != std::future_status::ready)
            qFatal("no connection was rejected");

        net::Refusal first;
        loop_.run([&] { first = refusals_.front(); });
        return first;
    }

private:
    OnFrame on_frame_;
    net::Loop loop_{"loop-tls"};
    std::unique_ptr<net::Listener> listener_;
    std::vector<net::Refusal> refusals_;
    std::promise<void>* awaited_ = nullptr;
};

std::string unsent_of(TlsClient& client) {
    std::string bytes;
    for (const base::Buffer& part : client.session().take_unsent()) bytes += base::as_text(part.bytes());
    return bytes;
}

std::thread write_in_background(TlsClient& client, const std::string& plain) {
    client.session().write(base::as_bytes(plain));
    return std::thread([&raw = client.raw(), bytes = unsent_of(client)] { raw.send(bytes); });
}

void reply_with_principal(net::Exchange exchange, const base::Buffer&) {
    exchange.respond(buffers_of(exchange.connection().caller.principal.text()));
}

} // namespace

class TlsTest : public QObject {
    Q_OBJECT

    TestAuthority ca_;
    net::TlsFiles files_ = ca_.node();
    Context server_ = TlsContext::server(files_, ClientCertificate::none).value();
    Context client_ = TlsContext::client(ca_.anonymous_client()).value();

    void verify_echo(const net::Endpoint& endpoint) {
        TlsClient client(endpoint, client_);
        QVERIFY(client.do_handshake());
        QVERIFY(client.send(frame("still here")));
        QCOMPARE(client.receive_frame(), std::string("still here"));
    }
    /// In TLS 1.3 a client may learn of the rejection only on its first read.
    static void verify_rejected(const net::Endpoint& endpoint, const net::TlsFiles& files) {
        TlsClient client(endpoint, TlsContext::client(files).value());
        client.do_handshake();
        client.send(frame("let me in"));
        QCOMPARE(client.receive_frame(), std::string());
    }

private slots:
    void frames_of_every_size_round_trip() {
        SecureServer server(server_);
        TlsClient client(server.endpoint(), client_);
        QVERIFY(client.do_handshake());

        for (const std::size_t size :
             {0UL, 1UL, 2047UL, 2048UL, 16379UL, 16380UL, 16384UL, 70'000UL, 3'000'000UL}) {
            std::string body(size, '\0');
            for (std::size_t i = 0; i < size; ++i) body[i] = static_cast<char>(i * 31 >> 3);

            // Write from another thread, so that full socket buffers cannot deadlock the test.
            std::thread writer = write_in_background(client, frame(body));
            const std::string response = client.receive_frame();
            writer.join();
            QCOMPARE(response, body);
        }
    }

    void responses_stay_in_order_under_backpressure() {
        SecureServer server(server_);
        TlsClient client(server.endpoint(), client_);
        QVERIFY(client.do_handshake());

        constexpr int count = 3000;
        std::string all;
        for (int i = 0; i < count; ++i)
            all += frame(std::to_string(i) + std::string(static_cast<std::size_t>(i % 900), 'x'));

        std::thread writer = write_in_background(client, all);
        for (int i = 0; i < count; ++i) {
            const std::string response = client.receive_frame();
            VERIFY_STARTS_WITH(response, std::to_string(i));
        }
        writer.join();
    }

    void file_slices_are_encrypted_too() {
        std::string content(200'000, '\0');
        for (std::size_t i = 0; i < content.size(); ++i) content[i] = static_cast<char>(i % 251);

        QTemporaryDir folder;
        const std::string path = folder.filePath(QStringLiteral("segment")).toStdString();
        std::ofstream(path, std::ios::binary) << content;
        const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);

        const auto from_file = [fd](net::Exchange exchange, const base::Buffer& request) {
            base::Buffers response{request};
            response.push_back(base::Buffer::in_file({nullptr, fd, 1000}, 150'000));
            response.push_back(request);
            exchange.respond(std::move(response));
        };

        SecureServer server(server_, from_file);
        TlsClient client(server.endpoint(), client_);
        QVERIFY(client.do_handshake());

        QVERIFY(client.send(frame("head")));
        QCOMPARE(client.receive_frame(), "head" + content.substr(1000, 150'000) + "head");
        ::close(fd);
    }

    void the_principal_is_the_certificate_subject_or_anonymous() {
        const Context optional_certificates =
            TlsContext::server(files_, ClientCertificate::requested, test_support::by_subject).value();
        SecureServer server(optional_certificates, reply_with_principal);

        TlsClient with_certificate(server.endpoint(),
                                   TlsContext::client(ca_.client("CN=app,O=Acme")).value());
        QVERIFY(with_certificate.do_handshake());
        QVERIFY(with_certificate.send(frame("who am I?")));
        QCOMPARE(with_certificate.receive_frame(), std::string("User:CN=app,O=Acme"));

        TlsClient anonymous(server.endpoint(), client_);
        QVERIFY(anonymous.do_handshake());
        QVERIFY(anonymous.send(frame("who am I?")));
        QCOMPARE(anonymous.receive_frame(), std::string("User:ANONYMOUS"));
    }

    void a_rejected_client_certificate_is_reported_with_the_reason_data() {
        QTest::addColumn<int>("who");
        QTest::addColumn<int>("problem");
        QTest::newRow("no certificate") << 0 << int(TlsProblem::no_certificate);
        QTest::newRow("untrusted CA") << 1 << int(TlsProblem::unknown_ca);
        QTest::newRow("expired") << 2 << int(TlsProblem::expired);
        QTest::newRow("revoked") << 3 << int(TlsProblem::revoked);
    }
    void a_rejected_client_certificate_is_reported_with_the_reason() {
        QFETCH(int, who);
        QFETCH(int, problem);

        TestAuthority other_ca("CN=Another Authority");
        const net::TlsFiles revoked = ca_.client("CN=gone");
        net::TlsFiles files[] = {ca_.anonymous_client(), other_ca.client("CN=app"),
                                 ca_.expired_client("CN=late"), revoked};
        // The client trusts the server, but not the reverse.
        files[1].authorities = ca_.anonymous_client().authorities;

        ca_.revoke({revoked});
        net::TlsFiles strict = files_;
        strict.revocations = ca_.revocations();
        SecureServer server(
            TlsContext::server(strict, ClientCertificate::required, test_support::by_subject).value());

        verify_rejected(server.endpoint(), files[who]);
        const net::Refusal refusal = server.refusal();
        QCOMPARE(refusal.kind, net::RefusalKind::tls);
        QCOMPARE(int(refusal.tls), problem);
        QCOMPARE(refusal.remote.host, std::string("127.0.0.1"));
        QVERIFY(!refusal.why.empty());
    }

    void the_revocation_list_also_covers_another_trusted_ca() {
        TestAuthority account("CN=Account");
        net::TlsFiles client = account.client("CN=gone"), server_files = files_;
        client.authorities = files_.authorities;

        ca_.revoke({client});
        server_files.authorities = account.anonymous_client().authorities;
        server_files.revocations = ca_.revocations();
        SecureServer server(
            TlsContext::server(server_files, ClientCertificate::required, test_support::by_subject).value());

        verify_rejected(server.endpoint(), client);
        QCOMPARE(server.refusal().tls, TlsProblem::revoked);
    }

    void the_principal_callback_can_reject_a_valid_certificate() {
        const auto reject_all = [](const x509_st&) -> base::Result<net::TlsPeer> {
            return base::Error(kafka::ErrorCode::cluster_authorization_failed, "only on Sundays");
        };
        SecureServer server(TlsContext::server(files_, ClientCertificate::required, reject_all).value());
        verify_rejected(server.endpoint(), ca_.client("CN=app"));
        QCOMPARE(server.refusal().tls, TlsProblem::not_allowed);
        VERIFY_CONTAINS(server.refusal().why, "only on Sundays");
    }

    void a_client_rejects_a_server_with_a_wrong_name_or_unknown_ca() {
        SecureServer elsewhere(
            TlsContext::server(ca_.node("CN=b", {"192.0.2.1"}), ClientCertificate::none).value());
        TlsClient client(elsewhere.endpoint(), client_);
        QVERIFY(!client.do_handshake());
        QCOMPARE(client.session().problem(), TlsProblem::wrong_name);

        TestAuthority other_ca("CN=Another Authority");
        SecureServer untrusted_server(TlsContext::server(other_ca.node(), ClientCertificate::none).value());
        TlsClient verifying_client(untrusted_server.endpoint(), client_);
        QVERIFY(!verifying_client.do_handshake());
        QCOMPARE(verifying_client.session().problem(), TlsProblem::unknown_ca);
        QCOMPARE(untrusted_server.refusal().tls, TlsProblem::own_cert_rejected);
    }

    void a_plaintext_request_on_a_tls_listener_is_reported_as_missing_tls() {
        SecureServer server(server_);
        RawClient plain(server.endpoint());
        QVERIFY(plain.send(frame(std::string("\x00\x12\x00\x03\x00\x00\x00\x01", 8))));
        QVERIFY(!plain.receive(1000).starts_with("HTTP"));
        QCOMPARE(server.refusal().tls, TlsProblem::no_tls);
        verify_echo(server.endpoint());
    }

    void reloading_certificates_keeps_existing_connections() {
        SecureServer server(server_);
        TlsClient before(server.endpoint(), client_);
        QVERIFY(before.do_handshake());
        TestAuthority::replace(files_, ca_.node("CN=renewed", {"192.0.2.1"}));
        QVERIFY(server_->reload());
        TlsClient after(server.endpoint(), client_);
        QVERIFY(!after.do_handshake()); // The new certificate has a different host name.
        QVERIFY(before.send(frame("undisturbed")));
        QCOMPARE(before.receive_frame(), std::string("undisturbed"));

        std::ofstream(files_.certificates) << "no certificate";
        const auto broken = server_->reload();
        QVERIFY(!broken);
        VERIFY_CONTAINS(broken.error().detail, files_.certificates.string());
        TestAuthority::replace(files_, ca_.node());
        QVERIFY(server_->reload());
        verify_echo(server.endpoint());
    }

    void truncated_or_corrupt_handshakes_do_not_affect_other_clients() {
        SecureServer server(server_);

        TlsClient model(server.endpoint(), client_);
        model.session().do_handshake();
        const std::string hello = unsent_of(model);

        base::Rng rng(2026);
        for (int i = 0; i < 400; ++i) {
            RawClient client(server.endpoint());
            std::string bytes = hello.substr(0, rng.below(hello.size() + 1));
            if (!bytes.empty() && rng.chance(1, 2))
                bytes[rng.below(bytes.size())] = static_cast<char>(rng.next());
            client.send(bytes);
            if (rng.chance(1, 2)) client.shutdown_write_side();
        }

        verify_echo(server.endpoint());
    }

    void a_client_that_misses_the_login_timeout_is_closed() {
        net::ListenerConfig config;
        config.login_timeout = 600ms; // Enough for a handshake on a busy machine.
        SecureServer server(server_, Server::echo, config);

        RawClient silent(server.endpoint());
        QVERIFY(silent.ended());
        QCOMPARE(server.refusal().kind, net::RefusalKind::too_slow);

        TlsClient quick(server.endpoint(), client_);
        QVERIFY(quick.do_handshake());
        QVERIFY(quick.send(frame("x")));
        QCOMPARE(quick.receive_frame(), std::string("x"));
        QVERIFY(!quick.raw().readable(900)); // The connection outlives the login timeout.
    }

    void request_size_is_limited_before_authentication() {
        net::ListenerConfig config;
        config.protocol = base::SecurityProtocol::sasl_ssl;

        const auto login = [](net::Exchange exchange, const base::Buffer& body) {
            if (body.size() == 5) exchange.connection().caller.principal.name = "alice";
            exchange.respond(buffers_of(std::to_string(body.size())));
        };
        SecureServer server(server_, login, config);

        TlsClient unauthenticated(server.endpoint(), client_);
        QVERIFY(unauthenticated.do_handshake());
        unauthenticated.send(std::string("\x00\x08\x00\x01", 4)); // 512 KB and one byte
        QVERIFY(unauthenticated.ended());

        TlsClient authenticated(server.endpoint(), client_);
        QVERIFY(authenticated.do_handshake());
        QVERIFY(authenticated.send(frame("login")));
        QCOMPARE(authenticated.receive_frame(), std::string("5"));
        QVERIFY(authenticated.send(frame(std::string(600'000, 'x'))));
        QCOMPARE(authenticated.receive_frame(), std::string("600000"));
    }

    void pending_responses_are_sent_after_the_clients_close_notify() {
        std::vector<net::Exchange> waiting;
        SecureServer server(server_, [&](net::Exchange exchange, const base::Buffer&) {
            waiting.push_back(std::move(exchange));
        });

        TlsClient client(server.endpoint(), client_);
        QVERIFY(client.do_handshake());
        QVERIFY(client.send(frame("long poll")));

        client.session().finish();
        QVERIFY(client.push());
        for (std::size_t received = 0; received == 0;) server.loop().run([&] { received = waiting.size(); });

        server.loop().run([&] { waiting[0].respond(buffers_of("at last")); });
        QCOMPARE(client.receive_frame(), std::string("at last"));
        QVERIFY(client.ended());
        server.loop().run([&] { waiting.clear(); });
    }
};

RIPARIUM_TEST(TlsTest)
#include "tls_test.moc"
