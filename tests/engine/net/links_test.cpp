#include "io/net/faults/links.h"
#include "support/test_program.h"

using namespace std::chrono_literals;
using net::Links;
using net::LinkState;

namespace {

LinkState with_latency(base::Duration latency) {
    LinkState state;
    state.latency = latency;
    return state;
}
LinkState with_bandwidth(std::uint64_t bandwidth) {
    LinkState state;
    state.bandwidth = bandwidth;
    return state;
}
LinkState cut_link() {
    LinkState state;
    state.cut = true;
    return state;
}
const base::Instant start{1h};

} // namespace

class LinksTest : public QObject {
    Q_OBJECT
private slots:
    void links_are_healthy_by_default() {
        Links links;
        QVERIFY(!links.faulty());
        QVERIFY(links.state(1, 2).healthy());
        QCOMPARE(links.arrival(1, 2, 1 << 20, start), start);
    }

    void a_cut_applies_to_one_direction_only() {
        Links links;
        links.set(1, 2, cut_link());
        QVERIFY(links.faulty());
        QVERIFY(links.cut(1, 2));
        QVERIFY(!links.cut(2, 1));
        links.set(1, 2, {});
        QVERIFY(!links.faulty());
    }

    void a_cut_az_is_cut_from_all_others_and_from_clients_but_not_from_itself() {
        Links links;
        links.set(1, 2, with_latency(5ms));

        links.cut_az(2, true);
        QVERIFY(links.cut(1, 2));
        QVERIFY(links.cut(2, 3));
        QVERIFY(links.cut(net::outside, 2));
        QVERIFY(!links.cut(2, 2));
        QVERIFY(!links.cut(1, 3));

        links.cut_az(2, false);
        QVERIFY(!links.cut(1, 2));
        QCOMPARE(links.state(1, 2).latency, base::Duration(5ms)); // The link keeps its own settings.

        links.heal();
        QVERIFY(!links.faulty());
    }

    void latency_is_added_once_per_direction() {
        Links links;
        links.set_both(1, 2, with_latency(20ms));
        const base::Instant there = links.arrival(1, 2, 100, start);
        QCOMPARE(there, start + 20ms);
        QCOMPARE(links.arrival(2, 1, 100, there), start + 40ms);
    }

    void bandwidth_is_shared_by_all_traffic_on_a_link() {
        Links links;
        links.set(1, 2, with_bandwidth(1'000'000));
        QCOMPARE(links.arrival(1, 2, 100'000, start), start + 100ms);
        QCOMPARE(links.arrival(1, 2, 100'000, start), start + 200ms);
        // Unused bandwidth does not accumulate.
        QCOMPARE(links.arrival(1, 2, 100'000, start + 1s), start + 1s + 100ms);
    }

    void packet_loss_appears_as_retransmission_delays_at_the_configured_rate() {
        Links links(42);
        LinkState state;
        state.loss = 0.1;
        links.set(1, 2, state);

        int delayed = 0;
        for (int i = 0; i < 2000; ++i) {
            const base::Duration delay = links.arrival(1, 2, 100, start) - start;
            if (delay != 0ms) QCOMPARE_GE(delay, 200ms);
            if (delay > 0ms) ++delayed;
        }

        QCOMPARE_GT(delayed, 140);
        QCOMPARE_LT(delayed, 260);
    }

    void the_same_seed_loses_the_same_packets() {
        LinkState state;
        state.loss = 0.3;
        Links one(7);
        Links other(7);
        one.set(1, 2, state);
        other.set(1, 2, state);
        for (int i = 0; i < 100; ++i)
            QCOMPARE(one.arrival(1, 2, 5000, start), other.arrival(1, 2, 5000, start));
    }

    void total_packet_loss_counts_as_a_cut() {
        Links links;
        LinkState state;
        state.loss = 1.5;
        links.set(1, 2, state);
        QVERIFY(links.cut(1, 2));
    }

    void a_listener_has_the_az_of_its_node() {
        Links links;
        links.place({"127.10.2.1", 9092}, 2);
        QCOMPARE(links.az_of({"127.10.2.1", 9092}), 2);
        QCOMPARE(links.az_of({"127.10.2.1", 40000}), net::outside);
    }

    void a_watch_is_notified_of_every_change_until_it_is_destroyed() {
        Links links;
        int notifications = 0;
        auto watch = links.watch([&] { ++notifications; });

        links.set(1, 2, cut_link());
        links.heal();
        QCOMPARE(notifications, 2);

        watch.reset();
        links.cut_az(1, true);
        QCOMPARE(notifications, 2);
    }
};

RIPARIUM_TEST(LinksTest)
#include "links_test.moc"
