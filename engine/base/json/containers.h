// Lenient access to a JSON value as an object or an array. Another type gives an empty one. Any thread.
#pragma once

#include "base/json/members.h"

namespace base {

inline const JsonObject& members_of(const Json& json) {
    static const JsonObject none;
    return json.is_object() ? json.get_object() : none;
}

inline const JsonArray& elements_of(const Json& json) {
    static const JsonArray none;
    return json.is_array() ? json.get_array() : none;
}

} // namespace base
