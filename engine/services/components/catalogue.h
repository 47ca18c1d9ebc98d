// The managed components: existing programs that Riparium installs for the user and supervises. Constant
// data; any thread.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace components {

inline constexpr std::string_view aws_emulator = "aws-emulator";

struct Component {
    std::string_view name;    ///< As on the command line.
    std::string_view program; ///< The program's own name, such as "MiniStack".
    std::string_view version, licence, summary;
    std::int64_t download_bytes = 0, installed_bytes = 0; ///< Approximate.
    /// A pip requirements file. Each line is `name==version`, its `--hash` options, and `# SIZE` in bytes.
    std::string_view requirements;
};

std::span<const Component> catalogue();
/// Returns null if there is no such component.
const Component* find_component(std::string_view name);

} // namespace components
