#pragma once
// Reads a Java `client.properties` file or a kcat configuration. Any thread that may read files.

#include "api/contexts/context.h"
#include "base/result.h"

#include <filesystem>

namespace contexts {

/// Returns an unnamed context, with its secrets. The bootstrap servers are empty if the file has none.
/// Relative paths in the file become absolute. An error names the file and the line.
base::Result<api::Context> import_properties(const std::filesystem::path& file);

} // namespace contexts
