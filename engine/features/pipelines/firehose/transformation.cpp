#include "features/pipelines/firehose/transformation.h"

#include "base/base64.h"
#include "base/json/members.h"

#include <fmt/format.h>
#include <map>

namespace pipelines {
namespace {

constexpr const char* response_fix =
    "Make the function return {\"records\": [...]} with each record's recordId, a result of Ok, Dropped or "
    "ProcessingFailed, and its base64 data. The failed records are under the error prefix.";

std::string transformation_record_id(const FirehoseRecord& record) {
    return fmt::format("{:05}{:019}", record.partition, record.offset);
}

/// `returned` has the function's results for one record ID.
base::Result<ProcessedRecord, DeliveryProblem>
read_record_result(const std::vector<const base::JsonObject*>& returned) {
    if (returned.empty()) {
        return DeliveryProblem{"Lambda.MissingRecordId", "One or more record IDs were not returned.",
                               response_fix};
    }
    if (returned.size() > 1) {
        return DeliveryProblem{"Lambda.DuplicatedRecordId",
                               "Multiple records were returned with the same record ID.", response_fix};
    }

    const std::string result = base::text_at(*returned[0], "result");
    if (result == "Dropped") return ProcessedRecord{ProcessedRecord::Result::dropped, {}};
    if (result == "ProcessingFailed") {
        return DeliveryProblem{"Lambda.ProcessingFailedStatus", "ProcessingFailed status set for record.",
                               "Inspect the failed records under the error prefix."};
    }

    const base::Json* data = returned[0]->if_contains("kafkaRecordValue");
    if (!data) data = returned[0]->if_contains("data");
    const auto bytes = data && data->is_string() ? base::from_base64(data->get_string()) : std::nullopt;
    if (result != "Ok" || !bytes) {
        return DeliveryProblem{"Lambda.JsonMappingException",
                               "A returned record has an unknown result, or its data is not base64.",
                               response_fix};
    }
    return ProcessedRecord{ProcessedRecord::Result::ok, std::string(base::as_text(*bytes))};
}

} // namespace

std::size_t event_bytes_of(const FirehoseRecord& record) {
    constexpr std::size_t metadata_bytes = 260;
    return record.data.size() / 3 * 4 + metadata_bytes;
}

std::string transformation_event(const TransformationContext& context,
                                 std::span<const FirehoseRecord> records) {
    const bool from_msk = !context.cluster_arn.empty();
    base::JsonArray items;
    for (const FirehoseRecord& record : records) {
        base::JsonObject& item = items.emplace_back(base::JsonObject()).get_object();
        item["recordId"] = transformation_record_id(record);
        item["approximateArrivalTimestamp"] = record.arrival;
        if (from_msk) {
            item["mskRecordMetadata"] = {{"offset", std::to_string(record.offset)},
                                         {"partitionId", std::to_string(record.partition)},
                                         {"approximateArrivalTimestamp", record.arrival}};
        }
        item[from_msk ? "kafkaRecordValue" : "data"] = base::to_base64(base::as_bytes(record.data));
    }

    base::JsonObject event{{"invocationId", context.invocation_id},
                           {"deliveryStreamArn", context.stream_arn},
                           {"region", context.region}};
    if (from_msk) event["sourceMSKArn"] = context.cluster_arn;
    event["records"] = std::move(items);
    return base::json_text(std::move(event));
}

ProcessedRecord failed_record(const FirehoseRecord& record, const DeliveryProblem& problem,
                              const FailedAttempt& attempt) {
    base::JsonObject line{{"attemptsMade", attempt.attempts},
                          {"arrivalTimestamp", record.arrival},
                          {"errorCode", problem.code},
                          {"errorMessage", problem.message},
                          {"attemptEndingTimestamp", attempt.end},
                          {"rawData", base::to_base64(base::as_bytes(record.data))}};

    if (!attempt.function_arn.empty()) line["lambdaArn"] = attempt.function_arn;
    return {ProcessedRecord::Result::failed, base::json_text(std::move(line)) + '\n'};
}

base::Result<TransformationResult, DeliveryProblem>
read_transformation_response(std::string_view response, std::span<const FirehoseRecord> records,
                             const FailedAttempt& attempt) {
    const auto document = base::parse_object(response);
    const base::Json* items = document ? document->if_contains("records") : nullptr;
    if (!items || !items->is_array()) {
        return DeliveryProblem{"Lambda.JsonProcessingException",
                               "There was an error parsing returned records from the Lambda function.",
                               response_fix};
    }

    std::map<std::string, std::vector<const base::JsonObject*>> by_id;
    for (const base::Json& item : items->get_array()) {
        if (item.is_object())
            by_id[base::text_at(item.get_object(), "recordId")].push_back(&item.get_object());
    }

    TransformationResult result;
    for (const FirehoseRecord& record : records) {
        auto processed = read_record_result(by_id[transformation_record_id(record)]);
        if (!processed) result.problem = processed.error();
        result.records.push_back(processed ? std::move(*processed)
                                           : failed_record(record, result.problem, attempt));
    }
    return result;
}

} // namespace pipelines
