#pragma once
// Messages as JSON in the form of Kafka's own converters: camelCase names, bytes in base64, uuids as 22
// characters, tagged fields that have their default left out. For logs, tools and tests. Any thread.

#include "kafka/wire/message.h"

#include <string>
#include <string_view>

namespace wire {

/// Whether to include the content of record batches. Kafka's converters omit it.
enum class RecordsAs { empty, base64 };

/// Returns one line of JSON. Malformed UTF-8 is replaced, so the result is always valid.
std::string to_json(const Message& message, std::int16_t version, RecordsAs records = RecordsAs::empty);

/// Converts "leader_epoch" to "leaderEpoch".
std::string json_name(std::string_view field_name);

} // namespace wire
