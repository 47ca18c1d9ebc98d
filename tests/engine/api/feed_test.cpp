#include "api/feed.h"
#include "support/test_program.h"

#include <atomic>
#include <thread>

namespace {

api::TopicRow topic(const char* name, std::int32_t partitions) {
    api::TopicRow row;
    row.name = name;
    row.partitions = partitions;
    return row;
}

} // namespace

class FeedTest : public QObject {
    Q_OBJECT
private slots:
    void rows_coalesce_and_the_latest_wins() {
        api::Feed feed;
        for (int i = 1; i <= 1000; ++i) feed.put(topic("orders", i));
        const api::Batch batch = feed.drain();
        QVERIFY(batch.full);
        QCOMPARE(batch.topics.size(), std::size_t{1});
        QCOMPARE(batch.topics[0].partitions, 1000);
        VERIFY_EMPTY(feed.drain());
    }
    void a_removed_row_is_reported_by_key_only() {
        api::Feed feed;
        feed.put(topic("orders", 1));
        feed.remove(api::TopicKey{"orders"});
        const api::Batch batch = feed.drain();
        VERIFY_EMPTY(batch.topics);
        QCOMPARE(batch.removed_topics.size(), std::size_t{1});
    }
    void events_keep_their_order_and_dropped_events_are_counted() {
        api::Feed feed;
        const auto total = static_cast<int>(api::Feed::max_events) + 10;
        for (int i = 0; i < total; ++i) feed.event(api::ControllerElected{i, i}, i);
        const api::Batch batch = feed.drain();
        QCOMPARE(batch.events.size(), api::Feed::max_events);
        QCOMPARE(batch.events_dropped, std::uint64_t{10});
        QCOMPARE(std::get<api::ControllerElected>(batch.events.front().body).epoch, 10);
        QCOMPARE(std::get<api::ControllerElected>(batch.events.back().body).epoch, total - 1);
    }
    void the_wake_callback_runs_once_per_drain() {
        api::Feed feed;
        int wakes = 0;
        feed.set_wake([&] { ++wakes; });

        feed.put(topic("a", 1));
        feed.put(topic("b", 1));
        feed.respond(1, api::Done{});
        QCOMPARE(wakes, 1);

        (void)feed.drain();
        feed.put(topic("a", 2));
        QCOMPARE(wakes, 2);
    }
    void a_wake_callback_set_late_runs_for_pending_rows() {
        api::Feed feed;
        feed.put(topic("a", 1));
        int wakes = 0;
        feed.set_wake([&] { ++wakes; });
        QCOMPARE(wakes, 1);
    }
    void clearing_the_wake_callback_waits_for_a_running_call() {
        api::Feed feed;
        std::atomic<bool> inside{false};
        std::atomic<bool> release{false};
        std::atomic<bool> finished{false};

        feed.set_wake([&] {
            inside = true;
            inside.notify_all();
            release.wait(false);
            finished = true;
        });

        std::thread engine([&] { feed.put(topic("a", 1)); });
        inside.wait(false);

        std::thread releaser([&] {
            release = true;
            release.notify_all();
        });
        feed.set_wake({});
        QVERIFY(finished);

        engine.join();
        releaser.join();
    }
    void reset_discards_rows_and_marks_the_next_batch_as_full() {
        api::Feed feed;
        feed.put(topic("a", 1));
        (void)feed.drain();
        feed.put(topic("b", 1));
        feed.reset();
        const api::Batch batch = feed.drain();
        QVERIFY(batch.full);
        VERIFY_EMPTY(batch.topics);
    }
};

RIPARIUM_TEST(FeedTest)
#include "feed_test.moc"
