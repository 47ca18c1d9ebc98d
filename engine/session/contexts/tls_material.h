#pragma once
// Loads the certificates and the key of a context into memory. Any thread that may read files.

#include "io/net/tls/tls.h"
#include "session/contexts/client_settings.h"

namespace contexts {

/// The result contains the unencrypted key. An error names the property, the file and the next step.
base::Result<net::TlsPem> load_tls_material(const TlsSettings& settings);

} // namespace contexts
