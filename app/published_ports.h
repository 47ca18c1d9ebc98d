#pragma once
// Lets applications on the user's computer reach the clusters of a window in a browser. Thread: main. Source:
// decision 0196.

#include "session/local/embedded_cluster.h"

namespace app {

/// Gives a cluster one of the blocks of ports that compose.yaml publishes, unless open clusters have them
/// all. A cluster gets its previous block if that is free. Outside the image of packaging/browser, it does
/// nothing.
void publishToHost(local::EmbeddedOptions& options);

} // namespace app
