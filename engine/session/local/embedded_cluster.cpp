#include "session/local/embedded_cluster.h"

#include "base/extensions.h"
#include "session/local/document/template_location.h"
#include "session/local/extension.h"
#include "session/local/feature_host.h"
#include "session/local/lifecycle.h"
#include "session/local/services/access_service.h"
#include "session/local/services/change_service.h"
#include "session/local/services/default_port_service.h"
#include "session/local/services/ipc_service.h"
#include "session/local/services/local_admin_service.h"
#include "session/local/services/log_cleanup_service.h"
#include "session/local/services/monitoring_service.h"
#include "session/local/services/recovery_service.h"
#include "session/local/services/static_config_service.h"
#include "session/local/services/stored_files_service.h"
#include "session/local/services/topology_service.h"
#include "session/local/services/workload_service.h"
#include "session/local/snapshots/snapshot_service.h"
#include "session/local/tiered/remote_segments_service.h"
#include "session/local/tiered/tiered_storage_service.h"
#include "session/router/capabilities.h"
#include "session/router/template_service.h"

#include <future>

namespace local {

/// Creates the services and connects them. Each is declared after the services that it depends on.
struct EmbeddedCluster::Services {
    Services(api::ClusterLayout layout, EmbeddedOptions options)
        : cluster(std::move(layout), std::move(options),
                  [this](api::RequestId request_id, api::ResponseBody body) {
                      changes.recorder().on_response(request_id, body);
                      ipc.deliver(request_id, std::move(body));
                  }) {
        // The hooks run in this order. The admin commands come before the services that decorate them.
        cluster.services = {&snapshots, &encryption,  &account,       &security,       &local_admin,
                            &document,  &monitoring,  &faults,        &recovery,       &log_cleanup,
                            &topology,  &restarts,    &static_config, &tiered_storage, &remote_segments,
                            &workload,  &default_port};
        for (const Extension& extension : base::extensions<Extension>()) extension.add_services(features);
        cluster.services.insert(cluster.services.end(), {&access, &history, &changes, &stored_files, &ipc});

        lifecycle.register_commands(cluster.commands);
        for (ClusterService* service : cluster.services) service->register_commands(cluster.commands);
        templates.register_commands(cluster.commands);

        cluster.row.capabilities = router::capabilities_of(cluster.commands);
        lifecycle.publish_initial_state();
        changes.recorder().refresh();
    }

    void on_stopped() {
        ipc.disconnect_sessions();
        if (std::exchange(shutting_down, false)) shut_down.set_value();
    }

    ClusterContext cluster;
    ChangeService changes{cluster};
    ClusterApprovals approvals{cluster};
    admin::AdminService admin{cluster.control, cluster.clock, cluster.responder, cluster.commands};
    EncryptionService encryption{cluster, approvals};
    AccountService account{cluster};
    SecurityService security{cluster, approvals, account, admin};
    LocalAdminService local_admin{cluster, admin};
    DocumentService document{cluster};
    HistoryService history{cluster};
    StoredFilesService stored_files{cluster};
    IpcService ipc{cluster, history, std::bind_front(&admin::ChangeRecorder::submit, &changes.recorder())};
    MonitoringService monitoring{cluster, approvals, [this] { history.save_new_events(); }};
    FaultService faults{cluster, monitoring.request_capture()};
    LogCleanupService log_cleanup{cluster};
    RecoveryService recovery{cluster, encryption, faults};
    TopologyService topology{cluster, approvals, admin, faults, security, *account.account()};
    WorkloadService workload{cluster, security};
    RollingRestartService restarts{cluster, {approvals, encryption, account, security, faults, workload}};
    StaticConfigService static_config{cluster, restarts};
    TieredStorageService tiered_storage{cluster, approvals, restarts};
    RemoteSegmentsService remote_segments{cluster};
    DefaultPortService default_port{cluster};
    AccessService access{cluster, account};
    FeatureHost features{{cluster, approvals, account, security, local_admin}};
    router::TemplateService templates{
        cluster.commands, cluster.responder,
        [this] { return template_store_of(cluster.options.document, cluster.data_dir.path()); }};
    Lifecycle lifecycle{cluster, approvals, encryption, document, admin, [this] { on_stopped(); }};
    SnapshotService snapshots{cluster, lifecycle, workload};

    bool shutting_down = false;
    std::promise<void> shut_down;
};

EmbeddedCluster::EmbeddedCluster(api::ClusterLayout layout, EmbeddedOptions options)
    : services_(std::make_unique<Services>(std::move(layout), std::move(options))) {
    services_->cluster.control.start();
}

EmbeddedCluster::~EmbeddedCluster() {
    // Stopping needs several event loop iterations, so the control thread must run until it has finished.
    const std::future<void> stopped = services_->shut_down.get_future();
    services_->cluster.control.post([services = services_.get()] {
        services->workload.kill_all();
        services->shutting_down = true;
        services->lifecycle.stop();
    });

    stopped.wait();
    services_->cluster.control.stop();
}

api::RequestId EmbeddedCluster::submit(api::Command command) {
    ClusterContext& cluster = services_->cluster;
    const api::RequestId request_id = cluster.responder.next_request_id();
    cluster.control.post([&changes = services_->changes, request_id, command = std::move(command)]() mutable {
        changes.recorder().submit(request_id, std::move(command));
    });
    return request_id;
}

api::Batch EmbeddedCluster::drain() {
    return services_->cluster.feed.drain();
}

void EmbeddedCluster::set_wake(std::function<void()> fn) {
    services_->cluster.feed.set_wake(std::move(fn));
}

bool EmbeddedCluster::handles(const std::type_info& command) const {
    return services_->cluster.commands.handles(command);
}

} // namespace local
