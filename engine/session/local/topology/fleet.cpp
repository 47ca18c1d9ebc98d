#include "session/local/topology/fleet.h"

#include "kafka/node/listeners.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <thread>

namespace local {
namespace {

/// With few cores, cross-thread wakeups cost more than additional loops gain.
std::size_t loop_count(int wanted, std::size_t nodes) {
    const std::size_t cores = std::max(1U, std::thread::hardware_concurrency());
    const std::size_t count =
        wanted > 0 ? static_cast<std::size_t>(wanted) : std::max<std::size_t>(1, cores / 2);
    return std::min(count, nodes);
}

} // namespace

Fleet::Fleet(Services services, int loops, std::vector<std::string> azs,
             const std::vector<node::Config>& brokers, const std::vector<node::Config>& controllers)
    : services_(services), azs_(std::move(azs)) {
    const std::size_t count = loop_count(loops, brokers.size() + controllers.size());
    for (std::size_t i = 0; i < count; ++i) {
        loops_.push_back(std::make_unique<net::Loop>(
            "loop-" + std::to_string(i), services_.control.liveness_clock(), net::LivenessRole::participant));
    }

    // The extra thread serves the controllers' votes while every broker is syncing its disk.
    disk_pool_ = std::make_unique<node::DiskPool>(brokers.size() + 1);
    volumes_->set_enforced(std::ranges::any_of(brokers, &node::Config::enforce_volume_size));

    for (const auto& config : controllers) add(api::NodeKind::controller, config);
    for (const auto& config : brokers) add(api::NodeKind::broker, config);

    for (const auto& loop : loops_) loop->start();
}

Fleet::~Fleet() {
    disk_pool_.reset(); // This waits for the queued disk work.
    for (const auto& loop : loops_) loop->stop();
    nodes_.clear();
}

NodeHost& Fleet::add(api::NodeKind kind, node::Config config) {
    net::Loop& loop = *loops_[next_loop_++ % loops_.size()];
    const api::NodeRef ref{kind, config.id.value};
    register_endpoints(config);
    config.volumes = volumes_;
    volumes_->set_size(config.id, config.storage_bytes);
    const NodeHost::Services services{
        services_.control, loop, *disk_pool_, services_.disk, *links_, services_.clock, services_.observer};
    return *nodes_.emplace_back(std::make_unique<NodeHost>(ref, std::move(config), services));
}

std::string Fleet::unknown_az_message(const std::string& name) const {
    return fmt::format("There is no AZ \"{}\". Available AZs: {}.", name, fmt::join(azs_, ", "));
}

void Fleet::register_endpoints(const node::Config& config) {
    for (const node::Listener& entry : node::listeners_of(config))
        links_->place(entry.endpoint, az(config.rack).value_or(net::outside));
}

void Fleet::reconfigure(node::Config config) {
    config.volumes = volumes_;
    register_endpoints(config);
    for (const auto& entry : nodes_)
        if (entry->config().id == config.id) entry->reconfigure(config);
}

NodeHost& Fleet::add_broker(node::Config config) {
    return add(api::NodeKind::broker, std::move(config));
}

std::optional<net::Az> Fleet::az(const std::string& name) const {
    if (name.empty()) return net::outside;
    const auto found = std::ranges::find(azs_, name);
    if (found == azs_.end()) return {};
    return static_cast<net::Az>(found - azs_.begin()) + 1;
}

void Fleet::remove(api::NodeRef ref) {
    if (const NodeHost* going = node(ref)) {
        for (const node::Listener& entry : node::listeners_of(going->config()))
            links_->forget(entry.endpoint);
    }
    std::erase_if(nodes_, [&](const auto& node) { return node->ref() == ref; });
}

NodeHost* Fleet::node(api::NodeRef ref) const {
    const auto found = std::ranges::find_if(nodes_, [&](const auto& node) { return node->ref() == ref; });
    return found == nodes_.end() ? nullptr : found->get();
}

std::vector<NodeHost*> Fleet::nodes_of_kind(api::NodeKind kind) const {
    std::vector<NodeHost*> found;
    for (const auto& node : nodes_)
        if (node->ref().kind == kind) found.push_back(node.get());
    return found;
}

std::vector<NodeHost*> Fleet::all() const {
    std::vector<NodeHost*> found;
    for (const auto& node : nodes_) found.push_back(node.get());
    return found;
}

void Fleet::run_on_each(const std::vector<NodeHost*>& nodes, Operation operation, Done done) {
    if (nodes.empty()) return done({});

    struct Gathering {
        std::size_t awaited;
        base::Result<> first;
    };

    auto gathering = std::make_shared<Gathering>(Gathering{nodes.size(), {}});
    for (NodeHost* node : nodes) {
        (node->*operation)([gathering, done](const base::Result<>& result) {
            if (!result && gathering->first) gathering->first = result;
            if (--gathering->awaited == 0) done(gathering->first);
        });
    }
}

void Fleet::stop(std::function<void()> stopped) {
    run_on_each(brokers(), &NodeHost::stop, [this, stopped = std::move(stopped)](const base::Result<>&) {
        run_on_each(controllers(), &NodeHost::stop, [stopped](const base::Result<>&) { stopped(); });
    });
}

} // namespace local
