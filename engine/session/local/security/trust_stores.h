#pragma once
// Makes a child process trust Riparium's CAs in addition to the public ones, because MSK's brokers have
// publicly trusted certificates. Any thread that may block.

#include "base/result.h"

#include <filesystem>
#include <map>

namespace local {

/// Writes trust stores with the PEM certificates `authorities` into an existing folder. Returns the
/// environment variables that name them for OpenSSL, Python, Go, Node.js and Java, and RIPARIUM_CA for other
/// clients. Fails if a file cannot be written.
base::Result<std::map<std::string, std::string>> write_trust_stores(const std::filesystem::path& folder,
                                                                    const std::string& authorities);

} // namespace local
