// A node's connections over links that are cut, slow or healed, and while the node is frozen or killed.
#include "kafka/client/connection.h"

#include "io/net/faults/gate.h"
#include "kafka/wire/messages/metadata.h"
#include "support/scripted_broker.h"
#include "support/test_program.h"

#include <boost/asio/use_awaitable.hpp>

using namespace std::chrono_literals;
using client::Awaitable;
using client::Connection;
using client::ConnectionOptions;
using test_support::ScriptedBroker;
using Call = ScriptedBroker::Call;

namespace {

constexpr net::Az local_az = 1;
constexpr net::Az peer_az = 2;

net::LinkState broken() {
    net::LinkState state;
    state.cut = true;
    return state;
}

/// A broker in another AZ, and a node that connects to it.
struct FaultyLinkFixture {
    FaultyLinkFixture() {
        broker.on(wire::MetadataRequest::api, [this](Call call) {
            const auto request = call.body<wire::MetadataRequest>();
            for (const auto& topic : *request.topics) received += topic.name.value_or("");

            wire::MetadataResponse response;
            response.cluster_id = received;
            if (received == freeze_on) shared.run([this] { gate->close(); });
            call.answer(response);
        });

        links.place(broker.endpoint(), peer_az);
        shared.start();
    }
    ~FaultyLinkFixture() {
        shared.run([this] {
            connection.reset();
            gate->kill();
        });
        for (int i = 0; i < 4; ++i) shared.run([] {});
        shared.stop();
    }
    FaultyLinkFixture(const FaultyLinkFixture&) = delete;
    FaultyLinkFixture& operator=(const FaultyLinkFixture&) = delete;

    ConnectionOptions options() {
        ConnectionOptions options;
        options.connect_timeout = 5s;
        options.from = {"127.0.0.1", local_az, &links, gate};
        return options;
    }
    Awaitable<void> connect_once(ConnectionOptions options) {
        auto result = co_await Connection::connect(shared.context(), broker.endpoint(), std::move(options));
        if (result)
            connection = *result;
        else
            error = result.error();
        connected = true;
    }
    void connect(ConnectionOptions connection_options) {
        shared.run([&] { spawn(connect_once(std::move(connection_options))); });
    }
    Awaitable<void> call_once(std::string name) {
        wire::MetadataRequest request;
        request.topics.emplace();
        request.topics->emplace_back().name = std::move(name);

        wire::MetadataResponse response;
        const auto target = connection;
        const std::int16_t version = 9;
        const base::Duration timeout = 10s;
        const auto called = co_await target->call(request, response, version, timeout);

        if (called)
            results.push_back(response.cluster_id.value_or(""));
        else
            results.push_back("failed");
    }
    void call(std::string name) {
        shared.run([&] { spawn(call_once(std::move(name))); });
    }
    void spawn(Awaitable<void> task) {
        boost::asio::co_spawn(loop.executor(), std::move(task), [](const std::exception_ptr& thrown) {
            if (thrown) std::rethrow_exception(thrown);
        });
    }
    template <class Read>
    auto read(Read getter) {
        decltype(getter()) value{};
        shared.run([&] { value = getter(); });
        return value;
    }
    std::vector<std::string> responses() {
        return read([this] { return results; });
    }
    bool is_connected() {
        return read([this] { return connected; });
    }
    std::string received_by_broker() {
        std::string text;
        broker.loop().run([&] { text = received; });
        return text;
    }
    /// Lets the node's event loop run for `duration`.
    void wait(base::Duration duration) {
        bool over = false;
        net::Timer timer(shared);
        shared.run([&] { timer.set_after(duration, [&] { over = true; }); });
        QTRY_VERIFY(read([&] { return over; }));
        shared.run([&] { timer.cancel(); });
    }

    /// The node is frozen before the response that has this text. Accessed only on the broker's loop.
    std::optional<std::string> freeze_on;
    std::string received; ///< Accessed only on the broker's loop.
    net::Links links;     ///< Must outlive everything that observes it.
    ScriptedBroker broker;
    net::Loop shared{"loop-node"};
    std::shared_ptr<net::Gate> gate = std::make_shared<net::Gate>(shared);
    net::Loop loop{shared, gate};
    std::shared_ptr<Connection> connection; ///< This and the members below belong to the node's loop.
    base::Error error{kafka::ErrorCode::none, ""};
    bool connected = false;
    std::vector<std::string> results;
};

using Texts = std::vector<std::string>;

} // namespace

class FaultyLinksTest : public QObject {
    Q_OBJECT
private slots:
    void bytes_are_counted_per_direction() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        rig.call("a");
        QTRY_COMPARE(rig.responses(), Texts{"a"});
        QCOMPARE_GT(rig.links.counter(local_az, peer_az), 20);
        QCOMPARE_GT(rig.links.counter(peer_az, local_az), 20);
        QCOMPARE(rig.links.counter(peer_az, local_az).load(),
                 rig.read([&] { return rig.connection->bytes_in(); }));
    }

    void a_cut_toward_the_peer_holds_requests_and_healing_delivers_them_in_order() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        rig.links.set(local_az, peer_az, broken());
        for (const char* name : {"a", "b", "c"}) rig.call(name);
        rig.wait(20ms);
        QCOMPARE(rig.received_by_broker(), std::string());
        QCOMPARE(rig.responses(), Texts{});

        rig.links.heal();
        QTRY_COMPARE(rig.responses(), (Texts{"a", "ab", "abc"}));
    }

    void a_cut_from_the_peer_delivers_requests_and_holds_responses() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        rig.links.set(peer_az, local_az, broken());
        rig.call("a");
        rig.call("b");
        QTRY_COMPARE(rig.received_by_broker(), std::string("ab"));
        rig.wait(20ms);
        QCOMPARE(rig.responses(), Texts{});

        rig.links.heal();
        QTRY_COMPARE(rig.responses(), (Texts{"a", "ab"}));
    }

    void round_trip_time_includes_the_latency_of_both_directions() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        net::LinkState slow;
        slow.latency = 30ms;
        rig.links.set_both(local_az, peer_az, slow);

        const base::Instant before = std::chrono::steady_clock::now();
        rig.call("a");
        QTRY_COMPARE(rig.responses(), Texts{"a"});
        const auto took = std::chrono::steady_clock::now() - before;
        QCOMPARE_GE(took, 60ms);
        QCOMPARE_LT(took, 10s); // Generous, for a busy machine.
    }

    void delayed_data_arrives_immediately_when_the_link_heals() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        net::LinkState slow;
        slow.latency = 1h;
        rig.links.set_both(local_az, peer_az, slow);
        rig.call("a");

        rig.links.heal();
        QTRY_COMPARE(rig.responses(), Texts{"a"});
    }

    void connecting_over_a_cut_link_times_out() {
        FaultyLinkFixture rig;
        rig.links.set(peer_az, local_az, broken());
        auto options = rig.options();
        options.connect_timeout = 50ms;

        const base::Instant before = std::chrono::steady_clock::now();
        rig.connect(options);
        QTRY_VERIFY(rig.is_connected());

        QCOMPARE_GE(std::chrono::steady_clock::now() - before, 50ms);
        QVERIFY(rig.read([&] { return rig.connection == nullptr; }));
        QCOMPARE(rig.broker.connections(), 0);
    }

    void connecting_succeeds_if_the_link_heals_in_time() {
        FaultyLinkFixture rig;
        rig.links.cut_az(peer_az, true);
        rig.connect(rig.options());
        rig.wait(20ms);
        QVERIFY(!rig.is_connected());
        rig.links.heal();
        QTRY_VERIFY(rig.is_connected());
        QVERIFY(rig.read([&] { return rig.connection != nullptr; }));
    }

    void the_peer_sees_a_close_only_after_the_link_heals() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());
        rig.call("a");
        QTRY_COMPARE(rig.responses(), Texts{"a"});

        rig.links.cut_az(local_az, true);
        rig.shared.run([&] { rig.connection->close(); });
        rig.wait(20ms);
        QCOMPARE(rig.broker.closed(), 0);

        rig.links.heal();
        QTRY_COMPARE(rig.broker.closed(), 1);
    }

    void a_close_by_the_peer_is_seen_only_after_the_link_heals() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        rig.links.set(peer_az, local_az, broken());
        rig.call("a");
        QTRY_COMPARE(rig.received_by_broker(), std::string("a"));

        rig.broker.down();
        rig.wait(20ms);
        QVERIFY(rig.read([&] { return rig.connection->open(); }));

        rig.links.heal();
        QTRY_VERIFY(!rig.read([&] { return rig.connection->open(); }));
    }

    void a_frozen_node_does_no_io_until_it_is_thawed() {
        FaultyLinkFixture rig;
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        rig.broker.loop().run([&] { rig.freeze_on = "a"; });
        rig.call("a");
        QTRY_COMPARE(rig.received_by_broker(), std::string("a"));

        rig.call("b"); // Starts when the gate opens.
        rig.wait(20ms);
        QCOMPARE(rig.received_by_broker(), std::string("a"));
        QCOMPARE(rig.responses(), Texts{});

        rig.shared.run([&] { rig.gate->open(); });
        QTRY_COMPARE(rig.responses(), (Texts{"a", "ab"}));
    }

    void killing_a_node_resets_its_connections_and_drops_its_calls() {
        FaultyLinkFixture rig;
        rig.broker.on(wire::MetadataRequest::api, [&](Call call) { rig.broker.hold(std::move(call)); });
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        rig.call("a");
        QTRY_COMPARE(rig.broker.count(wire::MetadataRequest::api), 1);

        rig.shared.run([&] { rig.gate->kill(); });
        QTRY_COMPARE(rig.broker.closed(), 1);
        QVERIFY(!rig.read([&] { return rig.connection->open(); }));
        QCOMPARE(rig.responses(), Texts{}); // Not even a failure, because the caller was killed.
    }

    void the_peer_knows_the_az_of_a_node() {
        FaultyLinkFixture rig;
        rig.broker.use(rig.links);
        rig.links.place(rig.broker.endpoint(), peer_az);
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());
        QTRY_COMPARE(rig.broker.last_az(), local_az);
    }

    void external_clients_time_out_while_an_az_is_isolated() {
        FaultyLinkFixture rig;
        rig.broker.use(rig.links);
        rig.links.place(rig.broker.endpoint(), peer_az);
        rig.connect(rig.options());
        QTRY_VERIFY(rig.is_connected());

        boost::asio::io_context context{1};
        ConnectionOptions short_timeout;
        short_timeout.connect_timeout = 2s;
        auto external =
            test_support::run(context, Connection::connect(context, rig.broker.endpoint(), short_timeout));
        QVERIFY(external);
        QTRY_COMPARE(rig.broker.connections(), 2);

        rig.links.cut_az(peer_az, true);
        rig.broker.loop().run([] {}); // Lets the broker notice the cut.
        const auto unanswered = test_support::run(context, (*external)->negotiate());
        QVERIFY(!unanswered.has_value());
        QCOMPARE(unanswered.error().code, kafka::ErrorCode::request_timed_out);
        QCOMPARE(rig.broker.closed(), 0);
        QVERIFY(rig.read([&] { return rig.connection->open(); }));

        rig.links.heal();
        rig.call("a");
        QTRY_COMPARE(rig.responses(), Texts{"a"});
    }

    void a_link_aware_client_fails_fast_on_a_cut_link() {
        FaultyLinkFixture rig;
        rig.links.place(rig.broker.endpoint(), peer_az);

        boost::asio::io_context context{1};
        ConnectionOptions options;
        options.observed_links = std::shared_ptr<net::Links>(std::shared_ptr<void>(), &rig.links);
        auto result =
            test_support::run(context, Connection::connect(context, rig.broker.endpoint(), options));
        QVERIFY(result);

        rig.links.cut_az(peer_az, true);
        context.restart();
        context.poll();
        QVERIFY(!(*result)->open());

        result = test_support::run(context, Connection::connect(context, rig.broker.endpoint(), options));
        QVERIFY(!result.has_value());
        VERIFY_ENDS_WITH(result.error().detail, "is cut off");

        rig.links.heal();
        result = test_support::run(context, Connection::connect(context, rig.broker.endpoint(), options));
        QVERIFY(result);
    }

    void a_slow_external_link_delays_both_directions() {
        FaultyLinkFixture rig;
        rig.broker.use(rig.links);
        rig.links.place(rig.broker.endpoint(), peer_az);

        boost::asio::io_context context{1};
        auto external = test_support::run(context, Connection::connect(context, rig.broker.endpoint(), {}));
        QVERIFY(external);

        net::LinkState slow;
        slow.latency = 30ms;
        rig.links.set_both(net::outside, peer_az, slow);

        const base::Instant before = std::chrono::steady_clock::now();
        QVERIFY(test_support::run(context, (*external)->negotiate()));
        const auto took = std::chrono::steady_clock::now() - before;
        QCOMPARE_GE(took, 60ms);
        QCOMPARE_LT(took, 10s); // Generous, for a busy machine.
    }
};

RIPARIUM_TEST(FaultyLinksTest)
#include "faulty_links_test.moc"
