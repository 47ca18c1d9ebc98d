#include "analysis/group_meter.h"

#include "base/rng.h"
#include "support/test_program.h"

#include <cmath>
#include <numeric>

namespace {

/// A group on the topic "orders" whose members read one partition after the other, and commit every five
/// seconds. The meter sees it once a second.
struct SimulatedGroup {
    SimulatedGroup(std::size_t partitions, double records_each, std::size_t members)
        : ends(partitions, records_each), positions(partitions, 0), commits(partitions) {
        set_members(members);
    }

    void set_members(std::size_t count) {
        row.members = static_cast<std::int32_t>(count);
        row.assignments.assign(count, {.client_id = "worker"});
        for (std::size_t index = 0; count > 0 && index < ends.size(); ++index)
            row.assignments[index % count].partitions.push_back({"orders", static_cast<std::int32_t>(index)});
    }

    const api::GroupProgress& run(int seconds) {
        constexpr int steps_per_second = 10;
        for (int step = 0; step < seconds * steps_per_second; ++step) {
            now_ms += 1000 / steps_per_second;
            for (double& end : ends) end += write_rate / steps_per_second / static_cast<double>(ends.size());
            for (std::size_t member = 0; member < row.assignments.size(); ++member)
                read(member, member_rate / steps_per_second);
            if (now_ms % 1000 == 0) observe();
        }
        return progress;
    }

    void read(std::size_t member, double budget) {
        const bool is_commit_due =
            (now_ms + 300 * static_cast<std::int64_t>(member) + phase_ms) % commit_ms == 0;
        for (const auto& assigned : row.assignments[member].partitions) {
            const auto index = static_cast<std::size_t>(assigned.partition);
            const double records = std::min(budget, ends[index] - positions[index]);
            budget -= records;
            positions[index] += records;
            if (is_commit_due && positions[index] >= 1 && index != quiet_partition)
                commits[index] = static_cast<std::int64_t>(positions[index]);
        }
    }

    void observe() {
        row.offsets.clear();
        for (std::size_t index = 0; index < commits.size(); ++index) {
            if (commits[index]) {
                row.offsets.push_back({"orders", static_cast<std::int32_t>(index), *commits[index]});
            }
        }
        row.observed_ms = now_ms;

        const auto logs = [this](const api::PartitionKey& key) {
            const auto index = static_cast<std::size_t>(key.partition);
            return api::LogRange{0, static_cast<std::int64_t>(ends[index]), index != offline_partition};
        };
        progress = meter.observe(row, logs, now_ms);
    }

    double unread() const {
        return std::reduce(ends.begin(), ends.end()) - std::reduce(positions.begin(), positions.end());
    }

    std::vector<double> ends, positions;
    std::vector<std::optional<std::int64_t>> commits;
    double member_rate = 100, write_rate = 0;
    std::int64_t commit_ms = 5000, phase_ms = 0, now_ms = 1'000'000;
    std::optional<std::size_t> quiet_partition, offline_partition;

    api::GroupRow row{.id = "billing", .max_delay_ms = 1000};
    api::GroupMeter meter;
    api::GroupProgress progress;
};

bool is_within(std::optional<double> value, double truth, double share) {
    return value && std::abs(*value - truth) <= share * truth;
}

} // namespace

class GroupMeterTest : public QObject {
    Q_OBJECT

    using State = api::GroupState;

private slots:
    void a_client_that_reads_one_partition_at_a_time_has_the_lag_and_time_of_all() {
        SimulatedGroup group(6, 36'000, 1);
        group.member_rate = 97;

        const api::GroupProgress& progress = group.run(20);
        QCOMPARE(progress.state, State::catching_up);
        QVERIFY(progress.is_lag_estimate);
        QVERIFY(is_within(progress.lag, group.unread(), 0.01));
        QVERIFY(is_within(progress.catch_up_seconds, group.unread() / 97, 0.02));
        QCOMPARE(progress.advice.value().kind, api::GroupAdvice::Kind::one_member_has_all_partitions);

        for (std::int64_t before = *progress.lag; group.unread() > 1000; before = *progress.lag) {
            QCOMPARE_LE(group.run(1).lag.value(), before);
            QVERIFY(is_within(progress.catch_up_seconds, group.unread() / 97, 0.1));
        }
        QCOMPARE(group.run(20).state, State::current);
    }
    void every_figure_of_a_steady_group_is_right_or_missing() {
        base::Rng rng(93);
        for (int round = 0; round < 60; ++round) {
            const std::size_t members = 1 + rng.below(4);
            SimulatedGroup group(members * (1 + rng.below(3)), 200'000, members);
            group.member_rate = 20.0 + static_cast<double>(rng.below(400));
            const double read_rate = group.member_rate * static_cast<double>(members);
            group.write_rate = read_rate * static_cast<double>(rng.below(16)) / 10;
            group.commit_ms = 100 * static_cast<std::int64_t>(1 + rng.below(150));
            group.phase_ms = 100 * static_cast<std::int64_t>(rng.below(50));

            const double net = read_rate - group.write_rate;
            const api::GroupProgress& progress = group.progress;
            for (int second = 0; second < 200; ++second) {
                group.run(1);
                QVERIFY(!progress.read_rate || is_within(progress.read_rate, read_rate, 0.1));
                QVERIFY(!progress.write_rate || is_within(progress.write_rate, group.write_rate, 0.1));
                QVERIFY(!progress.catch_up_seconds ||
                        is_within(progress.catch_up_seconds, group.unread() / net, 0.1));
                if (progress.state == State::catching_up) QCOMPARE_GT(net, 0);
                if (progress.state == State::falling_behind) QCOMPARE_LT(net, 0);
            }
            if (net >= 0.2 * read_rate) QVERIFY(progress.catch_up_seconds);
            if (net <= -0.05 * read_rate) QVERIFY(progress.never_catches_up);
        }
    }
    void the_lag_between_two_commits_is_current() {
        for (const std::int64_t commit_ms : {100, 5000, 30'000}) {
            SimulatedGroup group(6, 0, 3);
            group.write_rate = 200;
            group.commit_ms = commit_ms;
            group.run(70);
            for (int second = 0; second < 60; ++second) QCOMPARE(group.run(1).state, State::current);
        }
    }
    void a_burst_is_behind_at_once_but_is_not_falling_behind() {
        SimulatedGroup group(1, 0, 1);
        group.write_rate = 10;
        QCOMPARE(group.run(30).state, State::current);

        group.write_rate = 50'000;
        QCOMPARE(group.run(3).state, State::behind);
        group.write_rate = 0;
        for (int second = 0; second < 45; ++second) QCOMPARE_NE(group.run(1).state, State::falling_behind);
        QVERIFY(is_within(group.progress.catch_up_seconds, group.unread() / 100, 0.1));
    }
    void a_quiet_member_does_not_excuse_the_lag_of_another() {
        SimulatedGroup group(2, 0, 2);
        group.member_rate = 10;
        for (int second = 0; second < 400; ++second) {
            group.ends[0] += second < 30 ? 25 : 10;
            group.ends[1] += second % 60 == 0 ? 1 : 0;
            group.run(1);
        }
        QCOMPARE(group.progress.state, State::behind);
    }
    void a_producer_that_sends_in_bursts_has_no_rate_of_zero() {
        SimulatedGroup group(1, 50'000, 1);
        for (int second = 0; second < 100; ++second) {
            group.ends[0] += second % 15 == 2 ? 1350 : 0;
            if (group.run(1).write_rate) QVERIFY(is_within(group.progress.write_rate, 90, 0.1));
        }
    }
    void the_first_commit_after_a_pause_has_no_rate() {
        SimulatedGroup group(1, 2000, 1);
        group.run(600);
        group.ends[0] += 50'000;
        group.run(5);
        for (int second = 0; second < 30; ++second)
            if (group.run(1).read_rate) QVERIFY(is_within(group.progress.read_rate, 100, 0.1));
    }
    void rare_polls_have_rates_too() {
        SimulatedGroup group(1, 90'000, 1);
        group.row.max_delay_ms = 10'000;
        QVERIFY(is_within(group.run(150).read_rate, 100, 0.1));
    }
    void a_lag_that_stays_the_same_never_ends() {
        SimulatedGroup group(1, 50'000, 1);
        group.write_rate = 100;
        QCOMPARE(group.run(200).state, State::behind);
        QVERIFY(group.progress.never_catches_up);
    }
    void a_group_falls_behind_until_its_new_members_have_been_measured() {
        SimulatedGroup group(4, 20'000, 1);
        group.commits.assign(4, 0);
        group.write_rate = 200;
        QCOMPARE(group.run(30).state, State::falling_behind);

        group.set_members(4);
        QCOMPARE(group.run(5).state, State::falling_behind);
        QCOMPARE(group.run(30).state, State::catching_up);
    }
    void a_group_without_members_is_stopped_unless_something_commits() {
        SimulatedGroup group(1, 50'000, 1);
        group.run(20);
        group.set_members(0);
        QCOMPARE(group.run(1).state, State::stopped);
        QVERIFY(group.progress.never_catches_up);

        for (int commit = 0; commit < 5; ++commit) {
            *group.commits[0] += 500;
            group.run(5);
        }
        QCOMPARE(group.progress.state, State::catching_up);
    }
    void a_group_that_stops_committing_has_no_time_to_catch_up() {
        SimulatedGroup group(1, 50'000, 1);
        group.run(100);
        group.member_rate = 0;
        for (group.run(9); group.now_ms < 1'200'000;) QVERIFY(!group.run(1).catch_up_seconds);
    }
    void the_old_records_of_a_partition_that_was_started_at_its_end_do_not_count() {
        SimulatedGroup group(2, 50'000, 1);
        group.positions = group.ends;
        group.quiet_partition = 1;
        for (int second = 0; second < 30; ++second) {
            group.ends[0] += 20;
            QCOMPARE_LT(group.run(1).lag.value_or(0), 200);
        }
        QCOMPARE(group.progress.state, State::current);
    }
    void an_offline_partition_makes_the_state_unknown() {
        SimulatedGroup group(2, 100, 1);
        QCOMPARE(group.run(20).state, State::current);
        group.offline_partition = 1;
        QCOMPARE(group.run(1).state, State::unknown);
        QVERIFY(!group.progress.lag);
        QVERIFY(!group.progress.catch_up_seconds);
    }
    void a_hot_partition_is_named_instead_of_advising_more_members() {
        SimulatedGroup group(3, 10, 1);
        group.ends[2] = 90'000;
        const api::GroupAdvice advice = group.run(20).advice.value();
        QCOMPARE(advice.kind, api::GroupAdvice::Kind::one_partition_has_most_lag);
        QCOMPARE(advice.subject, "orders-2");
    }
};

RIPARIUM_TEST(GroupMeterTest)
#include "group_meter_test.moc"
