#pragma once
// What the comparison of an application's outputs with its inputs has found. These are facts: the verdict
// decides which of them fail a scenario. Values; any thread. Source: decision 0177.

#include "features/scenarios/api/text.h"

#include <map>

namespace scenarios {

/// Offsets by partition. A missing partition has the offset 0.
using PartitionOffsets = std::map<std::int32_t, std::int64_t>;

/// Where a record is stored.
struct RecordPlace {
    std::string topic{};
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    std::int64_t timestamp_ms = -1; ///< The record's own, in wall time. An output may have that of its input.
    bool operator==(const RecordPlace&) const = default;
};

/// One input that was not processed correctly. The lines of a listing have no place.
struct Violation {
    std::optional<RecordPlace> input{};
    std::vector<RecordPlace> outputs{}; ///< See the members of Findings.
    /// In the first sample: the record's place, key and value, or the listed ID.
    Text description{};
    bool is_overtaken = false; ///< A later input of its partition has an output. Set for missing inputs.
};

struct Violations {
    static constexpr std::size_t max_samples = 200;

    std::int64_t count = 0;
    /// In the order of the inputs' timestamps. They start with the first violation, and are spread evenly
    /// over all.
    std::vector<Violation> samples{};
};

struct Findings {
    /// The inputs that must have an output. Without inputs, it is the number of different IDs in the output.
    std::int64_t inputs = 0;
    std::int64_t outputs = 0;
    /// Inputs that were deleted before they could be compared, or whose outputs compaction has removed.
    std::int64_t excused = 0;
    std::int64_t deleted_on_purpose = 0; ///< How many of them a step has deleted as its fault.

    Violations missing{};        ///< `outputs` has what remains of a fan-out.
    std::int64_t incomplete = 0; ///< How many of the missing inputs have a part of their outputs.
    /// Some other inputs have fewer outputs than the rest, and nothing shows whether that is intended.
    bool has_unexplained_variation = false;
    /// The count is that of the surplus outputs. `outputs` has the original and then its copy.
    Violations duplicated{};
    Violations aborted{}; ///< Inputs of aborted transactions that have `outputs`.

    /// `input` was overtaken. `outputs` has its output, and then that of the later input.
    Violations reordered{};
    Violations spread{};  ///< Keys whose outputs have one key, but several partitions. `outputs` has two.
    Violations unkeyed{}; ///< The same for outputs without a key.
    /// How many pairs of records could show their order. If it is 0, the order was not tested.
    std::int64_t ordered_pairs = 0;

    Violations dead_lettered{}; ///< Good inputs whose only `outputs` are in the dead letter topic.
    Violations dropped{};       ///< Unreadable inputs that the dead letter topic lacks, if there is one.

    /// With a count field, these replace all of the above. They count keys. `input` is the key's last input,
    /// and `outputs` has its last count.
    Violations undercounted{}, overcounted{};

    std::vector<Text> not_covered{}; ///< What this comparison could not show, in whole sentences.
    /// If not empty, the options do not fit the records, and the other members mean nothing. It makes the
    /// run invalid, unless a later comparison succeeds.
    Text mismatch{};

    bool is_advancing = false; ///< Missing outputs were still arriving when the wait for them ended.

    /// The violations that later outputs can still remove.
    std::int64_t awaited() const { return missing.count + undercounted.count + dropped.count; }
    bool is_complete() const { return mismatch.empty() && awaited() == 0 && !has_unexplained_variation; }

    std::vector<Violations*> all_violations() {
        return {&missing, &duplicated,    &aborted, &reordered,    &spread,
                &unkeyed, &dead_lettered, &dropped, &undercounted, &overcounted};
    }
};

} // namespace scenarios
