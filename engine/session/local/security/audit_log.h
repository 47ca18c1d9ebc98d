#pragma once
// The audit log of denied and granted access: `audit.jsonl` in the data folder, in the format of `ripariumctl
// cluster events`. It rotates to `audit.1.jsonl`, `audit.2.jsonl` and so on. Brokers report a repeated denial
// at most once per second (kafka/node/refusals.h) and the number of files is limited, so clients cannot fill
// the disk. Thread: the control thread submits, and the disk pool writes.

#include "api/events/events.h"
#include "platform/disk.h"

#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace local {

inline constexpr const char* audit_log_name = "audit.jsonl";

class AuditLog {
public:
    struct Limits {
        std::uint64_t file_bytes = 4 << 20;
        int files = 4; ///< The number of files kept, including the current one.
    };
    AuditLog(platform::Disk& disk, std::filesystem::path folder, Limits limits)
        : disk_(disk), folder_(std::move(folder)), limits_(limits) {}

    /// Formats the AccessRefused events, and ignores all others.
    static std::string lines_of(const std::vector<api::Event>& events);
    static std::string line_of(const api::AccessGranted& grant, std::int64_t time_ms);
    /// Blocks; thread-safe. An error names the file that could not be written.
    base::Result<> append(const std::string& lines);

private:
    std::filesystem::path file(int number) const;
    base::Result<> roll();

    platform::Disk& disk_;
    const std::filesystem::path folder_;
    const Limits limits_;
    std::mutex mutex_;
};

} // namespace local
