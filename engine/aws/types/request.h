#pragma once
// The client's side of the generated types: any request as JSON, and the reading of a response. Pure; any
// thread. Source: Smithy's "timestampFormat" trait.

#include "aws/types/member.h"

namespace aws {

base::Json write_epoch_seconds(base::TimestampMs time);
base::Json write_iso_time(base::TimestampMs time);
/// Accepts both forms.
std::optional<base::TimestampMs> read_time(const base::Json& json);

/// A request of any operation, for callers that need only its success.
struct AnyRequest {
    using Response = NoResponse;

    template <class Request>
        requires requires { Request::operation.name; }
    AnyRequest(const Request& request, std::string in_region = {})
        : name(Request::operation), input(base::to_json(request, write_epoch_seconds)),
          region(std::move(in_region)) {}

    OperationName name;
    base::JsonObject input;
    std::string region; ///< If empty, an ARN in the input decides.
};

template <class Response>
base::Result<Response> read_response(const base::Json& json) {
    Response response;
    if (const auto read = base::read_json(json, response, "response", read_time); !read) return read.error();
    return response;
}

} // namespace aws
