// The bytes of a spool segment. A record is a CRC-32C, its size, its arrival time and its data. Pure; any
// thread.
#pragma once

#include "base/bytes.h"
#include "features/pipelines/firehose/record.h"

#include <optional>
#include <vector>

namespace pipelines {

void append_spool_record(std::vector<base::Byte>& out, std::string_view data, base::TimestampMs arrival);

struct SpoolRecords {
    std::vector<FirehoseRecord> records; ///< Damaged records leave gaps in the offsets.
    std::int64_t end_offset = 0;
};

/// Returns the intact records, including those after damaged bytes. Records do not store their offsets, so
/// damaged bytes count as the most records that they can have held. No record then gets a lower offset than
/// it had, which could mark it as delivered.
///
/// `end_offset` is unknown only for the last segment after a restart. An incomplete record at its end was
/// never acknowledged, and leaves no gap.
SpoolRecords parse_spool_records(base::Bytes bytes, std::int64_t first_offset,
                                 std::optional<std::int64_t> end_offset);

} // namespace pipelines
