#include "app/ctl/input_file.h"

#include <fmt/format.h>
#include <fstream>
#include <iostream>

namespace ctl {

base::Result<std::string> read_input_file(const std::string& path, std::size_t max_mib) {
    std::ifstream file;
    if (path != "-") file.open(path, std::ios::binary);
    std::istream& in = path == "-" ? std::cin : file;

    std::string text((max_mib << 20) + 1, '\0');
    in.read(text.data(), std::ssize(text));
    if (!in.eof()) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           in ? fmt::format("it is larger than {} MiB.", max_mib)
                              : "it is missing or not a readable file.");
    }
    return text.substr(0, static_cast<std::size_t>(in.gcount()));
}

} // namespace ctl
