// Amazon Data Firehose, for MSK and Direct PUT sources and S3 destinations. pipelines/firehose_reconciler.h
// runs the streams.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/firehose_reconciler.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/pipelines/source_connection.h"
#include "aws/gateway/service.h"
#include "aws/gateway/service_topic_guard.h"
#include "base/base64.h"
#include "features/pipelines/firehose/settings.h"

#include <fmt/format.h>

namespace gateway {
namespace {

constexpr const char* firehose_destination_id = "destinationId-000000000001";

[[noreturn]] void throw_invalid_argument(std::string message) {
    throw_api_error("InvalidArgumentException", std::move(message));
}

std::string delivery_stream_arn(const Call& call) {
    return call.arn("firehose", "deliverystream/" + call.text("DeliveryStreamName"));
}

DeliveryStream& delivery_stream_of(const Call& call) {
    DeliveryStream* stream = find_in(call.store().firehose.streams, delivery_stream_arn(call));
    if (!stream)
        throw_api_error("ResourceNotFoundException",
                        fmt::format("Firehose {} under account {} not found.",
                                    call.text("DeliveryStreamName"), iam::account_id));
    return *stream;
}

std::string_view delivery_stream_type(const DeliveryStream& stream) {
    return stream.msk_source.empty() ? "DirectPut" : "MSKAsSource";
}

void require_direct_put(const DeliveryStream& stream) {
    if (!stream.msk_source.empty())
        throw_invalid_argument("This operation is not permitted on the MSKAsSource stream type.");
}

/// The root may leave a role out, and the stream then has its permissions.
void add_stream_role(const Call& call, DeliveryStream& stream, const std::string& role_arn) {
    if (role_arn.empty() && call.caller != iam::root_arn)
        throw_invalid_argument("The parameter RoleARN is required.");
    if (!role_arn.empty())
        stream.roles[role_arn] =
            check_service_role(call, role_arn, "firehose.amazonaws.com", delivery_stream_arn(call));
}

/// Replaces the members of an S3 destination's description that `changes` has, and adds the defaults.
void apply_s3_changes(JsonObject& description, const JsonObject& changes) {
    for (const auto& member : changes) description[member.key()] = member.value();
    description.emplace("CompressionFormat", "UNCOMPRESSED");
    description.emplace("EncryptionConfiguration", JsonObject{{"NoEncryptionConfig", "NoEncryption"}});
    description.emplace("CloudWatchLoggingOptions", JsonObject{{"Enabled", false}});
    base::make_object_at(description, "BufferingHints").emplace("SizeInMBs", 5);
    base::make_object_at(description, "BufferingHints").emplace("IntervalInSeconds", 300);
}

/// Applies the request's destination. `suffix` ends the names of its members: "Configuration" or "Update".
void apply_destination(const Call& call, DeliveryStream& stream, const std::string& suffix) {
    std::vector<JsonObject> given;
    for (const auto& member : call.in) {
        const std::string_view name = member.key();
        if (!name.ends_with("Destination" + suffix)) continue;
        if (!name.starts_with("S3") && !name.starts_with("ExtendedS3"))
            throw_invalid_argument(
                fmt::format("Riparium does not support {}. Use ExtendedS3Destination{}.", name, suffix));
        given.push_back(member.value().as_object());
    }
    if (given.size() != 1)
        throw_invalid_argument("Exactly one destination configuration is supported for a Firehose stream.");
    JsonObject &changes = given[0], &destination = stream.destination;
    if (const std::string backup = "S3Backup" + suffix; changes.contains(backup)) {
        apply_s3_changes(base::make_object_at(destination, "S3BackupDescription"),
                         object_at(changes, backup));
        changes.erase(backup);
    }
    apply_s3_changes(destination, changes);
    destination.emplace("S3BackupMode", "Disabled");

    const auto settings = pipelines::read_delivery_settings(destination);
    if (!settings) throw_invalid_argument(settings.error().detail);
    add_stream_role(call, stream, settings->data.role_arn);
    if (settings->backup) add_stream_role(call, stream, settings->backup->role_arn);
    if (settings->transformation) add_stream_role(call, stream, settings->transformation->role_arn);
}

void apply_source(const Call& call, DeliveryStream& stream) {
    const std::string type = call.text("DeliveryStreamType", "DirectPut");
    if ((type != "DirectPut" && type != "MSKAsSource") ||
        call.in.contains("KinesisStreamSourceConfiguration") ||
        call.in.contains("DatabaseSourceConfiguration"))
        throw_invalid_argument("Riparium supports only the stream types MSKAsSource and DirectPut.");
    if (call.in.contains("MSKSourceConfiguration") != (type == "MSKAsSource"))
        throw_invalid_argument(
            "Give MSKSourceConfiguration together with the DeliveryStreamType MSKAsSource.");
    stream.direct_put = object_at(call.in, "DirectPutSourceConfiguration");
    stream.msk_source = object_at(call.in, "MSKSourceConfiguration");
    if (stream.msk_source.empty()) return;
    reject_service_topic(text_at(stream.msk_source, "TopicName"), "InvalidArgumentException");
    const std::string cluster = text_at(stream.msk_source, "MSKClusterARN");
    if (!call.store().msk.clusters.contains(cluster))
        throw_invalid_argument(fmt::format("The MSK cluster {} does not exist.", cluster));
    add_stream_role(call, stream, text_at(stream.msk_source, "AuthenticationConfiguration.RoleARN"));
}

void apply_stream_encryption(const Call& call, DeliveryStream& stream) {
    require_direct_put(stream);
    stream.encryption = object_at(call.in, "DeliveryStreamEncryptionConfigurationInput");
    stream.encryption.emplace("KeyType", "AWS_OWNED_CMK");
    if (stream.encryption.contains("KeyARN") !=
        (text_at(stream.encryption, "KeyType") == "CUSTOMER_MANAGED_CMK"))
        throw_invalid_argument("Give KeyARN together with the KeyType CUSTOMER_MANAGED_CMK.");
}

void apply_stream_tags(const Call& call, DeliveryStream& stream) {
    constexpr std::size_t max_tags = 50;
    for (const Json& tag : array_at(call.in, "Tags")) {
        const std::string key = text_at(tag.as_object(), "Key");
        if (key.starts_with("aws:")) throw_invalid_argument("A tag key cannot start with \"aws:\".");
        stream.tags[key] = text_at(tag.as_object(), "Value");
    }
    if (stream.tags.size() > max_tags)
        throw_api_error("LimitExceededException",
                        fmt::format("A stream can have at most {} tags.", max_tags));
}

JsonObject store_new_stream(DeliveryStream stream, Call& call,
                            const std::optional<pipelines::StartOffsets>& start) {
    constexpr std::size_t max_streams = 100; // Each has a thread.
    auto& streams = call.store().firehose.streams;
    const std::string arn = delivery_stream_arn(call);
    if (streams.contains(arn))
        throw_api_error("ResourceInUseException", fmt::format("Firehose {} under accountId {} already exists",
                                                              stream.name, iam::account_id));
    if (streams.size() >= max_streams)
        throw_api_error(
            "LimitExceededException",
            fmt::format("An account can have at most {} streams. Delete one first.", max_streams));
    stream.start_offsets = start;
    streams[arn] = std::move(stream);
    return {{"DeliveryStreamARN", arn}};
}

JsonObject create_delivery_stream(Call& call) {
    DeliveryStream stream;
    stream.name = call.text("DeliveryStreamName");
    stream.id = random_uuid();
    stream.created = call.now;
    apply_source(call, stream);
    apply_destination(call, stream, "Configuration");
    apply_stream_tags(call, stream);
    if (call.in.contains("DeliveryStreamEncryptionConfigurationInput")) apply_stream_encryption(call, stream);
    if (stream.msk_source.empty()) return store_new_stream(stream, call, std::nullopt);
    return with_start_offsets(
        call, msk_connection(call.gateway, text_at(stream.msk_source, "MSKClusterARN"), {}),
        starting_position_of(delivery_stream_arn(call), stream), std::bind_front(store_new_stream, stream));
}

JsonObject describe_delivery_stream(Call& call) {
    const DeliveryStream& stream = delivery_stream_of(call);
    JsonObject out{{"DeliveryStreamName", stream.name},
                   {"DeliveryStreamARN", delivery_stream_arn(call)},
                   {"DeliveryStreamStatus", "ACTIVE"},
                   {"DeliveryStreamType", delivery_stream_type(stream)},
                   {"DeliveryStreamEncryptionConfiguration", stream.encryption},
                   {"VersionId", std::to_string(stream.version)},
                   {"CreateTimestamp", call.time(stream.created)},
                   {"HasMoreDestinations", false}};
    make_at(out, "DeliveryStreamEncryptionConfiguration.Status") =
        stream.encryption.empty() ? "DISABLED" : "ENABLED";
    if (stream.updated != 0) out["LastUpdateTimestamp"] = call.time(stream.updated);
    if (!stream.direct_put.empty()) make_at(out, "Source.DirectPutSourceDescription") = stream.direct_put;
    if (JsonObject source = stream.msk_source; !source.empty()) {
        const base::TimestampMs start = number_at(source, "ReadFromTimestamp", stream.created);
        source["DeliveryStartTimestamp"] = call.time(start);
        if (source.contains("ReadFromTimestamp")) source["ReadFromTimestamp"] = call.time(start);
        make_at(out, "Source.MSKSourceDescription") = std::move(source);
    }
    JsonArray& destinations = make_array_at(out, "Destinations");
    if (call.text("ExclusiveStartDestinationId") < firehose_destination_id)
        destinations.push_back(
            JsonObject{{"DestinationId", firehose_destination_id},
                       {"ExtendedS3DestinationDescription", stream.destination},
                       {"S3DestinationDescription",
                        only(stream.destination,
                             {"RoleARN", "BucketARN", "Prefix", "ErrorOutputPrefix", "BufferingHints",
                              "CompressionFormat", "EncryptionConfiguration", "CloudWatchLoggingOptions"})}});
    // As on AWS, a stream that cannot deliver stays ACTIVE.
    if (const std::string problem = call.gateway.firehose().problem(delivery_stream_arn(call));
        !problem.empty())
        out["FailureDescription"] = {{"Type", "UNKNOWN_ERROR"}, {"Details", problem}};
    return {{"DeliveryStreamDescription", std::move(out)}};
}

/// Returns up to `Limit` items, and whether there are more.
JsonObject firehose_page(const Call& call, const char* name, const char* more, JsonArray items,
                         std::int64_t default_limit) {
    const auto limit = static_cast<std::size_t>(call.number("Limit", default_limit));
    const bool has_more = items.size() > limit;
    if (has_more) items.resize(limit);
    return {{name, std::move(items)}, {more, has_more}};
}

JsonObject list_delivery_streams(Call& call) {
    JsonArray names;
    for (const auto& [arn, stream] : call.store().firehose.streams)
        if (const std::string_view type = delivery_stream_type(stream);
            iam::region_of(arn) == call.region && call.text("DeliveryStreamType", type) == type &&
            stream.name > call.text("ExclusiveStartDeliveryStreamName"))
            names.emplace_back(stream.name);
    return firehose_page(call, "DeliveryStreamNames", "HasMoreDeliveryStreams", std::move(names), 10);
}

JsonObject update_destination(Call& call) {
    DeliveryStream& stream = delivery_stream_of(call);
    if (call.text("CurrentDeliveryStreamVersionId") != std::to_string(stream.version))
        throw_api_error("ConcurrentModificationException",
                        fmt::format("The current version of the stream {} is {}. Describe it and try again.",
                                    stream.name, stream.version));
    if (call.text("DestinationId") != firehose_destination_id)
        throw_invalid_argument(fmt::format("The stream's only destination is {}.", firehose_destination_id));
    // Anyone but the root must be allowed to use the source's role, because a change can redirect what it
    // reads.
    if (!stream.msk_source.empty() && call.caller != iam::root_arn) {
        const std::string role = text_at(stream.msk_source, "AuthenticationConfiguration.RoleARN");
        if (role.empty())
            throw_invalid_argument(
                "The stream's source has no role, so only the account root can change the stream.");
        add_stream_role(call, stream, role);
    }
    apply_destination(call, stream, "Update");
    ++stream.version;
    stream.updated = call.now;
    return {};
}

JsonObject delete_delivery_stream(Call& call) {
    delivery_stream_of(call);
    call.store().firehose.streams.erase(delivery_stream_arn(call));
    return {};
}

/// Stores all of the records or none. Returns whether the stream reports them as encrypted.
bool put_stream_records(const Call& call, std::span<const Json> items) {
    constexpr std::size_t max_batch_bytes = 4 << 20;
    const DeliveryStream& stream = delivery_stream_of(call);
    require_direct_put(stream);
    std::vector<std::string> records;
    std::size_t bytes = 0;
    for (const Json& item : items) {
        const auto data = base::from_base64(item.at("Data").as_string());
        bytes += records.emplace_back(base::as_text(data.value())).size();
    }
    if (bytes > max_batch_bytes) throw_invalid_argument("Records size exceeds 4 MB limit.");
    if (const auto put = call.gateway.firehose().put_records(delivery_stream_arn(call), records); !put)
        throw ApiError{503, "ServiceUnavailableException", put.error().detail, {}};
    return !stream.encryption.empty();
}

JsonObject put_firehose_record(Call& call) {
    const bool encrypted = put_stream_records(call, {&call.in.at("Record"), 1});
    return {{"RecordId", call.id}, {"Encrypted", encrypted}};
}

JsonObject put_firehose_record_batch(Call& call) {
    const JsonArray& records = array_at(call.in, "Records");
    const bool encrypted = put_stream_records(call, {records.data(), records.size()});
    JsonArray responses;
    while (responses.size() < records.size())
        responses.push_back(JsonObject{{"RecordId", fmt::format("{}-{}", call.id, responses.size())}});
    return {{"FailedPutCount", 0}, {"Encrypted", encrypted}, {"RequestResponses", std::move(responses)}};
}

JsonObject tag_delivery_stream(Call& call) {
    apply_stream_tags(call, delivery_stream_of(call));
    return {};
}

JsonObject untag_delivery_stream(Call& call) {
    DeliveryStream& stream = delivery_stream_of(call);
    for (const std::string& key : texts_at(call.in, "TagKeys")) stream.tags.erase(key);
    return {};
}

JsonObject list_delivery_stream_tags(Call& call) {
    JsonArray tags;
    for (const auto& [key, value] : delivery_stream_of(call).tags)
        if (key > call.text("ExclusiveStartTagKey"))
            tags.push_back(JsonObject{{"Key", key}, {"Value", value}});
    return firehose_page(call, "Tags", "HasMoreTags", std::move(tags), 50);
}

JsonObject start_stream_encryption(Call& call) {
    apply_stream_encryption(call, delivery_stream_of(call));
    return {};
}

JsonObject stop_stream_encryption(Call& call) {
    delivery_stream_of(call).encryption.clear();
    return {};
}

} // namespace

Service firehose_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource stream{Resource::Type::delivery_stream, "DeliveryStreamName"};
    // The two Put operations write to the stream's spool, and only read the account store.
    return {"firehose",
            "InvalidArgumentException",
            {{"CreateDeliveryStream", aws_json, writes, needs("firehose:CreateDeliveryStream", stream),
              create_delivery_stream},
             {"DescribeDeliveryStream", aws_json, reads, needs("firehose:DescribeDeliveryStream", stream),
              describe_delivery_stream},
             {"ListDeliveryStreams", aws_json, reads, needs("firehose:ListDeliveryStreams", any_resource),
              list_delivery_streams},
             {"UpdateDestination", aws_json, writes, needs("firehose:UpdateDestination", stream),
              update_destination},
             {"DeleteDeliveryStream", aws_json, writes, needs("firehose:DeleteDeliveryStream", stream),
              delete_delivery_stream},
             {"PutRecord", aws_json, reads, needs("firehose:PutRecord", stream), put_firehose_record},
             {"PutRecordBatch", aws_json, reads, needs("firehose:PutRecordBatch", stream),
              put_firehose_record_batch},
             {"TagDeliveryStream", aws_json, writes, needs("firehose:TagDeliveryStream", stream),
              tag_delivery_stream},
             {"UntagDeliveryStream", aws_json, writes, needs("firehose:UntagDeliveryStream", stream),
              untag_delivery_stream},
             {"ListTagsForDeliveryStream", aws_json, reads,
              needs("firehose:ListTagsForDeliveryStream", stream), list_delivery_stream_tags},
             {"StartDeliveryStreamEncryption", aws_json, writes,
              needs("firehose:StartDeliveryStreamEncryption", stream), start_stream_encryption},
             {"StopDeliveryStreamEncryption", aws_json, writes,
              needs("firehose:StopDeliveryStreamEncryption", stream), stop_stream_encryption}}};
}

} // namespace gateway
