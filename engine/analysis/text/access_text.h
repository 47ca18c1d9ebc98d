#pragma once
// Formats entry points and access warnings for the log and the command line. The window has its own
// translated texts. Pure; any thread.

#include "api/rows/access.h"

namespace api {

/// The name in words, such as "schema registry".
std::string entry_point_label(const EntryPoint& entry);
/// For example, "scram: clients on the network, with a SASL login, can do what the ACLs allow".
std::string entry_point_text(const EntryPoint& entry);
/// Returns the cause and the next step.
std::string access_warning_text(const AccessWarning& warning);
/// Lists AccessWarning::subjects. A long list of addresses is shortened.
std::string subjects_text(const AccessWarning& warning);

} // namespace api
