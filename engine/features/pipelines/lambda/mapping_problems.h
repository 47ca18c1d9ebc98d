// Describes each failure of an event source mapping with Lambda's reason, the cause and the fix. Pure; any
// thread. Source: the Lambda Developer Guide, "Troubleshooting Kafka event source mapping errors".
#pragma once

#include "features/pipelines/function.h"
#include "features/pipelines/kafka_source.h"
#include "features/pipelines/lambda/mapping_monitor.h"

namespace pipelines {

MappingProblem mapping_source_problem(const SourceProblem& problem);
/// The function was not run.
MappingProblem unavailable_function_problem(const AwsError& error, const std::string& function_arn);
/// The function ran and failed. `cause` is a sentence, or comes from invocation_error().
MappingProblem failed_function_problem(std::string cause, bool has_destination);
MappingProblem destination_problem(const std::string& destination, const AwsError& error);
/// `error` comes from SchemaValidator.
MappingProblem schema_problem(const base::Error& error);
/// `offsets` names the record.
MappingProblem large_record_problem(const std::string& offsets);

/// Returns one line that describes a failed invocation.
std::string invocation_error(const Invocation& invocation);

} // namespace pipelines
