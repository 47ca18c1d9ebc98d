#include "api/commands/profile_commands.h"

namespace api {

bool is_last(const ResponseBody& what) {
    if (const auto* profile = what.get_if<ProfileResponse>()) return profile->scan.finished;
    const auto* records = what.get_if<RecordsResponse>();
    return !records || records->finished;
}

} // namespace api
