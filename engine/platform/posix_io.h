#pragma once
// Helpers for code that makes POSIX file calls itself. Any thread.

#include "platform/descriptor.h"
#include "platform/disk.h"

namespace platform {

/// Returns KAFKA_STORAGE_ERROR with "cannot DOING PATH", the meaning of the errno value `code` and a remedy.
Error io_error(std::string_view doing, const fs::path& path, int code);

/// Wraps an open file. `path` is used in error messages.
std::shared_ptr<File> adopt_file(Descriptor fd, fs::path path);

} // namespace platform
