#pragma once
// The addresses of a cluster in a container, for applications outside it.

#include "api/rows/rows.h"

#include <QString>

namespace ui {

/// Whether the window runs in the image of packaging/browser.
bool isInBrowser();

/// The bootstrap servers for an application on the user's computer.
QString bootstrapForApplications(const api::ClusterRow& cluster);

/// Warns if the window is in a browser, and some of the cluster's ports are not published. Otherwise empty.
QString missingPortsWarning(const api::ClusterRow& cluster);

/// Says how a client gets the CA file if the window is in a browser. Otherwise empty.
QString authorityFileNote();

} // namespace ui
