#include "api/rows/feature_settings.h"

#include <algorithm>

namespace api {

bool FeatureSettings::is_enabled(const FeatureSetting& setting) const {
    return count(setting) > 0;
}

void FeatureSettings::set_enabled(const FeatureSetting& setting, bool enabled) {
    set_count(setting, enabled ? std::max(count(setting), 1) : 0);
}

std::int32_t FeatureSettings::count(const FeatureSetting& setting) const {
    const auto found = values.find(setting.key);
    return found == values.end() ? 0 : found->second;
}

void FeatureSettings::set_count(const FeatureSetting& setting, std::int32_t value) {
    if (value == 0) {
        values.erase(setting.key);
    } else {
        values[setting.key] = value;
    }
}

} // namespace api
