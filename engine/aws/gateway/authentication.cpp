#include "aws/gateway/authentication.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/protocols.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/stack_sessions.h"
#include "base/text.h"
#include "base/times.h"
#include "io/net/peer_user.h"

#include <charconv>
#include <fmt/ranges.h>
#include <set>

namespace gateway {
namespace {

[[noreturn]] void forbid(std::string type, std::string message) {
    throw ApiError{403, std::move(type), std::move(message), {}};
}

/// Extracts a parameter from "AWS4-HMAC-SHA256 Credential=..., SignedHeaders=..., Signature=...".
std::string authorization_parameter(const std::string& authorization, const std::string& name) {
    const std::size_t at = authorization.find(name + '=');
    if (at == authorization.npos || !authorization.starts_with(iam::signature_algorithm)) {
        forbid("IncompleteSignatureException",
               fmt::format("Authorization header requires '{}' parameter.", name));
    }
    const std::size_t begin = at + name.size() + 1;
    return authorization.substr(begin, authorization.find_first_of(", ", begin) - begin);
}

iam::Scope valid_scope(const std::string& credential) {
    const auto scope = iam::parse_credential_scope(credential);
    const auto is_name = [](const std::string& text) {
        return text.size() <= 32 &&
               text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == text.npos;
    };

    if (!scope || !is_name(scope->region) || !is_name(base::lower_case(scope->service))) {
        forbid(
            "IncompleteSignatureException",
            "Credential must have exactly 5 slash-delimited elements, e.g. keyid/date/region/service/term.");
    }
    return *scope;
}

/// Returns a parameter of a presigned URL in milliseconds.
base::TimestampMs presigned_seconds(const iam::Pairs& query, const char* name, std::int64_t max) {
    const std::string text = iam::value_of(query, name);
    std::int64_t seconds = 0;
    std::from_chars(text.data(), text.data() + text.size(), seconds);
    if (seconds < 1 || seconds > max) {
        throw_api_error("AuthorizationQueryParametersError",
                        fmt::format("{} must be from 1 to {} seconds.", name, max));
    }
    return seconds * 1000;
}

Signature read_signature(const HttpRequest& request) {
    Signature signature;
    if (const std::string header = iam::value_of(request.headers, "authorization"); !header.empty()) {
        signature.scope = valid_scope(authorization_parameter(header, "Credential"));
        signature.time = iam::value_of(request.headers, "x-amz-date");
        signature.signed_headers = authorization_parameter(header, "SignedHeaders");
        signature.value = authorization_parameter(header, "Signature");
        signature.session_token = iam::value_of(request.headers, "x-amz-security-token");
        return signature;
    }

    const iam::Pairs query = query_of(request);
    if (const std::string credential = iam::value_of(query, "X-Amz-Credential"); !credential.empty()) {
        signature.scope = valid_scope(credential);
        signature.time = iam::value_of(query, "X-Amz-Date");
        signature.signed_headers = iam::value_of(query, "X-Amz-SignedHeaders");
        signature.value = iam::value_of(query, "X-Amz-Signature");
        signature.session_token = iam::value_of(query, "X-Amz-Security-Token");
        signature.expires_at = base::parse_timestamp(signature.time).value_or(0) +
                               presigned_seconds(query, "X-Amz-Expires", 7 * 86'400);
        return signature;
    }

    // boto3 still creates these by default.
    if (const std::string key = iam::value_of(query, "AWSAccessKeyId");
        !key.empty() && iam::value_of(query, "Action").empty()) {
        signature.scope = {key, {}, "us-east-1", "s3"};
        signature.session_token = iam::value_of(query, "x-amz-security-token");
        signature.expires_at = presigned_seconds(query, "Expires", std::int64_t{1} << 40);
        signature.is_version_2 = true;
        return signature;
    }

    forbid(is_query_protocol(request) ? "MissingAuthenticationToken" : "MissingAuthenticationTokenException",
           "Missing Authentication Token");
}

iam::SignedRequest to_signed_request(const HttpRequest& request, const Signature& signature,
                                     std::string payload_hash) {
    iam::SignedRequest part{request.method,          std::string(request.path()),
                            query_of(request),       {},
                            std::move(payload_hash), signature.time,
                            signature.scope};
    if (signature.expires_at)
        std::erase_if(part.query, [](const auto& one) { return one.first == "X-Amz-Signature"; });

    std::set<std::string> seen;
    for (const std::string& name : base::split(signature.signed_headers, ';')) {
        // Repeating the name of a large header would make a canonical request of many megabytes.
        if (!seen.insert(name).second)
            forbid("IncompleteSignatureException", "SignedHeaders must not repeat a header.");

        std::vector<std::string_view> values;
        for (const auto& header : request.headers)
            if (header.first == name) values.push_back(header.second);
        part.headers.emplace_back(name, fmt::format("{}", fmt::join(values, ",")));
    }
    return part;
}

/// Over HTTP, browsers send Sec-Fetch-Site only to these hosts, and not to 0.0.0.0, which also reaches this
/// machine. Source: W3C Secure Contexts, "potentially trustworthy origin".
bool gets_fetch_metadata(std::string_view header) {
    const std::string host = base::lower_case(header.substr(0, header.find(':')));
    return header.starts_with("[::1]") || base::is_loopback_ipv4(host) || host == "localhost" ||
           host.ends_with(".localhost");
}

/// A browser runs as the account's owner, so a web page could act as the root with any key.
void reject_web_pages(const HttpRequest& request, const Signature& signature) {
    // "none" is a URL that the user entered. A link to a verified presigned URL is what such URLs are for.
    const std::string_view site = http::header_value(request.headers, "sec-fetch-site");
    if (!http::header_value(request.headers, "origin").empty() ||
        (!signature.secret && !site.empty() && site != "none"))
        forbid("ForbiddenException", "This endpoint does not accept requests from web pages.");

    if (!signature.secret && signature.expires_at &&
        !gets_fetch_metadata(http::header_value(request.headers, "host"))) {
        forbid("ForbiddenException",
               "A presigned URL with an unknown access key must have the host localhost or 127.0.0.1.");
    }
}

const char* signature_error_type(const HttpRequest& request) {
    return is_query_protocol(request) ? "SignatureDoesNotMatch" : "InvalidSignatureException";
}

void check_signing_time(const HttpRequest& request, const Signature& signature, base::TimestampMs now) {
    constexpr base::TimestampMs skew = 5 * 60'000;
    if (signature.expires_at && *signature.expires_at < now) forbid("AccessDenied", "Request has expired");
    if (signature.is_version_2) return;
    const auto at = base::parse_timestamp(signature.time);
    if (!at) {
        forbid("IncompleteSignatureException",
               "Authorization header requires existence of a 'X-Amz-Date' header.");
    }

    if (*at < now - skew && !signature.expires_at) {
        forbid(signature_error_type(request),
               fmt::format("Signature expired: {} is now earlier than {} ({} - 5 min.)", signature.time,
                           base::amz_time(now - skew), base::amz_time(now)));
    }
    if (*at > now + skew) {
        forbid(signature_error_type(request),
               fmt::format("Signature not yet current: {} is still later than {} ({} + 5 min.)",
                           signature.time, base::amz_time(now + skew), base::amz_time(now)));
    }
}

} // namespace

std::string signing_service(const HttpRequest& request) {
    try {
        return read_signature(request).scope.service;
    } catch (const ApiError&) {
        return {};
    }
}

Signature identify_caller(const HttpRequest& request, Call& call) {
    const bool form = is_query_protocol(request);
    // Prevents DNS rebinding: a web page could point its own host name at this machine.
    if (call.gateway.is_local() && !http::is_local_host_header(iam::value_of(request.headers, "host")))
        forbid("ForbiddenException", "Call this endpoint by its address, or as localhost.");

    Signature signature = read_signature(request);
    if (signature.expires_at && signature.scope.service != "s3") {
        forbid("ForbiddenException",
               "Presigned URLs are accepted only for S3. Sign the request in its Authorization header.");
    }

    call.service = find_service(signature.scope.service);
    call.region = signature.scope.region;
    call.host = http::header_value(request.headers, "host");
    call.to = request.local.host;
    call.from = net::source_address(request.remote);

    const auto principal = call.gateway.identity_store().find_principal(signature.scope.access_key,
                                                                        signature.session_token, call.now);
    if (!principal && principal.error() == iam::IdentityStore::AuthError::expired_token) {
        forbid(form ? "ExpiredToken" : "ExpiredTokenException",
               "The security token included in the request is expired");
    }
    if (!principal && principal.error() == iam::IdentityStore::AuthError::revoked_token) {
        forbid(form ? "AccessDenied" : "AccessDeniedException",
               "The session was revoked with an explicit deny on aws:TokenIssueTime. Get new credentials.");
    }
    if (!principal) {
        forbid(form ? "InvalidClientTokenId" : "UnrecognizedClientException",
               "The security token included in the request is invalid.");
    }
    if (!principal->secret && net::identify_peer(request.local, request.remote) != net::PeerKind::owner) {
        forbid(form ? "InvalidClientTokenId" : "UnrecognizedClientException",
               "The security token included in the request is invalid. Unknown access keys are accepted only "
               "from the operating-system user who owns the account, and not from connectors or functions. "
               "Use the key of an IAM user.");
    }

    signature.secret = principal->secret;
    reject_web_pages(request, signature);
    check_signing_time(request, signature, call.now);

    call.caller = principal->arn;
    call.has_session_token = principal->until.has_value();
    if (principal->secret) {
        call.origin_key = signature.scope.access_key;
        call.origin_token = signature.session_token;
    }

    if (principal->until && !apply_stack_session(signature.scope.access_key, call)) {
        forbid(form ? "InvalidClientTokenId" : "UnrecognizedClientException",
               "The credentials that started this stack operation are no longer valid. Deploy, roll back or "
               "delete the stack with other credentials.");
    }
    return signature;
}

void verify_signature(const HttpRequest& request, const Signature& signature, std::string payload_hash) {
    if (!signature.secret) return;
    if (signature.is_version_2) {
        throw_api_error(
            "InvalidRequest",
            "The authorization mechanism you have provided is not supported. Please use AWS4-HMAC-SHA256. "
            "In boto3, pass Config(signature_version=\"s3v4\").");
    }

    const iam::SignedRequest part = to_signed_request(request, signature, std::move(payload_hash));
    if (!iam::verify_signature(part, *signature.secret, signature.value)) {
        forbid(signature_error_type(request),
               fmt::format("The request signature we calculated does not match the signature you "
                           "provided. Check your AWS Secret Access Key and signing method.\n\nThe Canonical "
                           "String for this "
                           "request should have been\n'{}'",
                           iam::canonical_request(part)));
    }

    if (signature.scope.service != "s3") return;
    // Otherwise the holder of a presigned URL could add a header such as x-amz-copy-source.
    for (const auto& [name, value] : request.headers) {
        if (name.starts_with("x-amz-") && name != "x-amz-content-sha256" &&
            std::ranges::count(part.headers, name, &iam::Pairs::value_type::first) == 0) {
            forbid("AccessDenied",
                   "There were headers present in the request which were not signed: " + name);
        }
    }
}

void authenticate(const HttpRequest& request, Call& call) {
    const Signature signature = identify_caller(request, call);
    call.service = &service_by_name(signature.scope.service);
    if (signature.secret) verify_signature(request, signature, iam::sha256_hex(request.body));
}

} // namespace gateway
