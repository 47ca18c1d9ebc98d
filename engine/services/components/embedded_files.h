// Text files that are compiled into the program. See riparium_embed() in packaging/cmake.
#pragma once

#include <span>
#include <string_view>

namespace components {

struct EmbeddedFile {
    std::string_view path; ///< Relative to the embedded folder.
    std::string_view content;
};
/// The lock files and the Java sources of all services.
extern const std::span<const EmbeddedFile> java_files;
/// The lock file and the sources in engine/python.
extern const std::span<const EmbeddedFile> aws_emulator_files;

} // namespace components
