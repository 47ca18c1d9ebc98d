#pragma once
// Runs one ProfileTopic at a time, and keeps its latest result. UI thread.

#include "api/commands/profile_commands.h"
#include "ui/core/panes/latest_request.h"

namespace ui {

using ProfileResult = std::shared_ptr<const profile::Result>;

/// How much of a topic is read until the user asks for all of it.
std::int64_t sampleRecordsOf(const ClusterContext& cluster);

class ProfileReader : public QObject {
    Q_OBJECT
public:
    struct Progress {
        ProfileResult result; ///< Null until the first one.
        api::ProfileResponse::Coverage coverage;
        qint64 startedMs = 0, bytesRead = 0;
        bool isReading = false;  ///< It reads the records that existed at its start.
        bool isComplete = false; ///< The result includes all of those, or all of their sample.
        QString failure;
        QStringList omissions; ///< Why records may be missing, apart from `failure`.

        bool isSample() const { return coverage.unsampled > 0 || (isComplete && coverage.unread > 0); }
    };

    explicit ProfileReader(ClusterContext& cluster) : cluster_(&cluster) {}
    ~ProfileReader() override { abandon(); }

    /// Replaces the current request and its result.
    void read(api::ProfileTopic request);
    /// Keeps the result so far.
    void stop();
    /// It takes effect once the existing records have been read.
    void pause(bool paused);
    void clear();

    const api::ProfileTopic& request() const { return request_; }
    const Progress& progress() const { return progress_; }
    bool isRunning() const { return id_.has_value(); }

signals:
    void changed();
    /// The cluster has ended the request, for example because it has stopped.
    void interrupted();

private:
    void abandon();
    void onReply(Reply<api::ProfileResponse> reply);

    QPointer<ClusterContext> cluster_;
    LatestRequest latest_;
    std::optional<api::RequestId> id_;
    api::ProfileTopic request_;
    Progress progress_;
    bool wantsPause_ = false, isPaused_ = false;
};

} // namespace ui
