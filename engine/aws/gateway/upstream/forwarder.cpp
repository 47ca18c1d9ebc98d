#include "aws/gateway/upstream/forwarder.h"

#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/encodings.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/protocols.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/allow_list.h"
#include "aws/gateway/upstream/cluster_resources.h"
#include "aws/gateway/upstream/forwarded_actions.h"
#include "aws/gateway/upstream/function_checks.h"
#include "aws/gateway/upstream/native_resources.h"
#include "aws/gateway/upstream/native_routes.h"
#include "aws/gateway/upstream/network_cache.h"
#include "aws/gateway/upstream/payload_verifier.h"
#include "aws/gateway/upstream/placeholders.h"
#include "aws/gateway/upstream/stack_sessions.h"
#include "aws/gateway/upstream/upstream.h"
#include "aws/types/riparium.h"
#include "base/log.h"
#include "base/text.h"
#include "base/utf8.h"
#include "features/pipelines/function.h"
#include "io/http/buffer_budget.h"

#include <charconv>
#include <fmt/format.h>

namespace gateway {
namespace {

/// Marks a forwarded request, so that an upstream URL that leads back to a gateway gives an error and no
/// loop. Its value is the host that the client called, from which the component makes queue URLs.
constexpr const char* forwarded_marker = "x-riparium-forwarded";

/// The headers that belong to the caller's connection or signature.
bool stays_at_gateway(std::string_view name) {
    constexpr std::string_view names[] = {"authorization",  "connection",
                                          "content-length", "cookie",
                                          "expect",         "forwarded",
                                          "host",           "http2-settings",
                                          "keep-alive",     "te",
                                          "trailer",        "transfer-encoding",
                                          "upgrade",        "x-amz-content-sha256",
                                          "x-amz-date",     "x-amz-security-token"};
    return std::ranges::count(names, name) > 0 || name.starts_with("x-forwarded-") ||
           name.starts_with("proxy-") || name.starts_with("x-localstack") || name.starts_with("x-moto-");
}

/// Removes the parameters of a presigned URL, and keeps the encoding of the others.
std::string target_without_signature(const http::Request& request) {
    constexpr std::string_view names[] = {"x-amz-algorithm",
                                          "x-amz-credential",
                                          "x-amz-date",
                                          "x-amz-expires",
                                          "x-amz-signedheaders",
                                          "x-amz-signature",
                                          "x-amz-security-token",
                                          "x-amz-content-sha256",
                                          "awsaccesskeyid",
                                          "signature",
                                          "expires"};

    std::string target(request.path());
    char separator = '?';
    for (const std::string& pair :
         base::split(request.target.substr(std::min(target.size() + 1, request.target.size())), '&')) {
        if (std::ranges::count(names, base::lower_case(pair.substr(0, pair.find('=')))) == 0)
            target += std::exchange(separator, '&') + pair;
    }
    return target;
}

http::Response s3_error_response(const ApiError& error, const std::string& request_id) {
    constexpr std::pair<std::string_view, std::string_view> codes[] = {
        {"AccessDeniedException", "AccessDenied"},
        {"ForbiddenException", "AccessDenied"},
        {"ExpiredTokenException", "ExpiredToken"},
        {"IncompleteSignatureException", "AuthorizationHeaderMalformed"},
        {"InvalidClientTokenId", "InvalidAccessKeyId"},
        {"UnrecognizedClientException", "InvalidAccessKeyId"},
        {"InvalidSignatureException", "SignatureDoesNotMatch"},
        {"ServiceUnavailableException", "ServiceUnavailable"}};

    std::string_view code = error.type;
    for (const auto& [general, of_s3] : codes)
        if (code == general) code = of_s3;

    JsonObject document;
    document["Error"] =
        JsonObject{{"Code", code}, {"Message", base::as_utf8(error.message)}, {"RequestId", request_id}};
    return {error.status, "application/xml", to_xml(document, {}), {{"x-amz-request-id", request_id}}};
}

/// S3 disables the ACLs of a new bucket since April 2023. Many configurations still set one, among them the
/// example of Terraform's aws_msk_cluster.
void enable_acls_of_new_bucket(http::Request& request) {
    constexpr const char* ownership = "x-amz-object-ownership";
    const bool creates_bucket = request.method == "PUT" && request.target.find('?') == std::string::npos &&
                                request.target.find('/', 1) >= request.target.size() - 1;
    if (creates_bucket && http::header_value(request.headers, ownership).empty())
        request.headers.emplace_back(ownership, "ObjectWriter");
}

/// A form is parsed on the gateway's thread before the caller is authorized, and each parameter takes a
/// hundred times the memory of its separator.
void check_form_size(const http::Request& request, std::string_view service) {
    constexpr std::ptrdiff_t max_parameters = 10'000;
    if (is_form(request, service) && std::ranges::count(request.body, '&') >= max_parameters) {
        throw ApiError{413,
                       "RequestEntityTooLargeException",
                       fmt::format("Request must have at most {} parameters.", max_parameters),
                       {}};
    }
}

/// Returns nothing for a chunked body.
std::optional<std::uint64_t> announced_length(const http::Request& request) {
    if (!http::header_value(request.headers, "transfer-encoding").empty()) return std::nullopt;
    const std::string_view text = http::header_value(request.headers, "content-length");
    std::uint64_t length = 0;
    std::from_chars(text.data(), text.data() + text.size(), length);
    return length;
}

} // namespace

/// One request. The pending callback of its current step keeps it alive.
class Forwarder::Exchange : public std::enable_shared_from_this<Exchange> {
public:
    Exchange(Forwarder& forwarder, http::Request request, http::Responder respond)
        : forwarder_(forwarder), call_(forwarder.gateway_), request_(std::move(request)),
          respond_(std::move(respond)),
          service_(is_stack_response(request_) ? "cloudformation" : signing_service(request_)),
          length_(announced_length(request_)) {
        call_.numeric_times = !http::header_value(request_.headers, "x-amz-target").empty();
    }

    /// Runs a step, and responds with the error that it throws.
    void run(void (Exchange::*step)()) {
        try {
            (this->*step)();
        } catch (const ApiError& error) {
            fail(error);
        } catch (const std::exception& failure) {
            fail({500, "InternalFailure", failure.what(), {}});
        }
    }

    void start() {
        if (!http::header_value(request_.headers, forwarded_marker).empty()) {
            throw_api_error(
                "UpstreamUnavailableException",
                "The upstream is a Riparium endpoint. Pass the URL of an AWS emulator to --upstream.");
        }
        if (is_stack_response(request_)) return read_body();

        signature_ = identify_caller(request_, call_);
        service_ == "s3" ? start_s3() : read_body();
    }

private:
    /// S3 signs a header instead of the body, so the body can be streamed.
    void start_s3() {
        payload_hash_ = http::header_value(request_.headers, "x-amz-content-sha256");
        if (payload_hash_.empty() && signature_.secret && !signature_.expires_at) {
            throw_api_error("InvalidRequest",
                            "Missing required header for this request: x-amz-content-sha256");
        }
        if (payload_hash_.empty() || signature_.expires_at) payload_hash_ = "UNSIGNED-PAYLOAD";

        verify_signature(request_, signature_, payload_hash_);
        verifier_.emplace(payload_hash_, signature_);
        if (length_ == 0U && !verifier_->add({}, true)) throw verifier_->error();

        if (signature_.expires_at) request_.target = target_without_signature(request_);
        convert_to_path_style(request_);
        if (!call_.is_strict()) enable_acls_of_new_bucket(request_);

        length_ != 0U && is_s3_body_inspected(request_) ? read_body() : forward();
    }

    std::size_t max_body_bytes() {
        if (is_stack_response(request_)) return 64 << 10;
        // A function's 50 MB archive in base64, and DynamoDB's largest batch.
        return service_ == "lambda" && is_owners_user() ? 70 << 20 : 16 << 20;
    }

    /// The other services sign the body, so nothing is known about the caller until all of it has arrived.
    void read_body() {
        const std::size_t limit = max_body_bytes();
        if (std::max<std::uint64_t>(length_.value_or(0), request_.body.size()) > limit) {
            throw ApiError{413,
                           "RequestEntityTooLargeException",
                           fmt::format("Request must be smaller than {} bytes.", limit),
                           {}};
        }
        if (length_ == request_.body.size()) return route();

        if (!partial_body_) {
            partial_body_.emplace(call_.gateway.loop(), [weak = weak_from_this()] {
                if (const auto self = weak.lock(); self && self->partial_body_) self->drop_body();
            });
        }
        partial_body_->resize(request_.body.size());

        request_.stream([self = shared_from_this()](const base::Result<std::string>& chunk) {
            if (!self->partial_body_) return; // The body was dropped.
            if (!chunk) return self->fail({400, "IncompleteBody", chunk.error().detail, {}});

            self->request_.body += *chunk;
            self->body_hash_.add(base::as_bytes(*chunk));
            self->run(chunk->empty() ? &Exchange::route : &Exchange::read_body);
        });
    }

    void drop_body() {
        partial_body_.reset();
        std::string().swap(request_.body);
        fail_as_unavailable("Too many large requests are waiting. Try again later.");
    }

    void route() {
        request_.stream = nullptr;
        partial_body_.reset();
        complete_body_ = http::reserve_for_handler(request_.body.size());
        if (!complete_body_) return drop_body();

        if (verifier_) {
            if (!verifier_->add(request_.body, true)) throw verifier_->error();
            return forward();
        }

        payload_hash_ = iam::hex_of(body_hash_.finish());
        if (is_stack_response(request_)) return forward_stack_response();

        verify_signature(request_, signature_, payload_hash_);
        check_form_size(request_, service_);

        if (call_.service && is_served_natively(call_.gateway, *call_.service, request_))
            return forwarder_.serve_natively_(std::move(request_), std::move(respond_));
        forward();
    }

    /// Anybody can send one, so it starts no emulator, and nothing but its path can select a handler there.
    void forward_stack_response() {
        if (!uses_component() || !call_.gateway.upstream().supervisor())
            throw ApiError{403, "AccessDenied", "No stack is waiting for this response.", {}};

        request_.target = std::string(request_.path());
        request_.headers.clear();
        locate_upstream();
    }

    bool uses_component() const { return call_.gateway.upstream().url().empty(); }

    bool is_owners_user() {
        if (!is_owners_user_) is_owners_user_ = !signature_.secret || is_from_owners_user(request_, call_);
        return *is_owners_user_;
    }

    void authorize_actions() {
        if (call_.caller == iam::root_arn && is_owners_user()) return;

        const char* const denied = service_ == "ec2"             ? "UnauthorizedOperation"
                                   : is_query_protocol(request_) ? "AccessDenied"
                                                                 : "AccessDeniedException";
        const std::string_view principal =
            service_ == "cloudformation" ? cloudformation_principal : "lambda.amazonaws.com";
        // The component runs code only in functions, and its stacks create those through the gateway.
        const bool may_run_code = service_ == "lambda" || !uses_component();

        const auto actions = forwarded_actions(request_, service_, call_.region);
        for (const auto& [action, resource] : actions) {
            if (action == "iam:PassRole") {
                if (call_.caller != iam::root_arn)
                    check_service_role(call_, resource, principal, actions[0].resource);
                continue;
            }

            const iam::Decision decision = call_.gateway.identity_store().decide({.caller = call_.caller,
                                                                                  .action = action,
                                                                                  .resource = resource,
                                                                                  .source_ip = call_.from,
                                                                                  .now = call_.now,
                                                                                  .region = call_.region});
            if (!decision.allowed)
                throw ApiError{403, denied, denial_message(call_.caller, action, resource, decision), {}};
            if (may_run_code && can_run_code(action) && !is_owners_user())
                throw ApiError{403, denied, code_execution_denial(action), {}};
        }
    }

    void forward() {
        check_forwarded_path(request_);
        if (length_ != 0U && !payload_hash_.starts_with("STREAMING-")) reject_aws_chunked(request_);
        authorize_actions();
        // The component believes these headers.
        std::erase_if(request_.headers, [](const auto& one) { return one.first.starts_with("x-riparium-"); });

        const std::string operation = forwarded_operation(request_, service_);
        changes_network_ =
            service_ == "ec2" && !operation.starts_with("Describe") &&
            std::ranges::any_of(std::array{"SecurityGroup", "Subnet", "Vpc"},
                                [&](const char* noun) { return operation.find(noun) != operation.npos; });
        if (changes_network_) check_network_change(call_.gateway, operation, forwarded_parameters(request_));

        if (uses_component())
            prepare_for_component(operation);
        else if (can_involve_native_resources(service_, operation))
            return check_native_resources();

        const bool configures_function = service_ == "lambda" && request_.method != "DELETE" &&
                                         is_listed("functions functions/configuration", operation);
        configures_function ? check_function() : locate_upstream();
    }

    void check_function() {
        const std::string arn = forwarded_actions(request_, service_, call_.region)[0].resource;
        const JsonObject settings = forwarded_parameters(request_);
        check_function_settings(call_, arn, settings);

        const std::vector<std::string> subnets = texts_at(settings, "VpcConfig.SubnetIds");
        if (subnets.empty() || !call_.gateway.upstream().is_available()) return locate_upstream();

        call_.gateway.network_cache().refresh(
            call_.region, [self = shared_from_this(), subnets](const std::string& failure) {
                if (!failure.empty()) return self->fail_as_unavailable(failure);
                for (const std::string& id : subnets) {
                    if (const auto error = missing_subnet_error(self->call_, id)) return self->fail(*error);
                }
                self->run(&Exchange::locate_upstream);
            });
    }

    void prepare_for_component(const std::string& operation) {
        if (call_.store().settings.placeholders)
            request_.headers.emplace_back("x-riparium-allow-placeholders", "true");
        if (check_placeholder_request(call_, request_, service_, operation)) return;

        if (const std::string warning = check_allow_list(request_, service_, operation); !warning.empty())
            call_.gateway.add_note(service_ + ':' + operation, warning);
        if (service_ == "cloudformation") return add_stack_session();

        // The component accepts a function that it cannot run if a local function runs in its place.
        const auto& local_functions = call_.store().lambda.local_functions;
        if (local_functions.empty() ||
            !is_listed("functions functions/code functions/configuration", operation))
            return;

        const std::string arn = forwarded_actions(request_, service_, call_.region)[0].resource;
        if (local_functions.contains(pipelines::function_name(arn)))
            request_.headers.emplace_back("x-riparium-local-function", "true");
    }

    void add_stack_session() {
        const iam::Credentials session = issue_stack_session(
            call_, call_.caller, is_owners_user() ? StackCaller::owner : StackCaller::other);
        const aws::riparium::StackCredentials keys{session.access_key, session.secret, session.token};
        request_.headers.emplace_back("x-riparium-caller", base::json_text(to_json(keys)));
    }

    void check_native_resources() {
        Upstream& upstream = call_.gateway.upstream();
        upstream.run_in_background(
            [self = shared_from_this(), parameters = forwarded_parameters(request_),
             aws = upstream.client(call_.region)](const std::stop_token& stop) -> Upstream::Continuation {
                return [self, refusal = native_resource_refusal(parameters, aws, stop)] {
                    if (refusal.empty()) return self->run(&Exchange::locate_upstream);
                    self->fail({400, "UnsupportedOperation", refusal, {}});
                };
            });
    }

    void locate_upstream() {
        Upstream& upstream = call_.gateway.upstream();
        // Not a 503, which an SDK would retry for minutes.
        if (!upstream.is_available()) {
            throw_api_error(
                "UpstreamUnavailableException",
                fmt::format("Riparium forwards this {} operation to an AWS emulator, and none is available. "
                            "The container image riparium-full includes one. {}",
                            service_, upstream_next_step));
        }

        upstream.locate([self = shared_from_this()](const base::Result<pipelines::UpstreamAddress>& address) {
            address ? self->send(*address) : self->fail_as_unavailable(address.error().detail);
        });
    }

    void send(const pipelines::UpstreamAddress& address) {
        http::ClientRequest out;
        out.method = request_.method;
        out.url = request_.target;

        for (const auto& header : request_.headers)
            if (!stays_at_gateway(header.first)) out.headers.push_back(header);
        const std::string_view host = http::header_value(request_.headers, "host");
        out.headers.emplace_back(forwarded_marker, host.empty() ? "localhost" : host);

        out.body = std::move(request_.body);
        // A hanging emulator holds a connection until then, even if the caller has left. A function may run
        // for 15 minutes, and the server waits for 16.
        out.timeout = std::chrono::seconds(service_ == "s3" ? 3600 : service_ == "lambda" ? 930 : 180);
        pipelines::address_request(address, service_, call_.region, payload_hash_, out);

        http::StreamedBody body{nullptr, length_};
        if (request_.stream && length_ != 0U)
            body.stream = std::bind_front(&Exchange::read_verified_chunk, shared_from_this());
        forwarder_.client_.send_streamed(std::move(out), std::move(body),
                                         std::bind_front(&Exchange::relay, shared_from_this()));
    }

    /// The part that completes the body is passed on only if the whole body is the signed one.
    void read_verified_chunk(const http::ChunkCallback& then) {
        if (length_ == streamed_bytes_) return then(std::string());
        request_.stream([self = shared_from_this(), then](base::Result<std::string> chunk) {
            if (!chunk) {
                self->body_error_ = ApiError{400, "IncompleteBody", chunk.error().detail, {}};
                return then(std::move(chunk));
            }

            self->streamed_bytes_ += chunk->size();
            if (self->verifier_->add(*chunk, chunk->empty() || self->length_ == self->streamed_bytes_))
                return then(std::move(chunk));
            self->body_error_ = self->verifier_->error();
            then(base::Error(base::ErrorCategory::invalid_argument, self->body_error_->message));
        });
    }

    void relay(base::Result<http::Response> response) {
        // A caller may connect right after it has changed a rule. A request that failed may have been
        // applied.
        if (std::exchange(changes_network_, false)) {
            return call_.gateway.network_cache().refresh(
                call_.region,
                [self = shared_from_this(), held = std::make_shared<decltype(response)>(std::move(response))](
                    const std::string& failure) {
                    const bool is_accepted = *held && (*held)->status / 100 == 2;
                    if (failure.empty() || !is_accepted) return self->relay(std::move(*held));
                    // Not a 503, after which an SDK would repeat the change.
                    self->fail({400,
                                "UpstreamUnavailableException",
                                "The AWS emulator accepted the change, but the clusters keep their previous "
                                "rules until it responds again. " +
                                    failure,
                                {}});
                });
        }

        if (body_error_) return fail(*body_error_);
        if (!response) {
            return fail_as_unavailable(fmt::format(
                "The AWS emulator is unavailable: {}. Check that it is running.", response.error().detail));
        }

        base::log::debug("gateway", "{} {}: forwarded to {}, HTTP {}", request_.method, request_.path(),
                         service_, response->status);
        if (uses_component()) record_placeholder_changes(call_, response->headers);

        // An HTML object that a browser opens through a presigned URL must not act with this endpoint's
        // origin.
        std::erase_if(response->headers,
                      [](const auto& header) { return header.first.starts_with("access-control-"); });
        response->headers.emplace_back("Content-Security-Policy", "sandbox");
        respond_(std::move(*response));
    }

    void fail_as_unavailable(std::string reason) {
        const char* const type = service_ == "ec2"             ? "Unavailable"
                                 : is_query_protocol(request_) ? "ServiceUnavailable"
                                                               : "ServiceUnavailableException";
        fail({503, type, std::move(reason), {}});
    }

    void fail(const ApiError& error) {
        base::log::debug("gateway", "{} {}: {}", request_.method, request_.path(), error.type);
        respond_(service_ == "s3" ? s3_error_response(error, call_.id)
                                  : build_http_response(request_, call_, {}, &error));
    }

    Forwarder& forwarder_;
    Call call_;
    http::Request request_;
    http::Responder respond_;
    const std::string service_;
    const std::optional<std::uint64_t> length_;
    Signature signature_;
    bool changes_network_ = false;
    std::optional<bool>
        is_owners_user_; ///< Whether the caller is the operating-system user who runs the gateway.
    // A buffered body's share of the HTTP budget, while it arrives and afterwards.
    std::optional<http::BufferReservation> partial_body_;
    std::shared_ptr<void> complete_body_;
    std::string payload_hash_;
    net::Sha256Stream body_hash_;             ///< For a buffered body.
    std::optional<PayloadVerifier> verifier_; ///< This member and the following ones are for S3.
    std::uint64_t streamed_bytes_ = 0;
    std::optional<ApiError> body_error_;
};

Forwarder::Forwarder(AwsGateway& gateway, http::Handler serve_natively)
    : gateway_(gateway), serve_natively_(std::move(serve_natively)), client_(gateway.loop()) {}

bool Forwarder::takes(const http::Request& request) {
    if (is_stack_response(request)) return true;

    const std::string service = signing_service(request);
    return !service.empty() &&
           (!find_service(service) || is_listed("application-autoscaling ec2 firehose glue lambda", service));
}

void Forwarder::serve(http::Request request, http::Responder respond) {
    std::make_shared<Exchange>(*this, std::move(request), std::move(respond))->run(&Exchange::start);
}

} // namespace gateway
