#pragma once
// Finds the files that packaging/bundle puts beside the programs (decision 0136). No environment variable
// points to them, because child processes would inherit it. Any thread may call these functions.

#include <optional>
#include <string>

namespace platform {

/// Returns the full path of a file or folder of the bundle, such as "libexec/dot". Returns nullopt if it is
/// missing, or if this program does not run from a bundle.
std::optional<std::string> bundled_path(const std::string& name);

/// Returns the CA file to use instead of a bundled library's default, which is a path of Debian: the host's
/// file, or else the bundle's. Returns nullopt outside a bundle, or if SSL_CERT_FILE or SSL_CERT_DIR is set.
std::optional<std::string> ca_file_for_bundle();

} // namespace platform
