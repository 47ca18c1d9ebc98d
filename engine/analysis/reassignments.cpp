#include "analysis/reassignments.h"

#include "analysis/partition_state.h"
#include "analysis/summary.h"

#include <algorithm>
#include <fmt/format.h>

namespace api {
namespace {

/// Finds out why moves cannot finish.
class MoveDiagnosis {
public:
    explicit MoveDiagnosis(const RowStore& rows) : rows_(rows), reach_(rows) {
        for (const auto& [key, row] : rows.partitions) {
            for (const std::int32_t broker : row.adding) {
                received_rate_[broker] += row.bytes_in_rate;
                sent_rate_[row.leader] += row.bytes_in_rate;
            }

            // Kafka counts what the in-sync followers fetch against the leader's throttle too.
            if (!row.adding.empty())
                sent_rate_[row.leader] += row.bytes_in_rate * static_cast<double>(std::ssize(row.isr) - 1);
        }
    }

    std::optional<StuckMove> of(const PartitionRow& row) const {
        std::optional<StuckMove> stuck = cause_of(row);
        if (stuck)
            stuck->can_cancel = is_rollback_safe(row, [this](std::int32_t id) { return reach_.online(id); });
        return stuck;
    }

private:
    using Rates = std::map<std::int32_t, double>;

    std::optional<StuckMove> cause_of(const PartitionRow& row) const {
        if (row.leader < 0 || !reach_.is_reachable(row.leader)) return StuckMove{StuckCause::no_leader};

        const std::vector<std::int32_t> awaited = awaited_replicas(row);
        for (const std::int32_t broker : awaited)
            if (const auto cause = obstacle(broker, row)) return StuckMove{*cause, broker};

        if (!row.move_stalled || awaited.empty()) return std::nullopt;
        for (const std::int32_t broker : awaited) {
            if (exceeds_throttle(received_rate_, broker) || exceeds_throttle(sent_rate_, row.leader))
                return StuckMove{StuckCause::throttle_too_low, broker};
        }
        return StuckMove{StuckCause::no_progress, awaited.front()};
    }

    std::optional<StuckCause> obstacle(std::int32_t broker, const PartitionRow& partition) const {
        const auto found = rows_.brokers.find({broker});
        if (found == rows_.brokers.end()) return StuckCause::target_offline;

        const BrokerRow& row = found->second;
        if (row.state == NodeState::offline || row.frozen) return StuckCause::target_offline;
        if (!reach_.writes(broker) || reach_.is_volume_full(broker)) return StuckCause::target_disk_full;
        if (row.disk == DiskState::failed &&
            std::ranges::count(partition.copies, broker, &ReplicaCopy::broker) == 0)
            return StuckCause::target_disk_failed;

        if (!reach_.follows(broker, partition.leader)) return StuckCause::target_cut_off;
        if (!reach_.online(broker)) return StuckCause::target_offline;
        return std::nullopt;
    }

    bool exceeds_throttle(const Rates& rates, std::int32_t broker) const {
        const std::optional<PlanProgress>& plan = rows_.cluster.plan;
        if (!plan || has_ended(plan->state) || plan->limits.throttle <= 0) return false;
        return rates.contains(broker) && rates.at(broker) >= static_cast<double>(plan->limits.throttle);
    }

    const RowStore& rows_;
    Reach reach_;
    /// By broker, the bytes per second that producers cause in moving partitions.
    Rates received_rate_;
    Rates sent_rate_;
};

std::optional<double> fraction_copied_by_all(const PartitionRow& row) {
    if (row.adding.empty()) return 1.0;

    double sum = 0;
    for (const std::int32_t broker : row.adding) {
        const std::optional<double> fraction = fraction_copied(row, broker);
        if (!fraction) return std::nullopt;
        sum += *fraction;
    }
    return sum / static_cast<double>(row.adding.size());
}

OngoingMove ongoing_move_of(const PartitionRow& row) {
    OngoingMove move{.key = row.key, .leader = row.leader, .adding = row.adding, .removing = row.removing};
    for (const std::int32_t broker : row.replicas) {
        if (!contains(row.adding, broker)) move.from.push_back(broker);
        if (!contains(row.removing, broker)) move.to.push_back(broker);
    }

    const std::int64_t copies = std::ssize(row.adding);
    if (!row.size_unknown && row.size <= INT64_MAX / (copies + 1)) move.bytes = row.size * copies;
    move.copied = fraction_copied_by_all(row);
    return move;
}

} // namespace

std::optional<double> fraction_copied(const PartitionRow& row, std::int32_t broker) {
    if (contains(row.isr, broker)) return 1.0;

    const auto copy = std::ranges::find(row.copies, broker, &ReplicaCopy::broker);
    if (copy != row.copies.end() && !row.size_unknown) {
        return copy->bytes >= row.size ? 1.0
                                       : static_cast<double>(copy->bytes) / static_cast<double>(row.size);
    }

    const auto replica = std::ranges::find(row.progress, broker, &ReplicaProgress::broker);
    if (row.offsets_unknown || replica == row.progress.end() || replica->log_end_offset < 0)
        return std::nullopt;

    const auto length = static_cast<double>(row.log_end_offset - row.log_start_offset);
    const auto present = static_cast<double>(replica->log_end_offset - row.log_start_offset);
    return length <= 0 ? 1.0 : std::clamp(present / length, 0.0, 1.0);
}

std::vector<OngoingMove> ongoing_moves(const RowStore& rows) {
    std::vector<OngoingMove> moves;
    std::optional<MoveDiagnosis> diagnosis;
    for (const auto& [key, row] : rows.partitions) {
        if (!is_moving(row)) continue;
        if (!diagnosis) diagnosis.emplace(rows);

        moves.push_back(ongoing_move_of(row));
        moves.back().stuck = diagnosis->of(row);
    }
    return moves;
}

bool are_moves_known(const RowStore& rows) {
    if (!are_topics_known(rows)) return false;
    if (!rows.cluster.external) return true;

    const auto& data = rows.cluster.external->data;
    return data.contains(DataKind::reassignments) &&
           data.at(DataKind::reassignments).availability == Availability::available;
}

bool has_leftover_throttle(const RowStore& rows) {
    const std::optional<PlanProgress>& plan = rows.cluster.plan;
    if (plan && !has_ended(plan->state)) return false;
    if (plan && plan->has_leftover_throttle) return true;

    const auto is_marked = [](const auto& entry) { return entry.second.has_plan_throttle; };
    return std::ranges::any_of(rows.topics, is_marked) && are_moves_known(rows) &&
           ongoing_moves(rows).empty();
}

base::Result<> check_plan_ended(const PlanProgress& plan) {
    if (has_ended(plan.state)) return {};

    const bool needs_user = plan.state == PlanState::paused || plan.state == PlanState::interrupted;
    return base::Error(
        base::ErrorCategory::refused,
        fmt::format("Nothing was changed, because another plan has not ended. {}, or cancel it. "
                    "'ripariumctl reassign list' shows it.",
                    needs_user ? "Resume it" : "Wait for it"));
}

Text stuck_text(const StuckMove& stuck) {
    switch (stuck.cause) {
    case StuckCause::no_leader:
        return Text("there is no leader to copy from");
    case StuckCause::target_offline:
        return Text("broker %1 is offline", stuck.broker);
    case StuckCause::target_cut_off:
        return Text("broker %1 cannot reach the leader", stuck.broker);
    case StuckCause::target_disk_full:
        return Text("the disk of broker %1 is full", stuck.broker);
    case StuckCause::target_disk_failed:
        return Text("a log directory of broker %1 is offline", stuck.broker);
    case StuckCause::throttle_too_low:
        return Text("producers write faster than the throttle lets broker %1 copy", stuck.broker);
    case StuckCause::no_progress:
        break;
    }
    return Text("broker %1 is not catching up", stuck.broker);
}

Text stuck_advice(const StuckMove& stuck) {
    const auto or_cancel = [&](const Text& remedy) {
        return stuck.can_cancel ? Text("%1, or cancel the reassignment.", remedy)
                                : Text("%1. A cancellation would stop writes.", remedy);
    };

    switch (stuck.cause) {
    case StuckCause::no_leader:
        return Text("Start a broker that has an in-sync replica.");
    case StuckCause::target_offline:
        return or_cancel(Text("Start that broker"));
    case StuckCause::target_cut_off:
        return or_cancel(Text("Restore the network"));
    case StuckCause::target_disk_full:
        return or_cancel(Text("Free or add storage"));
    case StuckCause::target_disk_failed:
        return or_cancel(Text("Repair the disk and restart that broker"));
    case StuckCause::throttle_too_low:
        return Text("Raise the throttle.");
    case StuckCause::no_progress:
        break;
    }

    return or_cancel(Text("Raise the replication throttle above the producers' rate"));
}

void CatchUpWatch::observe(std::optional<std::int64_t> missing, std::int64_t now_ms) {
    const bool has_advanced = !missing || !missing_at_start_ || *missing < *missing_at_start_;
    if (!has_advanced && now_ms - period_start_ms_ < patience_ms) return;

    is_stalled_ = !has_advanced;
    missing_at_start_ = missing;
    period_start_ms_ = now_ms;
}

void CatchUpWatch::observe(const PartitionRow& row, std::int64_t now_ms) {
    std::optional<std::int64_t> largest_lag;
    for (const ReplicaProgress& replica : row.progress) {
        if (replica.lag >= 0 && contains(row.adding, replica.broker) && !contains(row.isr, replica.broker))
            largest_lag = std::max(largest_lag.value_or(0), replica.lag);
    }
    observe(largest_lag, now_ms);
}

} // namespace api
