#include "session/local/security/at_rest.h"

#include "api/contexts/context_folders.h"
#include "base/log.h"
#include "base/text_decoder.h"
#include "io/crypto/sealed_blocks.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/contexts/context_store.h"
#include "session/local/data_dir.h"
#include "session/local/snapshots/snapshot_store.h"
#include "session/local/tiered/remote_encryption.h"

#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using base::Error;
using base::ErrorCategory;

namespace {

/// Contains one line: the master key's absolute path, or the name of its desktop keyring entry.
constexpr const char* master_key_location_file = "security/master-key-place";

bool is_inside_folder(const fs::path& file, const fs::path& folder) {
    std::error_code error;
    for (fs::path up = fs::weakly_canonical(fs::absolute(file, error), error); up.has_relative_path();
         up = up.parent_path())
        if (fs::equivalent(up, folder, error)) return true;
    return false;
}

/// A snapshot keeps its files as they are, so it would stay unencrypted, or lose its keys.
base::Result<> check_no_snapshots(const fs::path& data_dir) {
    const auto snapshots = SnapshotStore(data_dir).list();
    if (snapshots.empty()) return {};

    return Error(
        ErrorCategory::refused,
        fmt::format("Encryption cannot be switched on or off while the cluster has snapshots, such as {}. "
                    "Delete them first.",
                    snapshots.front().name));
}

/// The window's drafts are unencrypted records. The empty files are the locks of open windows.
base::Result<> erase_window_drafts(const fs::path& data_dir) {
    const fs::path contexts_folder = contexts::ContextStore::default_folder();
    if (contexts_folder.empty()) return {};

    std::error_code error;
    for (const auto& file :
         fs::directory_iterator(api::cluster_workspace_folder(contexts_folder, data_dir), error)) {
        if (file.file_size(error) == 0) continue;

        fs::remove(file, error);
        if (error) {
            return Error(ErrorCategory::io, fmt::format("Cannot erase the drafts in {}: {}. Delete that file",
                                                        file.path().string(), error.message()));
        }
    }
    return {};
}

} // namespace

AtRest::AtRest(fs::path data_dir, fs::path master_key, const base::Clock& clock)
    : data_dir_(std::move(data_dir)), file_(data_dir_ / keyring_file), clock_(clock) {
    master_key_.place.file = master_key.string();
}

bool AtRest::is_encrypted() const {
    std::error_code error;
    return !data_dir_.empty() && fs::exists(file_, error);
}

base::Result<crypto::SecretKey> AtRest::load_master_key() const {
    if (!master_key_.place.entry.empty()) return crypto::SecretKey::parse(master_key_.secret);
    if (master_key_.place.file.empty()) {
        return Error(
            ErrorCategory::io,
            fmt::format(
                "The cluster in {} is encrypted: specify its master key file (--master-key FILE). A key in "
                "the desktop keyring can be saved to a file under Security, Encryption at rest",
                data_dir_.string()));
    }

    std::error_code error;
    if (!fs::exists(master_key_.place.file, error)) {
        return Error(
            ErrorCategory::io,
            fmt::format(
                "The master key {} is missing, and without it nothing in {} can be read. Nothing was changed",
                master_key_.place.file, data_dir_.string()));
    }
    const auto text = platform::read_private_file(master_key_.place.file);
    if (!text) return text.error();

    const auto decoded = base::decode_text(*text);
    auto key = decoded ? crypto::SecretKey::parse(*decoded) : decoded.error();
    if (!key) return Error(key.error(), fmt::format("{}: {}", master_key_.place.file, key.error().detail));
    return key;
}

/// An existing key file is reused, so that several clusters can share one master key.
base::Result<crypto::SecretKey> AtRest::load_or_create_master() const {
    std::error_code error;
    if (master_key_.place.file.empty() || fs::exists(master_key_.place.file, error)) return load_master_key();
    const auto key = crypto::SecretKey::random();
    if (auto written = platform::write_private_file(master_key_.place.file, key.text()); !written)
        return written.error();
    return key;
}

base::Result<crypto::Keyring> AtRest::read() const {
    const auto key = load_master_key();
    if (!key) return key.error();
    const auto text = platform::read_private_file(file_);
    if (!text) return text.error();

    auto ring = crypto::Keyring::parse(*text, *key);
    if (!ring) {
        return Error(ring.error(), fmt::format("{}: {}", master_key_.place.file + master_key_.place.entry,
                                               ring.error().detail));
    }
    return ring;
}

base::Result<crypto::Keyring> AtRest::open() const {
    if (is_encrypted()) return read();
    if (const auto whole = check_keyring(); !whole) return whole.error();
    if (const auto alone = check_no_snapshots(data_dir_); !alone) return alone.error();
    if (const auto reachable = check_remote_objects_reachable(data_dir_); !reachable)
        return reachable.error();

    const auto key = load_or_create_master();
    if (!key) return key.error();
    if (auto made = platform::make_private_folder(file_.parent_path()); !made) return made.error();
    if (auto noted = save_key_location(); !noted) return noted.error();

    crypto::Keyring ring(*key, clock_.wall_ms());
    if (auto written = platform::write_private_file(file_, ring.text()); !written) return written.error();
    return ring;
}

base::Result<> AtRest::modify_keyring(const std::function<base::Result<>(crypto::Keyring&)>& with) const {
    if (!is_encrypted()) {
        return Error(ErrorCategory::not_found,
                     fmt::format("The cluster in {} is not encrypted", data_dir_.string()));
    }
    const platform::DirectoryLock lock(file_.parent_path());
    auto ring = read();
    if (!ring) return ring.error();

    ring->delete_due(clock_.wall_ms());
    if (auto changed = with(*ring); !changed) return changed;
    return platform::write_private_file(file_, ring->text());
}

base::Result<> AtRest::change_key(const api::ChangeKey& command) const {
    if (command.action == api::KeyAction::re_encrypt && is_encrypted()) return re_encrypt();
    return change([&](crypto::Keyring& ring) -> base::Result<> {
        switch (command.action) {
        case api::KeyAction::disable:
            return ring.disable(command.id);
        case api::KeyAction::enable:
            return ring.enable(command.id);
        case api::KeyAction::schedule_deletion:
            if (const auto unused = check_unused(command.id); !unused && command.id != ring.current())
                return unused;
            return ring.schedule_deletion(command.id, clock_.wall_ms(), command.days);
        case api::KeyAction::rotate:
            ring.rotate(clock_.wall_ms());
            break;
        case api::KeyAction::re_encrypt:
            break;
        }

        return {};
    });
}

base::Result<> AtRest::save_key_location() const {
    const api::MasterKeyLocation& place = master_key_.place;
    std::error_code error;
    return platform::write_private_file(
        data_dir_ / master_key_location_file,
        (place.entry.empty() ? fs::absolute(place.file, error).string() : place.entry) + '\n');
}

std::optional<api::AtRestRow> AtRest::row() const {
    if (!is_encrypted()) return std::nullopt;

    api::AtRestRow result;
    if (const auto line = platform::read_private_file(data_dir_ / master_key_location_file)) {
        (line->starts_with('/') ? result.master.file : result.master.entry) =
            line->substr(0, line->rfind('\n'));
    }

    const auto ring = read();
    if (!ring) return result;

    for (const crypto::KeyMetadata& key : ring->keys()) {
        const auto use = key.current                               ? api::KeyUse::writes
                         : key.state == crypto::KeyState::enabled  ? api::KeyUse::reads
                         : key.state == crypto::KeyState::disabled ? api::KeyUse::disabled
                                                                   : api::KeyUse::to_be_deleted;
        result.keys.push_back({key.id, key.created_ms, use, key.delete_at_ms});
    }
    return result;
}

base::Result<> AtRest::refresh(SharedKeyring& keys) {
    std::error_code error;
    const auto now = fs::last_write_time(file_, error);
    if (error || now == keyring_modified_at_) return {};
    keyring_modified_at_ = now;
    auto ring = read();
    if (!ring) return ring.error();
    keys.with([&](crypto::Keyring& known) { return known = std::move(*ring), 0; });
    return {};
}

// ---- rewriting all files with or without encryption

namespace {

constexpr std::string_view rewritten_suffix = ".rewritten";

/// Atomic: the new file replaces the old one only when it is complete.
base::Result<> rewrite_file(platform::Disk& source, platform::Disk& target, const fs::path& path) {
    constexpr std::size_t at_once = 1U << 20U;

    fs::path beside = path;
    beside += rewritten_suffix;
    const auto from = source.open(path, platform::OpenMode::read);
    if (!from) return from.error();
    const auto to = target.open(beside, platform::OpenMode::truncate);
    if (!to) return to.error();

    std::vector<base::Byte> bytes(at_once);
    for (std::uint64_t at = 0;;) {
        const auto got = (*from)->pread(bytes, at);
        if (!got) return got.error();
        if (*got == 0) break;

        const base::Bytes part = base::Bytes(bytes).first(*got);
        if (auto written = (*to)->pwritev({&part, 1}, at); !written) return written;
        at += *got;
    }

    if (auto synced = (*to)->fdatasync(); !synced) return synced;

    std::error_code error;
    const auto changed = fs::last_write_time(path, error); // Retention depends on it.
    if (!error) fs::last_write_time(beside, changed, error);

    return target.rename(beside, path);
}

/// Fails unless every byte of the file can be read.
base::Result<> read_to_end(platform::Disk& disk, const fs::path& path) {
    const auto file = disk.open(path, platform::OpenMode::read);
    if (!file) return file.error();

    std::vector<base::Byte> bytes(1U << 20U);
    for (std::uint64_t at = 0;;) {
        const auto got = (*file)->pread(bytes, at);
        if (!got) return got.error();
        if (*got == 0) return {};
        at += *got;
    }
}

base::Result<std::vector<base::Byte>> read_encryption_header(platform::Disk& plain, const fs::path& path) {
    const auto file = plain.open(path, platform::OpenMode::read);
    std::vector<base::Byte> head(crypto::SealedBlocks::head);
    const auto got = file ? (*file)->pread(head, 0) : file.error();
    if (!got) return got.error();
    head.resize(*got);
    return head;
}

/// Returns nullopt for a file that is unencrypted or deleted.
std::optional<std::uint32_t> key_of_file(platform::Disk& plain, const fs::path& path) {
    if (const auto head = read_encryption_header(plain, path)) return crypto::SealedBlocks::key_id(*head);
    return plain.exists(path) ? std::optional(AtRest::unreadable) : std::nullopt;
}

bool is_node_folder(const platform::DirectoryEntry& entry) {
    return entry.name.starts_with("broker-") || entry.name.starts_with("controller-");
}

class FolderRewriter {
public:
    using Goal = RewriteGoal;
    /// Once encryption is enforced, an unencrypted file or one from elsewhere is an error, because rewriting
    /// it would make it look authentic.
    FolderRewriter(const fs::path& data_dir, crypto::Keyring ring, Goal goal)
        : data_dir_(data_dir), goal_(goal), ring_(ring),
          encrypted_(plain_, ring.enforced() && goal != Goal::decrypt ? EncryptedDisk::Accept::own_files
                                                                      : EncryptedDisk::Accept::any_file) {
        encrypted_.enable_encryption(std::make_shared<SharedKeyring>(std::move(ring)), data_dir);
    }

    /// Processes the remote tier and the folders of all nodes, and returns the number of rewritten files.
    base::Result<std::size_t> run(AtRest::ProgressCallback on_progress = {}) {
        on_progress_ = std::move(on_progress);
        const auto remote = rewrite_remote_objects(data_dir_, ring_, goal_, [this] { count_file(); });
        if (!remote) return remote.error();

        const auto entries = plain_.list(data_dir_);
        if (!entries) return entries.error();
        for (const platform::DirectoryEntry& entry : *entries) {
            if (entry.directory && (goal_ == Goal::decrypt || is_node_folder(entry)))
                if (auto done = folder(data_dir_ / entry.name); !done) return done.error();
        }
        return count_;
    }

    /// Whether a file that a node may need was left unconverted.
    bool incomplete() const { return incomplete_; }

private:
    void count_file() {
        ++count_;
        if (on_progress_) on_progress_(count_);
    }
    base::Result<> unreadable(const fs::path& folder, const Error& error) {
        if (goal_ != Goal::convert) return error;
        base::log::warn("storage",
                        "an unreadable file was not encrypted with the current key; restore or remove it: {}",
                        error.detail);
        incomplete_ = incomplete_ || !is_stray_or_deleted(folder);
        return {};
    }
    base::Result<> folder(const fs::path& path) {
        const auto entries = plain_.list(path);
        if (!entries) return unreadable(path, entries.error());
        for (const platform::DirectoryEntry& entry : *entries) {
            if (auto done = entry.directory ? folder(path / entry.name) : file(path / entry.name, entry.size);
                !done)
                return done;
        }
        return goal_ == Goal::verify ? base::Result<>() : plain_.sync_folder(path);
    }
    base::Result<> file(const fs::path& path, std::uint64_t size) {
        if (path.native().ends_with(rewritten_suffix)) return plain_.remove(path); // Left by a crash.
        if (size == 0 || !encrypted_.encrypts(path)) return {};
        if (goal_ == Goal::verify) {
            const auto opened = encrypted_.open(path, platform::OpenMode::read);
            return opened ? base::Result<>() : opened.error();
        }

        const auto head = read_encryption_header(plain_, path);
        if (!head) return unreadable(path.parent_path(), head.error());
        const auto key = crypto::SealedBlocks::key_id(*head);
        if (goal_ == Goal::decrypt ? !key : key == ring_.current()) return {};

        count_file();
        const auto rewritten = goal_ == Goal::decrypt ? rewrite_file(encrypted_, plain_, path)
                                                      : rewrite_file(encrypted_, encrypted_, path);
        if (rewritten) return {};

        (void)plain_.remove(fs::path(path) += rewritten_suffix); // The partial copy may fill the disk.
        if (const auto readable = read_to_end(encrypted_, path); !readable)
            return unreadable(path.parent_path(), readable.error());
        return Error(rewritten.error(),
                     fmt::format("Cannot {} {}, which needs {} bytes of free disk space for a copy: {}",
                                 goal_ == Goal::decrypt ? "decrypt" : "encrypt", path.string(), size,
                                 rewritten.error().detail));
    }

    const fs::path data_dir_;
    const Goal goal_;
    const crypto::Keyring ring_;
    platform::PosixDisk plain_;
    EncryptedDisk encrypted_;
    AtRest::ProgressCallback on_progress_;
    std::size_t count_ = 0;
    bool incomplete_ = false;
};

base::Result<> set_enforced(const AtRest& keys, bool enforced) {
    return keys.change([enforced](crypto::Keyring& ring) {
        ring.set_enforced(enforced);
        return base::Result<>();
    });
}

} // namespace

base::Result<crypto::Keyring> AtRest::open_and_encrypt() const {
    if (const std::string& key = master_key_.place.file; !key.empty() && is_inside_folder(key, data_dir_)) {
        return Error(ErrorCategory::invalid_argument,
                     fmt::format("{} is inside the data folder, where it protects nothing and could itself "
                                 "be encrypted. Keep the master key elsewhere",
                                 key));
    }

    auto ring = open();
    if (!ring) return ring;

    // A key file does not replace a recorded keyring entry. Write errors are ignored, so that a full disk
    // cannot prevent unlocking.
    if (const auto known = row(); known && known->master.entry.empty()) (void)save_key_location();
    if (ring->enforced()) return ring;
    if (const auto erased = erase_window_drafts(data_dir_); !erased) return erased.error();

    FolderRewriter conversion(data_dir_, *ring, FolderRewriter::Goal::convert);
    if (const auto done = conversion.run(); !done) return done.error();
    // Enforcing encryption now would reject the unconverted file permanently, even after it is restored or
    // its key is enabled.
    if (conversion.incomplete()) return ring;

    if (const auto saved = set_enforced(*this, true); !saved) return saved.error();
    return read();
}

std::map<std::uint32_t, std::int64_t> AtRest::files_by_key(std::string_view nodes) const {
    std::map<std::uint32_t, std::int64_t> files;
    platform::PosixDisk plain;

    for (std::vector<fs::path> folders{data_dir_}; !folders.empty();) {
        const fs::path folder = std::move(folders.back());
        folders.pop_back();

        const auto entries = plain.list(folder);
        if (!entries && plain.exists(folder)) ++files[unreadable];
        if (!entries) continue;
        for (const platform::DirectoryEntry& entry : *entries) {
            if (folder == data_dir_ && (!is_node_folder(entry) || !entry.name.starts_with(nodes)))
                continue;
            else if (entry.directory)
                folders.push_back(folder / entry.name);
            else if (const auto key = key_of_file(plain, folder / entry.name))
                ++files[*key];
        }
    }

    return files;
}

base::Result<> AtRest::check_unused(std::uint32_t key) const {
    for (const api::Snapshot& snapshot : SnapshotStore(data_dir_).list()) {
        if (AtRest(data_dir_ / snapshots_folder / snapshot.name, {}, clock_).files_by_key().contains(key)) {
            return Error(ErrorCategory::refused,
                         fmt::format("The snapshot {} needs key {}. Delete it first.", snapshot.name, key));
        }
    }

    auto files = files_by_key();
    if (files[unreadable] > 0) {
        return Error(ErrorCategory::io,
                     fmt::format("Not all files in {} can be read, and they may need key {}.",
                                 data_dir_.string(), key));
    }

    if (files[key] == 0) return check_key_unused_remotely(data_dir_, key);
    return Error(ErrorCategory::invalid_argument,
                 fmt::format("{} files still have key {}, and would be lost with it. Re-encrypt them first.",
                             files[key], key));
}

base::Result<> AtRest::check_keyring() const {
    if (is_encrypted()) return {};
    auto files = files_by_key("controller-");
    files.erase(unreadable); // The node reports unreadable files itself.
    if (files.empty()) return {};
    return Error(ErrorCategory::io,
                 fmt::format("The cluster is encrypted, and {} with its keys is missing. Restore the file; "
                             "nothing was changed",
                             file_.string()));
}

base::Result<> AtRest::check_readable() const {
    if (!is_encrypted()) return {};
    const auto ring = read();
    if (!ring) return {}; // Running nodes already have their keys.
    for (const crypto::KeyMetadata& key : ring->keys()) {
        if (const auto usable = ring->key(key.id); !usable && files_by_key().contains(key.id))
            return usable.error();
    }
    return {};
}

base::Result<> AtRest::re_encrypt() const {
    platform::PosixDisk plain;
    const auto lock = DataDir(plain, data_dir_).lock();
    if (!lock) return lock.error();
    auto ring = read();
    if (!ring) return ring.error();
    const auto count =
        FolderRewriter(data_dir_, std::move(*ring), FolderRewriter::Goal::encrypt).run(on_progress_);
    return count ? base::Result<>() : count.error();
}

base::Result<std::size_t> decrypt_cluster(const fs::path& data_dir, const AtRest& keys) {
    if (!keys.is_encrypted()) return std::size_t{0};
    platform::PosixDisk plain;
    const auto lock = DataDir(plain, data_dir).lock();
    if (!lock) return lock.error();
    if (!keys.is_encrypted()) return std::size_t{0}; // Another process has already decrypted it.
    if (const auto alone = check_no_snapshots(data_dir); !alone) return alone.error();

    auto ring = keys.open();
    if (!ring) return ring.error();
    if (const auto usable = keys.check_readable(); !usable) return usable.error(); // Do not fail halfway.
    if (const auto genuine = FolderRewriter(data_dir, *ring, FolderRewriter::Goal::verify).run(); !genuine)
        return genuine;

    if (const auto saved = set_enforced(keys, false); !saved) return saved.error();
    const auto count =
        FolderRewriter(data_dir, *ring, FolderRewriter::Goal::decrypt).run(keys.progress_callback());
    if (!count) return count;

    // After an interruption, the remote log metadata is readable only now. The keys stay until every segment
    // is present and decrypted, including one that was restored during this run.
    auto complete = check_remote_objects_reachable(data_dir);
    if (complete) complete = rewrite_remote_objects(data_dir, *ring, RewriteGoal::decrypt, [] {});
    if (!complete) return complete.error();

    for (const char* name : {oldest_remote_key_file, keyring_file, master_key_location_file})
        if (auto removed = plain.remove(data_dir / name); !removed) return removed.error();
    return count;
}

} // namespace local
