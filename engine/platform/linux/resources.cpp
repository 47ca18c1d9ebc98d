#include "platform/resources.h"

#include <cstdlib>
#include <fstream>
#include <malloc.h>
#include <string>
#include <string_view>
#include <sys/resource.h>
#include <unistd.h>

namespace platform {
namespace {

std::optional<CpuUsage> cpu_usage_of(int who) {
    rusage usage{};
    if (::getrusage(who, &usage) != 0) return std::nullopt;

    const auto microseconds = [](const timeval& time) { return time.tv_sec * 1'000'000 + time.tv_usec; };
    return CpuUsage{microseconds(usage.ru_utime), microseconds(usage.ru_stime)};
}

} // namespace

std::optional<CpuUsage> thread_cpu_usage() {
    return cpu_usage_of(RUSAGE_THREAD);
}

std::optional<CpuUsage> process_cpu_usage() {
    return cpu_usage_of(RUSAGE_SELF);
}

std::optional<std::int64_t> resident_bytes() {
    std::int64_t mapped_pages = 0, resident_pages = 0;
    if (!(std::ifstream("/proc/self/statm") >> mapped_pages >> resident_pages)) return std::nullopt;
    return resident_pages * ::sysconf(_SC_PAGESIZE);
}

MachineMemory machine_memory() {
    MachineMemory memory;
    const std::pair<std::string_view, std::int64_t*> wanted[] = {
        {"MemTotal:", &memory.total},    {"MemFree:", &memory.free},  {"MemAvailable:", &memory.available},
        {"Buffers:", &memory.buffered},  {"Cached:", &memory.cached}, {"SwapTotal:", &memory.swap_total},
        {"SwapFree:", &memory.swap_free}};

    std::ifstream file("/proc/meminfo");
    for (std::string line; std::getline(file, line);) {
        for (const auto& [key, bytes] : wanted)
            if (line.starts_with(key)) *bytes = std::atoll(line.c_str() + key.size()) << 10;
    }
    return memory;
}

void set_allocator_thresholds(int mmap_bytes, int trim_bytes) {
    (void)::mallopt(M_MMAP_THRESHOLD, mmap_bytes);
    (void)::mallopt(M_TRIM_THRESHOLD, trim_bytes);
}

void release_free_memory() {
    (void)::malloc_trim(0);
}

void raise_file_limit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur == limit.rlim_max) return;

    limit.rlim_cur = limit.rlim_max;
    (void)::setrlimit(RLIMIT_NOFILE, &limit);
}

} // namespace platform
