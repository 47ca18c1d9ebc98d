#pragma once
// Descriptors of files, pipes and sockets. Any thread. A failure leaves its cause in errno, and no call is
// repeated after EINTR.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace platform {

inline constexpr int standard_input = 0, standard_output = 1, standard_error = 2;
/// A timeout that never expires.
inline constexpr int no_timeout = -1;

/// Returns 0, or -1 on failure. Prefer a Descriptor.
int close_descriptor(int descriptor);

/// Owns a descriptor, and closes it on destruction.
class Descriptor {
public:
    explicit Descriptor(int descriptor = -1) : descriptor_(descriptor) {}
    Descriptor(Descriptor&& other) noexcept : descriptor_(other.release()) {}
    Descriptor& operator=(Descriptor other) noexcept {
        std::swap(descriptor_, other.descriptor_);
        return *this;
    }
    ~Descriptor() {
        if (descriptor_ >= 0) close_descriptor(descriptor_);
    }

    int get() const { return descriptor_; }
    explicit operator bool() const { return descriptor_ >= 0; }
    /// The caller becomes the owner.
    int release() { return std::exchange(descriptor_, -1); }

private:
    int descriptor_;
};

struct Watch {
    int descriptor = -1;   ///< A negative one is ignored.
    bool is_ready = false; ///< It has input, has ended or has failed.
};

/// Stops child processes (a browser, a file manager) from inheriting the descriptor and keeping it open.
void close_on_exec(int descriptor);

/// Child processes do not inherit the copy.
Descriptor duplicate_descriptor(int descriptor);

/// Makes `target` refer to the file of `source`, atomically.
void redirect_descriptor(int target, int source);

/// Returns a short path by which this process can open the descriptor's file again.
std::string descriptor_path(int descriptor);

/// Returns the number of bytes, 0 at the end, or -1.
std::ptrdiff_t read_some(int descriptor, void* into, std::size_t size);

/// Like read_some(), but the descriptor's own position is neither used nor changed.
std::ptrdiff_t read_some_at(int descriptor, void* into, std::size_t size, std::uint64_t position);

/// Returns the number of bytes, or -1.
std::ptrdiff_t write_some(int descriptor, std::string_view data);

/// Returns nothing unless the descriptor is a regular file, and -1 if its position is unknown.
std::optional<std::int64_t> file_position(int descriptor);
bool set_file_position(int descriptor, std::int64_t position);

/// Waits for any of up to 8 descriptors. Returns how many are ready, 0 after the timeout, or -1.
int wait_readable(std::span<Watch> watches, int timeout_ms);
int wait_readable(int descriptor, int timeout_ms);
int wait_writable(int descriptor, int timeout_ms);

/// An event is readable from set_event() until clear_event(). Neither blocks.
Descriptor open_event();

/// Async-signal-safe.
void set_event(int event);
void clear_event(int event);

} // namespace platform
