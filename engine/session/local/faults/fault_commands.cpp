// NodeCommands: network, disk and power faults, and lifting faults.

#include "session/local/faults/node_commands.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using api::FaultKind;
using base::Error;
using base::ErrorCategory;
using base::Result;

namespace {

net::LinkState to_net_link_state(const api::LinkState& from) {
    net::LinkState state;
    state.cut = from.cut;
    state.latency = std::chrono::milliseconds(from.latency_ms);
    state.loss = from.loss;
    state.bandwidth = static_cast<std::uint64_t>(std::max<std::int64_t>(0, from.bandwidth));
    return state;
}

api::LinkState api_link_state(const net::LinkState& from) {
    api::LinkState state;
    state.cut = from.cut;
    state.latency_ms = static_cast<std::int32_t>(
        std::chrono::duration_cast<std::chrono::milliseconds>(from.latency).count());
    state.loss = from.loss;
    state.bandwidth = static_cast<std::int64_t>(from.bandwidth);
    return state;
}

/// Returns a callback that, after `arrivals` calls, invokes `done` with the first error, if any.
NodeHost::Done make_completion_barrier(std::size_t arrivals, NodeHost::Done done) {
    struct State {
        std::size_t left;
        Result<> first;
    };

    const auto state = std::make_shared<State>(State{arrivals, {}});
    return [state, done = std::move(done)](const Result<>& result) {
        if (!result && state->first) state->first = result;
        if (--state->left == 0) done(state->first);
    };
}

} // namespace

// ---- power

void NodeCommands::handle(api::RequestId request_id, const api::LosePower& command) {
    if (!fleet_.az(command.az)) return reject_request(request_id, fleet_.unknown_az_message(command.az));

    std::vector<NodeHost*> nodes = fleet_.all();
    std::erase_if(nodes, [&](const NodeHost* node) {
        const bool elsewhere = !command.az.empty() && node->config().rack != command.az;
        return elsewhere || (node->state() == NodeHost::State::down && !node->busy());
    });
    if (nodes.empty()) return reject_request(request_id, "No node is running at that location.");

    lose_power(std::move(nodes),
               [this, request_id](const Result<>& result) { responder_.respond(request_id, result); });
}

void NodeCommands::lose_power(std::vector<NodeHost*> nodes, Done done) {
    // Unsynced data is discarded once all files are closed.
    auto lost = make_completion_barrier(nodes.size(), std::move(done));
    auto killed = make_completion_barrier(nodes.size(), [this, nodes, lost](const Result<>&) {
        for (const NodeHost* node : nodes) {
            fleet_.disk_pool().run([this, lost, folder = node->config().folder] {
                auto result = fleet_.disk().power_loss(folder);
                fleet_.control().post([lost, result = std::move(result)] { lost(result); });
            });
        }
    });

    for (NodeHost* node : nodes) kill(*node, FaultKind::power_lost, killed);
}

// ---- networks

void NodeCommands::cut_az(const std::string& az, bool cut) {
    // Register the fault first, so that its event precedes the effects that other loops report.
    if (cut) {
        api::FaultRow fault;
        fault.kind = FaultKind::az_cut;
        fault.az = az;
        faults_.add_fault(fault);
    } else if (const api::FaultRow* fault = faults_.find_for_az(az)) {
        faults_.clear_fault(fault->key);
    }

    fleet_.links().cut_az(*fleet_.az(az), cut);
    aggregator_.set_az_cut(az, cut);
    publish_links();
}

void NodeCommands::handle(api::RequestId request_id, const api::CutAz& command) {
    if (command.az.empty() || !fleet_.az(command.az))
        return reject_request(request_id, fleet_.unknown_az_message(command.az));
    cut_az(command.az, true);
    responder_.respond(request_id, api::Done{});
}

void NodeCommands::handle(api::RequestId request_id, const api::HealAz& command) {
    if (command.az.empty() || !fleet_.az(command.az))
        return reject_request(request_id, fleet_.unknown_az_message(command.az));
    cut_az(command.az, false);
    responder_.respond(request_id, api::Done{});
}

void NodeCommands::set_link(const std::string& from, const std::string& to, const api::LinkState& state) {
    fleet_.links().set(*fleet_.az(from), *fleet_.az(to), to_net_link_state(state));
    if (const api::FaultRow* old = faults_.find_for_link(from, to)) faults_.clear_fault(old->key);
    if (state.ok()) return;

    api::FaultRow fault;
    fault.kind = FaultKind::link;
    fault.az = from;
    fault.to_az = to;
    fault.link = state;
    faults_.add_fault(fault);
}

void NodeCommands::handle(api::RequestId request_id, const api::SetLink& command) {
    for (const std::string& az : {command.from_az, command.to_az})
        if (!fleet_.az(az)) return reject_request(request_id, fleet_.unknown_az_message(az));
    if (command.from_az == command.to_az) {
        return reject_request(request_id,
                              "A link must connect two different AZs, or an AZ and the clients outside.");
    }
    if (command.state.latency_ms < 0 || command.state.bandwidth < 0 || !(command.state.loss >= 0) ||
        command.state.loss > 1) {
        return reject_request(
            request_id, "Latency and bandwidth must not be negative, and loss must be between 0 and 1.");
    }

    set_link(command.from_az, command.to_az, command.state);
    if (command.both_ways) set_link(command.to_az, command.from_az, command.state);
    publish_links();
    responder_.respond(request_id, api::Done{});
}

void NodeCommands::set_azs(const std::vector<api::AzRow>& azs) {
    std::vector<std::string> names;
    for (const api::AzRow& az : azs) names.push_back(az.name);
    if (names == fleet_.azs()) return;

    const auto is_removed = [&](const std::string& az) {
        return az != api::outside && std::ranges::count(names, az) == 0;
    };
    for (const api::FaultRow& fault : faults_.all()) {
        if (!is_removed(fault.az) && !is_removed(fault.to_az)) continue;
        if (fault.kind == FaultKind::az_cut) cut_az(fault.az, false);
        if (fault.kind == FaultKind::link) set_link(fault.az, fault.to_az, {});
    }
    std::erase_if(link_rows_, [&](const auto& link) {
        return is_removed(link.first.from_az) || is_removed(link.first.to_az);
    });

    fleet_.set_azs(std::move(names));
    aggregator_.set_azs(azs);
    publish_links();
}

void NodeCommands::publish_links() {
    for (const std::string& from : fleet_.azs()) {
        for (const std::string& to : fleet_.azs()) {
            if (from == to) continue;

            api::LinkRow& row = link_rows_[{from, to}];
            row.key = {from, to};
            row.state = api_link_state(fleet_.links().state(*fleet_.az(from), *fleet_.az(to)));
            aggregator_.publish_link(row);
        }
    }
}

void NodeCommands::report_links(base::Instant now) {
    const bool first = last_link_report_at_ == base::Instant{};
    if (!first && now <= last_link_report_at_) return; // No time has passed, so there is no rate.

    const std::chrono::duration<double> past = now - std::exchange(last_link_report_at_, now);
    for (const net::LinkTraffic& traffic : fleet_.links().traffic()) {
        std::uint64_t& before = link_bytes_[{traffic.from, traffic.to}];
        const std::uint64_t bytes = traffic.bytes - std::exchange(before, traffic.bytes);
        if (first || traffic.from == net::outside || traffic.to == net::outside || traffic.from == traffic.to)
            continue;
        if (std::max(traffic.from, traffic.to) > std::ssize(fleet_.azs())) continue; // The AZ was removed.

        const auto name = [this](net::Az az) { return fleet_.azs()[static_cast<std::size_t>(az - 1)]; };
        api::LinkRow& row = link_rows_[{name(traffic.from), name(traffic.to)}];
        const double rate = static_cast<double>(bytes) / past.count();
        if (rate == row.bytes_rate) continue;

        row.key = {name(traffic.from), name(traffic.to)};
        row.bytes_rate = rate;
        aggregator_.publish_link(row);
    }

    if (first) publish_links();
}

// ---- disks

void NodeCommands::set_disk(NodeHost& node, api::DiskState state, std::int32_t delay_ms) {
    storage::DiskFault fault;
    if (state == api::DiskState::slow) fault.latency = std::chrono::milliseconds(delay_ms);
    fault.full = state == api::DiskState::full;
    fleet_.disk().set(node.config().folder, fault);
    aggregator_.set_disk_state(node.ref(), state);

    for (const FaultKind kind : {FaultKind::disk_slow, FaultKind::disk_full})
        if (const api::FaultRow* old = faults_.find_for_node(kind, node.ref())) faults_.clear_fault(old->key);
    if (state == api::DiskState::ok) return;

    api::FaultRow row;
    row.kind = state == api::DiskState::slow ? FaultKind::disk_slow : FaultKind::disk_full;
    row.node = node.ref();
    row.disk_delay_ms = state == api::DiskState::slow ? delay_ms : 0;
    faults_.add_fault(row);
}

void NodeCommands::handle(api::RequestId request_id, const api::SetDisk& command) {
    NodeHost* node = find(request_id, command.node);
    if (!node) return;
    if (command.state == api::DiskState::slow && command.delay_ms < 1)
        return reject_request(request_id, "The delay of a slow disk must be at least 1 ms.");
    set_disk(*node, command.state, command.delay_ms);
    responder_.respond(request_id, api::Done{});
}

void NodeCommands::handle(api::RequestId request_id, const api::LoseVolume& command) {
    NodeHost* node = find(request_id, {api::NodeKind::broker, command.broker});
    if (!node) return;
    if (node->busy() || node->being_removed()) {
        return reject_request(request_id, fmt::format("Broker {} is starting, stopping or being removed. Try "
                                                      "again in a moment.",
                                                      command.broker));
    }

    // Both operations are queued now, so that nothing can start the broker between them.
    if (node->state() == NodeHost::State::down) // It keeps the fault that says why.
        faults_.add_fault({.kind = FaultKind::volume_lost, .node = node->ref()});
    else
        kill(*node, FaultKind::volume_lost, [](const Result<>&) {});
    set_disk(*node, api::DiskState::ok, 0);
    node->delete_folder(
        [this, request_id](const Result<>& result) { responder_.respond(request_id, result); });
}

// ---- lifting faults

void NodeCommands::handle(api::RequestId request_id, const api::LiftFault& command) {
    const api::FaultRow* found = faults_.find(command.fault);
    if (!found) {
        responder_.respond(request_id, api::Done{}); // It was already lifted.
        return;
    }

    const api::FaultRow fault = *found;
    switch (fault.kind) {
    case FaultKind::node_killed:
    case FaultKind::node_stopped:
    case FaultKind::power_lost:
    case FaultKind::volume_lost:
        return handle(request_id, api::StartNode{*fault.node});
    case FaultKind::node_frozen:
        return handle(request_id, api::ThawNode{*fault.node});
    case FaultKind::az_cut:
        return handle(request_id, api::HealAz{fault.az});
    case FaultKind::link:
        return handle(request_id, api::SetLink{fault.az, fault.to_az, {}, false});
    case FaultKind::disk_slow:
    case FaultKind::disk_full:
        return handle(request_id, api::SetDisk{*fault.node, api::DiskState::ok});
    case FaultKind::remote_store_slow:
    case FaultKind::remote_store_unavailable:
        break; // TieredStorageService lifts these.
    case FaultKind::rule:
        faults_.clear_fault(fault.key);
        responder_.respond(request_id, api::Done{});
        return;
    }

    return reject_request(request_id, "This fault cannot be cleared.");
}

void NodeCommands::clear_network_and_disk_faults() {
    fleet_.links().heal();

    for (const api::FaultRow& fault : faults_.all()) {
        if (fault.kind == FaultKind::az_cut) cut_az(fault.az, false);
        if (fault.kind == FaultKind::link || fault.kind == FaultKind::rule) faults_.clear_fault(fault.key);

        NodeHost* node = fault.node ? fleet_.node(*fault.node) : nullptr;
        const bool of_disk = fault.kind == FaultKind::disk_slow || fault.kind == FaultKind::disk_full;
        if (node && of_disk) set_disk(*node, api::DiskState::ok, 0);
    }

    publish_links();
}

void NodeCommands::handle(api::RequestId request_id, const api::LiftAllFaults&) {
    clear_network_and_disk_faults();

    std::vector<NodeHost*> frozen, dead;
    for (NodeHost* node : fleet_.all()) {
        if (node->being_removed()) continue;
        if (node->frozen()) frozen.push_back(node);
        if (node->state() == NodeHost::State::down || node->busy()) dead.push_back(node);
    }

    const auto all_online = [this] {
        return std::ranges::all_of(fleet_.all(), [this](const NodeHost* node) {
            return node->being_removed() || aggregator_.online(node->ref());
        });
    };

    auto done = make_completion_barrier(
        frozen.size() + dead.size() + 1, [this, request_id, all_online](const Result<>& result) {
            if (!result) return responder_.respond(request_id, result);
            // Nodes that were isolated need some time to rejoin.
            waits_.until(all_online, node_start_timeout, [this, request_id](bool in_time) {
                if (in_time) return responder_.respond(request_id, api::Done{});
                responder_.fail(request_id, ErrorCategory::timed_out,
                                "All faults are cleared, but some nodes are not back online yet.");
            });
        });

    for (NodeHost* node : frozen) thaw(*node, done);
    for (NodeHost* node : dead) start_when_idle(node->ref(), done);
    done({});
}

void NodeCommands::start_when_idle(api::NodeRef ref, Done done) {
    const auto is_idle = [this, ref] {
        const NodeHost* node = fleet_.node(ref);
        return !node || !node->busy();
    };
    const auto start_if_down = [this, ref, done = std::move(done)](bool) {
        NodeHost* node = fleet_.node(ref);
        if (!node || node->being_removed()) return done({});

        // A stop can wait for ever, so one that has not ended by now is cut short.
        if (node->state() == NodeHost::State::stopping) return replace(*node, done);
        if (node->busy() || node->state() != NodeHost::State::down) return done({});
        start(*node, done);
    };

    if (is_idle()) return start_if_down(true);
    waits_.until(is_idle, node_start_timeout, start_if_down);
}

void NodeCommands::on_node_removed(api::NodeRef node) {
    for (const api::FaultRow& fault : faults_.all())
        if (fault.node == node) faults_.clear_fault(fault.key);
}

void NodeCommands::clear_faults_before_stop() {
    clear_network_and_disk_faults();
}

} // namespace local
