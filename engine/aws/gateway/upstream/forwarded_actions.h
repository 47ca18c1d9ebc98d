// Derives the IAM actions and resources of a request that is forwarded to the AWS emulator. Pure functions
// over untrusted text; any thread. Private to engine/aws/gateway. Source: AWS's Service Authorization
// Reference.
#pragma once

#include "io/http/message.h"

namespace gateway {

struct ForwardedAction {
    std::string action;   ///< Such as "s3:GetObject". An operation that is not recognized is "SERVICE:*".
    std::string resource; ///< An ARN, or "*".
    bool operator==(const ForwardedAction&) const = default;
};

/// Returns what the caller must be allowed to do; never nothing. An S3 request must be in path style and
/// needs no body. Throws an ApiError if an emulator could take the request for another service's or
/// operation's.
std::vector<ForwardedAction> forwarded_actions(const http::Request& request, const std::string& service,
                                               const std::string& region);

/// False only for actions that are known not to make the emulator run code that the caller supplies.
bool can_run_code(std::string_view action);

/// Throws an ApiError for the emulator's own paths, such as /_ministack/reset, and for ambiguous ones.
void check_forwarded_path(const http::Request& request);

/// Moves the bucket of a host name such as BUCKET.localhost into the path.
void convert_to_path_style(http::Request& request);

} // namespace gateway
