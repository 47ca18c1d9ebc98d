// Kills, freezes and injects faults into a broker and a controller that use a real disk and real sockets.
#include "kafka/broker/broker.h"
#include "kafka/client/cluster_client.h"
#include "kafka/client/connection.h"
#include "kafka/controller/controller.h"
#include "kafka/node/disk_pool.h"
#include "kafka/storage/disk/fault_disk.h"
#include "kafka/wire/messages/metadata.h"
#include "platform/posix_disk.h"
#include "support/claimed_range.h"
#include "support/scripted_broker.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <atomic>
#include <future>

using namespace std::chrono_literals;

namespace {

class StateObserver final : public node::Observer {
public:
    void broker(const node::BrokerReport& report) override {
        const auto before = state.exchange(report.state);
        if (before == api::NodeState::online && report.state == api::NodeState::fenced) ++fenced;
    }
    void controller(const node::ControllerReport&) override {}
    void metadata(const node::MetadataReport&) override {}
    void event(api::EventBody) override {}
    std::atomic<api::NodeState> state{api::NodeState::offline};
    std::atomic<int> fenced{0};
};

constexpr net::Az broker_az = 1;
constexpr net::Az controller_az = 2;

/// A broker and a controller that share one event loop, as they do in production.
class NodeFaultsFixture {
public:
    explicit NodeFaultsFixture(std::string session = "600") : session_ms(std::move(session)) {
        // A private loopback range allows the standard ports while tests run in parallel.
        const std::vector<net::AddressRequest> requests{{1, 1, {9092}}, {2, 101, {9093}}};
        const auto plan = net::plan_addresses(requests, net::can_bind, range.number);
        RIPARIUM_ASSERT(plan.has_value(), "addresses are free");

        broker_config = config(1, "broker-1", plan->endpoints[0][0]);
        controller_config = config(101, "controller-101", plan->endpoints[1][0]);
        for (auto* node_config : {&broker_config, &controller_config})
            node_config->controllers = {{controller_config.id, controller_config.endpoint}};

        links.place(broker_config.endpoint, broker_az);
        links.place(controller_config.endpoint, controller_az);

        loop.start();
        start_controller();
        start_broker();

        options.bootstrap = {broker_config.endpoint};
        options.operation_timeout = 20s;
    }
    ~NodeFaultsFixture() {
        client.reset();
        context.restart();
        context.poll();
        if (broker) stop(broker);
        if (controller) stop(controller);
        pool.reset();
        loop.stop();
    }
    NodeFaultsFixture(const NodeFaultsFixture&) = delete;
    NodeFaultsFixture& operator=(const NodeFaultsFixture&) = delete;

    node::Config config(std::int32_t id, std::string name, net::Endpoint endpoint) {
        node::Config node;
        node.id = base::BrokerId(id);
        node.folder = std::filesystem::path(temporary.path().toStdString()) / name;
        node.name = std::move(name);
        node.cluster_id = base::Uuid::metadata_topic();
        node.endpoint = std::move(endpoint);
        node.settings = {{"broker.heartbeat.interval.ms", "50"}, {"broker.session.timeout.ms", session_ms}};
        return node;
    }
    node::Services services() { return {loop, *pool, disk, clock, observer, &links}; }
    template <class Node>
    base::Result<> start(std::unique_ptr<Node>& node, const node::Config& node_config) {
        node = std::make_unique<Node>(node_config, services());
        base::Result<> result = node->open();
        if (result) loop.run([&] { result = node->start(); });
        return result;
    }
    base::Result<> start_broker() { return start(broker, broker_config); }
    base::Result<> start_controller() { return start(controller, controller_config); }
    template <class Node>
    void stop(std::unique_ptr<Node>& node) {
        const auto done = std::make_shared<std::promise<void>>();
        loop.run([&] { node->stop([done] { done->set_value(); }); });
        done->get_future().wait();
        loop.run([&] { node.reset(); });
    }
    /// The node's address and folder are free when this returns.
    template <class Node>
    void kill(std::unique_ptr<Node>& node) {
        const auto done = std::make_shared<std::promise<void>>();
        loop.run([&] { node->kill([done] { done->set_value(); }); });
        done->get_future().wait();
        loop.run([&] { node.reset(); });
    }

    client::ClusterClient& fresh_client() {
        client = std::make_unique<client::ClusterClient>(context, clock, options);
        return *client;
    }
    void create_topic() {
        QTRY_COMPARE(observer.state.load(), api::NodeState::online);
        client::NewTopic topic;
        topic.name = "orders";
        topic.partitions = 1;
        topic.replication_factor = 1;
        const auto created = test_support::run(context, fresh_client().create_topic(topic));
        QVERIFY(created);
    }
    client::ProducerRecord record(std::string value) {
        client::ProducerRecord request;
        request.topic = "orders";
        request.partition = 0;
        const auto bytes = base::as_bytes(value);
        request.value.emplace(bytes.begin(), bytes.end());
        return request;
    }
    base::Result<client::Produced> produce() {
        if (!client) fresh_client();
        return test_support::run(context, client->produce_one(record("a value")));
    }
    std::int64_t end_offset() {
        const auto offsets =
            test_support::run(context, fresh_client().list_offsets("orders", {0}, client::latest));
        return offsets && offsets->size() == 1 ? (*offsets)[0].offset : -1;
    }

    test_support::ClaimedRange range;
    std::string session_ms;
    QTemporaryDir temporary;
    base::SystemClock clock;
    StateObserver observer;
    net::Links links;
    platform::PosixDisk real;
    storage::FaultDisk disk{real};
    net::Loop loop{"loop-0"};
    std::unique_ptr<node::DiskPool> pool = std::make_unique<node::DiskPool>();
    node::Config broker_config, controller_config;
    std::unique_ptr<controller::Controller> controller;
    std::unique_ptr<broker::Broker> broker;
    boost::asio::io_context context{1};
    client::ClusterOptions options;
    client::ConnectionOptions connection;
    std::unique_ptr<client::ClusterClient> client;
};

/// An in-flight produce request that the test polls.
struct Attempt {
    Attempt(NodeFaultsFixture& r, client::ProducerRecord record) : rig(r) {
        const auto done = [this](const std::exception_ptr&, base::Result<client::Produced> outcome) {
            result = std::move(outcome);
        };
        boost::asio::co_spawn(rig.context, rig.client->produce_one(std::move(record)), done);
    }
    bool ended(base::Duration within) {
        rig.context.restart();
        const auto until = std::chrono::steady_clock::now() + within;
        while (!result && std::chrono::steady_clock::now() < until) rig.context.run_one_until(until);
        return result.has_value();
    }
    NodeFaultsFixture& rig;
    std::optional<base::Result<client::Produced>> result;
};

} // namespace

class NodeFaultsTest : public QObject {
    Q_OBJECT
private slots:
    void a_killed_broker_restarts_on_its_address_with_all_acknowledged_records() {
        NodeFaultsFixture rig;
        rig.create_topic();
        for (int i = 0; i < 5; ++i) QVERIFY(rig.produce());

        for (int round = 0; round < 3; ++round) {
            rig.kill(rig.broker);
            const auto started = rig.start_broker();
            QVERIFY(started);
            QTRY_COMPARE(rig.end_offset(), std::int64_t{5 + round});
            QVERIFY(rig.produce());
        }
    }

    void a_killed_broker_leaves_no_clean_shutdown_marker_and_stops_serving() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());

        rig.kill(rig.broker);
        QVERIFY(!rig.real.exists(rig.broker_config.folder / ".kafka_cleanshutdown"));

        rig.options.operation_timeout = 50ms;
        rig.fresh_client();
        const auto produced = rig.produce();
        QVERIFY(!produced.has_value());
    }

    void acknowledged_records_survive_a_kill_during_produce() {
        NodeFaultsFixture rig;
        rig.create_topic();

        std::int64_t acknowledged = 0;
        for (int round = 0; round < 5; ++round) {
            rig.fresh_client();
            for (int i = 0; i <= round; ++i) {
                QVERIFY(rig.produce());
                ++acknowledged;
            }

            Attempt interrupted(rig, rig.record("perhaps"));
            (void)interrupted.ended(0ms);

            rig.kill(rig.broker);
            rig.client->close();
            QVERIFY(interrupted.ended(20s));
            if (*interrupted.result) ++acknowledged;

            QVERIFY(rig.start_broker());
            QTRY_COMPARE_GE(rig.end_offset(), acknowledged);
        }
    }

    void a_broker_reconnects_to_a_restarted_controller() {
        NodeFaultsFixture rig;
        rig.create_topic();

        rig.kill(rig.controller);
        QVERIFY(rig.produce());

        QVERIFY(rig.start_controller());
        client::NewTopic topic;
        topic.name = "more";
        topic.partitions = 1;
        topic.replication_factor = 1;

        const auto created = test_support::run(rig.context, rig.fresh_client().create_topic(topic));
        QVERIFY(created);
    }

    void a_frozen_broker_responds_only_after_it_is_thawed() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());

        rig.loop.run([&] { rig.broker->freeze(); });
        Attempt attempt(rig, rig.record("late"));
        QVERIFY(!attempt.ended(100ms));

        rig.loop.run([&] { rig.broker->thaw(); });
        QVERIFY(attempt.ended(20s));
        QVERIFY(*attempt.result);
        QTRY_COMPARE(rig.end_offset(), std::int64_t{2});
    }

    void a_frozen_broker_can_be_killed() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());
        rig.loop.run([&] { rig.broker->freeze(); });
        rig.kill(rig.broker);
        QVERIFY(rig.start_broker());
        QTRY_COMPARE(rig.end_offset(), std::int64_t{1});
    }

    void a_broker_can_be_killed_during_shutdown() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());

        const auto done = std::make_shared<std::promise<void>>();
        rig.loop.run([&] {
            rig.broker->stop([] {});
            rig.broker->kill([done] { done->set_value(); });
        });
        done->get_future().wait();
        rig.loop.run([&] { rig.broker.reset(); });

        QVERIFY(rig.start_broker());
        QTRY_COMPARE(rig.end_offset(), std::int64_t{1});
    }

    void an_isolated_broker_is_fenced_and_recovers_when_the_link_heals() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QTRY_COMPARE(rig.observer.state.load(), api::NodeState::online);

        rig.links.cut_az(controller_az, true);
        QTRY_COMPARE(rig.observer.state.load(), api::NodeState::fenced);

        rig.links.heal();
        QTRY_COMPARE(rig.observer.state.load(), api::NodeState::online);
        QVERIFY(rig.produce());
        QCOMPARE_GT(rig.links.counter(broker_az, controller_az), 0);
    }

    void a_full_disk_rejects_writes_until_space_is_freed() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());

        storage::DiskFault full;
        full.full = true;
        rig.disk.set(rig.broker_config.folder, full);

        rig.options.operation_timeout = 100ms;
        rig.fresh_client();
        const auto refused = rig.produce();
        QVERIFY(!refused.has_value());

        rig.options.operation_timeout = 20s;
        rig.fresh_client();
        QCOMPARE(rig.end_offset(), 1); // Reads still work.

        rig.disk.heal(rig.broker_config.folder);
        QVERIFY(rig.produce());
        QCOMPARE(rig.end_offset(), std::int64_t{2});
    }

    void a_broker_with_a_full_disk_still_applies_metadata_updates() {
        NodeFaultsFixture rig;
        rig.create_topic();

        const auto fetches = [&] {
            broker::ControllerChannel::FetchCounters now;
            rig.loop.run([&] { now = rig.broker->channel().fetches(); });
            return now;
        };
        const std::uint64_t connections = fetches().connections;

        storage::DiskFault full;
        full.full = true;
        rig.disk.set(rig.broker_config.folder, full);

        client::NewTopic later;
        later.name = "later";
        later.partitions = 1;
        later.replication_factor = 1;
        const auto created = test_support::run(rig.context, rig.fresh_client().create_topic(later));
        QVERIFY(created);

        const auto known = [&](std::string_view name) {
            bool found = false;
            rig.loop.run([&] { found = rig.broker->image().topic(name) != nullptr; });
            return found;
        };

        QTRY_VERIFY(known("later"));
        QTRY_COMPARE_GE(fetches().failed_writes, 3);
        QCOMPARE(fetches().connections, connections);

        rig.disk.heal(rig.broker_config.folder);
        const std::uint64_t refused = fetches().failed_writes;
        later.name = "last";
        QVERIFY(test_support::run(rig.context, rig.fresh_client().create_topic(later)));
        QTRY_VERIFY(known("last"));
        QCOMPARE_LE(fetches().failed_writes, refused + 1); // One write may have been in flight.
        QCOMPARE(fetches().connections, connections);

        // All metadata is on disk now, so it survives killing both nodes.
        rig.kill(rig.controller);
        rig.kill(rig.broker);
        QVERIFY(rig.start_controller());
        QVERIFY(rig.start_broker());
        QTRY_VERIFY(known("later") && known("last"));
    }

    void a_broker_snapshots_its_metadata_log_and_restarts_from_the_snapshot() {
        NodeFaultsFixture rig;
        rig.create_topic();

        rig.kill(rig.broker);
        rig.broker_config.settings["metadata.log.max.record.bytes.between.snapshots"] = "2000";
        QVERIFY(rig.start_broker());

        const auto folder = rig.broker_config.folder / "__cluster_metadata-0";
        const auto snapshots = [&] {
            std::vector<std::string> names;
            for (const auto& entry : std::filesystem::directory_iterator(folder))
                if (entry.path().extension() == ".checkpoint") names.push_back(entry.path().filename());
            return names;
        };

        const auto topics = [&] {
            std::size_t count = 0;
            rig.loop.run([&] { count = rig.broker->image().topics().size(); });
            return count;
        };

        client::NewTopic topic;
        topic.partitions = 10;
        topic.replication_factor = 1;
        rig.fresh_client();
        for (int i = 0; i < 20; ++i) {
            topic.name = "topic-" + std::to_string(i);
            const auto created = test_support::run(rig.context, rig.client->create_topic(topic));
            QVERIFY(created);
        }
        QTRY_COMPARE(topics(), std::size_t{21});

        // Older snapshots are deleted.
        QVERIFY(QTest::qWaitFor([&] {
            const auto names = snapshots();
            return names.size() == 1 && names[0] > "00000000000000000050-";
        }));

        rig.kill(rig.controller); // The broker must load the metadata from its own disk.
        rig.kill(rig.broker);
        QVERIFY(rig.start_controller());
        QVERIFY(rig.start_broker());

        QTRY_COMPARE(topics(), std::size_t{21});
        QTRY_COMPARE(rig.observer.state.load(), api::NodeState::online);
        QVERIFY(rig.produce());
    }

    void a_starting_broker_queues_requests_until_it_has_metadata() {
        NodeFaultsFixture rig;
        rig.create_topic();

        rig.kill(rig.broker);
        rig.kill(rig.controller);
        QVERIFY(rig.start_broker());

        auto connected = test_support::run(
            rig.context,
            client::Connection::connect(rig.context, rig.broker_config.endpoint, rig.connection));
        QVERIFY(connected);

        wire::MetadataRequest request;
        request.topics.emplace().emplace_back().name = "orders";
        wire::MetadataResponse response;
        std::optional<base::Result<>> result;
        boost::asio::co_spawn(rig.context, (*connected)->call(request, response, 12, 20s),
                              [&](const std::exception_ptr&, base::Result<> done) { result = done; });
        rig.context.restart();

        const auto arrived = [&] {
            rig.context.poll();
            std::size_t waiting = 0;
            rig.loop.run([&] { waiting = rig.broker->early_requests(); });
            return waiting;
        };
        QTRY_COMPARE(arrived(), std::size_t{1});
        QVERIFY(!result);

        QVERIFY(rig.start_controller());
        while (!result && rig.context.run_one() > 0) {
        }
        QVERIFY(result);
        QVERIFY(*result);

        QCOMPARE(response.topics.size(), std::size_t{1});
        QCOMPARE(response.topics[0].error_code, std::int16_t{0});
        QCOMPARE(response.topics[0].partitions.size(), std::size_t{1});
    }

    void a_controller_with_a_slow_disk_still_processes_heartbeats() {
        NodeFaultsFixture rig("2000"); // The session timeout must outlast a pause on a busy machine.
        rig.create_topic();
        const int fenced = rig.observer.fenced;

        storage::DiskFault slow;
        slow.latency = 2500ms; // Longer than the session timeout.
        rig.disk.set(rig.controller_config.folder, slow);

        client::NewTopic later;
        later.name = "later";
        later.partitions = 1;
        later.replication_factor = 1;

        const auto created = test_support::run(rig.context, rig.fresh_client().create_topic(later));
        QVERIFY(created);
        QCOMPARE(rig.observer.fenced.load(), fenced);
        QCOMPARE(rig.observer.state.load(), api::NodeState::online);
    }

    void a_slow_disk_delays_its_node_but_not_the_event_loop() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());

        storage::DiskFault slow;
        slow.latency = 2s;
        rig.disk.set(rig.broker_config.folder, slow);

        const auto before = std::chrono::steady_clock::now();
        Attempt attempt(rig, rig.record("slow"));
        QVERIFY(!attempt.ended(50ms));
        for (int turns = 0; turns < 100; ++turns) rig.loop.run([] {});
        QVERIFY(!attempt.ended(10ms)); // A hundred loop iterations took less time than one write.

        QVERIFY(attempt.ended(20s));
        QVERIFY(*attempt.result);
        QCOMPARE_GE(std::chrono::steady_clock::now() - before, 2s);

        rig.disk.heal(rig.broker_config.folder);
    }

    void power_loss_drops_the_unsynced_tail_and_keeps_the_rest() {
        NodeFaultsFixture rig;
        rig.create_topic();
        QVERIFY(rig.produce());

        const auto log = rig.broker_config.folder / "orders-0" / "00000000000000000000.log";
        // The records may still be unsynced when the power fails.
        QVERIFY(rig.real.exists(log));
        for (int i = 0; i < 20; ++i) QVERIFY(rig.produce());

        rig.kill(rig.broker);
        const auto lost = rig.disk.power_loss(rig.broker_config.folder);
        QVERIFY(lost);

        const auto started = rig.start_broker();
        QVERIFY(started);
        QTRY_COMPARE_GE(rig.end_offset(), 0);
        const std::int64_t left = rig.end_offset();
        QCOMPARE_LE(left, 21);

        const auto produced = rig.produce();
        QVERIFY(produced);
        QCOMPARE(produced->offset, left);
    }
};

RIPARIUM_TEST(NodeFaultsTest)
#include "node_faults_test.moc"
