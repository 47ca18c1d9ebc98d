#ifndef Q_MOC_RUN
#include "kafka/shares/share_sessions.h"
#include "support/test_program.h"
#endif

#include <limits>

using kafka::ErrorCode;
using shares::Member;
using shares::ShareSessions;
using shares::TopicPartition;

namespace {

const base::TopicId topic = base::Uuid::metadata_topic();
const Member a{"g", "a"};
const Member b{"g", "b"};

ShareSessions::PartitionChanges changes_of(std::vector<std::int32_t> partitions,
                                           std::vector<std::int32_t> forgotten = {}) {
    ShareSessions::PartitionChanges changes;
    for (const std::int32_t partition : partitions) changes.added.push_back({topic, partition});
    for (const std::int32_t partition : forgotten) changes.forgotten.push_back({topic, partition});
    return changes;
}

std::vector<std::int32_t> partitions_in_fetch_order(ShareSessions& sessions, const Member& member) {
    std::vector<std::int32_t> partitions;
    for (const auto* item : sessions.find(member)->rotated_items()) partitions.push_back(item->key.partition);
    return partitions;
}

} // namespace

class ShareSessionsTest : public QObject {
    Q_OBJECT
private slots:

    void a_session_tracks_added_and_forgotten_partitions() {
        ShareSessions sessions(10);
        QCOMPARE(sessions.fetch(a, 0, 1, changes_of({0, 1, 2})), ErrorCode::none);
        QCOMPARE(sessions.fetch(a, 1, 1, changes_of({5}, {1})), ErrorCode::none);
        auto partitions = partitions_in_fetch_order(sessions, a);
        std::ranges::sort(partitions);
        QCOMPARE(partitions, (std::vector<std::int32_t>{0, 2, 5}));
    }

    void the_partition_order_rotates_with_each_fetch() {
        ShareSessions sessions(10);
        std::vector<std::int32_t> first;
        for (std::int32_t epoch = 0; epoch < 4; ++epoch) {
            QCOMPARE(sessions.fetch(a, epoch, 1, epoch == 0 ? changes_of({0, 1, 2}) : changes_of({})),
                     ErrorCode::none);
            first.push_back(partitions_in_fetch_order(sessions, a).front());
        }
        QCOMPARE(first, (std::vector<std::int32_t>{1, 2, 0, 1}));
    }

    void a_repeated_session_epoch_is_rejected() {
        ShareSessions sessions(10);
        QCOMPARE(sessions.fetch(a, 1, 1, changes_of({0})), ErrorCode::share_session_not_found);
        QCOMPARE(sessions.fetch(a, 0, 1, changes_of({0})), ErrorCode::none);
        QCOMPARE(sessions.fetch(a, 1, 1, changes_of({})), ErrorCode::none);
        QCOMPARE(sessions.fetch(a, 1, 1, changes_of({})), ErrorCode::invalid_share_session_epoch);

        QCOMPARE(sessions.acknowledge(a, 2), ErrorCode::none);
        QCOMPARE(sessions.fetch(a, 3, 1, changes_of({})), ErrorCode::none);
        QCOMPARE(sessions.acknowledge(a, 0), ErrorCode::invalid_share_session_epoch);
        QCOMPARE(sessions.acknowledge(b, 1), ErrorCode::share_session_not_found);
    }

    void the_session_epoch_wraps_to_one() {
        ShareSessions sessions(10);
        (void)sessions.fetch(a, 0, 1, changes_of({0}));
        sessions.find(a)->epoch = std::numeric_limits<std::int32_t>::max();
        QCOMPARE(sessions.acknowledge(a, std::numeric_limits<std::int32_t>::max()), ErrorCode::none);
        QCOMPARE(sessions.acknowledge(a, 1), ErrorCode::none);
    }

    void the_initial_fetch_may_not_carry_acknowledgements() {
        ShareSessions sessions(10);
        auto changes = changes_of({0});
        changes.acknowledges = true;
        QCOMPARE(sessions.fetch(a, 0, 1, changes), ErrorCode::invalid_request);
        QCOMPARE(sessions.size(), std::size_t(0));
    }

    void the_final_fetch_keeps_the_session_until_it_is_closed() {
        ShareSessions sessions(10);
        QCOMPARE(sessions.fetch(a, -1, 1, changes_of({})), ErrorCode::share_session_not_found);
        (void)sessions.fetch(a, 0, 1, changes_of({0}));
        QCOMPARE(sessions.fetch(a, -1, 1, changes_of({})), ErrorCode::none);
        QVERIFY(sessions.find(a));
        sessions.close(a);
        QCOMPARE(sessions.acknowledge(a, -1), ErrorCode::share_session_not_found);
    }

    void the_number_of_sessions_is_limited() {
        ShareSessions sessions(1);
        QCOMPARE(sessions.fetch(a, 0, 1, changes_of({0})), ErrorCode::none);
        QCOMPARE(sessions.fetch(b, 0, 2, changes_of({0})), ErrorCode::share_session_limit_reached);
        QCOMPARE(sessions.fetch(a, 0, 1, changes_of({0})), ErrorCode::none); // Replaces its own session.
        QCOMPARE(sessions.opened_on(1), std::vector<Member>{a});
        QCOMPARE(sessions.opened_on(2), std::vector<Member>{});
    }
};

RIPARIUM_TEST(ShareSessionsTest)
#include "share_sessions_test.moc"
