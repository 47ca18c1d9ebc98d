#pragma once
// The load generators of one cluster. They know only its addresses and its ID, so it can run anywhere, and
// they keep retrying while it is down. Call the methods from one thread; they never block on a generator.
// Rows and events are published from the generators' own threads.

#include "api/events/events.h"
#include "api/feed.h"
#include "base/result.h"
#include "services/load_generators/audit.h"
#include "services/load_generators/target_cluster.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>

namespace api {
struct ResolvedTemplate;
}

namespace workload {

class RecordSource;

class LoadGenerators {
public:
    using Callback = std::function<void(api::EventBody)>;
    /// Rows go to `feed`. `niceness` applies to the generators' threads.
    /// `on_idle` is called on a generator's thread when are_idle() may have become true.
    LoadGenerators(api::Feed& feed, Callback event, int niceness, std::function<void()> on_idle = {});
    /// Kills all generators and joins their threads.
    ~LoadGenerators();
    LoadGenerators(const LoadGenerators&) = delete;
    LoadGenerators& operator=(const LoadGenerators&) = delete;

    /// Call it before start(), and whenever the brokers change.
    void set_target(TargetCluster target) { target_->set(std::move(target)); }
    /// Tells the generators that the cluster has stopped. Another one may take its addresses.
    void clear_target() { target_->set({{}, target_->get().security, nullptr}); }

    /// Producers send `records`, also after a restart. See api::generator_template().
    base::Result<> start(const api::StartLoadGenerators& command, const api::ResolvedTemplate& records);
    base::Result<> apply_control(const api::ControlLoadGenerator& command);
    /// Neither waits for them to exit.
    void stop_all();
    void kill_all();

    /// Makes the generators deliver their records, commit, leave their groups and close their clients, until
    /// resume().
    void suspend() { set_suspended(true); }
    void resume() { set_suspended(false); }
    /// Whether no generator has a client.
    bool are_idle() const;
    /// A generator's name is also its client ID.
    bool has_name(const std::string& name) const;

private:
    struct LoadGenerator;

    void set_suspended(bool suspended);
    void launch(std::int32_t id, std::string name, api::LoadGeneratorPlan plan,
                std::shared_ptr<RecordSource> source);
    std::string unique_name(const std::string& wanted, bool numbered) const;

    api::Feed& feed_;
    Callback on_event_;
    int niceness_;
    std::function<void()> on_idle_;
    /// Shared, because a librdkafka client can outlive this object.
    std::shared_ptr<SharedTargetCluster> target_ = std::make_shared<SharedTargetCluster>();
    Audit audit_;
    std::map<std::int32_t, std::unique_ptr<LoadGenerator>> generators_; ///< by id
    std::int32_t last_id_ = 0;
    bool suspended_ = false;
};

} // namespace workload
