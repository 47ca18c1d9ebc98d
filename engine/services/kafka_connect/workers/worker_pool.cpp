#include "services/kafka_connect/workers/worker_pool.h"

#include "services/kafka_connect/workers/worker_group.h"

#include <condition_variable>

namespace kafka_connect {
namespace {

bool is_in_transition(const api::WorkerStatus& worker) {
    return worker.state == api::WorkerStatus::State::starting ||
           worker.state == api::WorkerStatus::State::stopping;
}

} // namespace

const api::WorkerGroupStatus* PoolStatus::find(std::string_view name) const {
    for (const api::WorkerGroupStatus& group : groups)
        if (group.name == name) return &group;
    return nullptr;
}

api::ConnectRow PoolStatus::summary(bool enabled) const {
    using State = api::ConnectRow::State;
    constexpr std::int64_t mebibyte = 1 << 20; // Smaller changes need not be published.
    api::ConnectRow row;
    row.billed_mcus = billed_mcus;
    for (const api::WorkerGroupStatus& group : groups)
        for (const api::WorkerStatus& worker : group.workers) {
            ++row.workers;
            row.memory_bytes += worker.memory_bytes / mebibyte * mebibyte;
        }
    row.state = enabled ? State::starting : State::off;
    const api::WorkerGroupStatus* group = find("");
    if (!enabled || !group) return row;
    bool running = false, starting = false;
    for (const api::WorkerStatus& worker : group->workers) {
        if (worker.state == api::WorkerStatus::State::running)
            running = true;
        else if (worker.problem.empty() || worker.state == api::WorkerStatus::State::stopping)
            starting = true;
        else
            row.problem = worker.problem;
    }
    row.state = running ? State::running : starting ? State::starting : State::failed;
    if (group->problem.empty()) return row;
    row.state = not_installed ? State::not_installed : State::failed;
    row.problem = group->problem;
    return row;
}

struct WorkerPool::State {
    // Only the pool's thread uses these.
    WorkerLauncher launcher;
    std::function<void()> on_status;
    std::map<std::string, WorkerGroup> groups{};

    std::mutex mutex{};
    std::condition_variable_any changed{};
    PoolPlan latest_plan{};
    std::uint64_t latest_version = 0;
    PoolStatus status{};
    /// Interrupts the current pass, which may be compiling the worker or waiting for another installation.
    std::stop_source pass{};

    std::jthread thread{}; ///< Last, so that it is joined first.

    void run(const std::stop_token& stop) {
        pthread_setname_np(pthread_self(), "connect");
        std::unique_lock lock(mutex);
        while (!stop.stop_requested()) {
            const PoolPlan plan = latest_plan;
            const std::uint64_t version = latest_version;
            pass = {};
            lock.unlock();
            PoolStatus next = reconcile(plan);
            next.version = version;
            bool settled = true;
            for (const api::WorkerGroupStatus& group : next.groups)
                for (const api::WorkerStatus& worker : group.workers) settled &= !is_in_transition(worker);
            lock.lock();
            if (pass.stop_requested()) continue;
            status = std::move(next);
            on_status();
            changed.wait_for(lock, stop, std::chrono::milliseconds(settled ? 2000 : 100),
                             [&] { return latest_version != version; });
        }
    }

    PoolStatus reconcile(const PoolPlan& plan) {
        PoolStatus next;
        for (const auto& [name, group] : plan.groups) groups.try_emplace(name, launcher);
        for (auto& [name, group] : groups) {
            if (const auto planned = plan.groups.find(name); planned != plan.groups.end())
                reconcile_planned(group, planned->second, plan.zones, next);
            else if (auto workers = group.reconcile({}, nullptr, plan.zones); !workers.empty())
                next.groups.push_back({name, {}, std::move(workers), {}});
        }
        std::erase_if(groups, [&](const auto& entry) { return !next.find(entry.first); });
        if (groups.empty()) launcher.close_installation();
        return next;
    }

    void reconcile_planned(WorkerGroup& group, const GroupPlan& plan, const std::vector<WorkerZone>& zones,
                           PoolStatus& next) {
        const api::WorkerGroupSpec& spec = plan.spec;
        const auto config =
            plan.access ? launcher.configure(spec, *plan.access, pass.get_token()) : plan.access.error();
        next.groups.push_back({spec.name, spec.connector_arn,
                               group.reconcile(spec, config ? &*config : nullptr, zones),
                               config ? "" : config.error().detail});
        next.not_installed |= !config && config.error().code == kafka::ErrorCode::resource_not_found;
        if (config) next.billed_mcus += spec.workers * spec.mcus;
    }
};

WorkerPool::WorkerPool(std::filesystem::path cache, std::filesystem::path folder, WorkerLog& log,
                       std::function<void()> on_status)
    : state_(new State{{std::move(cache), std::move(folder), log}, std::move(on_status)}) {
    state_->thread = std::jthread([state = state_.get()](const std::stop_token& stop) { state->run(stop); });
}

WorkerPool::~WorkerPool() = default;

std::uint64_t WorkerPool::update(PoolPlan plan) {
    const std::lock_guard lock(state_->mutex);
    if (plan.groups.empty() && !state_->latest_plan.groups.empty()) state_->pass.request_stop();
    state_->latest_plan = std::move(plan);
    state_->changed.notify_all();
    return ++state_->latest_version;
}

PoolStatus WorkerPool::status() const {
    const std::lock_guard lock(state_->mutex);
    return state_->status;
}

} // namespace kafka_connect
