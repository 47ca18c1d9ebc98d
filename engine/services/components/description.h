// A component as JSON, for ListComponents and `ripariumctl components`. Pure; any thread.
#pragma once

#include "services/components/catalogue.h"

#include <boost/json/object.hpp>

namespace components {

inline boost::json::object describe(const Component& component, bool installed) {
    return {{"name", component.name},
            {"program", component.program},
            {"version", component.version},
            {"licence", component.licence},
            {"summary", component.summary},
            {"downloadBytes", component.download_bytes},
            {"installedBytes", component.installed_bytes},
            {"state", installed ? "INSTALLED" : "NOT_INSTALLED"}};
}

} // namespace components
