#pragma once
// A small log with several segments, leader epochs and transactions, and the steps of tiered storage.

#include "kafka/records/control.h"
#include "kafka/storage/tiered/log_tiering.h"
#include "log_rig.h"

#include <QString>

namespace test {

/// A tiered log with two one-record batches per segment.
struct TieredLog : LogFixture {
    static constexpr int history = 9;
    std::unique_ptr<Log> log;

    explicit TieredLog(bool tiered = true) {
        config.segment_bytes = 170;
        config.remote_storage = tiered;
        config.local_retention_bytes = 1;
        log = open();
    }
    /// Producer 7 writes offset 0, 8 leaves a transaction open at 1, and 9 aborts one from 2 to 3.
    static base::Buffer batch_at(int offset) {
        if (offset == 3) return records::build_marker({false, 4}, 9, 0, 1003);
        records::BatchOptions options;
        options.transactional = offset == 1 || offset == 2;
        options.producer_id = 7 + offset;
        options.producer_epoch = 0;
        options.base_sequence = 0;
        return batch_of(1, "x", 1000 + offset, options);
    }
    /// Writes the offsets below `end` in one call. The leader epoch changes every three offsets.
    TieredLog& fill(int end = history) {
        for (int offset = 0; offset < end; ++offset) stage(*log, batch_at(offset), offset / 3);
        (void)log->write_staged();
        return *this;
    }
    static std::vector<Byte> producers_at(int end) {
        return TieredLog().fill(end).log->producers().encode_snapshot();
    }
    static TierCheckpoint state_at(int offset) {
        return {Offset(0), Offset(offset), *EpochCache::decode("0\n3\n0 0\n1 3\n2 6\n"),
                producers_at(offset)};
    }
    /// The description of a log that lacks nothing but its first local segments.
    static QString intact(int local_start, int end = history) {
        return QString("0 %1 %2 epochs 0:0 1:3%3 producers ok")
            .arg(local_start)
            .arg(end)
            .arg(end > 6 ? " 2:6" : "");
    }
    QString described() const {
        if (!log) return "not open";
        const auto end = static_cast<int>(log->log_end_offset().value);
        std::string text = fmt::format("{} {} {} epochs", log->log_start_offset().value,
                                       log->local_log_start_offset().value, end);
        for (const auto& entry : log->epochs())
            text += fmt::format(" {}:{}", entry.epoch.value, entry.start.value);
        if (log->producers().encode_snapshot() == producers_at(end)) text += " producers ok";
        return QString::fromStdString(text);
    }

    Result<LogTiering::Job> begin_offload(int below) {
        log->tiering().set_deletable_below(Offset(below));
        return log->tiering().begin_local_retention(log->log_end_offset());
    }
    bool complete(const Result<LogTiering::Job>& job) {
        if (!job || !*job) return false;
        (*job)->run();
        const auto deleted = log->tiering().finish();
        if (deleted && deleted->work) deleted->work();
        return deleted.has_value();
    }
    bool offload(int below) { return complete(begin_offload(below)); }
    Result<SegmentUpload> upload(int base) { return (*log->tiering().upload_job(Offset(base)))(); }
    /// Crashes and opens the log as a broker does, without knowing that the topic is tiered.
    void crash(bool power_loss = false, base::Rng* rng = nullptr) {
        log.reset();
        disk.heal();
        if (power_loss) disk.power_cut(rng);
        config = {};
        log = open();
    }
};

} // namespace test
