#include "ui/features/pipelines/pipeline_requests.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>
#include <algorithm>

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

/// The members of `after` that differ from `before`.
QJsonObject changedMembers(const QJsonObject& before, QJsonObject after) {
    for (auto it = before.begin(); it != before.end(); ++it)
        if (after.value(it.key()) == it.value()) after.remove(it.key());
    return after;
}

/// The members that creation and update share. An option that is off has the value that turns it off.
QJsonObject mappingSettings(const MappingForm& form) {
    QJsonArray filters, responseTypes;
    for (const QString& pattern : filterPatterns(form)) filters << QJsonObject{{u"Pattern"_s, pattern}};
    if (form.partialResponses) responseTypes << u"ReportBatchItemFailures"_s;
    QString destination = form.failureDestination;
    if (destination.startsWith("s3://"_L1)) destination = bucketArnOf(destination.mid(5));
    QJsonObject destinations;
    if (!destination.isEmpty()) destinations["OnFailure"_L1] = QJsonObject{{u"Destination"_s, destination}};
    QJsonObject in{{u"BatchSize"_s, form.batchSize},
                   {u"FilterCriteria"_s, QJsonObject{{u"Filters"_s, filters}}},
                   {u"MaximumRetryAttempts"_s, form.retries},
                   {u"MaximumRecordAgeInSeconds"_s, form.maxAgeSeconds},
                   {u"BisectBatchOnFunctionError"_s, form.bisect},
                   {u"FunctionResponseTypes"_s, responseTypes},
                   {u"DestinationConfig"_s, destinations}};
    if (form.windowSeconds >= 0) in["MaximumBatchingWindowInSeconds"_L1] = form.windowSeconds;
    // AWS accepts these options, and Kafka destinations, only in provisioned mode.
    if (form.retries >= 0 || form.maxAgeSeconds >= 0 || form.bisect || form.partialResponses ||
        destination.startsWith("kafka://"_L1))
        in["ProvisionedPollerConfig"_L1] = QJsonObject{{u"MinimumPollers"_s, 1}};
    return in;
}

/// The members of an S3 destination that creation and update share, except the processors.
QJsonObject streamSettings(const StreamForm& form) {
    return {{u"BucketARN"_s, bucketArnOf(form.bucket)},
            {u"Prefix"_s, form.prefix},
            {u"ErrorOutputPrefix"_s, form.errorPrefix},
            {u"CompressionFormat"_s, form.compression},
            {u"BufferingHints"_s,
             QJsonObject{{u"SizeInMBs"_s, form.bufferMib}, {u"IntervalInSeconds"_s, form.bufferSeconds}}}};
}

/// Returns the index of the first object whose `member` is `value`, or -1.
qsizetype indexWhere(const QJsonArray& objects, QLatin1StringView member, QLatin1StringView value) {
    for (qsizetype i = 0; i < objects.size(); ++i)
        if (objects[i][member].toString() == value) return i;
    return -1;
}

QJsonValue s3DestinationOf(const QJsonObject& description) {
    return description["DeliveryStreamDescription"_L1]["Destinations"_L1][0]
                      ["ExtendedS3DestinationDescription"_L1];
}

QJsonArray enabledProcessors(const QJsonValue& destination) {
    const QJsonValue processing = destination["ProcessingConfiguration"_L1];
    return processing["Enabled"_L1].toBool() ? processing["Processors"_L1].toArray() : QJsonArray();
}

/// Applies the form to `processors`, and keeps their other parameters. `ownerArn` gives the region.
QJsonArray streamProcessors(const StreamForm& form, const QString& ownerArn, QJsonArray processors = {}) {
    const qsizetype lambda = indexWhere(processors, "Type"_L1, "Lambda"_L1);
    QJsonArray parameters;
    if (lambda >= 0) parameters = processors.takeAt(lambda)["Parameters"_L1].toArray();
    if (form.transformation.kind != FunctionForm::Kind::none) {
        const QJsonObject arn{{u"ParameterName"_s, u"LambdaArn"_s},
                              {u"ParameterValue"_s, functionArnOf(form.transformation, ownerArn)}};
        if (const qsizetype old = indexWhere(parameters, "ParameterName"_L1, "LambdaArn"_L1); old >= 0)
            parameters.replace(old, arn);
        else
            parameters << arn;
        processors.insert(std::max<qsizetype>(lambda, 0),
                          QJsonObject{{u"Type"_s, u"Lambda"_s}, {u"Parameters"_s, parameters}});
    }
    const qsizetype delimiter = indexWhere(processors, "Type"_L1, "AppendDelimiterToRecord"_L1);
    if (form.newlines && delimiter < 0) processors << QJsonObject{{u"Type"_s, u"AppendDelimiterToRecord"_s}};
    if (!form.newlines && delimiter >= 0) processors.removeAt(delimiter);
    return processors;
}

/// Creates the bucket and the local function that a stream needs.
QList<AwsRequest> streamPrerequisites(const StreamForm& form, const QString& ownerArn) {
    QList<AwsRequest> requests;
    if (form.createBucket)
        requests << AwsRequest{u"riparium:CreateBucket"_s,
                               {{u"bucket"_s, form.bucket}, {u"region"_s, regionOfArn(ownerArn)}}};
    if (form.transformation.isLocal()) requests << putFunctionRequest(form.transformation, ownerArn);
    return requests;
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
    return settingsError(form);
}

QString settingsError(const MappingForm& form) {
    for (const QString& pattern : filterPatterns(form))
        if (!QJsonDocument::fromJson(pattern.toUtf8()).isObject())
            return PipelineRequests::tr("The filter %1 is not a JSON object. Write each pattern on one line.")
                .arg(pattern);
    return {};
}

QString formError(const StreamForm& form) {
    if (form.name.isEmpty()) return PipelineRequests::tr("Enter the stream's name.");
    if (form.topic.isEmpty()) return PipelineRequests::tr("Enter the topic to read.");
    return settingsError(form);
}

QString settingsError(const StreamForm& form) {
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
    QJsonObject in = changedMembers(mappingSettings({}), mappingSettings(form));
    in["FunctionName"_L1] = functionArnOf(form.function, clusterArn);
    in["EventSourceArn"_L1] = clusterArn;
    in["Topics"_L1] = QJsonArray{form.topic};
    in["StartingPosition"_L1] = form.startingPosition;
    in["BatchSize"_L1] = form.batchSize;
    if (form.startingPosition == "AT_TIMESTAMP"_L1)
        in["StartingPositionTimestamp"_L1] = static_cast<double>(form.startingTimeMs) / 1000;
    if (!form.group.isEmpty())
        in["AmazonManagedKafkaEventSourceConfig"_L1] = QJsonObject{{u"ConsumerGroupId"_s, form.group}};
    if (!form.secretType.isEmpty())
        in["SourceAccessConfigurations"_L1] =
            QJsonArray{QJsonObject{{u"Type"_s, form.secretType}, {u"URI"_s, form.secretArn}}};

    QList<AwsRequest> requests;
    if (form.function.isLocal()) requests << putFunctionRequest(form.function, clusterArn);
    return requests << AwsRequest{u"lambda:CreateEventSourceMapping"_s, in};
}

QList<AwsRequest> createRequests(const StreamForm& form, const QString& clusterArn) {
    QJsonObject source{{u"MSKClusterARN"_s, clusterArn},
                       {u"TopicName"_s, form.topic},
                       {u"AuthenticationConfiguration"_s, QJsonObject{{u"Connectivity"_s, u"PRIVATE"_s}}}};
    if (form.fromEarliest) source["ReadFromTimestamp"_L1] = 0;
    QJsonObject destination = streamSettings(form);
    if (form.prefix.isEmpty()) destination.remove("Prefix"_L1);
    if (form.errorPrefix.isEmpty()) destination.remove("ErrorOutputPrefix"_L1);
    if (const QJsonArray processors = streamProcessors(form, clusterArn); !processors.isEmpty())
        destination["ProcessingConfiguration"_L1] =
            QJsonObject{{u"Enabled"_s, true}, {u"Processors"_s, processors}};

    QList<AwsRequest> requests = streamPrerequisites(form, clusterArn);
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

AwsRequest describeRequest(const Pipeline& pipeline) {
    return {pipeline.isMapping() ? u"lambda:GetEventSourceMapping"_s : u"firehose:DescribeDeliveryStream"_s,
            deleteRequest(pipeline).input};
}

MappingForm parseMappingForm(const QJsonObject& description) {
    MappingForm form;
    form.batchSize = description["BatchSize"_L1].toInt(form.batchSize);
    form.windowSeconds = description["MaximumBatchingWindowInSeconds"_L1].toInt(-1);
    QStringList patterns;
    // A line break cannot be inside a JSON string, so a space means the same.
    for (const QJsonValue filter : description["FilterCriteria"_L1]["Filters"_L1].toArray())
        patterns << filter["Pattern"_L1].toString().replace(u'\n', u' ').replace(u'\r', u' ');
    form.filters = patterns.join(u'\n');
    form.retries = description["MaximumRetryAttempts"_L1].toInt(-1);
    form.maxAgeSeconds = description["MaximumRecordAgeInSeconds"_L1].toInt(-1);
    form.bisect = description["BisectBatchOnFunctionError"_L1].toBool();
    form.partialResponses = !description["FunctionResponseTypes"_L1].toArray().isEmpty();
    form.failureDestination =
        description["DestinationConfig"_L1]["OnFailure"_L1]["Destination"_L1].toString();
    return form;
}

StreamForm parseStreamForm(const QJsonObject& description) {
    const QJsonValue stream = description["DeliveryStreamDescription"_L1];
    const QJsonValue destination = s3DestinationOf(description);
    const QJsonArray processors = enabledProcessors(destination);
    StreamForm form;
    form.name = stream["DeliveryStreamName"_L1].toString();
    form.bucket = destination["BucketARN"_L1].toString().section(u':', -1);
    form.prefix = destination["Prefix"_L1].toString();
    form.errorPrefix = destination["ErrorOutputPrefix"_L1].toString();
    form.bufferMib = destination["BufferingHints"_L1]["SizeInMBs"_L1].toInt(form.bufferMib);
    form.bufferSeconds = destination["BufferingHints"_L1]["IntervalInSeconds"_L1].toInt(form.bufferSeconds);
    form.compression = destination["CompressionFormat"_L1].toString(form.compression);
    form.newlines = indexWhere(processors, "Type"_L1, "AppendDelimiterToRecord"_L1) >= 0;
    const qsizetype lambda = indexWhere(processors, "Type"_L1, "Lambda"_L1);
    if (lambda < 0) return form;
    const QJsonArray parameters = processors[lambda]["Parameters"_L1].toArray();
    const QString arn =
        parameters.at(indexWhere(parameters, "ParameterName"_L1, "LambdaArn"_L1))["ParameterValue"_L1]
            .toString();
    form.transformation.kind = FunctionForm::Kind::emulator;
    form.transformation.name = arn.section(u":function:"_s, -1);
    if (functionArnOf(form.transformation, stream["DeliveryStreamARN"_L1].toString()) != arn)
        form.transformation.name = arn; // It is in another region.
    return form;
}

QList<AwsRequest> updateRequests(const MappingForm& form, const QJsonObject& description) {
    QJsonObject in = changedMembers(mappingSettings(parseMappingForm(description)), mappingSettings(form));
    if (!description["ProvisionedPollerConfig"_L1].toObject().isEmpty())
        in.remove("ProvisionedPollerConfig"_L1);
    if (in.isEmpty()) return {};
    in["UUID"_L1] = description["UUID"_L1];
    in["region"_L1] = regionOfArn(description["EventSourceMappingArn"_L1].toString());
    return {AwsRequest{u"lambda:UpdateEventSourceMapping"_s, in}};
}

QList<AwsRequest> updateRequests(const StreamForm& form, const QJsonObject& description) {
    const QJsonValue stream = description["DeliveryStreamDescription"_L1];
    const QString arn = stream["DeliveryStreamARN"_L1].toString();
    QJsonObject changes = changedMembers(streamSettings(parseStreamForm(description)), streamSettings(form));
    const QJsonArray before = enabledProcessors(s3DestinationOf(description));
    if (const QJsonArray after = streamProcessors(form, arn, before); after != before)
        changes["ProcessingConfiguration"_L1] =
            QJsonObject{{u"Enabled"_s, !after.isEmpty()}, {u"Processors"_s, after}};
    QList<AwsRequest> requests = streamPrerequisites(form, arn);
    if (changes.isEmpty()) return requests;
    return requests << AwsRequest{u"firehose:UpdateDestination"_s,
                                  {{u"DeliveryStreamName"_s, stream["DeliveryStreamName"_L1]},
                                   {u"CurrentDeliveryStreamVersionId"_s, stream["VersionId"_L1]},
                                   {u"DestinationId"_s, stream["Destinations"_L1][0]["DestinationId"_L1]},
                                   {u"ExtendedS3DestinationUpdate"_s, changes},
                                   {u"region"_s, regionOfArn(arn)}}};
}

} // namespace ui
