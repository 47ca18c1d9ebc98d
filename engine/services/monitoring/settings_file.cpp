#include "services/monitoring/settings_file.h"

#include "base/stored_format.h"
#include "metrics/alarms.h"
#include "metrics/documents.h"
#include "platform/private_files.h"

#include <fmt/format.h>

namespace monitoring {

base::Result<api::MonitoringSettings> read_settings_file(const std::filesystem::path& folder) {
    constexpr std::int64_t settings_version = 1;

    const std::filesystem::path file = folder / settings_name;
    if (std::error_code error; folder.empty() || !exists(file, error))
        return api::MonitoringSettings{.alarms = metrics::recommended_alarms()};

    // The file must be private: it names commands to run, and webhook URLs are secrets.
    const auto text = platform::read_private_file(file);
    if (!text) return text.error();

    const base::JsonObject content = base::parse_object(*text).value_or(base::JsonObject());
    if (const auto supported = base::check_stored_version(file.string(), content, settings_version);
        !supported)
        return supported.error();

    auto settings = metrics::parse_settings(*text);
    if (settings) return settings;
    return base::Error(settings.error(),
                       fmt::format("{}: {} Fix or delete the file.", file.string(), settings.error().detail));
}

} // namespace monitoring
