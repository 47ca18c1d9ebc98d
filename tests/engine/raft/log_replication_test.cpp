// Fetches, syncs, truncation and snapshots of the metadata log. Source: KIP-595, KIP-630.
#include "support/test_program.h"
#include "voter_fixture.h"

using namespace test;

namespace {

FetchResponse with_batch(int from, int to, int epoch) {
    return {.batches = {{Offset(from), Offset(to), LeaderEpoch(epoch)}}};
}

} // namespace

class LogReplicationTest : public QObject {
    Q_OBJECT
private slots:
    void an_invalid_or_diverging_fetch_acknowledges_nothing() {
        VoterFixture leader(Role::leader);
        leader.sync();

        QCOMPARE(leader.fetch(2, end_at(11, 5), 4).error, ErrorCode::fenced_leader_epoch);
        QCOMPARE(leader.fetch(2, end_at(11, 5), 6).error, ErrorCode::unknown_leader_epoch);
        for (const EndOffset from : {end_at(-1, 5), end_at(11, -1), end_at(11, 6)})
            QCOMPARE(leader.fetch(2, from).error, ErrorCode::invalid_request);

        QCOMPARE(leader.fetch(2, end_at(11, 4)).diverging, end_at(10, 4));
        QCOMPARE(leader.fetch(2, end_at(0, 3)).diverging, end_at(4, 2));
        QCOMPARE(leader.fetch(2, end_at(3, 0)).diverging, end_at(0, 0));

        QCOMPARE(leader.fetch(2, end_at(10, 4)).high_watermark.value, 0); // No record of epoch 5 yet.
        QCOMPARE(leader.fetch(2, end_at(11, 5), -1).high_watermark.value, 11);
    }
    void observers_read_only_committed_records_and_do_not_commit() {
        VoterFixture leader(Role::leader);
        leader.sync();

        for (const int replica : {-1, 0, 1}) leader.fetch(replica, end_at(11, 5));
        QCOMPARE(leader.fetch(0, end_at(0, 0)).read_limit.value, 0);
        leader.fetch(0, end_at(11, 4));

        const auto observers = leader.core.describe().observers;
        QCOMPARE(observers.size(), 1);
        QCOMPARE(observers[0].id, BrokerId(0));
        QCOMPARE(observers[0].log_end, Offset(0));
    }
    void a_voter_was_caught_up_when_it_has_the_log_end_of_its_previous_fetch() {
        VoterFixture leader(Role::leader);
        const Instant elected = leader.now;

        const auto caught_up_after = [&](EndOffset from, int log_end) {
            leader.core.appended(leader.now += 1ms, Offset(log_end));
            leader.fetch(2, from);
            return leader.core.describe().voters.at(1).last_caught_up;
        };

        QVERIFY(!caught_up_after(end_at(10, 4), 12));
        QVERIFY(!caught_up_after(end_at(11, 5), 13));
        QCOMPARE(caught_up_after(end_at(13, 5), 14), elected + 2ms);
        QCOMPARE(caught_up_after(end_at(14, 5), 14), elected + 4ms);

        VERIFY_EMPTY(VoterFixture(Role::follower).core.describe().voters);
    }
    void a_follower_backs_off_from_a_response_that_would_damage_its_log() {
        for (const FetchResponse& response :
             {with_batch(11, 12, 5), with_batch(9, 12, 5), with_batch(10, 10, 5), with_batch(10, 12, 3),
              with_batch(10, 12, 6), FetchResponse{.diverging = end_at(5, 4)},
              FetchResponse{.diverging = end_at(10, 4)}, FetchResponse{.snapshot = end_at(6, 4)},
              FetchResponse{.error = ErrorCode::invalid_request}}) {
            VoterFixture voter(Role::follower);
            voter.leader_responds({.high_watermark = Offset(6)});

            voter.leader_responds(response);
            QVERIFY(!voter.ready.append);
            QVERIFY(!voter.ready.truncate_to);
            QVERIFY(!voter.ready.fetch_snapshot);
            VERIFY_EMPTY(voter.ready.requests);

            voter.advance(20ms);
            voter.leader_responds({.diverging = end_at(6, 4)});
            QCOMPARE(voter.ready.truncate_to, Offset(6));
        }
    }
    void a_partial_sync_or_one_from_before_a_truncation_is_not_acknowledged() {
        VoterFixture voter(Role::follower);
        const auto old_version = voter.ready.log_version;

        voter.leader_responds({.diverging = end_at(4, 2)});
        voter.leader_responds(with_batch(4, 8, 5));
        voter.core.stored(voter.now, Offset(10), old_version);
        voter.core.stored(voter.now, Offset(7), voter.ready.log_version);
        VERIFY_EMPTY(voter.take().requests);

        voter.sync();
        QCOMPARE(std::get<FetchRequest>(voter.ready.requests.at(0).request).offset.value, 8);
    }
    void a_former_leader_syncs_its_records_before_it_fetches() {
        for (const bool synced : {false, true}) {
            VoterFixture voter(Role::leader);
            if (synced) voter.sync();

            voter.core.hand_over(voter.now, false);
            QCOMPARE(voter.take().must_sync, !synced);

            voter.respond(2, EndQuorumEpochResponse{.leader = BrokerId(2), .epoch = LeaderEpoch(6)});
            QCOMPARE(voter.ready.must_sync, !synced);
            QCOMPARE(voter.ready.requests.empty(), !synced);
        }
    }
    void after_a_failed_write_a_follower_fetches_again_and_a_leader_resigns() {
        VoterFixture voter(Role::follower), leader(Role::leader);
        voter.leader_responds(with_batch(10, 12, 5));
        voter.core.write_failed(voter.now, Offset(10));
        VERIFY_EMPTY(voter.take().requests);

        voter.advance(20ms);
        QCOMPARE(std::get<FetchRequest>(voter.ready.requests.at(0).request).offset.value, 10);

        leader.core.write_failed(leader.now, Offset(11));
        QCOMPARE(leader.core.role(), Role::resigned);
        leader.sync(); // Nothing was truncated, so the running sync still counts.
        QCOMPARE(leader.core.durable_end().value, 11);
    }
    void snapshot_chunks_count_as_contact_between_voters() {
        for (const bool downloading : {false, true}) {
            VoterFixture voter(Role::follower), leader(Role::leader);
            if (downloading) voter.leader_responds({.snapshot = end_at(20, 5)});
            QCOMPARE(voter.ready.requests.empty(), downloading);

            voter.advance(1s);
            voter.core.snapshot_progress(voter.now);
            QCOMPARE(voter.time_in_role() == 2s, downloading);

            leader.advance(1s);
            leader.core.snapshot_read_by(leader.now, BrokerId(downloading ? 2 : 9));
            QCOMPARE(leader.time_in_role(), Duration(downloading ? 3s : 2s));

            leader.core.snapshot_read_by(leader.now, BrokerId(2));
            leader.respond(3, EndQuorumEpochResponse{});
            QVERIFY(leader.core.handing_over()); // Voter 2 has not learned of the resignation.
        }
    }
    void a_leader_resigns_when_a_snapshot_replaces_its_log() {
        VoterFixture leader(Role::leader);
        leader.core.snapshot_installed(leader.now, end_at(20, 4));
        QCOMPARE(leader.core.role(), Role::resigned);
    }
    void deleting_a_prefix_keeps_the_epoch_of_every_later_position() {
        for (int first = 1; first <= 10; ++first) {
            LogView log = VoterFixture::state_before(Role::follower).log;
            log.set_snapshot(end_at(10, 4));
            log.set_start(Offset(first));
            log.append(LeaderEpoch(5), Offset(10));

            log.check_invariants();
            QCOMPARE(log.last(), end_at(10, 4));

            for (int offset = 0; offset <= 10; ++offset) {
                const Position found = log.find(Offset(offset), LeaderEpoch(offset <= 4 ? 2 : 4));
                QVERIFY(offset < first ? std::holds_alternative<BeforeStart>(found)
                                       : std::holds_alternative<Valid>(found));
                QVERIFY(std::holds_alternative<BeforeStart>(log.find(Offset(offset), LeaderEpoch(0))));
            }
        }
    }
    void the_high_watermark_stays_when_a_voter_loses_records() {
        VoterFixture leader(Role::leader);
        leader.core.appended(leader.now, Offset(12));
        leader.sync();
        for (const int offset : {12, 11})
            QCOMPARE(leader.fetch(2, end_at(offset, 5)).high_watermark.value, 12);
    }
    void a_resigned_leader_commits_nothing() {
        VoterFixture leader(Role::leader);
        leader.fetch(2, end_at(10, 4));
        leader.core.hand_over(leader.now, false);
        leader.sync();
        QCOMPARE(leader.core.high_watermark().value, 0);
    }
    void a_timed_out_fetch_is_repeated_at_once() {
        VoterFixture voter(Role::follower);
        voter.fail(2, Failure::timed_out);
        QCOMPARE(std::ssize(voter.ready.requests), 1);
    }
    void a_recovered_log_serves_records_that_its_snapshot_also_covers() {
        const LogView log(Offset(0), Offset(10), VoterFixture::state_before(Role::follower).log.starts(),
                          end_at(8, 4));
        QVERIFY(std::holds_alternative<Valid>(log.find(Offset(3), LeaderEpoch(2))));
    }
};

RIPARIUM_TEST(LogReplicationTest)
#include "log_replication_test.moc"
