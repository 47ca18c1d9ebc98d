#pragma once
// Produces many records in chunks, so that the job can be stopped. UI thread.

#include "api/commands/record_commands.h"
#include "serde/record_file.h"
#include "serde/schema/encoder.h"
#include "ui/core/panes/cluster_context.h"

#include <memory>
#include <vector>

namespace ui {

/// Supplies the records in chunks.
class RecordSource {
public:
    virtual ~RecordSource() = default;
    /// Appends up to `limit` records or about 1 MiB. Returns an error message, or an empty string on success.
    virtual QString next(std::vector<api::ProduceRecord>& into, std::size_t limit) = 0;
    /// The fraction of the records read so far, from 0 to 1.
    virtual double progress() const = 0;
};

std::unique_ptr<RecordSource> makeResendSource(std::vector<api::Record> records);
std::unique_ptr<RecordSource> makeFileSource(serde::RecordFile file);

class Sending : public QObject {
    Q_OBJECT
public:
    struct Settings {
        QString topic;
        bool keepPartitions = false; ///< Otherwise the partitioner decides.
        bool keepTimes = false;      ///< Otherwise the current time is used.
        /// They encode the keys and values that do not name a schema yet.
        std::optional<serde::Encoder> keys, values;

        /// Applies the settings. Returns why the record, which is the `number`th, cannot be encoded.
        QString prepare(api::ProduceRecord& record, qint64 number) const;
    };

    Sending(ClusterContext& cluster, std::unique_ptr<RecordSource> source, Settings settings,
            QObject* parent);

    void start() { sendChunk(); }
    /// First reads all of `file`, which is that of the source. Sends nothing if it has a malformed line, or
    /// an edit of an export that cannot be encoded.
    void startAfterChecking(const std::shared_ptr<serde::RecordFile>& file);
    /// Stops after the records in flight.
    void stop() { stopping_ = true; }
    bool isFinished() const { return finished_; }
    qint64 written() const { return written_; }
    double progress() const {
        return finished_ && failure_.isEmpty() && !stopping_ ? 1 : source_->progress();
    }
    const QString& failure() const { return failure_; }

signals:
    /// Emitted when more records have been written or the job has ended.
    void progressChanged();

private:
    QString editProblem(const serde::RecordDraft& draft, qint64 line) const;
    void sendChunk();
    void finish(const QString& failure);

    ClusterContext& cluster_;
    std::unique_ptr<RecordSource> source_;
    Settings settings_;
    const bool isConfirmed_ = cluster_.bridge().isConfirmed();
    qint64 written_ = 0;
    QString failure_;
    bool stopping_ = false, finished_ = false;
};

} // namespace ui
