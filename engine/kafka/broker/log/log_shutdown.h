#pragma once
// The clean shutdown of a broker's log directory. Thread: the disk pool, because it blocks.

#include "kafka/storage/log.h"
#include "kafka/storage/log_dir.h"

namespace broker {

class ControllerChannel;

struct ClosingLog {
    std::unique_ptr<storage::Log> log;
    base::Offset high_watermark;
};

/// Closes the logs and the channel's metadata log, writes the checkpoints and releases the directory. A
/// failure is logged.
void close_log_dir(std::unique_ptr<storage::LogDir> dir, ControllerChannel& channel,
                   std::vector<ClosingLog> closing);

} // namespace broker
