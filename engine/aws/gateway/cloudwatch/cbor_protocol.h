// Converts between HTTP and calls in the Smithy RPC v2 CBOR protocol, which current SDKs use for CloudWatch.
// Thread: gateway. Private to engine/aws/gateway. Source: Smithy's "Smithy RPC v2 CBOR protocol".
#pragma once

#include "aws/gateway/call.h"
#include "io/http/message.h"

namespace gateway {

bool is_cbor_protocol(const http::Request& request);
/// Finds the operation and returns its unvalidated parameters. Throws. REQUIRES: call.service is set.
JsonObject parse_cbor_request(const http::Request& request, Call& call);
/// Adds the protocol's headers and the body to a response that has its status.
http::Response cbor_response(http::Response response, const JsonObject& out, const ApiError* error);

} // namespace gateway
