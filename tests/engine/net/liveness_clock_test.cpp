#ifndef Q_MOC_RUN
#include "io/net/liveness_clock.h"
#include "io/net/liveness_timer.h"
#include "support/test_program.h"

#include <future>
#endif

using namespace std::chrono_literals;

class LivenessClockTest : public QObject {
    Q_OBJECT

    using Participant = net::LivenessClock::Participant;
    static constexpr base::Duration tolerance = net::LivenessClock::tolerance;

    struct LivenessClockFixture {
        std::shared_ptr<base::ManualClock> real = std::make_shared<base::ManualClock>();
        net::LivenessClock clock{real};
        const base::Instant start = clock.now();

        base::Duration elapsed() const { return clock.now() - start; }
        /// `thread` sleeps and wakes on time for `duration`.
        void run(Participant& thread, base::Duration duration) {
            for (const base::Instant end = real->now() + duration; real->now() < end;)
                real->advance(thread.check_in(std::min(end, real->now() + 100ms)) - real->now());
        }
    };

private slots:
    void it_follows_real_time_while_threads_wake_on_time() {
        LivenessClockFixture rig;
        Participant thread(rig.clock);
        rig.run(thread, 10s);
        QCOMPARE(rig.elapsed(), 10s);
        QCOMPARE(rig.clock.stalled(), 0s);
    }
    void a_stopped_process_loses_no_more_than_the_tolerance() {
        LivenessClockFixture rig;
        Participant thread(rig.clock);
        thread.check_in(rig.real->now() + 200ms);
        rig.real->advance(30s);
        QCOMPARE(rig.elapsed(), tolerance);
        rig.run(thread, 1s);
        QCOMPARE(rig.elapsed(), tolerance + 1s);
        QCOMPARE(rig.clock.real_time_of(rig.clock.now() + 1s), rig.real->now() + 1s);
    }
    void it_keeps_moving_under_constant_overload() {
        LivenessClockFixture rig;
        Participant thread(rig.clock);
        for (int i = 0; i < 10; ++i) {
            thread.check_in_busy();
            rig.real->advance(500ms);
        }
        QCOMPARE(rig.elapsed(), 10 * tolerance);
    }
    void the_liveness_clock_is_monotonic() {
        LivenessClockFixture rig;
        Participant thread(rig.clock);
        thread.check_in(rig.real->now() + 200ms);
        rig.real->advance(210ms);
        QCOMPARE(rig.elapsed(), 210ms);
        rig.real->advance(5s);
        QCOMPARE(rig.elapsed(), 200ms + tolerance);
    }
    void idle_threads_are_probed_only_after_a_stall() {
        LivenessClockFixture rig;
        Participant thread(rig.clock);
        QCOMPARE(thread.check_in(rig.real->now() + 1s), rig.real->now() + 1s);
        rig.real->advance(2s);
        QCOMPARE(thread.check_in(rig.real->now() + 1s), rig.real->now() + tolerance);
        rig.run(thread, net::LivenessClock::probe_period);
        QCOMPARE(thread.check_in(rig.real->now() + 1s), rig.real->now() + 1s);
    }
    void a_starved_thread_stops_the_clock_for_the_others() {
        LivenessClockFixture rig;
        Participant healthy(rig.clock);
        Participant starved(rig.clock, [&] { return (rig.real->now() - rig.start) / 300ms * 1ms; });
        starved.check_in_busy();
        rig.run(healthy, 10s);
        QCOMPARE(rig.elapsed(), tolerance);
        QCOMPARE_GE(rig.clock.real_time_of(rig.clock.now() + 1us), rig.real->now() + 1ms);
    }
    void a_blocked_thread_does_not_stop_the_clock() {
        LivenessClockFixture rig;
        Participant healthy(rig.clock);
        Participant blocked(rig.clock, [] { return base::Duration(1ms); });
        blocked.check_in_busy();
        rig.run(healthy, 10s);
        QCOMPARE_GT(rig.elapsed(), 9s);
        QCOMPARE_GE(rig.clock.stalled(), net::LivenessClock::blocked_after);
    }
    void a_stopped_process_does_not_make_a_thread_look_blocked() {
        LivenessClockFixture rig;
        Participant first(rig.clock);
        Participant second(rig.clock, [] { return base::Duration(1ms); });
        second.check_in_busy();

        for (int i = 0; i < 3; ++i) {
            rig.real->advance(30s);
            first.check_in(base::Instant::max());
        }
        QCOMPARE(rig.elapsed(), tolerance);
    }
    void a_timeout_does_not_fire_before_a_queued_message_is_handled() {
        net::Loop loop("loop-0", std::make_shared<net::LivenessClock>(), net::LivenessRole::participant);
        net::LivenessTimer timeout(loop);
        std::promise<bool> received_in_time;
        std::future<bool> outcome = received_in_time.get_future();
        bool received = false;

        loop.post([&] {
            timeout.set_after(200ms, [&] { received_in_time.set_value(received); });
            for (int i = 0; i < 20; ++i) {
                loop.post([] {
                    const auto end = std::chrono::steady_clock::now() + 25ms;
                    while (std::chrono::steady_clock::now() < end) {
                    }
                });
            }
            loop.post([&] { received = true; });
        });

        loop.start();
        const bool in_time = outcome.get();
        loop.stop();
        QVERIFY(in_time);
    }
};

RIPARIUM_TEST(LivenessClockTest)
#include "liveness_clock_test.moc"
