#include "features/pipelines/lambda/mapping_problems.h"

#include "base/text.h"
#include "base/utf8.h"

#include <fmt/format.h>

namespace pipelines {

MappingProblem mapping_source_problem(const SourceProblem& problem) {
    const std::string cause = base::as_utf8(problem.message);

    switch (problem.kind) {
    case SourceProblem::Kind::authentication:
        return {"SASL authentication failed", cause,
                "Allow kafka-cluster:Connect for the function's role, or correct the credentials and "
                "certificates in the mapping's secrets."};
    case SourceProblem::Kind::authorization:
        return {"Cluster failed to authorize Lambda", cause,
                "Allow the function's role kafka-cluster:DescribeTopic and ReadData on the topic, and "
                "DescribeGroup and AlterGroup on the consumer group. With a secret, grant its user READ on "
                "both."};
    case SourceProblem::Kind::missing_topic:
        return {"The topic does not exist", cause, "Create the topic. The mapping then continues by itself."};
    case SourceProblem::Kind::connection:
    case SourceProblem::Kind::other:
        break;
    }

    if (problem.is_other_cluster) {
        return {"Connection error", cause,
                "The mapping continues once the address leads to its own cluster. To read a re-created "
                "cluster, delete the mapping and create it again."};
    }
    return {"Connection error", cause,
            "Check that the cluster is running, and that the mapping's connection settings are correct."};
}

MappingProblem unavailable_function_problem(const AwsError& error, const std::string& function_arn) {
    if (error.status == 404) {
        return {"Function not found", fmt::format("{} does not exist.", function_arn),
                fmt::format(
                    "Create the function, or define a local one with 'ripariumctl aws function create {}'.",
                    function_name(function_arn))};
    }
    return {"Function call failed", base::as_utf8(error.message),
            "Make the function available. The mapping keeps its records and continues by itself."};
}

MappingProblem failed_function_problem(std::string cause, bool has_destination) {
    return {
        "Function call failed", std::move(cause),
        has_destination
            ? "Inspect the failed batch, and correct the function. When the retries are exhausted, the "
              "records go to the on-failure destination."
            : "Inspect the failed batch, and correct the function. The batch is retried until it succeeds. "
              "To move on instead, give the mapping an on-failure destination."};
}

MappingProblem destination_problem(const std::string& destination, const AwsError& error) {
    return {"Failed to send to the on-failure destination",
            fmt::format("{}: {}", destination, base::as_utf8(error.message)),
            error.status == 403 ? "Allow the action in the policy of the function's role."
                                : "Create the destination and check that it accepts the record, or choose "
                                  "another one. The mapping keeps the records until then."};
}

MappingProblem schema_problem(const base::Error& error) {
    if (error.code == kafka::ErrorCode::invalid_record) {
        return {"Schema validation failed", base::as_utf8(error.detail),
                "Give the mapping an on-failure destination. Or disable it, and reset its consumer group's "
                "offset to the next record."};
    }
    return {"Cannot access the schema registry", base::as_utf8(error.detail),
            "Check that the registry is running, and that SchemaRegistryURI and AccessConfigs are correct. "
            "The mapping keeps its records until then."};
}

MappingProblem large_record_problem(const std::string& offsets) {
    return {
        "MaximumPayloadSizeExceeded",
        fmt::format("The record at {} exceeds Lambda's payload limit of 6 MB after base64 encoding.",
                    offsets),
        "Give the mapping an on-failure destination. Or disable it, and reset its consumer group's offset "
        "to the next record."};
}

std::string invocation_error(const Invocation& invocation) {
    constexpr std::size_t max_bytes = 300;
    std::string text = invocation.payload;
    if (const auto error = base::parse_object(text); error && error->contains("errorMessage")) {
        text = fmt::format("{}: {}", base::text_at(*error, "errorType", "Error"),
                           base::text_at(*error, "errorMessage"));
    }
    if (base::trimmed(text).empty()) text = invocation.log;

    const std::string_view trimmed = base::trimmed(text);
    if (trimmed.empty()) return "The function failed without a message.";
    return base::as_utf8(trimmed.substr(0, std::min(trimmed.find('\n'), max_bytes)));
}

} // namespace pipelines
