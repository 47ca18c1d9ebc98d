#include "session/local/topology/membership.h"

#include "analysis/layout_edit.h"
#include "base/log.h"
#include "planner/placement.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using api::NodeKind;
using base::Error;
using base::Result;
using kafka::ErrorCode;

// ---- steps

AsyncStep Membership::execute(const admin::Operation& operation) {
    return AsyncStep(
        [this, operation](AsyncStep::Done done) { cluster_.admin.execute(operation, std::move(done)); });
}

AsyncStep Membership::stop_node(NodeHost& node) {
    return AsyncStep([this, &node](AsyncStep::Done done) { cluster_.nodes.stop(node, std::move(done)); });
}

void Membership::reject_request(api::RequestId request_id, std::string message) {
    cluster_.responder.fail(request_id, base::ErrorCategory::invalid_argument, std::move(message));
}

// ---- adding brokers

Result<node::Config> Membership::new_broker_config(const std::string& az, net::Az number,
                                                   const api::BrokerLayout& wanted) const {
    node::Config node = cluster_.plan.brokers.front();
    node.id = base::BrokerId(wanted.id);
    node.name = fmt::format("broker-{}", wanted.id);
    node.folder = node.folder.parent_path() / node.name;
    node.rack = az;
    node.storage_bytes = wanted.storage_bytes;

    std::vector<net::Endpoint> candidates;
    if (cluster_.range < 0) candidates = net::port_blocks_of(node.endpoint);
    for (int host = 1; cluster_.range >= 0 && host <= 100; ++host)
        candidates.emplace_back(fmt::format("127.{}.{}.{}", cluster_.range, number, host), 0);

    for (const auto* nodes : {&cluster_.plan.brokers, &cluster_.plan.controllers}) {
        for (const node::Config& other : *nodes)
            std::erase_if(candidates, std::bind_front(net::is_same_node, other.endpoint));
    }

    for (const net::Endpoint& candidate : candidates) {
        move_to(node, candidate);
        if (!std::ranges::all_of(node.listeners, net::can_bind, &node::Listener::endpoint)) continue;

        if (const auto done = cluster_.configure_tls(node); !done) return done.error();
        return node;
    }

    return Error(base::ErrorCategory::network, fmt::format("No address is free for a broker in AZ {}.", az));
}

/// A new broker must not adopt the data of an earlier one with its ID. That data is kept, under another name.
Result<> Membership::set_aside_old_folder(const std::filesystem::path& folder) const {
    platform::Disk& disk = cluster_.fleet.disk();
    if (!disk.exists(folder)) return {};

    for (int number = 1;; ++number) {
        const auto aside = folder.parent_path() / fmt::format("former-broker-{}", number);
        if (disk.exists(aside)) continue;

        base::log::warn("cluster", "{} is of an earlier broker, and is renamed to {}", folder.string(),
                        aside.filename().string());
        return disk.rename(folder, aside);
    }
}

/// Appends the command's AZ to `layout`, unless it is there already.
Result<> Membership::add_az(api::ClusterLayout& layout, const api::AddBroker& command) const {
    constexpr auto invalid = base::ErrorCategory::invalid_argument;
    if (std::ranges::count(layout.azs, command.az, &api::AzLayout::name) > 0) return {};

    if (!command.create_az)
        return Error(invalid, cluster_.fleet.unknown_az_message(command.az) + " To create it, add --new-az.");
    if (std::string problem = api::new_az_problem(cluster_.row, command.az); !problem.empty())
        return Error(invalid, std::move(problem));

    layout.azs.push_back({command.az, {}});
    return {};
}

/// Only the last AZs can go, because the position of the others determines their subnets.
void Membership::drop_unused_azs() {
    const auto has_nodes = [this](const api::AzLayout& az) {
        return !az.brokers.empty() ||
               std::ranges::count(cluster_.plan.controllers, az.name, &node::Config::rack) > 0;
    };

    while (!has_nodes(cluster_.layout.azs.back())) cluster_.layout.azs.pop_back();
    cluster_.nodes.set_azs(az_rows(cluster_.layout, cluster_.range));
}

void Membership::add(api::RequestId request_id, const api::AddBroker& command) {
    api::ClusterLayout layout = cluster_.layout;
    if (const auto added = add_az(layout, command); !added)
        return cluster_.responder.respond(request_id, added);

    const auto az = std::ranges::find(layout.azs, command.az, &api::AzLayout::name);
    const std::int32_t id = command.id.value_or(api::next_broker_id(layout));
    api::add_to_layout(layout, {id, command.az});
    if (command.storage_bytes != 0) az->brokers.back().storage_bytes = command.storage_bytes;
    if (const auto problems = api::problems_of(layout); !problems.empty())
        return reject_request(request_id, problems[0].message);
    layout.broker_config.merge(api::kept_replication_defaults(cluster_.layout, layout));

    const auto az_number = static_cast<net::Az>(az - layout.azs.begin() + 1);
    auto config = new_broker_config(command.az, az_number, az->brokers.back());
    if (!config) return cluster_.responder.respond(request_id, Result<>(config.error()));
    if (const auto aside = set_aside_old_folder(config->folder); !aside)
        return cluster_.responder.respond(request_id, aside);

    std::swap(cluster_.layout, layout);
    cluster_.plan.brokers.push_back(*config);
    // Save first, so that a broker that holds data is always restored at the next start.
    if (const auto kept = cluster_.save_topology(); !kept) {
        std::swap(cluster_.layout, layout);
        cluster_.plan.brokers.pop_back();
        return cluster_.responder.respond(request_id, kept);
    }

    cluster_.nodes.set_azs(az_rows(cluster_.layout, cluster_.range));
    cluster_.aggregator.add(broker_row(*config));
    NodeHost& node = cluster_.fleet.add_broker(*config);
    cluster_.nodes.start(node, [this, request_id, id, name = command.az](const Result<>& result) {
        if (result) cluster_.aggregator.event(api::BrokerAdded{id, name});
        cluster_.on_brokers_changed();
        cluster_.responder.respond(request_id, result);
        if (!result) roll_back_add(id);
    });
}

/// Undoes adding a broker that failed to start. One that is running may still join, and is kept.
void Membership::roll_back_add(std::int32_t broker) {
    // Deferred, because the node's own callback is still on the stack.
    cluster_.fleet.control().post([this, broker, alive = std::weak_ptr(alive_)] {
        if (alive.expired() || cluster_.waits.closed()) return;
        const NodeHost* node = cluster_.fleet.node({NodeKind::broker, broker});
        if (!node || node->state() != NodeHost::State::down || node->busy()) return;

        const auto folder = node->config().folder;
        if (const auto saved = remove_from_topology(broker); !saved)
            base::log::warn("cluster", "{}", saved.error().detail);
        remove_folder(folder, [](const Result<>&) {});
    });
}

// ---- growing storage

void Membership::grow_storage(api::RequestId request_id, const api::GrowStorage& command) {
    const auto matches = [&](const auto& config) { return config.id.value == command.broker; };
    const auto config = std::ranges::find_if(cluster_.plan.brokers, matches);
    if (config == cluster_.plan.brokers.end()) {
        return reject_request(request_id,
                              fmt::format("Broker {} is not part of this cluster.", command.broker));
    }
    if (command.storage_bytes < config->storage_bytes) {
        return reject_request(
            request_id, fmt::format("Broker {} has {} GiB, and storage can only grow, as on Amazon MSK.",
                                    command.broker, config->storage_bytes >> 30));
    }

    api::ClusterLayout layout = cluster_.layout;
    for (api::AzLayout& az : layout.azs) {
        for (api::BrokerLayout& broker : az.brokers)
            if (broker.id == command.broker) broker.storage_bytes = command.storage_bytes;
    }
    if (const auto problems = api::problems_of(layout); !problems.empty())
        return reject_request(request_id, problems[0].message);

    std::swap(cluster_.layout, layout);
    if (const auto kept = cluster_.save_topology(); !kept) {
        std::swap(cluster_.layout, layout);
        return cluster_.responder.respond(request_id, kept);
    }

    config->storage_bytes = command.storage_bytes;
    cluster_.fleet.volumes().set_size(config->id, command.storage_bytes);
    cluster_.aggregator.set_storage_size(config->id, command.storage_bytes);

    cluster_.on_brokers_changed();
    cluster_.responder.respond(request_id, api::Done{});
}

// ---- removing brokers

Result<> Membership::check_removable(std::int32_t broker) const {
    constexpr auto invalid = base::ErrorCategory::invalid_argument;
    const NodeHost* node = cluster_.fleet.node({NodeKind::broker, broker});
    if (!node) return Error(invalid, fmt::format("Broker {} is not part of this cluster.", broker));

    for (const api::AzLayout& az : cluster_.layout.azs) {
        if (az.name != node->config().rack || az.brokers.size() != 1) continue;
        if (std::string problem = api::empty_az_problem(cluster_.row, az.name); !problem.empty())
            return Error(invalid, std::move(problem));
    }
    return {};
}

/// The broker's data is deleted only when it has no replicas and can get none. Any earlier failure keeps it.
Procedure Membership::remove(std::int32_t broker) {
    if (const Result<> removable = check_removable(broker); !removable) co_return removable;
    if (const Result<> drained = check_drained(broker); !drained) co_return drained;

    NodeHost* node = cluster_.fleet.node({NodeKind::broker, broker});
    const bool was_running = node->state() != NodeHost::State::down;
    node->set_being_removed(true);
    const Result<> unregistered = co_await stop_and_unregister(*node);
    if (!unregistered) {
        node->set_being_removed(false);
        if (was_running && !cluster_.waits.closed()) cluster_.nodes.start(*node, [](const Result<>&) {});
        co_return unregistered;
    }

    const std::filesystem::path folder = node->config().folder;
    const Result<> saved = remove_from_topology(broker);
    cluster_.aggregator.event(api::BrokerRemoved{broker});

    // The deletion can outlast this object, so nothing after it may use a member.
    AsyncStep deletion(std::bind_front(&Membership::remove_folder, this, folder));
    co_await deletion;
    if (saved) co_return saved;
    co_return Error(saved.error(),
                    fmt::format("Broker {} was removed, but will reappear without data at the next start: {}",
                                broker, saved.error().detail));
}

Procedure Membership::stop_and_unregister(NodeHost& node) {
    const std::int32_t broker = node.ref().id;
    co_await stop_node(node);
    if (cluster_.waits.closed()) co_return cluster_stopped(); // The admin client is disconnected.

    // Until it stopped, the broker could get a new partition and acknowledge its records.
    const Result<> drained = check_drained(broker);
    if (!drained) co_return drained;

    const admin::Operation unregister = [broker](client::ClusterClient& client) {
        return client.unregister_broker(broker);
    };
    const Result<> result = co_await execute(unregister);
    // An earlier removal may have timed out, and unregistered it afterwards.
    if (!result && result.error().code != ErrorCode::broker_id_not_registered) {
        co_return Error(
            result.error(),
            fmt::format("Broker {} was drained but not removed, because it could not be unregistered "
                        "({}). Check the controllers and the other brokers, and remove it again.",
                        broker, result.error().detail));
    }

    // Until it was unregistered, it could be chosen as a follower.
    co_return check_drained(broker);
}

Result<> Membership::check_drained(std::int32_t broker) const {
    if (cluster_.aggregator.replica_count_on(base::BrokerId(broker)) == 0) return {};
    return Error(base::ErrorCategory::aborted,
                 fmt::format("Broker {} was not removed, because it still has replicas: partitions were "
                             "created or a reassignment was changed meanwhile. Remove it again.",
                             broker));
}

/// Removes the broker from the running cluster and from the saved topology.
Result<> Membership::remove_from_topology(std::int32_t broker) {
    const api::NodeRef ref{NodeKind::broker, broker};
    cluster_.fleet.remove(ref);
    cluster_.aggregator.remove(base::BrokerId(broker));

    const api::ClusterLayout before = cluster_.layout;
    std::erase_if(cluster_.plan.brokers, [&](const auto& entry) { return entry.id.value == broker; });
    for (api::AzLayout& az : cluster_.layout.azs)
        std::erase_if(az.brokers, [&](const api::BrokerLayout& entry) { return entry.id == broker; });
    cluster_.layout.broker_config.merge(api::kept_replication_defaults(before, cluster_.layout));

    cluster_.nodes.on_node_removed(ref);
    drop_unused_azs();

    const auto kept = cluster_.save_topology();
    cluster_.on_brokers_changed();
    return kept;
}

void Membership::remove_folder(const std::filesystem::path& folder, AsyncStep::Done done) {
    platform::Disk& disk = cluster_.fleet.disk();
    net::Loop& control = cluster_.fleet.control();
    cluster_.fleet.disk_pool().run([&disk, &control, folder, done = std::move(done)] {
        const auto gone = platform::remove_tree(disk, folder);
        if (!gone) base::log::warn("cluster", "{}", gone.error().detail);
        control.post([done, gone] { done(gone); });
    });
}

} // namespace local
