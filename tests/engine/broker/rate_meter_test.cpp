#include "kafka/broker/quotas/rate_meter.h"
#include "support/test_program.h"

using base::Instant;
using std::chrono::milliseconds;

namespace {
constexpr Instant meter_start{std::chrono::seconds(100)};
}

class RateMeterTest : public QObject {
    Q_OBJECT
private slots:
    void the_rate_covers_the_last_second() {
        broker::RateMeter meter;
        for (int i = 0; i < 300; ++i) {
            if (i >= 100) QCOMPARE(meter.rate(meter_start + milliseconds(i * 10)), 100.0);
            meter.add(1, meter_start + milliseconds(i * 10));
        }
        QCOMPARE(meter.total(), 300);
    }
    void the_rate_returns_to_zero_when_idle() {
        broker::RateMeter meter;
        meter.add(1000, meter_start);
        QCOMPARE(meter.rate(meter_start + milliseconds(500)), 1000.0);
        QCOMPARE(meter.rate(meter_start + milliseconds(1100)), 0.0);
        QCOMPARE(meter.rate(meter_start + std::chrono::hours(5)), 0.0);
        QCOMPARE(meter.total(), 1000);
    }
    void a_stalled_or_slightly_rewound_clock_uses_the_same_slot() {
        broker::RateMeter meter;
        meter.add(1, meter_start);
        meter.add(1, meter_start - milliseconds(1));
        QCOMPARE(meter.total(), 2);
    }
};

RIPARIUM_TEST(RateMeterTest)
#include "rate_meter_test.moc"
