#include "session/local/tiered/remote_encryption.h"

#include "io/crypto/sealed_blocks.h"
#include "kafka/remote_storage/segment_objects.h"
#include "kafka/remote_storage/stores/folder_store.h"
#include "kafka/storage/checkpoint_text.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/security/encrypted_disk.h"
#include "session/local/tiered/offline_logs.h"
#include "session/local/tiered/offline_store.h"
#include "session/local/tiered/remote_store_factory.h"
#include "session/local/topology/metadata_scan.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using base::Result;
using crypto::SealedBlocks;
using remote_storage::ObjectInfo;
using remote_storage::ObjectStore;

namespace {

struct RemoteListing {
    std::shared_ptr<ObjectStore> raw; ///< Null if the cluster has no remote segments.
    std::vector<ObjectInfo> objects;  ///< The parts of segments, except empty ones.
};

Result<RemoteListing> list_remote_objects(const fs::path& data_dir, StoreAccess access) {
    if (!may_have_remote_segments(data_dir)) return RemoteListing();

    const auto raw = open_offline_store(data_dir, access);
    auto objects = raw ? (*raw)->list({}, {}) : raw.error();
    if (!objects) {
        return base::Error(objects.error(),
                           "Encryption at rest covers the remote segments, which cannot be accessed: " +
                               objects.error().detail);
    }

    std::erase_if(*objects, [](const ObjectInfo& object) {
        return object.size == 0 || !remote_storage::parse_object_key(object.key);
    });
    return RemoteListing{*raw, std::move(*objects)};
}

/// Checks the objects that reads need.
Result<> check_segment_listed(const RemoteListing& listing, const tiering::SegmentMetadata& segment) {
    using remote_storage::SegmentPart;

    for (const SegmentPart part :
         {SegmentPart::log, SegmentPart::checksums, SegmentPart::transaction_index}) {
        if (part == SegmentPart::transaction_index && segment.txn_index_empty) continue;

        const std::string key = remote_storage::object_key(segment, part);
        if (std::ranges::binary_search(listing.objects, key, {}, &ObjectInfo::key)) continue;

        return base::Error(
            base::ErrorCategory::io,
            fmt::format("The remote object {} is missing, and could not be restored after this change. "
                        "Restore it first. To give up its records and all earlier ones, start the cluster "
                        "and run 'ripariumctl topic delete-records {} -p {} --offset {}'.",
                        listing.raw->location(key), segment.partition.topic, segment.partition.partition,
                        segment.end_offset.value + 1));
    }
    return {};
}

/// Whether every replica has deleted the segment's records, so that only its removal from the store is
/// pending.
bool is_below_log_start(OfflineLogs& logs, const metadata::TopicInfo& topic,
                        const tiering::SegmentMetadata& segment) {
    const auto index = static_cast<std::size_t>(segment.partition.partition);
    if (index >= topic.partitions.size()) return false;
    const auto replicas = logs.open(topic, index);
    return replicas && !replicas->empty() && std::ranges::all_of(*replicas, [&](const auto& log) {
               return segment.end_offset < log->log_start_offset();
           });
}

/// Compares the listing with the remote log metadata on `disk`. A rewrite would skip a missing object, whose
/// backup would then need a key that is gone.
Result<> check_listing_complete(const RemoteListing& listing, platform::Disk& disk,
                                const fs::path& data_dir) {
    if (!listing.raw) return {};

    const metadata::ClusterImage image = newest_image(disk, data_dir);
    OfflineLogs logs(disk, data_dir);
    const auto cache = logs.read_remote_metadata(image);
    if (!cache) return cache.error();

    for (const auto& [partition, log] : cache->logs()) {
        const metadata::TopicInfo* topic = image.topic(partition.topic_id);
        if (!topic) continue;
        for (const auto& [position, segment] : log.finished()) {
            if (auto listed = check_segment_listed(listing, *segment);
                !listed && !is_below_log_start(logs, *topic, *segment))
                return listed;
        }
    }

    return {};
}

/// Returns nullopt for an unencrypted object.
Result<std::optional<std::uint32_t>> data_key_of(ObjectStore& raw, const ObjectInfo& object) {
    std::array<base::Byte, SealedBlocks::head> header{};
    const auto got = raw.read(object.key, header, 0, {});
    if (!got) return got.error();
    return SealedBlocks::key_id(base::Bytes(header).first(*got));
}

Result<> copy_remote_object(ObjectStore& from, ObjectStore& to, const std::string& key, std::uint64_t size) {
    const auto read = [&](std::span<base::Byte> into, std::uint64_t at) -> Result<> {
        const auto got = from.read(key, into, at, {});
        if (!got) return got.error();
        if (*got < into.size()) return remote_storage::corrupt_object(from, key, "it is truncated");
        return {};
    };
    return to.put(key, {size, read}, {});
}

} // namespace

Result<> rewrite_remote_objects(const fs::path& data_dir, const crypto::Keyring& ring, RewriteGoal goal,
                                const std::function<void()>& on_object) {
    const auto listing = list_remote_objects(data_dir, StoreAccess::write);
    if (!listing) return listing.error();
    if (listing->raw && goal == RewriteGoal::encrypt && !ring.enforced()) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "The remote segments cannot be checked, because an encryption or decryption was "
                           "interrupted. Start the cluster once, and then re-encrypt it.");
    }

    const auto keys = std::make_shared<SharedKeyring>(ring);
    // Otherwise this continues an interrupted conversion, whose logs cannot be opened.
    if (ring.enforced() && goal != RewriteGoal::decrypt) {
        platform::PosixDisk plain;
        EncryptedDisk disk(plain);
        disk.enable_encryption(keys, data_dir);
        if (auto complete = check_listing_complete(*listing, disk, data_dir); !complete) return complete;
    }

    const std::shared_ptr<ObjectStore> raw = listing->raw;
    if (auto* folder = dynamic_cast<remote_storage::FolderStore*>(raw.get()))
        folder->discard_interrupted_uploads(); // They may hold plaintext.
    const auto encrypted = with_encryption(raw, keys);

    for (const ObjectInfo& object : listing->objects) {
        const auto key = data_key_of(*raw, object);
        if (!key) return key.error();

        const bool is_plain = !key->has_value();
        if (goal == RewriteGoal::decrypt ? is_plain : goal == RewriteGoal::convert && !is_plain) continue;
        if (goal == RewriteGoal::encrypt && *key == ring.current()) continue;

        // Once encryption is enforced, an unencrypted object is refused: a rewrite would make it look
        // authentic.
        ObjectStore& source = is_plain && !ring.enforced() ? *raw : *encrypted;
        if (const auto opened = source.read(object.key, {}, 0, {}); !opened) return opened.error();
        if (goal == RewriteGoal::verify) continue;

        on_object();
        ObjectStore& target = goal == RewriteGoal::decrypt ? *raw : *encrypted;
        const std::uint64_t size = is_plain ? object.size : SealedBlocks::plaintext_size(object.size);
        if (auto copied = copy_remote_object(source, target, object.key, size); !copied) return copied;
    }

    if (goal != RewriteGoal::encrypt) return {};
    return platform::write_private_file(data_dir / oldest_remote_key_file, std::to_string(ring.current()));
}

Result<> check_remote_objects_reachable(const fs::path& data_dir) {
    const auto listing = list_remote_objects(data_dir, StoreAccess::write);
    platform::PosixDisk disk;
    return listing ? check_listing_complete(*listing, disk, data_dir) : listing.error();
}

Result<> check_key_unused_remotely(const fs::path& data_dir, std::uint32_t key) {
    if (!may_have_remote_segments(data_dir)) return {};
    const auto oldest = platform::read_private_file(data_dir / oldest_remote_key_file);
    if (oldest && key < storage::parse_number<std::uint32_t>(*oldest).value_or(0)) return {};
    return base::Error(
        base::ErrorCategory::invalid_argument,
        fmt::format(
            "Remote segments may still have key {}, and would be lost with it. Re-encrypt them first.", key));
}

Result<std::map<std::uint32_t, std::int64_t>> remote_segments_by_key(const fs::path& data_dir) {
    const auto listing = list_remote_objects(data_dir, StoreAccess::read);
    if (!listing) return listing.error();

    std::map<std::uint32_t, std::int64_t> segments;
    for (const ObjectInfo& object : listing->objects) {
        if (!object.key.ends_with(".log")) continue;

        const auto key = data_key_of(*listing->raw, object);
        if (!key && !key.error().is(base::ErrorCategory::not_found)) return key.error();
        if (key && *key) ++segments[**key];
    }

    return segments;
}

} // namespace local
