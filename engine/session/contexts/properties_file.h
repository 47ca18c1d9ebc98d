#pragma once
// Reads a Java `client.properties` file or a kcat configuration. Any thread that may read files.

#include "api/contexts/context.h"
#include "base/result.h"

#include <filesystem>

namespace contexts {

/// Returns an unnamed context, with its secrets. The bootstrap servers are empty if the file has none.
/// Relative paths in the file become absolute. An error names the file and the line.
base::Result<api::Context> import_properties(const std::filesystem::path& file);

/// Parses the syntax of java.util.Properties. If the keys are those of librdkafka, values are taken
/// literally, as kcat does. Values are trimmed. An error starts with "line N".
base::Result<api::ClientProperties> parse_properties(std::string_view text);

/// Makes the file names in `properties` absolute. A name is relative to `folder` if the file exists there,
/// and otherwise to the working directory.
void make_paths_absolute(api::ClientProperties& properties, const std::filesystem::path& folder = {});

/// Whether the value must never be shown, logged or exported.
bool is_secret_property(std::string_view key, std::string_view value);

} // namespace contexts
