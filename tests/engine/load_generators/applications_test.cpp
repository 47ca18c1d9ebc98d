// Load generators with real clients against a real cluster, with and without faults.

#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <algorithm>
#include <librdkafka/rdkafka.h>

using namespace cluster_test;
using api::LoadGeneratorAction;
using api::LoadGeneratorState;

class ApplicationsTest : public QObject {
    Q_OBJECT

    /// A running cluster with the topic "orders", and access to its load generators by name.
    struct Shop {
        explicit Shop(const char* preset = "ha") : session(*api::preset(preset), {}) {
            ok(api::StartCluster{});
            ok(create(topic("orders", 6)));
        }
        void ok(api::Command command) { VERIFY_HOLDS(watch.ask(std::move(command)), api::Done); }
        std::string refused(api::Command command) {
            const auto response = watch.ask(std::move(command));
            return is<api::Failed>(response) ? response.get<api::Failed>().detail : "";
        }
        void produce(const char* name, std::int64_t rate, api::Delivery delivery = api::Delivery::idempotent,
                     std::int32_t timeout_ms = 120'000) {
            api::ProducerPlan plan;
            plan.topic = "orders";
            plan.rate = rate;
            plan.delivery = delivery;
            plan.timeout_ms = timeout_ms;
            ok(api::StartLoadGenerators{name, plan});
        }
        void consume(const char* name, std::int32_t count = 1, const char* assignor = "range",
                     std::int32_t session_ms = 6'000) {
            api::ConsumerPlan plan;
            plan.group = "billing";
            plan.topics = {"orders"};
            plan.assignor = assignor;
            plan.session_ms = session_ms;
            ok(api::StartLoadGenerators{name, plan, count});
        }
        const api::LoadGeneratorRow& at(const std::string& name) const {
            static const api::LoadGeneratorRow none;
            for (const auto& [id, row] : watch.applications)
                if (row.name == name) return row;
            return none;
        }
        void control(const std::string& name, LoadGeneratorAction action) {
            ok(api::ControlLoadGenerator{at(name).id, action});
        }
        /// Waits up to 30 s for the named load generator to meet the condition.
        template <class Condition>
        bool wait_until(const std::string& name, Condition condition) {
            return watch.wait_for([&] { return condition(at(name)); });
        }
        bool wait_for_state(const std::string& name, LoadGeneratorState state) {
            return wait_until(name, [state](const auto& row) { return row.state == state; });
        }
        /// Waits up to 30 s for the coordinator to report this many group members.
        bool wait_for_members(std::size_t wanted) {
            return QTest::qWaitFor([&] { return members() == wanted; }, 30'000);
        }
        std::size_t members() {
            const auto response = watch.ask(api::DescribeGroups{"billing"});
            const auto* groups = response.get_if<api::GroupsResponse>();
            return groups && !groups->groups.empty() ? groups->groups[0].members.size() : 0;
        }

        local::EmbeddedCluster session;
        Watcher watch{session};
    };

private slots:
    void a_consumer_whose_topic_has_disappeared_leaves_no_threads_behind() {
        Shop shop("single");
        shop.consume("billing");
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return !row.partitions.empty(); }));
        shop.ok(api::DeleteTopics{{"orders"}});
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return row.partitions.empty(); }));
        shop.control("billing", LoadGeneratorAction::kill);
        QVERIFY(shop.wait_for_state("billing", LoadGeneratorState::killed));
        QTRY_COMPARE_WITH_TIMEOUT(rd_kafka_thread_cnt(), 0, 30'000);
    }
    void a_group_consumes_every_produced_record_once() {
        Shop shop;
        shop.produce("shop", 500);
        shop.consume("billing", 2);

        const auto reads = [](const api::LoadGeneratorRow& row) {
            return row.read >= 300 && row.partitions.size() == 3 && row.p99_us;
        };
        QVERIFY(shop.wait_until("billing-1", reads));
        QVERIFY(shop.wait_until("billing-2", reads));
        QVERIFY(shop.wait_until(
            "shop", [](const auto& row) { return row.acknowledged > 600 && row.p50_us && row.rate > 0; }));

        shop.control("shop", LoadGeneratorAction::stop);
        QVERIFY(shop.wait_for_state("shop", LoadGeneratorState::stopped));
        const api::LoadGeneratorRow producer = shop.at("shop");
        QCOMPARE(producer.failed, 0);
        QCOMPARE(producer.sent, producer.acknowledged);

        const auto sum = [&](std::int64_t api::LoadGeneratorRow::* count) {
            return shop.at("billing-1").*count + shop.at("billing-2").*count;
        };
        const auto distinct = [&] {
            return sum(&api::LoadGeneratorRow::read) - sum(&api::LoadGeneratorRow::read_again);
        };

        QVERIFY(shop.watch.wait_for([&] { return distinct() >= producer.sent; }));
        QCOMPARE(distinct(), producer.sent);
        QCOMPARE(sum(&api::LoadGeneratorRow::written_twice), 0);
        QCOMPARE(sum(&api::LoadGeneratorRow::missing), 0);
    }
    void a_stopped_consumer_leaves_its_group_and_a_killed_one_stays_until_its_session_expires() {
        Shop shop;
        constexpr std::int32_t long_session_timeout_ms = 300'000;
        shop.consume("billing", 2, "cooperative-sticky", long_session_timeout_ms);
        QVERIFY(shop.wait_for_state("billing-1", LoadGeneratorState::running));
        QVERIFY(shop.wait_for_state("billing-2", LoadGeneratorState::running));
        QVERIFY(shop.wait_for_members(2));

        // Wait for a stable group: a client that is closed during a rebalance may not send LeaveGroup.
        for (const char* name : {"billing-1", "billing-2"})
            QVERIFY(shop.wait_until(name, [](const auto& row) { return row.partitions.size() == 3; }));

        shop.control("billing-1", LoadGeneratorAction::stop);
        QVERIFY(shop.wait_for_state("billing-1", LoadGeneratorState::stopped));
        QVERIFY(shop.wait_for_members(1));

        shop.control("billing-2", LoadGeneratorAction::kill);
        QVERIFY(shop.wait_for_state("billing-2", LoadGeneratorState::killed));
        QCOMPARE(shop.members(), std::size_t{1});
    }
    void a_restarted_consumer_rereads_uncommitted_records() {
        Shop shop;
        shop.produce("shop", 200);
        shop.consume("billing");
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return row.read > 50; }));

        shop.control("billing", LoadGeneratorAction::kill); // It commits every five seconds.
        QVERIFY(shop.wait_for_state("billing", LoadGeneratorState::killed));

        shop.control("billing", LoadGeneratorAction::start);
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return row.read_again > 0; }));
        QCOMPARE(shop.at("billing").written_twice, 0);
    }
    void paused_generators_are_idle_and_resume_where_they_stopped() {
        Shop shop;
        shop.produce("shop", 500);
        shop.consume("billing");
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return row.read > 0; }));

        shop.control("billing", LoadGeneratorAction::pause);
        QVERIFY(shop.wait_for_state("billing", LoadGeneratorState::paused));

        const std::int64_t read = shop.at("billing").read;
        const std::int64_t written = shop.at("shop").acknowledged;
        QVERIFY(shop.wait_until("shop", [&](const auto& row) { return row.acknowledged > written + 1000; }));
        QCOMPARE_LT(shop.at("billing").read, read + 500); // Allow for records already in flight.

        shop.control("shop", LoadGeneratorAction::pause);
        QVERIFY(shop.wait_for_state("shop", LoadGeneratorState::paused));
        QVERIFY(shop.wait_until("shop", [&](const auto& row) { return row.rate == 0; }));

        shop.control("billing", LoadGeneratorAction::resume);
        const std::int64_t all = shop.at("shop").acknowledged;
        QVERIFY(shop.wait_until("billing", [&](const auto& row) { return row.read >= all; }));
        QCOMPARE(shop.at("billing").read_again, 0);
    }
    void a_consumer_that_is_resumed_during_a_rebalance_reads_again() {
        Shop shop("single");
        shop.consume("billing", 2);
        QVERIFY(shop.wait_until("billing-1", [](const auto& row) { return row.partitions.size() == 3; }));

        shop.control("billing-1", LoadGeneratorAction::pause);
        QVERIFY(shop.wait_for_state("billing-1", LoadGeneratorState::paused));

        // The next rebalance lasts until the killed member's session expires.
        shop.consume("slow", 1, "range", 12'000);
        QVERIFY(shop.wait_until("slow", [](const auto& row) { return row.partitions.size() == 2; }));
        QVERIFY(shop.wait_until("billing-1", [](const auto& row) { return row.partitions.size() == 2; }));

        shop.control("slow", LoadGeneratorAction::kill);
        QVERIFY(shop.wait_for_state("slow", LoadGeneratorState::killed));
        shop.control("billing-2", LoadGeneratorAction::stop);
        QVERIFY(shop.wait_until("billing-1", [](const auto& row) { return row.partitions.size() != 2; }));

        shop.control("billing-1", LoadGeneratorAction::resume);
        shop.produce("shop", 200);
        QVERIFY(shop.wait_until("billing-1", [](const auto& row) {
            return std::ranges::count_if(row.partitions, [](const auto& it) { return it.position > 0; }) == 6;
        }));
    }
    void a_producer_reports_failed_records_and_their_error_during_an_az_cut() {
        Shop shop("dev");
        shop.produce("shop", 100, api::Delivery::plain, 1'000);
        QVERIFY(shop.wait_until("shop", [](const auto& row) { return row.acknowledged > 0; }));

        shop.ok(api::CutAz{"a"});
        QVERIFY(shop.wait_until("shop", [](const auto& row) { return row.failed > 0; }));
        const auto& errors = shop.at("shop").errors;
        QVERIFY(std::ranges::any_of(
            errors, [](const auto& error) { return error.what == "Local: Message timed out"; }));

        shop.ok(api::HealAz{"a"});
        const std::int64_t before = shop.at("shop").acknowledged;
        QVERIFY(shop.wait_until("shop", [&](const auto& row) { return row.acknowledged > before + 100; }));
    }
    void acknowledged_records_lost_in_a_power_loss_are_reported_as_missing() {
        // With replicas, a slow machine syncs every record before it is acknowledged.
        Shop shop("single");
        shop.produce("shop", 2'000, api::Delivery::plain);
        shop.consume("billing");
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return row.read > 1'000; }));

        // A power loss right after a sync loses nothing, so repeat it.
        for (int cuts = 0; cuts < 5 && shop.at("billing").missing == 0; ++cuts) {
            shop.control("billing", LoadGeneratorAction::pause);
            QVERIFY(shop.wait_for_state("billing", LoadGeneratorState::paused));
            const std::int64_t before = shop.at("shop").acknowledged;
            QVERIFY(
                shop.wait_until("shop", [&](const auto& row) { return row.acknowledged > before + 3'000; }));

            shop.ok(api::LosePower{});
            shop.ok(api::LiftAllFaults{});
            const std::int64_t after = shop.at("shop").acknowledged;
            QVERIFY(
                shop.wait_until("shop", [&](const auto& row) { return row.acknowledged > after + 3'000; }));

            const std::int64_t read = shop.at("billing").read;
            shop.control("billing", LoadGeneratorAction::resume);
            QVERIFY(shop.wait_until("billing", [&](const auto& row) { return row.read > read + 5'000; }));
        }

        QCOMPARE_GT(shop.at("billing").missing, 0);
    }
    void transactions_survive_a_broker_failure_and_only_committed_records_are_read() {
        Shop shop;
        shop.produce("shop", 300, api::Delivery::transactional);
        shop.consume("billing");
        QVERIFY(shop.wait_until("shop", [](const auto& row) { return row.acknowledged > 100; }));

        shop.ok(api::KillNode{{api::NodeKind::broker, 2}});
        const std::int64_t before = shop.at("shop").acknowledged;
        QVERIFY(shop.wait_until("shop", [&](const auto& row) { return row.acknowledged > before + 500; }));

        shop.control("shop", LoadGeneratorAction::stop);
        QVERIFY(shop.wait_for_state("shop", LoadGeneratorState::stopped));

        const std::int64_t committed = shop.at("shop").acknowledged;
        const auto once = [](const api::LoadGeneratorRow& row) { return row.read - row.read_again; };
        QVERIFY(shop.wait_until("billing", [&](const auto& row) { return once(row) >= committed; }));
        QCOMPARE(once(shop.at("billing")), committed);
        QCOMPARE(shop.at("billing").missing, 0);
        QCOMPARE(shop.at("billing").written_twice, 0);
    }
    void generators_survive_a_cluster_stop() {
        Shop shop("dev");
        shop.produce("shop", 100);
        QVERIFY(shop.wait_until("shop", [](const auto& row) { return row.acknowledged > 0; }));

        shop.ok(api::StopCluster{});
        QVERIFY(shop.wait_until("shop", [](const auto& row) { return !row.errors.empty(); }));
        QCOMPARE(shop.at("shop").state, LoadGeneratorState::running);
        QVERIFY(!shop.refused(api::StartLoadGenerators{"late", api::ProducerPlan{"orders"}}).empty());

        shop.control("shop", LoadGeneratorAction::kill);
        QVERIFY(shop.wait_for_state("shop", LoadGeneratorState::killed));
        QVERIFY(
            !shop.refused(api::ControlLoadGenerator{shop.at("shop").id, LoadGeneratorAction::start}).empty());

        shop.control("shop", LoadGeneratorAction::forget);
        QVERIFY(shop.watch.wait_for([&] { return shop.watch.applications.empty(); }));
    }
    void an_invalid_plan_is_rejected_with_a_message() {
        Shop shop("single");

        const auto refused = [&](api::LoadGeneratorPlan plan, std::int32_t count = 1) {
            return !shop.refused(api::StartLoadGenerators{"shop", std::move(plan), count}).empty();
        };

        QVERIFY(refused(api::ProducerPlan{}));
        QVERIFY(refused(api::ProducerPlan{"orders", -1}));
        QVERIFY(refused(api::ProducerPlan{"orders", 1, 31}));
        QVERIFY(refused(api::ProducerPlan{"orders"}, 21));
        QVERIFY(refused(api::ConsumerPlan{"", {"orders"}}));
        QVERIFY(refused(api::ConsumerPlan{"billing", {}}));

        // An error that only the client library detects appears on the load generator's row.
        shop.ok(api::StartLoadGenerators{"odd", api::ConsumerPlan{"billing", {"orders"}, "by-colour"}});
        QVERIFY(shop.wait_for_state("odd", LoadGeneratorState::failed));
        QVERIFY(!shop.at("odd").errors.empty());
    }
    void a_slowed_consumer_returns_to_full_speed_at_once() {
        Shop shop("single");
        shop.produce("shop", 500);
        shop.consume("billing");
        QVERIFY(shop.wait_until("billing", [](const auto& row) { return row.read > 0; }));

        const std::int32_t id = shop.at("billing").id;
        shop.ok(api::ControlLoadGenerator{id, LoadGeneratorAction::set_delay, 60'000});
        QVERIFY(shop.wait_until(
            "shop", [&](const auto& row) { return row.acknowledged > shop.at("billing").read + 1000; }));

        shop.ok(api::ControlLoadGenerator{id, LoadGeneratorAction::set_delay, 0});
        const std::int64_t written = shop.at("shop").acknowledged;
        QVERIFY(shop.wait_until("billing", [&](const auto& row) { return row.read >= written; }));
        QCOMPARE(shop.at("billing").read_again, 0);
    }
    void generator_names_are_unique() {
        Shop shop("single");
        shop.produce("shop", 1);
        shop.produce("shop", 1);
        shop.consume("billing", 2);
        shop.consume("billing", 1);

        const auto& all = shop.watch.applications;
        QVERIFY(shop.watch.wait_for([&] { return all.size() == 5; }));
        for (const char* name : {"shop", "shop-2", "billing-1", "billing-2", "billing-3"})
            FOR_CASE(name, QCOMPARE_GT(shop.at(name).id, 0));
    }
};

RIPARIUM_TEST(ApplicationsTest)
#include "applications_test.moc"
