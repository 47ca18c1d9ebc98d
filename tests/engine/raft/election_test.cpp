// Votes, pre-votes, leader announcements and their timers. Source: KIP-595, KIP-996.
#include "support/test_program.h"
#include "voter_fixture.h"

using namespace test;

class ElectionTest : public QObject {
    Q_OBJECT
private slots:
    void an_invalid_vote_request_changes_nothing() {
        VoterFixture voter(Role::unattached);

        QCOMPARE(voter.request_vote(2, 4, end_at(10, 3)).error, ErrorCode::fenced_leader_epoch);
        QCOMPARE(voter.request_vote(2, 6, end_at(10, 4), false, 3).error, ErrorCode::invalid_voter_key);
        for (const int candidate : {1, 9}) {
            QCOMPARE(voter.request_vote(candidate, 6, end_at(10, 4)).error,
                     ErrorCode::inconsistent_voter_set);
        }
        for (const EndOffset log : {end_at(-1, 4), end_at(10, -1), end_at(10, 6)})
            QCOMPARE(voter.request_vote(2, 6, log).error, ErrorCode::invalid_request);
        QCOMPARE(voter.core.epoch().value, 5);

        QVERIFY(voter.request_vote(2, 6, end_at(10, 4), false, -1).granted); // Vote v0 names no voter.
    }
    void a_candidates_log_is_compared_by_epoch_and_then_by_offset() {
        for (const bool pre_vote : {false, true}) {
            for (const int epoch : {3, 4, 5}) {
                for (const int offset : {9, 10, 11}) {
                    VoterFixture voter(Role::unattached);
                    const bool complete = std::pair(epoch, offset) >= std::pair(4, 10);
                    QCOMPARE(voter.request_vote(2, 6, end_at(offset, epoch), pre_vote).granted, complete);
                    QCOMPARE(voter.ready.persist.value().voted.value, complete && !pre_vote ? 2 : -1);
                }
            }
        }
    }
    void a_voter_votes_once_per_epoch_and_only_without_a_leader() {
        for (const Role role : {Role::follower, Role::candidate, Role::leader, Role::resigned})
            QVERIFY(!VoterFixture(role).request_vote(3, 5, end_at(99, 4)).granted);

        VoterFixture timed_out(Role::follower);
        timed_out.time_in_role();
        QVERIFY(!timed_out.request_vote(3, 5, end_at(99, 4)).granted);

        for (const Role role : {Role::unattached, Role::prospective}) {
            VoterFixture voter(role);
            QVERIFY(voter.request_vote(2, 5, end_at(10, 4)).granted);
            QVERIFY(voter.reported(Event::voted));
            QCOMPARE(voter.core.role(), Role::unattached);

            QVERIFY(!voter.request_vote(3, 5, end_at(10, 4)).granted);
            QVERIFY(voter.request_vote(2, 5, end_at(10, 4)).granted);
            VERIFY_EMPTY(voter.ready.events);

            voter.core.request(voter.now, 2,
                               BeginQuorumEpochRequest{BrokerId(1), BrokerId(3), LeaderEpoch(5)});
            QCOMPARE(voter.take().persist.value().voted.value, 2);
            QVERIFY(!voter.request_vote(2, 5, end_at(10, 4)).granted);
        }
    }
    void a_pre_vote_is_rejected_while_the_leader_is_alive() {
        QVERIFY(!VoterFixture(Role::leader).request_vote(3, 5, end_at(11, 5), true).granted);

        VoterFixture voter(Role::follower);
        const auto grants = [&] { return voter.request_vote(3, 5, end_at(10, 4), true).granted; };
        QVERIFY(grants());

        voter.leader_responds({});
        for (int i = 0; i < 2; ++i) voter.fail(2, Failure::timed_out);
        voter.fail(2);
        QVERIFY(!grants());

        voter.wake();
        voter.fail(2);
        QVERIFY(grants());
    }
    void only_a_successful_vote_response_counts() {
        VoterFixture voter(Role::candidate);
        voter.respond(2, VoteResponse{.error = ErrorCode::invalid_request, .granted = true});
        voter.respond(3, EndQuorumEpochResponse{});
        QCOMPARE(voter.core.role(), Role::candidate);
        voter.vote_from(3, true);
        QCOMPARE(voter.ready.leader_change.value().granting, (std::vector{BrokerId(1), BrokerId(3)}));
    }
    void a_candidate_that_lost_backs_off_and_starts_with_a_pre_vote() {
        VoterFixture voter(Role::candidate);
        for (const int from : {2, 3}) voter.vote_from(from, false);
        QVERIFY(voter.reported(Event::election_lost));
        QCOMPARE_LT(voter.time_in_role(), 1s);
        QCOMPARE(voter.core.role(), Role::prospective);
        for (const int from : {2, 3}) voter.vote_from(from, false);
        QCOMPARE(voter.core.role(), Role::unattached);
        QCOMPARE(voter.core.epoch().value, 5);
    }
    void a_failed_vote_request_is_retried_after_the_backoff() {
        VoterFixture voter(Role::candidate);
        voter.vote_from(2, false);
        voter.fail(3);
        VERIFY_EMPTY(voter.ready.requests);
        voter.advance(20ms);
        QCOMPARE(voter.ready.requests.at(0).to.value, 3);
    }
    void begin_quorum_epoch_cannot_install_an_invalid_or_second_leader() {
        VoterFixture voter(Role::follower);
        const auto announce = [&](int leader, int epoch, int to = 1) {
            return voter
                .send<BeginQuorumEpochResponse>(
                    BeginQuorumEpochRequest{BrokerId(to), BrokerId(leader), LeaderEpoch(epoch)})
                .error;
        };

        QCOMPARE(announce(3, 4), ErrorCode::fenced_leader_epoch);
        QCOMPARE(announce(3, 6, 2), ErrorCode::invalid_voter_key);
        QCOMPARE(announce(9, 6), ErrorCode::inconsistent_voter_set);
        QCOMPARE(announce(1, 6), ErrorCode::invalid_request);
        QCOMPARE(announce(3, 5), ErrorCode::invalid_request);

        QCOMPARE(announce(2, 5), ErrorCode::none);
        QVERIFY(!voter.ready.leadership);

        QCOMPARE(announce(3, 6, -1), ErrorCode::none);
        QCOMPARE(voter.core.leader().value, 3);
    }
    void end_quorum_epoch_starts_elections_in_the_order_of_the_successors() {
        const auto check = [](int leader, int epoch, std::vector<BrokerId> successors, Duration earliest,
                              Duration latest, ErrorCode error = ErrorCode::none) {
            VoterFixture voter(Role::follower);
            const EndQuorumEpochRequest request{BrokerId(leader), LeaderEpoch(epoch), std::move(successors)};
            if (voter.send<EndQuorumEpochResponse>(request).error != error) return false;
            const Duration delay = voter.core.role() == Role::follower ? voter.time_in_role() : 0s;
            return earliest <= delay && delay <= latest;
        };

        QVERIFY(check(2, 5, {BrokerId(1)}, 0s, 0s));
        QVERIFY(check(2, 5, {BrokerId(3), BrokerId(1)}, 500ms, 500ms));
        QVERIFY(check(2, 5, {}, 1s, 2s));
        QVERIFY(check(3, 5, {BrokerId(1)}, 2s, 3s));
        QVERIFY(check(2, 4, {BrokerId(1)}, 2s, 3s, ErrorCode::fenced_leader_epoch));
        for (const int leader : {1, 9})
            QVERIFY(check(leader, 6, {}, 2s, 3s, ErrorCode::inconsistent_voter_set));
    }
    void a_response_reveals_the_leader_unless_it_is_stale_or_invalid() {
        for (const Role role : {Role::prospective, Role::candidate}) {
            for (const int epoch : {4, 5, 6}) {
                for (const int leader : {1, 3, 9}) {
                    VoterFixture voter(role);
                    voter.respond(2, VoteResponse{.leader = BrokerId(leader), .epoch = LeaderEpoch(epoch)});
                    QCOMPARE(voter.core.leader().value, leader == 3 && epoch >= 5 ? 3 : -1);
                    QCOMPARE(voter.core.epoch().value, std::max(epoch, 5));
                }
            }
        }
    }
    void after_a_restart_the_voter_with_the_longer_log_starts_an_election() {
        for (const Role role : {Role::unattached, Role::follower, Role::resigned, Role::prospective}) {
            VoterFixture voter(role, {.restart_grace = 20s});
            voter.request_vote(3, 5, end_at(10, 4), true);
            voter.request_vote(3, 5, end_at(9, 4));
            QCOMPARE(voter.core.role(), role);

            voter.request_vote(3, 5, end_at(9, 4), true);
            QCOMPARE(voter.core.role(), Role::prospective);
            QCOMPARE(voter.ready.leadership.has_value(), role != Role::prospective);
            QCOMPARE_GT(voter.ready.wake_at, voter.now);

            VoterFixture without_grace(role);
            without_grace.request_vote(3, 5, end_at(9, 4), true);
            QCOMPARE(without_grace.core.role(), role);
        }
    }
    void after_a_restart_only_the_pre_vote_must_be_unanimous() {
        for (const bool granted : {false, true}) {
            VoterFixture voter(Role::prospective, {.restart_grace = 20s});
            voter.vote_from(2, true);
            QCOMPARE(voter.core.role(), Role::prospective);
            voter.vote_from(3, granted);
            voter.vote_from(2, true);
            QCOMPARE(voter.core.role(), granted ? Role::leader : Role::unattached);
        }
    }
    void only_a_new_cluster_elects_without_waiting() {
        VoterFixture fresh(Recovered{}, {.restart_grace = 20s});
        fresh.vote_from(2, true);
        QCOMPARE(fresh.core.role(), Role::candidate);
        for (const Recovered& used : {Recovered{{LeaderEpoch(1)}}, Recovered{{.voted = BrokerId(2)}},
                                      Recovered{{}, {Offset(0), Offset(1), {EpochStart{}}, {}}}})
            QCOMPARE(VoterFixture(used).core.role(), Role::unattached);
    }
    void a_lost_quorum_state_is_restored_from_the_log() {
        const VoterFixture voter(Recovered{{}, VoterFixture::state_before(Role::follower).log});
        QCOMPARE(voter.ready.persist.value(), QuorumState{LeaderEpoch(4)});
    }
    void a_leaving_voter_stays_out_of_elections_in_every_role() {
        for (const auto& [before, after] : {std::pair(Role::leader, Role::resigned),
                                            {Role::follower, Role::follower},
                                            {Role::prospective, Role::unattached},
                                            {Role::candidate, Role::unattached}}) {
            VoterFixture voter(before);
            voter.core.hand_over(voter.now, false);
            QCOMPARE(voter.core.role(), before == Role::leader ? after : before);

            for (const bool leaving : {true, false}) voter.core.hand_over(voter.now, leaving);
            QCOMPARE(voter.core.role(), after);

            voter.advance(2500ms);
            QCOMPARE(voter.core.role(), after);
            QCOMPARE(voter.core.handing_over(), before == Role::leader);
        }
    }
    void a_late_tick_extends_the_timeout_once_and_a_suspension_restarts_it() {
        for (const Duration late : {20ms, 21ms, 1000ms, 1001ms}) {
            VoterFixture voter(Role::leader);
            voter.advance(2999ms);
            voter.tick_at(voter.ready.wake_by + late);
            QCOMPARE(voter.reported(Event::lost_majority), late == 20ms);
            QCOMPARE(voter.reported(Event::suspended), late > 1s);
            if (late > 1s) QCOMPARE(voter.time_in_role(), Duration(3s));

            voter.tick_at(voter.now + 400ms);
            QCOMPARE(voter.core.role(), Role::resigned);
        }

        for (const Role role : {Role::unattached, Role::follower}) {
            VoterFixture voter(role);
            voter.tick_at(voter.now + 1h);
            QCOMPARE(voter.core.role(), role);
            QCOMPARE_GE(voter.time_in_role(), 1s);
        }
    }
    void a_leader_of_five_needs_fetches_from_two_voters() {
        for (const int second : {2, 3}) {
            VoterFixture leader(
                Role::leader, {.voters = {BrokerId(1), BrokerId(2), BrokerId(3), BrokerId(4), BrokerId(5)}});
            leader.advance(1s);
            for (const int replica : {2, second}) leader.fetch(replica, end_at(11, 5));
            QCOMPARE(leader.time_in_role(), Duration(second == 2 ? 2s : 3s));
        }
    }
    void a_hand_over_prefers_the_longest_log_and_ends_when_all_voters_know() {
        VoterFixture leader(Role::leader);
        leader.fetch(3, end_at(11, 5));

        leader.core.hand_over(leader.now, false);
        QCOMPARE(std::get<EndQuorumEpochRequest>(leader.take().requests.at(0).request).successors,
                 (std::vector{BrokerId(3), BrokerId(2)}));

        for (const int from : {2, 3}) leader.respond(from, EndQuorumEpochResponse{});
        leader.advance(20ms);
        QVERIFY(!leader.core.handing_over());
        VERIFY_EMPTY(leader.ready.requests);

        leader.time_in_role();
        leader.time_in_role();
        for (int round = 0; round < 2; ++round) leader.vote_from(2, true);
        QCOMPARE(leader.core.describe().voters.at(2).log_end.value, -1); // Progress is valid for one epoch.
    }
    void a_single_voter_resigns_only_when_it_leaves() {
        for (const bool leaving : {false, true}) {
            VoterFixture voter(Recovered{}, {.voters = {BrokerId(1)}, .election_timeout = 0s});
            voter.core.hand_over(voter.now, leaving);
            QCOMPARE(voter.take().leadership.has_value(), leaving);
        }
    }

    void a_leaving_voter_does_not_ask_for_a_tick_in_the_past() {
        VoterFixture voter(Role::unattached);
        voter.core.hand_over(voter.now, true);
        voter.advance(3s);
        QCOMPARE_GT(voter.ready.wake_at, voter.now);
    }
};

RIPARIUM_TEST(ElectionTest)
#include "election_test.moc"
