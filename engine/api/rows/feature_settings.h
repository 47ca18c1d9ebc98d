#pragma once
// The settings that features add to a local cluster. A feature declares each as a constant beside its row,
// and lists it in features::Feature. Values only; any thread. Source: decision 0121.

#include <cstdint>
#include <map>
#include <string>

namespace api {

/// The most processes of one service. MSK Connect has this limit.
inline constexpr std::int32_t max_service_processes = 10;

/// A setting of any type, and an extension point (base/extensions.h). Its default is 0, which means off.
struct FeatureSetting {
    enum class Type { flag, count };

    const char* key; ///< At the top level of a cluster document.
    Type type;
    std::int32_t maximum;
};

struct FlagSetting : FeatureSetting {
    explicit constexpr FlagSetting(const char* name) : FeatureSetting{name, Type::flag, 1} {}
};

struct CountSetting : FeatureSetting {
    constexpr CountSetting(const char* name, std::int32_t limit) : FeatureSetting{name, Type::count, limit} {}
};

/// The values of one cluster.
struct FeatureSettings {
    bool is_enabled(const FeatureSetting& setting) const;
    /// A count becomes 1 when it is enabled, unless it is already higher.
    void set_enabled(const FeatureSetting& setting, bool enabled);

    /// A flag counts as 0 or 1.
    std::int32_t count(const FeatureSetting& setting) const;
    /// REQUIRES: `value` is from 0 to the setting's maximum.
    void set_count(const FeatureSetting& setting, std::int32_t value);

    bool operator==(const FeatureSettings&) const = default;

    /// By key. Defaults are left out, so that equal settings compare equal. Public only for ipc::Archive.
    std::map<std::string, std::int32_t> values;
};

} // namespace api
