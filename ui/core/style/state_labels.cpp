#include "ui/core/style/state_labels.h"

#include <QCoreApplication>

namespace ui {
namespace {
struct Words {
    Q_DECLARE_TR_FUNCTIONS(ui::Words)
};
} // namespace

QString displayName(api::ClusterState state) {
    switch (state) {
    case api::ClusterState::stopped:
        return Words::tr("stopped");
    case api::ClusterState::starting:
        return Words::tr("starting");
    case api::ClusterState::running:
        return Words::tr("running");
    case api::ClusterState::stopping:
        return Words::tr("stopping");
    case api::ClusterState::failed:
        return Words::tr("failed");
    }
    return {};
}

QString displayName(const api::ClusterRow& cluster) {
    if (!cluster.external) return displayName(cluster.state);
    if (cluster.state == api::ClusterState::running) return Words::tr("connected");
    return cluster.state == api::ClusterState::failed ? Words::tr("not connected") : Words::tr("connecting");
}

QString capitalizedName(const api::ClusterRow& cluster) {
    const QString name = displayName(cluster);
    return name.left(1).toUpper() + name.mid(1);
}

QString displayName(api::NodeState state) {
    switch (state) {
    case api::NodeState::offline:
        return Words::tr("offline");
    case api::NodeState::starting:
        return Words::tr("starting");
    case api::NodeState::fenced:
        return Words::tr("fenced");
    case api::NodeState::online:
        return Words::tr("online");
    case api::NodeState::stopping:
        return Words::tr("stopping");
    }
    return {};
}

QString displayName(api::LoadGeneratorState state) {
    switch (state) {
    case api::LoadGeneratorState::starting:
        return Words::tr("starting");
    case api::LoadGeneratorState::running:
        return Words::tr("running");
    case api::LoadGeneratorState::paused:
        return Words::tr("paused");
    case api::LoadGeneratorState::stopping:
        return Words::tr("stopping");
    case api::LoadGeneratorState::stopped:
        return Words::tr("stopped");
    case api::LoadGeneratorState::killed:
        return Words::tr("killed");
    case api::LoadGeneratorState::failed:
        return Words::tr("failed");
    }
    return {};
}

const style::StateColors& stateColors(api::ClusterState state) {
    const style::Colors& c = style::colors();
    switch (state) {
    case api::ClusterState::running:
        return c.ok;
    case api::ClusterState::starting:
    case api::ClusterState::stopping:
        return c.info;
    case api::ClusterState::failed:
        return c.bad;
    case api::ClusterState::stopped:
        break;
    }
    return c.neutral;
}

const style::StateColors& stateColors(api::NodeState state) {
    const style::Colors& c = style::colors();
    switch (state) {
    case api::NodeState::online:
        return c.ok;
    case api::NodeState::starting:
    case api::NodeState::stopping:
        return c.info;
    case api::NodeState::fenced:
        return c.bad;
    case api::NodeState::offline:
        break;
    }
    return c.neutral;
}

const style::StateColors& stateColors(api::LoadGeneratorState state) {
    const style::Colors& c = style::colors();
    switch (state) {
    case api::LoadGeneratorState::running:
        return c.ok;
    case api::LoadGeneratorState::starting:
    case api::LoadGeneratorState::stopping:
        return c.info;
    case api::LoadGeneratorState::killed:
    case api::LoadGeneratorState::failed:
        return c.bad;
    case api::LoadGeneratorState::paused:
    case api::LoadGeneratorState::stopped:
        break;
    }
    return c.neutral;
}

const style::StateColors& stateColors(api::ClientState state) {
    const style::Colors& c = style::colors();
    if (state == api::ClientState::disconnected) return c.neutral;
    return state == api::ClientState::failing    ? c.bad
           : state == api::ClientState::degraded ? c.warning
                                                 : c.ok;
}

const style::StateColors& stateColors(api::Verdict verdict) {
    const style::Colors& c = style::colors();
    switch (verdict) {
    case api::Verdict::not_running:
        return c.neutral;
    case api::Verdict::healthy:
        return c.ok;
    case api::Verdict::maintenance:
        return c.info;
    case api::Verdict::at_risk:
    case api::Verdict::records_lost:
    case api::Verdict::unknown:
        return c.warning;
    case api::Verdict::no_controller:
    case api::Verdict::writes_refused:
    case api::Verdict::offline:
        break;
    }
    return c.bad;
}

} // namespace ui
