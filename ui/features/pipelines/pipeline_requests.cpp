#include "ui/features/pipelines/pipeline_requests.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct PipelineRequests {
    Q_DECLARE_TR_FUNCTIONS(ui::PipelineRequests)
};

QString regionOfArn(const QString& arn) {
    return arn.section(u':', 3, 3);
}

/// The function is in the cluster's region and account.
QString functionArnOf(const FunctionForm& function, const QString& clusterArn) {
    if (function.name.startsWith("arn:"_L1)) return function.name;
    return u"arn:aws:lambda:%1:function:%2"_s.arg(clusterArn.section(u':', 3, 4), function.name);
}

QString bucketArnOf(const QString& bucket) {
    return u"arn:aws:s3:::"_s + bucket;
}

QStringList filterPatterns(const MappingForm& form) {
    QStringList patterns;
    for (const QString& line : form.filters.split(u'\n'))
        if (!line.trimmed().isEmpty()) patterns << line.trimmed();
    return patterns;
}

void addErrorHandling(const MappingForm& form, QJsonObject& in) {
    const qsizetype before = in.size();
    if (form.retries >= 0) in["MaximumRetryAttempts"_L1] = form.retries;
    if (form.maxAgeSeconds >= 0) in["MaximumRecordAgeInSeconds"_L1] = form.maxAgeSeconds;
    if (form.bisect) in["BisectBatchOnFunctionError"_L1] = true;
    if (form.partialResponses) in["FunctionResponseTypes"_L1] = QJsonArray{u"ReportBatchItemFailures"_s};
    // AWS accepts these options, and Kafka destinations, only in provisioned mode.
    QString destination = form.failureDestination;
    if (in.size() > before || destination.startsWith("kafka://"_L1))
        in["ProvisionedPollerConfig"_L1] = QJsonObject{{u"MinimumPollers"_s, 1}};
    if (destination.startsWith("s3://"_L1)) destination = bucketArnOf(destination.mid(5));
    if (!destination.isEmpty())
        in["DestinationConfig"_L1] =
            QJsonObject{{u"OnFailure"_s, QJsonObject{{u"Destination"_s, destination}}}};
}

QJsonArray streamProcessors(const StreamForm& form, const QString& clusterArn) {
    QJsonArray processors;
    if (form.transformation.kind != FunctionForm::Kind::none) {
        const QJsonObject arn{{u"ParameterName"_s, u"LambdaArn"_s},
                              {u"ParameterValue"_s, functionArnOf(form.transformation, clusterArn)}};
        processors << QJsonObject{{u"Type"_s, u"Lambda"_s}, {u"Parameters"_s, QJsonArray{arn}}};
    }
    if (form.newlines) processors << QJsonObject{{u"Type"_s, u"AppendDelimiterToRecord"_s}};
    return processors;
}

} // namespace

void callInOrder(AccountLink& account, QList<AwsRequest> requests, QObject* context,
                 const std::function<void(const QString& failure)>& conclude) {
    if (requests.isEmpty()) return conclude({});
    const AwsRequest first = requests.takeFirst();
    const auto next = [&account, requests, context, conclude](const QJsonObject&) {
        callInOrder(account, requests, context, conclude);
    };
    account.call(first.operation, first.input, context, next, conclude);
}

std::vector<FunctionForm> parseLocalFunctions(const QJsonObject& response) {
    std::vector<FunctionForm> functions;
    for (const QJsonValue it : response["functions"_L1].toArray()) {
        const QString url = it["url"_L1].toString();
        functions.push_back({.kind = url.isEmpty() ? FunctionForm::Kind::command : FunctionForm::Kind::url,
                             .name = it["name"_L1].toString(),
                             .location = url.isEmpty() ? it["command"_L1].toString() : url,
                             .timeoutSeconds = it["timeoutSeconds"_L1].toInt(),
                             .roleArn = it["roleArn"_L1].toString()});
    }
    return functions;
}

QString formError(const FunctionForm& form) {
    if (form.kind == FunctionForm::Kind::none) return {};
    if (form.name.isEmpty()) return PipelineRequests::tr("Enter the function's name.");
    if (form.kind == FunctionForm::Kind::command && form.location.isEmpty())
        return PipelineRequests::tr("Enter the command that handles each event.");
    if (form.kind == FunctionForm::Kind::url && QUrl(form.location).host().isEmpty())
        return PipelineRequests::tr("Enter the handler's URL, such as http://localhost:8080/.");
    return {};
}

QString formError(const MappingForm& form) {
    if (form.topic.isEmpty()) return PipelineRequests::tr("Enter the topic to read.");
    if (const QString error = formError(form.function); !error.isEmpty()) return error;
    if (!form.secretType.isEmpty() && form.secretArn.isEmpty())
        return PipelineRequests::tr("Enter the ARN of the secret that holds the credentials.");
    for (const QString& pattern : filterPatterns(form))
        if (!QJsonDocument::fromJson(pattern.toUtf8()).isObject())
            return PipelineRequests::tr("The filter %1 is not a JSON object. Write each pattern on one line.")
                .arg(pattern);
    return {};
}

QString formError(const StreamForm& form) {
    if (form.name.isEmpty()) return PipelineRequests::tr("Enter the stream's name.");
    if (form.topic.isEmpty()) return PipelineRequests::tr("Enter the topic to read.");
    if (form.bucket.isEmpty()) return PipelineRequests::tr("Enter the bucket's name.");
    if (form.prefix.contains("!{"_L1) && form.errorPrefix.isEmpty())
        return PipelineRequests::tr("A prefix with expressions needs an error prefix, such as errors/.");
    return formError(form.transformation);
}

AwsRequest putFunctionRequest(const FunctionForm& form, const QString& clusterArn) {
    QJsonObject in{{u"name"_s, form.name},
                   {form.kind == FunctionForm::Kind::url ? u"url"_s : u"command"_s, form.location},
                   {u"timeoutSeconds"_s, form.timeoutSeconds},
                   {u"region"_s, regionOfArn(clusterArn)}};
    if (!form.roleArn.isEmpty()) in["roleArn"_L1] = form.roleArn;
    return {u"riparium:PutLocalFunction"_s, in};
}

QList<AwsRequest> createRequests(const MappingForm& form, const QString& clusterArn) {
    QJsonObject in{{u"FunctionName"_s, functionArnOf(form.function, clusterArn)},
                   {u"EventSourceArn"_s, clusterArn},
                   {u"Topics"_s, QJsonArray{form.topic}},
                   {u"StartingPosition"_s, form.startingPosition},
                   {u"BatchSize"_s, form.batchSize}};
    if (form.startingPosition == "AT_TIMESTAMP"_L1)
        in["StartingPositionTimestamp"_L1] = static_cast<double>(form.startingTimeMs) / 1000;
    if (form.windowSeconds >= 0) in["MaximumBatchingWindowInSeconds"_L1] = form.windowSeconds;
    if (!form.group.isEmpty())
        in["AmazonManagedKafkaEventSourceConfig"_L1] = QJsonObject{{u"ConsumerGroupId"_s, form.group}};
    if (!form.secretType.isEmpty())
        in["SourceAccessConfigurations"_L1] =
            QJsonArray{QJsonObject{{u"Type"_s, form.secretType}, {u"URI"_s, form.secretArn}}};
    QJsonArray filters;
    for (const QString& pattern : filterPatterns(form)) filters << QJsonObject{{u"Pattern"_s, pattern}};
    if (!filters.isEmpty()) in["FilterCriteria"_L1] = QJsonObject{{u"Filters"_s, filters}};
    addErrorHandling(form, in);

    QList<AwsRequest> requests;
    if (form.function.isLocal()) requests << putFunctionRequest(form.function, clusterArn);
    return requests << AwsRequest{u"lambda:CreateEventSourceMapping"_s, in};
}

QList<AwsRequest> createRequests(const StreamForm& form, const QString& clusterArn) {
    QJsonObject source{{u"MSKClusterARN"_s, clusterArn},
                       {u"TopicName"_s, form.topic},
                       {u"AuthenticationConfiguration"_s, QJsonObject{{u"Connectivity"_s, u"PRIVATE"_s}}}};
    if (form.fromEarliest) source["ReadFromTimestamp"_L1] = 0;
    QJsonObject destination{{u"BucketARN"_s, bucketArnOf(form.bucket)},
                            {u"CompressionFormat"_s, form.compression},
                            {u"BufferingHints"_s, QJsonObject{{u"SizeInMBs"_s, form.bufferMib},
                                                              {u"IntervalInSeconds"_s, form.bufferSeconds}}}};
    if (!form.prefix.isEmpty()) destination["Prefix"_L1] = form.prefix;
    if (!form.errorPrefix.isEmpty()) destination["ErrorOutputPrefix"_L1] = form.errorPrefix;
    if (const QJsonArray processors = streamProcessors(form, clusterArn); !processors.isEmpty())
        destination["ProcessingConfiguration"_L1] =
            QJsonObject{{u"Enabled"_s, true}, {u"Processors"_s, processors}};

    QList<AwsRequest> requests;
    if (form.createBucket)
        requests << AwsRequest{u"riparium:CreateBucket"_s,
                               {{u"bucket"_s, form.bucket}, {u"region"_s, regionOfArn(clusterArn)}}};
    if (form.transformation.isLocal()) requests << putFunctionRequest(form.transformation, clusterArn);
    return requests << AwsRequest{u"firehose:CreateDeliveryStream"_s,
                                  {{u"DeliveryStreamName"_s, form.name},
                                   {u"DeliveryStreamType"_s, u"MSKAsSource"_s},
                                   {u"MSKSourceConfiguration"_s, source},
                                   {u"ExtendedS3DestinationConfiguration"_s, destination}}};
}

AwsRequest enableRequest(const Pipeline& mapping, bool enabled) {
    return {u"lambda:UpdateEventSourceMapping"_s,
            {{u"UUID"_s, mapping.id}, {u"Enabled"_s, enabled}, {u"region"_s, mapping.region}}};
}

AwsRequest deleteRequest(const Pipeline& pipeline) {
    if (pipeline.isMapping())
        return {u"lambda:DeleteEventSourceMapping"_s,
                {{u"UUID"_s, pipeline.id}, {u"region"_s, pipeline.region}}};
    return {u"firehose:DeleteDeliveryStream"_s,
            {{u"DeliveryStreamName"_s, pipeline.id}, {u"region"_s, pipeline.region}}};
}

} // namespace ui
