#include "ui/learn/labs/lab_dock.h"

#include "ui/core/bridge/plan_activity.h"
#include "ui/core/bridge/temporary_folder.h"
#include "ui/core/clusters/window_host.h"
#include "ui/core/style/format.h"
#include "ui/learn/labs/lab_card.h"
#include "ui/learn/side_dock/side_dock.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class LabDock : public SideDock {
public:
    LabDock(WindowHost& window, CtlProcess& lab)
        : SideDock(window, u"labDock"_s), lab_(lab), shownBefore_(window.currentCluster()) {
        showCard(new LabCard(lab, [this] { leave(); }, this));

        connect(&lab, &CtlProcess::entryAdded, this, &LabDock::apply);
        connect(&window.openClusters(), &OpenClusters::removing, this, [this](ClusterContext* cluster) {
            if (cluster != cluster_) return;
            cluster_.clear();
            // Closing the other clusters must wait until this one is closed.
            QMetaObject::invokeMethod(this, &LabDock::leave, Qt::QueuedConnection);
        });

        for (const CtlEntry& entry : QList(lab.entries()))
            if (const auto decoded = scenarios::decode_lab_event(entry.text)) openClusterOf(*decoded);
    }

private:
    void apply(const CtlEntry& entry) {
        if (entry.kind == CtlEntry::exited) return closeClusters();

        const auto decoded = scenarios::decode_lab_event(entry.text);
        if (!decoded) return;

        openClusterOf(*decoded);
        if (const auto* step = std::get_if<scenarios::LabStepStarted>(&*decoded)) showPage(qt(step->page));
        if (std::holds_alternative<scenarios::LabFinished>(*decoded)) closeClusters();

        // A reassignment that has prepared the step is not the student's to see or revert.
        const bool isPrepared = std::holds_alternative<scenarios::LabQuestionAsked>(*decoded) ||
                                std::holds_alternative<scenarios::LabTaskGiven>(*decoded);
        if (isPrepared && cluster_) PlanActivity::of(cluster_->bridge()).closeResult();
    }

    void openClusterOf(const scenarios::LabEvent& happened) {
        if (const auto* started = std::get_if<scenarios::LabStarted>(&happened))
            attach(qt(started->data_dir));

        // It is closed with the lab, so it must not be one of the user's own.
        const auto* added = std::get_if<scenarios::LabClusterAdded>(&happened);
        if (!added || !cluster_ || !isTemporaryFolder(qt(added->data_dir))) return;
        if (const ClusterContext* other = mainWindow().openClusters().open(qt(added->data_dir)))
            otherKeys_ << other->key();
    }

    void attach(const QString& dataDir) {
        cluster_ = mainWindow().openClusters().open(dataDir);
        if (!cluster_) return leave();
        wasRunning_ = cluster_->isRunning();
        connect(&cluster_->bridge(), &SessionBridge::clusterChanged, this, &LabDock::onClusterChanged,
                Qt::QueuedConnection);
    }

    void onClusterChanged() {
        if (!cluster_) return;
        if (wasRunning_ && !cluster_->isActive()) {
            // The card stays, because it shows the reason if the lab has failed.
            closeClusters();
            lab_.stop();
        } else if (cluster_->isRunning() && !std::exchange(wasRunning_, true)) {
            showPage(page_);
        }
    }

    /// The cluster's pages are known only when its first rows have arrived.
    void showPage(const QString& pageAndPath) {
        page_ = pageAndPath;
        if (!cluster_ || !wasRunning_) return;

        QStringList path = pageAndPath.split(u'/');
        const QString page = path.takeFirst();
        const PaneInfo* pane = mainWindow().registry().pane(page);
        if (pane && (pane->perApplication || !pane->appliesTo(*cluster_))) pane = nullptr;

        if (mainWindow().currentCluster() != cluster_) cluster_->go(u"home"_s);
        if (pane && pane->area == PaneArea::inspector) showInInspector(&mainWindow(), page);
        if (pane && pane->area == PaneArea::page)
            mainWindow().navigator().open({cluster_->key(), page, path});
        if (pane && pane->area == PaneArea::child_page)
            cluster_->go(path.isEmpty() && !pane->opensWithoutPath() ? pane->parent : page, path);
        setFocus();
    }

    void closeClusters() {
        QStringList keys = std::exchange(otherKeys_, {});
        if (cluster_) keys << std::exchange(cluster_, nullptr)->key();

        const bool returns = shownBefore_ && !keys.contains(shownBefore_->key());
        const Location labs{returns ? shownBefore_->key() : QString(), u"labs"_s, {}};

        for (const QString& key : std::as_const(keys)) {
            ClusterContext* cluster = mainWindow().openClusters().find(key);
            if (!cluster) continue;

            if (mainWindow().currentCluster() == cluster) mainWindow().navigator().go(labs);
            mainWindow().openClusters().close(*cluster);
        }
    }

    void leave() {
        disconnect(&lab_, nullptr, this, nullptr);
        closeClusters();
        lab_.stop();
        dismiss();
    }

    CtlProcess& lab_;
    QPointer<ClusterContext> shownBefore_;
    QPointer<ClusterContext> cluster_;
    QStringList otherKeys_;
    QString page_;
    bool wasRunning_ = false;
};

} // namespace

CtlProcess& labProcessOf(WindowHost& window) {
    return CtlProcess::of(window.openClusters().first(), u"labProcess"_s);
}

void showLabDock(WindowHost& window) {
    CtlProcess& lab = labProcessOf(window);
    const QList<CtlEntry>& entries = lab.entries();
    if (entries.isEmpty() || entries.last().kind == CtlEntry::exited) return;

    // The card would open a cluster that is being deleted.
    if (!entries.contains(CtlEntry{CtlEntry::stopping})) new LabDock(window, lab);
}

QWidget* labDockOf(const WindowHost& window) {
    return SideDock::shownIn(window, u"labDock"_s);
}

} // namespace ui
