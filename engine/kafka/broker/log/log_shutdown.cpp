#include "kafka/broker/log/log_shutdown.h"

#include "base/log.h"
#include "kafka/broker/controller_channel/controller_channel.h"

namespace broker {

void close_log_dir(std::unique_ptr<storage::LogDir> dir, ControllerChannel& channel,
                   std::vector<ClosingLog> closing) {
    std::vector<storage::Log*> logs;
    for (const ClosingLog& entry : closing) logs.push_back(entry.log.get());

    base::Result<> closed = channel.close_log();
    if (const auto others = dir->close_logs(logs); closed) closed = others;

    std::vector<storage::CheckpointRow> rows;
    for (const ClosingLog& entry : closing) {
        rows.push_back({entry.log->partition(), entry.log->recovery_point(), entry.high_watermark,
                        entry.log->log_start_offset()});
    }
    closing.clear();

    if (closed) closed = dir->close(rows, channel.broker_epoch());
    if (!closed)
        base::log::warn("storage", "the log directory was not closed cleanly: {}", closed.error().detail);
}

} // namespace broker
