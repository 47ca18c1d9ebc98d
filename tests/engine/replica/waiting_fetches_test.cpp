#include "kafka/replica/waiting_fetches.h"
#include "support/test_program.h"

using base::Instant;
using replica::TopicPartitionId;
using replica::WaitingFetches;
using Ids = std::vector<WaitingFetches::FetchId>;

namespace {

constexpr Instant soon{std::chrono::seconds(1)};
constexpr Instant a_moment_later{std::chrono::seconds(2)};
const TopicPartitionId p0{base::Uuid::metadata_topic(), 0};
const TopicPartitionId p1{base::Uuid::metadata_topic(), 1};

} // namespace

class WaitingFetchesTest : public QObject {
    Q_OBJECT
private slots:
    void an_append_wakes_the_fetch_that_it_satisfies() {
        WaitingFetches waiting;
        waiting.wait(1, {p0}, 1, a_moment_later);
        waiting.wait(2, {p0}, 100, a_moment_later);
        QCOMPARE(waiting.readable(p0, 60), Ids{1});
        QCOMPARE(waiting.readable(p0, 60), Ids{2});
        QCOMPARE(waiting.size(), std::size_t{0});
    }
    void min_bytes_is_summed_over_all_partitions_of_a_fetch() {
        WaitingFetches waiting;
        waiting.wait(1, {p0, p1}, 100, a_moment_later);
        VERIFY_EMPTY(waiting.readable(p0, 50));
        QCOMPARE(waiting.readable(p1, 50), Ids{1});
        VERIFY_EMPTY(waiting.readable(p0, 50));
    }
    void a_partition_listed_twice_in_a_fetch_counts_once() {
        WaitingFetches waiting;
        waiting.wait(1, {p0, p0}, 100, a_moment_later);
        VERIFY_EMPTY(waiting.readable(p0, 60));
        QCOMPARE(waiting.readable(p0, 60), Ids{1});
    }
    void fetches_expire_in_deadline_order() {
        WaitingFetches waiting;
        waiting.wait(1, {p0}, 1, a_moment_later);
        waiting.wait(2, {p1}, 1, soon);
        QCOMPARE(waiting.next_deadline(), soon);
        QCOMPARE(waiting.expire(soon), Ids{2});
        QCOMPARE(waiting.expire(a_moment_later), Ids{1});
        QCOMPARE(waiting.next_deadline(), Instant::max());
    }
    void a_partition_change_wakes_all_of_its_fetches() {
        WaitingFetches waiting;
        waiting.wait(1, {p0}, 1, a_moment_later);
        waiting.wait(2, {p1}, 1, a_moment_later);
        QCOMPARE(waiting.changed(p0), Ids{1});
        QCOMPARE(waiting.size(), std::size_t{1});
    }
    void a_forgotten_fetch_is_never_woken() {
        WaitingFetches waiting;
        waiting.wait(1, {p0}, 1, a_moment_later);
        waiting.forget(1);
        waiting.forget(1);
        VERIFY_EMPTY(waiting.readable(p0, 10));
        waiting.check_invariants();
    }
};

RIPARIUM_TEST(WaitingFetchesTest)
#include "waiting_fetches_test.moc"
