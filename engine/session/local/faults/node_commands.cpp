#include "session/local/faults/node_commands.h"

#include <fmt/format.h>

namespace local {

using api::NodeState;
using base::Error;
using base::ErrorCategory;
using base::Result;

namespace {

std::string name_of(api::NodeRef node) {
    return fmt::format("{} {}", node.kind == api::NodeKind::broker ? "Broker" : "Controller", node.id);
}

} // namespace

NodeCommands::NodeCommands(Fleet& fleet, FaultRegistry& faults, ClusterStateAggregator& aggregator,
                           router::Responder& responder, Waits& waits)
    : fleet_(fleet), faults_(faults), aggregator_(aggregator), responder_(responder), waits_(waits) {}

NodeHost* NodeCommands::find(api::RequestId request_id, api::NodeRef ref) {
    NodeHost* node = fleet_.node(ref);
    if (!node) reject_request(request_id, fmt::format("{} is not part of this cluster.", name_of(ref)));
    return node;
}

NodeHost* NodeCommands::find_running(api::RequestId request_id, api::NodeRef ref) {
    NodeHost* node = find(request_id, ref);
    if (!node || node->state() == NodeHost::State::up) return node;
    reject_request(request_id, fmt::format("{} is not running.", name_of(ref)));
    return nullptr;
}

void NodeCommands::reject_request(api::RequestId request_id, std::string message) {
    responder_.fail(request_id, ErrorCategory::invalid_argument, std::move(message));
}

void NodeCommands::record_node_down(api::FaultKind kind, api::NodeRef node) {
    faults_.clear_node_faults(node);
    api::FaultRow fault;
    fault.kind = kind;
    fault.node = node;
    faults_.add_fault(fault);
}

// ---- node lifecycle

void NodeCommands::stop(NodeHost& node, Done done) {
    stop(node, [] {}, std::move(done));
}

void NodeCommands::stop(NodeHost& node, std::function<void()> gone, Done done) {
    aggregator_.set_node_state(node.ref(), NodeState::stopping);
    node.stop(
        [this, ref = node.ref(), gone = std::move(gone), done = std::move(done)](const Result<>& result) {
            gone();
            aggregator_.set_node_state(ref, NodeState::offline);
            done(result);
        });
}

void NodeCommands::kill(NodeHost& node, api::FaultKind kind, Done done) {
    record_node_down(kind, node.ref());
    node.kill([this, kind, ref = node.ref(), done = std::move(done)](const Result<>& result) {
        // The node finished starting just before it was killed, which lifted the fault.
        if (!faults_.find_for_node(kind, ref)) record_node_down(kind, ref);
        aggregator_.set_node_state(ref, NodeState::offline);
        done(result);
    });
}

void NodeCommands::start(NodeHost& node, Done done) {
    launch(node, [this, ref = node.ref(), done = std::move(done)](const Result<>& result) {
        result ? await_online(ref, done) : done(result);
    });
}

void NodeCommands::replace(NodeHost& node, Done done) {
    if (node.state() == NodeHost::State::down) return launch(node, std::move(done));
    kill(node, api::FaultKind::node_killed,
         [this, &node, done = std::move(done)](const Result<>&) { launch(node, done); });
}

void NodeCommands::launch(NodeHost& node, Done done) {
    if (waits_.closed()) return done(cluster_stopped());

    const api::NodeRef ref = node.ref();
    const auto failed = [this, ref, done](const Result<>& result) {
        aggregator_.set_node_state(ref, NodeState::offline);
        done(result);
    };

    aggregator_.set_node_state(ref, NodeState::starting);
    node.open([this, ref, failed, done](const Result<>& opened) {
        if (!opened) return failed(opened);

        NodeHost* alive = fleet_.node(ref);
        alive->start([this, ref, failed, done](const Result<>& started) {
            if (!started) return failed(started);
            faults_.clear_node_faults(ref);
            done({});
        });
    });
}

void NodeCommands::await_online(api::NodeRef ref, Done done) {
    const auto online = [this, ref] { return aggregator_.online(ref); };

    waits_.until(online, node_start_timeout, [this, ref, done = std::move(done)](bool in_time) {
        if (in_time) return done({});
        if (waits_.closed()) return done(cluster_stopped());
        done(Error(ErrorCategory::timed_out,
                   fmt::format("{} is running, but has not joined the cluster. Check that it can connect to "
                               "a majority of the controllers.",
                               name_of(ref))));
    });
}

void NodeCommands::thaw(NodeHost& node, Done done) {
    node.thaw([this, ref = node.ref(), done = std::move(done)](const Result<>&) {
        aggregator_.set_frozen(ref, false);
        if (const api::FaultRow* fault = faults_.find_for_node(api::FaultKind::node_frozen, ref))
            faults_.clear_fault(fault->key);
        await_online(ref, done);
    });
}

void NodeCommands::handle(api::RequestId request_id, const api::StopNode& command) {
    NodeHost* node = find_running(request_id, command.node);
    if (!node) return;
    if (node->busy()) {
        return reject_request(request_id, fmt::format("{} is starting or stopping. Try again in a moment.",
                                                      name_of(command.node)));
    }

    const auto gone = [this, ref = command.node] {
        // If it was killed during the shutdown, keep that fault.
        if (!faults_.find_for_node(api::FaultKind::node_killed, ref))
            record_node_down(api::FaultKind::node_stopped, ref);
    };

    stop(*node, gone, [this, request_id](const Result<>& result) { responder_.respond(request_id, result); });
}

void NodeCommands::handle(api::RequestId request_id, const api::KillNode& command) {
    NodeHost* node = find(request_id, command.node);
    if (!node) return;
    if (node->state() == NodeHost::State::down && !node->busy())
        return reject_request(request_id, fmt::format("{} is not running.", name_of(command.node)));
    kill(*node, api::FaultKind::node_killed,
         [this, request_id](const Result<>& result) { responder_.respond(request_id, result); });
}

void NodeCommands::handle(api::RequestId request_id, const api::StartNode& command) {
    NodeHost* node = find(request_id, command.node);
    if (!node) return;
    if (node->state() != NodeHost::State::down || node->busy()) {
        return reject_request(request_id, fmt::format("{} is already running, or is starting or stopping.",
                                                      name_of(command.node)));
    }
    start(*node, [this, request_id](const Result<>& result) { responder_.respond(request_id, result); });
}

void NodeCommands::handle(api::RequestId request_id, const api::FreezeNode& command) {
    NodeHost* node = find_running(request_id, command.node);
    if (!node) return;
    if (node->frozen())
        return reject_request(request_id, fmt::format("{} is already frozen.", name_of(command.node)));

    api::FaultRow fault;
    fault.kind = api::FaultKind::node_frozen;
    fault.node = command.node;
    faults_.add_fault(fault);

    node->freeze([this, request_id, ref = command.node](const Result<>& result) {
        aggregator_.set_frozen(ref, true);
        responder_.respond(request_id, result);
    });
}

void NodeCommands::handle(api::RequestId request_id, const api::ThawNode& command) {
    NodeHost* node = find_running(request_id, command.node);
    if (!node) return;
    if (!node->frozen())
        return reject_request(request_id, fmt::format("{} is not frozen.", name_of(command.node)));
    thaw(*node, [this, request_id](const Result<>& result) { responder_.respond(request_id, result); });
}

} // namespace local
