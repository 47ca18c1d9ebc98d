#include "aws/gateway/cloudwatch/cbor_protocol.h"

#include "aws/gateway/cloudwatch/cbor.h"
#include "aws/gateway/service.h"
#include "base/utf8.h"
#include "kafka/iam/sigv4.h"

#include <fmt/format.h>

namespace gateway {

bool is_cbor_protocol(const http::Request& request) {
    return iam::value_of(request.headers, "smithy-protocol") == "rpc-v2-cbor";
}

JsonObject parse_cbor_request(const http::Request& request, Call& call) {
    if (call.service->name != "monitoring") {
        throw ApiError{
            415,
            "UnsupportedMediaTypeException",
            fmt::format("Riparium supports CBOR only for CloudWatch, not for {}.", call.service->name),
            {}};
    }

    call.numeric_times = true;
    constexpr std::string_view marker = "/operation/";
    const std::string path = request.target.substr(0, request.target.find('?'));
    const std::size_t at = path.rfind(marker);
    if (request.method != "POST" || at == path.npos) {
        throw ApiError{
            404, "UnknownOperationException", "Send a POST to /service/SERVICE/operation/NAME.", {}};
    }
    call.operation = &call.service->operation(base::as_utf8(path.substr(at + marker.size())));

    auto body = request.body.empty() ? std::optional(JsonObject()) : parse_cbor(request.body);
    if (!body) throw_api_error("SerializationException", "The request body is not a CBOR map.");
    return std::move(*body);
}

http::Response cbor_response(http::Response response, const JsonObject& out, const ApiError* error) {
    response.content_type = "application/cbor";
    response.headers.emplace_back("smithy-protocol", "rpc-v2-cbor");
    response.body = to_cbor(error ? JsonObject{{"__type", error->type}, {"message", error->message}} : out);
    // CloudWatch has the trait awsQueryCompatible, so SDKs take the error code from this header.
    if (error) {
        response.headers.emplace_back("x-amzn-query-error",
                                      error->type + (error->status < 500 ? ";Sender" : ";Receiver"));
    }
    return response;
}

} // namespace gateway
