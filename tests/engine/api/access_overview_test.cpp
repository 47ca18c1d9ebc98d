#include "analysis/access.h"
#include "api/rows/schema_registry_row.h"
#include "support/test_program.h"

namespace {

/// A running cluster that publishes plaintext and SCRAM, and has no ACLs.
api::ClusterRow cluster_with_plaintext_and_scram() {
    api::ClusterRow cluster;
    cluster.state = api::ClusterState::running;
    cluster.security.plan.scram = true;

    api::AccessFacts& facts = cluster.security.access.emplace();
    facts.listeners = {{api::ListenerKind::plaintext, api::ListenerReach::network, {}, {20201}, 9092},
                       {api::ListenerKind::scram, api::ListenerReach::network, {}, {20601}, 9096}};
    facts.authorization.emplace();
    return cluster;
}

std::string bypasses_of(const api::ClusterRow& cluster) {
    std::string names;
    for (const api::AccessWarning& warning : api::access_of(cluster).warnings) names += warning.entry.name;
    return names;
}

} // namespace

class AccessOverviewTest : public QObject {
    Q_OBJECT
private slots:
    void what_was_not_read_is_unknown() {
        QVERIFY(!api::access_of({}).is_known);

        api::ClusterRow cluster = cluster_with_plaintext_and_scram();
        cluster.security.access->authorization.reset();
        QCOMPARE(api::access_of(cluster).entry_points[0].rights, api::Rights::unknown);
        QCOMPARE(bypasses_of(cluster), std::string("plaintext"));
    }

    void anonymous_rights_follow_the_acls_their_default_and_the_super_users() {
        api::ClusterRow cluster = cluster_with_plaintext_and_scram();
        api::AuthorizationSummary& acls = *cluster.security.access->authorization;
        const auto rights = [&] { return api::access_of(cluster).entry_points[0].rights; };
        QCOMPARE(rights(), api::Rights::everything);

        acls.cluster_has_acls = true;
        QCOMPARE(rights(), api::Rights::unprotected);

        cluster.security.open_without_acl = false;
        QCOMPARE(rights(), api::Rights::nothing);
        QCOMPARE(bypasses_of(cluster), std::string());

        acls.everyone = api::AclGrant::some;
        QCOMPARE(rights(), api::Rights::acls);

        cluster.security.admins = {"User:ANONYMOUS"};
        QCOMPARE(rights(), api::Rights::everything);
    }

    void only_a_required_certificate_authenticates() {
        api::ClusterRow cluster = cluster_with_plaintext_and_scram();
        api::BoundListener& listener = cluster.security.access->listeners[0];
        listener.kind = api::ListenerKind::tls;
        listener.certificate = api::ClientCertificate::accepted;
        QCOMPARE(bypasses_of(cluster), std::string("tls"));

        listener.certificate = api::ClientCertificate::required;
        QCOMPARE(bypasses_of(cluster), std::string());
    }

    void the_firewall_uses_real_ports_and_security_groups_use_those_of_msk() {
        api::ClusterRow cluster = cluster_with_plaintext_and_scram();
        api::AccessFacts& facts = *cluster.security.access;
        facts.firewall.emplace().push_back({"127.0.0.0/8", 20201, 20201});
        QCOMPARE(api::access_of(cluster).entry_points[0].reach, api::ListenerReach::machine);
        QVERIFY(api::access_of(cluster).entry_points[1].is_blocked());

        facts.firewall->push_back({"127.0.0.0/1"});
        QCOMPARE(api::access_of(cluster).entry_points[0].reach, api::ListenerReach::network);

        facts.security_groups.emplace().push_back({"sg-1", 9096, 9096});
        QVERIFY(!api::access_of(cluster).entry_points[1].is_blocked());
        QCOMPARE(bypasses_of(cluster), std::string());
    }

    void an_open_registry_is_a_bypass_even_if_the_brokers_deny_strangers() {
        api::ClusterRow cluster = cluster_with_plaintext_and_scram();
        cluster.security.open_without_acl = false;
        auto& registry = cluster.features.edit<api::SchemaRegistryRow>();
        registry.url = "http://127.10.0.1:8081";
        registry.authentication = api::Authentication::none;
        QCOMPARE(bypasses_of(cluster), std::string("schema_registry"));
    }
};

RIPARIUM_TEST(AccessOverviewTest)
#include "access_overview_test.moc"
