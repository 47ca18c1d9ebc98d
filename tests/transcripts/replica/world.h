#pragma once
// A printable model of one partition with its replicas and controller: the production leader and follower
// cores over logs that store only epochs. The transcripts and the random histories use it.

#include "base/clock.h"
#include "kafka/replica/follower.h"
#include "kafka/replica/leader.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace transcripts {

/// A log whose records consist of an epoch and a serial number.
class ListLog : public replica::LogView {
public:
    struct Record {
        std::int32_t epoch;
        std::uint64_t serial;
        bool operator==(const Record&) const = default;
    };
    base::Offset log_start() const override { return start_; }
    base::Offset log_end() const override { return start_ + static_cast<std::int64_t>(records_.size()); }
    base::LeaderEpoch latest_epoch() const override;
    replica::EpochEnd end_of(base::LeaderEpoch epoch) const override;

    const Record& at(base::Offset offset) const {
        return records_[static_cast<std::size_t>(offset - start_)];
    }
    void begin_epoch(base::LeaderEpoch epoch) { note_epoch(epoch, log_end()); }
    void append(Record record);
    void truncate(base::Offset end);
    void start_over(base::Offset at);
    void delete_before(base::Offset start);

private:
    void note_epoch(base::LeaderEpoch epoch, base::Offset start);

    base::Offset start_{0};
    std::vector<Record> records_;
    std::vector<std::pair<base::LeaderEpoch, base::Offset>> epochs_; ///< The start offset of each epoch.
};

struct Replica {
    base::BrokerId id;
    bool up = true;
    std::int64_t broker_epoch = 1;
    ListLog log;
    base::Offset high_watermark{0}; ///< Used while it is not the leader.
    replica::Assignment known;      ///< The latest metadata that it has seen.
    std::optional<replica::Leader> leader;
    std::optional<replica::Follower> follower;
    std::optional<replica::Proposal> proposal; ///< The AlterPartition in flight.
    base::Offset committed() const { return leader ? leader->high_watermark() : high_watermark; }
};

class World {
public:
    World(std::vector<std::int32_t> replicas, std::int32_t min_isr, base::Duration lag_max);

    // Controller actions.
    void elect(std::int32_t leader, std::vector<std::int32_t> isr);
    void elect(std::int32_t leader);
    void fence(std::int32_t id);
    void unfence(std::int32_t id);
    void accept(std::int32_t leader);
    void refuse(std::int32_t leader, kafka::ErrorCode code);
    void reassign(std::vector<std::int32_t> replicas);
    /// Delivers the controller's current metadata to the replica.
    void learn(std::int32_t id);

    // Replica actions.
    bool produce(std::int32_t leader, std::int64_t count, std::optional<replica::WaiterId> waiter);
    void fetch(std::int32_t follower, std::int64_t max_records = 1'000'000);
    void check_isr(std::int32_t leader);
    void expire(std::int32_t leader);
    void delete_records(std::int32_t leader, std::int64_t before);
    /// Kills the process. `kept` is the log end offset that survives a power loss.
    void crash(std::int32_t id, std::optional<std::int64_t> kept = std::nullopt);
    void restart(std::int32_t id);
    void wait(base::Duration time) { clock_.advance(time); }

    Replica& replica(std::int32_t id) { return *replicas_.at(id); }
    std::map<std::int32_t, std::unique_ptr<Replica>>& replicas() { return replicas_; }
    const replica::Assignment& controller_assignment() const { return assignment_; }
    replica::ActiveBrokers& active() { return active_; }
    /// If true, new metadata reaches all replicas immediately. Otherwise it arrives through learn().
    bool publish_immediately = true;
    base::Instant now() const { return clock_.now(); }
    std::vector<replica::CompletedProduce> take_answered() { return std::exchange(answered_, {}); }

    /// The events since the last call, one per line.
    std::string take_events() { return std::exchange(events_, {}); }
    /// One line per replica: its role, ISR state and log as a row of epochs, with '|' at the high watermark.
    std::string picture() const;
    /// Checks that logs match below the high watermark, and the cores' invariants.
    void check() const;

private:
    void apply(Replica& replica, replica::Effects effects);
    void add_event(const std::string& line) { events_ += "  " + line + '\n'; }
    void publish_metadata();

    base::ManualClock clock_;
    std::int32_t min_isr_;
    base::Duration lag_max_;
    replica::ActiveBrokers active_;
    std::map<std::int32_t, std::unique_ptr<Replica>> replicas_;
    replica::Assignment assignment_;
    std::uint64_t next_serial_ = 1;
    std::int64_t next_broker_epoch_ = 100;
    std::vector<replica::CompletedProduce> answered_;
    std::string events_;
};

/// Parses a comma-separated list such as "1,2,3".
std::vector<std::int32_t> numbers(const std::string& list);

} // namespace transcripts
