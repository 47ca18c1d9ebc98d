// Event source mappings and Firehose streams as the account describes them
// (engine/features/pipelines/status.h), and their display texts. Pure functions; any thread.
#pragma once

#include <QJsonValue>
#include <QStringList>
#include <optional>
#include <vector>

namespace ui {

/// An invocation of a function, or a write to S3.
struct PipelineBatch {
    qint64 id = 0, timeMs = 0, durationMs = 0, records = 0, bytes = 0, attempts = 1;
    QString offsets;
    QString error;       ///< Empty on success.
    QString bucket, key; ///< The object that was written, if any.
    bool canReplay = false;
};

struct Pipeline {
    enum class Kind { mapping, firehose };
    Kind kind = Kind::mapping;
    QString id; ///< The mapping's UUID, or the stream's name.
    QString arn, region;
    QString state;  ///< AWS's, such as "Enabled" or "ACTIVE".
    QString source; ///< A cluster's ARN, bootstrap servers, or empty for Direct PUT.
    QStringList topics;
    QString group;
    QString target; ///< The function's ARN, or "s3://BUCKET/PREFIX".
    std::optional<qint64> lag;
    qint64 deliveredRecords = 0, failedRecords = 0, bufferedBytes = 0;
    qint64 nextFlushMs = 0; ///< 0 if no delivery is scheduled.
    QString problem, fix;
    std::vector<PipelineBatch> batches; ///< Oldest first.
    QStringList log;                    ///< Oldest first. Each line starts with its time.

    bool isMapping() const { return kind == Kind::mapping; }
    /// The function's name for a mapping, and the stream's name otherwise.
    QString name() const;
    /// Whether it is a mapping that is disabled or being disabled.
    bool isDisabled() const;
    bool readsMskCluster() const { return source.startsWith(u"arn:"); }
};

/// Parses an element of riparium:DescribePipelines.
Pipeline parsePipeline(const QJsonValue& json);

/// "1.2 MiB buffered, delivered in 40 s at the latest", or that nothing is buffered.
QString bufferText(const Pipeline& pipeline, qint64 nowMs);

/// The S3 page's path for a stream's bucket and the deepest folder that holds all its objects.
QStringList s3PathOf(const Pipeline& stream);

/// A Kafka record in a Lambda event, with its key and value decoded from Base64.
struct EventRecord {
    QString partition; ///< Such as "orders-0".
    qint64 offset = 0;
    QByteArray key, value;
};
/// Returns nothing if `event` is not a Kafka event.
std::vector<EventRecord> recordsOfEvent(const QByteArray& event);

} // namespace ui
