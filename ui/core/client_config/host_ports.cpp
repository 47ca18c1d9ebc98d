#include "ui/core/client_config/host_ports.h"

#include "analysis/published_ports.h"
#include "api/rows/layout.h"

#include <QCoreApplication>

namespace ui {
namespace {

struct HostPorts {
    Q_DECLARE_TR_FUNCTIONS(ui::HostPorts)
};

} // namespace

bool isInBrowser() {
    return qEnvironmentVariableIsSet("RIPARIUM_BROWSER_STATE");
}

QString bootstrapForApplications(const api::ClusterRow& cluster) {
    for (const api::ListenerRow& listener : cluster.security.listeners) {
        if (isInBrowser() && !listener.public_bootstrap.empty())
            return QString::fromStdString(listener.public_bootstrap);
    }
    return QString::fromStdString(cluster.bootstrap);
}

QString missingPortsWarning(const api::ClusterRow& cluster) {
    if (!isInBrowser() || cluster.bootstrap.empty()) return {};
    if (!api::has_published_ports(cluster.security)) {
        return HostPorts::tr(
            "Applications on your computer cannot reach this cluster. Three open clusters "
            "have published ports, so close another and open this one again. A lab has none.");
    }

    const int last = qEnvironmentVariable("RIPARIUM_LAST_BROKER").toInt();
    for (const api::AzLayout& az : cluster.layout->azs) {
        for (const api::BrokerLayout& broker : az.brokers) {
            if (broker.id <= last) continue;
            return HostPorts::tr("Applications on your computer cannot reach broker %1. Start the container "
                                 "with a higher RIPARIUM_LAST_BROKER.")
                .arg(broker.id);
        }
    }
    return {};
}

QString authorityFileNote() {
    if (!isInBrowser()) return {};
    return HostPorts::tr(
        "The CA file is in the container. Copy it out with “docker compose cp”, and change its path.");
}

} // namespace ui
