#include "kafka/client/log_position.h"

#include <algorithm>
#include <fmt/format.h>

namespace client {

std::optional<std::int64_t> PositionCheck::truncated_to(std::int64_t offset) const {
    if (offset <= log_start) return std::nullopt;
    if (epoch_end && *epoch_end < offset) return std::max(*epoch_end, log_start);

    // Without an epoch, any record of the shorter log may be new.
    if (!epoch_end && high_watermark < offset) return log_start;
    return std::nullopt;
}

std::int64_t PositionCheck::resume_offset(std::int64_t offset) const {
    return truncated_to(offset).value_or(std::max(offset, log_start));
}

std::string describe_position_change(const std::string& topic, const LogPosition& position,
                                     std::int64_t resume_offset) {
    if (resume_offset > position.offset) {
        return fmt::format(
            "Offsets {} to {} of {}-{} were deleted before they were read. Check the topic's retention.",
            position.offset, resume_offset - 1, topic, position.partition);
    }

    return fmt::format(
        "The log of {}-{} was truncated below offset {}, as after a lost volume or an unclean leader "
        "election, or it never reached that offset. Any unread records that it dropped are lost. Reading "
        "continues at offset {}.",
        topic, position.partition, position.offset, resume_offset);
}

} // namespace client
