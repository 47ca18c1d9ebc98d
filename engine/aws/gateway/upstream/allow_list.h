// The services and operations that are forwarded to the component `aws-emulator`. It accepts many more, but
// only stores their resources. Any thread. Private to engine/aws/gateway. Source: decision 0076.
#pragma once

#include "io/http/message.h"

namespace gateway {

/// Throws an ApiError with the alternative unless the request is on the allow-list. Returns a warning if the
/// component stores the setting without applying it, and otherwise an empty string. `operation` is the result
/// of forwarded_operation().
std::string check_allow_list(const http::Request& request, const std::string& service,
                             const std::string& operation);

} // namespace gateway
