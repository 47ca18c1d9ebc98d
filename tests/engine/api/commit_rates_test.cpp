#include "analysis/commit_rates.h"

#include "support/test_program.h"

namespace {

struct CommittingGroup {
    api::CommitRates rates;

    void commit(std::int64_t second, std::vector<std::int64_t> offsets) {
        api::GroupRow row{"billing"};
        for (const std::int64_t offset : offsets)
            row.offsets.push_back({"orders", static_cast<std::int32_t>(row.offsets.size()), offset});
        rates.sample({{{"billing"}, row}}, second * 1000);
    }
    /// Returns -1 if the rate is unknown.
    double rate(std::int64_t second, std::int64_t window_s = 60) const {
        return rates.rate("billing", "orders", window_s * 1000, second * 1000).value_or(-1);
    }
};

} // namespace

class CommitRatesTest : public QObject {
    Q_OBJECT
private slots:
    void a_steady_consumer_has_a_steady_rate_whatever_its_commit_interval() {
        for (const std::int64_t interval : {1, 5, 60, 300}) {
            CommittingGroup group;
            for (std::int64_t second = interval - 1; second < 2000; ++second) {
                group.commit(second, {second / interval * interval * 31});
                if (second < 3 * interval) continue;
                for (const std::int64_t window : {15, 60, 900}) QCOMPARE(group.rate(second, window), 31.0);
            }
        }
    }
    void a_group_that_does_not_advance_has_the_rate_zero() {
        CommittingGroup group;
        group.commit(0, {7});
        QCOMPARE(group.rate(5), -1.0);
        QCOMPARE(group.rate(15), 0.0);
    }
    void the_rate_of_a_stopped_consumer_falls_to_zero_within_the_window() {
        CommittingGroup group;
        for (std::int64_t second = 0; second <= 1000; ++second) group.commit(second, {second * 100});
        QCOMPARE_LT(std::abs(group.rate(1030) - 50), 3);
        QCOMPARE_LT(std::abs(group.rate(1450, 900) - 50), 5);
        QCOMPARE(group.rate(1061), 0.0);
    }
    void one_commit_after_a_long_pause_is_not_a_lasting_rate() {
        CommittingGroup group;
        for (const std::int64_t second : {0, 5, 10, 3600}) group.commit(second, {second * 100});
        QCOMPARE(group.rate(3661), 0.0);
    }
    void a_rewind_a_new_partition_or_a_deletion_restarts_the_measurement() {
        for (const auto& offsets : {std::vector<std::int64_t>{0}, {900, 1'000'000}, {}}) {
            CommittingGroup group;
            for (const std::int64_t second : {0, 5, 10}) group.commit(second, {second * 30});
            QCOMPARE(group.rate(10), 30.0);
            group.commit(15, offsets);
            QCOMPARE(group.rate(15), -1.0);
        }
    }
};

RIPARIUM_TEST(CommitRatesTest)
#include "commit_rates_test.moc"
