#pragma once
// A client's health as text and as JSON. Pure functions.

#include "api/commands/wire_commands.h"

#include <boost/json/object.hpp>

namespace ctl {

/// "shop", or "rdkafka (PID 4711)" for a client without an ID of its own.
std::string client_label(const api::ClientName& name);
/// "healthy", "failing (denied)".
std::string health_label(const api::ClientHealth& health);
/// The cause and the next step, as a sentence that follows the client ID. Empty without a cause.
std::string health_cause_text(const api::ClientHealth& health);
/// The same for one denial.
std::string client_denial_text(const api::AccessRefused& denial);
/// {"state":"failing","cause":"denied",...} without the members that the cause does not set.
boost::json::object health_json(const api::ClientHealth& health);

} // namespace ctl
