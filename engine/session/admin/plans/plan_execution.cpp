#include "session/admin/plans/plan_execution.h"

#include "analysis/log_dirs.h"
#include "analysis/partition_state.h"
#include "planner/planner.h"
#include "planner/planner_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace admin {
namespace {

using api::PlanPhase;
using api::PlanState;
using PlacedPartition = api::Placement::Partition;

std::string move_name(const api::PartitionMove& move) {
    return fmt::format("{}-{}", move.key.topic, move.key.partition);
}

/// Returns null if the topic was deleted, even if another has its name now.
const PlacedPartition* partition_of(const api::Placement& placement, const api::PartitionMove& move) {
    const PlacedPartition* partition = placement.find_partition(move.key);
    return partition && partition->topic_id == move.topic_id ? partition : nullptr;
}

/// Whether the partition has the move's assignment, or is getting it.
bool has_target(const PlacedPartition& partition, const api::PartitionMove& move) {
    std::vector<std::int32_t> target = partition.replicas;
    std::erase_if(target, [&](std::int32_t id) { return api::contains(partition.removing, id); });
    return target == move.to;
}

std::set<std::int32_t> brokers_with_replicas(const api::Placement& placement) {
    std::set<std::int32_t> brokers;
    for (const PlacedPartition& partition : placement.partitions)
        brokers.insert(partition.replicas.begin(), partition.replicas.end());
    return brokers;
}

/// Why a reassignment cannot finish, however long it copies.
std::optional<api::StuckMove> obstacle_of(const api::Placement& placement, const PlacedPartition& partition) {
    if (partition.leader < 0) return api::StuckMove{api::StuckCause::no_leader};

    for (const std::int32_t id : api::awaited_replicas(partition)) {
        const api::Placement::Broker* broker = placement.find_broker(id);
        if (broker && broker->is_disk_full) return api::StuckMove{api::StuckCause::target_disk_full, id};
        if (!broker || !broker->is_live) return api::StuckMove{api::StuckCause::target_offline, id};

        const bool has_copy = std::ranges::count(partition.copies, id, &api::ReplicaCopy::broker) > 0;
        if (api::failed_log_dir(broker->log_dirs) && !has_copy)
            return api::StuckMove{api::StuckCause::target_disk_failed, id};
    }
    return std::nullopt;
}

/// Names a disk that the copies of the partition would fill, or returns an empty string. With a `forecast`,
/// they must also fit unwatched.
std::string endangered_disk(const api::Placement& placement, const PlacedPartition& partition,
                            const api::CopyForecast* forecast) {
    for (const std::int32_t id : partition.adding) {
        const api::Placement::Broker* broker = placement.find_broker(id);
        if (!broker || !broker->is_live || api::contains(partition.isr, id)) continue;

        const auto copy = std::ranges::find(partition.copies, id, &api::ReplicaCopy::broker);
        for (const api::LogDirRow& log_dir : broker->log_dirs) {
            const bool may_hold_it =
                copy == partition.copies.end() ? !log_dir.cordoned : copy->log_dir == log_dir.path;
            auto incoming = static_cast<double>(broker->incoming_bytes);
            if (forecast) incoming += forecast->extra_demand(placement, *broker, log_dir);
            if (may_hold_it && !api::stays_within(api::DiskLimit::running, log_dir, incoming))
                return fmt::format("{} of broker {}", log_dir.path.empty() ? "the disk" : log_dir.path, id);
        }
    }

    return {};
}

/// Counts the copies of the move that the observation does not show yet.
void reserve_space(std::vector<api::Placement::Broker>& brokers, const api::PartitionMove& move,
                   const PlacedPartition& partition) {
    for (api::Placement::Broker& broker : brokers) {
        if (api::contains(move.to, broker.id) && !api::contains(partition.replicas, broker.id))
            broker.incoming_bytes += partition.size.value_or(0);
    }
}

/// Unlike has_target(), this also holds while the metadata is older than the list of reassignments.
bool is_caused_by(const PlacedPartition& partition, const api::PartitionMove& move) {
    const auto is_target = [&](std::int32_t id) { return api::contains(move.to, id); };
    return std::ranges::all_of(partition.adding, is_target) &&
           std::ranges::none_of(partition.removing, is_target);
}

/// A broker may report any size, so sums are doubles until they are shown.
std::int64_t saturated(double value) {
    return static_cast<std::int64_t>(std::clamp(value, 0.0, 1e18));
}

} // namespace

std::vector<std::int32_t> new_replicas_of(const api::PartitionMove& move) {
    std::vector<std::int32_t> added = move.to;
    std::erase_if(added, [&](std::int32_t id) { return api::contains(move.from, id); });
    return added;
}

ClusterObservation observation_of(const api::RowStore& rows) {
    ClusterObservation cluster{.placement = api::placement_of(rows)};
    for (const api::OngoingMove& move : api::ongoing_moves(rows))
        if (move.copied) cluster.copied[move.key] = *move.copied;

    return cluster;
}

ForeignMoves::ForeignMoves(const api::Placement& placement, const api::ClusterPlan& plan)
    : has_hidden_(placement.hidden_moves > 0) {
    std::set<const PlacedPartition*> own;
    for (const api::PartitionMove& move : plan.moves) {
        const PlacedPartition* partition = partition_of(placement, move);
        if (partition && partition->is_moving() && is_caused_by(*partition, move)) own.insert(partition);
    }

    if (has_hidden_) example_ = "a partition that ACLs hide";
    for (const PlacedPartition& partition : placement.partitions) {
        if (!partition.is_moving() || own.contains(&partition)) continue;

        brokers_.insert(partition.replicas.begin(), partition.replicas.end());
        topics_.insert(partition.key.topic);
        example_ = move_name({.key = partition.key});
    }
}

std::string ForeignMoves::refusal() const {
    return fmt::format("Another tool or machine is reassigning {}, and a broker has only one throttle. Wait "
                       "for that, or cancel it.",
                       example_);
}

PlanRecord new_plan_record(const api::Placement& placement, api::ClusterPlan plan, api::PlanLimits limits,
                           std::int64_t started_ms) {
    PlanRecord record;
    const std::set<std::int32_t> used_before = brokers_with_replicas(placement);
    const std::set<std::int32_t> used_after = brokers_with_replicas(api::placement_after(placement, plan));
    for (const api::Placement::Broker& broker : placement.brokers) {
        const bool is_drained = used_before.contains(broker.id) && !used_after.contains(broker.id);
        if (is_drained || api::contains(plan.removed_brokers, broker.id))
            record.emptied_brokers.push_back({broker.id, broker.az});
    }

    api::PlanProgress& progress = record.status.progress;
    progress.started_ms = started_ms;
    progress.limits = limits;
    progress.phase = plan.added_brokers.empty() ? PlanPhase::moving_replicas : PlanPhase::adding_brokers;
    for (const api::NewBroker& broker : plan.added_brokers) progress.added_brokers.push_back(broker.id);
    progress.removed_brokers = plan.removed_brokers;

    record.status.moves.assign(plan.moves.size(), MoveState::pending);
    record.plan = std::move(plan);
    return record;
}

api::ClusterPlan revert_plan_of(const PlanRecord& record, const api::Placement& placement) {
    // A repeated drain can move a partition twice. It then returns to its first assignment.
    std::map<api::PartitionKey, api::PartitionMove> undone;
    for (std::size_t index = 0; index < record.plan.moves.size(); ++index) {
        const api::PartitionMove& move = record.plan.moves[index];
        if (record.status.moves[index] != MoveState::done || move.from == move.to) continue;
        if (!partition_of(placement, move)) continue;

        const api::PartitionMove back{.key = move.key, .topic_id = move.topic_id, .to = move.from};
        undone.try_emplace(move.key, back).first->second.from = move.to;
    }

    api::ClusterPlan plan{.is_revert = true};
    for (auto& [key, move] : undone) plan.moves.push_back(std::move(move));
    for (const api::NewBroker& broker : record.emptied_brokers) {
        if (api::contains(record.plan.removed_brokers, broker.id) && !placement.find_broker(broker.id))
            plan.added_brokers.push_back(broker);
    }

    for (const api::NewBroker& broker : record.plan.added_brokers) {
        plan.removed_brokers.push_back(broker.id);
        if (!api::check_plan(placement, plan, api::SpreadCheck::skipped)) plan.removed_brokers.pop_back();
    }
    return plan;
}

base::Result<> check_control(PlanState state, const PlanControl& control) {
    using Action = PlanControl::Action;
    constexpr auto refused = base::ErrorCategory::invalid_argument;

    if (api::has_ended(state))
        return base::Error(refused, "No plan is in progress on this machine for this cluster.");
    if (state == PlanState::cancelling && control.action != Action::cancel)
        return base::Error(refused, "The plan is being cancelled. Wait until that has finished.");
    if (state == PlanState::interrupted && control.action == Action::pause)
        return base::Error(refused, "The plan is interrupted, so it starts no moves. Resume or cancel it.");
    return control.limits ? check_limits(*control.limits) : base::Result<>();
}

/// Counts the replicas that each broker sends and receives, in units of one nearly empty partition.
class PlanExecution::Slots {
public:
    explicit Slots(const api::PlanLimits& limits)
        : capacity_(limits.moves_per_broker * light_moves_per_slot) {
        // A partition is nearly empty if the throttle lets it pass in a millisecond.
        if (limits.throttle > 0) light_bytes_ = std::min(light_bytes_, limits.throttle / 1'000);
    }

    /// An idle broker takes any move, even one with more new replicas than the limit.
    bool has_room(const api::PartitionMove& move, const Partition& partition) {
        return std::ranges::all_of(load_of(move, partition), [&](const auto& load) {
            const std::int64_t used = used_[load.first];
            return used == 0 || used + load.second <= capacity_;
        });
    }

    void take(const api::PartitionMove& move, const Partition& partition) {
        for (const auto& [broker, units] : load_of(move, partition)) used_[broker] += units;
    }

private:
    using Load = std::map<std::int32_t, std::int64_t>;

    Load load_of(const api::PartitionMove& move, const Partition& partition) const {
        // A leader that has just started may not have reported its size yet, so the planned one counts too.
        const bool is_light =
            partition.size && std::max(*partition.size, move.bytes.value_or(0)) <= light_bytes_;
        const std::int64_t units = is_light ? 1 : light_moves_per_slot;

        Load load;
        for (const std::int32_t broker : new_replicas_of(move)) {
            load[broker] += units;
            load[partition.leader] += units;
        }
        return load;
    }

    std::int64_t capacity_;
    std::int64_t light_bytes_ = 50'000;
    Load used_;
};

PlanExecution::PlanExecution(PlanRecord record)
    : record_(std::move(record)), watches_(record_.plan.moves.size()) {
    count_progress();
}

void PlanExecution::apply(const PlanControl& control) {
    api::PlanProgress& progress = record_.status.progress;
    progress.remaining_ms.reset();
    progress.is_blocked = progress.awaits_safe_rollback = false;
    progress.detail.clear();
    samples_.clear();

    // A cancellation is final, also if it was interrupted and is now resumed.
    if (control.action == PlanControl::Action::cancel) progress.state = PlanState::cancelling;
    if (progress.state == PlanState::cancelling) return;

    progress.state = control.action == PlanControl::Action::pause ? PlanState::paused : PlanState::running;
    if (!control.limits) return;

    const std::int64_t before = progress.limits.throttle, after = control.limits->throttle;
    const bool is_slower = after > 0 && (before == 0 || after < before);
    for (std::size_t index = 0; index < watches_.size(); ++index)
        watches_[index].is_slowed |= is_slower && record_.status.moves[index] == MoveState::copying;
    progress.limits = *control.limits;
}

PlanStep PlanExecution::advance(const ClusterObservation& cluster, std::int64_t now_ms) {
    api::PlanProgress& progress = record_.status.progress;
    if (api::has_ended(progress.state)) return {.is_last = true, .foreign = {cluster.placement, {}}};

    // A move must not start in the pause between two bursts of its producers.
    constexpr double growth_half_life_ms = 10'000;
    growth_decay_ = std::exp2(static_cast<double>(now_ms_ - now_ms) / growth_half_life_ms);

    now_ms_ = now_ms;
    requested_.clear();
    progress.is_blocked = progress.awaits_safe_rollback = false;
    progress.detail.clear();

    PlanStep step{.foreign = {cluster.placement, record_.plan}, .throttle = progress.limits.throttle};
    for (std::size_t index = 0; index < watches_.size(); ++index) follow(index, cluster, step);

    const api::Placement& placement = cluster.placement;
    const bool has_moves_left = count(MoveState::done) + count(MoveState::skipped) < std::ssize(watches_);
    if (progress.state == PlanState::cancelling || !record_.status.failure.empty()) {
        cancel_moves(placement, step);
        if (step.cancel.empty()) protect_disks(cluster, step);
    } else if (!protect_disks(cluster, step) && add_brokers(placement, step)) {
        if (has_moves_left)
            start_moves(cluster, step);
        else
            remove_brokers(placement, step);
    }

    count_progress();
    estimate_time_left();
    return step;
}

// ---- following the moves

void PlanExecution::follow(std::size_t index, const ClusterObservation& cluster, PlanStep& step) {
    const api::PartitionMove& move = record_.plan.moves[index];
    const MoveState& state = record_.status.moves[index];
    if (state == MoveState::done || state == MoveState::skipped) return;

    if (const Partition* partition = partition_of(cluster.placement, move)) {
        double& growth = watches_[index].growth;
        growth = std::max(partition->bytes_in_rate, growth * growth_decay_);

        if (state == MoveState::pending && move.from != move.to && has_target(*partition, move))
            set_state(index, MoveState::copying);

        // One observation can take a move through several states.
        if (state == MoveState::copying) follow_copy(index, *partition, cluster);
        if (state == MoveState::electing) follow_election(index, *partition, step);
        if (state == MoveState::restoring) follow_restore(index, *partition, step);
        if (state == MoveState::copying && !new_replicas_of(move).empty()) step.copying.push_back(move);
    } else if (has_waited(index, settle_ms)) {
        const bool is_recreated = cluster.placement.find_partition(move.key) != nullptr;
        skip(index, fmt::format("The topic of {} was deleted{}.", move_name(move),
                                is_recreated ? " and created again" : ""));
    }
}

void PlanExecution::follow_copy(std::size_t index, const Partition& partition,
                                const ClusterObservation& cluster) {
    api::PartitionMove& move = record_.plan.moves[index];
    if (!has_target(partition, move)) {
        if (!has_waited(index, settle_ms)) return;

        // The response to the plan's own cancellation was lost, or its process was killed.
        const bool is_rolled_back = std::ranges::is_permutation(partition.replicas, move.from);
        if (is_rolled_back && progress().state == PlanState::cancelling)
            return set_state(index, MoveState::restoring);

        return skip(index, fmt::format("The reassignment of {} was cancelled or replaced by another.",
                                       move_name(move)));
    }

    const std::vector<std::int32_t> added = new_replicas_of(move);
    // After the move, the size can be the one that the new leader had while it was still copying.
    if (partition.size > 0 && (partition.is_moving() || !move.bytes))
        move.bytes = saturated(static_cast<double>(*partition.size) * static_cast<double>(added.size()));

    if (!partition.is_moving()) {
        // Old metadata of a cancelled move that only adds replicas also has the target, but not in the ISR.
        const auto is_in_sync = [&](std::int32_t id) { return api::contains(partition.isr, id); };
        if (std::ranges::all_of(added, is_in_sync) || has_waited(index, settle_ms))
            set_state(index, MoveState::electing);
        return;
    }

    MoveWatch& watch = watches_[index];
    watch.waits_since_ms.reset();
    std::optional<api::StuckMove> stuck = obstacle_of(cluster.placement, partition);

    std::optional<std::int64_t> missing;
    if (const auto copied = cluster.copied.find(move.key); copied != cluster.copied.end()) {
        watch.copied = copied->second;
        if (move.bytes && !stuck) missing = saturated(static_cast<double>(*move.bytes) * (1 - watch.copied));
    }
    watch.catch_up.observe(missing, now_ms_);

    const std::vector<std::int32_t> awaited = api::awaited_replicas(partition);
    if (watch.catch_up.is_stalled() && !awaited.empty())
        stuck = api::StuckMove{api::StuckCause::no_progress, awaited.front()};
    if (stuck) {
        stuck->can_cancel = !api::check_rollback(cluster.placement, partition);
        block(fmt::format("{} is stuck: {}. {}", move_name(move), api::stuck_text(*stuck).english(),
                          api::stuck_advice(*stuck).english()));
    }
}

void PlanExecution::follow_election(std::size_t index, const Partition& partition, PlanStep& step) {
    const api::PartitionMove& move = record_.plan.moves[index];
    const std::int32_t preferred = move.to.front();
    if (partition.leader == preferred) return set_state(index, MoveState::done);

    const bool can_lead = partition.replicas == move.to && api::contains(partition.isr, preferred);
    if (!has_waited(index, can_lead ? election_timeout_ms : settle_ms)) {
        if (can_lead) step.elect.push_back(move.key);
        return;
    }

    if (move.from == move.to) {
        return skip(index,
                    fmt::format("Broker {} could not become the leader of {}.", preferred, move_name(move)));
    }
    ++record_.status.failed_elections;
    set_state(index, MoveState::done);
}

/// A cancellation leaves the replicas that were to be removed last, which can change the preferred leader.
void PlanExecution::follow_restore(std::size_t index, const Partition& partition, PlanStep& step) {
    const api::PartitionMove& move = record_.plan.moves[index];
    const bool is_settled = !partition.is_moving();
    if ((is_settled && partition.replicas == move.from) || has_waited(index, settle_ms))
        return set_state(index, MoveState::pending);

    if (is_settled && std::ranges::is_permutation(partition.replicas, move.from))
        step.restore.push_back(move);
}

// ---- the phases

/// Returns true once all new brokers exist.
bool PlanExecution::add_brokers(const api::Placement& placement, PlanStep& step) {
    api::PlanProgress& progress = record_.status.progress;
    if (progress.phase != PlanPhase::adding_brokers) return true;
    if (progress.state != PlanState::running) return false;

    for (const api::NewBroker& broker : record_.plan.added_brokers)
        if (!placement.find_broker(broker.id)) step.add_brokers.push_back(broker);
    if (!step.add_brokers.empty()) return false;

    progress.phase = PlanPhase::moving_replicas;
    return true;
}

void PlanExecution::start_moves(const ClusterObservation& cluster, PlanStep& step) {
    const api::Placement& placement = cluster.placement;
    api::PlanProgress& progress = record_.status.progress;
    const bool only_elects = count(MoveState::pending) + count(MoveState::copying) == 0;
    progress.phase = only_elects ? PlanPhase::electing_leaders : PlanPhase::moving_replicas;
    if (progress.state != PlanState::running) return;

    // The brokers as they will be with the copies so far, and the one partition that is being checked.
    api::Placement scope{.brokers = placement.brokers, .is_local = placement.is_local};

    // A move that waits for a dead broker loads no broker, so it must not hold up the others.
    Slots slots(progress.limits);
    for (const api::PartitionMove& move : step.copying) {
        const Partition& partition = *partition_of(placement, move);
        if (!partition.is_moving() || !obstacle_of(placement, partition)) slots.take(move, partition);
        reserve_space(scope.brokers, move, partition);
    }

    api::CopyForecast forecast = forecast_copies(cluster);
    for (std::size_t index = 0; index < watches_.size(); ++index) {
        if (step.start.size() + step.elect.size() >= max_batch) break;
        if (record_.status.moves[index] != MoveState::pending) continue;

        const api::PartitionMove& move = record_.plan.moves[index];
        const Partition* partition = partition_of(placement, move);
        if (!partition || !slots.has_room(move, *partition)) continue;

        scope.partitions = {at_peak_growth(index, *partition)};
        const bool must_yield = !step.foreign.empty() && !new_replicas_of(move).empty();
        if (must_yield) block(step.foreign.refusal());
        if (!may_start(index, scope) || must_yield) continue;

        if (move.from == move.to) {
            set_state(index, MoveState::electing);
            follow_election(index, *partition, step);
            continue;
        }

        // Once the other copies are done, this one has the throttle to itself.
        const api::Text obstacle = forecast.obstacle(scope, scope.partitions.front(), move.to);
        if (!obstacle.empty()) {
            if (forecast.empty()) block(obstacle.english());
            continue;
        }

        forecast.add(scope.partitions.front(), move.to);
        slots.take(move, *partition);
        reserve_space(scope.brokers, move, *partition);
        requested_.push_back(index);
        step.start.push_back(move);
        if (!new_replicas_of(move).empty()) step.copying.push_back(move);
    }
}

api::CopyForecast PlanExecution::forecast_copies(const ClusterObservation& cluster) const {
    api::CopyForecast forecast(api::limits_in_force(progress().limits, cluster.default_throttle).throttle);
    for (std::size_t index = 0; index < watches_.size(); ++index) {
        if (record_.status.moves[index] != MoveState::copying) continue;

        const api::PartitionMove& move = record_.plan.moves[index];
        const Partition* partition = partition_of(cluster.placement, move);
        if (partition && !obstacle_of(cluster.placement, *partition))
            forecast.add(at_peak_growth(index, *partition), move.to, watches_[index].copied);
    }
    return forecast;
}

PlanExecution::Partition PlanExecution::at_peak_growth(std::size_t index, Partition partition) const {
    partition.bytes_in_rate = watches_[index].growth;
    return partition;
}

bool PlanExecution::may_start(std::size_t index, const api::Placement& placement) {
    // The spread was checked with the whole plan. It cannot change, but a dead broker's AZ can be unknown.
    auto refusal = api::check_move(placement, record_.plan.moves[index], api::SpreadCheck::skipped);
    if (!refusal) return true;

    // Metadata omits a dead broker that has no replica.
    using Reason = api::PlanRefusal::Reason;
    if (refusal->reason == Reason::unknown_broker && !placement.is_local)
        refusal->reason = Reason::broker_offline;

    // The copies in progress count against every volume, so there can be room once they are done.
    if (refusal->reason == Reason::disk_full && placement.find_broker(*refusal->broker)->incoming_bytes > 0) {
        watches_[index].waits_since_ms.reset();
    } else if (refusal->is_temporary()) {
        watches_[index].waits_since_ms.reset();
        block(api::refusal_text(*refusal).english());
    } else if (has_waited(index, settle_ms)) {
        skip(index, api::refusal_text(*refusal).english());
    }
    return false;
}

/// Returns why the move has to stay, or an empty string.
std::string PlanExecution::roll_back(std::size_t index, const api::Placement& placement, PlanStep& step) {
    const api::PartitionMove& move = record_.plan.moves[index];
    if (const auto refusal = api::check_rollback(placement, *partition_of(placement, move)))
        return api::refusal_text(*refusal).english();

    requested_.push_back(index);
    step.cancel.push_back(move.key);
    return {};
}

/// Returns whether a disk is at risk. A move that is rolled back is pending, and is skipped unless it fits
/// again.
bool PlanExecution::protect_disks(const ClusterObservation& cluster, PlanStep& step) {
    const api::Placement& placement = cluster.placement;
    bool is_at_risk = false;
    const auto stop_copy = [&](std::size_t index, const std::string& disk) {
        constexpr std::int64_t standstill_rate = 1'000;
        const std::string refusal = roll_back(index, placement, step);
        if (!refusal.empty()) step.throttle = standstill_rate;
        is_at_risk = true;

        record_.status.progress.is_blocked = false; // This cause is the most urgent.
        block(fmt::format("{} would fill {}. {}", move_name(record_.plan.moves[index]), disk,
                          refusal.empty() ? "It is rolled back." : refusal));
    };

    const api::CopyForecast forecast = forecast_copies(cluster);
    std::map<std::size_t, std::string> outgrown_disks; // By move.
    for (std::size_t index = 0; index < watches_.size() && step.cancel.size() < max_batch; ++index) {
        if (record_.status.moves[index] != MoveState::copying) continue;

        const api::PartitionMove& move = record_.plan.moves[index];
        const Partition* partition = partition_of(placement, move);
        if (!partition || !has_target(*partition, move)) continue;

        if (const std::string disk = endangered_disk(placement, *partition, nullptr); !disk.empty()) {
            stop_copy(index, disk);
        } else if (watches_[index].is_slowed && !placement.is_local) {
            const std::string outgrown = endangered_disk(placement, *partition, &forecast);
            if (!outgrown.empty()) outgrown_disks[index] = outgrown;
        }
    }

    // The other copies may fit once the one that grows fastest is gone, so each round stops only one.
    if (!is_at_risk && !outgrown_disks.empty()) {
        const auto growth_of = [&](const auto& entry) { return watches_[entry.first].growth; };
        const auto& [index, disk] = *std::ranges::max_element(outgrown_disks, {}, growth_of);
        stop_copy(index, disk);
    }
    return is_at_risk;
}

void PlanExecution::cancel_moves(const api::Placement& placement, PlanStep& step) {
    // What held up a move does not hold up its cancellation.
    record_.status.progress.is_blocked = false;
    record_.status.progress.detail.clear();

    for (std::size_t index = 0; index < watches_.size() && step.cancel.size() < max_batch; ++index) {
        if (record_.status.moves[index] != MoveState::copying) continue;

        const api::PartitionMove& move = record_.plan.moves[index];
        const Partition* partition = partition_of(placement, move);
        if (!partition || !partition->is_moving() || !has_target(*partition, move)) continue;
        const std::string refusal = roll_back(index, placement, step);
        if (refusal.empty()) continue;

        block(refusal);
        record_.status.progress.awaits_safe_rollback = true;
    }

    step.is_last = count(MoveState::copying) + count(MoveState::restoring) + count(MoveState::electing) == 0;
}

void PlanExecution::remove_brokers(const api::Placement& placement, PlanStep& step) {
    std::vector<std::int32_t> leaving = record_.plan.removed_brokers;
    std::erase_if(leaving, [&](std::int32_t id) { return !placement.find_broker(id); });
    if (leaving.empty()) {
        note_remaining_work(placement);
        step.is_last = true;
        return;
    }

    api::PlanProgress& progress = record_.status.progress;
    progress.phase = PlanPhase::removing_brokers;
    if (progress.state != PlanState::running) return;

    const std::set<std::int32_t> used = brokers_with_replicas(placement);
    const auto empty = std::ranges::find_if(leaving, [&](std::int32_t id) { return !used.contains(id); });
    if (empty != leaving.end())
        step.remove_broker = *empty;
    else
        drain_again(placement, leaving);
}

/// Kafka places new partitions on a leaving broker too.
void PlanExecution::drain_again(const api::Placement& placement, const std::vector<std::int32_t>& leaving) {
    constexpr int max_extra_drains = 10;
    const auto give_up = [&](std::string_view cause) {
        const bool is_one = leaving.size() == 1;
        fail(fmt::format("{} {} {} not removed. {}", is_one ? "Broker" : "Brokers", fmt::join(leaving, ", "),
                         is_one ? "was" : "were", cause));
    };

    // A move that somebody has cancelled or replaced must not be forced on them again.
    for (std::size_t index = 0; index < watches_.size(); ++index) {
        const api::PartitionMove& move = record_.plan.moves[index];
        const Partition* partition = partition_of(placement, move);
        if (!partition || record_.status.moves[index] != MoveState::skipped) continue;
        if (std::ranges::find_first_of(partition->replicas, leaving) != partition->replicas.end())
            return give_up(fmt::format("{} still has a replica there.", move_name(move)));
    }

    const std::vector<api::PlacementChange> drain{
        api::change::Drain{.brokers = leaving, .then_remove = true}};
    const auto proposal = api::plan_changes(placement, drain);
    if (!proposal && proposal.error().is_temporary())
        return block(api::refusal_text(proposal.error()).english());
    if (!proposal) return give_up(api::refusal_text(proposal.error()).english());
    if (++extra_drains_ > max_extra_drains)
        return give_up("New partitions keep being placed there. Try again when no topics are being created.");

    std::ranges::copy(proposal->plan.moves, std::back_inserter(record_.plan.moves));
    record_.status.moves.resize(record_.plan.moves.size(), MoveState::pending);
    watches_.resize(record_.plan.moves.size());
}

void PlanExecution::note_remaining_work(const api::Placement& placement) {
    remaining_work_ = api::remaining_work_text(placement, record_.plan).english();

    // The file of another tool does not say that it is a drain, but the user may be about to shut the broker
    // down.
    api::ClusterPlan presumed;
    for (const api::NewBroker& broker : record_.emptied_brokers)
        presumed.drained_brokers.push_back(broker.id);
    refill_note_ = remaining_work_.empty() ? api::remaining_work_text(placement, presumed).english() : "";
}

// ---- the results of a round

void PlanExecution::on_started(const MoveRejections& rejections) {
    for (const std::size_t index : std::exchange(requested_, {})) {
        const api::PartitionMove& move = record_.plan.moves[index];
        const auto rejection = rejections.find(move.key);
        if (rejection == rejections.end()) {
            set_state(index, MoveState::copying);
            continue;
        }

        const base::Error& error = rejection->second;
        std::string cause = fmt::format("The controller refused {}: {}.", move_name(move), error.with_name());
        if (kafka::retriable(error.code))
            block(std::move(cause));
        else
            skip(index, std::move(cause));
    }
    count_progress();
}

void PlanExecution::on_cancelled(const MoveRejections& rejections) {
    for (const std::size_t index : std::exchange(requested_, {})) {
        const api::PartitionMove& move = record_.plan.moves[index];
        const auto rejection = rejections.find(move.key);
        if (rejection == rejections.end()) {
            set_state(index, MoveState::restoring);
        } else if (rejection->second.code != kafka::ErrorCode::no_reassignment_in_progress) {
            block(fmt::format("{} cannot be rolled back yet: {}. Start the brokers of its old replicas.",
                              move_name(move), rejection->second.with_name()));
        }
    }
    count_progress();
}

void PlanExecution::hold_back(PlanStep& step, std::string cause) {
    std::erase_if(step.copying, [&](const api::PartitionMove& move) {
        return std::ranges::count(step.start, move.key, &api::PartitionMove::key) > 0;
    });
    step.start.clear();

    block(std::move(cause));
}

void PlanExecution::set_throttled(ThrottledResources throttled, std::optional<std::int64_t> actual_rate) {
    record_.status.throttled = std::move(throttled);
    record_.status.progress.actual_throttle = actual_rate;
}

void PlanExecution::on_round_failed(const std::string& cause) {
    api::PlanProgress& progress = record_.status.progress;
    if (api::has_ended(progress.state)) return;

    progress.is_blocked = true;
    progress.detail = cause;
    progress.remaining_ms.reset();

    // Time without observations says nothing about whether a surprise lasts.
    for (MoveWatch& watch : watches_) watch.waits_since_ms.reset();
}

void PlanExecution::finish() {
    const PlanStatus& status = record_.status;
    api::PlanProgress& progress = record_.status.progress;
    progress.has_leftover_throttle = !status.throttled.empty();
    if (api::has_ended(progress.state)) return;

    const bool is_complete = progress.moves_skipped == 0 && remaining_work_.empty();
    if (progress.state == PlanState::cancelling)
        progress.state = PlanState::cancelled;
    else if (!status.failure.empty())
        progress.state = PlanState::failed;
    else
        progress.state = is_complete ? PlanState::completed : PlanState::incomplete;

    std::vector<std::string> notes{status.failure};
    if (progress.moves_skipped > 0) {
        notes.push_back(fmt::format(
            "{} skipped. {} Make a new plan for what is left.",
            progress.moves_skipped == 1 ? "1 move was" : fmt::format("{} moves were", progress.moves_skipped),
            status.first_skip));
    }
    if (status.failed_elections > 0) {
        notes.emplace_back(
            "Not every preferred leader could be elected. Elect them when their brokers are in sync.");
    }
    notes.push_back(remaining_work_ + refill_note_);

    std::erase(notes, "");
    progress.detail = fmt::format("{}", fmt::join(notes, " "));
    progress.is_blocked = false;
    progress.remaining_ms.reset();
}

// ---- bookkeeping

void PlanExecution::set_state(std::size_t index, MoveState state) {
    record_.status.moves[index] = state;

    MoveWatch fresh;
    fresh.growth = watches_[index].growth;
    watches_[index] = fresh;
}

bool PlanExecution::has_waited(std::size_t index, std::int64_t duration_ms) {
    std::optional<std::int64_t>& since_ms = watches_[index].waits_since_ms;
    if (!since_ms) since_ms = now_ms_;
    return now_ms_ - *since_ms >= duration_ms;
}

void PlanExecution::skip(std::size_t index, std::string cause) {
    set_state(index, MoveState::skipped);
    if (record_.status.first_skip.empty()) record_.status.first_skip = std::move(cause);
}

/// The first cause of a round is the one that is shown.
void PlanExecution::block(std::string cause) {
    api::PlanProgress& progress = record_.status.progress;
    if (!std::exchange(progress.is_blocked, true)) progress.detail = std::move(cause);
}

std::int32_t PlanExecution::count(MoveState state) const {
    return static_cast<std::int32_t>(std::ranges::count(record_.status.moves, state));
}

void PlanExecution::count_progress() {
    api::PlanProgress& progress = record_.status.progress;
    progress.moves = static_cast<std::int32_t>(watches_.size());
    progress.moves_done = count(MoveState::done);
    progress.moves_skipped = count(MoveState::skipped);
    progress.moves_in_progress =
        count(MoveState::copying) + count(MoveState::electing) + count(MoveState::restoring);

    double total = 0;
    double copied = 0;
    bool is_total_known = true;
    for (std::size_t index = 0; index < watches_.size(); ++index) {
        const MoveState state = record_.status.moves[index];
        if (state == MoveState::skipped) continue;

        const std::optional<std::int64_t>& bytes = record_.plan.moves[index].bytes;
        const auto size = static_cast<double>(bytes.value_or(0));
        const bool is_copied = state == MoveState::done || state == MoveState::electing;
        is_total_known = is_total_known && bytes;
        total += size;
        copied += is_copied ? size : size * watches_[index].copied;
    }

    progress.bytes = is_total_known ? std::optional(saturated(total)) : std::nullopt;
    progress.bytes_copied = saturated(copied);
}

/// Uses the rate at which the remaining work has shrunk, so what producers add meanwhile is accounted for.
void PlanExecution::estimate_time_left() {
    constexpr std::int64_t min_window_ms = 2'000, max_window_ms = 30'000;

    api::PlanProgress& progress = record_.status.progress;
    progress.remaining_ms.reset();
    if (progress.state != PlanState::running || progress.phase != PlanPhase::moving_replicas ||
        progress.is_blocked)
        return samples_.clear();

    // Even an empty partition takes about as long as 10 ms of copying.
    const std::int64_t full_rate =
        progress.limits.throttle > 0 ? progress.limits.throttle : api::PlanLimits().throttle;
    const double cost_per_move = static_cast<double>(full_rate) / 100;
    const std::int32_t moves_left = progress.moves - progress.moves_done - progress.moves_skipped;
    const std::int64_t bytes_left = progress.bytes ? *progress.bytes - progress.bytes_copied : 0;

    const WorkSample now{now_ms_, static_cast<double>(bytes_left) + cost_per_move * moves_left};
    samples_.push_back(now);
    while (now_ms_ - samples_.front().time_ms > max_window_ms) samples_.pop_front();

    const WorkSample& first = samples_.front();
    const std::int64_t elapsed_ms = now.time_ms - first.time_ms;
    if (elapsed_ms < min_window_ms || first.work_left <= now.work_left) return;

    const double rate = (first.work_left - now.work_left) / static_cast<double>(elapsed_ms);
    const std::int64_t remaining_ms = std::max(saturated(now.work_left / rate), throttled_time_left_ms());
    samples_.back().estimated_end_ms = now_ms_ + remaining_ms;

    // Under a low throttle, Kafka pauses for long after each fetch. Once an estimate has proved too short,
    // the next ones would too.
    const auto has_passed = [this](const WorkSample& it) {
        return it.estimated_end_ms && *it.estimated_end_ms < now_ms_;
    };
    if (std::ranges::none_of(samples_, has_passed)) progress.remaining_ms = remaining_ms;
}

/// Kafka lets the first fetches exceed the throttle, so the measured rate alone promises too much.
std::int64_t PlanExecution::throttled_time_left_ms() const {
    const std::int64_t throttle = progress().actual_throttle.value_or(progress().limits.throttle);
    if (throttle <= 0) return 0;

    std::map<std::int32_t, double> incoming_bytes;
    double most = 0;
    for (std::size_t index = 0; index < watches_.size(); ++index) {
        const MoveState state = record_.status.moves[index];
        if (state != MoveState::pending && state != MoveState::copying) continue;

        const api::PartitionMove& move = record_.plan.moves[index];
        const std::vector<std::int32_t> added = new_replicas_of(move);
        const double missing = static_cast<double>(move.bytes.value_or(0)) * (1 - watches_[index].copied);
        for (const std::int32_t id : added) {
            incoming_bytes[id] += missing / static_cast<double>(added.size());
            most = std::max(most, incoming_bytes[id]);
        }
    }
    return saturated(most * 1'000 / static_cast<double>(throttle));
}

} // namespace admin
