#include "ui/shell/migration_support.h"

#include "api/commands/snapshot_commands.h"
#include "base/user_files.h"
#include "ui/shell/main_window.h"
#include "ui/shell/migration/copy_progress_dialog.h"
#include "ui/shell/window_group.h"

namespace ui {
namespace {

/// The copier has connections of its own, and checks that its target is writable only once per second.
void stopCopiesIntoReadOnlyContext(MainWindow& window, const QString& name) {
    const api::Context* context = window.openClusters().contexts().find(name);
    if (context && !context->read_only) return;
    for (CopyProgressDialog* copy : runningCopies(window))
        if (copy->request().target.context == name.toStdString()) copy->stop();
}

base::Result<ClusterContext*> createOrExplain(OpenClusters& clusters, const api::ClusterLayout& layout,
                                              const QString& document) {
    QString failure;
    const QObject listener;
    QObject::connect(&clusters, &OpenClusters::operationFailed, &listener,
                     [&failure](const QString&, const QString& message) { failure = message; });
    if (ClusterContext* cluster = clusters.create(layout, document, OpenClusters::defaultDataDir(document)))
        return cluster;
    return base::Error(base::ErrorCategory::invalid_argument, failure.toStdString());
}

} // namespace

MigrationHost migrationHostOf(OpenClusters& clusters) {
    const auto list = [&clusters] {
        std::vector<ClusterContext*> all;
        for (const auto& cluster : clusters.clusters()) all.push_back(cluster.get());
        return all;
    };
    return {clusters.factory().contexts, clusters.factory().migration, list,
            std::bind_front(createOrExplain, std::ref(clusters))};
}

bool hasDocumentSuffix(const QString& path) {
    const std::string ending = base::file_ending(path.toStdString());
    return ending == ".riparium" || ending == ".yaml" || ending == ".yml" || ending == ".json" ||
           ending == api::snapshot_file_ending;
}

void superviseCopies(MainWindow& window) {
    QObject::connect(&window.openClusters().contexts(), &SavedContexts::contextChanged, &window,
                     [&window](const QString& name) { stopCopiesIntoReadOnlyContext(window, name); });
}

std::vector<CopyProgressDialog*> allRunningCopies(const WindowGroup& windows,
                                                  const std::optional<api::ClusterRef>& cluster) {
    std::vector<CopyProgressDialog*> all;
    for (const MainWindow* window : windows.allWindows()) {
        for (CopyProgressDialog* copy : runningCopies(*window, cluster)) all.push_back(copy);
    }
    return all;
}

void closeClusterAfterCopies(MainWindow& window, ClusterContext& cluster) {
    if (!cluster.stopsWithWindow()) return window.closeCluster(cluster);
    confirmStoppingCopies(&window, allRunningCopies(window.windows(), cluster.reference()),
                          [&window, key = cluster.key()] {
                              if (ClusterContext* open = window.openClusters().find(key))
                                  window.closeCluster(*open);
                          });
}

} // namespace ui
