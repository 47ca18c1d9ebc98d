#include "session/local/cluster_context.h"

#include "analysis/layout_edit.h"
#include "kafka/metadata/controller/controller.h"
#include "session/local/security/approval_scan.h"
#include "session/local/topology/document.h"
#include "session/router/capabilities.h"

#include <algorithm>

namespace local {

ClusterContext::ClusterContext(api::ClusterLayout initial_layout, EmbeddedOptions initial_options,
                               router::Responder::Sink sink)
    : layout(std::move(initial_layout)), options(std::move(initial_options)), responder(std::move(sink)) {
    row.name = layout.name;
    row.data_dir = data_dir.path().string();
    row.data_dir_is_temporary = data_dir.temporary();
    state.on_change([this] { waits.notify(); });
}

router::Precondition ClusterContext::when_running() const {
    return [this]() -> base::Result<> {
        if (row.state != api::ClusterState::running) return router::not_running();
        return {};
    };
}

base::Result<> ClusterContext::check_stopped() const {
    if (fleet) return base::Error(base::ErrorCategory::invalid_argument, "Stop the cluster first.");
    return {};
}

const node::Config& ClusterContext::active_config(const node::Config& broker) const {
    const NodeHost* node = fleet ? fleet->node({api::NodeKind::broker, broker.id.value}) : nullptr;
    return node && node->outdated_config() ? *node->outdated_config() : broker;
}

std::vector<node::Config> ClusterContext::active_broker_configs() const {
    std::vector<node::Config> brokers;
    for (const node::Config& broker : plan.brokers) brokers.push_back(active_config(broker));
    return brokers;
}

base::Result<> ClusterContext::save_topology() {
    layout.address_range = std::max(addresses.plan.range, 0);
    return topology_store.save(data_dir.path(), layout, plan);
}

base::Result<> ClusterContext::change_layout(const std::function<void(api::ClusterLayout&)>& change) {
    if (fleet && row.state != api::ClusterState::running) {
        return base::Error(base::ErrorCategory::aborted,
                           "The cluster is starting or stopping. Try again in a moment.");
    }
    // A link would redirect the lock files, and any approval that the caller grants.
    if (auto safe = fleet ? base::Result<>() : check_safe_to_write(data_dir.path()); !safe) return safe;

    if (!fleet && !options.document.empty() && !is_hand_written(options.document)) {
        auto stored = load_document(options.document);
        if (!stored) return stored.error();
        change(*stored);
        const auto lock = data_dir.lock();
        if (auto saved = lock ? save_document(options.document, *stored) : lock.error(); !saved) return saved;
    }

    const api::ClusterLayout previous = layout;
    change(layout);
    if (auto saved = fleet ? save_topology() : base::Result<>(); !saved) {
        layout = previous;
        return saved;
    }
    change(*row.layout);
    return {};
}

void ClusterContext::refresh_row() {
    row.name = layout.name;
    row.layout = layout;

    const std::vector<node::Config> brokers = active_broker_configs();
    row.bootstrap = bootstrap_of(brokers);
    row.security = security_row(layout, brokers);
    row.security.can = router::security_capabilities_of(commands);
    row.max_replication_factor =
        std::min(metadata::max_replication_factor, static_cast<std::int32_t>(layout.broker_count()));
    row.default_replication_factor =
        std::min(api::effective_replication_factor(layout), row.max_replication_factor);

    for (ClusterService* service : services) service->update_row();
}

void ClusterContext::clear_addresses() {
    row.bootstrap.clear();
    for (api::ListenerRow& listener : row.security.listeners)
        listener.bootstrap = listener.public_bootstrap = "";
}

void ClusterContext::brokers_changed() {
    refresh_row();
    for (ClusterService* service : services) service->on_brokers_changed();
    publish_row();
}

api::Batch ClusterContext::all_rows() const {
    api::Batch batch = state.rows();
    batch.cluster = row;
    batch.faults = faults.all();
    return batch;
}

} // namespace local
