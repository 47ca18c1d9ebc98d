#pragma once
// The differences between two records, as they are displayed. Pure; any thread. The cost is linear in their
// size.

#include "api/commands/record_commands.h"
#include "serde/decoder.h"

namespace api {

struct DecodedRecord {
    Record record;
    serde::Decoded key, value; ///< Ignored if that part of the record is null.
};

struct RecordChange {
    enum class Part { key, value, header };
    Part part = Part::value;
    /// As a filter names it: "key", "key.id", "$", "$.items[0].sku" or "headers.source".
    std::string path;
    /// About 400 bytes around the difference. `before` is unset if it was added, and `after` if it was
    /// removed. A null key or value is unset too.
    std::optional<std::string> before, after;
};

struct RecordDiff {
    std::vector<RecordChange> changes; ///< Those of the key, then the value, then the headers.
    bool is_truncated = false;         ///< There are more changes than the limit.
};

/// JSON is compared field by field, whichever format it was decoded from.
RecordDiff diff_records(const DecodedRecord& before, const DecodedRecord& after, std::size_t limit = 1000);

} // namespace api
