#include "session/local/services/topology_service.h"

#include "api/commands/storage_commands.h"
#include "session/local/topology/kafka_export.h"

namespace local {
namespace {

base::Result<> enforce_volume_size(ClusterContext& cluster, bool enabled) {
    const auto change = [enabled](api::ClusterLayout& layout) { layout.enforce_volume_size = enabled; };
    if (auto saved = cluster.change_layout(change); !saved) return saved;
    cluster.fleet->volumes().set_enforced(enabled);
    cluster.publish_row();
    return {};
}

} // namespace

void TopologyService::register_commands(router::CommandRouter& router) {
    const router::Precondition running = cluster_.when_running();
    router.add<api::AddBroker>(running, [this](api::RequestId request_id, const api::AddBroker& command) {
        membership_->add(request_id, command);
    });
    router.add<api::RemoveBroker>(running,
                                  [this](api::RequestId request_id, const api::RemoveBroker& command) {
                                      membership_->remove(request_id, command);
                                  });

    router.add<api::GrowStorage>(running, [this](api::RequestId request_id, const api::GrowStorage& command) {
        membership_->grow_storage(request_id, command);
    });
    router.add_immediate<api::EnforceVolumeSize>(running, [this](const api::EnforceVolumeSize& command) {
        return enforce_volume_size(cluster_, command.enabled);
    });

    router.decorate<api::ReassignPartitions>(running, [this](api::RequestId request_id,
                                                             api::ReassignPartitions command,
                                                             const router::CommandRouter::Handler& next) {
        // Removing a throttle and waiting for completion both need the cluster's live state.
        if (command.throttle <= 0 && !command.wait_for_completion)
            return next(request_id, std::move(command));
        membership_->reassign(request_id, command);
    });

    router.add<api::ExportKafka>(
        approvals_.when_safe_to_write(),
        [this](api::RequestId request_id, const api::ExportKafka&) { export_to_kafka(request_id); });
}

void TopologyService::start() {
    membership_.emplace(Membership::Cluster{
        *cluster_.fleet, *faults_.nodes(), cluster_.state, cluster_.responder, cluster_.waits, admin_,
        cluster_.row, cluster_.layout, cluster_.plan, cluster_.addresses.plan.range,
        [this] { return cluster_.save_topology(); }, [this] { cluster_.brokers_changed(); },
        [this](node::Config& node) { return security_.configure_node(node); }});
    membership_->clear_throttle();
}

void TopologyService::export_to_kafka(api::RequestId request_id) {
    router::Responder& responder = cluster_.responder;
    if (const auto stopped = cluster_.check_stopped(); !stopped)
        return responder.respond(request_id, stopped);
    if (cluster_.data_dir.path().empty()) {
        return responder.fail(
            request_id, base::ErrorCategory::invalid_argument,
            "This cluster has no persistent data. Give it a data folder and start it once.");
    }
    if (exporting_.exchange(true)) {
        return responder.fail(
            request_id, base::ErrorCategory::invalid_argument,
            "The cluster is already being exported. Wait until its remote segments are downloaded.");
    }

    export_thread_ =
        std::jthread([this, &responder, request_id, folder = cluster_.data_dir.path()](std::stop_token stop) {
            const auto exported = write_kafka_export(folder, {std::move(stop), {}});
            exporting_ = false;

            cluster_.control.post([&responder, request_id, exported] {
                if (!exported) return responder.fail(request_id, exported.error());
                responder.respond(request_id, api::ResponseBody(*exported));
            });
        });
}

} // namespace local
