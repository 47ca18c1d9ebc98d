#include "services/monitoring/machine.h"

#include "platform/resources.h"

namespace monitoring {

metrics::MachineStats read_machine_stats(platform::Disk& disk, const std::filesystem::path& folder) {
    const platform::MachineMemory memory = platform::machine_memory();
    metrics::MachineStats it;
    it.total = memory.total;
    it.free = memory.free;
    it.available = memory.available;
    it.buffered = memory.buffered;
    it.cached = memory.cached;
    it.swap_total = memory.swap_total;
    it.swap_free = memory.swap_free;
    it.resident = platform::resident_bytes().value_or(0);

    if (const auto space = disk.space(folder)) it.disk_free = static_cast<std::int64_t>(space->free);
    // As in df, blocks reserved for root count as neither used nor free.
    std::error_code error;
    if (const auto whole = std::filesystem::space(folder, error); !error)
        it.disk_used = static_cast<std::int64_t>(whole.capacity - whole.free);
    return it;
}

} // namespace monitoring
