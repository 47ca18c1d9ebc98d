#pragma once
// The words for entry points and access warnings. Pure; any thread.

#include "api/rows/access.h"
#include "api/text.h"

namespace api {

/// The name in words, such as "schema registry".
std::string entry_point_label(const EntryPoint& entry);
/// "This machine", "The network; firewall: 10.0.0.0/8".
Text entry_sources_text(const EntryPoint& entry);
Text authentication_text(Authentication value);
Text rights_text(Rights value);
/// All of these on one line, in English.
std::string entry_point_text(const EntryPoint& entry);

Description access_warning_text(const AccessWarning& warning);

} // namespace api
