#include "api/documents/dump_gaps.h"

namespace api {

void add_unread_part(ResourcesResponse& dump, DumpGap::Part part, const base::Error& error,
                     std::string message) {
    const bool is_unsupported =
        error.is(base::ErrorCategory::not_supported) || error.code == kafka::ErrorCode::security_disabled;
    const bool is_denied = error.is(base::ErrorCategory::permission_denied) ||
                           error.is(base::ErrorCategory::refused) ||
                           error.code == kafka::ErrorCode::topic_authorization_failed;

    if (is_unsupported || is_denied)
        dump.warnings.push_back(std::move(message));
    else
        dump.gaps.push_back({part, std::move(message)});
}

base::Result<> check_complete(const ResourcesResponse& dump, DumpUse use) {
    std::string causes;
    for (const DumpGap& gap : dump.gaps) {
        if (use == DumpUse::clone && gap.part == DumpGap::Part::jobs) continue;
        causes += gap.message + (gap.message.ends_with('.') ? " " : ". ");
    }
    if (causes.empty()) return {};

    return base::Error(base::ErrorCategory::unavailable, "The cluster cannot be read completely. " + causes +
                                                             "Try again when it has recovered.");
}

void accept_gaps(ResourcesResponse& dump) {
    for (DumpGap& gap : dump.gaps) dump.warnings.push_back(std::move(gap.message));
    dump.gaps.clear();
}

} // namespace api
