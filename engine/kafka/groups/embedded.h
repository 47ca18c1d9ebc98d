#pragma once
// Decodes the consumer protocol embedded in classic group requests: a version followed by a message. Any
// thread. Private to engine/kafka/groups. Source: Kafka's ConsumerProtocol.

#include "base/bytes.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/limits.h"
#include "kafka/wire/messages/control_records.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace groups {

/// Returns nullopt if the bytes are not in the consumer protocol's format.
template <class Message>
std::optional<Message> decode_embedded(const std::vector<base::Byte>& bytes) {
    constexpr std::size_t version_size = 2;
    if (bytes.size() < version_size) return std::nullopt;

    const auto version = std::min(base::load_be<std::int16_t>(bytes.data()), Message::api.versions.max);
    if (version < 0) return std::nullopt;

    Message message;
    if (wire::decode_prefix(base::Buffer::copy_of(base::Bytes(bytes).subspan(version_size)), version, message,
                            wire::client_limits))
        return message;
    return std::nullopt;
}

} // namespace groups
