// Random histories of one partition, with crashes, power losses, fenced brokers that keep running, lost
// controller responses and delayed metadata. Every record acknowledged with acks=all must be in the final
// log.

#include "base/rng.h"
#include "support/test_program.h"
#include "transcripts/replica/world.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

using base::Offset;
using transcripts::ListLog;
using transcripts::Replica;
using transcripts::World;

namespace {

class History {
public:
    explicit History(std::uint64_t seed)
        : rng_(seed), min_isr_(rng_.chance(1, 4) ? 1 : 2),
          world_({1, 2, 3}, min_isr_, std::chrono::seconds(30)) {
        world_.publish_immediately = false;
    }

    void step() {
        const auto id = static_cast<std::int32_t>(1 + rng_.below(3));
        Replica& node = world_.replica(id);
        const std::uint64_t roll = rng_.below(100);

        if (roll < 35) {
            world_.fetch(id, static_cast<std::int64_t>(1 + rng_.below(6)));
        } else if (roll < 55) {
            produce(node);
        } else if (roll < 70) {
            if (node.up) world_.learn(id);
        } else if (roll < 78) {
            if (rng_.chance(2, 3))
                world_.accept(id);
            else if (node.leader)
                world_.refuse(id, kafka::ErrorCode::request_timed_out);
        } else if (roll < 82) {
            world_.wait(std::chrono::milliseconds(rng_.below(20'000)));
            world_.check_isr(id);
            world_.expire(id);
        } else if (roll < 86) {
            if (isr_size() > 1 || !node.up) world_.fence(id); // The broker may keep running unaware.
        } else if (roll < 90) {
            if (node.up) world_.unfence(id);
        } else if (roll < 93) {
            if (node.up) world_.crash(id);
        } else if (roll < 94) {
            lose_power(node);
        } else if (!node.up) {
            world_.restart(id);
        }

        collect_results();
    }

    /// Heals all faults, then checks that replicas agree and have every acknowledged record. Returns an error
    /// or "".
    QString heal() {
        for (int round = 0; round < 60; ++round) {
            for (std::int32_t id = 1; id <= 3; ++id) {
                if (!world_.replica(id).up) world_.restart(id);
                world_.unfence(id);
                world_.learn(id);
            }

            world_.wait(std::chrono::seconds(1));
            for (std::int32_t id = 1; id <= 3; ++id) world_.fetch(id);
            for (std::int32_t id = 1; id <= 3; ++id) world_.accept(id);
            collect_results();
        }

        const auto& controller_assignment = world_.controller_assignment();
        if (controller_assignment.leader == base::no_broker) return QStringLiteral("there is no leader");
        if (controller_assignment.isr.size() != 3) return QStringLiteral("the ISR has not grown back");

        const Replica& leader = world_.replica(controller_assignment.leader.value);
        if (leader.committed() != leader.log.log_end())
            return QStringLiteral("the high watermark does not advance");

        for (const auto& [waiter, record] : acked_) {
            if (record.first >= leader.log.log_end() || leader.log.at(record.first) != record.second)
                return QString::fromStdString(fmt::format("produce {} was acknowledged and is lost", waiter));
        }
        return {};
    }
    std::size_t acked() const { return acked_.size(); }
    World& world() { return world_; }

private:
    std::size_t isr_size() const { return world_.controller_assignment().isr.size(); }

    void produce(Replica& node) {
        const replica::WaiterId waiter = next_waiter_++;
        const auto count = static_cast<std::int64_t>(1 + rng_.below(3));
        if (!world_.produce(node.id.value, count, waiter)) return;
        const Offset last = node.log.log_end() - 1;
        waiting_[waiter] = {last, node.log.at(last)}; // collect_results() handles the response.
    }

    /// Drops the unsynced tail. A broker that restarts uncleanly leaves the ISR (KIP-966). The last in-sync
    /// replica is spared, because records that only it has could not survive.
    void lose_power(Replica& node) {
        const auto& isr = world_.controller_assignment().isr;
        const bool in_isr = std::ranges::find(isr, node.id) != isr.end();
        if (in_isr && isr.size() == 1) return;
        const auto end = static_cast<std::uint64_t>(node.log.log_end().value);
        world_.crash(node.id.value, static_cast<std::int64_t>(rng_.below(end + 1)));
        world_.fence(node.id.value);
    }

    void collect_results() {
        for (const replica::CompletedProduce& answered : world_.take_answered()) {
            const auto node = waiting_.extract(answered.id);
            if (!node.empty() && answered.code == kafka::ErrorCode::none)
                acked_.insert({answered.id, node.mapped()});
        }

        world_.check();
        std::set<std::int32_t> epochs;
        for (const auto& [id, node] : world_.replicas()) {
            if (node->leader && !epochs.insert(node->leader->epoch().value).second)
                qFatal("two leaders in one epoch");
        }
    }

    base::Rng rng_;
    std::int32_t min_isr_;
    World world_;
    replica::WaiterId next_waiter_ = 1;
    std::map<replica::WaiterId, std::pair<Offset, ListLog::Record>> waiting_;
    std::map<replica::WaiterId, std::pair<Offset, ListLog::Record>> acked_;
};

} // namespace

class RandomHistoriesTest : public QObject {
    Q_OBJECT
private slots:
    void acknowledged_records_survive_every_history() {
        const QByteArray only = qgetenv("RIPARIUM_SEED");
        const std::uint64_t first = only.isEmpty() ? 1 : only.toULongLong();
        const std::uint64_t last = only.isEmpty() ? 150 : first;

        std::size_t acked = 0;
        for (std::uint64_t seed = first; seed <= last; ++seed) {
            std::fprintf(stderr, "\rRIPARIUM_SEED=%llu ", static_cast<unsigned long long>(seed));

            History history(seed);
            for (int i = 0; i < 400; ++i) history.step();
            const QString violation = history.heal();
            acked += history.acked();

            QVERIFY2(violation.isEmpty(),
                     qPrintable(QStringLiteral("RIPARIUM_SEED=%1: %2\n%3")
                                    .arg(seed)
                                    .arg(violation, QString::fromStdString(history.world().picture()))));
        }

        QCOMPARE_GT(acked, 0);
    }
};

RIPARIUM_TEST(RandomHistoriesTest)
#include "random_histories_test.moc"
