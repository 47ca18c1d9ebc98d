#include "app/sessions.h"

#include "cluster/addresses.h"
#include "cluster/attach.h"
#include "cluster/control_socket.h"
#include "cluster/document.h"
#include "cluster/embedded_cluster.h"
#include "cluster/node_list.h"

#include <QFileInfo>
#include <sys/socket.h>
#include <unistd.h>

namespace app {
namespace {

std::filesystem::path pathOf(const QString& path) {
    return std::filesystem::path(path.toStdString());
}

bool isServed(const QString& dataDir) {
    const auto socket = dataDir.isEmpty() ? base::Error() : cluster::connect_control_socket(pathOf(dataDir));
    if (!socket) return false;
    ucred peer{};
    socklen_t size = sizeof peer;
    ::getsockopt(*socket, SOL_SOCKET, SO_PEERCRED, &peer, &size);
    ::close(*socket);
    return peer.pid != ::getpid();
}

std::unique_ptr<view::Session> makeSession(const view::ClusterLayout& layout, const QString& document,
                                           const QString& dataDir) {
    if (isServed(dataDir)) return cluster::attach_to(pathOf(dataDir), true);
    cluster::EmbeddedOptions options;
    options.application_niceness = 5;
    if (!dataDir.isEmpty()) options.data_dir = pathOf(dataDir);
    if (document != dataDir) options.document = pathOf(document);
    return std::make_unique<cluster::EmbeddedCluster>(layout, std::move(options));
}

} // namespace

ui::SessionFactory engineSessions() {
    ui::SessionFactory factory;
    factory.load = [](const QString& path) {
        return QFileInfo(path).isDir() ? cluster::layout_kept_in(pathOf(path))
                                       : cluster::load_document(pathOf(path));
    };
    factory.save = [](const QString& path, const view::ClusterLayout& layout) {
        return cluster::save_document(pathOf(path), layout);
    };
    factory.make = makeSession;
    factory.isServed = isServed;
    factory.freeRange = [] {
        return cluster::free_range(cluster::AddressBook(cluster::AddressBook::of_user()));
    };
    return factory;
}

} // namespace app
