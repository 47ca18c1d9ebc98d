#pragma once
// Converts security events and listeners to the JSON that `ripariumctl` prints. Pure functions.

#include "analysis/access.h"
#include "api/events/security_events.h"
#include "api/rows/security.h"

#include <boost/json/object.hpp>

namespace local {

/// Returns {"event":"access_refused","cause":"acl_missing","host":"127.0.0.1",...} without unknown values.
boost::json::object refusal_json(const api::AccessRefused& event);
/// {"event":"access_granted",...} likewise.
boost::json::object grant_json(const api::AccessGranted& grant);

/// Returns the name and the bootstrap servers of each enabled listener. A TLS listener with optional client
/// certificates appears as both `tls` and `mtls`.
std::vector<std::pair<std::string, std::string>> open_listeners(const api::SecurityRow& row, bool is_public);
/// Adds them as "listeners":{"plaintext":"127.10.1.1:9092,...",...}, and "public_listeners" and "ca" if set.
void add_listeners_json(boost::json::object& into, const api::SecurityRow& row);

/// Returns {"known":true,"entry_points":[...],"warnings":[...]}, or only {"known":false}.
boost::json::object access_json(const api::Access& access);

} // namespace local
