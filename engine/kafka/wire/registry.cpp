#include "kafka/wire/registry.h"

namespace wire {
namespace {

std::unique_ptr<Message> make(MessageKind kind, std::int16_t key) {
    for (const MessageType& t : message_types()) {
        if (t.kind == kind && t.api->key == key) return t.make();
    }
    return nullptr;
}

} // namespace

std::unique_ptr<Message> make_request(std::int16_t key) {
    return make(MessageKind::request, key);
}

std::unique_ptr<Message> make_response(std::int16_t key) {
    return make(MessageKind::response, key);
}

} // namespace wire
