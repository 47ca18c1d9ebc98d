#include "ui/features/pipelines/pipeline_monitor.h"

#include <QJsonArray>
#include <QSettings>
#include <algorithm>
#include <chrono>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Lists the data folders of the clusters that have pipelines.
constexpr auto pipeline_clusters_setting = "aws/clustersWithPipelines"_L1;
constexpr auto idle_pipeline_poll = 5s;

} // namespace

PipelineMonitor& PipelineMonitor::of(ClusterContext& cluster) {
    auto* monitor = cluster.findChild<PipelineMonitor*>(QString(), Qt::FindDirectChildrenOnly);
    return monitor ? *monitor : *new PipelineMonitor(cluster);
}

const PipelineMonitor* PipelineMonitor::find(const ClusterContext& cluster) {
    return cluster.findChild<PipelineMonitor*>(QString(), Qt::FindDirectChildrenOnly);
}

PipelineMonitor::PipelineMonitor(ClusterContext& cluster) : QObject(&cluster), cluster_(cluster) {
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, &PipelineMonitor::refresh);
    // Not queued: the account may be opened to forget this cluster, which a later adoption would undo.
    connect(&cluster.account(), &AccountLink::opened, this, &PipelineMonitor::refresh);
    if (cluster.account().isOpen())
        refresh();
    else if (remembersPipelines())
        timer_.start(0);
}

const Pipeline* PipelineMonitor::pipeline(const QString& arn) const {
    const auto found = std::ranges::find(pipelines_, arn, &Pipeline::arn);
    return found == pipelines_.end() ? nullptr : &*found;
}

std::vector<const Pipeline*> PipelineMonitor::withProblems() const {
    std::vector<const Pipeline*> found;
    for (const Pipeline& it : pipelines_)
        if (cluster_.isRunning() && !it.problem.isEmpty()) found.push_back(&it);
    return found;
}

QString PipelineMonitor::unavailableReason() const {
    if (!cluster_.isExternal()) return failure_;
    return tr("Pipelines run in the local AWS account, which has only local clusters. Use Migration to clone "
              "this cluster to a local one.");
}

void PipelineMonitor::refresh() {
    if (cluster_.isExternal()) return;
    timer_.stop();
    const int sequence = ++pollSequence_;
    if (!clusterArn_.isEmpty()) return describePipelines(sequence);
    const auto adopted = [this, sequence](const QJsonObject& response) {
        clusterArn_ = response["clusterArn"_L1].toString();
        describePipelines(sequence);
    };
    cluster_.account().adopt(cluster_.document(), cluster_.dataDir(), this, adopted,
                             [this, sequence](const QString& why) { onFailed(sequence, why); });
}

void PipelineMonitor::describePipelines(int sequence) {
    cluster_.account().call(
        u"riparium:DescribePipelines"_s, {}, this,
        [this, sequence](const QJsonObject& response) {
            if (sequence == pollSequence_) onDescribed(response);
        },
        [this, sequence](const QString& why) { onFailed(sequence, why); });
}

void PipelineMonitor::onDescribed(const QJsonObject& response) {
    const bool wasLoaded = std::exchange(loaded_, true), wasEmpty = pipelines_.empty();
    pipelines_.clear();
    failure_.clear();
    for (const QJsonValue json : response["pipelines"_L1].toArray())
        if (Pipeline it = parsePipeline(json); it.source == clusterArn_ || !it.readsMskCluster())
            pipelines_.push_back(std::move(it));
    timer_.start(page_ && page_->isVisible() && !pipelines_.empty() ? 1s : idle_pipeline_poll);
    if (!wasLoaded || wasEmpty != pipelines_.empty()) rememberPipelines(!pipelines_.empty());
    if (!wasLoaded || !wasEmpty || !pipelines_.empty()) emit changed();
}

void PipelineMonitor::onFailed(int sequence, const QString& failure) {
    if (sequence != pollSequence_) return;
    loaded_ = false;
    pipelines_.clear();
    failure_ = failure;
    // A cluster that the account did not accept is tried again only when the user opens the page.
    // An account that could not be opened may still be locked by the previous window, which is exiting.
    if (!clusterArn_.isEmpty() || (!cluster_.account().isOpen() && remembersPipelines()))
        timer_.start(idle_pipeline_poll);
    emit changed();
}

bool PipelineMonitor::remembersPipelines() const {
    return QSettings().value(pipeline_clusters_setting).toStringList().contains(cluster_.dataDir());
}

void PipelineMonitor::rememberPipelines(bool exist) const {
    QSettings settings;
    QStringList folders = settings.value(pipeline_clusters_setting).toStringList();
    if (folders.contains(cluster_.dataDir()) == exist) return;
    if (folders.removeAll(cluster_.dataDir()) == 0) folders << cluster_.dataDir();
    settings.setValue(pipeline_clusters_setting, folders);
}

} // namespace ui
