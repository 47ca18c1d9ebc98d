#include "platform/descriptor.h"

#include "base/assert.h"

#include <array>
#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace platform {

int close_descriptor(int descriptor) {
    return ::close(descriptor);
}

void close_on_exec(int descriptor) {
    ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
}

Descriptor duplicate_descriptor(int descriptor) {
    return Descriptor(::fcntl(descriptor, F_DUPFD_CLOEXEC, 0));
}

void redirect_descriptor(int target, int source) {
    ::dup3(source, target, O_CLOEXEC);
}

std::string descriptor_path(int descriptor) {
    return "/proc/self/fd/" + std::to_string(descriptor);
}

std::ptrdiff_t read_some(int descriptor, void* into, std::size_t size) {
    return ::read(descriptor, into, size);
}

std::ptrdiff_t read_some_at(int descriptor, void* into, std::size_t size, std::uint64_t position) {
    return ::pread(descriptor, into, size, static_cast<off_t>(position));
}

std::ptrdiff_t write_some(int descriptor, std::string_view data) {
    return ::write(descriptor, data.data(), data.size());
}

std::optional<std::int64_t> file_position(int descriptor) {
    struct stat status{};
    if (::fstat(descriptor, &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
    return ::lseek(descriptor, 0, SEEK_CUR);
}

bool set_file_position(int descriptor, std::int64_t position) {
    return ::lseek(descriptor, position, SEEK_SET) >= 0;
}

int wait_readable(std::span<Watch> watches, int timeout_ms) {
    std::array<pollfd, 8> events{};
    RIPARIUM_ASSERT(watches.size() <= events.size(), "too many descriptors");
    for (std::size_t i = 0; i < watches.size(); ++i) events[i] = {watches[i].descriptor, POLLIN, 0};

    const int ready = ::poll(events.data(), watches.size(), timeout_ms);
    for (std::size_t i = 0; i < watches.size(); ++i) watches[i].is_ready = events[i].revents != 0;
    return ready;
}

int wait_readable(int descriptor, int timeout_ms) {
    pollfd event{descriptor, POLLIN, 0};
    return ::poll(&event, 1, timeout_ms);
}

int wait_writable(int descriptor, int timeout_ms) {
    pollfd event{descriptor, POLLOUT, 0};
    return ::poll(&event, 1, timeout_ms);
}

Descriptor open_event() {
    return Descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
}

void set_event(int event) {
    ::eventfd_write(event, 1);
}

void clear_event(int event) {
    eventfd_t count = 0;
    ::eventfd_read(event, &count);
}

} // namespace platform
