#include "session/contexts/connection_check.h"

#include "engine/contexts/fixtures.h"
#include "engine/http/test_server.h"
#include "kafka/client/waiting_client.h"
#include "session/contexts/client_options.h"
#include "support/test_authority.h"

#include <future>

using namespace contexts_test;
using namespace std::chrono_literals;
using test_support::TestAuthority;

namespace {

/// Returns "STEP failed: DETAIL FIX" or "STEP warning: ..." for each such step, or "passed".
std::string verdict_on(const api::Context& context) {
    constexpr std::array steps{"settings", "dns",          "tcp",        "tls",
                               "sasl",     "api_versions", "advertised", "authorization"};

    std::size_t reported = 0;
    const auto results = contexts::test_connection(context, {}, [&](const api::ConnectionStepResult& result) {
        if (static_cast<std::size_t>(result.step) == reported) ++reported;
    });
    if (results.size() != steps.size() || reported != steps.size()) return "steps are missing";

    std::string verdict;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (results[i].outcome == api::StepOutcome::passed || results[i].outcome == api::StepOutcome::skipped)
            continue;
        verdict += std::string(steps[i]) +
                   (results[i].outcome == api::StepOutcome::failed ? " failed: " : " warning: ") +
                   results[i].detail + ' ' + results[i].fix;
    }

    return verdict.empty() && results.back().outcome == api::StepOutcome::passed ? "passed" : verdict;
}

/// Requests the metadata as any command would. Returns the cluster ID, or the error's name and message.
std::string metadata_through(const api::Context& context) {
    client::WaitingClient client(contexts::client_options(context).value());
    const auto metadata = client.wait(client->metadata());
    return metadata ? metadata->cluster_id
                    : std::string(kafka::name(metadata.error().code)) + ": " + metadata.error().detail;
}

void use_tls(HealthyBroker& broker, const net::TlsFiles& files,
             net::ClientCertificate clients = net::ClientCertificate::none) {
    broker.speak(net::TlsContext::server(files, clients, test_support::by_subject).value());
}

} // namespace

class ConnectionCheckTest : public QObject {
    Q_OBJECT

    TestAuthority authority_;

    api::Context tls_context(const HealthyBroker& broker) const {
        return context_of("SSL://" + broker.address(),
                          {{"ssl.ca.location", authority_.anonymous_client().authorities}});
    }

private slots:
    void a_healthy_broker_passes_by_address_and_by_name() {
        HealthyBroker broker;
        QCOMPARE(verdict_on(context_of(broker.address())), std::string("passed"));
        use_tls(broker, authority_.node());
        api::Context context = tls_context(broker);
        context.bootstrap_servers = "SSL://localhost:" + std::to_string(broker.endpoint().port);
        QCOMPARE(verdict_on(context), std::string("passed"));
    }

    void invalid_settings_fail_the_first_step() {
        VERIFY_CONTAINS(verdict_on(context_of("")), "settings failed: bootstrap.servers");
    }

    void an_unknown_name_fails_dns() {
        // A label this long is rejected without asking a DNS server.
        VERIFY_CONTAINS(verdict_on(context_of(std::string(70, 'x') + ".invalid:9092")), "dns failed");
    }

    void a_closed_port_fails_tcp() {
        const IdlePort closed(false);
        VERIFY_CONTAINS(verdict_on(context_of(closed.endpoint.text())),
                        "tcp failed: " + closed.endpoint.text() + ": Connection refused");
    }

    void silent_servers_are_diagnosed_within_ten_seconds() {
        const IdlePort silent(true);
        const auto began = std::chrono::steady_clock::now();
        auto plain = std::async(std::launch::async, verdict_on, context_of(silent.endpoint.text()));
        auto tls = std::async(std::launch::async, verdict_on, context_of("SSL://" + silent.endpoint.text()));

        VERIFY_CONTAINS(metadata_through(context_of(silent.endpoint.text())), "REQUEST_TIMED_OUT");
        VERIFY_CONTAINS(plain.get(), "api_versions failed: " + silent.endpoint.text() +
                                         " accepted the connection, but did not respond");
        VERIFY_CONTAINS(tls.get(), "did not respond to the TLS handshake");
        QCOMPARE_LT(std::chrono::steady_clock::now() - began, 10s);
    }

    void cancelling_ends_the_test_without_a_verdict() {
        HealthyBroker broker;
        std::stop_source stop;
        broker.on(wire::ApiVersionsRequest::api, [&](HealthyBroker::Call call) {
            broker.hold(std::move(call));
            stop.request_stop();
        });

        const auto began = std::chrono::steady_clock::now();
        const auto results = contexts::test_connection(context_of(broker.address()), stop.get_token());
        QCOMPARE_LT(std::chrono::steady_clock::now() - began, 3s);
        QCOMPARE(std::ranges::count(results, api::StepOutcome::failed, &api::ConnectionStepResult::outcome),
                 0);
    }

    void dead_and_silent_bootstrap_servers_do_not_use_up_the_timeout() {
        const IdlePort silent(true), closed(false);
        const HealthyBroker broker;
        const api::Context context =
            context_of(silent.endpoint.text() + ',' + closed.endpoint.text() + ',' + broker.address());
        const auto began = std::chrono::steady_clock::now();
        QCOMPARE(metadata_through(context), std::string("healthy"));
        VERIFY_CONTAINS(verdict_on(context), "One bootstrap server is not: " + closed.endpoint.text());
        QCOMPARE_LT(std::chrono::steady_clock::now() - began, 4s);
    }

    void an_http_port_is_recognised() {
        const http_test::TestServer server;
        VERIFY_CONTAINS(verdict_on(context_of(server.endpoint.text())), "is an HTTP server");
        VERIFY_CONTAINS(verdict_on(context_of("SSL://" + server.endpoint.text())), "is an HTTP server");
        VERIFY_CONTAINS(metadata_through(context_of(server.endpoint.text())), "INVALID_CONFIG");
    }

    void a_mismatch_of_tls_and_plaintext_names_the_right_protocol() {
        HealthyBroker broker;
        VERIFY_CONTAINS(verdict_on(tls_context(broker)),
                        "tls failed: " + broker.address() + " does not use TLS");
        use_tls(broker, authority_.node());
        VERIFY_CONTAINS(verdict_on(context_of(broker.address())),
                        "uses TLS, but the connection does not. Set security.protocol to SSL");
    }

    void a_bad_broker_certificate_is_diagnosed_and_not_retried() {
        HealthyBroker broker;
        api::Context context = tls_context(broker);

        use_tls(broker, TestAuthority("CN=Other").node());
        VERIFY_CONTAINS(verdict_on(context), "untrusted CA");
        VERIFY_CONTAINS(metadata_through(context), "INVALID_CONFIG");
        VERIFY_CONTAINS(verdict_on(context_of("SSL://" + broker.address())), "untrusted CA");

        use_tls(broker, authority_.expired_node());
        VERIFY_CONTAINS(verdict_on(context),
                        "tls failed: " + broker.address() + ": its certificate has expired");

        use_tls(broker, authority_.node("CN=elsewhere", {"elsewhere.example"}));
        VERIFY_CONTAINS(verdict_on(context),
                        "does not match the host name or address. Its subject is CN=elsewhere");

        context.properties["ssl.endpoint.identification.algorithm"] = "";
        VERIFY_CONTAINS(verdict_on(context), "tls warning");
        QCOMPARE(metadata_through(context), std::string("healthy"));
    }

    void mutual_tls_needs_a_valid_client_certificate() {
        HealthyBroker broker;
        use_tls(broker, authority_.node(), net::ClientCertificate::required);
        api::Context context = tls_context(broker);
        VERIFY_CONTAINS(verdict_on(context),
                        "tls failed: " + broker.address() + " requires a client certificate");

        const auto present = [&](const net::TlsFiles& files) {
            context.properties["ssl.certificate.location"] = files.certificates;
            context.properties["ssl.key.location"] = files.key;
            return verdict_on(context);
        };

        VERIFY_CONTAINS(present(authority_.expired_client("CN=old")), "CN=old has expired");
        QCOMPARE(present(authority_.client("CN=app")), std::string("passed"));
    }

    void sasl_mistakes_are_told_apart() {
        HealthyBroker broker;
        broker.require_sasl(
            "PLAIN", [](const std::string& message) { return message == std::string("\0alice\0right", 12); });

        VERIFY_CONTAINS(verdict_on(context_of(broker.address())),
                        "sasl failed: The listener requires SASL authentication. It supports PLAIN.");
        VERIFY_CONTAINS(metadata_through(context_of(broker.address())),
                        "requires SASL authentication with PLAIN");

        api::Context context = context_of(
            "SASL_PLAINTEXT://" + broker.address(),
            {{"sasl.mechanism", "SCRAM-SHA-512"}, {"sasl.username", "alice"}, {"sasl.password", "wrong"}});
        VERIFY_CONTAINS(verdict_on(context), "Set sasl.mechanism to PLAIN");

        context.properties["sasl.mechanism"] = "PLAIN";
        VERIFY_CONTAINS(verdict_on(context), "Check the user name and the password");
        VERIFY_CONTAINS(metadata_through(context), "SASL_AUTHENTICATION_FAILED");
        QCOMPARE(broker.count(wire::SaslAuthenticateRequest::api), 2);

        context.properties["sasl.password"] = "right";
        QCOMPARE(verdict_on(context), std::string("passed"));

        broker.on(wire::SaslHandshakeRequest::api, [](HealthyBroker::Call call) {
            wire::SaslHandshakeResponse response;
            response.error_code = static_cast<std::int16_t>(kafka::ErrorCode::illegal_sasl_state);
            call.answer(response);
        });
        VERIFY_CONTAINS(verdict_on(context), "does not use SASL. Set security.protocol to PLAINTEXT");
    }

    void a_broker_before_kafka_2_8_is_too_old() {
        HealthyBroker broker;
        broker.on(wire::MetadataRequest::api, [](const HealthyBroker::Call&) {}, wire::Versions{0, 9});
        VERIFY_CONTAINS(verdict_on(context_of(broker.address())),
                        "api_versions failed: " + broker.address() + " is too old");
    }

    void unreachable_advertised_addresses_are_named() {
        const IdlePort closed(false);
        HealthyBroker broker;
        broker.advertise({broker.endpoint(), closed.endpoint});
        VERIFY_CONTAINS(verdict_on(context_of(broker.address())),
                        "advertised warning: 1 of 2 advertised addresses cannot be reached. Broker 2 at " +
                            closed.endpoint.text());

        broker.advertise({closed.endpoint});
        const std::string verdict = verdict_on(context_of(broker.address()));
        VERIFY_CONTAINS(verdict, "advertised failed");
        VERIFY_CONTAINS(verdict, "SSH host");
    }

    void denied_permissions_are_listed() {
        HealthyBroker broker;
        broker.deny_cluster = broker.deny_groups = true;
        VERIFY_CONTAINS(verdict_on(context_of(broker.address())),
                        "authorization warning: You are not authorized to describe the cluster, consumer "
                        "groups. You may describe topics");
    }

    void a_socks_proxy_resolves_the_name_that_tls_verifies() {
        const SocksProxy proxy;
        HealthyBroker broker;
        use_tls(broker, authority_.node("CN=private", {"broker.invalid"}));
        const net::Endpoint behind_proxy("broker.invalid", broker.endpoint().port);
        broker.advertise({behind_proxy});

        api::Context context = tls_context(broker);
        context.bootstrap_servers = "SSL://" + behind_proxy.text();
        context.socks_proxy = proxy.address();
        QCOMPARE(verdict_on(context), std::string("passed"));
        QCOMPARE(metadata_through(context), std::string("healthy"));

        context.bootstrap_servers = "other.invalid:9092";
        VERIFY_CONTAINS(
            verdict_on(context),
            "tcp failed: other.invalid:9092: the SOCKS5 proxy could not connect to it (host unreachable");

        const IdlePort closed(false);
        context.socks_proxy = closed.endpoint.text();
        VERIFY_CONTAINS(verdict_on(context), "Check that a SOCKS5 proxy runs at " + closed.endpoint.text());
    }
};

RIPARIUM_TEST(ConnectionCheckTest)
#include "connection_check_test.moc"
