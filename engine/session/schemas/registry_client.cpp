#include "session/schemas/registry_client.h"

#include "serde/schema/schema.h"

#include <charconv>
#include <deque>
#include <fmt/format.h>

namespace schemas {

base::Result<serde::SchemaSource> resolve_references(const serde::SchemaDefinition& definition,
                                                     const ReferenceLookup& lookup) {
    serde::SchemaSource source{definition.type, definition.text, {}};
    std::deque<serde::SchemaReference> pending;
    std::size_t bytes = 0;
    const auto add = [&](const std::vector<serde::SchemaReference>& references) {
        for (const serde::SchemaReference& reference : references) {
            if (!source.dependencies.try_emplace(reference.name).second) continue;
            bytes += reference.name.size() + reference.subject.size();
            pending.push_back(reference);
        }
    };
    add(definition.references);
    while (source.dependencies.size() <= serde::max_dependencies && bytes <= serde::max_dependency_bytes) {
        if (pending.empty()) return source;
        auto found = lookup(pending.front());
        if (!found) return found.error();
        bytes += found->text.size();
        source.dependencies[pending.front().name] = std::move(found->text);
        pending.pop_front();
        add(found->references);
    }
    return base::Error(kafka::ErrorCode::invalid_request,
                       fmt::format("The schema's references exceed the limit of {} schemas or {} bytes.",
                                   serde::max_dependencies, serde::max_dependency_bytes));
}

std::size_t size_of(const serde::SchemaDefinition& definition) {
    std::size_t bytes = definition.text.size();
    for (const auto& it : definition.references) bytes += sizeof it + it.name.size() + it.subject.size();
    return bytes;
}

base::Uuid parse_guid(std::string_view text) {
    std::string digits(text);
    std::erase(digits, '-');
    base::Uuid guid;
    if (digits.size() != 2 * guid.bytes.size()) return {};
    const char* next = digits.data();
    for (base::Byte& byte : guid.bytes) {
        if (std::from_chars(next, next + 2, byte, 16).ptr != next + 2) return {};
        next += 2;
    }
    return guid;
}

base::Error unexpected_response() {
    return {kafka::ErrorCode::corrupt_message,
            "The schema registry sent a response that is malformed or too large. Check its URL."};
}

} // namespace schemas
