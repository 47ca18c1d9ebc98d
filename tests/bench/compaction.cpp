// riparium_compaction_bench FOLDER [MEGABYTES] compares the compaction speed of a log with a plain copy of
// its bytes. About half of the records are the latest of their key.

#include "kafka/storage/compaction/compaction.h"
#include "kafka/records/builder.h"
#include "kafka/storage/log.h"
#include "platform/posix_disk.h"

#include "base/rng.h"

#include <cstdio>
#include <cstdlib>

namespace {

using namespace storage;
using Seconds = std::chrono::duration<double>;

double since(base::Instant begun) {
    return Seconds(std::chrono::steady_clock::now() - begun).count();
}

void fill(Log& log, std::uint64_t bytes) {
    base::Rng rng(1);
    const std::vector<base::Byte> value(200, 'x');
    const std::uint64_t keys = bytes / 250 / 2;

    while (log.size() < bytes) {
        records::BatchBuilder builder;
        for (int i = 0; i < 64; ++i) {
            const std::uint64_t key = rng.below(keys);
            const base::Bytes name(reinterpret_cast<const base::Byte*>(&key), sizeof(key));
            builder.add(1000, name, base::Bytes(value));
        }

        base::Buffer batch = std::move(builder).build();
        const auto header = *records::parse_header(batch.bytes());
        log.append(std::move(batch), header, LeaderEpoch(0));
        if (!log.write_staged()) std::exit(1);
    }
}

double copy(Disk& disk, const fs::path& folder, const CompactionPlan& plan) {
    const auto begun = std::chrono::steady_clock::now();

    auto to = *disk.open(folder / "copy", OpenMode::truncate);
    std::uint64_t at = 0;
    std::vector<base::Byte> chunk(1U << 20U);

    for (const auto& source : plan.sources) {
        auto from = *disk.open(folder / offset_file_name(source.base, ".log"), OpenMode::read);
        for (std::uint64_t position = 0; position < source.size;) {
            const std::size_t got = *from->pread(chunk, position);
            const base::Bytes part = base::Bytes(chunk).first(got);
            if (!to->pwritev({&part, 1}, at)) std::exit(1);

            position += got;
            at += got;
        }
    }

    if (!to->fdatasync()) std::exit(1);
    return since(begun);
}

} // namespace

int main(int count, char** arguments) {
    if (count < 2) return std::fprintf(stderr, "riparium_compaction_bench FOLDER [MEGABYTES]\n"), 2;

    const std::uint64_t bytes = (count > 2 ? std::strtoull(arguments[2], nullptr, 10) : 500) << 20U;
    platform::PosixDisk disk;
    const base::SystemClock clock;
    const fs::path folder = fs::path(arguments[1]) / "bench-0";

    LogConfig config;
    config.compact = true;
    config.segment_bytes = 64 << 20;
    auto log = *Log::open(disk, clock, folder, {"bench", base::PartitionIndex(0)}, config, {});
    fill(*log, bytes);

    auto plan = *log->compaction_plan(log->log_end_offset());
    const double copied = copy(disk, folder, *plan);

    log->begin_compaction(*plan);
    const auto begun = std::chrono::steady_clock::now();
    Compaction compaction(disk, std::move(*plan), clock.wall_ms(), {});
    while (!compaction.done()) {
        const auto step = compaction.step(4U << 20U);
        if (!step) return std::fprintf(stderr, "%s\n", step.error().detail.c_str()), 1;
        if (*step) (*log->swap_in(**step))();
    }
    const double took = since(begun);

    const CompactionStats& stats = compaction.stats();
    const double megabytes = static_cast<double>(stats.bytes_before) / 1e6;
    std::printf("compacted %.0f MB to %.0f MB: %.0f MB/s, %.2f million records/s; a plain copy: %.0f MB/s, "
                "ratio %.2f\n",
                megabytes, static_cast<double>(stats.bytes_after) / 1e6, megabytes / took,
                static_cast<double>(stats.records_before) / 1e6 / took, megabytes / copied, copied / took);

    (void)remove_tree(disk, folder);
}
