#include "services/monitoring/machine.h"

#include <fstream>
#include <unistd.h>

namespace monitoring {

metrics::MachineStats read_machine_stats(platform::Disk& disk, const std::filesystem::path& folder) {
    metrics::MachineStats it;
    const std::pair<std::string_view, std::int64_t*> wanted[] = {
        {"MemTotal:", &it.total},    {"MemFree:", &it.free},  {"MemAvailable:", &it.available},
        {"Buffers:", &it.buffered},  {"Cached:", &it.cached}, {"SwapTotal:", &it.swap_total},
        {"SwapFree:", &it.swap_free}};
    std::ifstream memory("/proc/meminfo");
    for (std::string line; std::getline(memory, line);)
        for (const auto& [key, bytes] : wanted)
            if (line.starts_with(key)) *bytes = std::atoll(line.c_str() + key.size()) << 10;
    std::int64_t mapped = 0, resident = 0;
    std::ifstream("/proc/self/statm") >> mapped >> resident;
    it.resident = resident * ::sysconf(_SC_PAGESIZE);
    if (const auto space = disk.space(folder)) it.disk_free = static_cast<std::int64_t>(space->free);
    // As in df, blocks reserved for root count as neither used nor free.
    std::error_code error;
    if (const auto whole = std::filesystem::space(folder, error); !error)
        it.disk_used = static_cast<std::int64_t>(whole.capacity - whole.free);
    return it;
}

} // namespace monitoring
