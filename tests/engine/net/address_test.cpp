#include "io/net/address.h"
#include "io/net/container/lookup_cache.h"
#include "io/net/container/name_rules.h"
#include "support/test_program.h"

#include <atomic>
#include <future>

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
    void a_private_name_is_one_that_nobody_can_register() {
        const auto is_private = [](const char* name) {
            return net::is_private_name(net::canonical_host_name(name));
        };
        for (const char* name :
             {"Kafka", "shop-kafka-1.shop_default", "kafka.dev.svc", "kafka.dev.svc.cluster.local."})
            FOR_CASE(name, QVERIFY(is_private(name)));
        for (const char* name : {"", "kafka.dev", "local.example.com", "example.com.", "example.com..",
                                 "a.XN--P1AI", "*.local", "10.0.0.2"})
            FOR_CASE(name, QVERIFY(!is_private(name)));
    }
    void the_names_of_a_container_suggest_its_service() {
        const auto names = net::likely_service_names(
            {"my-shop-event-bus-1.my-shop_default", "old_queue_1", "10-1-2-3.events.dev.svc.cluster.local"});
        for (const char* name : {"event-bus", "my-shop-event-bus-1", "queue", "events"})
            FOR_CASE(name, QCOMPARE(names.count(name), std::size_t{1}));
    }
    void the_client_of_a_published_port_is_not_another_container() {
        const std::vector<platform::AttachedNetwork> networks{{"172.18.0.2", 16, "172.18.0.254"},
                                                              {"10.0.0.130", 25}};
        for (const char* peer : {"172.18.0.3", "10.0.0.131"})
            FOR_CASE(peer, QVERIFY(net::is_other_container(peer, networks)));
        for (const char* peer :
             {"172.18.0.1", "172.18.0.2", "172.18.0.254", "10.0.0.129", "192.168.65.3", "::1"})
            FOR_CASE(peer, QVERIFY(!net::is_other_container(peer, networks)));
    }
    void lookups_that_hang_block_nobody_and_are_limited() {
        using Records = net::LookupCache::Records;
        constexpr auto never = net::LookupWait::never;
        net::LookupCache cache;
        const auto known = [] { return Records{"10.0.0.2"}; };
        QTRY_COMPARE(cache.get("known", known, never), known());

        std::promise<void> release;
        const auto calls = std::make_shared<std::atomic<std::size_t>>();
        const auto hang = [calls, released = release.get_future().share()] {
            ++*calls;
            released.wait();
            return Records();
        };
        for (int i = 0; i < 1000; ++i) VERIFY_EMPTY(cache.get(std::to_string(i), hang, never));
        QCOMPARE(cache.get("known", known, never), known());

        release.set_value();
        QTRY_COMPARE(cache.get("later", known, never), known());
        QCOMPARE_LE(calls->load(), net::LookupCache::max_running);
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
            three_azs_, [](const Endpoint& e) { return e.host == "127.0.0.1" && e.port != 19112; });
        QVERIFY(plan);
        QCOMPARE(plan->range, -1);
        QVERIFY(!plan->note.empty());
        QCOMPARE(plan->endpoints[0][0], Endpoint("127.0.0.1", 20092));
        QCOMPARE(plan->endpoints[0][1], Endpoint("127.0.0.1", 20093));
        QCOMPARE(plan->endpoints[1][0], Endpoint("127.0.0.1", 20102));
    }
    void planning_fails_when_no_address_is_free() {
        const auto plan = net::plan_addresses(three_azs_, [](const Endpoint&) { return false; });
        QVERIFY(plan.has_error());
        QVERIFY(!plan.error().detail.empty());
    }
};

RIPARIUM_TEST(AddressTest)
#include "address_test.moc"
