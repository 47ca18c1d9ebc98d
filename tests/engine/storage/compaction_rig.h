#pragma once
// Helpers for the compaction tests: keyed records, a synchronous compaction, and a consumer's view of a log.

#include "kafka/storage/compaction/compaction.h"
#include "log_rig.h"

#include <map>

namespace test {

inline constexpr std::int64_t day = 86'400'000;

struct Record {
    std::string key;
    std::optional<std::string> value; ///< Empty for a tombstone.
    std::int64_t timestamp = 1'700'000'000'000;
    bool operator==(const Record&) const = default;
};

inline base::Buffer batch_with(const std::vector<Record>& records, records::BatchOptions options = {}) {
    records::BatchBuilder builder(options);
    for (const Record& record : records) {
        const auto value = record.value ? std::optional(base::as_bytes(*record.value)) : std::nullopt;
        builder.add(record.timestamp, base::as_bytes(record.key), value);
    }
    return std::move(builder).build();
}

inline std::vector<records::BatchHeader> headers(Log& log) {
    std::vector<records::BatchHeader> all;
    for (const auto& batch : batches(log, log.log_start_offset()))
        all.push_back(*records::parse_header(batch));
    return all;
}

/// All records by offset, without control records, as a consumer sees them.
inline std::map<std::int64_t, Record> contents(Log& log) {
    std::map<std::int64_t, Record> all;
    for (auto& bytes : batches(log, log.log_start_offset())) {
        auto reader = records::BatchReader::open(base::Buffer::of(std::move(bytes)));
        records::RecordView record;
        while (reader && !reader->header().control() && reader->next(record)) {
            const auto text = [](const auto& part) { return std::string(base::as_text(*part)); };
            all[record.offset] = {text(record.key),
                                  record.value ? std::optional(text(record.value)) : std::nullopt,
                                  record.timestamp};
        }
        if (!reader || reader->error()) return {};
    }

    return all;
}

/// The newest value of each key that has one.
inline std::map<std::string, std::string> table(const std::map<std::int64_t, Record>& records) {
    std::map<std::string, std::string> newest;
    for (const auto& [offset, record] : records) {
        if (record.value)
            newest[record.key] = *record.value;
        else
            newest.erase(record.key);
    }
    return newest;
}

struct CompactionFixture : LogFixture {
    CompactionFixture() {
        config.compact = true;
        config.delete_old = false;
        config.segment_bytes = 600;
        config.retention_ms = unlimited;
        clock.set_wall(1'700'000'000'000);
    }

    /// Compacts everything that is eligible, regardless of the dirty ratio. Returns the statistics or an
    /// error.
    Result<CompactionStats> compact(Log& log, Compaction::Options options = {}, std::uint64_t step = 100) {
        auto plan = log.compaction_plan(log.log_end_offset());
        if (!plan) return plan.error();
        if (!*plan) return CompactionStats();

        log.begin_compaction(**plan);
        Compaction compaction(disk, std::move(**plan), clock.wall_ms(), options);

        while (!compaction.done()) {
            auto cleaned = compaction.step(step);
            if (!cleaned) return cleaned.error();
            if (!*cleaned) continue;

            const auto work = log.swap_in(**cleaned);
            if (!work) return work.error();
            (*work)();
        }

        log.end_compaction(compaction.cleaned_to());
        return compaction.stats();
    }
};

} // namespace test
