#include "ui/topics/records/fields/profile_reader.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/style/format.h"
#include "ui/topics/records/format_text.h"

namespace ui {

std::int64_t sampleRecordsOf(const ClusterContext& cluster) {
    constexpr std::int64_t localFactor = 100;
    return profile::sample_records * (cluster.isExternal() ? 1 : localFactor);
}

void ProfileReader::read(api::ProfileTopic request) {
    abandon();
    request_ = std::move(request);
    progress_ = {.startedMs = wallMs(), .isReading = true};
    isPaused_ = false;

    id_ = latest_.ask(*cluster_, request_, [this](Reply<api::ProfileResponse> reply) { onReply(reply); });
    emit changed();
}

void ProfileReader::abandon() {
    if (id_ && cluster_) cluster_->bridge().submit(api::CancelScan{*id_});
    id_.reset();
    latest_.discard();
    progress_.isReading = false;
}

void ProfileReader::stop() {
    abandon();
    emit changed();
}

void ProfileReader::clear() {
    abandon();
    request_ = {};
    progress_ = {};
    emit changed();
}

void ProfileReader::pause(bool paused) {
    wantsPause_ = paused;
    if (id_ && progress_.isComplete && std::exchange(isPaused_, paused) != paused)
        cluster_->bridge().submit(api::PauseScan{*id_, paused});
}

void ProfileReader::onReply(Reply<api::ProfileResponse> reply) {
    constexpr qsizetype maxOmissions = 3;
    const api::RecordsResponse& scan = reply->scan;
    if (reply.failed()) progress_.failure = reply.error();
    if (scan.failure) progress_.failure = errorText(*scan.failure);

    if (reply) {
        if (reply->result) progress_.result = reply->result;
        progress_.coverage = reply->coverage;
        progress_.bytesRead = std::max<qint64>(progress_.bytesRead, scan.bytes_read);
        progress_.isComplete = reply->is_following || (scan.finished && !scan.cancelled && !scan.failure);

        progress_.omissions += toStringList(scan.warnings);
        if (scan.finished && scan.blocked_offsets > 0) progress_.omissions << openTransactionText();
        progress_.omissions.resize(std::min(progress_.omissions.size(), maxOmissions));
    }

    if (reply.isLast()) id_.reset();
    progress_.isReading = isRunning() && !progress_.isComplete;
    pause(wantsPause_);
    if (reply.isLast() && !reply.failed() && (!reply || scan.cancelled)) emit interrupted();
    emit changed();
}

} // namespace ui
