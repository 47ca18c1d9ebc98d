#include "api/rows/listeners.h"

#include "support/test_program.h"

#include <algorithm>

namespace {

using api::ClientCertificate;
using api::ListenerPlan;
using api::ListenerRule;

bool violates_listener_rule(const ListenerPlan& plan, ListenerRule rule) {
    const auto broken = api::violated_listener_rules(plan);
    return std::ranges::find(broken, rule) != broken.end();
}

ListenerPlan plan_of(int bits) {
    ListenerPlan plan;
    for (const api::ListenerKind kind : api::listener_kinds) plan.open(kind, (bits >> int(kind) & 1) != 0);
    plan.in_cluster_tls = (bits >> 5 & 1) != 0;
    plan.reach = (bits >> 6 & 1) != 0 ? api::ListenerReach::network : api::ListenerReach::machine;
    plan.certificate = static_cast<ClientCertificate>((bits >> 7) % 3);
    return plan;
}

} // namespace

class ListenersTest : public QObject {
    Q_OBJECT
private slots:
    void the_default_plan_is_plaintext_and_valid_on_msk() {
        const ListenerPlan plan;
        QVERIFY(plan.is_open(api::ListenerKind::plaintext));
        QVERIFY(!plan.is_open(api::ListenerKind::scram));
        VERIFY_EMPTY(api::violated_listener_rules(plan));
    }
    void scram_requires_inter_broker_tls_and_can_coexist_with_plaintext() {
        ListenerPlan plan;
        plan.scram = true;
        QVERIFY(violates_listener_rule(plan, ListenerRule::login_needs_in_cluster_tls));
        QCOMPARE(api::violated_listener_rules(plan).size(), 1U);

        plan = api::nearest_msk_plan(plan);
        QVERIFY(plan.scram);
        QVERIFY(plan.in_cluster_tls);
        QVERIFY(plan.plaintext);
        QVERIFY(!plan.tls);
    }
    void public_access_needs_authentication_everywhere_and_deny_by_default() {
        ListenerPlan plan{.scram = true, .in_cluster_tls = true, .reach = api::ListenerReach::network};
        QVERIFY(violates_listener_rule(plan, ListenerRule::public_access_excludes_unauthenticated));

        plan = api::nearest_msk_plan(plan);
        QVERIFY(!plan.plaintext);
        VERIFY_EMPTY(api::violated_listener_rules(plan, false));
        QCOMPARE(api::violated_listener_rules(plan, true),
                 std::vector{ListenerRule::public_access_needs_deny_by_default});

        plan.scram = false;
        plan.iam = true; // IAM does not use ACLs.
        VERIFY_EMPTY(api::violated_listener_rules(plan, true));
    }
    void client_certificates_can_coexist_with_plaintext() {
        ListenerPlan plan;
        plan.certificate = ClientCertificate::required;
        QVERIFY(violates_listener_rule(plan, ListenerRule::certificates_need_tls_listener));
        plan = api::nearest_msk_plan(plan);
        QVERIFY(plan.tls);
        QVERIFY(plan.plaintext);
        QVERIFY(plan.in_cluster_tls);
        QCOMPARE(plan.certificate, ClientCertificate::required);
    }
    void every_plan_can_be_adjusted_to_one_that_msk_allows() {
        for (int bits = 0; bits < 128 * 3; ++bits) {
            const ListenerPlan plan = plan_of(bits), adjusted = api::nearest_msk_plan(plan);

            QVERIFY2(api::violated_listener_rules(adjusted).empty(), qPrintable(QString::number(bits)));
            QCOMPARE_GE(adjusted.scram, plan.scram);
            QCOMPARE_GE(adjusted.certificate, plan.certificate);

            if (plan.reach == api::ListenerReach::machine) {
                QCOMPARE_GE(adjusted.tls, plan.tls);
                QCOMPARE(adjusted.certificate, plan.certificate);
            }
            if (api::violated_listener_rules(plan).empty()) QCOMPARE(adjusted, plan);
        }
    }
};

RIPARIUM_TEST(ListenersTest)
#include "listeners_test.moc"
