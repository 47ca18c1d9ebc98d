#include "io/net/faults/gate.h"
#include "support/test_program.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

using namespace std::chrono_literals;
using net::Gate;

namespace {

/// A node's gated loop on top of a shared loop.
struct Node {
    net::Loop shared{"loop-test"};
    std::shared_ptr<Gate> gate = std::make_shared<Gate>(shared);
    net::Loop loop{shared, gate};

    void start() { shared.start(); }
    void on_loop(const std::function<void()>& fn) { shared.run(fn); }
    /// Waits until everything that was posted earlier has run.
    void settle() {
        for (int i = 0; i < 3; ++i) shared.run([] {});
    }
};

/// Records a coroutine's steps and its destruction.
struct CoroutineProgress {
    int taken = 0;
    bool destroyed = false;
};

struct DestructionRecorder {
    explicit DestructionRecorder(CoroutineProgress& s) : steps(s) {}
    ~DestructionRecorder() { steps.destroyed = true; }
    DestructionRecorder(const DestructionRecorder&) = delete;
    DestructionRecorder& operator=(const DestructionRecorder&) = delete;
    CoroutineProgress& steps;
};

boost::asio::awaitable<void> stepping_coroutine(boost::asio::io_context& context, CoroutineProgress& steps) {
    const DestructionRecorder mark(steps);
    boost::asio::steady_timer timer(context);
    for (;;) {
        timer.expires_after(1ms);
        co_await timer.async_wait(boost::asio::use_awaitable);
        ++steps.taken;
    }
}

} // namespace

class GateTest : public QObject {
    Q_OBJECT
private slots:
    void tasks_posted_to_a_frozen_node_run_in_order_when_it_thaws() {
        Node node;
        node.start();

        std::string ran;
        node.on_loop([&] { node.gate->close(); });
        node.loop.post([&] { ran += "a"; });
        node.loop.post([&] { ran += "b"; });
        node.shared.post([&] { ran += "other"; });
        node.settle();
        QCOMPARE(ran, std::string("other"));

        node.on_loop([&] { node.gate->open(); });
        QCOMPARE(ran, std::string("otherab"));
    }

    void a_frozen_nodes_timer_fires_after_the_thaw_unless_it_was_cancelled() {
        Node node;
        node.start();

        int fired = 0;
        int other_fired = 0;
        std::unique_ptr<net::Timer> kept;
        std::unique_ptr<net::Timer> cancelled;
        std::unique_ptr<net::Timer> other_timer;

        node.on_loop([&] {
            kept = std::make_unique<net::Timer>(node.loop);
            cancelled = std::make_unique<net::Timer>(node.loop);
            other_timer = std::make_unique<net::Timer>(node.shared);

            node.gate->close();
            kept->set_after(1ms, [&] { ++fired; });
            cancelled->set_after(1ms, [&] { fired += 100; });
            other_timer->set_after(5ms, [&] { ++other_fired; });
        });

        const auto others = [&] {
            int count = 0;
            node.on_loop([&] { count = other_fired; });
            return count;
        };
        QTRY_COMPARE(others(), 1);

        node.on_loop([&] {
            QCOMPARE(fired, 0);
            QVERIFY(kept->armed());
            cancelled->cancel();
            node.gate->open();
        });

        const auto mine = [&] {
            int count = 0;
            node.on_loop([&] { count = fired; });
            return count;
        };
        QTRY_COMPARE(mine(), 1);

        node.on_loop([&] {
            kept.reset();
            cancelled.reset();
            other_timer.reset();
        });
    }

    void a_frozen_nodes_coroutine_is_suspended_until_the_thaw() {
        Node node;
        CoroutineProgress steps;
        boost::asio::co_spawn(node.loop.executor(), stepping_coroutine(node.shared.context(), steps),
                              boost::asio::detached);
        node.start();

        const auto taken = [&] {
            int count = 0;
            node.on_loop([&] { count = steps.taken; });
            return count;
        };
        QTRY_COMPARE_GT(taken(), 2);

        node.on_loop([&] { node.gate->close(); });
        const int frozen_at = taken();

        // Wait for a later timer, so that the coroutine's timer has certainly expired.
        bool later = false;
        net::Timer timer(node.shared);
        node.on_loop([&] { timer.set_after(20ms, [&] { later = true; }); });

        const auto passed = [&] {
            bool value = false;
            node.on_loop([&] { value = later; });
            return value;
        };
        QTRY_VERIFY(passed());
        QCOMPARE(taken(), frozen_at);

        node.on_loop([&] { node.gate->open(); });
        QTRY_COMPARE_GT(taken(), frozen_at + 1);

        node.on_loop([&] {
            timer.cancel();
            node.gate->kill();
        });
        const auto destroyed = [&] {
            bool value = false;
            node.on_loop([&] { value = steps.destroyed; });
            return value;
        };
        QTRY_VERIFY(destroyed());
    }

    void killing_a_node_destroys_queued_and_new_tasks_without_running_them() {
        Node node;
        node.start();

        const auto held = std::make_shared<int>(0);
        std::vector<Gate::State> states;
        node.on_loop([&] { node.gate->watch([&](Gate::State state) { states.push_back(state); }); });

        node.on_loop([&] { node.gate->close(); });
        node.loop.post([held] { ++*held; });
        node.settle();
        QCOMPARE(held.use_count(), 2L);

        node.on_loop([&] { node.gate->kill(); });
        node.loop.post([held] { ++*held; });
        node.settle();
        QCOMPARE(held.use_count(), 1L);
        QCOMPARE(*held, 0);
        QCOMPARE(states, (std::vector{Gate::State::closed, Gate::State::dead}));
    }

    void a_killed_node_skips_the_write_phase_of_the_current_turn() {
        Node node;
        node.start();

        bool wrote = false;
        node.on_loop([&] {
            node.loop.at_turn_end(net::TurnEnd::write, [&] { wrote = true; });
            node.gate->kill();
        });
        node.settle();
        QVERIFY(!wrote);
    }

    void a_slow_disk_delays_only_its_own_nodes_writes() {
        Node node;
        node.start();

        std::string wrote;
        base::Instant requested_at;
        base::Instant written;

        node.on_loop([&] {
            node.gate->delay_writes([] { return base::Duration(30ms); });
            requested_at = std::chrono::steady_clock::now();
            node.loop.at_turn_end(net::TurnEnd::write, [&] {
                wrote += "slow";
                written = std::chrono::steady_clock::now();
            });
            node.shared.at_turn_end(net::TurnEnd::write, [&] { wrote += "quick "; });
        });
        node.settle();

        const auto all = [&] {
            std::string text;
            node.on_loop([&] { text = wrote; });
            return text;
        };
        QTRY_COMPARE(all(), std::string("quick slow"));
        QCOMPARE_GE(written - requested_at, 30ms);

        node.on_loop([&] { node.gate->kill(); });
    }

    void delayed_writes_run_when_a_hung_disk_recovers() {
        Node node;
        node.start();

        base::Duration latency = 1h;
        std::string wrote;
        node.on_loop([&] {
            node.gate->delay_writes([&] { return latency; });
            for (const char* text : {"a", "b"})
                node.loop.at_turn_end(net::TurnEnd::write, [&, text] { wrote += text; });
        });

        node.on_loop([&] {
            QCOMPARE(wrote, std::string());
            latency = {};
            node.loop.at_turn_end(net::TurnEnd::write, [&] { wrote += "c"; });
        });

        const auto all = [&] {
            std::string text;
            node.on_loop([&] { text = wrote; });
            return text;
        };
        QTRY_COMPARE(all(), std::string("abc"));

        node.on_loop([&] { node.gate->kill(); });
    }
};

RIPARIUM_TEST(GateTest)
#include "gate_test.moc"
