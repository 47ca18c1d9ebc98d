// Random histories in which producers crash, restart or linger as zombies, the coordinator fails over, and
// messages are delayed, lost or duplicated. A read_committed consumer must see each transaction completely or
// not at all, must see every acknowledged commit, and must never be blocked forever.

#include "kafka/storage/producer_state.h"
#include "kafka/storage/transaction_index.h"
#include "rig.h"
#include "support/test_program.h"

#include "base/rng.h"

using namespace test;

namespace {

constexpr int partition_count = 3;

struct Record {
    std::int64_t producer;
    int attempt;
};

/// A partition leader that uses the production producer state and transaction index.
struct PartitionModel {
    storage::ProducerState producers;
    storage::TransactionIndex aborted;
    std::vector<std::optional<Record>> log; ///< An empty entry is a marker.

    records::BatchHeader header(Producer by, std::int32_t sequence) const {
        records::BatchHeader header;
        header.base_offset = static_cast<std::int64_t>(log.size());
        header.producer_id = by.id.value;
        header.producer_epoch = by.epoch;
        header.base_sequence = sequence;
        header.record_count = 1;
        header.attributes = records::BatchHeader::transactional_bit;
        return header;
    }
    bool append(Producer by, std::int32_t sequence, int attempt) {
        const auto batch = header(by, sequence);
        const auto check = producers.check(batch, log.empty());
        if (std::holds_alternative<storage::ProducerState::Duplicate>(check)) return true;
        if (!std::holds_alternative<storage::ProducerState::Accepted>(check)) return false;
        producers.record(batch, 0);
        log.push_back(Record{by.id.value, attempt});
        return true;
    }
    /// Writes a marker. Returns false if it must be retried.
    bool mark(const MarkerRequest& marking, std::int32_t coordinator_epoch) {
        const records::TransactionMarker marker_value{marking.committed, coordinator_epoch, marking.version};
        const auto checked =
            producers.check_marker(marking.producer.id, marking.producer.epoch, marker_value);
        if (!checked) return checked.error().code == ErrorCode::invalid_producer_epoch;

        auto marker = header(marking.producer, -1);
        marker.attributes |= records::BatchHeader::control_bit;

        const auto ended = producers.record(marker, 0, marker_value);
        log.push_back(std::nullopt);
        if (ended && !ended->committed) {
            aborted.add(
                {ended->producer, ended->first_offset, ended->last_offset, ended->last_stable_offset});
        }
        return true;
    }
    /// The number of records of each attempt that a read_committed consumer sees.
    std::map<int, int> visible() {
        std::map<int, int> counts;
        const auto end = producers.last_stable_offset(base::Offset(static_cast<std::int64_t>(log.size())));
        const auto aborted_ranges = aborted.overlapping(base::Offset(0), end);

        for (std::int64_t offset = 0; offset < end.value; ++offset) {
            const auto& record = log[static_cast<std::size_t>(offset)];
            if (!record) continue;

            const bool skipped = std::ranges::any_of(aborted_ranges, [&](const auto& range) {
                return range.producer.value == record->producer && range.first_offset.value <= offset &&
                       offset <= range.last_offset.value;
            });
            if (!skipped) ++counts[record->attempt];
        }

        return counts;
    }
};

enum class TransactionStatus { open, committed, aborted, unknown };

struct Attempt {
    TransactionStatus status = TransactionStatus::open;
    int written = 0; ///< Acknowledged records.
};

/// One incarnation of a transactional producer.
struct ProducerIncarnation {
    enum class Phase { begins, waits_for_id, idle, waits_for_partition, writes, waits_for_end, gone };
    std::string id;
    std::int16_t version = 0;
    Phase phase = Phase::begins;
    Producer producer;
    Token pending_request = 0;
    bool commits = false;
    int attempt = -1;
    int partition = 0;
    std::set<int> partitions;
    std::map<int, std::int32_t> sequences;
};

class History {
public:
    explicit History(std::uint64_t seed) : rng_(seed) {
        fixture_.commits = fixture_.marks = false;
        for (int i = 0; i < 3; ++i) start("app-" + std::to_string(i));
    }

    std::ptrdiff_t committed() const {
        return std::ranges::count(attempts_, TransactionStatus::committed, &Attempt::status);
    }
    /// Returns the first violation, or an empty string.
    std::string run() {
        for (int i = 0; i < 600; ++i) step();
        settle();
        return check_history();
    }

private:
    void start(const std::string& id) {
        ProducerIncarnation app;
        app.id = id;
        app.version = id == "app-0" ? 0 : 2;
        apps_.push_back(app);
    }

    void step() {
        const auto roll = rng_.below(100);
        if (roll < 55) return act(apps_[rng_.below(apps_.size())]);
        if (roll < 75) return commit_some(rng_.chance(1, 12));
        if (roll < 92) return write_one_marker();
        if (roll < 94) return move();
        if (roll < 96) return fixture_.advance(std::chrono::seconds(rng_.below(20)));
        if (roll < 98) return start(apps_[rng_.below(apps_.size())].id); // The old one may be a zombie.
        deliver_delayed_batch();
    }

    void commit_some(bool fails) {
        fixture_.commit(fails ? ErrorCode::not_enough_replicas : ErrorCode::none);
        fixture_.perform();
    }

    void write_one_marker() {
        if (!stale_markers_.empty() && rng_.chance(1, 10)) { // A delayed marker from a previous coordinator.
            const auto& [marking, epoch] = stale_markers_[rng_.below(stale_markers_.size())];
            for (const TopicPartition& to : marking.partitions) (void)at(to).mark(marking, epoch);
            return;
        }

        if (fixture_.unmarked.empty()) return;

        const std::size_t which = rng_.below(fixture_.unmarked.size());
        MarkerRequest& marking = fixture_.unmarked[which];
        const TopicPartition to = marking.partitions[rng_.below(marking.partitions.size())];

        if (!at(to).mark(marking, coordinator_epoch_)) return;
        if (rng_.chance(1, 5)) return; // The response is lost, so the marker is sent again.

        std::erase(marking.partitions, to);
        const MarkerRequest done = marking;
        if (done.partitions.empty())
            fixture_.unmarked.erase(fixture_.unmarked.begin() + static_cast<long>(which));

        fixture_.core->marked(fixture_.now, done.transactional_id, done.producer, to);
        fixture_.perform();
    }
    PartitionModel& at(const TopicPartition& partition) {
        return partitions_[static_cast<std::size_t>(partition.second)];
    }

    void move() {
        // Some pending appends reach the log although they were never acknowledged.
        const std::size_t persisted = rng_.below(fixture_.unwritten.size() + 1);
        for (std::size_t i = 0; i < persisted; ++i) fixture_.log.push_back(fixture_.unwritten[i].record);
        for (const MarkerRequest& marking : fixture_.unmarked)
            stale_markers_.emplace_back(marking, coordinator_epoch_);
        ++coordinator_epoch_;
        fixture_.move();
    }

    void give_up(ProducerIncarnation& app) {
        if (app.attempt >= 0 &&
            attempts_[static_cast<std::size_t>(app.attempt)].status == TransactionStatus::open)
            attempts_[static_cast<std::size_t>(app.attempt)].status = TransactionStatus::aborted;
        app.phase = rng_.chance(1, 4) ? ProducerIncarnation::Phase::gone : ProducerIncarnation::Phase::begins;
    }

    void act(ProducerIncarnation& app) {
        switch (app.phase) {
        case ProducerIncarnation::Phase::gone:
            return;
        case ProducerIncarnation::Phase::begins:
            app.attempt = -1;
            app.pending_request = fixture_.init(app.id);
            app.phase = ProducerIncarnation::Phase::waits_for_id;
            return;
        case ProducerIncarnation::Phase::idle:
            app.attempt = static_cast<int>(attempts_.size());
            attempts_.emplace_back();
            app.partitions.clear();
            return add_partition(app);
        case ProducerIncarnation::Phase::writes:
            return write(app);
        default:
            return handle_response(app);
        }
    }

    void add_partition(ProducerIncarnation& app) {
        app.partition = static_cast<int>(rng_.below(partition_count));
        app.pending_request = fixture_.add(app.id, app.producer, {{"t", app.partition}}, app.version);
        app.phase = ProducerIncarnation::Phase::waits_for_partition;
    }

    void handle_response(ProducerIncarnation& app) {
        const auto found = fixture_.answers.find(app.pending_request);
        if (found == fixture_.answers.end()) return;

        const CoordinatorResponse answer = found->second;
        if (app.phase == ProducerIncarnation::Phase::waits_for_end) {
            Attempt& attempt = attempts_[static_cast<std::size_t>(app.attempt)];
            if (answer.code == ErrorCode::none)
                attempt.status = app.commits ? TransactionStatus::committed : TransactionStatus::aborted;
            else
                attempt.status = app.commits ? TransactionStatus::unknown : TransactionStatus::aborted;
        }

        if (answer.code != ErrorCode::none) return give_up(app);

        if (app.phase == ProducerIncarnation::Phase::waits_for_partition) {
            app.partitions.insert(app.partition);
            app.phase = ProducerIncarnation::Phase::writes;
            return;
        }

        if (answer.producer.id != base::no_producer) {
            app.producer = answer.producer;
            app.sequences.clear();
        }
        app.phase = ProducerIncarnation::Phase::idle;
    }

    bool deliver(const ProducerIncarnation& app, int partition, std::int32_t sequence) {
        PartitionModel& to = partitions_[static_cast<std::size_t>(partition)];
        const bool known = to.producers.in_transaction(app.producer.id, app.producer.epoch);
        if (!known && fixture_.core->verify(app.id, app.producer, {"t", partition}) != ErrorCode::none)
            return false;
        return to.append(app.producer, sequence, app.attempt);
    }

    void write(ProducerIncarnation& app) {
        const auto next = rng_.below(10);
        if (next < 3) return add_partition(app);

        if (next < 5) {
            app.commits = rng_.chance(3, 4);
            app.pending_request = fixture_.end(app.id, app.producer, app.commits, app.version);
            app.phase = ProducerIncarnation::Phase::waits_for_end;
            return;
        }

        auto at = app.partitions.begin();
        std::advance(at, static_cast<long>(rng_.below(app.partitions.size())));

        if (rng_.chance(1, 20)) { // The producer dies with a batch in flight.
            delayed_batches_.emplace_back(app, *at);
            attempts_[static_cast<std::size_t>(app.attempt)].status = TransactionStatus::aborted;
            app.phase = ProducerIncarnation::Phase::gone;
            return;
        }

        std::int32_t& sequence = app.sequences[*at];
        if (!deliver(app, *at, sequence)) return give_up(app);
        ++sequence;
        ++attempts_[static_cast<std::size_t>(app.attempt)].written;
    }

    void deliver_delayed_batch() {
        if (delayed_batches_.empty()) return;
        auto [app, partition] = delayed_batches_.back();
        delayed_batches_.pop_back();
        (void)deliver(app, partition, app.sequences[partition]);
    }

    /// Stops the producers, heals all faults and lets every timeout expire.
    void settle() {
        while (!delayed_batches_.empty()) deliver_delayed_batch();

        fixture_.commits = true;
        for (int i = 0; i < 40; ++i) {
            fixture_.commit();
            fixture_.perform();
            for (const MarkerRequest& marking : std::exchange(fixture_.unmarked, {})) {
                for (const auto& to : marking.partitions) {
                    if (at(to).mark(marking, coordinator_epoch_))
                        fixture_.core->marked(fixture_.now, marking.transactional_id, marking.producer, to);
                }
            }
            fixture_.advance(std::chrono::seconds(5));
        }

        for (ProducerIncarnation& app : apps_)
            if (app.phase == ProducerIncarnation::Phase::waits_for_end) handle_response(app);
    }

    std::string check_history() {
        std::map<int, int> visible;
        for (std::size_t i = 0; i < partitions_.size(); ++i) {
            if (partitions_[i].producers.first_unstable_offset())
                return fmt::format("partition {} has a hanging transaction", i);
            for (const auto& [attempt, count] : partitions_[i].visible()) visible[attempt] += count;
        }

        for (std::size_t i = 0; i < attempts_.size(); ++i) {
            const Attempt& attempt = attempts_[i];
            const int seen = visible[static_cast<int>(i)];

            if (attempt.status == TransactionStatus::committed && seen != attempt.written) {
                return fmt::format("transaction {} was committed with {} records, {} are seen", i,
                                   attempt.written, seen);
            }
            if ((attempt.status == TransactionStatus::aborted || attempt.status == TransactionStatus::open) &&
                seen != 0)
                return fmt::format("transaction {} was not committed, {} of its records are seen", i, seen);
            if (attempt.status == TransactionStatus::unknown && seen != 0 && seen != attempt.written) {
                return fmt::format("transaction {} is not atomic: {} of {} records are seen", i, seen,
                                   attempt.written);
            }
        }

        return {};
    }

    base::Rng rng_;
    TxnCoordinatorFixture fixture_;
    std::vector<PartitionModel> partitions_{partition_count};
    std::vector<ProducerIncarnation> apps_;
    std::vector<Attempt> attempts_;
    std::int32_t coordinator_epoch_ = 0;
    std::vector<std::pair<MarkerRequest, std::int32_t>> stale_markers_; ///< Markers of previous coordinators.
    std::vector<std::pair<ProducerIncarnation, int>>
        delayed_batches_; ///< In-flight batches of dead producers.
};

} // namespace

class RandomHistoriesTest : public QObject {
    Q_OBJECT
private slots:
    void transactions_are_atomic_and_no_aborted_record_is_read() {
        const char* only = std::getenv("RIPARIUM_SEED");
        const std::uint64_t first = only ? std::strtoull(only, nullptr, 10) : 1;
        const std::uint64_t count = only ? 1 : 2000;

        std::ptrdiff_t committed = 0;
        for (std::uint64_t seed = first; seed < first + count; ++seed) {
            History history(seed);
            const std::string violation = history.run();
            QVERIFY2(violation.empty(), fmt::format("RIPARIUM_SEED={}: {}", seed, violation).c_str());
            committed += history.committed();
        }

        if (!only) QCOMPARE_GT(committed, 2000);
    }
};

RIPARIUM_TEST(RandomHistoriesTest)
#include "random_histories_test.moc"
