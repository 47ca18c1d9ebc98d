#include "session/local/control/attach.h"

#include "api/commands/session_commands.h"
#include "platform/posix_disk.h"
#include "services/monitoring/monitor.h"
#include "session/admin/changes/change_log.h"
#include "session/ipc/served_cluster.h"
#include "session/local/control/control_socket.h"
#include "session/local/control/remote_access.h"
#include "session/local/document/template_location.h"
#include "session/local/security/approval_store.h"
#include "session/local/security/secrets.h"
#include "session/local/snapshots/snapshot_store.h"

#include <future>
#include <mutex>

namespace local {

namespace {

std::optional<api::ResponseBody> respond_offline(const std::filesystem::path& folder,
                                                 const api::Command& command) {
    if (command.is<api::ListTemplates>() || command.is<api::SaveTemplate>() ||
        command.is<api::DeleteTemplate>()) {
        const router::TemplateStore store = template_store_of({}, folder);
        if (!store.file.empty() && check_not_attached(folder)) return store.respond(command);
    }

    if (command.is_one_of(api::SnapshotCommands()) && check_not_attached(folder))
        return respond_to_snapshot_command(folder, command, ClusterUse::unknown);

    if (command.is<api::DescribeChanges>() && platform::PosixDisk().exists(folder / admin::change_log_name)) {
        admin::ChangeLog changes;
        changes.load(folder);
        return changes.describe();
    }

    const auto* logs = command.get_if<api::ReadLogs>();
    const bool reads_history =
        (logs && logs->after < 0) || command.is<api::ReadSeries>() || command.is<api::DescribeMonitoring>();
    platform::PosixDisk disk;
    if (!reads_history || !disk.exists(folder / monitoring::store_name)) return {};

    const base::SystemClock clock;
    std::promise<api::ResponseBody> promise;
    const auto is_approved = [](const api::Approval& approval) { return ApprovalStore().contains(approval); };
    monitoring::Monitor monitor({disk,
                                 clock,
                                 [] { return metrics::ClusterSnapshot(); },
                                 {},
                                 {},
                                 [](const api::MonitoringRow&) {},
                                 is_approved},
                                folder);

    auto response = promise.get_future();
    monitor.submit(command, [&](api::ResponseBody what) { promise.set_value(std::move(what)); });
    return response.get();
}

/// The paths of an attached cluster belong to another machine. This replaces those in its rows, and refuses
/// the commands that name the user's files or carry this machine's AWS keys.
class AttachedSession final : public api::Session {
public:
    AttachedSession(std::unique_ptr<api::Session> remote, std::filesystem::path folder, base::Error refusal)
        : remote_(std::move(remote)), folder_(std::move(folder)), refusal_(std::move(refusal)) {}

    api::RequestId submit(api::Command command) override {
        if (!command.impact().needs_this_machine) return remote_->submit(std::move(command));
        const std::lock_guard lock(mutex_);
        return *refused_.insert(remote_->submit(api::Ping{})).first;
    }
    void set_wake(std::function<void()> fn) override { remote_->set_wake(std::move(fn)); }
    api::Batch drain() override {
        api::Batch batch = remote_->drain();

        const std::lock_guard lock(mutex_);
        for (api::Response& response : batch.responses)
            if (refused_.erase(response.request_id) > 0) response.body = api::Failed{refusal_};

        if (!batch.cluster) return batch;
        batch.cluster->data_dir = folder_;
        if (batch.cluster->state == api::ClusterState::stopped) {
            batch.cluster->watch.warnings = {"The attached cluster does not respond. Start its container, "
                                             "and keep 'ripariumctl cluster attach' running."};
        }
        if (std::string& ca = batch.cluster->security.authority_file; !ca.empty())
            ca = Secrets(folder_, clock_).trusted();
        return batch;
    }

private:
    std::unique_ptr<api::Session> remote_;
    std::filesystem::path folder_;
    base::Error refusal_;
    base::SystemClock clock_;
    std::mutex mutex_;
    std::set<api::RequestId> refused_; ///< Each was sent as a Ping, which gives it an ID and a response.
};

} // namespace

std::unique_ptr<api::Session> attach_to(const std::filesystem::path& folder, bool with_rows) {
    auto session = std::make_unique<ipc::ServedCluster>([folder] { return connect_control_socket(folder); },
                                                        with_rows, std::bind_front(respond_offline, folder));
    const auto is_local = check_not_attached(folder);
    if (is_local) return session;
    return std::make_unique<AttachedSession>(std::move(session), folder, is_local.error());
}

} // namespace local
