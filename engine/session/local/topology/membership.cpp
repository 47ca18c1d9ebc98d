#include "session/local/topology/membership.h"

#include "api/analysis/reassign_plan.h"
#include "base/log.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using api::NodeKind;
using base::Error;
using base::Result;
using kafka::ErrorCode;

namespace {

constexpr std::uint16_t last_port = 65'000;

} // namespace

Result<std::vector<client::Reassignment>> drain_plan(const std::vector<api::PartitionRow>& partitions,
                                                     const std::vector<api::BrokerRow>& brokers,
                                                     std::int32_t leaving) {
    api::RowStore rows;
    for (const api::BrokerRow& broker : brokers) rows.brokers.emplace(api::BrokerKey{broker.id}, broker);
    for (const api::PartitionRow& partition : partitions) rows.partitions.emplace(partition.key, partition);
    const api::ReassignPlan plan = api::plan_drain(rows, leaving);
    if (plan.partitions_lacking_brokers > 0) {
        // Report the first partition that cannot be placed.
        const auto left = brokers.size() - 1;
        const auto stuck = std::ranges::find_if(partitions, [&](const api::PartitionRow& row) {
            return row.replicas.size() > left &&
                   std::ranges::find(row.replicas, leaving) != row.replicas.end();
        });
        return Error(ErrorCode::invalid_replica_assignment,
                     fmt::format("Topic {} has {} replicas, and without broker {} only {} brokers are "
                                 "left. Add a broker first, or give the topic fewer replicas.",
                                 stuck->key.topic, stuck->replicas.size(), leaving, left));
    }
    std::vector<client::Reassignment> moves;
    for (const api::PlannedMove& entry : plan.moves) {
        client::Reassignment& move = moves.emplace_back();
        move.topic = entry.key.topic;
        move.partition = entry.key.partition;
        move.replicas = entry.to;
    }
    return moves;
}

// ---- reassignment

void Membership::reassign(api::RequestId request_id, const api::ReassignPartitions& command) {
    std::vector<client::Reassignment> moves;
    for (const api::ReplicaMove& entry : command.moves) {
        client::Reassignment& wanted = moves.emplace_back();
        wanted.topic = entry.topic;
        wanted.partition = entry.partition;
        wanted.replicas = entry.replicas;
    }
    const auto accepted = [this, request_id, moves, ended = completion_check(moves),
                           wait = command.wait_for_completion](const Result<>& result) {
        if (result && wait) return await_reassignment(request_id, moves, ended);
        cluster_.responder.respond(request_id, result);
    };
    move(std::move(moves), command.throttle, accepted);
}

void Membership::move(std::vector<client::Reassignment> moves, std::int64_t throttle, Done accepted) {
    admin::ReassignmentThrottle throttled;
    throttled.bytes_per_second = throttle;
    for (const NodeHost* node : cluster_.fleet.brokers()) throttled.brokers.push_back(node->ref().id);
    throttled.moves = moves;
    const auto begin = [this, moves, throttled, accepted,
                        ended = completion_check(moves)](const Result<>& ready) {
        if (!ready) {
            clear_throttle(throttled);
            return accepted(ready);
        }
        const auto operation = [moves](client::ClusterClient& client) { return client.reassign(moves); };
        cluster_.admin.execute(operation, [this, throttled, accepted, ended](const Result<>& result) {
            if (throttled.bytes_per_second > 0) {
                // A rejected reassignment never completes.
                const auto is_over = [ended, rejected = !result] { return rejected || ended(); };
                cluster_.waits.until(is_over, std::chrono::hours(24),
                                     [this, throttled](bool) { clear_throttle(throttled); });
            }
            accepted(result);
        });
    };
    if (throttle <= 0) return begin({});
    const auto slow = [throttled](client::ClusterClient& client) { return set_throttle(client, throttled); };
    cluster_.admin.execute(slow, begin);
}

/// Returns a check for whether the moves have completed or were superseded. Call it before they start.
std::function<bool()> Membership::completion_check(std::vector<client::Reassignment> moves) const {
    std::vector<std::int32_t> before; // Partition epochs, which increase with every change.
    for (const client::Reassignment& entry : moves) {
        const auto row = cluster_.aggregator.partition({entry.topic, entry.partition});
        before.push_back(row ? row->partition_epoch : -1);
    }
    return [this, moves = std::move(moves), before = std::move(before)] {
        for (std::size_t i = 0; i < moves.size(); ++i) {
            const auto row = cluster_.aggregator.partition({moves[i].topic, moves[i].partition});
            if (!row) continue; // The partition was deleted.
            if (!row->adding.empty() || !row->removing.empty()) return false;
            if (row->replicas != moves[i].replicas && row->partition_epoch <= before[i]) return false;
        }
        return true;
    };
}

void Membership::await_reassignment(api::RequestId request_id, const std::vector<client::Reassignment>& moves,
                                    std::function<bool()> ended) {
    constexpr auto never = std::chrono::hours(24 * 365);
    cluster_.waits.until(std::move(ended), never, [this, request_id, moves](bool over) {
        if (!over)
            return cluster_.responder.fail(
                request_id, base::ErrorCategory::aborted,
                "The cluster was stopped. The reassignment continues at the next start.");
        for (const client::Reassignment& entry : moves) {
            const auto row = cluster_.aggregator.partition({entry.topic, entry.partition});
            if (entry.replicas.empty() || (row && row->replicas == entry.replicas)) continue;
            return cluster_.responder.fail(
                request_id, base::ErrorCategory::aborted,
                fmt::format(
                    "The reassignment of {}-{} did not complete: it was cancelled or replaced by another.",
                    entry.topic, entry.partition));
        }
        cluster_.responder.respond(request_id, api::Done{});
    });
}

void Membership::clear_throttle(admin::ReassignmentThrottle throttled) {
    if (cluster_.waits.closed()) return;
    const auto free = [throttled](client::ClusterClient& client) {
        return remove_throttles_when_idle(client, throttled);
    };
    cluster_.admin.execute(free, [](const Result<>& result) {
        if (!result && !result.error().is(base::ErrorCategory::aborted))
            base::log::warn("cluster", "a replication throttle could not be removed: {}",
                            result.error().detail);
    });
}

void Membership::reject_request(api::RequestId request_id, std::string message) {
    cluster_.responder.fail(request_id, base::ErrorCategory::invalid_argument, std::move(message));
}

// ---- adding brokers

Result<node::Config> Membership::new_broker_config(const std::string& az,
                                                   const api::BrokerLayout& wanted) const {
    node::Config node = cluster_.plan.brokers.front();
    node.id = base::BrokerId(wanted.id);
    node.name = fmt::format("broker-{}", wanted.id);
    node.folder = node.folder.parent_path() / node.name;
    node.rack = az;
    node.storage_bytes = wanted.storage_bytes;
    const auto taken = [&](const net::Endpoint& endpoint) {
        return std::ranges::any_of(cluster_.plan.brokers, [&](const node::Config& other) {
            return std::ranges::count(other.listeners, endpoint, &node::Listener::endpoint) > 0;
        });
    };
    const auto settles_at = [&](const net::Endpoint& endpoint) {
        move_to(node, endpoint);
        return std::ranges::none_of(node.listeners, [&](const node::Listener& entry) {
            return taken(entry.endpoint) || !net::can_bind(entry.endpoint);
        });
    };
    const auto equipped = [&]() -> Result<node::Config> {
        if (const auto done = cluster_.configure_tls(node); !done) return done.error();
        return node;
    };
    net::Endpoint there = node.endpoint;
    for (; cluster_.range < 0 && there.port < last_port; ++there.port)
        if (settles_at(there)) return equipped();
    const net::Az number = *cluster_.fleet.az(az);
    for (int host = 1; cluster_.range >= 0 && host <= 100; ++host) {
        there.host = fmt::format("127.{}.{}.{}", cluster_.range, number, host);
        if (settles_at(there)) return equipped();
    }
    return Error(base::ErrorCategory::network, fmt::format("No address is free for a broker in AZ {}.", az));
}

/// Returns an ID above all others. Skips IDs whose folder still exists, to avoid adopting its data.
std::int32_t Membership::next_free_broker_id() const {
    std::int32_t id = 1;
    for (const api::AzLayout& az : cluster_.layout.azs)
        for (const api::BrokerLayout& broker : az.brokers) id = std::max(id, broker.id + 1);
    const auto data_dir = cluster_.plan.brokers.front().folder.parent_path();
    while (cluster_.fleet.disk().exists(data_dir / fmt::format("broker-{}", id))) ++id;
    return id;
}

void Membership::add(api::RequestId request_id, const api::AddBroker& command) {
    api::ClusterLayout layout = cluster_.layout;
    const auto az = std::ranges::find(layout.azs, command.az, &api::AzLayout::name);
    if (az == layout.azs.end())
        return reject_request(request_id, cluster_.fleet.unknown_az_message(command.az));
    const std::int32_t id = next_free_broker_id();
    std::int64_t size = command.storage_bytes;
    for (const api::AzLayout& entry : layout.azs)
        for (const api::BrokerLayout& broker : entry.brokers)
            if (command.storage_bytes == 0) size = std::max(size, broker.storage_bytes);
    az->brokers.push_back({id, size});
    if (const auto problems = api::problems_of(layout); !problems.empty())
        return reject_request(request_id, problems[0].message);
    auto config = new_broker_config(command.az, az->brokers.back());
    if (!config) return cluster_.responder.respond(request_id, Result<>(config.error()));

    std::swap(cluster_.layout, layout);
    cluster_.plan.brokers.push_back(*config);
    // Save first, so that a broker that holds data is always restored at the next start.
    if (const auto kept = cluster_.save_topology(); !kept) {
        std::swap(cluster_.layout, layout);
        cluster_.plan.brokers.pop_back();
        return cluster_.responder.respond(request_id, kept);
    }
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
        remove_folder(folder, [] {});
    });
}

// ---- growing storage

void Membership::grow_storage(api::RequestId request_id, const api::GrowStorage& command) {
    const auto matches = [&](const auto& config) { return config.id.value == command.broker; };
    const auto config = std::ranges::find_if(cluster_.plan.brokers, matches);
    if (config == cluster_.plan.brokers.end())
        return reject_request(request_id,
                              fmt::format("Broker {} is not part of this cluster.", command.broker));
    if (command.storage_bytes < config->storage_bytes)
        return reject_request(
            request_id, fmt::format("Broker {} has {} GiB, and storage can only grow, as on Amazon MSK.",
                                    command.broker, config->storage_bytes >> 30));
    api::ClusterLayout layout = cluster_.layout;
    for (api::AzLayout& az : layout.azs)
        for (api::BrokerLayout& broker : az.brokers)
            if (broker.id == command.broker) broker.storage_bytes = command.storage_bytes;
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

void Membership::remove(api::RequestId request_id, const api::RemoveBroker& command) {
    const NodeHost* node = cluster_.fleet.node({NodeKind::broker, command.broker});
    if (!node)
        return reject_request(request_id,
                              fmt::format("Broker {} is not part of this cluster.", command.broker));
    if (leaving_broker_ >= 0)
        return reject_request(
            request_id,
            fmt::format("Broker {} is being removed. Wait until that has finished.", leaving_broker_));
    for (const api::AzLayout& az : cluster_.layout.azs)
        if (az.name == node->config().rack && az.brokers.size() == 1)
            return reject_request(request_id,
                                  fmt::format("Broker {} is the only broker in AZ {}, and each AZ needs at "
                                              "least one. Add another broker there first.",
                                              command.broker, az.name));
    const api::Batch rows = cluster_.aggregator.rows();
    for (const api::PartitionRow& row : rows.partitions)
        if (row.leader < 0 && std::ranges::count(row.replicas, command.broker) > 0)
            return reject_request(
                request_id,
                fmt::format(
                    "{}-{} is offline, so it cannot be copied. Start its brokers first, or delete the topic.",
                    row.key.topic, row.key.partition));
    auto moves = drain_plan(rows.partitions, rows.brokers, command.broker);
    if (!moves) return cluster_.responder.respond(request_id, Result<>(moves.error()));
    leaving_broker_ = command.broker;
    if (moves->empty()) return decommission(request_id, command.broker);
    move(*moves, command.throttle,
         [this, request_id, broker = command.broker,
          ended = completion_check(*moves)](const Result<>& result) {
             if (!result) return finish_removal(request_id, result);
             await_drained(request_id, broker, ended);
         });
}

void Membership::await_drained(api::RequestId request_id, std::int32_t broker, std::function<bool()> ended) {
    constexpr auto never = std::chrono::hours(24 * 365);
    cluster_.waits.until(std::move(ended), never, [this, request_id, broker](bool done) {
        if (done) return decommission(request_id, broker);
        finish_removal(request_id, cluster_stopped());
    });
}

Result<> Membership::check_drained(std::int32_t broker) const {
    if (cluster_.aggregator.replica_count_on(base::BrokerId(broker)) == 0) return {};
    return Error(base::ErrorCategory::aborted,
                 fmt::format("Broker {} was not removed, because it still has replicas: partitions were "
                             "created or a reassignment was changed meanwhile. Remove it again.",
                             broker));
}

void Membership::decommission(api::RequestId request_id, std::int32_t broker) {
    if (const auto drained = check_drained(broker); !drained) return finish_removal(request_id, drained);
    NodeHost* node = cluster_.fleet.node({NodeKind::broker, broker});
    node->set_being_removed(true);
    const bool was_running = node->state() != NodeHost::State::down;

    const auto keep_broker = [this, request_id, node, was_running](const Error& error) {
        finish_removal(request_id, error);
        if (was_running && !cluster_.waits.closed()) cluster_.nodes.start(*node, [](const Result<>&) {});
    };

    const auto on_unregistered = [=, this](const Result<>& result) {
        // An earlier removal may have timed out, and unregistered it afterwards.
        if (!result && result.error().code != ErrorCode::broker_id_not_registered)
            return keep_broker(Error(
                result.error(),
                fmt::format("Broker {} was drained but not removed, because it could not be unregistered "
                            "({}). Check the controllers and the other brokers, and remove it again.",
                            broker, result.error().detail)));

        // Until it was unregistered, it could be chosen as a follower.
        if (const auto drained = check_drained(broker); !drained) return keep_broker(drained.error());
        remove_broker_state(request_id, broker);
    };

    cluster_.nodes.stop(*node, [=, this](const Result<>&) {
        if (cluster_.waits.closed())
            return finish_removal(request_id, cluster_stopped()); // The admin client is disconnected.

        // Until it stopped, the broker could get a new partition and acknowledge its records.
        if (const auto drained = check_drained(broker); !drained) return keep_broker(drained.error());
        const auto operation = [broker](client::ClusterClient& client) {
            return client.unregister_broker(broker);
        };
        cluster_.admin.execute(operation, on_unregistered);
    });
}

void Membership::remove_broker_state(api::RequestId request_id, std::int32_t broker) {
    const auto folder = cluster_.fleet.node({NodeKind::broker, broker})->config().folder;
    auto saved = remove_from_topology(broker);
    if (!saved)
        saved =
            Error(saved.error(),
                  fmt::format("Broker {} was removed, but will reappear without data at the next start: {}",
                              broker, saved.error().detail));
    cluster_.aggregator.event(api::BrokerRemoved{broker});
    remove_folder(folder,
                  [this, request_id, saved, alive = std::weak_ptr(alive_), &responder = cluster_.responder] {
                      if (!alive.expired()) return finish_removal(request_id, saved);
                      responder.respond(request_id, saved);
                  });
}

/// Removes the broker from the running cluster and from the saved topology.
Result<> Membership::remove_from_topology(std::int32_t broker) {
    const api::NodeRef ref{NodeKind::broker, broker};
    cluster_.fleet.remove(ref);
    cluster_.aggregator.remove(base::BrokerId(broker));
    std::erase_if(cluster_.plan.brokers, [&](const auto& entry) { return entry.id.value == broker; });
    for (api::AzLayout& az : cluster_.layout.azs)
        std::erase_if(az.brokers, [&](const api::BrokerLayout& entry) { return entry.id == broker; });
    cluster_.nodes.on_node_removed(ref);
    const auto kept = cluster_.save_topology();
    cluster_.on_brokers_changed();
    return kept;
}

void Membership::remove_folder(const std::filesystem::path& folder, std::function<void()> done) {
    platform::Disk& disk = cluster_.fleet.disk();
    net::Loop& control = cluster_.fleet.control();
    cluster_.fleet.disk_pool().run([&disk, &control, folder, done = std::move(done)] {
        const auto gone = platform::remove_tree(disk, folder);
        if (!gone) base::log::warn("cluster", "{}", gone.error().detail);
        control.post(done);
    });
}

void Membership::finish_removal(api::RequestId request_id, const Result<>& result) {
    if (NodeHost* kept = cluster_.fleet.node({NodeKind::broker, leaving_broker_}))
        kept->set_being_removed(false);
    leaving_broker_ = -1;
    cluster_.responder.respond(request_id, result);
}

} // namespace local
