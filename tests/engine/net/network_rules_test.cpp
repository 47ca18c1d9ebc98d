#include "io/net/network_rules.h"

#include "engine/net/raw_client.h"
#include "support/test_program.h"

#include <array>

using namespace net_test;
using net::NetworkRule;
using net::NetworkRules;

class NetworkRulesTest : public QObject {
    Q_OBJECT
private slots:
    void unset_rules_allow_all_and_an_empty_rule_list_denies_all() {
        NetworkRules rules;
        QVERIFY(rules.admit("192.0.2.7", 9092));
        QVERIFY(rules.set(std::vector<NetworkRule>()));
        QVERIFY(!rules.admit("127.0.0.1", 9092));
        QCOMPARE(rules.refused(), std::uint64_t{1});
        QVERIFY(rules.set({}));
        QVERIFY(rules.admit("127.0.0.1", 9092));
    }

    void a_rule_admits_only_its_address_range_and_ports() {
        NetworkRules rules;
        QVERIFY(rules.set(
            {{{"127.10.0.0/15", 9092, 9094}, {"2001:db8::/33", 0, 65535}, {"10.0.0.5", 9096, 9096}}}));

        for (const auto& [address, port, admitted] : {std::tuple{"127.10.0.1", 9092, true},
                                                      {"127.11.255.255", 9094, true},
                                                      {"127.12.0.0", 9092, false},
                                                      {"127.10.0.1", 9091, false},
                                                      {"127.10.0.1", 9095, false},
                                                      {"2001:db8:7fff::1", 1, true},
                                                      {"2001:db8:8000::1", 1, false},
                                                      {"10.0.0.5", 9096, true},
                                                      {"10.0.0.4", 9096, false},
                                                      {"::ffff:10.0.0.5", 9096, true},
                                                      {"nonsense", 9096, false}})
            FOR_CASE(address, QCOMPARE(rules.admit(address, static_cast<std::uint16_t>(port)), admitted));

        QCOMPARE(rules.counts()[0].admitted, std::uint64_t{2});
        QCOMPARE(rules.counts()[2].admitted, std::uint64_t{2});
    }

    void unchanged_rules_keep_their_counters() {
        NetworkRules rules;
        const NetworkRule home("127.0.0.0/8", 0, 65535);
        QVERIFY(rules.set({{home}}));
        QVERIFY(rules.admit("127.0.0.1", 1));
        QVERIFY(rules.set({{NetworkRule("10.0.0.0/8", 0, 65535), home}}));
        QCOMPARE(rules.counts()[1].admitted, std::uint64_t{1});
    }

    void rules_round_trip_through_text() {
        for (const char* text : {"127.10.0.0/16", "127.10.0.0/16:9092", "127.10.0.0/16:9092-9096", "::1",
                                 "10.1.2.3", "[2001:db8::/32]:9094"}) {
            const auto rule = net::parse_network_rule(text);
            QVERIFY2(rule.has_value(), text);
            QCOMPARE(net::text_of(*rule), std::string(text));
        }
    }

    void an_invalid_rule_is_rejected_and_changes_nothing() {
        NetworkRules rules;
        QVERIFY(rules.set({{NetworkRule("127.0.0.0/8", 0, 65535)}}));

        for (const char* text :
             {"", "127.0.0/8", "127.0.0.0/33", "127.0.0.0/", "::1/129", "127.0.0.0/8:9096-9092",
              "127.0.0.0/8:70000", "127.0.0.0/8:x", "localhost", "127.0.0.0/-1"}) {
            const auto rule = net::parse_network_rule(text);
            const auto set = rule ? rules.set({{*rule}}) : base::Result<>(rule.error());
            QVERIFY2(!set, text);
            VERIFY_CONTAINS(set.error().detail, "127.10.0.0/16:9092-9096");
        }

        QVERIFY(rules.admit("127.0.0.1", 9092));
    }

    void a_listener_applies_rule_changes_immediately() {
        net::ListenerConfig config;
        config.rules = std::make_shared<NetworkRules>();
        QVERIFY(config.rules->set({{NetworkRule("192.0.2.0/24", 0, 65535)}}));
        const auto rules = config.rules;
        Server server(Server::echo, config);

        RawClient denied(server.endpoint());
        QVERIFY(denied.ended());
        QCOMPARE(server.counters().refused, std::uint64_t{1});

        QVERIFY(rules->set({{NetworkRule("127.0.0.1", server.endpoint().port, server.endpoint().port)}}));
        RawClient allowed(server.endpoint());
        QVERIFY(allowed.send(frame("hello")));
        QCOMPARE(allowed.receive_frame(), std::string("hello"));
    }

    void an_inbound_rule_matches_the_port_and_a_group_or_one_of_the_clients_addresses() {
        const net::IngressPolicy policy{
            .groups = {"sg-msk"},
            .rules = {{"sg-app", 9098, 9098}, {"10.0.1.0/24", 9094, 9096}, {"192.0.2.7/32", 9194, 9194}},
            .subnets = {{"subnet-1", "10.0.1.0/24"}, {"subnet-2", "10.0.2.0/24"}}};

        const auto allows = [&](const char* address, const net::Placement& client, std::uint16_t port) {
            return policy.missing_rule(address, client, port).empty();
        };

        QVERIFY(allows("127.0.0.1", {"subnet-2", {"sg-other", "sg-app"}}, 9098));
        QVERIFY(!allows("127.0.0.1", {"subnet-2", {"sg-app"}}, 9096));
        QVERIFY(allows("127.0.0.1", {"subnet-1", {}}, 9096));
        QVERIFY(!allows("127.0.0.1", {"subnet-1", {}}, 9098));
        QVERIFY(allows("192.0.2.7", {}, 9194));
        QVERIFY(!allows("192.0.2.8", {}, 9194));

        QCOMPARE(policy.missing_rule("127.0.0.1", {"subnet-2", {"sg-other"}}, 9098),
                 std::string("no inbound rule of sg-msk allows TCP port 9098 from 10.0.2.254 in subnet-2 or "
                             "from sg-other"));
        VERIFY_EMPTY(net::IngressPolicy().missing_rule("192.0.2.8", {}, 9194));
    }

    void connections_per_address_are_limited() {
        net::ListenerConfig config;
        config.caps = std::make_shared<net::ConnectionCaps>(100, 2);
        Server server(Server::echo, config);

        auto first = std::make_unique<RawClient>(server.endpoint());
        RawClient second(server.endpoint());
        const std::array<const RawClient*, 2> both{first.get(), &second};
        for (const RawClient* client : both) {
            QVERIFY(client->send(frame("in")));
            QCOMPARE(client->receive_frame(), std::string("in"));
        }

        RawClient third(server.endpoint());
        QVERIFY(third.ended());

        first.reset();
        for (std::size_t open = 2; open != 1;) open = server.counters().connections;
        RawClient fourth(server.endpoint());
        QVERIFY(fourth.send(frame("in")));
        QCOMPARE(fourth.receive_frame(), std::string("in"));
    }
};

RIPARIUM_TEST(NetworkRulesTest)
#include "network_rules_test.moc"
