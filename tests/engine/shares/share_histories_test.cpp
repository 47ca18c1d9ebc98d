// In random histories with failing members, leaders and coordinators, each record is delivered to one member
// at a time until it is acknowledged, and never afterwards.
#ifndef Q_MOC_RUN
#include "base/rng.h"
#include "engine/shares/share_world.h"
#include "support/test_program.h"
#endif

#include <map>
#include <optional>
#include <set>

using base::Offset;
using kafka::ErrorCode;
using shares::AcknowledgeType;
using shares::SharePartition;
using std::chrono::seconds;

namespace {

class ShareHistory {
public:
    explicit ShareHistory(std::uint64_t seed) : rng_(seed) {
        world_.settings.max_in_flight = 40;
        world_.settings.max_deliveries = static_cast<std::int16_t>(2 + rng_.below(5));
        world_.move();
    }

    void step() {
        const std::uint64_t roll = rng_.below(100);
        const std::string member(1, static_cast<char>('a' + rng_.below(4)));

        if (roll < 15)
            world_.produce({static_cast<int>(1 + rng_.below(5))}, rng_.chance(9, 10));
        else if (roll < 45)
            fetch(member);
        else if (roll < 75)
            acknowledge(member, static_cast<AcknowledgeType>(rng_.below(5)));
        else if (roll < 90)
            store(rng_.below(10));
        else if (roll < 94)
            advance(seconds(rng_.below(40)));
        else if (roll < 96)
            leave(member);
        else if (roll < 97)
            delete_records();
        else if (roll < 99)
            move();

        world_.shared.check_invariants();
    }

    /// Stops the faults and lets one member accept all remaining records.
    void heal() {
        advance(seconds(60));
        for (int quiet = 0; quiet < 3 && failure_.empty();) {
            const std::size_t before = delivered_.size() + settled_.size();
            fetch("a");
            while (!held_by("a").empty() && failure_.empty()) {
                acknowledge("a", AcknowledgeType::accept);
                store(0);
                store(0);
            }

            store(0);
            store(0);

            quiet = before == delivered_.size() + settled_.size() && world_.shared.in_flight() == 0
                        ? quiet + 1
                        : 0;
            if (++rounds_ > 2000)
                return fail("the records are never all acknowledged: " + world_.shared.describe());
        }

        for (const auto& batch : world_.log) {
            for (Offset at = std::max(batch.first, log_start_); at <= batch.last; at += 1) {
                if (batch.deliver && !settled_.contains(at) && !possibly_settled_.contains(at) &&
                    delivered_[at] < world_.settings.max_deliveries)
                    fail(fmt::format("record {} was lost after {} deliveries", at.value, delivered_[at]));
            }
        }
    }

    const std::string& failure() const { return failure_; }
    std::size_t settled() const { return settled_.size(); }
    int moves() const { return leader_changes_; }

private:
    struct Acquisition {
        std::string member;
        base::Instant until;
        std::uint64_t write = 0; ///< The write that its acknowledgement waits for.
    };
    struct PendingAcknowledgement {
        std::uint64_t write;
        std::vector<Offset> records;
        bool is_final;
    };

    void fail(std::string why) {
        if (failure_.empty()) failure_ = std::move(why);
    }

    std::vector<Offset> held_by(const std::string& member) const {
        std::vector<Offset> records;
        for (const auto& [at, hold] : acquisitions_)
            if (hold.member == member && hold.write == 0) records.push_back(at);
        return records;
    }

    void fetch(const std::string& member) {
        const auto max_records = static_cast<std::int64_t>(1 + rng_.below(8));
        for (const auto& row : world_.fetch(member, max_records, rng_.chance(1, 2))) {
            for (Offset at = row.first; at <= row.last; at += 1) {
                if (settled_.contains(at))
                    fail(fmt::format("record {} was delivered after it was acknowledged", at.value));
                if (acquisitions_.contains(at))
                    fail(fmt::format("record {} is acquired by two members", at.value));
                if (row.deliveries > world_.settings.max_deliveries)
                    fail(fmt::format("record {} was delivered too often", at.value));
                if (at < log_start_ || !is_record(at))
                    fail(fmt::format("offset {} is not a deliverable record", at.value));

                acquisitions_[at] = {member, world_.now + world_.settings.lock};
                ++delivered_[at];
            }
        }
    }

    bool is_record(Offset at) const {
        for (const auto& batch : world_.log)
            if (batch.first <= at && at <= batch.last) return batch.deliver;
        return false;
    }

    void acknowledge(const std::string& member, AcknowledgeType type) {
        const std::vector<Offset> held = held_by(member);
        if (held.empty()) return;

        const std::size_t first = rng_.below(held.size());
        std::size_t last = first;
        while (last + 1 < held.size() && held[last + 1] == held[last] + 1 && rng_.chance(3, 4)) ++last;

        const auto outcome = world_.acknowledge(member, held[first].value, held[last].value, type);
        if (outcome.code != ErrorCode::none) {
            return fail(fmt::format("{} could not acknowledge its record {}: {}", member, held[first].value,
                                    outcome.why));
        }

        const std::vector<Offset> records(held.begin() + static_cast<std::ptrdiff_t>(first),
                                          held.begin() + static_cast<std::ptrdiff_t>(last) + 1);
        for (const Offset at : records) {
            if (type == AcknowledgeType::renew)
                acquisitions_[at].until = world_.now + world_.settings.lock;
            else
                acquisitions_[at].write = outcome.write;
        }
        if (type != AcknowledgeType::renew)
            pending_.push_back({outcome.write, records, type != AcknowledgeType::release});
    }

    /// Starts the next state write, or completes the pending one. `fault` 1 loses it; 2 loses its response.
    void store(std::uint64_t fault) {
        if (!pending_write_) {
            pending_write_ = world_.shared.take_write();
            return;
        }

        const bool written = fault != 1;
        const bool answered = fault != 1 && fault != 2;
        if (written) world_.coordinator.write(*pending_write_);
        settle(written, answered);
        world_.shared.stored(answered ? ErrorCode::none : ErrorCode::coordinator_not_available, world_.now);
    }

    void settle(bool written, bool answered) {
        const std::uint64_t write = std::exchange(pending_write_, std::nullopt)->id;
        for (const PendingAcknowledgement& pending : pending_) {
            if (pending.write != write) continue;
            for (const Offset at : pending.records) {
                if (pending.is_final && written) (answered ? settled_ : possibly_settled_).insert(at);

                const auto hold = acquisitions_.find(at);
                if (hold == acquisitions_.end()) continue;
                hold->second.write = 0;
                if (answered || hold->second.until <= world_.now) acquisitions_.erase(hold);
            }
        }

        std::erase_if(pending_,
                      [&](const PendingAcknowledgement& pending) { return pending.write == write; });
    }

    void advance(base::Duration time) {
        world_.advance(time);
        std::erase_if(acquisitions_, [&](const auto& hold) {
            return hold.second.write == 0 && hold.second.until <= world_.now;
        });
    }

    void leave(const std::string& member) {
        world_.shared.release(member);
        for (const Offset at : held_by(member)) acquisitions_.erase(at);
    }

    void delete_records() {
        if (world_.log.empty()) return;
        log_start_ = std::max(log_start_, world_.log[rng_.below(world_.log.size())].first);
        world_.shared.log_start_moved(log_start_);
        acquisitions_.erase(acquisitions_.begin(), acquisitions_.lower_bound(log_start_));
    }

    void move() {
        if (pending_write_ && rng_.chance(1, 2)) {
            world_.coordinator.write(*pending_write_); // The write succeeds, but its response is lost.
            for (const PendingAcknowledgement& pending : pending_) {
                if (pending.write == pending_write_->id && pending.is_final)
                    possibly_settled_.insert(pending.records.begin(), pending.records.end());
            }
        }

        pending_write_.reset();
        pending_.clear();
        acquisitions_.clear();

        world_.move();
        world_.shared.log_start_moved(log_start_);
        ++leader_changes_;
    }

    base::Rng rng_;
    test_support::SharePartitionFixture world_;
    Offset log_start_{0};
    std::map<Offset, Acquisition> acquisitions_;
    std::map<Offset, int> delivered_;
    std::vector<PendingAcknowledgement> pending_;
    std::set<Offset> settled_;          ///< The member received a successful response.
    std::set<Offset> possibly_settled_; ///< Acknowledged, but the response was lost.
    std::optional<SharePartition::Write> pending_write_;
    std::string failure_;
    int leader_changes_ = 0;
    int rounds_ = 0;
};

} // namespace

class ShareHistoriesTest : public QObject {
    Q_OBJECT
private slots:
    void each_record_is_delivered_until_it_is_acknowledged_and_never_after() {
        const bool chosen = qEnvironmentVariableIsSet("RIPARIUM_SEED");
        const std::uint64_t first = chosen ? qEnvironmentVariable("RIPARIUM_SEED").toULongLong() : 1;

        std::size_t settled = 0;
        int moves = 0;
        for (std::uint64_t seed = first; seed < first + (chosen ? 1 : 400); ++seed) {
            ShareHistory history(seed);
            for (int i = 0; i < 500 && history.failure().empty(); ++i) history.step();
            if (history.failure().empty()) history.heal();
            QVERIFY2(history.failure().empty(),
                     fmt::format("RIPARIUM_SEED={}: {}", seed, history.failure()).c_str());

            settled += history.settled();
            moves += history.moves();
        }

        QCOMPARE_GT(settled, 0);
        if (!chosen) QCOMPARE_GT(moves, 400);
    }
};

RIPARIUM_TEST(ShareHistoriesTest)
#include "share_histories_test.moc"
