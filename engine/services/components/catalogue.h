// The managed components: existing programs that Riparium installs for the user and supervises. Constant
// data; any thread.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace components {

inline constexpr std::string_view aws_emulator = "aws-emulator";
inline constexpr std::string_view connect_worker = "connect";
inline constexpr std::string_view sql_server = "sql";
inline constexpr std::string_view connect_version = "4.3.1";
inline constexpr std::string_view connect_licence =
    "Apache-2.0 (its libraries: Apache-2.0, EPL-2.0, CDDL, BSD, MIT)";

struct Component {
    std::string_view name;    ///< As on the command line.
    std::string_view program; ///< The program's own name, such as "MiniStack".
    std::string_view version, licence, summary;
    std::int64_t download_bytes = 0, installed_bytes = 0; ///< Approximate.
    /// A pip requirements file. Each line is `name==version`, its `--hash` options, and `# SIZE` in bytes.
    std::string_view requirements;
    /// For a Java component: the folders of Riparium's sources for it, below engine/java. Its jars are
    /// pinned in the lock file that has the component's name.
    std::vector<std::string_view> java_modules{};
};

std::span<const Component> catalogue();
/// Returns null if there is no such component.
const Component* find_component(std::string_view name);

} // namespace components
