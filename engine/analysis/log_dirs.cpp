#include "analysis/log_dirs.h"

#include "api/rows/row_store.h"

#include <algorithm>
#include <cmath>

namespace api {

std::vector<LogDirRow> log_dirs_of(const BrokerRow& broker) {
    if (!broker.log_dirs.empty()) return broker.log_dirs;
    return {{.used = broker.disk_used, .size = broker.disk_size, .cordoned = broker.cordoned}};
}

std::vector<LogDirRow> distinct_volumes(const std::vector<LogDirRow>& log_dirs) {
    std::vector<LogDirRow> volumes;
    for (const LogDirRow& log_dir : log_dirs) {
        const auto is_same = [&](const LogDirRow& other) {
            return other.size == log_dir.size && other.used == log_dir.used;
        };
        if (log_dir.size > 0 && std::ranges::none_of(volumes, is_same)) volumes.push_back(log_dir);
    }

    return volumes;
}

double volume_usage(const LogDirRow& log_dir) {
    return log_dir.size > 0 ? static_cast<double>(log_dir.used) / static_cast<double>(log_dir.size) : 0;
}

const LogDirRow* failed_log_dir(const std::vector<LogDirRow>& log_dirs) {
    for (const LogDirRow& log_dir : log_dirs)
        if (!log_dir.error.empty()) return &log_dir;
    return nullptr;
}

Text log_dir_text(const LogDirRow& log_dir) {
    if (!log_dir.error.empty()) return Text("%1: offline (%2)", log_dir.path, log_dir.error);

    Text usage("%1: size not reported", log_dir.path);
    if (log_dir.size > 0) {
        usage = Text("%1: %2 of %3 used (%4%)", log_dir.path, Text::bytes(log_dir.used),
                     Text::bytes(log_dir.size), std::llround(100 * volume_usage(log_dir)));
    }

    return log_dir.cordoned ? Text("%1, cordoned", usage) : usage;
}

std::optional<std::int64_t> hidden_replicas(const RowStore& rows) {
    if (const auto& external = rows.cluster.external) {
        const auto status = external->data.find(DataKind::log_sizes);
        if (status != external->data.end() && status->second.availability == Availability::not_authorized)
            return std::nullopt;
    }

    std::int64_t count = 0;
    for (const auto& [key, broker] : rows.brokers) count += broker.hidden_replicas;
    return count;
}

Text partial_view_text(const RowStore& rows) {
    if (hidden_replicas(rows) == 0) return {};
    return Text("This covers only the topics that you may describe. The effect on the others is unknown.");
}

} // namespace api
