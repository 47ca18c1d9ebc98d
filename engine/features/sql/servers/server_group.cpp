#include "features/sql/servers/server_group.h"

namespace sql {

ServerGroup::~ServerGroup() {
    for (const Slot& slot : slots_)
        if (slot.process) slot.process->stop(false);
}

ServerGroup::Snapshot ServerGroup::reconcile(const PoolPlan& plan, const std::stop_token& stop) {
    Snapshot snapshot;
    if (!plan.servers.empty()) {
        open_installation(stop);
        if (!*installation_) return {{{}, installation_->error()}, {}};
    }

    slots_.resize(std::max(slots_.size(), plan.servers.size()));
    for (std::size_t i = 0; i < slots_.size(); ++i) {
        Slot& slot = slots_[i];
        if (i < plan.servers.size()) {
            snapshot.status.servers.push_back(keep_running(slot, plan.config, plan.servers[i]));
        } else if (slot.is_alive()) {
            slot.process->stop(plan.kill_others);
            snapshot.status.servers.push_back(slot.process->status());
        } else {
            slot = {};
            continue;
        }
        snapshot.processes.push_back(slot.process);
    }

    if (snapshot.status.servers.empty()) { // This lets the user remove the component.
        archive_.reset();
        installation_.reset();
    }

    return snapshot;
}

void ServerGroup::retry() {
    next_attempt_ = {};
    for (const Slot& slot : slots_) {
        if (slot.process && slot.process->status().state == ServerStatus::State::failed)
            slot.process->stop(true);
    }
}

void ServerGroup::open_installation(const std::stop_token& stop) {
    const base::SystemClock clock;
    if (installation_ && (*installation_ || clock.now() < next_attempt_)) return;
    installation_ =
        components::open_java_component(*components::find_component(components::sql_server), cache_, stop);
    if (*installation_)
        archive_.emplace(**installation_);
    else if (!installation_->error().is(base::ErrorCategory::not_found) && !stop.stop_requested())
        next_attempt_ = clock.now() + std::chrono::seconds(30); // An attempt may run the compiler.
}

ServerStatus ServerGroup::keep_running(Slot& slot, const ServerConfig& config,
                                       const ServerPlacement& placement) {
    using State = ServerStatus::State;

    if (slot.is_alive()) {
        if (!slot.process->matches(config, placement)) slot.process->stop(placement.az_down);

        ServerStatus status = slot.process->status();
        if (status.state == State::running) archive_->build_from(slot.folder->path());
        return status;
    }

    if (placement.az_down) {
        return {State::az_down, placement.endpoint, placement.az,
                "AZ " + placement.az +
                    " is down, and so is its SQL server. It returns when you lift the fault."};
    }

    if (!slot.folder) {
        auto created = components::StateFolder::create(cache_ / "sql-state");
        if (!created) return {State::failed, placement.endpoint, placement.az, created.error().detail};
        slot.folder = std::move(*created);
    }

    const std::filesystem::path& folder = slot.folder->path();
    slot.process = std::make_shared<ServerProcess>(
        config, placement, server_command(config, **installation_, folder, archive_->jvm_option(folder)));
    return slot.process->status();
}

} // namespace sql
