#pragma once
// Helpers for code that makes POSIX file calls itself. Any thread.

#include "kafka/storage/disk/disk.h"

#include <unistd.h>
#include <utility>

namespace storage {

/// Owns a file descriptor and closes it on destruction.
class Descriptor {
public:
    explicit Descriptor(int fd) : fd_(fd) {}
    ~Descriptor() {
        if (fd_ >= 0) ::close(fd_);
    }
    Descriptor(Descriptor&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
    Descriptor& operator=(Descriptor&& other) noexcept {
        std::swap(fd_, other.fd_);
        return *this;
    }
    int get() const { return fd_; }

private:
    int fd_;
};

/// Returns KAFKA_STORAGE_ERROR with "cannot DOING PATH", the meaning of the errno value `code` and a remedy.
Error io_error(std::string_view doing, const fs::path& path, int code);

/// Wraps an open file. `path` is used in error messages.
std::shared_ptr<File> adopt_file(Descriptor fd, fs::path path);

} // namespace storage
