#pragma once
// Dispatches requests by API key. Each node type has one handler table, which also determines its ApiVersions
// response. An API without a row is not served. Thread: the node's loop.

#include "kafka/node/request.h"
#include "kafka/wire/messages/api_versions.h"

#include <algorithm>
#include <span>

namespace node {

/// One served API. A table of these must be sorted by key.
template <class Node>
struct ApiHandler {
    std::int16_t key;
    wire::Versions versions; ///< served and advertised
    void (*handle)(Node& node, Request request);
    bool forwardable = false; ///< Brokers may forward it in an Envelope.
    bool advertised = true;   ///< If false, it is served but omitted from ApiVersions.
};

/// Null when the table has no such key.
template <class Node>
const ApiHandler<Node>* find_api(std::span<const ApiHandler<Node>> apis, std::int16_t key) {
    const auto found = std::ranges::lower_bound(apis, key, {}, &ApiHandler<Node>::key);
    return found != apis.end() && found->key == key ? &*found : nullptr;
}

/// Closes the connection of a request whose API or version is not served.
void close_unsupported(net::Exchange exchange, const wire::RequestHeader& header);

/// Parses a frame and calls its handler, or closes the connection if that is impossible. An ApiVersions
/// request with an unsupported version gets a version 0 response (KIP-511).
template <class Node>
void dispatch(Node& node, std::span<const ApiHandler<Node>> apis, net::Exchange exchange,
              base::Buffer frame) {
    auto parsed = wire::parse_request(frame);
    if (!parsed) return exchange.close_connection(parsed.error().detail);

    const auto& header = parsed->header;
    const auto* api = find_api(apis, header.request_api_key);
    const bool served = api && parsed->known && api->versions.contain(header.request_api_version);
    if (!served && header.request_api_key != wire::ApiVersionsRequest::api.key)
        return close_unsupported(std::move(exchange), header);

    api->handle(node, Request(std::move(exchange), header, std::move(frame), std::move(parsed->body)));
}

/// The result of handling ApiVersions. If `handled` is set, the request was malformed or has already had a
/// version 0 response, and the caller must not respond.
struct ApiVersionsResult {
    wire::ApiVersionsRequest request_body;
    wire::ApiVersionsResponse response;
    bool handled = false;
};
/// Decodes and validates the request. `own` is the supported version range of ApiVersions itself.
ApiVersionsResult begin_api_versions(Request& request, wire::Versions own);

/// Builds the complete response without sending it.
template <class Node>
ApiVersionsResult build_api_versions(std::span<const ApiHandler<Node>> apis, Request& request) {
    auto answer = begin_api_versions(request, find_api(apis, wire::ApiVersionsRequest::api.key)->versions);
    if (answer.handled || answer.response.error_code != 0) return answer;

    for (const auto& api : apis) {
        if (!api.advertised) continue;

        auto& row = answer.response.api_keys.emplace_back();
        row.api_key = api.key;
        row.min_version = api.versions.min;
        row.max_version = api.versions.max;
    }

    return answer;
}

} // namespace node
