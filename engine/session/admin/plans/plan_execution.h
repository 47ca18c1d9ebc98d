#pragma once
// The state machine that carries out a plan. Its caller repeats a round: observe the cluster, call advance(),
// carry out the step, and report what the controller has answered. Pure; one thread. Source: decision 0157.
//
// Invariants:
// - A move starts only if api::check_move() accepts it in the same round, with the copies in progress.
// - On an external cluster, it also has to fit if the plan is interrupted at once; see api::CopyForecast.
//   That is checked again once its throttle has been lowered.
// - A move is rolled back only if api::check_rollback() accepts it in the same round.
// - No copy starts beside a reassignment of another tool or machine.
// - A copy that would fill its disk is rolled back, or else nearly stopped by the throttle.
// - A move is done only when an observation shows it. A pending move that the cluster is carrying out, or has
//   carried out, is taken over. So a lost response or an old record never repeats or loses a move.
// - A reassignment with another target is never changed or cancelled.
// - A broker is removed only while it has no replica.

#include "analysis/reassignments.h"
#include "planner/copy_forecast.h"
#include "session/admin/plans/plan_record.h"

#include <deque>

namespace admin {

struct ClusterObservation {
    api::Placement placement;
    std::map<api::PartitionKey, double> copied;     ///< Of moving partitions, from 0 to 1, where it is known.
    std::optional<std::int64_t> default_throttle{}; ///< See api::default_throttle_of().
};

ClusterObservation observation_of(const api::RowStore& rows);

/// The reassignments in progress that are not a plan's own. They may depend on any throttle of their brokers
/// and topics.
class ForeignMoves {
public:
    ForeignMoves() = default;
    ForeignMoves(const api::Placement& placement, const api::ClusterPlan& plan);

    bool empty() const { return example_.empty(); }
    bool involves(std::int32_t broker) const { return has_hidden_ || brokers_.contains(broker); }
    bool involves(const std::string& topic) const { return topics_.contains(topic); }
    /// Names one of them, and the next step.
    std::string refusal() const;

private:
    std::set<std::int32_t> brokers_;
    std::set<std::string> topics_;
    std::string example_;
    bool has_hidden_ = false;
};

/// What one round must do, in this order.
struct PlanStep {
    std::vector<api::PartitionKey> cancel;
    std::vector<api::PartitionMove> restore; ///< Assign `from` again.
    std::vector<api::PartitionKey> elect;
    /// The moves that copy data once `start` has begun. Without any, the throttle must be removed.
    std::vector<api::PartitionMove> copying;
    std::vector<api::PartitionMove> start;

    std::vector<api::NewBroker> add_brokers;
    std::optional<std::int32_t> remove_broker;
    bool is_last = false; ///< Call finish() once the throttle is removed.
    ForeignMoves foreign{};
    std::int64_t throttle = 0; ///< For `copying`; see api::PlanLimits.
};

/// The partitions for which the controller has refused a request.
using MoveRejections = std::map<api::PartitionKey, base::Error>;

/// REQUIRES: `plan` is the result of api::check_plan() for this placement.
PlanRecord new_plan_record(const api::Placement& placement, api::ClusterPlan plan, api::PlanLimits limits,
                           std::int64_t started_ms);

/// Undoes the completed moves of topics that still exist, and adds the removed brokers again. It removes the
/// added brokers if nothing else needs them. The result still has to be checked.
api::ClusterPlan revert_plan_of(const PlanRecord& record, const api::Placement& placement);

/// Fails if a plan in this state cannot take the command.
base::Result<> check_control(api::PlanState state, const PlanControl& control);

/// The brokers of `to` that have to copy the partition.
std::vector<std::int32_t> new_replicas_of(const api::PartitionMove& move);

class PlanExecution {
public:
    /// A broker's metadata lags behind the controller's, so a surprise counts only if it lasts this long.
    static constexpr std::int64_t settle_ms = 8'000;
    static constexpr std::int64_t election_timeout_ms = 30'000;
    /// This many nearly empty partitions count as one of PlanLimits::moves_per_broker.
    static constexpr std::int64_t light_moves_per_slot = 40;
    /// Keeps a request far below the 10,000 records that a KRaft controller accepts.
    static constexpr std::size_t max_batch = 1'000;

    explicit PlanExecution(PlanRecord record);

    const PlanRecord& record() const { return record_; }
    const api::PlanProgress& progress() const { return record_.status.progress; }

    /// REQUIRES: check_control() accepts it.
    void apply(const PlanControl& control);
    /// `now_ms` is from a steady clock.
    PlanStep advance(const ClusterObservation& cluster, std::int64_t now_ms);

    /// The answers to the last step's `start` and `cancel`. After a lost response, call neither.
    void on_started(const MoveRejections& rejections);
    void on_cancelled(const MoveRejections& rejections);
    /// Takes `start` out of the last step. A later round tries again.
    void hold_back(PlanStep& step, std::string cause);
    void set_throttled(ThrottledResources throttled, std::optional<std::int64_t> actual_rate);
    /// The round has failed, and the next one tries again.
    void on_round_failed(const std::string& cause);
    /// A broker could not be added or removed. The plan ends with the next step.
    void fail(std::string cause) { record_.status.failure = std::move(cause); }
    void finish();

private:
    using Partition = api::Placement::Partition;

    /// What is known about a move beyond its record.
    struct MoveWatch {
        std::optional<std::int64_t> waits_since_ms;
        double copied = 0;
        api::CatchUpWatch catch_up;
        double growth = 0;      ///< The partition's recent peak, in bytes per second.
        bool is_slowed = false; ///< The throttle is lower than the one that its start was checked with.
    };
    struct WorkSample {
        std::int64_t time_ms = 0;
        double work_left = 0; ///< Bytes, including a fixed cost for each move.
        std::optional<std::int64_t> estimated_end_ms{};
    };
    class Slots;

    void follow(std::size_t index, const ClusterObservation& cluster, PlanStep& step);
    void follow_copy(std::size_t index, const Partition& partition, const ClusterObservation& cluster);
    void follow_election(std::size_t index, const Partition& partition, PlanStep& step);
    void follow_restore(std::size_t index, const Partition& partition, PlanStep& step);

    bool add_brokers(const api::Placement& placement, PlanStep& step);
    void start_moves(const ClusterObservation& cluster, PlanStep& step);
    api::CopyForecast forecast_copies(const ClusterObservation& cluster) const;
    /// Returns the move's partition with the peak of its growth.
    Partition at_peak_growth(std::size_t index, Partition partition) const;
    bool may_start(std::size_t index, const api::Placement& placement);
    bool protect_disks(const ClusterObservation& cluster, PlanStep& step);
    std::string roll_back(std::size_t index, const api::Placement& placement, PlanStep& step);
    void cancel_moves(const api::Placement& placement, PlanStep& step);
    void remove_brokers(const api::Placement& placement, PlanStep& step);
    void drain_again(const api::Placement& placement, const std::vector<std::int32_t>& leaving);
    void note_remaining_work(const api::Placement& placement);

    void set_state(std::size_t index, MoveState state);
    /// Whether the move has been waiting for `duration_ms`. The first call starts the wait.
    bool has_waited(std::size_t index, std::int64_t duration_ms);
    void skip(std::size_t index, std::string cause);
    void block(std::string cause);
    std::int32_t count(MoveState state) const;
    void count_progress();
    void estimate_time_left();
    std::int64_t throttled_time_left_ms() const;

    PlanRecord record_;
    std::vector<MoveWatch> watches_;     ///< One for each move.
    std::vector<std::size_t> requested_; ///< The moves of the last step's `start` or `cancel`.
    std::deque<WorkSample> samples_;
    std::string remaining_work_;
    std::string refill_note_;
    std::int64_t now_ms_ = 0;
    double growth_decay_ = 0; ///< The share of a peak that this round keeps.
    int extra_drains_ = 0;
};

} // namespace admin
