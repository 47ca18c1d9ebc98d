#include "app/sessions.h"

#include "app/account.h"
#include "app/published_ports.h"
#include "platform/descriptor.h"
#include "platform/process.h"
#include "platform/sockets.h"
#include "session/local/cluster_deletion.h"
#include "session/local/control/attach.h"
#include "session/local/control/control_socket.h"
#include "session/local/embedded_cluster.h"
#include "session/local/security/approval_scan.h"
#include "session/local/snapshots/snapshot_file.h"
#include "session/local/topology/addresses.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"
#include "ui/core/bridge/run_in_pool.h"

#include <QFileInfo>

namespace app {
namespace {

std::filesystem::path pathOf(const QString& path) {
    return std::filesystem::path(path.toStdString());
}

bool isServed(const QString& dataDir) {
    const auto socket = dataDir.isEmpty() ? base::Error() : local::connect_control_socket(pathOf(dataDir));
    if (!socket) return false;
    const auto peer = platform::local_peer(*socket);
    platform::close_descriptor(*socket);
    return !peer || peer->pid != platform::process_id();
}

base::Result<api::ClusterLayout> loadLayout(const QString& path) {
    if (QFileInfo(path).isDir()) return local::load_stored_layout(pathOf(path));

    const auto supported = local::check_folder_format(local::default_data_dir(pathOf(path)));
    if (!supported) return supported.error();
    return local::load_document(pathOf(path));
}

std::unique_ptr<api::Session> makeSession(const api::ClusterLayout& layout, const QString& document,
                                          const QString& dataDir) {
    if (isServed(dataDir)) return local::attach_to(pathOf(dataDir), true);
    local::EmbeddedOptions options;
    options.load_generator_niceness = 5;
    options.default_port = local::DefaultPortPolicy::if_unowned;
    if (!dataDir.isEmpty()) options.data_dir = pathOf(dataDir);
    if (document != dataDir) options.document = pathOf(document);
    publishToHost(options);
    return std::make_unique<local::EmbeddedCluster>(layout, std::move(options));
}

/// Walks the data folder on a pool thread, because it can hold tens of thousands of partitions.
void listApprovals(const QString& document, const QString& dataDir, QObject* context,
                   ui::ApprovalPort::ListCallback done) {
    using Scanned = base::Result<ui::ApprovalPort::Statuses>;
    const auto scan = [file = pathOf(document), folder = pathOf(dataDir)] {
        return folder.empty() ? Scanned(ui::ApprovalPort::Statuses()) : local::scan_cluster(file, folder);
    };
    ui::runInPool(scan, context, std::move(done));
}

void removeCluster(const QString& document, const QString& dataDir, QObject* context,
                   ui::SessionFactory::RemoveCallback done) {
    const auto remove = [file = pathOf(document), folder = pathOf(dataDir)] {
        return local::delete_cluster_files(file, folder);
    };
    ui::runInPool(remove, context, std::move(done));
}

} // namespace

ui::SessionFactory engineSessions() {
    ui::SessionFactory factory;
    factory.load = loadLayout;
    factory.save = [](const QString& path, const api::ClusterLayout& layout) {
        return local::save_document(pathOf(path), layout);
    };
    factory.make = makeSession;
    factory.remove = removeCluster;
    factory.importSnapshot = [](const QString& file, const QString& dataDir, QObject* context, auto done) {
        ui::runInPool(std::bind_front(local::import_snapshot, pathOf(file), pathOf(dataDir)), context,
                      std::move(done));
    };
    factory.isServed = isServed;
    // The files of a folder that no process of this user serves could name any URL.
    factory.temporaryAccount = [](const QString& dataDir) {
        return isServed(dataDir) ? servedAccount(dataDir) : ui::AccountPort();
    };

    factory.approvals = {listApprovals, [](const api::Approval& approval, bool approved) {
                             return local::ApprovalStore().set(approval, approved);
                         }};
    factory.freeRange = [] {
        return local::free_range(local::AddressRegistry(local::AddressRegistry::default_path()));
    };

    return factory;
}

} // namespace app
