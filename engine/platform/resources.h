#pragma once
// The use and the limits of CPU, memory and descriptors. Any thread.

#include <cstdint>
#include <optional>

namespace platform {

struct CpuUsage {
    std::int64_t user_us = 0;
    std::int64_t system_us = 0;
};

/// In bytes. A value that cannot be read is 0.
struct MachineMemory {
    std::int64_t total = 0, free = 0, available = 0;
    std::int64_t buffered = 0, cached = 0;
    std::int64_t swap_total = 0, swap_free = 0;
};

/// The totals since the calling thread, or this process, started.
std::optional<CpuUsage> thread_cpu_usage();
std::optional<CpuUsage> process_cpu_usage();

/// The physical memory that this process uses.
std::optional<std::int64_t> resident_bytes();
MachineMemory machine_memory();

/// Makes the allocator serve blocks below `mmap_bytes` from its heap, and keep up to `trim_bytes` of freed
/// memory.
void set_allocator_thresholds(int mmap_bytes, int trim_bytes);

/// Returns the allocator's free pages to the system, also those between blocks in use. Other threads that
/// allocate can wait for some milliseconds.
void release_free_memory();

/// Raises the limit of open files as far as allowed. Every active log holds one, so the usual 1024 is too
/// low.
void raise_file_limit();

} // namespace platform
