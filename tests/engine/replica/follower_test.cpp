#include "kafka/replica/follower.h"
#include "kafka/replica/read_replica.h"
#include "support/test_program.h"
#include "transcripts/replica/world.h"

using base::BrokerId;
using base::Instant;
using base::LeaderEpoch;
using base::Offset;
using kafka::ErrorCode;
using replica::EpochEnd;
using replica::Follower;
using replica::FollowerStep;
using replica::LeaderResponse;
using transcripts::ListLog;
using Do = replica::FollowerStep::Do;

namespace {

const Instant follower_start{std::chrono::seconds(100)};

/// A log with one record per listed epoch.
ListLog log_of(const std::vector<std::int32_t>& epochs) {
    ListLog log;
    std::uint64_t serial = 0;
    for (const std::int32_t epoch : epochs) log.append({epoch, ++serial});
    return log;
}

EpochEnd end(std::int32_t epoch, std::int64_t offset) {
    return {LeaderEpoch(epoch), Offset(offset)};
}

FollowerStep step(const ListLog& log, const LeaderResponse& response, Follower& follower) {
    return follower.handle_response(follower.fetch_state(log, Offset(0)), response, log, follower_start);
}

} // namespace

class FollowerTest : public QObject {
    Q_OBJECT
private slots:
    void a_follower_diverges_when_its_epoch_ended_earlier_on_the_leader() {
        const ListLog log = log_of({1, 1, 3});
        QVERIFY(!replica::divergence(log, LeaderEpoch(1), Offset(2)));
        QCOMPARE(replica::divergence(log, LeaderEpoch(1), Offset(3)), std::optional(end(1, 2)));
        QCOMPARE(replica::divergence(log, LeaderEpoch(2), Offset(2)), std::optional(end(1, 2)));
        QVERIFY(!replica::divergence(log, base::no_epoch, Offset(9)));
    }
    void a_shared_epoch_is_truncated_to_the_lower_end_offset() {
        const ListLog log = log_of({1, 1, 1, 2});
        QCOMPARE(replica::truncation_point(log, end(1, 2)).value, 2);
        QCOMPARE(replica::truncation_point(log, end(1, 9)).value, 3);
    }
    void an_epoch_unknown_to_the_follower_truncates_to_the_end_of_its_previous_epoch() {
        const ListLog log = log_of({1, 1, 4, 4});
        QCOMPARE(replica::truncation_point(log, end(3, 7)).value, 2);
    }
    void a_log_below_the_leaders_log_start_is_reset() {
        ListLog log = log_of({1, 1});
        Follower follower(BrokerId(2), LeaderEpoch(5));
        const auto done = step(
            log,
            {.code = ErrorCode::offset_out_of_range, .high_watermark = Offset(90), .log_start = Offset(40)},
            follower);
        QCOMPARE(done.what, Do::start_over);
        QCOMPARE(done.at.value, 40);
    }
    void a_log_beyond_the_leaders_end_is_truncated_to_the_leaders_high_watermark() {
        const ListLog log = log_of({1, 1, 1});
        Follower follower(BrokerId(2), LeaderEpoch(5));
        const auto done = step(
            log,
            {.code = ErrorCode::offset_out_of_range, .high_watermark = Offset(2), .log_start = Offset(0)},
            follower);
        QCOMPARE(done.what, Do::truncate);
        QCOMPARE(done.at.value, 2);
    }
    void an_offset_that_moved_to_the_remote_tier_restarts_the_log_without_backoff() {
        Follower follower(BrokerId(2), LeaderEpoch(5));
        QCOMPARE(step(log_of({1}), {.code = ErrorCode::offset_moved_to_tiered_storage}, follower).what,
                 Do::restart_from_remote);
        QCOMPARE_LE(follower.fetch_at(), follower_start);
    }
    void a_log_is_never_truncated_inside_its_remote_part() {
        struct OffloadedLog final : ListLog {
            OffloadedLog() : ListLog(log_of({1, 1, 1, 1})) {}
            Offset local_log_start() const override { return Offset(2); }
        } const log;
        Follower follower(BrokerId(2), LeaderEpoch(5));
        QCOMPARE(step(log, {.diverging = end(1, 2)}, follower).what, Do::truncate);
        QCOMPARE(step(log, {.diverging = end(1, 1)}, follower).what, Do::restart_from_remote);
        QCOMPARE(step(log, {.diverging = end(1, 0)}, follower).what, Do::truncate);
    }
    void a_stale_response_is_ignored() {
        ListLog log = log_of({1});
        Follower follower(BrokerId(2), LeaderEpoch(5));
        const auto fetch_state = follower.fetch_state(log, Offset(0));
        log.append({1, 9});
        QCOMPARE(follower.handle_response(fetch_state, {}, log, follower_start).what, Do::nothing);
        Follower next(BrokerId(3), LeaderEpoch(6));
        QCOMPARE(next.handle_response(fetch_state, {}, log_of({1}), follower_start).what, Do::nothing);
    }
    void errors_are_retried_with_exponential_backoff() {
        const ListLog log = log_of({1});
        Follower follower(BrokerId(2), LeaderEpoch(5));
        QCOMPARE_LE(follower.fetch_at(), follower_start);

        base::Duration last{};
        for (int i = 0; i < 10; ++i) {
            step(log, {.code = ErrorCode::not_leader_or_follower}, follower);
            const base::Duration pause = follower.fetch_at() - follower_start;
            if (pause != std::chrono::seconds(1)) QCOMPARE_GT(pause, last);
            last = pause;
        }
        QCOMPARE(last, base::Duration(std::chrono::seconds(1)));

        follower.succeeded();
        QCOMPARE_LE(follower.fetch_at(), follower_start);
    }
    void a_fenced_follower_waits_for_metadata() {
        const ListLog log = log_of({1});
        Follower follower(BrokerId(2), LeaderEpoch(5));
        step(log, {.code = ErrorCode::fenced_leader_epoch}, follower);
        QCOMPARE(follower.fetch_at(), Instant::max());
    }
    void consumers_read_from_the_most_caught_up_replica_in_their_rack() {
        const std::vector<replica::ReplicaRack> racks{
            {BrokerId(1), "a"}, {BrokerId(2), "b"}, {BrokerId(3), "b"}, {BrokerId(4), "c"}};
        const auto row = [](std::int32_t id, std::int64_t log_end, bool in_sync = true) {
            return replica::Progress{
                .id = BrokerId(id), .leader = id == 1, .in_sync = in_sync, .log_end = Offset(log_end)};
        };
        const std::vector rows{row(1, 10), row(2, 8), row(3, 9), row(4, 10, false)};

        const auto choose = [&](std::string_view rack, std::int64_t from) {
            return replica::preferred_read_replica(rack, Offset(from), racks, rows);
        };

        QCOMPARE(choose("b", 5), std::optional(BrokerId(3)));
        QCOMPARE(choose("b", 10), std::nullopt); // No replica in that rack has the offset yet.
        QCOMPARE(choose("a", 5), std::optional(BrokerId(1)));
        QCOMPARE(choose("c", 5), std::nullopt); // That replica is not in the ISR.
        QCOMPARE(choose("", 5), std::nullopt);
        QCOMPARE(choose("z", 5), std::nullopt);
    }
    void offset_out_of_range_changes_the_log_only_if_the_leaders_offsets_explain_it() {
        struct Case {
            int log_start, high_watermark;
            Do what;
        };

        for (const Case& one :
             {Case{3, 3, Do::nothing}, {-1, 2, Do::nothing}, {0, -1, Do::nothing}, {0, 0, Do::start_over}}) {
            Follower follower(BrokerId(2), LeaderEpoch(5));
            const LeaderResponse response{ErrorCode::offset_out_of_range, Offset(one.high_watermark),
                                          Offset(one.log_start)};
            QCOMPARE(step(log_of({1, 1, 1}), response, follower).what, one.what);
        }
    }
    void end_offsets_are_compared_only_within_one_epoch() {
        QCOMPARE(replica::truncation_point(log_of({1, 1, 1}), end(2, 2)).value, 2);
        QCOMPARE(replica::truncation_point(log_of({1, 1, 1, 4}), end(2, 2)).value, 3);
        QVERIFY(!replica::divergence(log_of({1}), LeaderEpoch(2), Offset(1)));
    }
    void a_read_replica_has_the_offset_and_the_leader_is_preferred() {
        const std::vector<replica::Progress> rows{{BrokerId(2), false, true, Offset(9), Offset(4)},
                                                  {BrokerId(3), false, true, Offset(8), Offset(4)},
                                                  {BrokerId(4), false, true},
                                                  {BrokerId(1), true, true, Offset(9)}};
        std::vector<replica::ReplicaRack> racks{{BrokerId(2), "a"}, {BrokerId(3), "a"}, {BrokerId(4), "a"}};

        for (int offset = 0; offset <= 10; ++offset) {
            QCOMPARE(replica::preferred_read_replica("a", Offset(offset), racks, rows)
                         .value_or(base::no_broker)
                         .value,
                     offset >= 4 && offset <= 9 ? 2 : -1);
        }

        racks.push_back({BrokerId(1), "a"});
        QCOMPARE(replica::preferred_read_replica("a", Offset(5), racks, rows), BrokerId(1));
        QVERIFY(!replica::preferred_read_replica("", Offset(5), {{BrokerId(2), ""}}, rows));
    }
};

RIPARIUM_TEST(FollowerTest)
#include "follower_test.moc"
