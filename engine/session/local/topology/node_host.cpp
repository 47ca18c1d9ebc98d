#include "session/local/topology/node_host.h"

#include "kafka/broker/broker.h"
#include "kafka/controller/controller.h"
#include "kafka/node/disk_pool.h"
#include "platform/disk.h"

#include <utility>

namespace local {

using base::Result;

namespace {

/// A folder has this name while it is being deleted.
std::filesystem::path lost_folder(const std::filesystem::path& folder) {
    return folder.parent_path() / ("lost-" + folder.filename().string());
}

Result<> finish_deletion(platform::Disk& disk, const std::filesystem::path& folder) {
    return disk.exists(lost_folder(folder)) ? platform::remove_tree(disk, lost_folder(folder)) : Result<>();
}

Result<> delete_atomically(platform::Disk& disk, const std::filesystem::path& folder) {
    Result<> result = finish_deletion(disk, folder);
    if (!result || !disk.exists(folder)) return result;
    result = disk.rename(folder, lost_folder(folder));
    if (result) result = disk.sync_folder(folder.parent_path());
    return result ? finish_deletion(disk, folder) : result;
}

} // namespace

/// One run of a Broker or Controller. The comments name the calling thread.
class NodeHost::NodeRuntime {
public:
    virtual ~NodeRuntime() = default;
    virtual Result<> open() = 0;                          ///< Called on the disk pool.
    virtual Result<> start() = 0;                         ///< Called on the node's loop.
    virtual void stop(std::function<void()> stopped) = 0; ///< Both run on the node's loop.
    virtual void kill(std::function<void()> stopped) = 0; ///< Both run on the node's loop.
    virtual void freeze() = 0;                            ///< Called on the node's loop.
    virtual void thaw() = 0;                              ///< Called on the node's loop.
};

template <class Node>
class NodeHost::RuntimeOf final : public NodeRuntime {
public:
    RuntimeOf(const node::Config& config, const Services& services)
        : node_(config, node::Services{services.loop, services.disk_pool, services.disk, services.clock,
                                       services.observer, &services.links}) {}
    Result<> open() override { return node_.open(); }
    Result<> start() override { return node_.start(); }
    void stop(std::function<void()> stopped) override { node_.stop(std::move(stopped)); }
    void kill(std::function<void()> stopped) override { node_.kill(std::move(stopped)); }
    void freeze() override { node_.freeze(); }
    void thaw() override { node_.thaw(); }
    Node& get() { return node_; }

private:
    Node node_;
};

NodeHost::NodeHost(api::NodeRef ref, node::Config config, Services services)
    : ref_(ref), config_(std::move(config)), services_(services) {}

NodeHost::~NodeHost() = default;

void NodeHost::reconfigure(node::Config config) {
    if (!running_config_) running_config_ = config_;
    config_ = std::move(config);
}

bool NodeHost::inspect_broker(std::function<void(broker::Broker&)> inspect) {
    auto* runtime = dynamic_cast<RuntimeOf<broker::Broker>*>(runtime_.get());
    if (!runtime || state_ != State::up || frozen_ || busy_) return false;
    // A later stop or kill is posted to the same loop, so the broker still exists.
    services_.loop.post([runtime, inspect = std::move(inspect)] { inspect(runtime->get()); });
    return true;
}

// ---- the queue

void NodeHost::enqueue(std::function<void()> operation) {
    queue_.push_back(std::move(operation));
    if (busy_) return;
    busy_ = true;
    run_next();
}

void NodeHost::run_next() {
    if (queue_.empty()) {
        busy_ = false;
        return;
    }
    const auto next = std::move(queue_.front());
    queue_.pop_front();
    next();
}

std::function<void(Result<>)> NodeHost::on_control_thread(std::function<void(const Result<>&)> handler) {
    return [&control = services_.control, handler = std::move(handler)](Result<> result) {
        control.post([handler, result = std::move(result)] { handler(result); });
    };
}

// ---- lifecycle

void NodeHost::open(Done done) {
    enqueue([this, done = std::move(done)] {
        if (runtime_ || being_removed_) {
            done(base::Error(base::ErrorCategory::aborted,
                             config_.name + (runtime_ ? " is running." : " is being removed.")));
            return run_next();
        }

        running_config_.reset();
        if (ref_.kind == api::NodeKind::broker)
            runtime_ = std::make_unique<RuntimeOf<broker::Broker>>(config_, services_);
        else
            runtime_ = std::make_unique<RuntimeOf<controller::Controller>>(config_, services_);

        auto complete = on_control_thread([this, done](const Result<>& result) {
            if (result) {
                state_ = State::opened;
                done(result);
                return run_next();
            }

            stop_now([this, done, result] {
                done(result);
                run_next();
            });
        });

        services_.disk_pool.run([&disk = services_.disk, folder = config_.folder, runtime = runtime_.get(),
                                 complete = std::move(complete)] {
            (void)finish_deletion(disk, folder); // The node does not need it, and the next start tries again.
            complete(runtime->open());
        });
    });
}

void NodeHost::start(Done done) {
    enqueue([this, done = std::move(done)] {
        if (state_ != State::opened) {
            done(base::Error(base::ErrorCategory::aborted, config_.name + " was not opened."));
            return run_next();
        }

        auto complete = on_control_thread([this, done](const Result<>& result) {
            if (result) {
                state_ = State::up;
                done(result);
                return run_next();
            }

            stop_now([this, done, result] {
                done(result);
                run_next();
            });
        });

        services_.loop.post(
            [runtime = runtime_.get(), complete = std::move(complete)] { complete(runtime->start()); });
    });
}

void NodeHost::stop(Done done) {
    enqueue([this, done = std::move(done)] {
        stop_now([this, done] {
            done({});
            run_next();
        });
    });
}

void NodeHost::stop_now(std::function<void()> stopped) {
    if (!runtime_) return stopped();

    state_ = State::stopping;
    mark_frozen(false);
    on_stopped_ = std::move(stopped);

    auto complete = on_control_thread([this](const Result<>&) {
        // The node has stopped, unless it was killed in the meantime. Clean up as after a kill.
        if (on_stopped_) kill_now(std::exchange(on_stopped_, {}));
    });

    services_.loop.post([runtime = runtime_.get(), complete = std::move(complete)] {
        runtime->stop([complete] { complete({}); });
    });
}

void NodeHost::kill(Done done) {
    if (on_stopped_) {
        // The stop in progress may be waiting for nodes that never respond.
        return kill_now([done = std::move(done), stopped = std::exchange(on_stopped_, {})] {
            stopped();
            done({});
        });
    }
    enqueue([this, done = std::move(done)] {
        kill_now([this, done] {
            done({});
            run_next();
        });
    });
}

void NodeHost::kill_now(std::function<void()> killed) {
    if (!runtime_) return killed();

    state_ = State::stopping;
    mark_frozen(false);

    auto complete = on_control_thread([this, killed = std::move(killed)](const Result<>&) {
        state_ = State::down;
        killed();
    });

    std::shared_ptr<NodeRuntime> runtime = std::move(runtime_);
    services_.loop.post(
        [&loop = services_.loop, runtime = std::move(runtime), complete = std::move(complete)] {
            // Destroy the node on its own loop, after the callback that reported its end has returned.
            runtime->kill([&loop, runtime, complete] {
                loop.post([runtime, complete]() mutable {
                    runtime.reset();
                    complete({});
                });
            });
        });
}

void NodeHost::delete_folder(Done done) {
    enqueue([this, done = std::move(done)] {
        auto complete = on_control_thread([this, done](const Result<>& result) {
            done(result);
            run_next();
        });
        services_.disk_pool.run([&disk = services_.disk, folder = config_.folder, complete] {
            complete(delete_atomically(disk, folder));
        });
    });
}

void NodeHost::freeze(Done done) {
    set_frozen(true, std::move(done));
}
void NodeHost::thaw(Done done) {
    set_frozen(false, std::move(done));
}

void NodeHost::mark_frozen(bool frozen) {
    frozen_ = frozen;
    for (const node::Listener& listener : node::listeners_of(config_))
        services_.links.set_frozen(listener.endpoint, frozen);
}

void NodeHost::set_frozen(bool frozen, Done done) {
    enqueue([this, frozen, done = std::move(done)] {
        if (!runtime_ || state_ != State::up) {
            done({});
            return run_next();
        }

        auto complete = on_control_thread([this, frozen, done](const Result<>&) {
            mark_frozen(frozen);
            done({});
            run_next();
        });

        services_.loop.post([runtime = runtime_.get(), frozen, complete = std::move(complete)] {
            if (frozen)
                runtime->freeze();
            else
                runtime->thaw();
            complete({});
        });
    });
}

} // namespace local
