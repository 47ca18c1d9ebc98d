#include "kafka/raft/quorum.h"
#include "support/test_program.h"

using base::BrokerId;
using base::Instant;
using base::LeaderEpoch;
using base::Offset;
using raft::Quorum;
using raft::Role;

namespace {

constexpr Instant start{std::chrono::seconds(100)};

raft::Settings lone_voter() {
    raft::Settings settings;
    settings.self = BrokerId(101);
    settings.voters = {BrokerId(101)};
    return settings;
}

/// A follower of 102 in epoch 5, one of three voters, with an empty log.
Quorum follower() {
    raft::Settings settings;
    settings.self = BrokerId(101);
    settings.voters = {BrokerId(101), BrokerId(102), BrokerId(103)};
    raft::Recovered recovered;
    recovered.state = {LeaderEpoch(5), BrokerId(102), base::no_broker};
    return {settings, recovered, base::Rng(1), start};
}

/// A response from `leader` in `epoch` with one committed record of epoch 4.
raft::FetchResponse fetched(int leader, int epoch) {
    raft::FetchResponse response;
    response.leader = BrokerId(leader);
    response.epoch = LeaderEpoch(epoch);
    response.high_watermark = Offset(1);
    response.batches = {{Offset(0), Offset(1), LeaderEpoch(4)}};
    return response;
}

} // namespace

class QuorumTest : public QObject {
    Q_OBJECT
private slots:
    void a_single_voter_elects_itself_immediately_and_commits_durable_records() {
        Quorum core(lone_voter(), {}, base::Rng(1), start);

        QVERIFY(core.has_ready());
        raft::Ready ready = core.take_ready();
        QVERIFY(ready.persist);
        QCOMPARE(ready.persist->epoch.value, 1);
        QCOMPARE(ready.persist->voted.value, 101);
        QCOMPARE(ready.persist->leader.value, 101);
        QVERIFY(ready.leader_change);
        QVERIFY(ready.must_sync);
        QCOMPARE(core.role(), Role::leader);
        QVERIFY(!ready.high_watermark);

        core.stored(start, Offset(1), ready.log_version);
        ready = core.take_ready();
        QCOMPARE(ready.high_watermark->value, 1);
        QVERIFY(!core.has_ready());

        core.appended(start, Offset(5));
        core.stored(start, Offset(4), ready.log_version);
        QCOMPARE(core.take_ready().high_watermark->value, 4);
    }
    void a_restarted_lone_leader_begins_a_new_epoch() {
        raft::Recovered recovered;
        recovered.state = {LeaderEpoch(7), BrokerId(101), BrokerId(101)};
        recovered.log = {Offset(0), Offset(9), {{LeaderEpoch(7), Offset(0)}}, {}};
        Quorum core(lone_voter(), recovered, base::Rng(1), start);
        const raft::Ready ready = core.take_ready();
        QCOMPARE(ready.persist->epoch.value, 8);
        QCOMPARE(ready.leader_change->at.value, 9);
    }
    void a_follower_ignores_fetch_responses_from_other_leaders_or_epochs() {
        Quorum core = follower();
        Instant now = start;

        const auto log_end_after = [&](const raft::FetchResponse& response) {
            const raft::Ready ready = core.take_ready();
            core.response(now, ready.requests.at(0).id, response);
            now += std::chrono::milliseconds(20);
            core.tick(now);
            return core.log().end().value;
        };

        QCOMPARE(log_end_after(fetched(102, 4)), 0);
        QCOMPARE(log_end_after(fetched(103, 5)), 0);
        QCOMPARE(log_end_after(fetched(102, 5)), 1);
    }
    void after_a_restart_a_voter_that_lost_its_log_cannot_elect_a_lagging_one() {
        raft::Settings settings;
        settings.self = BrokerId(101);
        settings.voters = {BrokerId(101), BrokerId(102), BrokerId(103)};
        settings.restart_grace = std::chrono::seconds(20);

        raft::Recovered recovered;
        recovered.state.epoch = LeaderEpoch(5);
        Quorum core(settings, recovered, base::Rng(1), start);
        Instant now = start;

        // Voter 102 has lost its folder and grants everything. Voter 103 has the complete log.
        const auto run_until = [&](Instant end, bool complete_voter_runs) {
            for (; now < end && core.role() != Role::leader; now += std::chrono::milliseconds(10)) {
                core.tick(now);
                for (const raft::Call& call : core.take_ready().requests) {
                    const bool granted = call.to == BrokerId(102);
                    if (granted || complete_voter_runs) {
                        core.response(now, call.id,
                                      raft::VoteResponse{kafka::ErrorCode::none, base::no_broker,
                                                         core.epoch(), granted});
                    }
                }
            }
        };

        run_until(start + std::chrono::seconds(10), true);
        run_until(start + std::chrono::seconds(19), false);
        QCOMPARE(core.epoch(), LeaderEpoch(5));

        run_until(start + std::chrono::seconds(30), false);
        QCOMPARE(core.role(), Role::leader);
    }
    void a_leaving_voter_never_becomes_a_candidate() {
        Quorum core = follower();
        (void)core.take_ready();
        core.hand_over(start, true);

        raft::VoteRequest newer;
        newer.voter = BrokerId(101);
        newer.candidate = BrokerId(103);
        newer.epoch = LeaderEpoch(6);
        core.request(start, 1, newer); // An epoch without a known leader.
        QCOMPARE(core.role(), Role::unattached);

        for (int second = 1; second < 60; ++second) core.tick(start + std::chrono::seconds(second));
        QCOMPARE(core.role(), Role::unattached);
        VERIFY_EMPTY(core.take_ready().requests);
    }
    void a_resigned_leader_retries_end_quorum_epoch_after_the_backoff() {
        raft::Settings settings;
        settings.self = BrokerId(101);
        settings.voters = {BrokerId(101), BrokerId(102)};
        raft::Recovered recovered;
        recovered.state = {LeaderEpoch(5), BrokerId(101), BrokerId(101)};

        Quorum core(settings, recovered, base::Rng(1), start);
        QCOMPARE(core.role(), Role::resigned);
        const auto requests = core.take_ready().requests;
        QCOMPARE(requests.size(), std::size_t{1});

        core.failed(start, requests[0].id, raft::Failure::gone);
        VERIFY_EMPTY(core.take_ready().requests);

        core.tick(start + settings.retry_backoff);
        QCOMPARE(core.take_ready().requests.size(), std::size_t{1});
    }
};

RIPARIUM_TEST(QuorumTest)
#include "quorum_test.moc"
