#include "kafka/raft/majority.h"
#include "support/test_program.h"

#include <algorithm>
#include <fmt/format.h>
#include <vector>

using base::Offset;
using raft::Tally;

namespace {

/// Draws one bar per voter, as long as its log. `|` marks the committed offset.
std::string draw_voter_logs(const std::vector<std::int64_t>& ends) {
    std::vector<Offset> offsets;
    for (const std::int64_t end : ends) offsets.emplace_back(end);
    const std::int64_t at = raft::committed(offsets).value;
    const std::int64_t widest = *std::ranges::max_element(ends);

    std::string out;
    for (std::size_t i = 0; i < ends.size(); ++i) {
        std::string bar(static_cast<std::size_t>(std::max<std::int64_t>(widest, 0)), ' ');
        for (std::int64_t n = 0; n < ends[i]; ++n) bar[static_cast<std::size_t>(n)] = 'x';
        if (at >= 0) bar.insert(static_cast<std::size_t>(at), "|");
        out += fmt::format("{} {:>2} {}\n", i + 1, ends[i] < 0 ? "?" : std::to_string(ends[i]), bar);
    }

    return out + fmt::format("committed {}\n", at);
}

std::string vote_outcome_table(std::size_t voters) {
    std::string out;
    for (std::size_t granted = 0; granted <= voters; ++granted) {
        for (std::size_t rejected = 0; granted + rejected <= voters; ++rejected) {
            const Tally tally = raft::tally(voters, granted, rejected);
            out += tally == Tally::won ? 'W' : tally == Tally::lost ? 'L' : '.';
        }
        out += '\n';
    }

    return out;
}

/// A brute-force reference: the largest offset that more than half of the voters have.
std::int64_t brute_force_majority_offset(const std::vector<Offset>& ends) {
    std::int64_t best = -1;
    for (const Offset candidate : ends) {
        const auto have = std::ranges::count_if(ends, [&](Offset end) { return end >= candidate; });
        if (2 * static_cast<std::size_t>(have) > ends.size()) best = std::max(best, candidate.value);
    }
    return best;
}

} // namespace

class MajorityTest : public QObject {
    Q_OBJECT
private slots:
    void a_single_voter_commits_its_whole_log() {
        QCOMPARE(draw_voter_logs({4}), std::string("1  4 xxxx|\n"
                                                   "committed 4\n"));
    }
    void three_voters_commit_the_second_highest_offset() {
        QCOMPARE(draw_voter_logs({7, 5, 2}), std::string("1  7 xxxxx|xx\n"
                                                         "2  5 xxxxx|  \n"
                                                         "3  2 xx   |  \n"
                                                         "committed 5\n"));
    }
    void a_voter_with_an_unknown_offset_counts_as_empty() {
        QCOMPARE(draw_voter_logs({7, 5, -1}), std::string("1  7 xxxxx|xx\n"
                                                          "2  5 xxxxx|  \n"
                                                          "3  ?      |  \n"
                                                          "committed 5\n"));
        QCOMPARE(draw_voter_logs({7, -1, -1}), std::string("1  7 xxxxxxx\n"
                                                           "2  ?        \n"
                                                           "3  ?        \n"
                                                           "committed -1\n"));
    }
    void four_voters_need_three_copies() {
        QCOMPARE(draw_voter_logs({6, 5, 3, 1}), std::string("1  6 xxx|xxx\n"
                                                            "2  5 xxx|xx \n"
                                                            "3  3 xxx|   \n"
                                                            "4  1 x  |   \n"
                                                            "committed 3\n"));
    }
    void five_voters_commit_the_third_highest_offset() {
        QCOMPARE(draw_voter_logs({9, 1, 4, 4, 2}), std::string("1  9 xxxx|xxxxx\n"
                                                               "2  1 x   |     \n"
                                                               "3  4 xxxx|     \n"
                                                               "4  4 xxxx|     \n"
                                                               "5  2 xx  |     \n"
                                                               "committed 4\n"));
    }
    void an_election_is_won_with_a_majority_and_lost_once_that_is_impossible() {
        // Rows count granted votes from 0, and columns count rejected votes.
        QCOMPARE(vote_outcome_table(1), std::string(".L\nW\n"));
        QCOMPARE(vote_outcome_table(3), std::string("..LL\n..L\nWW\nW\n"));
        QCOMPARE(vote_outcome_table(4), std::string("..LLL\n..LL\n..L\nWW\nW\n"));
        QCOMPARE(vote_outcome_table(5), std::string("...LLL\n...LL\n...L\nWWW\nWW\nW\n"));
    }
    void every_small_quorum_matches_the_brute_force_reference() {
        for (std::size_t voters = 1; voters <= 5; ++voters) {
            std::vector<Offset> ends(voters, Offset(-1));
            for (;;) {
                QCOMPARE(raft::committed(ends).value, brute_force_majority_offset(ends));

                std::size_t digit = 0; // Enumerate all combinations of -1 to 4.
                while (digit < voters && ends[digit].value == 4) ends[digit++] = Offset(-1);
                if (digit == voters) break;
                ends[digit] += 1;
            }
        }
    }
};

RIPARIUM_TEST(MajorityTest)
#include "majority_test.moc"
