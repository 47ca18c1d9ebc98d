#include "app/migration.h"

#include "app/background_task.h"
#include "services/replication/copier.h"
#include "session/local/control/cluster_access.h"
#include "session/local/topology/document.h"

namespace app {
namespace {

api::CopyProgress failedCopy(const base::Error& error) {
    api::CopyProgress progress;
    progress.phase = api::CopyPhase::failed;
    progress.failure = error.detail;
    return progress;
}

/// Blocks until the copy ends, and returns its final progress.
api::CopyProgress runCopy(const api::ClusterRef& from, const api::ClusterRef& to,
                          const api::CopyOptions& options, const std::stop_token& stop,
                          const ui::MigrationPort::CopyCallback& onProgress) {
    auto source = local::client_options_for(from, local::AccessMode::read);
    if (!source) return failedCopy(source.error());
    auto target = local::client_options_for(to, local::AccessMode::write);
    if (!target) return failedCopy(target.error());
    return replication::copy(std::move(*source), std::move(*target), options, stop, onProgress,
                             [&to] { return local::check_write_access(to); });
}

ui::StopFunction startCopy(const api::ClusterRef& from, const api::ClusterRef& to,
                           const api::CopyOptions& options, QObject* owner,
                           ui::MigrationPort::CopyCallback onProgress) {
    return runInBackground(owner, [=](const std::stop_token& stop, const PostToOwner& post) {
        const auto report = [&](const api::CopyProgress& progress) {
            post([onProgress, progress] { onProgress(progress); });
        };
        // The end is reported once, after the copier has released its connections, so that the user cannot
        // resume while this run is still alive.
        report(runCopy(from, to, options, stop, [&report](const api::CopyProgress& progress) {
            using enum api::CopyPhase;
            if (progress.phase != finished && progress.phase != stopped && progress.phase != failed)
                report(progress);
        }));
    });
}

} // namespace

ui::MigrationPort engineMigration() {
    ui::MigrationPort port;
    port.loadDocument = [](const QString& path) { return local::load_cluster_document(path.toStdString()); };
    port.saveDocument = [](const QString& path, const api::ClusterDocument& document) {
        return local::save_cluster_document(path.toStdString(), document);
    };
    port.copy = startCopy;
    return port;
}

} // namespace app
