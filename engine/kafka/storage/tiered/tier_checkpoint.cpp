#include "kafka/storage/tiered/tier_checkpoint.h"

#include "base/crc32c.h"

#include <algorithm>

namespace storage {
namespace {
namespace tier_layout {
constexpr std::size_t version = 4, log_start = 6, local_start = 14, epochs_size = 22, epochs = 26;
}
} // namespace

std::vector<Byte> TierCheckpoint::encode() const {
    const std::string text = epochs.encode();
    std::vector<Byte> out(tier_layout::epochs + text.size() + producer_snapshot.size());

    base::store_be(&out[tier_layout::log_start], log_start.value);
    base::store_be(&out[tier_layout::local_start], local_start.value);
    base::store_be(&out[tier_layout::epochs_size], static_cast<std::uint32_t>(text.size()));

    Byte* const rest = std::ranges::copy(base::as_bytes(text), &out[tier_layout::epochs]).out;
    std::ranges::copy(producer_snapshot, rest);

    base::store_be(out.data(), base::crc32c(Bytes(out).subspan(tier_layout::version)));
    return out;
}

std::optional<TierCheckpoint> TierCheckpoint::decode(Bytes bytes) {
    if (bytes.size() < tier_layout::epochs ||
        base::load_be<std::int16_t>(&bytes[tier_layout::version]) != 0 ||
        base::load_be<std::uint32_t>(bytes.data()) != base::crc32c(bytes.subspan(tier_layout::version)))
        return std::nullopt;

    const base::Offset start(base::load_be<std::int64_t>(&bytes[tier_layout::log_start]));
    const base::Offset local(base::load_be<std::int64_t>(&bytes[tier_layout::local_start]));
    const auto size = base::load_be<std::uint32_t>(&bytes[tier_layout::epochs_size]);
    const Bytes rest = bytes.subspan(tier_layout::epochs);
    if (start.value < 0 || local < start || size > rest.size()) return std::nullopt;

    auto cache = EpochCache::decode(base::as_text(rest.first(size)));
    if (!cache) return std::nullopt;
    return TierCheckpoint{start, local, std::move(*cache), {rest.begin() + size, rest.end()}};
}

TierCheckpointJob::TierCheckpointJob(Disk& disk, fs::path folder, TierCheckpoint checkpoint,
                                     SnapshotJob snapshot)
    : disk_(disk), folder_(std::move(folder)), checkpoint_(std::move(checkpoint)),
      snapshot_(std::move(snapshot)) {}

void TierCheckpointJob::run() {
    if (cancelled_) return;

    // The name is unique, because a cancelled job may still be running beside its successor.
    static std::atomic<std::uint64_t> next_id = 0;
    fs::path temporary = folder_ / tier_checkpoint_file;
    temporary += std::to_string(next_id++) + ".tmp";

    result_ = write(temporary);
    if (result_) result_ = commit(temporary);
    if (result_) result_ = disk_.sync_folder(folder_);
    if (!result_) (void)disk_.remove(temporary);
}

Result<> TierCheckpointJob::write(const fs::path& temporary) {
    if (snapshot_) {
        auto snapshot = snapshot_();
        if (!snapshot) return snapshot.error();
        checkpoint_.producer_snapshot = std::move(*snapshot);
    }

    const auto file = disk_.open(temporary, OpenMode::truncate);
    if (!file) return file.error();

    const std::vector<Byte> encoded = checkpoint_.encode();
    const Bytes content(encoded);
    if (auto written = (*file)->pwritev({&content, 1}, 0); !written) return written;
    return (*file)->fdatasync();
}

Result<> TierCheckpointJob::commit(const fs::path& temporary) {
    const std::scoped_lock lock(mutex_);
    if (cancelled_) return Error(kafka::ErrorCode::kafka_storage_error, "the checkpoint was cancelled");
    auto renamed = disk_.rename(temporary, folder_ / tier_checkpoint_file);
    committed_ = renamed.has_value();
    return renamed;
}

bool TierCheckpointJob::cancel() {
    const std::scoped_lock lock(mutex_);
    cancelled_ = true;
    return !committed_;
}

} // namespace storage
