// The records of `__consumer_offsets` and `__transaction_state` as JSON, decoded with the messages that the
// coordinators use. The bytes are untrusted. Any thread. Source: Kafka's CoordinatorRecordSerde.
#pragma once

#include "base/bytes.h"

#include <optional>
#include <string>
#include <string_view>

namespace wire {

/// Converts `value` if it is given, and otherwise `key`. Adds "type" to a key and "schemaVersion" to a value.
/// Returns nullopt for an unknown type or version, and for malformed bytes.
using CoordinatorDecoder = std::optional<std::string> (*)(base::Bytes key, std::optional<base::Bytes> value);

/// Returns null for any other topic.
CoordinatorDecoder coordinator_decoder(std::string_view topic);

} // namespace wire
