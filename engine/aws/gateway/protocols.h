// Converts between HTTP and calls in AWS's protocols: rest-json (MSK), JSON with X-Amz-Target, Query, and
// EC2's variant of Query. Private to engine/aws/gateway. Source: Smithy's "AWS protocols".
#pragma once

#include "aws/gateway/call.h"
#include "io/http/message.h"
#include "kafka/iam/sigv4.h"

namespace gateway {

using HttpRequest = http::Request;

/// PutRecordBatch carries 4 MiB as base64. The requests of other services are limited to the default.
inline constexpr std::size_t max_firehose_request_bytes = 6 << 20;

/// Fills in service, operation, input and caller. Throws.
void parse_call(const HttpRequest& request, Call& call);
/// Builds the HTTP response, even for a call that could not be parsed.
http::Response build_http_response(const HttpRequest& request, const Call& call, const JsonObject& out,
                                   const ApiError* error);

/// Returns the decoded parameters of the request's URL.
iam::Pairs query_of(const HttpRequest& request);
/// Whether the request uses a Query protocol, whose responses are XML.
bool is_query_protocol(const HttpRequest& request);

} // namespace gateway
