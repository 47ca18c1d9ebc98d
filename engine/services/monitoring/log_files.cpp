#include "services/monitoring/log_files.h"

#include "kafka/records/control.h"
#include "kafka/storage/batch_scanner.h"

#include <fmt/format.h>

#include <algorithm>

namespace monitoring {

namespace {

api::StoredBatch batch_at(const storage::BatchScanner& scanner) {
    const records::BatchHeader& header = scanner.header();
    api::StoredBatch batch{static_cast<std::int64_t>(scanner.position()),
                           static_cast<std::int64_t>(header.total_size()),
                           header.base_offset,
                           header.last_offset(),
                           header.record_count,
                           header.max_timestamp,
                           header.partition_leader_epoch,
                           header.producer_id,
                           header.base_sequence,
                           std::string(records::name(header.codec()))};

    if (const auto marker = header.control() ? records::marker_in(scanner.buffer()) : std::nullopt)
        batch.control = marker->committed ? "COMMIT" : "ABORT";
    batch.transactional = header.transactional();
    batch.crc_matches = records::crc_matches(scanner.batch());
    return batch;
}

} // namespace

base::Result<> read_batches(const std::shared_ptr<platform::File>& file, std::int64_t from, std::int64_t size,
                            api::LogFilesResponse& response) {
    using Scanner = storage::BatchScanner;
    constexpr std::int64_t max_read_bytes = 32 << 20;

    for (Scanner scanner(file, static_cast<std::uint64_t>(from), static_cast<std::uint64_t>(size),
                         Scanner::Read::batches);
         ;) {
        const auto step = scanner.next();
        if (!step) return step.error();

        const auto position = static_cast<std::int64_t>(scanner.position());
        if (*step == Scanner::Step::torn) response.torn_at = position;
        if (*step != Scanner::Step::batch) break;

        if (response.batches.size() == api::ReadLogFiles::page || position - from > max_read_bytes) {
            response.next_position = position;
            break;
        }
        response.batches.push_back(batch_at(scanner));
    }

    return {};
}

void add_index_entries(base::Bytes offsets, base::Bytes times, api::LogFilesResponse& response) {
    const auto add = [&](std::vector<api::IndexEntry>& index, std::int32_t relative, std::int64_t value) {
        const std::int64_t offset = response.segment + relative;
        if (offset >= response.batches.front().base_offset && offset <= response.batches.back().last_offset)
            index.push_back({offset, value});
    };

    for (std::size_t at = 0; at + 8 <= offsets.size(); at += 8) {
        add(response.offset_index, base::load_be<std::int32_t>(&offsets[at]),
            base::load_be<std::int32_t>(&offsets[at + 4]));
    }
    for (std::size_t at = 0; at + 12 <= times.size(); at += 12) {
        add(response.time_index, base::load_be<std::int32_t>(&times[at + 8]),
            base::load_be<std::int64_t>(&times[at]));
    }
}

base::Result<api::LogFilesResponse> read_log_files(platform::Disk& disk, const std::filesystem::path& folder,
                                                   const api::ReadLogFiles& request) {
    api::LogFilesResponse response{folder.string()};
    if (!disk.exists(folder)) return response;
    const auto entries = disk.list_with_sizes(folder, ".log");
    if (!entries) return entries.error();
    for (const platform::DirectoryEntry& entry : *entries) {
        if (entry.name.ends_with(".log")) {
            response.segments.push_back(
                {std::atoll(entry.name.c_str()), static_cast<std::int64_t>(entry.size), entry.modified_ms});
        }
    }
    if (response.segments.empty()) return response;
    const auto requested =
        std::ranges::find(response.segments, request.segment, &api::SegmentFile::base_offset);
    const api::SegmentFile& segment =
        requested == response.segments.end() ? response.segments.back() : *requested;
    response.segment = segment.base_offset;
    const std::string stem = folder / fmt::format("{:020}", segment.base_offset);
    const auto file = disk.open(stem + ".log", platform::OpenMode::read);
    if (!file) return file.error();

    const std::int64_t from = segment.base_offset == request.segment
                                  ? std::clamp<std::int64_t>(request.position, 0, segment.size)
                                  : 0;
    if (const auto read = read_batches(*file, from, segment.size, response); !read) return read.error();
    if (response.batches.empty()) return response;
    const auto offsets = platform::read_file(disk, stem + ".index"),
               times = platform::read_file(disk, stem + ".timeindex");
    add_index_entries(offsets ? base::Bytes(*offsets) : base::Bytes(),
                      times ? base::Bytes(*times) : base::Bytes(), response);
    return response;
}

} // namespace monitoring
