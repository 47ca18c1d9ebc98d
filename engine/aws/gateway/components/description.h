// Describes a component for ListComponents and `ripariumctl components`. Pure; any thread.
#pragma once

#include "aws/types/riparium.h"
#include "services/components/catalogue.h"

namespace gateway {

inline aws::riparium::ComponentStatus describe_component(const components::Component& component,
                                                         bool installed) {
    return {.name = component.name,
            .program = component.program,
            .version = component.version,
            .licence = component.licence,
            .summary = component.summary,
            .download_bytes = component.download_bytes,
            .installed_bytes = component.installed_bytes,
            .state = installed ? "INSTALLED" : "NOT_INSTALLED"};
}

} // namespace gateway
