#include "session/contexts/files.h"

#include <array>
#include <cerrno>
#include <fstream>

namespace contexts {

base::Result<std::string> read_small_file(const std::filesystem::path& file, bool allow_pipe) {
    constexpr std::size_t max_bytes = 4 << 20;

    std::error_code error;
    const auto status = std::filesystem::status(file, error);
    if (status.type() == std::filesystem::file_type::not_found) return config_error("there is no such file");
    if (error) return config_error(error.message());
    if (!is_regular_file(status) && !(allow_pipe && is_fifo(status)))
        return config_error("it is not a regular file");

    std::ifstream stream(file, std::ios::binary);
    if (!stream) return config_error(std::system_category().message(errno));

    std::string content;
    std::array<char, 16 << 10> chunk;
    while (stream.read(chunk.data(), chunk.size()) || stream.gcount() > 0) {
        content.append(chunk.data(), static_cast<std::size_t>(stream.gcount()));
        if (content.size() > max_bytes) return config_error("it is larger than 4 MiB");
    }

    if (stream.bad()) return config_error("reading it failed");
    return content;
}

std::string environment(const char* name) {
    const char* const value = std::getenv(name);
    return value ? value : "";
}

} // namespace contexts
