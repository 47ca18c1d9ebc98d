#pragma once
// What a feature adds to the context dialog and to the New cluster dialog. Values only; any thread.

#include "api/rows/feature_settings.h"

#include <QString>
#include <string_view>
#include <vector>

namespace ui {

/// A client property that has a field of its own. A key takes precedence over the JAAS option.
struct ContextField {
    const char* key;
    const char* otherKey = nullptr;   ///< The same setting in the other family of clients.
    const char* jaasOption = nullptr; ///< The option of the login module.

    bool operator==(const ContextField& other) const { return std::string_view(key) == other.key; }
    bool operator<(const ContextField& other) const { return std::string_view(key) < other.key; }
};

struct ServiceField : ContextField {
    QString label;
    const char* objectName;
    QString example{}; ///< If empty, the placeholder says that the field is optional.
};

/// One choice for a service, such as AWS Glue for the registry. A context uses it if its first field is set.
struct ServiceProvider {
    QString title;
    std::vector<ServiceField> fields;
    QString problem; ///< Shown unless the first field matches `pattern`.
    const char* pattern = "^https?://[^@]+$";
    QString initialValue{}; ///< Fills an empty first field when the provider is chosen.
    bool usesAws = false;
};

struct ServiceSettings {
    QString title;
    const char* objectName;
    std::vector<ServiceProvider> providers; ///< In the order of precedence.
    /// The check box of the New cluster dialog.
    struct {
        QString summary; ///< One short line that says what the service is for.
        const char* objectName;
        QString toolTip;
        api::FeatureSetting setting;
    } layoutSwitch;
};

} // namespace ui
