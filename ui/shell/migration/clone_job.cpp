#include "ui/shell/migration/clone_job.h"

#include "api/commands/security_commands.h"
#include "api/rows/schema_registry_row.h"
#include "ui/core/style/format.h"

namespace ui {

CloneJob::CloneJob(MigrationHost host, CloneRequest request, QObject* parent)
    : QObject(parent), host_(std::move(host)), request_(std::move(request)) {}

void CloneJob::run() {
    if (running_ || step_ == Step::done) return;
    running_ = true;
    cancelled_ = false;
    failure_.clear();
    runStep();
}

void CloneJob::cancel() {
    if (!running_) return;
    cancelled_ = true;
    if (stopCopy_) stopCopy_();
    if (step_ == Step::start) end({});
}

QStringList CloneJob::warnings() const {
    return applyWarnings_ + toStringList(copyProgress_.warnings);
}

void CloneJob::runStep() {
    if (step_ != Step::create && !clone_) return end(tr("The local cluster was closed."));

    emit changed();
    switch (step_) {
    case Step::create:
        return create();
    case Step::start:
        if (!clone_->isActive()) return start();
        return onCloneChanged();
    case Step::apply:
        return apply();
    case Step::copy:
        return copy();
    case Step::done:
        break;
    }
}

void CloneJob::advance() {
    step_ = static_cast<Step>(static_cast<int>(step_) + 1);
    if (step_ == Step::copy && !request_.document.layout->features.is_enabled(api::schema_registry_setting) &&
        (!request_.newestRecords || request_.topicPatterns.empty()))
        step_ = Step::done;
    if (step_ == Step::done || cancelled_) return end({});
    runStep();
}

void CloneJob::end(const QString& failure) {
    running_ = false;
    failure_ = failure;
    emit changed();
}

void CloneJob::create() {
    const auto created = host_.createCluster(*request_.document.layout, request_.path);
    if (!created) return end(qt(created.error().detail));

    clone_ = *created;
    connect(&clone_->bridge(), &SessionBridge::clusterChanged, this, &CloneJob::onCloneChanged);
    connect(clone_, &ClusterContext::aboutToClose, this, [this] {
        clone_ = nullptr;
        if (stopCopy_) stopCopy_();
        if (running_) end(tr("The local cluster was closed."));
    });

    advance();
}

void CloneJob::start() {
    if (request_.masterKey.isEmpty()) return clone_->start();

    clone_->bridge().ask(api::UseMasterKey{{request_.masterKey.toStdString(), {}}, {}}, this,
                         [this](Reply<> reply) {
                             if (!running_ || !clone_) return;
                             if (!reply.failed()) return clone_->start();
                             end(tr("The local cluster did not start: %1").arg(reply.error()));
                         });
}

void CloneJob::onCloneChanged() {
    if (!running_ || step_ != Step::start) return;
    if (clone_->isRunning()) return advance();
    if (clone_->state() == api::ClusterState::failed)
        end(tr("The local cluster did not start: %1").arg(qt(clone_->bridge().cluster().failure)));
}

void CloneJob::apply() {
    api::ApplyResources command;
    command.resources = request_.document.resources;
    command.placement = request_.placement;

    clone_->bridge().ask(std::move(command), this, [this](Reply<api::PlanResponse> reply) {
        if (!reply) return end(tr("Could not create the resources: %1").arg(reply.error()));

        for (const api::ResourceChange& step : reply->changes)
            if (!step.note.empty()) applyWarnings_ << qt(step.note);
        advance();
    });
}

void CloneJob::copy() {
    api::CopyOptions options;
    options.schemas = request_.document.layout->features.is_enabled(api::schema_registry_setting);
    if (request_.newestRecords) options.topic_patterns = request_.topicPatterns;
    options.newest_records = request_.newestRecords;
    options.groups = request_.copiesGroups && !options.topic_patterns.empty();
    options.fills_clone = true;
    options.kept_fields = request_.keptFields;
    options.masks = request_.masks;
    options.verify = false; // A sample is not worth reading the source a second time.

    stopCopy_ = host_.migration.copy(
        request_.source, clone_->reference(), options, this, [this](const api::CopyProgress& progress) {
            if (!running_) return;
            copyProgress_ = progress;
            if (!hasEnded(progress)) return emit changed();

            stopCopy_ = {};
            if (progress.phase == api::CopyPhase::finished) return advance();
            end(progress.phase == api::CopyPhase::failed
                    ? tr("Could not copy the records: %1").arg(qt(progress.failure))
                    : QString());
        });
}

} // namespace ui
