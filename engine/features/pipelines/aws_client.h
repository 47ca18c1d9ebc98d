// Calls the AWS emulator on behalf of a pipeline. The caller has already authorized the calls. A copyable
// value; any thread that may block.
#pragma once

#include "base/result.h"
#include "io/http/client.h"

#include <functional>
#include <stop_token>

namespace pipelines {

struct UpstreamAddress {
    std::string url;         ///< Without a trailing slash.
    std::string unix_socket; ///< If set, connections go here instead of to the URL's host.
};

struct AwsError {
    int status = 0;   ///< The HTTP status, or 0 if the emulator is unavailable.
    std::string code; ///< AWS's name, such as "NoSuchBucket". Empty if the emulator is unavailable.
    std::string message;
};
template <class T = void>
using AwsResult = base::Result<T, AwsError>;

/// Points a request whose `url` is only a path and a query at the emulator, and signs it with the key "test",
/// which every emulator accepts. `payload_hash` is the body's SHA-256, or a value such as UNSIGNED-PAYLOAD.
void address_request(const UpstreamAddress& address, std::string_view service, const std::string& region,
                     const std::string& payload_hash, http::ClientRequest& request);

class AwsClient {
public:
    /// Waits until the emulator is ready. An error names the next step.
    using Locator = std::function<base::Result<UpstreamAddress>(const std::stop_token&)>;
    AwsClient(Locator locator, std::string region);

    /// Signs and sends a request whose `url` is only a path and a query. An error status is an AwsError.
    AwsResult<http::ClientResponse> send(std::string_view service, http::ClientRequest request,
                                         const std::stop_token& stop) const;

    /// Returns once the object is stored.
    AwsResult<> put_object(const std::string& bucket, const std::string& key, std::string body,
                           const std::stop_token& stop) const;
    AwsResult<> send_sqs_message(const std::string& queue_arn, const std::string& body,
                                 const std::stop_token& stop) const;
    AwsResult<> publish_to_sns(const std::string& topic_arn, const std::string& message,
                               const std::stop_token& stop) const;
    /// Calls an SNS action on a topic, in the topic's region. Returns the XML response.
    AwsResult<std::string> call_sns(const std::string& action, const std::string& topic_arn,
                                    std::vector<std::pair<std::string, std::string>> parameters,
                                    const std::stop_token& stop) const;

private:
    Locator locator_;
    std::string region_;
};

} // namespace pipelines
