#include "features/sql/servers/server_pool.h"

#include "features/sql/servers/server_group.h"
#include "services/components/reconciler_thread.h"

#include <algorithm>
#include <future>

namespace sql {
namespace {

/// A server that cannot reach its brokers takes seconds to stop, for which a window must not wait.
void stop_in_background(std::shared_ptr<ServerGroup> group) {
    static std::mutex mutex;
    static std::vector<std::future<void>> stops; // Their destructors wait when the process exits.
    const std::lock_guard lock(mutex);
    std::erase_if(stops, [](const std::future<void>& stop) {
        return stop.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    });
    stops.push_back(std::async(std::launch::async, [last = std::move(group)]() mutable { last.reset(); }));
}

} // namespace

struct ServerPool::State {
    std::shared_ptr<ServerGroup> group; ///< Only the pool's thread uses it.
    std::function<void()> on_status;

    std::mutex mutex{};
    PoolPlan latest_plan{};
    bool retry_requested = false;
    ServerGroup::Snapshot snapshot{};

    /// Last, so that it is joined first.
    components::ReconcilerThread thread{"sql", std::bind_front(&State::run_pass, this)};

    bool run_pass(const std::stop_token& stop) {
        std::unique_lock lock(mutex);
        const PoolPlan plan = latest_plan;
        if (std::exchange(retry_requested, false)) group->retry();
        lock.unlock();

        ServerGroup::Snapshot next = group->reconcile(plan, stop);

        lock.lock();
        if (stop.stop_requested() || retry_requested || plan != latest_plan) return false;

        snapshot = std::move(next);
        on_status();

        return std::ranges::none_of(snapshot.status.servers, [](const ServerStatus& server) {
            return server.state == ServerStatus::State::starting ||
                   server.state == ServerStatus::State::stopping;
        });
    }
};

ServerPool::ServerPool(std::filesystem::path cache, std::function<void()> on_status)
    : state_(new State{std::make_shared<ServerGroup>(std::move(cache)), std::move(on_status)}) {}

ServerPool::~ServerPool() {
    std::shared_ptr<ServerGroup> group = state_->group;
    state_.reset();
    stop_in_background(std::move(group));
}

void ServerPool::update(const PoolPlan& plan) {
    const std::lock_guard lock(state_->mutex);
    const PoolPlan previous = std::exchange(state_->latest_plan, plan);
    state_->thread.wake(plan.servers.empty() && !previous.servers.empty());

    if (plan == previous) return;

    std::vector<ServerStatus>& servers = state_->snapshot.status.servers;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        if (i >= std::min(plan.servers.size(), previous.servers.size()) ||
            plan.servers[i] != previous.servers[i] || plan.config != previous.config)
            servers[i].state = ServerStatus::State::stopping;
    }
    servers.resize(std::max(servers.size(), plan.servers.size()));
}

void ServerPool::retry() {
    const std::lock_guard lock(state_->mutex);
    PoolStatus& known = state_->snapshot.status;
    known.installation = {};
    known.servers.resize(std::max(known.servers.size(), state_->latest_plan.servers.size()));
    for (ServerStatus& server : known.servers)
        if (server.state == ServerStatus::State::failed) server.state = ServerStatus::State::starting;
    state_->retry_requested = true;
    state_->thread.wake(false);
}

PoolStatus ServerPool::status() const {
    const std::lock_guard lock(state_->mutex);
    return state_->snapshot.status;
}

api::SqlServersResponse ServerPool::list(std::int32_t log_lines) const {
    const std::lock_guard lock(state_->mutex);
    const auto& [known, processes] = state_->snapshot;

    api::SqlServersResponse response;
    for (std::size_t i = 0; i < known.servers.size(); ++i) {
        auto& log = response.servers.emplace_back(known.servers[i].describe()).log;
        if (log_lines <= 0 || i >= processes.size() || !processes[i]) continue;

        log = processes[i]->log();
        if (std::ssize(log) > log_lines) log.erase(log.begin(), log.end() - log_lines);
    }

    return response;
}

} // namespace sql
