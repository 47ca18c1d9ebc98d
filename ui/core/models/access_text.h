#pragma once
// Display text for a cluster's entry points and access warnings. UI thread.

#include "api/rows/access.h"

#include <QString>

namespace ui {

/// "This machine", "The network; firewall: 10.0.0.0/8".
QString entrySourcesText(const api::EntryPoint& entry);
QString displayName(api::Authentication value);
QString displayName(api::Rights value);

struct AccessWarningText {
    QString title;
    QString detail; ///< The effect and the next step.
};
AccessWarningText accessWarningText(const api::AccessWarning& warning);

} // namespace ui
