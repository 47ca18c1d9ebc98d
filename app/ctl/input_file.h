#pragma once
// Reads a file that the user names. Thread: main.

#include "base/result.h"

namespace ctl {

/// "-" is standard input. The error is the end of a sentence, such as "it is larger than 1 MiB."
base::Result<std::string> read_input_file(const std::string& path, std::size_t max_mib);

} // namespace ctl
