#include "api/analysis/reassign_plan.h"

#include "api/analysis/partition_state.h"

#include <algorithm>
#include <tuple>

namespace api {
namespace {

class Planner {
public:
    Planner(const RowStore& rows, const PlanRequest& request) : rows_(rows), allowed_(request.brokers) {
        if (allowed_.empty())
            for (const auto& [key, row] : rows.brokers) allowed_.insert(key.id);
        for (const auto& [key, row] : rows.brokers) load_[key.id] = 0;
        for (const auto& [key, row] : rows.partitions)
            for (const std::int32_t id : row.replicas) ++load_[id];
    }

    const std::map<std::int32_t, std::int32_t>& load() const { return load_; }

    /// Returns the new assignment, with `want` replicas if there are enough allowed brokers.
    std::vector<std::int32_t> assign(const PartitionRow& row, std::size_t want) {
        std::vector<std::int32_t> to;
        for (const std::int32_t id : row.replicas) {
            if (allowed_.contains(id) && to.size() < want)
                to.push_back(id);
            else
                --load_[id];
        }

        while (to.size() < std::min(want, allowed_.size())) {
            const std::int32_t added = pick_target_broker(to);
            // The new replica takes the position of the one it replaces, to keep the preferred leader.
            const auto gap = std::find_if(row.replicas.begin(), row.replicas.end(), [&](std::int32_t id) {
                return !contains(to, id) && !contains(replaced_, id);
            });

            std::size_t place = to.size();
            if (gap != row.replicas.end()) {
                replaced_.push_back(*gap);
                place = std::min(to.size(), static_cast<std::size_t>(gap - row.replicas.begin()));
            }

            to.insert(to.begin() + static_cast<std::ptrdiff_t>(place), added);
            ++load_[added];
        }

        replaced_.clear();
        return to;
    }

    /// Moves one replica to the least loaded allowed broker if that improves the balance without reducing the
    /// number of AZs.
    bool balance_one_replica(std::vector<std::int32_t>& to) {
        std::vector<std::int32_t> fullest_first = to;
        std::stable_sort(fullest_first.begin(), fullest_first.end(),
                         [&](std::int32_t a, std::int32_t b) { return load_[a] > load_[b]; });

        for (const std::int32_t full : fullest_first) {
            std::vector<std::int32_t> rest = to;
            std::erase(rest, full);
            const std::int32_t target = pick_target_broker(rest, &to);
            if (target < 0 || load_[target] + 1 >= load_[full]) continue;
            if (replicas_in_same_az(rest, target) > replicas_in_same_az(rest, full)) continue;

            --load_[full];
            ++load_[target];
            *std::find(to.begin(), to.end(), full) = target;
            return true;
        }
        return false;
    }

private:
    std::string az_of(std::int32_t id) const {
        const auto found = rows_.brokers.find({id});
        return found == rows_.brokers.end() ? std::string() : found->second.az;
    }
    int replicas_in_same_az(const std::vector<std::int32_t>& with, std::int32_t id) const {
        return static_cast<int>(std::count_if(with.begin(), with.end(),
                                              [&](std::int32_t other) { return az_of(other) == az_of(id); }));
    }
    /// Picks the broker for a new replica, or -1 if there is none. Prefers the fewest replicas in the same
    /// AZ, then online brokers, then the lowest load, then the lowest ID.
    std::int32_t pick_target_broker(const std::vector<std::int32_t>& with,
                                    const std::vector<std::int32_t>* without = nullptr) {
        std::int32_t found = -1;
        std::tuple<int, int, std::int32_t, std::int32_t> best_cost;

        for (const std::int32_t id : allowed_) {
            if (contains(with, id) || (without && contains(*without, id))) continue;

            const auto row = rows_.brokers.find({id});
            const bool down = row == rows_.brokers.end() || row->second.state != NodeState::online;
            const std::tuple cost(replicas_in_same_az(with, id), down ? 1 : 0, load_[id], id);
            if (found >= 0 && cost >= best_cost) continue;

            found = id;
            best_cost = cost;
        }

        return found;
    }

    const RowStore& rows_;
    std::set<std::int32_t> allowed_;
    std::map<std::int32_t, std::int32_t> load_;
    std::vector<std::int32_t> replaced_; ///< Removed replicas that already have a replacement.
};

} // namespace

ReassignPartitions ReassignPlan::command(std::int64_t throttle) const {
    ReassignPartitions request;
    request.throttle = throttle;
    for (const PlannedMove& it : moves) request.moves.push_back({it.key.topic, it.key.partition, it.to});
    return request;
}

ReassignPlan plan_moves(const RowStore& rows, const PlanRequest& request, bool spread) {
    ReassignPlan plan;
    Planner planner(rows, request);
    plan.before = planner.load();

    const auto plan_partition = [&](const PartitionRow& row) {
        // Replicas that another reassignment is adding do not count toward the replication factor.
        const std::size_t now = row.replicas.size() - row.adding.size();
        const auto want = static_cast<std::size_t>(
            request.replication_factor > 0 ? request.replication_factor : static_cast<std::int32_t>(now));

        std::vector<std::int32_t> to = planner.assign(row, want);
        if (to.size() < want) ++plan.partitions_lacking_brokers;
        while (spread && planner.balance_one_replica(to)) {
        }
        if (to == row.replicas) return;

        PlannedMove move{row.key, row.replicas, std::move(to), 0, row.size_unknown};
        for (const std::int32_t id : move.to)
            if (!contains(move.from, id)) move.bytes += row.size;

        plan.bytes += move.bytes;
        plan.size_unknown |= move.size_unknown;
        plan.moves.push_back(std::move(move));
    };

    if (request.partitions.empty())
        for (const auto& [key, row] : rows.partitions) plan_partition(row);
    for (const PartitionKey& key : request.partitions) {
        if (const auto found = rows.partitions.find(key); found != rows.partitions.end())
            plan_partition(found->second);
    }

    plan.after = planner.load();
    return plan;
}

ReassignPlan plan_drain(const RowStore& rows, std::int32_t broker) {
    PlanRequest request;
    for (const auto& [key, row] : rows.brokers)
        if (key.id != broker) request.brokers.insert(key.id);
    for (const auto& [key, row] : rows.partitions)
        if (contains(row.replicas, broker)) request.partitions.push_back(key);

    if (request.partitions.empty() || request.brokers.empty()) {
        ReassignPlan none;
        none.partitions_lacking_brokers = static_cast<std::int32_t>(request.partitions.size());
        return none;
    }
    return plan_moves(rows, request);
}

} // namespace api
