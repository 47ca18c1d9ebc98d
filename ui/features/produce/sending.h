#pragma once
// Produces records in chunks, so that the job can be paced and stopped. UI thread.

#include "api/commands/record_commands.h"
#include "serde/record_file.h"
#include "serde/schema/encoder.h"
#include "ui/core/panes/cluster_context.h"

#include <QElapsedTimer>
#include <memory>
#include <vector>

namespace ui {

/// Supplies the records in chunks.
class RecordSource {
public:
    static constexpr std::int64_t maxChunkBytes = 1 << 20;

    virtual ~RecordSource() = default;
    /// Appends up to `limit` records or about 1 MiB. Returns an error message, or an empty string on success.
    virtual QString next(std::vector<api::ProduceRecord>& into, std::size_t limit) = 0;
    /// The fraction of the records read so far, from 0 to 1.
    virtual double progress() const = 0;
};

std::unique_ptr<RecordSource> makeResendSource(std::vector<api::Record> records);
std::unique_ptr<RecordSource> makeFileSource(serde::RecordFile file);

/// Spreads records evenly over time. After a stall, it catches up on at most one second.
class SendPacer {
public:
    /// A rate of 0 is unlimited.
    explicit SendPacer(int perSecond) : perSecond_(perSecond) {}

    /// The records that may be sent now. The first is due at once.
    qint64 due(qint64 elapsedMs, qint64 written);

private:
    int perSecond_;
    qint64 skipped_ = 0;
};

class Sending : public QObject {
    Q_OBJECT
public:
    static constexpr qint64 maxChunkRecords = 500;

    struct Settings {
        QString topic;
        /// Unset leaves it to serde::returns_to_partition(), for which a source sets each record's topic.
        std::optional<bool> keepPartitions = false;
        bool keepTimes = false; ///< Otherwise the current time is used.
        /// They encode the keys and values that do not name a schema yet.
        std::optional<serde::Encoder> keys, values;
        base::Partitioner partitioner = base::Partitioner::murmur2;
        int rate = 0;          ///< Records per second; 0 is unlimited.
        bool isSingle = false; ///< The caller says whether a failed record may have been written.
        qint64 chunkRecords = maxChunkRecords;

        /// Applies the settings. Returns why the record, which is the `number`th, cannot be encoded.
        QString prepare(api::ProduceRecord& record, qint64 number) const;
    };

    Sending(ClusterContext& cluster, std::unique_ptr<RecordSource> source, Settings settings,
            QObject* parent);

    void start();
    /// First reads all of `file`, which is that of the source. Sends nothing if it has a malformed line, or
    /// an edit of an export that cannot be encoded.
    void startAfterChecking(const std::shared_ptr<serde::RecordFile>& file);
    /// Stops after the records in flight.
    void stop() { stopping_ = true; }
    bool isStopping() const { return stopping_; }
    bool isFinished() const { return finished_; }
    qint64 written() const { return written_; }
    double progress() const {
        return finished_ && failure_.isEmpty() && !stopping_ ? 1 : source_->progress();
    }
    const QString& failure() const { return failure_; }
    const api::ProduceResponse& lastResponse() const { return lastResponse_; }
    /// For how long the records in flight have not been acknowledged; 0 if there are none.
    qint64 waitingMs() const { return inFlight_.isValid() ? inFlight_.elapsed() : 0; }

signals:
    /// Emitted when more records have been written or the job has ended.
    void progressChanged();

private:
    QString editProblem(const serde::RecordDraft& draft, qint64 line) const;
    /// Unset if there is no such topic.
    std::optional<base::TopicId> currentTopicId() const;
    void sendChunk();
    void onResponse(const api::ResponseBody& response, const QString& sourceProblem);
    void finish(const QString& failure);

    ClusterContext& cluster_;
    std::unique_ptr<RecordSource> source_;
    Settings settings_;
    const bool isConfirmed_ = cluster_.bridge().isConfirmed();
    const std::optional<base::TopicId> topicId_ = currentTopicId();
    qint64 written_ = 0;
    QString failure_;
    api::ProduceResponse lastResponse_;
    SendPacer pacer_{settings_.rate};
    QElapsedTimer sinceStart_, inFlight_;
    QTimer pause_;
    bool stopping_ = false, finished_ = false;
};

} // namespace ui
