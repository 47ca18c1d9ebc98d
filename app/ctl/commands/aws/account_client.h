#pragma once
// Calls the endpoint of a running AWS account as its root, with the key and the port from the account's
// folder. The calls block. An error is ready for report_failure().

#include "app/ctl/command.h"
#include "base/clock.h"
#include "base/json/members.h"
#include "base/result.h"
#include "features/pipelines/status.h"

#include <filesystem>

namespace ctl {

inline constexpr Option account_option{
    "--account", "DIR",
    "Use the AWS account in this folder, as given to 'aws serve' (default: the window's account)"};

class AccountClient {
public:
    /// Reads the folder that --account names. It does not connect yet.
    static base::Result<AccountClient> open(const Invocation& call);

    const std::filesystem::path& folder() const { return folder_; }
    /// Returns the ARN of the cluster with this name or ARN.
    base::Result<std::string> cluster_arn(const std::string& name) const;

    /// Calls an operation of a service with the JSON protocol, such as "riparium" or "firehose".
    base::Result<base::JsonObject> call(const std::string& service, const std::string& operation,
                                        const base::JsonObject& input,
                                        const std::string& region = "us-east-1",
                                        base::Duration timeout = std::chrono::seconds(90)) const;
    /// Calls an operation of a REST service, such as "lambda". `path` is URL-encoded and has no query.
    base::Result<base::JsonObject> call_rest(const std::string& service, const std::string& method,
                                             const std::string& path, const base::JsonObject& input,
                                             const std::string& region) const;
    /// Returns the pipelines of one kind: "mapping" or "firehose".
    base::Result<std::vector<pipelines::PipelineStatus>> pipeline_statuses(std::string_view kind) const;

private:
    struct Request;
    base::Result<base::JsonObject> send(const Request& request) const;

    std::filesystem::path folder_;
    std::string host_, key_id_, secret_key_;
    std::vector<std::pair<std::string, std::string>> clusters_; ///< Names and ARNs.
};

/// Returns a number, or "unknown".
std::string pipeline_lag_text(const pipelines::PipelineStatus& status);
/// Returns the end of a pipeline's log under a heading, or an empty string if it has none.
std::string pipeline_log_text(const pipelines::PipelineStatus& status);

} // namespace ctl
