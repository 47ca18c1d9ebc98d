#include "kafka/client/connection.h"

#include "kafka/wire/messages/metadata.h"
#include "support/scripted_broker.h"
#include "support/test_authority.h"
#include "support/test_program.h"

using client::Connection;
using client::ConnectionOptions;
using net::ClientCertificate;
using net::TlsContext;
using test_support::ScriptedBroker;
using test_support::TestAuthority;

class TlsConnectionTest : public QObject {
    Q_OBJECT

    TestAuthority authority_;

    /// Connects, negotiates API versions and returns the result.
    static base::Result<> try_connect(const ScriptedBroker& broker, const net::TlsFiles& files) {
        boost::asio::io_context context{1};
        ConnectionOptions options;
        options.tls = TlsContext::client(files).value();

        base::Result<> result;
        {
            const auto connected =
                test_support::run(context, Connection::connect(context, broker.endpoint(), options));
            result = connected ? test_support::run(context, (*connected)->negotiate())
                               : base::Result<>(connected.error());
        }

        context.restart();
        context.poll();
        return result;
    }

private slots:
    void requests_of_any_size_work_over_tls() {
        ScriptedBroker broker;
        broker.speak(TlsContext::server(authority_.node(), ClientCertificate::none).value());
        broker.on(wire::MetadataRequest::api, [](ScriptedBroker::Call call) {
            wire::MetadataResponse response;
            response.cluster_id = call.body<wire::MetadataRequest>().topics->front().name;
            call.answer(response);
        });

        boost::asio::io_context context{1};
        ConnectionOptions options;
        options.tls = TlsContext::client(authority_.anonymous_client()).value();
        auto connection =
            test_support::run(context, Connection::connect(context, broker.endpoint(), options)).value();
        QVERIFY(test_support::run(context, connection->negotiate()));

        for (const std::size_t size : {1UL, 16'000UL, 16'384UL, 30'000UL}) {
            wire::MetadataRequest request;
            request.topics.emplace().emplace_back().name = std::string(size, 'x');

            wire::MetadataResponse response;
            QVERIFY(test_support::run(context, connection->call(request, response)));
            QCOMPARE(response.cluster_id->size(), size);
        }

        connection.reset();
        context.restart();
        context.poll();
    }

    void a_broker_certificate_from_an_untrusted_ca_is_rejected() {
        TestAuthority other_ca("CN=Another Authority");
        ScriptedBroker broker;
        broker.speak(TlsContext::server(other_ca.node(), ClientCertificate::none).value());
        const auto refused = try_connect(broker, authority_.anonymous_client());
        QCOMPARE(refused.error().code, kafka::ErrorCode::network_exception);
        VERIFY_CONTAINS(refused.error().detail, "untrusted CA");
        QVERIFY(try_connect(broker, other_ca.anonymous_client()));
    }

    void a_missing_client_certificate_is_reported() {
        ScriptedBroker broker;
        broker.speak(
            TlsContext::server(authority_.node(), ClientCertificate::required, test_support::by_subject)
                .value());
        const auto refused = try_connect(broker, authority_.anonymous_client());
        QVERIFY(!refused);
        VERIFY_CONTAINS(refused.error().detail, "certificate");
        QVERIFY(try_connect(broker, authority_.client("CN=app")));
    }

    void a_plaintext_broker_is_reported_as_a_tls_error() {
        const ScriptedBroker broker;
        const auto refused = try_connect(broker, authority_.anonymous_client());
        VERIFY_CONTAINS(refused.error().detail, "TLS");
    }
};

RIPARIUM_TEST(TlsConnectionTest)
#include "tls_connection_test.moc"
