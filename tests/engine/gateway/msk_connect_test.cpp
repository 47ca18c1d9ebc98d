#include "aws/gateway/msk_connect/lifecycle.h"
#include "aws/gateway/msk_connect/worker_settings.h"

#include "support/test_program.h"

#ifndef Q_MOC_RUN
namespace {

namespace mskc = gateway::msk_connect;

/// A connector on a simulated cluster. The configuration key "invalid" is rejected, and "broken" fails a
/// task.
struct SimulatedConnector {
    using Type = mskc::ConnectorOperationType;

    explicit SimulatedConnector(mskc::Capacity capacity = {.provisioned = mskc::ProvisionedCapacity()}) {
        stored.name = "sink";
        stored.settings.capacity = capacity;
    }

    api::ResponseBody execute(const api::Command& command) {
        using Action = api::ControlConnector::Action;
        ++commands;

        if (command.get_if<api::DeleteWorkerGroup>()) seen.group.reset();
        if (const auto* put = command.get_if<api::PutWorkerGroup>())
            seen.group.emplace().workers.resize(static_cast<std::size_t>(put->spec.workers));
        if (const auto* put = command.get_if<api::PutConnector>()) {
            if (put->config.contains("invalid"))
                return api::Failed{kafka::ErrorCode::invalid_config, "Rejected."};
            seen.status.emplace().config = put->config;
        }
        if (const auto* control = command.get_if<api::ControlConnector>()) {
            if (control->action == Action::restart)
                ++restarts;
            else
                is_paused = control->action == Action::pause;
        }

        return api::Done();
    }

    void run(int seconds) {
        using enum api::ConnectorHealth;
        for (; seconds > 0; --seconds) {
            seen.now += std::chrono::seconds(1);
            if (const auto command = lifecycle.step(stored, mskc::worker_group_spec({}, stored), seen))
                lifecycle.on_response(*command, execute(*command), seen.now);
            if (seen.group) {
                for (api::WorkerStatus& worker : seen.group->workers) {
                    worker = {.state = worker_state,
                              .restarts = 2,
                              .cpu_cores = load / static_cast<double>(seen.group->workers.size()),
                              .problem = "Out of memory."};
                }
            }

            if (!seen.status) continue;
            seen.status->health = seen.status->config.contains("broken") ? failed
                                  : is_paused                            ? paused
                                                                         : running;
            if (seen.status->health == failed)
                seen.status->failure = api::ConnectorFailure{.cause = "Cause.", .fix = "Fix."};
        }
    }

    void begin(Type type, const std::string& key = {}, bool skips_validation = false) {
        mskc::ConnectorSettings target = stored.settings;
        target.config = {{key, "true"}};
        mskc::begin_connector_operation(stored, {.arn = std::to_string(stored.operations.size()),
                                                 .type = type,
                                                 .skips_validation = skips_validation,
                                                 .target = target});
    }

    /// Keeps only what is saved: the store, and Connect's topics.
    void crash() {
        const base::Json saved = base::to_json(std::exchange(stored, {}));
        base::read_json(saved, stored, {}).value();
        lifecycle = {};
        seen.group.reset();
    }

    QString states() const {
        return QString::fromStdString(
            std::string(stored.state()) +
            (stored.operations.empty() ? "" : ' ' + stored.operations.back().state()));
    }

    mskc::Connector stored;
    mskc::Lifecycle lifecycle;
    mskc::Observation seen;
    api::WorkerStatus::State worker_state = api::WorkerStatus::State::running;
    double load = 0; ///< In cores.
    bool is_paused = false;
    int commands = 0, restarts = 0;
};

} // namespace
#endif

class MskConnectTest : public QObject {
    Q_OBJECT
    using Type = SimulatedConnector::Type;

private slots:
    void a_connector_waits_for_its_workers_and_is_then_left_alone() {
        SimulatedConnector it;
        it.worker_state = api::WorkerStatus::State::starting;
        it.run(60);
        QCOMPARE(it.states(), "CREATING");
        QVERIFY(!it.seen.status);

        it.worker_state = api::WorkerStatus::State::running;
        it.run(5);
        QCOMPARE(it.states(), "RUNNING");

        it.commands = 0;
        it.run(1000);
        QCOMPARE(it.commands, 0);
    }

    void a_failed_creation_has_its_cause_and_no_workers() {
        using enum api::WorkerStatus::State;
        for (const auto& [key, state, cause] : {std::tuple("invalid", running, "Rejected."),
                                                {"broken", running, "Cause. Fix."},
                                                {"", backing_off, "Out of memory."},
                                                {"", starting, "The connector was not ready"}}) {
            SimulatedConnector it;
            it.stored.settings.config[key] = "true";
            it.worker_state = state;

            it.run(state == starting ? 310 : 10);
            FOR_CASE(cause, QCOMPARE(it.states(), "FAILED"));
            FOR_CASE(cause, VERIFY_STARTS_WITH(it.stored.failure.message, cause));
            FOR_CASE(cause, QVERIFY(!it.seen.group));
        }
    }

    void an_update_has_the_same_result_after_a_crash_at_any_time() {
        for (const std::string key : {"good", "invalid", "broken"}) {
            for (int seconds = 0; seconds < 25; ++seconds) {
                SimulatedConnector it;
                it.run(10);

                it.begin(Type::update_config, key);
                it.run(seconds);
                it.crash();
                it.run(40);

                QCOMPARE(it.states(),
                         key == "good" ? "RUNNING UPDATE_COMPLETE" : "RUNNING ROLLBACK_COMPLETE");
                QCOMPARE(it.seen.status->config.contains(key), key == "good");
                QVERIFY(it.seen.group);
            }
        }
    }

    void an_unvalidated_update_stays_and_can_be_repaired() {
        SimulatedConnector it;
        it.run(10);

        for (const auto& [key, skips, states] : {std::tuple("broken", true, "RUNNING UPDATE_COMPLETE"),
                                                 {"invalid", false, "RUNNING ROLLBACK_FAILED"},
                                                 {"good", false, "RUNNING UPDATE_COMPLETE"}}) {
            it.begin(Type::update_config, key, skips);
            it.run(40);
            QCOMPARE(it.states(), states);
            QCOMPARE(it.lifecycle.problem().message, key == std::string("good") ? "" : "Cause. Fix.");
        }
    }

    void an_update_to_strict_mode_sends_the_same_configuration_again() {
        SimulatedConnector it;
        it.stored.settings.config = {{"good", "true"}};
        it.run(10);

        it.seen.status->config["repair"] = "true";
        it.begin(Type::update_workers, "good");
        it.stored.settings.strict = true;
        it.run(20);

        QCOMPARE(it.states(), "RUNNING UPDATE_COMPLETE");
        VERIFY_NOT_CONTAINS(it.seen.status->config, "repair");
    }

    void pause_resume_and_restart_reach_the_workers() {
        SimulatedConnector it;
        it.run(10);

        for (const auto& [type, states] : {std::pair(Type::pause, "PAUSED PAUSE_COMPLETE"),
                                           {Type::resume, "RUNNING RESUME_COMPLETE"},
                                           {Type::restart, "RUNNING RESTART_COMPLETE"}}) {
            it.begin(type);
            it.crash();
            it.run(20);
            QCOMPARE(it.states(), states);
            QCOMPARE(it.is_paused, type == Type::pause);
        }

        QCOMPARE(it.restarts, 1);
    }

    void a_suspension_stops_the_workers_and_the_timeout() {
        SimulatedConnector it;
        it.run(1);
        it.seen.suspension = {"NotApproved", "Approve it."};
        it.run(1000);
        QVERIFY(!it.seen.group);
        it.seen.suspension = {};
        it.run(10);
        QCOMPARE(it.states(), "RUNNING");
    }

    void a_connector_that_vanishes_from_its_workers_is_created_again() {
        SimulatedConnector it;
        it.run(10);
        it.seen.status.reset();
        it.run(15);
        QVERIFY(it.seen.status);
    }

    void autoscaling_follows_lasting_load_within_its_limits() {
        SimulatedConnector it({.scaling = mskc::AutoScaling{.max_workers = 3, .max_tasks = 5}});

        for (const auto& [load, seconds, workers, tasks] : {std::tuple(1.0, 12, 1U, "2"),
                                                            {0.1, 60, 1U, "2"},
                                                            {9.0, 5, 1U, "2"},
                                                            {1.0, 200, 2U, "4"},
                                                            {9.0, 200, 3U, "5"},
                                                            {0.1, 200, 1U, "2"}}) {
            it.load = load;
            it.run(seconds);
            QCOMPARE(it.seen.group->workers.size(), workers);
            QCOMPARE(it.seen.status->config.at("tasks.max"), tasks);
        }
    }

    void close_thresholds_do_not_make_autoscaling_oscillate() {
        SimulatedConnector it({.scaling = mskc::AutoScaling{.max_workers = 2, .scale_in_percent = 70}});
        it.load = 0.9;
        it.run(60);
        it.commands = 0;
        it.run(600);
        QCOMPARE(it.commands, 0);
        QCOMPARE(it.stored.workers(), 2);
    }

    void a_stored_plugin_cannot_name_a_folder_outside_the_account() {
        for (const std::string id : {"1", "..", ""}) {
            mskc::ConnectStore store;
            const std::string arn = "arn:aws:kafkaconnect:us-east-1:0:custom-plugin/a/" + id;
            store.plugins[arn].arn = arn;
            store.plugins[arn].name = "a";
            QCOMPARE(store.check().has_value(), id == "1");
        }
    }
};

RIPARIUM_TEST(MskConnectTest)
#include "msk_connect_test.moc"
