#include "session/local/topology/metadata_scan.h"

#include "kafka/node/metadata_log.h"
#include "kafka/node/metadata_snapshots.h"
#include "kafka/records/batch.h"
#include "kafka/storage/checkpoint_file.h"

#include <charconv>
#include <fmt/ranges.h>

namespace local {

namespace fs = std::filesystem;
using base::LeaderEpoch;
using base::Offset;

namespace {

constexpr std::size_t max_metadata_segment_bytes = std::size_t{1} << 31U;
constexpr const char* metadata_folder = "__cluster_metadata-0";
constexpr std::string_view broker_prefix = "broker-";

class MetadataReplayer {
public:
    explicit MetadataReplayer(platform::Disk& disk) : disk_(disk) {}

    /// Replays a controller's latest snapshot and the log after it.
    metadata::ClusterImage run(const fs::path& folder) {
        node::SnapshotStore snapshots(disk_);
        if (snapshots.open(folder))
            if (const auto latest = snapshots.latest()) load(snapshots, *latest);
        const auto entries = disk_.list(folder);
        if (!entries) return std::move(image_);
        for (const auto& entry : *entries) // Sorted by name, which is also offset order.
            if (entry.name.ends_with(".log") && !segment(folder / entry.name)) break;
        return std::move(image_);
    }

private:
    void load(const node::SnapshotStore& snapshots, node::SnapshotId id) {
        const auto content = snapshots.read(id);
        if (!content || !node::replay_snapshot(*content, id, apply())) image_ = {};
        if (image_.last_offset() >= Offset(0)) next_offset_ = id.end;
    }

    /// Returns false on reaching incomplete or corrupt data.
    bool segment(const fs::path& path) {
        auto content = platform::read_file(disk_, path, max_metadata_segment_bytes);
        if (!content) return false;

        const base::Buffer bytes = base::Buffer::of(std::move(*content));
        records::BatchWalker walk(bytes.bytes());
        while (const auto at = walk.next()) {
            if (at->header.control()) continue;
            if (!records::crc_matches(at->bytes)) return false;

            const base::Buffer batch = bytes.slice(at->position, at->bytes.size());
            if (!node::MetadataLog::replay_batch(batch, next_offset_, apply())) return false;
        }

        return walk.position() == bytes.size();
    }

    node::MetadataLog::OnRecord apply() {
        return [this](const metadata::MetadataRecord& record, Offset offset, LeaderEpoch epoch) {
            return image_.apply(record, offset, epoch, unused_delta_);
        };
    }

    platform::Disk& disk_;
    metadata::ClusterImage image_;
    metadata::ImageDelta unused_delta_;
    Offset next_offset_{0};
};

Assignments assignments_of(const metadata::ClusterImage& image) {
    Assignments assigned;
    for (const auto& [name, topic] : image.topics()) {
        for (const metadata::PartitionInfo& partition : topic.partitions)
            for (const base::BrokerId broker : partition.replicas) ++assigned[broker.value].replicas;
    }
    for (const auto& [id, broker] : image.brokers()) assigned[id.value].az = broker.rack.value_or("");
    return assigned;
}

/// Whether the log may have records after `known`. It reads only batch headers.
bool may_have_records_after(platform::Disk& disk, const fs::path& folder, Offset known) {
    const auto entries = disk.list(folder);
    if (!entries) return false;

    std::optional<Offset> last;
    for (const auto& entry : *entries) {
        if (!entry.name.ends_with(".log")) continue;
        const auto content = platform::read_file(disk, folder / entry.name, max_metadata_segment_bytes);
        if (!content) continue;

        records::BatchWalker walk(*content);
        while (const auto at = walk.next())
            if (!at->header.control()) last = Offset(at->header.last_offset());
    }

    return !last || *last > known;
}

/// The offset after the node's latest snapshot and the intact batches of its metadata log. Unset if a file
/// cannot be opened, which the node reports itself.
std::optional<Offset> intact_end_of(platform::Disk& disk, const fs::path& folder) {
    Offset end{0};
    const auto entries = disk.list(folder);
    if (!entries) return end;

    node::SnapshotStore snapshots(disk);
    if (snapshots.open(folder) && snapshots.latest()) end = snapshots.latest()->end;

    for (const auto& entry : *entries) {
        if (!entry.name.ends_with(".log")) continue;
        const auto content = platform::read_file(disk, folder / entry.name, max_metadata_segment_bytes);
        if (!content) return std::nullopt;

        records::BatchWalker walk(*content);
        while (const auto at = walk.next()) {
            if (!records::crc_matches(at->bytes)) return end;
            end = std::max(end, Offset(at->header.next_offset()));
        }
    }
    return end;
}

/// The log's end at a controller's clean shutdown, or 0. After a crash, the checkpoint is out of date.
Offset end_at_shutdown(platform::Disk& disk, const fs::path& node) {
    if (!disk.exists(node / ".kafka_cleanshutdown")) return Offset(0);
    const auto offsets = storage::read_offsets(disk, node / storage::recovery_point_checkpoint);
    return offsets && !offsets->empty() ? offsets->begin()->second : Offset(0);
}

} // namespace

base::Result<> check_metadata_logs(platform::Disk& disk, const fs::path& data_dir) {
    const auto entries = disk.list(data_dir);
    if (!entries) return {};

    const auto is_broker_with_metadata = [&](const auto& entry) {
        return entry.name.starts_with(broker_prefix) &&
               intact_end_of(disk, data_dir / entry.name / metadata_folder) > Offset(0);
    };

    std::size_t controllers = 0;
    std::vector<std::string> damaged;
    for (const auto& entry : *entries) {
        const fs::path node = data_dir / entry.name;
        if (!entry.name.starts_with("controller-") || !disk.exists(node / "meta.properties")) continue;
        ++controllers;

        const auto end = intact_end_of(disk, node / metadata_folder);
        if (!end) continue;
        if (*end < end_at_shutdown(disk, node) ||
            (*end == Offset(0) && std::ranges::any_of(*entries, is_broker_with_metadata)))
            damaged.push_back(node / metadata_folder);
    }

    // A majority with complete logs elects one of its own, and repairs the others.
    if (damaged.empty() || 2 * damaged.size() < controllers) return {};
    return base::Error(
        base::ErrorCategory::corruption,
        fmt::format("The metadata log in {} has lost records, so topics, users or ACLs would be missing. "
                    "Restore it from a backup. Or replace its .log files by those in a broker's {}, and "
                    "delete the controller's {}.",
                    fmt::join(damaged, " and "), metadata_folder, storage::recovery_point_checkpoint));
}

metadata::ClusterImage newest_image(platform::Disk& disk, const fs::path& data_dir) {
    metadata::ClusterImage newest;
    const auto entries = disk.list(data_dir);
    if (!entries) return {};

    for (const auto& entry : *entries) {
        const fs::path folder = data_dir / entry.name / metadata_folder;
        if (!entry.name.starts_with("controller-") ||
            !may_have_records_after(disk, folder, newest.last_offset()))
            continue;

        metadata::ClusterImage image = MetadataReplayer(disk).run(folder);
        if (image.last_offset() > newest.last_offset()) newest = std::move(image);
    }

    return newest;
}

Assignments scan_assignments(platform::Disk& disk, const fs::path& data_dir) {
    return assignments_of(newest_image(disk, data_dir));
}

bool has_acls(platform::Disk& disk, const fs::path& data_dir) {
    return !newest_image(disk, data_dir).acls().by_id().empty();
}

std::set<std::string> scram_users(platform::Disk& disk, const fs::path& data_dir) {
    const metadata::ClusterImage image = newest_image(disk, data_dir);
    std::set<std::string> names;
    for (const auto& [key, credential] : image.scram_credentials()) names.insert(key.first);
    return names;
}

std::set<std::int32_t> broker_folders(platform::Disk& disk, const fs::path& data_dir) {
    std::set<std::int32_t> found;
    const auto entries = disk.list(data_dir);
    if (!entries) return found;

    for (const auto& entry : *entries) {
        if (!entry.name.starts_with(broker_prefix) || !disk.exists(data_dir / entry.name / "meta.properties"))
            continue;

        std::int32_t id = 0;
        const char* const end = entry.name.data() + entry.name.size();
        const auto parsed = std::from_chars(entry.name.data() + broker_prefix.size(), end, id);
        if (parsed.ptr == end && id > 0) found.insert(id);
    }

    return found;
}

} // namespace local
