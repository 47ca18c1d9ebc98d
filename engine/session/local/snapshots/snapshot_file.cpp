#include "session/local/snapshots/snapshot_file.h"

#include "api/rows/schema_registry_row.h"
#include "base/clock.h"
#include "base/rng.h"
#include "base/stored_format.h"
#include "base/topics/service_topics.h"
#include "kafka/metadata/image_delta.h"
#include "kafka/metadata/records.h"
#include "kafka/records/reader.h"
#include "kafka/storage/meta_properties.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/posix_io.h"
#include "services/components/jars/archives.h"
#include "session/admin/changes/change_values.h"
#include "session/local/data_dir.h"
#include "session/local/security/approval_scan.h"
#include "session/local/security/at_rest.h"
#include "session/local/snapshots/snapshot_store.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;

namespace {

using ArchivedFiles = std::vector<std::pair<std::string, fs::path>>;

/// Returns what can hold passwords because of this record, or null.
const char* secret_holder_of(const metadata::MetadataRecord& record) {
    if (const auto* topic = std::get_if<metadata::TopicRecord>(&record)) {
        const base::ServiceTopic* service = base::find_service_topic(topic->name);
        return service && service->is_confidential ? "the topics of its connectors and SQL statements"
                                                   : nullptr;
    }

    const auto* config = std::get_if<metadata::ConfigRecord>(&record);
    if (!config || !config->value) return nullptr;
    const bool is_of_broker =
        config->resource_type == std::to_underlying(metadata::ConfigResourceType::broker);
    const api::ConfigResource owner{is_of_broker ? api::ConfigResource::broker : api::ConfigResource::topic};
    return admin::is_secret_config(owner, config->name, *config->value) ? "its settings, also earlier ones,"
                                                                        : nullptr;
}

/// The metadata log also has the settings that were deleted since, so every record is read. The files of an
/// encrypted cluster have no readable batch, and so reveal nothing.
base::Result<> check_no_passwords(const NodeList& list, const ArchivedFiles& files) {
    const auto refusal = [](std::string_view what) {
        return base::Error(
            base::ErrorCategory::refused,
            fmt::format("The snapshot was not exported, because {} can hold passwords. To export "
                        "it anyway, include the secrets (--with-secrets).",
                        what));
    };
    if (has_secret(*list.layout)) return refusal("its broker settings");

    platform::PosixDisk disk;
    for (const auto& [path, source] : files) {
        if (!path.contains("/__cluster_metadata-0/")) continue;

        const auto bytes = platform::read_file(disk, source, 1U << 30U);
        if (!bytes) return bytes.error();

        records::BatchWalker batches(*bytes);
        records::RecordView record;
        while (const auto batch = batches.next()) {
            if (batch->header.control()) continue;
            auto reader = records::BatchReader::open(base::Buffer::copy_of(batch->bytes));
            while (reader && reader->next(record)) {
                const auto decoded = metadata::decode_record(record.value.value_or(base::Bytes()));
                if (const char* holder = decoded ? secret_holder_of(decoded->record) : nullptr)
                    return refusal(holder);
            }
        }
    }
    return {};
}

/// An import that was killed may have left the lock and its staging folder.
base::Result<> check_unused_folder(const fs::path& folder) {
    const auto is_used = [](const platform::DirectoryEntry& entry) {
        return entry.name != ".lock" && entry.name != snapshots_folder && entry.name != "lost+found";
    };
    const auto entries = platform::PosixDisk().list(folder);
    if (!entries || std::ranges::none_of(*entries, is_used)) return {};

    return base::Error(base::ErrorCategory::invalid_argument,
                       fmt::format("{} has files. A snapshot opens as a new cluster: choose an empty folder.",
                                   folder.string()));
}

void add_archived_files(const fs::path& root, const fs::path& folder, ArchivedFiles& files) {
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder))
        if (!entry.is_directory()) files.emplace_back(entry.path().lexically_relative(root), entry.path());
}

/// The settings that would reach beyond the new cluster, or start a program, are left to its user.
NodeList portable_node_list(NodeList list) {
    api::ClusterLayout& layout = *list.layout;
    const bool has_registry = layout.features.is_enabled(api::schema_registry_setting);
    layout.features = {};
    layout.features.set_enabled(api::schema_registry_setting, has_registry);

    layout.address_range = 0;
    layout.listeners.reach = api::ListenerReach::machine;
    layout.broker_config.erase("custom.advertised.listeners");
    layout.tiered_storage.reset();

    list.nodes.clear(); // Without their addresses, the start chooses a free range.
    list.settings.clear();
    list.document = layout;
    list.document_file.clear();
    list.document_keys.clear();
    return list;
}

/// Writes the entries of one file into an empty folder.
class SnapshotUnpacker {
public:
    explicit SnapshotUnpacker(fs::path folder) : folder_(std::move(folder)) {}

    /// The message of an error is a predicate for the file's name.
    base::Result<> unpack(const fs::path& file) {
        const auto space = disk_.space(folder_);
        if (!space) return space.error();
        free_bytes_ = static_cast<std::int64_t>(std::min<std::uint64_t>(space->free, INT64_MAX));

        components::ArchiveBudget budget{std::min(max_snapshot_bytes, free_bytes_), max_snapshot_files};
        const auto read = components::read_archive(file, components::ArchiveFormats::tar_lz4, budget, {},
                                                   std::bind_front(&SnapshotUnpacker::add, this));
        if (!read) return read;
        return manifest_ && files_ == base::number_at(*manifest_, "files") ? base::Result<>()
                                                                           : flaw("is incomplete");
    }

    std::string name() const { return base::text_at(*manifest_, "name"); }

private:
    static base::Error flaw(std::string predicate) {
        return {base::ErrorCategory::corruption, std::move(predicate)};
    }

    static bool is_expected(const fs::path& path) {
        const auto is_plain = [](const fs::path& part) {
            return part != "." && part != ".." && !part.empty();
        };
        const std::ptrdiff_t depth = std::ranges::distance(path);
        if (path.is_absolute() || depth == 0 || depth > 3 || !std::ranges::all_of(path, is_plain))
            return false;

        const std::string top = *path.begin();
        if (top == "security") return depth > 1 && path.filename() != "master-key-place";
        return is_snapshot_content(top) && top.ends_with(".json") == (depth == 1);
    }

    base::Result<> read_manifest(const components::ArchiveEntry& entry) {
        std::string text;
        if (entry.path == snapshot_manifest_name && entry.bytes < 1 << 16)
            if (auto read = entry.read([&](std::string_view part) { text += part; }); !read) return read;

        manifest_ = base::parse_object(text);
        if (!manifest_) return flaw("is not a snapshot of Riparium");
        if (!base::check_stored_version({}, *manifest_, snapshot_version))
            return flaw("is from a newer version of Riparium");

        const std::int64_t bytes = base::number_at(*manifest_, "bytes");
        if (bytes > max_snapshot_bytes)
            return flaw(fmt::format("has more than {} GiB", max_snapshot_bytes >> 30));
        if (bytes > free_bytes_)
            return flaw(fmt::format("needs {} MiB of free disk space", (bytes >> 20) + 1));
        return {};
    }

    base::Result<> add(const components::ArchiveEntry& entry) {
        if (!manifest_) return read_manifest(entry);
        if (entry.kind != components::ArchiveEntry::Kind::file || !is_expected(entry.path))
            return flaw(fmt::format("has the entry {:?}, which belongs to no snapshot", entry.path));

        const fs::path path = folder_ / entry.path;
        auto written = disk_.make_folder(path.parent_path());
        const auto file = written ? disk_.open(path, platform::OpenMode::truncate) : written.error();
        if (!file) return flaw("was not unpacked: " + file.error().detail);

        std::uint64_t at = 0;
        const auto read = entry.read([&](std::string_view part) {
            const base::Bytes bytes = base::as_bytes(part);
            if (written) written = (*file)->pwritev({&bytes, 1}, at);
            at += part.size();
        });
        ++files_;
        return written ? read : flaw("was not unpacked: " + written.error().detail);
    }

    platform::PosixDisk disk_;
    fs::path folder_;
    std::optional<base::JsonObject> manifest_;
    std::int64_t files_ = 0, free_bytes_ = 0;
};

/// Contexts, copies and recorded changes tell clusters apart by their ID.
base::Result<> set_cluster_id(const fs::path& folder, const std::string& id) {
    platform::PosixDisk disk;
    const auto nodes = disk.list(folder);
    if (!nodes) return nodes.error();

    for (const platform::DirectoryEntry& node : *nodes) {
        const fs::path file = folder / node.name / "meta.properties";
        const auto bytes = platform::read_file(disk, file);
        auto properties = bytes ? storage::MetaProperties::decode(base::as_text(*bytes)) : std::nullopt;
        if (!properties) continue;

        properties->cluster_id = id;
        if (auto written = platform::write_new_file(disk, file, base::as_bytes(properties->encode()));
            !written)
            return written;
    }
    return {};
}

base::Result<> stage_snapshot_file(const fs::path& file, const fs::path& staging) {
    SnapshotUnpacker unpacker(staging);
    if (const auto unpacked = unpacker.unpack(file); !unpacked)
        return base::Error(unpacked.error(), fmt::format("{} {}.", file.string(), unpacked.error().detail));
    if (auto supported = check_folder_format(staging); !supported) return supported;

    platform::PosixDisk disk;
    const auto stored = load_node_list(disk, staging);
    if (!stored) return base::Error(stored.error(), file.string() + " has no valid layout.");
    if (auto removed = disk.remove(staging / node_list_name); !removed) return removed;

    NodeList list = portable_node_list(*stored);
    list.restored_ms = base::SystemClock().wall_ms();

    auto rng = base::Rng::from_system();
    list.cluster_id = base::Uuid::random(rng).text();
    if (auto renamed = set_cluster_id(staging, list.cluster_id); !renamed) return renamed;

    // The original may be open in the same window.
    constexpr std::size_t max_name_length = 64;
    list.layout->name = (list.cluster + '-' + unpacker.name()).substr(0, max_name_length);
    list.cluster = list.document->name = list.layout->name;
    if (const auto problems = api::problems_of(*list.layout); !problems.empty())
        return base::Error(base::ErrorCategory::corruption, file.string() + ": " + problems.front().message);
    return save_node_list(disk, staging, list);
}

} // namespace

base::Result<> export_snapshot(const fs::path& data_dir, const api::ExportSnapshot& command,
                               const std::stop_token& stop) {
    platform::PosixDisk disk;
    const auto snapshot = SnapshotStore(data_dir).find(command.name);
    if (!snapshot) return snapshot.error();
    const auto list = load_node_list(disk, *snapshot);
    if (!list) return list.error();

    // The folder is private, and so is the file in it until it is complete.
    std::string workspace = command.file + ".XXXXXX";
    if (!platform::create_unique_folder(workspace)) return platform::io_error("write", command.file, errno);
    const fs::path partial = fs::path(workspace) / "partial";

    const auto write = [&]() -> base::Result<> {
        ArchivedFiles files;
        add_archived_files(*snapshot, *snapshot, files);
        std::erase_if(files, [](const auto& file) {
            return file.first == snapshot_manifest_name || file.first == node_list_name;
        });

        if (command.with_secrets && disk.exists(data_dir / "security")) {
            add_archived_files(data_dir, data_dir / "security", files);
            std::erase_if(files, [](const auto& file) { return file.first == "security/master-key-place"; });
        } else if (disk.exists(data_dir / keyring_file)) {
            files.emplace_back(keyring_file, data_dir / keyring_file); // The master key encrypts it.
        }
        if (auto safe = command.with_secrets ? base::Result<>() : check_no_passwords(*list, files); !safe)
            return safe;

        if (auto saved = save_node_list(disk, workspace, portable_node_list(*list)); !saved) return saved;
        files.emplace(files.begin(), node_list_name, fs::path(workspace) / node_list_name);

        std::uintmax_t bytes = 0;
        for (const auto& [path, source] : files) bytes += fs::file_size(source);
        if (std::cmp_greater(bytes, max_snapshot_bytes)) {
            return base::Error(base::ErrorCategory::invalid_argument,
                               fmt::format("A snapshot file can have {} GiB.", max_snapshot_bytes >> 30));
        }

        const fs::path manifest = fs::path(workspace) / snapshot_manifest_name;
        const std::string text = base::json_text(base::JsonObject{{"version", snapshot_version},
                                                                  {"name", command.name},
                                                                  {"files", files.size()},
                                                                  {"bytes", bytes}});
        if (auto saved = platform::write_new_file(disk, manifest, base::as_bytes(text)); !saved) return saved;
        files.emplace(files.begin(), snapshot_manifest_name, manifest);

        const auto file = disk.open(partial, platform::OpenMode::create);
        if (!file) return file.error();
        auto done = components::write_tar(partial, files, stop);
        if (done) done = (*file)->fdatasync();
        return done ? disk.rename(partial, command.file) : done;
    };

    base::Result<> exported;
    try {
        exported = write();
    } catch (const fs::filesystem_error& error) {
        exported = platform::io_error("export to", command.file, error.code().value());
    }
    (void)platform::remove_tree(disk, workspace);
    return exported;
}

base::Result<> import_snapshot(const fs::path& file, const fs::path& data_dir) {
    platform::PosixDisk disk;
    if (const auto readable = disk.open(file, platform::OpenMode::read); !readable) return readable.error();
    if (auto safe = check_safe_to_write(data_dir); !safe) return safe;
    if (auto unused = check_unused_folder(data_dir); !unused) return unused;

    const bool is_new = !disk.exists(data_dir);
    DataDir folder(disk, data_dir);
    if (auto made = folder.prepare(); !made) return made;
    const auto lock = folder.lock();
    if (!lock) return lock.error();
    if (auto unused = check_unused_folder(data_dir); !unused) return unused; // Another import was first.

    const SnapshotStore store(data_dir);
    const auto staging = store.begin_staging();
    if (!staging) return staging.error();
    if (const auto staged = stage_snapshot_file(file, *staging); !staged) {
        (void)platform::remove_tree(disk, is_new ? data_dir : *staging);
        return staged;
    }
    return store.install_staged();
}

bool has_connect_topics(const fs::path& data_dir) {
    platform::PosixDisk disk;
    const auto is_of_connect = [](const platform::DirectoryEntry& partition) {
        return base::is_topic_of(base::TopicService::connect, partition.name);
    };

    const auto nodes = disk.list(data_dir);
    return nodes && std::ranges::any_of(*nodes, [&](const platform::DirectoryEntry& node) {
               const auto partitions = disk.list_with_sizes(data_dir / node.name, ".log");
               return partitions && std::ranges::any_of(*partitions, is_of_connect);
           });
}

} // namespace local
