#pragma once
// Lists every message type by name and API key, for the wire inspector and for tests that cover all messages.
// Constant data; any thread.

#include "kafka/wire/message.h"

#include <memory>
#include <span>
#include <string_view>

namespace wire {

/// `data` covers everything else: headers, control records and the consumer protocol.
enum class MessageKind { request, response, data };

struct MessageType {
    MessageKind kind;
    std::string_view name; ///< Kafka's name, such as "FetchRequest".
    const Api* api;
    std::unique_ptr<Message> (*make)();
};

template <class T>
constexpr MessageType message_type(MessageKind kind, std::string_view name) {
    // std::make_unique would instantiate a std::unique_ptr for each of 240 types.
    return {kind, name, &T::api, [] { return std::unique_ptr<Message>(new T()); }};
}

/// Sorted by kind and key. generate.py writes the list.
std::span<const MessageType> message_types();

/// Returns a default-constructed message for this API key, or null if there is none.
std::unique_ptr<Message> make_request(std::int16_t key);
std::unique_ptr<Message> make_response(std::int16_t key);

} // namespace wire
