#pragma once
// A client's health as text and as JSON. Pure functions.

#include "api/commands/wire_commands.h"

#include <boost/json/object.hpp>

namespace ctl {

/// "healthy", "failing (denied)".
std::string health_label(const api::ClientHealth& health);
/// The cause and the next step. Empty without a cause.
std::string health_cause_text(const api::ClientHealth& health);
/// {"state":"failing","cause":"denied",...} without the members that the cause does not set.
boost::json::object health_json(const api::ClientHealth& health);

} // namespace ctl
