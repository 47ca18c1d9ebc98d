#include "kafka/controller/controller.h"
#include "kafka/node/disk_pool.h"
#include "support/memory_disk.h"
#include "support/test_program.h"

#include <future>
#include <thread>

namespace {

/// An observer that records the controller's epoch.
class EpochObserver final : public node::Observer {
public:
    void broker(const node::BrokerReport&) override {}
    void controller(const node::ControllerReport& report) override { epoch = report.epoch; }
    void metadata(const node::MetadataReport&) override {}
    void event(api::EventBody) override {}
    std::int32_t epoch = -1;
};

node::Config config() {
    node::Config node;
    node.id = base::BrokerId(101);
    node.name = "controller-101";
    node.cluster_id = base::Uuid::metadata_topic();
    node.endpoint = {"127.0.0.1", 0};
    node.controllers = {{node.id, node.endpoint}};
    node.folder = "/data/controller-101";
    node.settings = {{"controller.quorum.election.timeout.ms", "20"}};

    return node;
}

/// A controller on a disk with fault injection. Operations run one at a time.
struct SingleControllerFixture {
    explicit SingleControllerFixture(test::MemoryDisk& d)
        : disk(d), controller(config(), {loop, *pool, disk, clock, observer}) {
        opened = controller.open();
        loop.start();
        if (opened) loop.run([this] { opened = controller.start(); });
        if (opened) wait_for_active();
    }
    /// Returns false if the controller failed or did not become active within a minute.
    bool wait_for_active() {
        bool active = false;
        bool failed = false;

        const auto settled = [&] {
            loop.run([&] {
                active = controller.active();
                failed = controller.failure().has_value();
            });
            return active || failed;
        };

        return QTest::qWaitFor(settled, 60'000) && active;
    }
    ~SingleControllerFixture() {
        // Shared for the reason given in set_retention().
        const auto stopped = std::make_shared<std::promise<void>>();
        loop.run([&] { controller.stop([stopped] { stopped->set_value(); }); });
        stopped->get_future().wait();
        pool.reset();
        loop.stop();
    }

    /// Sets a cluster-wide broker default and waits until it is committed or rejected.
    base::Result<> set_retention(const std::string& ms) {
        // The promise is shared because the loop may still be inside set_value() when the waiter returns.
        const auto done = std::make_shared<std::promise<base::Result<>>>();

        loop.run([&] {
            wire::IncrementalAlterConfigsRequest request;
            auto& resource = request.resources.emplace_back();
            resource.resource_type = 4;
            auto& entry = resource.configs.emplace_back();
            entry.name = "log.retention.ms";
            entry.value = ms;

            const auto decision = controller.core().incremental_alter_configs(request);
            controller.commit(decision.records,
                              [done](const base::Result<>& result) { done->set_value(result); });
        });

        return done->get_future().get();
    }
    std::string retention() {
        std::string value;
        loop.run([&] {
            const auto& image = controller.core().image();
            const auto& set = image.configs_of(metadata::ConfigResourceType::broker, "");
            const auto found = set.find("log.retention.ms");
            if (found != set.end()) value = found->second;
        });
        return value;
    }

    test::MemoryDisk& disk;
    base::SystemClock clock;
    EpochObserver observer;
    net::Loop loop{"loop-0"};
    std::unique_ptr<node::DiskPool> pool = std::make_unique<node::DiskPool>(1);
    controller::Controller controller;
    base::Result<> opened;
};

} // namespace

class ControllerTest : public QObject {
    Q_OBJECT
private slots:
    void committed_records_survive_power_loss() {
        test::MemoryDisk disk;
        std::vector<base::Byte> log;
        const std::filesystem::path file =
            "/data/controller-101/__cluster_metadata-0/00000000000000000000.log";

        {
            SingleControllerFixture rig(disk);
            QVERIFY(rig.opened);
            QVERIFY(rig.set_retention("60000"));

            // Capture what would remain of the file if the power failed now.
            disk.power_cut();
            log = disk.content(file);
        }

        disk.put(file, log);
        SingleControllerFixture rig(disk);
        QVERIFY(rig.opened);
        QCOMPARE(rig.retention(), std::string("60000"));
    }
    void every_start_begins_a_new_epoch() {
        test::MemoryDisk disk;
        std::int32_t first = 0;

        {
            SingleControllerFixture rig(disk);
            QVERIFY(rig.opened);
            first = rig.observer.epoch;
            QVERIFY(rig.set_retention("60000"));
        }

        SingleControllerFixture rig(disk);
        QVERIFY(rig.opened);
        QCOMPARE(rig.observer.epoch, first + 1);
        QCOMPARE(rig.retention(), std::string("60000"));
    }
    void a_full_disk_fails_one_write_and_the_next_one_succeeds() {
        test::MemoryDisk disk;
        {
            SingleControllerFixture rig(disk);
            QVERIFY(rig.opened);
            QVERIFY(rig.set_retention("60000"));

            disk.fail_operation(1);
            QVERIFY(!rig.set_retention("70000").has_value());

            disk.heal();
            QVERIFY(rig.wait_for_active()); // It is elected again.
            QCOMPARE(rig.retention(), std::string("60000"));

            QVERIFY(rig.set_retention("80000"));
            QCOMPARE(rig.retention(), std::string("80000"));
        }

        SingleControllerFixture restarted(disk);
        QCOMPARE(restarted.retention(), std::string("80000"));
    }
    void committed_records_survive_a_failure_of_any_disk_operation() {
        for (std::uint64_t n = 1;; ++n) {
            test::MemoryDisk disk;
            disk.fail_operation(n);

            bool committed = false;
            {
                SingleControllerFixture rig(disk);
                if (rig.opened) committed = rig.set_retention("60000").has_value();
            }

            const bool reached = disk.operations() >= n;
            disk.heal();

            SingleControllerFixture restarted(disk);
            const auto message = QByteArray::number(qulonglong(n)) + ": " +
                                 (restarted.opened ? "" : restarted.opened.error().detail.c_str());
            QVERIFY2(restarted.opened.has_value(), message.constData());
            FOR_CASE(message.constData(),
                     QCOMPARE(restarted.retention(), committed ? "60000" : restarted.retention()));
            QVERIFY2(restarted.set_retention("70000").has_value(), message.constData());

            if (!reached) break;
        }
    }
};

RIPARIUM_TEST(ControllerTest)
#include "controller_test.moc"
