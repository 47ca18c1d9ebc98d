#include "base/log.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/controller/controller.h"
#include "kafka/controller/quorum_state.h"
#include "kafka/node/disk_pool.h"
#include "support/memory_disk.h"
#include "support/test_program.h"

#include <fmt/format.h>
#include <future>
#include <thread>
#include <unistd.h>

namespace {

constexpr int wait_timeout_ms = 30'000;
constexpr const char* log_folder = "/data/__cluster_metadata-0";

/// An observer that ignores all reports.
class NullObserver final : public node::Observer {
public:
    void broker(const node::BrokerReport&) override {}
    void controller(const node::ControllerReport&) override {}
    void metadata(const node::MetadataReport&) override {}
    void event(api::EventBody) override {}
};

/// An address that no other test process uses. All of 127.0.0.0/8 is loopback.
net::Endpoint address_of(int index) {
    const auto process = static_cast<unsigned>(getpid());
    return {fmt::format("127.{}.{}.{}", 64 + process % 128, process / 128 % 250, 10 + index), 9093};
}

/// One controller with its event loop and disk. The disk survives when the controller is killed.
struct ControllerTestNode {
    explicit ControllerTestNode(node::Config c) : config(std::move(c)) {}

    base::Result<> start() {
        loop = std::make_unique<net::Loop>("loop-0");
        pool = std::make_unique<node::DiskPool>(1);
        controller = std::make_unique<controller::Controller>(
            config, node::Services{*loop, *pool, disk, clock, observer});
        auto opened = controller->open();
        loop->start();
        if (opened) loop->run([&] { opened = controller->start(); });
        return opened;
    }
    void stop() {
        if (!controller) return;
        const auto stopped = std::make_shared<std::promise<void>>();
        loop->run([&] { controller->stop([stopped] { stopped->set_value(); }); });
        stopped->get_future().wait();
        end();
    }
    void kill() {
        const auto killed = std::make_shared<std::promise<void>>();
        loop->run([&] { controller->kill([killed] { killed->set_value(); }); });
        killed->get_future().wait();
        end();
    }
    void end() {
        pool.reset();
        loop->run([&] { controller.reset(); });
        loop->stop();
        loop.reset();
    }
    template <class Fn>
    auto on_loop(Fn fn) {
        std::optional<decltype(fn(*controller))> result;
        loop->run([&] { result = fn(*controller); });
        return *result;
    }
    bool active() {
        return controller && on_loop([](controller::Controller& target) { return target.active(); });
    }
    std::string retention() {
        return on_loop([](controller::Controller& target) {
            const auto& set = target.core().image().configs_of(metadata::ConfigResourceType::broker, "");
            const auto found = set.find("log.retention.ms");
            return found == set.end() ? std::string() : found->second;
        });
    }
    /// Sets a cluster-wide broker default and waits until it is committed or rejected.
    base::Result<> set_retention(const std::string& ms) {
        const auto done = std::make_shared<std::promise<base::Result<>>>();

        loop->run([&] {
            wire::IncrementalAlterConfigsRequest request;
            auto& resource = request.resources.emplace_back();
            resource.resource_type = 4;
            auto& entry = resource.configs.emplace_back();
            entry.name = "log.retention.ms";
            entry.value = ms;

            const auto decision = controller->core().incremental_alter_configs(request);
            controller->commit(decision.records,
                               [done](const base::Result<>& result) { done->set_value(result); });
        });

        return done->get_future().get();
    }
    std::size_t snapshots() const {
        std::size_t count = 0;
        for (const auto& file : disk.files()) count += file.extension() == ".checkpoint" ? 1 : 0;
        return count;
    }

    node::Config config;
    test::MemoryDisk disk;
    base::SystemClock clock;
    NullObserver observer;
    std::unique_ptr<net::Loop> loop;
    std::unique_ptr<node::DiskPool> pool;
    std::unique_ptr<controller::Controller> controller;
};

struct Cluster {
    explicit Cluster(int voters, std::map<std::string, std::string, std::less<>> settings = {}) {
        settings.emplace("controller.quorum.election.timeout.ms", "200");
        settings.emplace("controller.quorum.fetch.timeout.ms", "600");

        std::vector<node::ControllerEndpoint> all;
        for (int i = 0; i < voters; ++i) all.push_back({base::BrokerId(101 + i), address_of(i)});

        for (const auto& voter : all) {
            node::Config node;
            node.id = voter.id;
            node.name = fmt::format("controller-{}", voter.id.value);
            node.cluster_id = base::Uuid::metadata_topic();
            node.endpoint = voter.endpoint;
            node.controllers = all;
            node.folder = "/data";
            node.settings = settings;

            machines.push_back(std::make_unique<ControllerTestNode>(std::move(node)));
        }
    }
    ~Cluster() {
        for (auto& machine : machines) machine->stop();
    }
    bool start() {
        return std::ranges::all_of(machines, [](auto& machine) { return machine->start().has_value(); });
    }
    ControllerTestNode* active() {
        for (auto& machine : machines)
            if (machine->active()) return machine.get();
        return nullptr;
    }
    ControllerTestNode& other_than(const ControllerTestNode& target) {
        return machines[0].get() == &target ? *machines[1] : *machines[0];
    }
    /// Writes through the active controller. Returns whether the change was committed.
    bool set_retention(const std::string& ms) {
        ControllerTestNode* target = active();
        return target && target->set_retention(ms).has_value();
    }
    bool all_have(const std::string& ms) {
        return std::ranges::all_of(
            machines, [&](auto& machine) { return !machine->controller || machine->retention() == ms; });
    }
    std::vector<std::unique_ptr<ControllerTestNode>> machines;
};

/// A broker's ControllerChannel without the rest of the broker.
struct Observer final : broker::MetadataListener {
    explicit Observer(const Cluster& cluster) {
        config.id = base::BrokerId(1);
        config.name = "broker-1";
        config.cluster_id = base::Uuid::metadata_topic();
        config.endpoint = {"127.0.0.1", 9092};
        config.controllers = cluster.machines[0]->config.controllers;
        config.folder = "/data";
        config.settings = {{"broker.heartbeat.interval.ms", "150"}, {"broker.session.timeout.ms", "600"}};

        dir = std::move(
            *storage::LogDir::open(disk, clock, rng, "/data", {config.cluster_id.text(), config.id}));
        channel = std::make_shared<broker::ControllerChannel>(config, services, *dir, *this);
        opened = channel->open();

        loop.start();
        loop.run([&] { channel->start(); });
    }
    ~Observer() {
        loop.run([&] { channel->stop(); });

        const auto ended = [&] {
            bool alone = false;
            loop.run([&] { alone = channel.use_count() == 1; });
            return alone;
        };
        if (!QTest::qWaitFor(ended, 60'000)) qFatal("the channel is still in use");

        pool.reset();
        loop.run([&] { channel.reset(); });
        loop.stop();
    }
    void metadata_changed(const metadata::ImageDelta&) override {}
    void state_changed(api::NodeState now) override { state = now; }

    template <class Fn>
    auto on_loop(Fn fn) {
        std::optional<decltype(fn(*channel))> result;
        loop.run([&] { result = fn(*channel); });
        return *result;
    }
    std::string retention() {
        return on_loop([](broker::ControllerChannel& link) {
            const auto& set = link.image().configs_of(metadata::ConfigResourceType::broker, "");
            const auto found = set.find("log.retention.ms");
            return found == set.end() ? std::string() : found->second;
        });
    }
    bool online() {
        return on_loop([this](broker::ControllerChannel&) { return state == api::NodeState::online; });
    }
    std::int64_t epoch() {
        return on_loop([](broker::ControllerChannel& link) { return link.broker_epoch(); });
    }

    node::Config config;
    test::MemoryDisk disk;
    base::SystemClock clock;
    base::Rng rng{1};
    NullObserver null_observer;
    net::Loop loop{"loop-1"};
    std::unique_ptr<node::DiskPool> pool = std::make_unique<node::DiskPool>(1);
    node::Services services{loop, *pool, disk, clock, null_observer};
    std::unique_ptr<storage::LogDir> dir;
    std::shared_ptr<broker::ControllerChannel> channel;
    base::Result<> opened;
    api::NodeState state = api::NodeState::starting;
};

const std::map<std::string, std::string, std::less<>> frequent_snapshots{
    {"metadata.log.max.record.bytes.between.snapshots", "2000"}, {"metadata.log.segment.bytes", "1500"}};

/// Writes enough records for several snapshots. The final retention is 100199.
void write_many_records(Cluster& cluster) {
    for (int i = 0; i < 200; ++i)
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention(std::to_string(100'000 + i)), wait_timeout_ms);
}

} // namespace

class ControllerQuorumTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        if (qEnvironmentVariableIsSet("RIPARIUM_LOG")) base::log::start(base::log::Level::debug);
    }
    void three_controllers_elect_a_leader_and_replicate_its_records() {
        Cluster cluster(3);
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.active(), wait_timeout_ms);

        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.all_have("60000"), wait_timeout_ms);

        const auto registered = [&](ControllerTestNode& machine) {
            return machine.on_loop(
                [](controller::Controller& c) { return c.core().image().controllers().size(); });
        };
        for (auto& machine : cluster.machines)
            QTRY_COMPARE_WITH_TIMEOUT(registered(*machine), 3U, wait_timeout_ms);
    }

    void a_new_leader_keeps_the_committed_records_of_a_killed_one() {
        Cluster cluster(3);
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);

        ControllerTestNode* first = cluster.active();
        QVERIFY(first);
        first->kill();
        QTRY_VERIFY_WITH_TIMEOUT(cluster.active(), wait_timeout_ms);
        QCOMPARE_NE(cluster.active(), first);
        QCOMPARE(cluster.active()->retention(), std::string("60000"));

        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("70000"), wait_timeout_ms);
        QVERIFY(first->start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.all_have("70000"), wait_timeout_ms);
    }

    void nothing_is_committed_without_a_majority() {
        Cluster cluster(3);
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);

        ControllerTestNode* leader = cluster.active();
        QVERIFY(leader);
        for (auto& machine : cluster.machines)
            if (machine.get() != leader) machine->kill();
        QVERIFY(!leader->set_retention("70000").has_value()); // Fails when the leader loses its quorum.
        QCOMPARE(leader->retention(), std::string("60000"));
        QVERIFY(!leader->active());

        for (auto& machine : cluster.machines)
            if (machine.get() != leader) QVERIFY(machine->start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.active(), wait_timeout_ms);
    }

    void a_full_restart_keeps_votes_and_log() {
        Cluster cluster(3);
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);

        ControllerTestNode* leader = cluster.active();
        QVERIFY(leader);
        const auto epoch = leader->on_loop([](controller::Controller& c) { return c.epoch().value; });

        for (auto& machine : cluster.machines) machine->kill();
        const auto state = *controller::read_quorum_state(leader->disk, log_folder);
        QVERIFY(state);
        QCOMPARE(state->epoch.value, epoch);
        QCOMPARE(state->voted, leader->config.id);

        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.active(), wait_timeout_ms);
        QCOMPARE(cluster.active()->retention(), std::string("60000"));
        QCOMPARE_GT(cluster.active()->on_loop([](controller::Controller& c) { return c.epoch().value; }),
                    epoch);
    }

    void a_lagging_controller_catches_up_from_a_snapshot() {
        Cluster cluster(3, {{"metadata.log.max.record.bytes.between.snapshots", "2000"},
                            {"metadata.log.segment.bytes", "1500"}});
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);

        ControllerTestNode& lagging = cluster.other_than(*cluster.active());
        lagging.kill();

        const auto log_start = [](ControllerTestNode& machine) {
            return machine.on_loop(
                [](controller::Controller& c) { return c.quorum().core().log().start().value; });
        };
        const auto log_start_advanced = [&] {
            ControllerTestNode* leader = cluster.active();
            return leader && log_start(*leader) > 100;
        };

        for (int i = 0; i < 2000 && !log_start_advanced(); ++i)
            QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention(std::to_string(100'000 + i)), wait_timeout_ms);
        QVERIFY(log_start_advanced());
        QCOMPARE_GE(cluster.active()->snapshots(), 1);

        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("70000"), wait_timeout_ms);
        QVERIFY(lagging.start());
        QTRY_COMPARE_WITH_TIMEOUT(lagging.retention(), std::string("70000"), wait_timeout_ms);
        QCOMPARE_GE(lagging.snapshots(), 1);

        // The state is restored from the snapshot on disk.
        lagging.kill();
        QVERIFY(lagging.start());
        QTRY_COMPARE_WITH_TIMEOUT(lagging.retention(), std::string("70000"), wait_timeout_ms);

        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("80000"), wait_timeout_ms);
        QTRY_VERIFY_WITH_TIMEOUT(cluster.all_have("80000"), wait_timeout_ms);
    }

    void a_leader_whose_disk_is_full_hands_leadership_over() {
        Cluster cluster(3);
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);

        ControllerTestNode* full = cluster.active();
        QVERIFY(full);
        full->disk.fail_operation(1, "no space left on device", true);
        QVERIFY(!full->set_retention("70000").has_value());

        const auto another = [&] {
            ControllerTestNode* leader = cluster.active();
            return leader && leader != full;
        };
        QTRY_VERIFY_WITH_TIMEOUT(another(), wait_timeout_ms);
        QCOMPARE(cluster.active()->retention(), std::string("60000"));
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("80000"), wait_timeout_ms);

        // Its sync failed too, so it rejoins the quorum only after a restart.
        full->kill();
        full->disk.heal();
        QVERIFY(full->start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.all_have("80000"), wait_timeout_ms);
    }

    void a_single_controller_snapshots_its_log_and_starts_from_it() {
        Cluster cluster(1, frequent_snapshots);
        QVERIFY(cluster.start());
        ControllerTestNode& machine = *cluster.machines[0];

        write_many_records(cluster);
        QTRY_COMPARE_GE_WITH_TIMEOUT(machine.snapshots(), 1, wait_timeout_ms);

        machine.stop();
        VERIFY_EMPTY(machine.disk.content(std::string(log_folder) + "/00000000000000000000.log"));

        QVERIFY(machine.start());
        QTRY_VERIFY_WITH_TIMEOUT(machine.active(), wait_timeout_ms);
        QCOMPARE(machine.retention(), std::string("100199"));
    }
    void a_broker_keeps_its_epoch_when_another_controller_becomes_active() {
        Cluster cluster(3);
        QVERIFY(cluster.start());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("60000"), wait_timeout_ms);

        Observer observer(cluster);
        QVERIFY(observer.opened);
        QTRY_VERIFY_WITH_TIMEOUT(observer.online(), wait_timeout_ms);
        QCOMPARE(observer.retention(), std::string("60000"));

        const std::int64_t epoch = observer.epoch();
        cluster.active()->kill();
        QTRY_VERIFY_WITH_TIMEOUT(cluster.set_retention("70000"), wait_timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(observer.retention(), std::string("70000"), wait_timeout_ms);
        QTRY_VERIFY_WITH_TIMEOUT(observer.online(), wait_timeout_ms);
        QCOMPARE(observer.epoch(), epoch);
    }
    void a_lagging_broker_catches_up_from_a_snapshot() {
        Cluster cluster(1, frequent_snapshots);
        QVERIFY(cluster.start());
        ControllerTestNode& machine = *cluster.machines[0];
        write_many_records(cluster);

        const auto log_start = [](controller::Controller& c) {
            return c.quorum().core().log().start().value;
        };
        QTRY_COMPARE_GT_WITH_TIMEOUT(machine.on_loop(log_start), 0, wait_timeout_ms);

        Observer observer(cluster);
        QTRY_COMPARE_WITH_TIMEOUT(observer.retention(), std::string("100199"), wait_timeout_ms);
        const auto files = observer.disk.files();
        QVERIFY(std::ranges::any_of(files, [](const auto& f) { return f.extension() == ".checkpoint"; }));
        QTRY_VERIFY_WITH_TIMEOUT(observer.online(), wait_timeout_ms);
    }
};

RIPARIUM_TEST(ControllerQuorumTest)
#include "controller_quorum_test.moc"
