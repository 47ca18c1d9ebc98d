#include "features/pipelines/firehose/time_zone.h"

#include "platform/bundle.h"

#include <filesystem>
#include <fmt/format.h>

namespace pipelines {

base::Result<TimeZone> TimeZone::load(const std::string& name) {
    TimeZone loaded;
    if (name.empty() || name == "UTC") return loaded;

    // Abseil would open any path, and it caches every name that it is given.
    auto file = std::filesystem::path("/usr/share/zoneinfo/" + name).lexically_normal();
    std::error_code ignored;
    if (!exists(file, ignored)) {
        file = std::filesystem::path(platform::bundled_path("share/zoneinfo/" + name).value_or(""))
                   .lexically_normal();
    }

    if (name.find('.') == name.npos && is_regular_file(file, ignored) &&
        absl::LoadTimeZone(file.c_str(), &loaded.zone_))
        return loaded;
    return base::Error(base::ErrorCategory::invalid_argument,
                       fmt::format("The time zone {} is not known. Use a name such as Asia/Tokyo, and check "
                                   "that the package tzdata is installed.",
                                   name));
}

std::int64_t TimeZone::offset_at(base::TimestampMs time) const {
    return zone_.At(absl::FromUnixMillis(time)).offset;
}

} // namespace pipelines
