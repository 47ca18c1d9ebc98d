#include "app/migration.h"

#include "app/background_task.h"
#include "app/cluster_copy.h"
#include "session/local/topology/document.h"

namespace app {
namespace {

ui::StopFunction startCopy(const api::ClusterRef& from, const api::ClusterRef& to,
                           const api::CopyOptions& options, QObject* owner,
                           ui::MigrationPort::CopyCallback onProgress) {
    return runInBackground(owner, [=](const std::stop_token& stop, const PostToOwner& post) {
        const auto report = [&](const api::CopyProgress& progress) {
            post([onProgress, progress] { onProgress(progress); });
        };
        // The end is reported once, after the copier has released its connections, so that the user cannot
        // resume while this run is still alive.
        report(copy_cluster(from, to, options, stop, [&report](const api::CopyProgress& progress) {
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
