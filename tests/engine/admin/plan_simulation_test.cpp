// Drains two brokers of a SimulatedKafka, with dying brokers, restarts, lost responses and a user who
// interferes.
#include "analysis/json_names.h"
#include "engine/admin/simulated_kafka.h"
#include "planner/planner.h"
#include "support/test_program.h"

namespace plan_simulation {

using Action = admin::PlanControl::Action;

/// Takes away from the executor what it once did not look at.
enum class Blindness { none, volumes, hidden_replicas, min_isr, rate_values, default_rate };

class Simulation {
public:
    Simulation(std::uint64_t seed, Blindness blindness) : kafka_(seed), blindness_(blindness) {}

    /// Returns the first harm, or else the state in which the plan has ended.
    std::string run() {
        const api::Placement placement = observe().placement;
        const std::vector<api::PlacementChange> drain{api::change::Drain{{1, 2}}};
        const auto proposal = api::plan_changes(placement, drain);
        if (!proposal) return "refused";

        execution_.emplace(admin::new_plan_record(placement, proposal->plan, {}, 1));
        journal_ = admin::journal_text(execution_->record());
        for (int second = 0; second < 500 && !api::has_ended(execution_->progress().state); ++second) {
            if (second < 60) interfere();
            round(second * 1'000);
            kafka_.tick(second < 60);
        }

        check_result();
        return kafka_.first_harm.empty() ? api::json_name(execution_->progress().state) : kafka_.first_harm;
    }

private:
    admin::ClusterObservation observe() const {
        api::RowStore rows = kafka_.rows();
        for (auto& [key, broker] : rows.brokers) {
            if (blindness_ == Blindness::hidden_replicas) broker.hidden_replicas = 0;
            if (blindness_ == Blindness::volumes)
                broker.log_dirs = {{"0", broker.log_dirs[0].used + broker.log_dirs[1].used, 200 * percent}};
        }

        for (auto& [key, partition] : rows.partitions)
            if (blindness_ == Blindness::min_isr) partition.min_insync_replicas = 1;

        return admin::observation_of(rows);
    }

    admin::ThrottleConfigs read_configs() const {
        admin::ThrottleConfigs configs = kafka_.configs();
        for (auto& [id, rates] : configs.brokers) {
            for (auto& [key, rate] : rates) {
                if (blindness_ == Blindness::default_rate) rate.inherited.reset();
                if (blindness_ == Blindness::rate_values) rate.of_broker.reset();
            }
        }

        return configs;
    }

    void interfere() {
        const auto control = [this](const admin::PlanControl& command) {
            execution_->apply(command);
            journal_ = admin::journal_text(execution_->record());
        };
        if (kafka_.rng.chance(1, 80)) control({Action::cancel});
        if (kafka_.rng.chance(1, 20))
            control({Action::resume, api::PlanLimits{100'000 * (1 + kafka_.pick(9))}});

        // A power cut loses the progress since the last command.
        if (!kafka_.rng.chance(1, 30)) return;
        execution_.emplace(*admin::parse_plan_record(journal_));
        own_ = admin::marked_resources(read_configs(), execution_->record().status.throttled);
    }

    void update_throttle(const admin::WantedThrottle& wanted, const admin::ForeignMoves& foreign) {
        const admin::ThrottleConfigs configs = read_configs();
        admin::ThrottleUpdate update(configs, wanted, foreign, own_);
        kafka_.alter_lists(update.lists());

        for (const auto& [id, edits] : update.rates()) {
            if (!kafka_.brokers[id].is_live) continue;
            kafka_.alter_rate(id, edits);
            update.on_rates_sent(id);
        }

        kafka_.alter_lists(update.unneeded_lists());
        update.on_unneeded_lists_sent();
        execution_->set_throttled(own_, update.actual_rate());
    }

    /// The order is that of admin::run_plan_round().
    void round(std::int64_t now_ms) {
        const admin::ClusterObservation cluster = observe();
        admin::PlanStep step = execution_->advance(cluster, now_ms);
        const bool is_answered = !kafka_.rng.chance(1, 10);

        for (const api::PartitionKey& key : step.cancel) kafka_.cancel(key);
        if (!step.cancel.empty() && is_answered) execution_->on_cancelled({});
        for (const api::PartitionMove& move : step.restore)
            kafka_.reassign(kafka_.partitions[move.key], move.from);
        for (const api::PartitionKey& key : step.elect)
            kafka_.partitions[key].leader = kafka_.partitions[key].replicas.front();

        const std::int64_t rate = step.throttle;
        const std::string conflict =
            admin::throttle_conflict(read_configs(), {cluster.placement, step.copying, rate}, own_);
        if (!conflict.empty() && !step.start.empty()) execution_->hold_back(step, conflict);
        update_throttle({cluster.placement, step.copying, rate}, step.foreign);

        for (const api::PartitionMove& move : step.start) kafka_.start(move);
        if (!step.start.empty() && is_answered) execution_->on_started({});
        if (step.is_last) execution_->finish();
    }

    void check_result() {
        const bool is_completed = execution_->progress().state == api::PlanState::completed;
        for (const auto& [key, partition] : kafka_.partitions)
            kafka_.harm(is_completed && partition.logs.contains(1), "completed with replicas left");

        // Another machine, which has no journal, removes what is left.
        while (kafka_.needs_verify) kafka_.tick(false);
        kafka_.tick(false);
        own_ = admin::marked_resources(read_configs(), {});
        update_throttle({observe().placement, {}, 0}, {});

        for (const auto& [id, broker] : kafka_.brokers) kafka_.harm(broker.rate.has_value(), "left a rate");
    }

    SimulatedKafka kafka_;
    const Blindness blindness_;
    std::optional<admin::PlanExecution> execution_;
    admin::ThrottledResources own_;
    std::string journal_;
};

class PlanSimulationTest : public QObject {
    Q_OBJECT

    static constexpr std::uint64_t seeds = 300;

private slots:
    void every_plan_ends_and_does_no_harm() {
        const std::set<std::string> harmless{"cancelled", "completed", "incomplete"};

        std::set<std::string> outcomes;
        for (std::uint64_t seed = 0; seed < seeds; ++seed) {
            const std::string outcome = Simulation(seed, Blindness::none).run();
            if (outcome == "refused") continue;

            FOR_CASE("seed " + std::to_string(seed) + ": " + outcome, QCOMPARE(harmless.count(outcome), 1U));
            outcomes.insert(outcome);
        }

        QCOMPARE(outcomes, harmless);
    }

    void a_list_that_somebody_has_extended_and_a_hidden_rate_are_not_written_again() {
        SimulatedKafka kafka(1);
        const admin::WantedThrottle wanted(api::placement_of(kafka.rows()),
                                           {{.key = {"orders", 0}, .from = {1}, .to = {4}}}, 5);
        admin::ThrottledResources own;
        kafka.alter_lists(admin::ThrottleUpdate(kafka.configs(), wanted, {}, own).lists());

        admin::ThrottleConfigs configs = kafka.configs();
        configs.topics["orders"][admin::throttled_leaders_key] += ",1:1";
        for (auto& [id, rates] : configs.brokers)
            for (auto& [key, rate] : rates) rate = {.of_broker = admin::ThrottleRate::hidden, .last_sent = 5};

        admin::ThrottleUpdate update(configs, wanted, {}, own);
        QVERIFY(update.lists().empty());
        QVERIFY(update.rates().empty());
    }

    void a_hidden_rate_is_replaced_or_removed_only_at_the_users_request() {
        SimulatedKafka kafka(1);
        kafka.default_rate.reset();
        const api::Placement placement = api::placement_of(kafka.rows());
        const std::vector<api::PartitionMove> moves{{.key = {"orders", 0}, .from = {1}, .to = {4}}};
        const admin::WantedThrottle wanted(placement, moves, 5), faster(placement, moves, 6);
        admin::ThrottledResources own;
        kafka.alter_lists(admin::ThrottleUpdate(kafka.configs(), wanted, {}, own).lists());

        admin::ThrottleConfigs configs = kafka.configs();
        for (auto& [id, rates] : configs.brokers)
            for (auto& [key, rate] : rates) rate = {.of_broker = admin::ThrottleRate::hidden};
        QVERIFY(admin::ThrottleUpdate(configs, wanted, {}, own).rates().empty());
        QCOMPARE(admin::ThrottleUpdate(configs, faster, {}, own).rates().size(), 2U);

        admin::WantedThrottle none(placement, {}, 0);
        const admin::ThrottleUpdate at_end(configs, none, {}, own);
        QVERIFY(at_end.rates().empty());
        QVERIFY(!at_end.unneeded_lists().at("orders").at(admin::throttled_leaders_key));
        VERIFY_CONTAINS(admin::hidden_rate_conflict(configs, own), "reassign cancel");

        none.removes_hidden_rates = true;
        QCOMPARE(admin::ThrottleUpdate(configs, none, {}, own).rates().size(), 2U);
    }

    void the_simulation_finds_the_defects_of_a_blind_executor() {
        const std::pair<Blindness, const char*> cases[] = {
            {Blindness::volumes, "filled a disk"},
            {Blindness::hidden_replicas, "completed with replicas left"},
            {Blindness::min_isr, "fell below min ISR"},
            {Blindness::rate_values, "changed a foreign throttle"},
            {Blindness::default_rate, "raised the default rate"},
        };

        for (const auto& [blindness, harm] : cases) {
            std::uint64_t seed = 0;
            while (seed < seeds && Simulation(seed, blindness).run() != harm) ++seed;
            FOR_CASE(harm, QCOMPARE_LT(seed, seeds));
        }
    }
};

} // namespace plan_simulation

using plan_simulation::PlanSimulationTest;
RIPARIUM_TEST(PlanSimulationTest)
#include "plan_simulation_test.moc"
