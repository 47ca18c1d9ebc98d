#include "ui/features/pipelines/pipeline.h"

#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct PipelineText {
    Q_DECLARE_TR_FUNCTIONS(ui::PipelineText)
};

PipelineBatch parsePipelineBatch(const QJsonValue& json) {
    return {.id = json["id"_L1].toInteger(),
            .timeMs = json["time"_L1].toInteger(),
            .durationMs = json["durationMs"_L1].toInteger(),
            .records = json["records"_L1].toInteger(),
            .bytes = json["bytes"_L1].toInteger(),
            .attempts = json["attempts"_L1].toInteger(1),
            .offsets = json["offsets"_L1].toString(),
            .error = json["error"_L1].toString(),
            .bucket = json["bucket"_L1].toString(),
            .key = json["key"_L1].toString(),
            .canReplay = json["canReplay"_L1].toBool()};
}

} // namespace

QString Pipeline::name() const {
    return isMapping() ? target.section(u":function:"_s, -1) : id;
}

bool Pipeline::isDisabled() const {
    return state == "Disabled"_L1 || state == "Disabling"_L1;
}

Pipeline parsePipeline(const QJsonValue& json) {
    Pipeline it{.kind = json["kind"_L1] == "firehose"_L1 ? Pipeline::Kind::firehose : Pipeline::Kind::mapping,
                .id = json["id"_L1].toString(),
                .arn = json["arn"_L1].toString(),
                .region = json["region"_L1].toString(),
                .state = json["state"_L1].toString(),
                .source = json["source"_L1].toString(),
                .group = json["group"_L1].toString(),
                .target = json["target"_L1].toString(),
                .lag = json["lag"_L1].isDouble() ? std::optional(json["lag"_L1].toInteger()) : std::nullopt,
                .deliveredRecords = json["deliveredRecords"_L1].toInteger(),
                .failedRecords = json["failedRecords"_L1].toInteger(),
                .bufferedBytes = json["bufferedBytes"_L1].toInteger(),
                .nextFlushMs = json["nextFlush"_L1].toInteger(),
                .problem = json["problem"_L1].toString(),
                .fix = json["fix"_L1].toString()};
    for (const QJsonValue topic : json["topics"_L1].toArray()) it.topics << topic.toString();
    for (const QJsonValue batch : json["batches"_L1].toArray())
        it.batches.push_back(parsePipelineBatch(batch));
    for (const QJsonValue line : json["log"_L1].toArray())
        it.log << format::clockTime(line["time"_L1].toInteger()) + u"  "_s + line["text"_L1].toString();
    return it;
}

QString bufferText(const Pipeline& pipeline, qint64 nowMs) {
    if (pipeline.bufferedBytes == 0) return PipelineText::tr("Nothing is buffered.");
    const QString size = format::bytes(pipeline.bufferedBytes);
    const qint64 seconds = (pipeline.nextFlushMs - nowMs + 999) / 1000;
    if (seconds <= 0) return PipelineText::tr("%1 buffered, waiting to be delivered.").arg(size);
    return PipelineText::tr("%1 buffered, delivered in %2 at the latest.")
        .arg(size, format::durationMs(seconds * 1000));
}

QStringList s3PathOf(const Pipeline& stream) {
    const QString fixedPrefix = stream.target.section(u'/', 3).section(u"!{"_s, 0, 0);
    return {stream.target.section(u'/', 2, 2), fixedPrefix.left(fixedPrefix.lastIndexOf(u'/') + 1)};
}

std::vector<EventRecord> recordsOfEvent(const QByteArray& event) {
    const auto decode = [](const QJsonValue& text) {
        return QByteArray::fromBase64(text.toString().toLatin1());
    };
    const QJsonObject partitions = QJsonDocument::fromJson(event)["records"_L1].toObject();
    std::vector<EventRecord> records;
    for (const QString& partition : partitions.keys())
        for (const QJsonValue record : partitions[partition].toArray())
            records.push_back({partition, record["offset"_L1].toInteger(), decode(record["key"_L1]),
                               decode(record["value"_L1])});
    return records;
}

} // namespace ui
