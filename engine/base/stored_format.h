#pragma once
// The rule for everything that Riparium stores: a build reads its own format version and every earlier one,
// and refuses a newer one without changing it. Pure. Source: decision 0152.

#include "base/json/members.h"
#include "base/result.h"

namespace base {

/// Fails with `not_supported` if `version` is above `current`. The error begins with `source`, such as a
/// path.
Result<> check_stored_version(std::string_view source, std::int64_t version, std::int64_t current);

/// The same for a member of a JSON object. Without that member, the content has the first version.
Result<> check_stored_version(std::string_view source, const JsonObject& content, std::int64_t current,
                              std::string_view member = "version");

/// Returns the members of `stored`, at any depth of objects, that `understood` lacks. `understood` is what
/// this build would write after it has read `stored`.
JsonObject unknown_members(const JsonObject& stored, const JsonObject& understood);

/// Adds a result of unknown_members() to `content`, except where the object that held a member is gone.
void restore_unknown_members(JsonObject& content, const JsonObject& unknown);

} // namespace base
