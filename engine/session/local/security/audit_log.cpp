#include "session/local/security/audit_log.h"

#include "session/local/control/rows_json.h"
#include "session/local/control/security_json.h"

#include <array>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

namespace local {

std::string AuditLog::lines_of(const std::vector<api::Event>& events) {
    std::string lines;
    for (const api::Event& event : events) {
        if (std::holds_alternative<api::AccessRefused>(event.body))
            lines += boost::json::serialize(event_json(event)) + '\n';
    }
    return lines;
}

std::string AuditLog::line_of(const api::AccessGranted& grant, std::int64_t time_ms) {
    boost::json::object line = grant_json(grant);
    line["time_ms"] = time_ms;
    return boost::json::serialize(line) + '\n';
}

std::filesystem::path AuditLog::file(int number) const {
    return folder_ / (number == 0 ? std::string(audit_log_name) : fmt::format("audit.{}.jsonl", number));
}

base::Result<> AuditLog::roll() {
    if (const auto removed = disk_.remove(file(limits_.files - 1)); !removed) return removed;
    for (int number = limits_.files - 2; number >= 0; --number) {
        if (disk_.exists(file(number)))
            if (const auto moved = disk_.rename(file(number), file(number + 1)); !moved) return moved;
    }
    return {};
}

base::Result<> AuditLog::append(const std::string& lines) {
    if (lines.empty()) return {};

    const std::lock_guard lock(mutex_);
    auto opened = disk_.open(file(0), platform::OpenMode::create);
    if (!opened) return opened.error();
    auto size = (*opened)->size();
    if (!size) return size.error();

    if (*size > 0 && *size + lines.size() > limits_.file_bytes) {
        opened->reset();
        if (const auto rolled = roll(); !rolled) return rolled;
        opened = disk_.open(file(0), platform::OpenMode::create);
        if (!opened) return opened.error();
        size = 0;
    }

    using std::filesystem::perms;
    std::error_code not_a_real_disk;
    if (*size == 0) // The log contains user and topic names.
        std::filesystem::permissions(file(0), perms::owner_read | perms::owner_write, not_a_real_disk);

    const std::array<base::Bytes, 1> parts{base::as_bytes(lines)};
    return (*opened)->pwritev(parts, *size);
}

} // namespace local
