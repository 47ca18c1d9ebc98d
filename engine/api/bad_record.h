#pragma once
// Builds the records that test a consumer's handling of bad input. Pure functions.

#include "api/commands/record_commands.h"

namespace api {

enum class BadRecordKind { duplicate, corrupt, unknown_schema };

struct BadRecord {
    BadRecordKind kind = BadRecordKind::duplicate;
    std::string topic;
    std::optional<std::int32_t> partition; ///< If unset, that of the topic's newest record.
};

/// The scan whose records make_bad_record() needs.
inline ScanRecords newest_record_scan(const BadRecord& bad) {
    ScanRecords scan{
        .topic = bad.topic, .start = FromNewest{RecordOrder::time}, .limit = 1, .read_committed = true};
    if (bad.partition) scan.partitions = {*bad.partition};
    return scan;
}

/// `scanned` is ordered oldest first. Returns nullopt if there is no record to duplicate.
inline std::optional<ProduceRecord> make_bad_record(const BadRecord& bad,
                                                    const std::vector<Record>& scanned) {
    using Data = std::vector<base::Byte>;
    const auto copy = [](const std::optional<base::Buffer>& from) {
        return from ? std::optional(Data(from->bytes().begin(), from->bytes().end())) : std::nullopt;
    };

    const Record* newest = scanned.empty() ? nullptr : &scanned.back();
    ProduceRecord record{.topic = bad.topic, .partition = newest ? newest->partition : bad.partition};
    record.key = newest ? copy(newest->key) : Data{'b', 'a', 'd'}; // A compacted topic requires a key.

    switch (bad.kind) {
    case BadRecordKind::duplicate:
        if (!newest) return std::nullopt;
        record.value = copy(newest->value);
        record.headers = newest->headers;
        break;
    case BadRecordKind::corrupt:
        // 0xFF is invalid in UTF-8, is no registry's magic byte, and never ends a varint.
        record.value = Data(3, 0xFF);
        break;
    case BadRecordKind::unknown_schema:
        // Confluent's magic byte, the highest schema ID, Protobuf's message index and one byte of payload.
        record.value = Data{0, 0x7F, 0xFF, 0xFF, 0xFF, 0, 0};
        break;
    }
    return record;
}

} // namespace api
