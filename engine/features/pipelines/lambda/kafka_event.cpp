#include "features/pipelines/lambda/kafka_event.h"

#include "base/base64.h"
#include "base/json/literals.h"
#include "base/json/members.h"
#include "base/text.h"
#include "base/times.h"

#include <fmt/format.h>

namespace pipelines {
namespace {

std::string partition_label(const TopicPartition& partition) {
    return fmt::format("{}-{}", partition.topic, partition.partition);
}

std::map<TopicPartition, std::vector<const EventRecord*>> records_by_partition(EventRecords records) {
    std::map<TopicPartition, std::vector<const EventRecord*>> groups;
    for (const EventRecord& record : records) groups[record.partition].push_back(&record);
    return groups;
}

/// A null key or value has no member.
void append_base64_member(std::string& json, std::string_view name, const std::optional<std::string>& bytes) {
    if (bytes) {
        json.append(",\"").append(name).append("\":\"").append(base::to_base64(base::as_bytes(*bytes))) +=
            '"';
    }
}

base::Error invalid_batch_response(std::string_view why) {
    return {base::ErrorCategory::invalid_argument,
            fmt::format("The partial batch response is invalid: {}.", why)};
}

} // namespace

EventRecord encode_record(SourceRecord record, std::span<const SchemaMetadata> schemas) {
    std::string json;
    json.reserve(192 +
                 ((record.key ? record.key->size() : 0) + (record.value ? record.value->size() : 0)) / 3 * 4);

    json += "{\"topic\":";
    base::append_json_text(json, record.partition.topic);
    json.append(",\"partition\":").append(std::to_string(record.partition.partition));
    json.append(",\"offset\":").append(std::to_string(record.offset));
    json.append(",\"timestamp\":").append(std::to_string(record.timestamp));
    json += record.has_log_append_time ? R"(,"timestampType":"LOG_APPEND_TIME")"
                                       : R"(,"timestampType":"CREATE_TIME")";

    append_base64_member(json, "key", record.key);
    append_base64_member(json, "value", record.value);
    for (const SchemaMetadata& schema : schemas) {
        json += fmt::format(R"(,"{}SchemaMetadata":{{"dataFormat":"{}","schemaId":"{}"}})", schema.attribute,
                            schema.data_format, schema.schema_id);
    }

    json += ",\"headers\":[";
    for (const auto& [name, value] : record.headers) {
        json += json.back() == '[' ? "{" : ",{";
        base::append_json_text(json, name);
        json += ":[";
        // The bytes are signed, as in Java.
        for (const char byte : value)
            json.append(json.back() == '[' ? "" : ",").append(std::to_string(static_cast<signed char>(byte)));
        json += "]}";
    }
    json += "]}";

    return {std::move(record.partition), record.offset, record.timestamp, std::move(record.key),
            std::move(json)};
}

std::string build_event(const EventSource& source, EventRecords records) {
    std::string event = R"({"eventSource":"SelfManagedKafka")";
    if (!source.cluster_arn.empty()) {
        event = R"({"eventSource":"aws:kafka","eventSourceArn":)";
        base::append_json_text(event, source.cluster_arn);
    }
    event += ",\"bootstrapServers\":";
    base::append_json_text(event, source.bootstrap_servers);

    event += ",\"records\":{";
    for (const auto& [partition, group] : records_by_partition(records)) {
        if (event.back() != '{') event += ',';
        base::append_json_text(event, partition_label(partition));
        event += ":[";
        for (const EventRecord* record : group) event.append(record->json) += ',';
        event.back() = ']';
    }

    event += "}}";
    return event;
}

std::size_t partition_overhead(const TopicPartition& partition) {
    return partition_label(partition).size() + std::string_view(R"(,"":[)").size();
}

std::string offset_ranges(EventRecords records) {
    std::string text;
    for (const auto& [partition, group] : records_by_partition(records)) {
        text +=
            fmt::format("{}{}: {}", text.empty() ? "" : ", ", partition_label(partition), group[0]->offset);
        if (group.size() > 1) text += fmt::format("-{}", group.back()->offset);
    }
    return text;
}

base::Result<std::vector<bool>> parse_batch_item_failures(std::string_view response, EventRecords records) {
    std::vector<bool> failed(records.size());
    response = base::trimmed(response);
    if (response.empty() || response == "null") return failed;

    const auto object = base::parse_object(response);
    if (!object) return invalid_batch_response("it is not a JSON object");
    const base::Json* items = object->if_contains("batchItemFailures");
    if (!items || items->is_null()) return failed;
    if (!items->is_array()) return invalid_batch_response("batchItemFailures is not an array");
    if (items->get_array().empty()) return failed;

    std::map<std::pair<std::string, std::int64_t>, std::size_t> indexes;
    for (std::size_t i = 0; i < records.size(); ++i)
        indexes[{partition_label(records[i].partition), records[i].offset}] = i;

    for (const base::Json& item : items->get_array()) {
        const auto found =
            item.is_object() ? indexes.find({base::text_at(item.get_object(), "itemIdentifier.partition"),
                                             base::number_at(item.get_object(), "itemIdentifier.offset", -1)})
                             : indexes.end();
        if (found == indexes.end()) {
            return invalid_batch_response(R"(each itemIdentifier must name a record of the batch, )"
                                          R"(as in {"partition":"orders-0","offset":7})");
        }
        failed[found->second] = true;
    }
    return failed;
}

std::string_view condition_name(DiscardReason reason) {
    constexpr std::string_view names[] = {"RetryAttemptsExhausted", "RecordAgeExceeded",
                                          "MaximumPayloadSizeExceeded", "SchemaValidationFailed"};
    return names[static_cast<std::size_t>(reason)];
}

std::string build_failure_record(const EventSource& source, EventRecords records,
                                 const FailureContext& context) {
    const std::string event = build_event(source, records);
    base::JsonObject ranges;
    for (const auto& [partition, group] : records_by_partition(records)) {
        ranges[partition_label(partition)] =
            base::JsonObject{{"firstRecordOffset", std::to_string(group[0]->offset)},
                             {"lastRecordOffset", std::to_string(group.back()->offset)},
                             {"firstRecordTimestamp", base::iso_time(group[0]->timestamp)},
                             {"lastRecordTimestamp", base::iso_time(group.back()->timestamp)}};
    }

    base::JsonObject batch{{"batchSize", records.size()},
                           {"bootstrapServers", source.bootstrap_servers},
                           {"payloadSize", event.size()},
                           {"recordsInfo", ranges}};
    if (!source.cluster_arn.empty()) batch["eventSourceArn"] = source.cluster_arn;

    base::JsonObject document{
        {"requestContext", base::JsonObject{{"requestId", context.request_id},
                                            {"functionArn", context.function_arn},
                                            {"condition", condition_name(context.reason)},
                                            {"approximateInvokeCount", context.invoke_count}}},
        {"responseContext", nullptr},
        {"version", "1.0"},
        {"timestamp", base::iso_time(context.time)},
        {"KafkaBatchInfo", batch}};
    if (context.invoke_count > 0) {
        document["responseContext"] = base::JsonObject{
            {"statusCode", 200}, {"executedVersion", "$LATEST"}, {"functionError", "Unhandled"}};
    }
    if (context.with_payload) document["payload"] = event;
    return base::json_text(document);
}

} // namespace pipelines
