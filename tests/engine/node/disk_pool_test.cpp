#include "kafka/node/disk_pool.h"
#include "support/test_program.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>
#include <iterator>
#include <mutex>
#include <vector>

using namespace std::chrono_literals;

class DiskPoolTest : public QObject {
    Q_OBJECT
private slots:
    void delayed_jobs_run_exactly_once() {
        std::atomic<int> run = 0;
        constexpr int jobs = 400;

        {
            node::DiskPool pool(4);
            const base::Instant start = std::chrono::steady_clock::now();
            for (int i = 0; i < jobs; ++i) pool.run_at(start + i * 100us, [&run] { ++run; });
            QTRY_COMPARE_WITH_TIMEOUT(run.load(), jobs, 10'000);
        }

        QCOMPARE(run.load(), jobs);
    }
    void a_job_on_a_hung_disk_runs_when_the_disk_recovers() {
        std::atomic<bool> hangs = true;
        std::atomic<int> run = 0;
        node::DiskPool pool(1);
        node::DiskPool share(pool, [&hangs] { return hangs ? base::Duration(1h) : base::Duration(); });

        share.run([&run] { ++run; });
        pool.run([&run] { run += 10; }); // Other jobs are not blocked.
        QTRY_COMPARE(run.load(), 10);

        hangs = false;
        QTRY_COMPARE(run.load(), 11);
    }
    void a_hung_disk_does_not_starve_other_nodes_of_threads() {
        node::DiskPool pool(4);
        node::DiskPool hung(pool, {});
        node::DiskPool healthy(pool, {});

        std::promise<void> release;
        const std::shared_future<void> gate = release.get_future().share();
        std::atomic<int> unblocked = 0, run = 0;

        for (int i = 0; i < 10; ++i) {
            hung.run([&, gate] {
                gate.wait();
                ++unblocked;
            });
        }
        for (int i = 0; i < 10; ++i) healthy.run([&run] { ++run; });
        QTRY_COMPARE(run.load(), 10);
        QCOMPARE(unblocked.load(), 0);

        release.set_value();
        QTRY_COMPARE(unblocked.load(), 10);
    }
    void a_stop_and_a_kill_that_wait_for_the_same_job_are_both_notified() {
        node::DiskPool pool(2);
        node::DiskPool share(pool, {});
        std::promise<void> begun, release, stopped, killed;

        share.run([&] {
            begun.set_value();
            release.get_future().wait();
            share.drop([&stopped] { stopped.set_value(); });
        });
        begun.get_future().wait();

        share.drop([&killed] { killed.set_value(); });
        release.set_value();
        QCOMPARE(killed.get_future().wait_for(10s), std::future_status::ready);
        QCOMPARE(stopped.get_future().wait_for(10s), std::future_status::ready);
    }
    void all_idle_jobs_run_one_at_a_time_after_other_jobs() {
        std::mutex mutex;
        std::vector<int> order; // Idle jobs count up from 0 and others down from -1.
        std::atomic<int> running = 0;
        bool alone = true;

        {
            node::DiskPool pool(3);
            node::DiskPool share(pool, {});
            std::promise<void> release;
            const std::shared_future<void> gate = release.get_future().share();
            for (int i = 0; i < 3; ++i) pool.run([gate] { gate.wait(); }); // Occupy every thread.

            for (int i = 0; i < 50; ++i) {
                share.run_idle([&, i] {
                    const bool first = ++running == 1;
                    const std::lock_guard lock(mutex);
                    alone = alone && first;
                    order.push_back(i);
                    --running;
                });
            }

            for (int i = 0; i < 20; ++i) { // A share would hold some back, and leave a thread for idle jobs.
                pool.run([&, i] {
                    const std::lock_guard lock(mutex);
                    order.push_back(-1 - i);
                });
            }

            release.set_value();
            const auto count = [&] {
                const std::lock_guard lock(mutex);
                return order.size();
            };
            QTRY_COMPARE_WITH_TIMEOUT(count(), std::size_t{70}, 10'000);
        }

        QVERIFY(alone);
        std::vector<int> idle;
        std::ranges::copy_if(order, std::back_inserter(idle), [](int job) { return job >= 0; });
        QVERIFY(std::ranges::is_sorted(idle));

        const auto first_idle = std::ranges::find(order, 0);
        // Each of the other two threads may still be running a normal job.
        QCOMPARE_GE(std::distance(order.begin(), first_idle), 18);
    }
    void a_delayed_job_runs_at_the_latest_when_the_pool_is_destroyed() {
        std::atomic<int> run = 0;
        {
            node::DiskPool pool(1);
            pool.run_at(std::chrono::steady_clock::now() + 1h, [&run] { ++run; });
        }
        QCOMPARE(run.load(), 1);
    }
};

RIPARIUM_TEST(DiskPoolTest)
#include "disk_pool_test.moc"
