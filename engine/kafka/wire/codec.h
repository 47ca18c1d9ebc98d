#pragma once
// Encodes and decodes message bodies and frames. This is the interface for the rest of the engine. Any
// thread. Source: the Kafka protocol guide.

#include "base/result.h"
#include "kafka/wire/messages/headers.h"

namespace wire {

/// Decodes a whole body (no header) into the default-constructed `message`. Its records are slices of `body`.
/// Fails with INVALID_REQUEST if the body is malformed, or with UNSUPPORTED_VERSION.
base::Result<> decode(base::Buffer body, std::int16_t version, Message& message);

/// Like decode(), but ignores bytes after the last field, as Kafka does. Use it for everything that a client
/// wrote: librdkafka pads its Metadata request, and newer consumers extend their subscriptions.
base::Result<> decode_prefix(base::Buffer body, std::int16_t version, Message& message);

/// Encodes the body only. Records are referenced, not copied. REQUIRES: the message has that version.
base::Buffers encode(const Message& message, std::int16_t version);

/// A request frame, split into header and body.
struct ParsedRequest {
    RequestHeader header;
    base::Buffer body;
    /// False if the API key or version is unknown. Only the key, version and correlation id are then valid;
    /// the client id and body may be empty.
    bool known = false;
};

/// Parses a frame without its length prefix. Fails with INVALID_REQUEST if the header is unreadable.
base::Result<ParsedRequest> parse_request(base::Buffer frame);

/// Encodes a request frame without the length prefix. REQUIRES: `request` has an API key.
base::Buffers encode_request(std::int32_t correlation_id, const std::optional<std::string>& client_id,
                             const Message& request, std::int16_t version);

/// Encodes a response frame without the length prefix. ApiVersions always uses header v0.
base::Buffers encode_response(std::int32_t correlation_id, const Message& response, std::int16_t version);

/// A response frame, split into correlation id and body.
struct ParsedResponse {
    std::int32_t correlation_id = 0;
    base::Buffer body;
};

/// Parses the response to a request of this API and version. Fails with INVALID_REQUEST on a bad header.
base::Result<ParsedResponse> parse_response(base::Buffer frame, const Api& api, std::int16_t version);

} // namespace wire
