#include "base/stored_format.h"

#include <fmt/format.h>

namespace base {

namespace {

Error newer_format_error(std::string_view source, std::string_view version, std::int64_t current) {
    return {ErrorCategory::not_supported,
            fmt::format("{} was written by a newer Riparium (format version {:.20}, this program reads up to "
                        "{}). It was not changed. Update Riparium to open it.",
                        source, version, current)};
}

} // namespace

Result<> check_stored_version(std::string_view source, std::int64_t version, std::int64_t current) {
    if (version <= current) return {};
    return newer_format_error(source, std::to_string(version), current);
}

Result<> check_stored_version(std::string_view source, const JsonObject& content, std::int64_t current,
                              std::string_view member) {
    const Json* version = value_at(content, member);
    if (!version) return {};
    if (version->is_int64()) return check_stored_version(source, version->get_int64(), current);
    return newer_format_error(source, json_text(*version), current);
}

// In the result, an unknown member is wrapped in an array. An object stands for a known one that has some.
JsonObject unknown_members(const JsonObject& stored, const JsonObject& understood) {
    JsonObject unknown;
    for (const auto& [key, value] : stored) {
        const Json* known = understood.if_contains(key);
        if (!known) {
            unknown[key].emplace_array().push_back(value);
        } else if (value.is_object() && known->is_object()) {
            JsonObject nested = unknown_members(value.get_object(), known->get_object());
            if (!nested.empty()) unknown[key] = std::move(nested);
        }
    }
    return unknown;
}

void restore_unknown_members(JsonObject& content, const JsonObject& unknown) {
    for (const auto& [key, value] : unknown) {
        Json* known = content.if_contains(key);
        if (value.is_array() && !known)
            content[key] = value.get_array().front();
        else if (value.is_object() && known && known->is_object())
            restore_unknown_members(known->get_object(), value.get_object());
    }
}

} // namespace base
