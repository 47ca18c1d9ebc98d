#include "io/net/address.h"
#include "support/test_program.h"

using net::AddressRequest;
using net::Endpoint;

class AddressTest : public QObject {
    Q_OBJECT
    const std::vector<AddressRequest> three_azs_{{1, 1, {9092, 9093}}, {2, 1, {9092}}, {3, 1, {9092}}};

private slots:
    void an_endpoint_round_trips_through_text() {
        for (const Endpoint& endpoint :
             {Endpoint("127.10.1.1", 9092), Endpoint("::1", 1), Endpoint("kafka.test", 65535)})
            QCOMPARE(Endpoint::parse(endpoint.text()).value(), endpoint);
        for (const char* text : {"", "a", "a:", ":1", "a:0", "a:65536", "a:9x", "a:-1"})
            QVERIFY(!Endpoint::parse(text));
    }
    void a_bootstrap_list_may_have_spaces_and_must_name_a_server() {
        const auto servers = net::parse_bootstrap(" a:1, b:2 ,,");
        QVERIFY(servers);
        QCOMPARE(*servers, (std::vector<Endpoint>{{"a", 1}, {"b", 2}}));
        QVERIFY(!net::parse_bootstrap(" , "));
        QVERIFY(!net::parse_bootstrap("a:1,b"));
    }
    void the_first_cluster_uses_the_127_10_range() {
        const auto plan = net::plan_addresses(three_azs_, [](const Endpoint&) { return true; });
        QVERIFY(plan);
        QCOMPARE(plan->range, 10);
        VERIFY_EMPTY(plan->note);
        QCOMPARE(plan->endpoints[0][1], Endpoint("127.10.1.1", 9093));
        QCOMPARE(plan->endpoints[2][0], Endpoint("127.10.3.1", 9092));
    }
    void a_range_is_skipped_if_any_of_its_addresses_is_in_use() {
        const auto plan = net::plan_addresses(three_azs_, [](const Endpoint& e) {
            return e != Endpoint("127.10.3.1", 9092) && !e.host.starts_with("127.11.");
        });
        QVERIFY(plan);
        QCOMPARE(plan->range, 12);
    }
    void with_one_loopback_address_each_node_gets_a_port_block_and_the_plan_has_a_note() {
        const auto plan = net::plan_addresses(
            three_azs_, [](const Endpoint& e) { return e.host == "127.0.0.1" && e.port != 19110; });
        QVERIFY(plan);
        QCOMPARE(plan->range, -1);
        QVERIFY(!plan->note.empty());
        QCOMPARE(plan->endpoints[0][0], Endpoint("127.0.0.1", 20090));
        QCOMPARE(plan->endpoints[0][1], Endpoint("127.0.0.1", 20091));
        QCOMPARE(plan->endpoints[1][0], Endpoint("127.0.0.1", 20100));
    }
    void planning_fails_when_no_address_is_free() {
        const auto plan = net::plan_addresses(three_azs_, [](const Endpoint&) { return false; });
        QVERIFY(plan.has_error());
        QVERIFY(!plan.error().detail.empty());
    }
};

RIPARIUM_TEST(AddressTest)
#include "address_test.moc"
