#pragma once
// An event as the history stores it: a JSON object with members and enumerators by name. Pure.

#include "api/events/events.h"
#include "base/json/members.h"

#include <optional>

namespace local {

base::JsonObject to_stored_event(const api::Event& event);

/// A missing member keeps its default, and an unknown one is ignored. Returns nullopt for an unknown type of
/// event, an unknown enumerator, a wrong JSON type, or a number that is too large for arithmetic.
std::optional<api::Event> from_stored_event(const base::JsonObject& stored);

} // namespace local
