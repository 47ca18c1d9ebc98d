#include "kafka/node/api_handlers.h"

#include "kafka/node/codes.h"
#include "kafka/wire/api_table.h"

#include <fmt/format.h>
#include <utility>

namespace node {
namespace {

using kafka::ErrorCode;

/// KIP-511: letters and digits, with '.' and '-' allowed except at the ends.
bool is_software_name(std::string_view text) {
    const auto is_alnum = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    };
    return !text.empty() && is_alnum(text.front()) && is_alnum(text.back()) &&
           std::ranges::all_of(text, [&](char c) { return is_alnum(c) || c == '.' || c == '-'; });
}

} // namespace

void close_unsupported(net::Exchange exchange, const wire::RequestHeader& header) {
    exchange.close_connection(fmt::format("{} ({}) version {} is not served",
                                          wire::api_name(header.request_api_key), header.request_api_key,
                                          header.request_api_version));
}

ApiVersionsResult begin_api_versions(Request& request, wire::Versions own) {
    ApiVersionsResult result;
    if (!own.contain(request.version())) {
        // The client is newer than this node. Every client can read version 0.
        result.response.error_code = to_wire(ErrorCode::unsupported_version);
        auto& row = result.response.api_keys.emplace_back();
        row.api_key = wire::ApiVersionsRequest::api.key;
        row.min_version = own.min;
        row.max_version = own.max;

        request.reply_as(result.response, 0);
        result.handled = true;
        return result;
    }

    result.handled = !request.read(result.request_body);
    const bool named = request.version() >= 3;
    if (!result.handled && named &&
        (!is_software_name(result.request_body.client_software_name) ||
         !is_software_name(result.request_body.client_software_version)))
        result.response.error_code = to_wire(ErrorCode::invalid_request);
    return result;
}

} // namespace node
