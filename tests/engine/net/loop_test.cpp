#include "io/net/loop.h"
#include "support/test_program.h"

#include <algorithm>
#include <future>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <thread>
#include <unistd.h>

using net::TurnEnd;
using namespace std::chrono_literals;

class LoopTest : public QObject {
    Q_OBJECT
private slots:
    void a_turn_ends_with_writes_then_publishing_then_flushing() {
        net::Loop loop("loop-0");
        std::string order;

        loop.post([&] {
            loop.at_turn_end(TurnEnd::flush, [&] { order += 'f'; });
            loop.at_turn_end(TurnEnd::publish, [&] { order += 'p'; });
            loop.at_turn_end(TurnEnd::write, [&] {
                order += 'w';
                loop.at_turn_end(TurnEnd::flush, [&] { order += 'F'; });
            });
            order += 'h';
        });

        loop.start();
        loop.run([] {});
        loop.stop();
        QCOMPARE(order, std::string("hwpfF"));
    }

    void a_write_scheduled_during_flush_runs_before_the_next_flush() {
        net::Loop loop("loop-0");
        std::string order;
        loop.post([&] {
            loop.at_turn_end(TurnEnd::flush, [&] {
                order += 'f';
                loop.at_turn_end(TurnEnd::flush, [&] { order += 'F'; });
                loop.at_turn_end(TurnEnd::write, [&] { order += 'w'; });
            });
        });

        loop.start();
        loop.stop();
        QCOMPARE(order, std::string("fwF"));
    }

    void handlers_that_are_ready_together_share_one_turn_end() {
        net::Loop loop("loop-0");
        int turn_ends = 0, handlers = 0;
        bool scheduled = false;
        for (int i = 0; i < 100; ++i) {
            loop.post([&] {
                ++handlers;
                if (!scheduled) loop.at_turn_end(TurnEnd::flush, [&] { ++turn_ends; });
                scheduled = true;
            });
        }

        loop.start();
        loop.stop();
        QCOMPARE(handlers, 100);
        QCOMPARE(turn_ends, 1);
    }

    void handlers_that_keep_reposting_do_not_starve_the_turn_end() {
        net::Loop loop("loop-0");
        std::promise<void> flushed;
        bool stop = false;
        std::function<void()> again = [&] {
            if (!stop) loop.post(again);
        };

        loop.post([&] {
            loop.at_turn_end(TurnEnd::flush, [&] {
                stop = true;
                flushed.set_value();
            });
            again();
        });

        loop.start();
        QCOMPARE(flushed.get_future().wait_for(10s), std::future_status::ready);
        loop.stop();
    }

    void the_loop_thread_is_named_after_the_loop() {
        net::Loop loop("loop-7");
        loop.start();

        char name[16] = {};
        loop.run([&] { pthread_getname_np(pthread_self(), name, sizeof name); });
        QCOMPARE(std::string(name), std::string("loop-7"));
        QVERIFY(!loop.on_loop());
        QVERIFY(!loop.is_safe_to_access());

        loop.stop();
        QVERIFY(loop.is_safe_to_access());
    }

    void timers_fire_in_order_and_cancelled_ones_do_not() {
        net::Loop loop("loop-0");
        net::Timer first(loop), second(loop), third(loop);
        std::string order;
        std::promise<void> done;

        const auto now = std::chrono::steady_clock::now();
        second.set(now + 2ms, [&] { order += '2'; });
        third.set(now + 3ms, [&] { order += '3'; });
        first.set(now + 1ms, [&] {
            order += '1';
            third.cancel();
            third.set(now + 4ms, [&] {
                order += '4';
                done.set_value();
            });
        });

        loop.start();
        QCOMPARE(done.get_future().wait_for(10s), std::future_status::ready);
        loop.stop();
        QCOMPARE(order, std::string("124"));
    }

    void a_timer_that_is_already_due_fires_once_and_may_set_itself_again() {
        net::Loop loop("loop-0");
        net::Timer timer(loop);
        int fired = 0;
        std::promise<void> done;
        std::function<void()> tick = [&] {
            if (++fired == 5) return done.set_value();
            timer.set({}, tick);
        };

        timer.set({}, tick);
        QCOMPARE(fired, 0);

        loop.start();
        QCOMPARE(done.get_future().wait_for(10s), std::future_status::ready);
        loop.stop();
        QCOMPARE(fired, 5);
    }

    void a_timer_with_slack_fires_with_the_next_wakeup() {
        net::Loop loop("loop-0");
        net::Timer patient(loop), other(loop);
        std::string order;
        std::promise<void> done;

        const auto now = std::chrono::steady_clock::now();
        patient.set(
            now + 1ms,
            [&] {
                order += "patient";
                done.set_value();
            },
            1h);
        other.set(now + 20ms, [&] { order += "other "; });

        loop.start();
        QCOMPARE(done.get_future().wait_for(10s), std::future_status::ready);
        loop.stop();
        QCOMPARE(order, std::string("other patient"));
    }

    void a_timer_with_slack_fires_on_its_own_when_the_slack_ends() {
        net::Loop loop("loop-0");
        net::Timer patient(loop);
        std::promise<base::Instant> fired_at;
        const base::Instant at = std::chrono::steady_clock::now() + 5ms;
        patient.set(at, [&] { fired_at.set_value(std::chrono::steady_clock::now()); }, 15ms);

        loop.start();
        auto when = fired_at.get_future();
        QCOMPARE(when.wait_for(10s), std::future_status::ready);
        QCOMPARE_GE(when.get(), at);
    }

    void a_cancelled_timer_does_not_wake_the_loop() {
        const auto count_sleeps = [] {
            net::Loop loop("loop-0");
            net::Timer cancelled(loop), timer(loop);
            std::promise<long> woken;

            loop.post([&] {
                cancelled.set_after(20ms, [] {});
                cancelled.cancel();

                rusage before{};
                getrusage(RUSAGE_THREAD, &before);
                timer.set_after(80ms, [&woken, before] {
                    rusage after{};
                    getrusage(RUSAGE_THREAD, &after);
                    woken.set_value(after.ru_nvcsw - before.ru_nvcsw);
                });
            });

            loop.start();
            const long count = woken.get_future().get();
            loop.stop();
            return count;
        };

        // Waiting for a page or a lock also counts, but only now and then. A needless wake-up counts every
        // time.
        const long sleeps = std::min({count_sleeps(), count_sleeps(), count_sleeps()});
        QCOMPARE_LE(sleeps, 1); // A loop that is preempted until the timer is due does not sleep.
    }

    void turn_time_is_not_before_the_deadline_of_the_timer_that_fired() {
        net::Loop loop("loop-0");
        net::Timer timer(loop);
        std::promise<bool> late_enough;
        loop.start();

        loop.run([&] {
            const base::Instant due = loop.turn_time() + 20ms;
            timer.set(due, [&loop, &late_enough, due] { late_enough.set_value(loop.turn_time() >= due); });
        });
        QVERIFY(late_enough.get_future().get());
    }

    void turn_time_is_constant_within_a_turn_and_advances_with_the_next() {
        net::Loop loop("loop-0");
        loop.start();
        base::Instant first, again;
        std::promise<base::Instant> next;

        loop.run([&] {
            first = loop.turn_time();
            while (std::chrono::steady_clock::now() <= first) {
            }
            again = loop.turn_time();
            // A task posted from the turn's end always runs in a later turn; one from another thread might
            // not.
            loop.at_turn_end(TurnEnd::flush, [&] { loop.post([&] { next.set_value(loop.turn_time()); }); });
        });

        QCOMPARE_GT(next.get_future().get(), first);
        QCOMPARE(again, first);
    }

    void an_idle_loop_sleeps_until_its_next_timer() {
        net::Loop loop("loop-0");
        net::Timer timer(loop);
        std::promise<long> woken;
        loop.start();

        loop.run([&] {
            rusage before{};
            getrusage(RUSAGE_THREAD, &before);
            timer.set_after(50ms, [&woken, before] {
                rusage after{};
                getrusage(RUSAGE_THREAD, &after);
                woken.set_value(after.ru_nvcsw - before.ru_nvcsw);
            });
        });

        QCOMPARE_LE(woken.get_future().get(), 2);
    }
};

RIPARIUM_TEST(LoopTest)
#include "loop_test.moc"
