#include "kafka/wire/coordinator_json.h"

#include "kafka/wire/decoder.h"
#include "kafka/wire/json.h"
#include "kafka/wire/prefixed.h"
#include "kafka/wire/registry.h"

#include <fmt/format.h>

namespace wire {
namespace {

/// Each coordinator numbers its record types separately, so the name tells whose message it is.
bool is_group_log_type(const MessageType& type, std::int16_t number) {
    if (type.name.starts_with("OffsetCommit")) return number == 0 || number == 1; // 0 is LegacyOffsetCommit.
    return type.api->key == number && type.name.find("Group") != std::string_view::npos;
}

bool is_transaction_log_type(const MessageType& type, std::int16_t number) {
    return type.api->key == number && type.name.starts_with("TransactionLog");
}

std::optional<std::string> prefixed_to_json(const MessageType& type, base::Bytes bytes, std::int16_t version,
                                            const std::string& first_member) {
    if (!type.api->versions.contain(version)) return {};

    const std::unique_ptr<Message> message = type.make();
    Decoder decoder(base::Buffer::copy_of(bytes.subspan(prefix_size)), version,
                    version >= type.api->flexible_since, client_limits);
    decoder.read(*message);
    decoder.expect_end();
    if (decoder.failed()) return {};

    return to_json(*message, version).insert(1, first_member + ',');
}

template <auto is_wanted_type>
std::optional<std::string> coordinator_record_json(base::Bytes key, std::optional<base::Bytes> value) {
    if (key.size() < prefix_size || (value && value->size() < prefix_size)) return {};

    const auto number = base::load_be<std::int16_t>(key.data());
    const std::string_view suffix = value ? "Value" : "Key";
    for (const MessageType& type : message_types()) {
        if (!type.name.ends_with(suffix) || !is_wanted_type(type, number)) continue;

        const std::string_view name = type.name.substr(0, type.name.size() - suffix.size());
        if (!value) return prefixed_to_json(type, key, 0, fmt::format(R"("type":"{}")", name));

        const auto version = base::load_be<std::int16_t>(value->data());
        return prefixed_to_json(type, *value, version, fmt::format(R"("schemaVersion":{})", version));
    }
    return {};
}

} // namespace

CoordinatorDecoder coordinator_decoder(std::string_view topic) {
    if (topic == "__consumer_offsets") return coordinator_record_json<is_group_log_type>;
    if (topic == "__transaction_state") return coordinator_record_json<is_transaction_log_type>;
    return nullptr;
}

} // namespace wire
