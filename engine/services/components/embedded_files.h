// Text files that are compiled into the program. See riparium_embed() in packaging/cmake.
#pragma once

#include <span>
#include <string_view>

namespace components {

/// The files of aws_emulator/.
extern const std::string_view aws_emulator_requirements, aws_emulator_launcher, aws_emulator_security_groups;

struct EmbeddedFile {
    std::string_view path; ///< Relative to the embedded folder.
    std::string_view content;
};
/// The lock files and the Java sources of all services.
extern const std::span<const EmbeddedFile> java_files;

} // namespace components
