// Verifies the SigV4 signature of a request and identifies its caller. Thread: gateway. Private to
// engine/aws/gateway. Source: the S3 API reference, "Authenticating Requests".
#pragma once

#include "aws/gateway/call.h"
#include "io/http/message.h"
#include "kafka/iam/sigv4.h"

namespace gateway {

/// What a request says about its signature, in the Authorization header or in a presigned URL.
struct Signature {
    iam::Scope scope;
    std::string time, signed_headers, value, session_token;
    std::optional<base::TimestampMs> expires_at; ///< Set for a presigned URL.
    bool is_version_2 = false;                   ///< A legacy presigned URL, which cannot be verified.
    /// Set by identify_caller(), unless an unknown key acts as the root. Then nothing can be verified.
    std::optional<std::string> secret;
};

/// Returns the service that the request is signed for, or an empty string. Does not throw.
std::string signing_service(const http::Request& request);

/// The first step, which needs no body: fills in the call's region and caller, and checks the time. Throws.
Signature identify_caller(const http::Request& request, Call& call);
/// The second step, without which the caller must not be trusted. Throws.
void verify_signature(const http::Request& request, const Signature& signature, std::string payload_hash);

/// Both steps for a request to a native service, which it also fills in. Throws.
void authenticate(const http::Request& request, Call& call);

} // namespace gateway
