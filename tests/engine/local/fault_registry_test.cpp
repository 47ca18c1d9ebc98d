#include "session/local/faults/fault_registry.h"
#include "support/test_program.h"

#include <QTest>

class FaultRegistryTest : public QObject {
    Q_OBJECT
private slots:
    void a_fault_keeps_its_age_when_the_clock_is_set() {
        base::ManualClock clock;
        api::Feed feed;
        local::ClusterStateAggregator state(feed, clock);
        local::FaultRegistry faults(feed, clock, state);

        faults.add_fault({.kind = api::FaultKind::az_cut, .az = "b"});
        clock.advance(std::chrono::seconds(30));

        for (const std::int64_t step_ms : {-7'200'000, 86'400'000}) {
            clock.set_wall(clock.wall_ms() + step_ms);
            faults.correct_start_times();
            QCOMPARE(clock.wall_ms() - faults.find_for_az("b")->since_ms, 30'000);
        }
    }
};

RIPARIUM_TEST(FaultRegistryTest)
#include "fault_registry_test.moc"
