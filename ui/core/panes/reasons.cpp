#include "ui/core/panes/reasons.h"

#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/replay.h"

#include <QCoreApplication>
#include <QWidget>

namespace ui {
namespace {

struct Reasons {
    Q_DECLARE_TR_FUNCTIONS(Reasons)
};

QString disabledReason(const ClusterContext& cluster, bool capable, const QString& incapable) {
    if (cluster.isExternal() && !cluster.isRunning()) {
        return cluster.state() == api::ClusterState::failed
                   ? Reasons::tr("The cluster is not connected: see the message above.")
                   : Reasons::tr("Connecting to the cluster…");
    }
    switch (cluster.state()) {
    case api::ClusterState::stopped:
        return Reasons::tr("The cluster is stopped: start it first (Ctrl+R).");
    case api::ClusterState::starting:
        return Reasons::tr("The cluster is still starting.");
    case api::ClusterState::stopping:
        return Reasons::tr("The cluster is stopping.");
    case api::ClusterState::failed:
        return Reasons::tr("The cluster did not start: see the message above.");
    case api::ClusterState::running:
        break;
    }
    return capable ? QString() : incapable;
}

QString orReplayReason(const ClusterContext& cluster, const QString& reason) {
    return reason.isEmpty() ? Replay::disabledReasonOf(cluster.bridge()) : reason;
}

QString changeDisabledReason(const ClusterContext& cluster, bool capable, const QString& incapable) {
    if (cluster.isRunning() && cluster.isReadOnly()) return readOnlyReason(cluster);
    return orReplayReason(cluster, disabledReason(cluster, capable, incapable));
}

} // namespace

QString notRunningReason(const ClusterContext& cluster) {
    return disabledReason(cluster, true, {});
}

QString readDisabledReason(const ClusterContext& cluster, api::DataKind kind) {
    return cluster.isRunning() ? dataUnavailableReason(cluster.bridge().cluster(), kind)
                               : notRunningReason(cluster);
}

QString readOnlyReason(const ClusterContext& cluster) {
    return cluster.isReadOnly()
               ? Reasons::tr("This cluster is read-only. Click “Read-only” above the page to allow changes.")
               : QString();
}

QString topicAdminDisabledReason(const ClusterContext& cluster) {
    return changeDisabledReason(cluster, cluster.bridge().cluster().capabilities.manage_topics,
                                Reasons::tr("Topics of this cluster cannot be changed from here."));
}

QString produceDisabledReason(const ClusterContext& cluster) {
    return changeDisabledReason(cluster, cluster.bridge().cluster().capabilities.produce,
                                Reasons::tr("Records cannot be produced to this cluster from here."));
}

QString consumeDisabledReason(const ClusterContext& cluster) {
    return disabledReason(cluster, cluster.bridge().cluster().capabilities.consume,
                          Reasons::tr("Records of this cluster cannot be read from here."));
}

QString reassignDisabledReason(const ClusterContext& cluster) {
    return changeDisabledReason(cluster, cluster.bridge().cluster().capabilities.move_replicas,
                                Reasons::tr("Partitions of this cluster cannot be reassigned from here."));
}

QString securityDisabledReason(const ClusterContext& cluster, bool api::SecurityCapabilities::* part) {
    using Abilities = api::SecurityCapabilities;
    if (cluster.isExternal() && part == &Abilities::acls)
        return readDisabledReason(cluster, api::DataKind::acls);
    if (cluster.isExternal() && part == &Abilities::users)
        return readDisabledReason(cluster, api::DataKind::scram_users);

    const bool inactive =
        cluster.state() == api::ClusterState::stopped || cluster.state() == api::ClusterState::failed;
    if (inactive && part == &Abilities::listeners && cluster.bridge().cluster().security.can.listeners)
        return {};
    if (const api::ClusterRow& row = cluster.bridge().cluster();
        inactive && part == &Abilities::certificates && !row.data_dir_is_temporary &&
        !row.security.authority_file.empty())
        return {};

    QString incapable = Reasons::tr("This cluster does not support connection tests.");
    if (part == &Abilities::listeners) {
        incapable = Reasons::tr("The listeners of this cluster cannot be changed from here.");
    } else if (part == &Abilities::users) {
        incapable = Reasons::tr("This cluster does not store SCRAM users.");
    } else if (part == &Abilities::certificates) {
        incapable = Reasons::tr("This cluster has no certificate authority of its own.");
    } else if (part == &Abilities::acls) {
        incapable = Reasons::tr("This cluster has no authorizer, so all operations are allowed.");
    } else if (part == &Abilities::network_rules) {
        incapable = Reasons::tr("The network rules of this cluster cannot be changed from here.");
    } else if (part == &Abilities::keys) { // Keys can also be changed while the cluster is stopped.
        return cluster.bridge().cluster().security.can.keys
                   ? QString()
                   : Reasons::tr("Only a cluster with a data folder of its own can be encrypted here.");
    }

    return disabledReason(cluster, cluster.bridge().cluster().security.can.*part, incapable);
}

QString faultsDisabledReason(const ClusterContext& cluster) {
    if (!cluster.bridge().cluster().capabilities.local_cluster)
        return Reasons::tr("Faults can only be injected into local clusters.");
    return orReplayReason(cluster, notRunningReason(cluster));
}

void enableUnless(QWidget* widget, const QString& reason, const QString& help) {
    widget->setEnabled(reason.isEmpty());
    widget->setToolTip(reason.isEmpty() ? help : reason);
}

} // namespace ui
