#pragma once
// Masks the credentials in an action that the user reviews. A stranger may have written the action, so
// nothing is masked that could name another host or run another command. Pure; any thread.

#include "api/rows/approvals.h"

namespace local {

std::string masked_value(const api::Approval& approval);

/// Masks the login, the secret parameters, and path segments that look like the token of a chat service.
std::string masked_url(std::string_view url);

} // namespace local
