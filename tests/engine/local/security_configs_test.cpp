// DescribeConfigs reports the security settings that the brokers enforce.

#ifndef Q_MOC_RUN
#include "api/commands/config_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/security_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#endif
#include "support/test_program.h"

using namespace cluster_test;

namespace {

/// Broker 1's response to DescribeConfigs, by key.
std::map<std::string, std::string> described_configs(Watcher& watch) {
    std::map<std::string, std::string> values;
    const auto response = watch.ask(api::DescribeConfig{{api::ConfigResource::broker, "1"}});
    if (const auto* configs = response.get_if<api::ConfigResponse>()) {
        for (const api::ConfigEntry& entry : configs->entries)
            values[entry.name] = entry.value.value_or("null");
    }
    return values;
}

} // namespace

class SecurityConfigsTest : public QObject {
    Q_OBJECT
private slots:
    void a_secured_broker_describes_its_authorizer_mechanisms_and_client_authentication() {
        api::ClusterLayout layout = *api::preset("single");
        layout.listeners = {.plaintext = false,
                            .tls = true,
                            .certificate = api::ClientCertificate::required,
                            .scram = true,
                            .iam = true,
                            .in_cluster_tls = true};

        local::EmbeddedCluster session(layout, {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        auto configs = described_configs(watch);
        QCOMPARE(configs["authorizer.class.name"], "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        QCOMPARE(configs["allow.everyone.if.no.acl.found"], "true");
        QCOMPARE(configs["sasl.enabled.mechanisms"], "SCRAM-SHA-512,SCRAM-SHA-256");
        QCOMPARE(configs["listener.name.sasl_ssl.sasl.enabled.mechanisms"], "SCRAM-SHA-512,SCRAM-SHA-256");
        QCOMPARE(configs["listener.name.sasl_iam.sasl.enabled.mechanisms"], "AWS_MSK_IAM,OAUTHBEARER");
        QCOMPARE(configs["ssl.client.auth"], "required");
        QCOMPARE(configs["listener.name.sasl_ssl.ssl.client.auth"], "none");
        QCOMPARE(configs["security.inter.broker.protocol"], "SSL");

        // An unsupported mechanism is accepted, but no listener offers it.
        const api::AlterConfig change{{api::ConfigResource::broker, "1"},
                                      {{"sasl.enabled.mechanisms", "PLAIN"}}};
        VERIFY_HOLDS(watch.ask(change), api::Done);
        QTRY_COMPARE(described_configs(watch)["listener.name.sasl_ssl.sasl.enabled.mechanisms"], "PLAIN");
    }

    void deny_by_default_reaches_the_brokers_and_the_cluster_row() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        const auto alice_may_write = [&] {
            const api::AccessQuery query{"User:alice", "127.0.0.1", api::Operation::write, {.name = "*"}};
            return watch.ask(api::CheckAccess{{query}}).get<api::AccessResponse>().verdicts.at(0).allowed;
        };
        QVERIFY(alice_may_write());

        const api::AlterConfig deny{{api::ConfigResource::all_brokers, ""},
                                    {{"allow.everyone.if.no.acl.found", "false"}}};
        VERIFY_HOLDS(watch.ask(deny), api::Done);
        QVERIFY(watch.wait_for([&] { return !watch.cluster.security.open_without_acl; }));
        QCOMPARE(described_configs(watch)["allow.everyone.if.no.acl.found"], "false");
        QVERIFY(!alice_may_write());
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))),
                     api::Done); // The window's own client is not locked out.

        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        QVERIFY(!watch.cluster.security.open_without_acl);
    }
};

RIPARIUM_TEST(SecurityConfigsTest)
#include "security_configs_test.moc"
