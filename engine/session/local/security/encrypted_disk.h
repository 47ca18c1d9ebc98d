#pragma once
// A platform::Disk that encrypts everything written through it: segments, indexes, snapshots, checkpoints and
// the metadata log. Each file records its name, and a file that is unencrypted or was written under another
// name is rejected with `io` (decision 0035). meta.properties and the files directly in the
// data folder stay unencrypted, because they identify the cluster before a key is available. Threads: as
// platform::Disk. Format: io/crypto/sealed_blocks.h.

#include "platform/disk.h"

#include "io/crypto/keyring.h"

#include <functional>
#include <mutex>

namespace local {

/// Whether this is the folder of a stray or deleted partition, which no broker reads.
bool is_stray_or_deleted(const std::filesystem::path& folder);

/// A thread-safe wrapper of the keyring.
class SharedKeyring {
public:
    explicit SharedKeyring(crypto::Keyring ring) : ring_(std::move(ring)) {}

    using Key = std::shared_ptr<const crypto::SecretKey>;
    /// Returns the ID and the key for new files.
    std::pair<std::uint32_t, Key> current() const;
    base::Result<Key> key(std::uint32_t id) const;
    /// Calls `use` with the keyring, under the lock.
    template <class Use>
    auto with(Use&& use) {
        const std::lock_guard lock(mutex_);
        return use(ring_);
    }

private:
    mutable std::mutex mutex_;
    crypto::Keyring ring_;
};

class EncryptedDisk final : public platform::Disk {
public:
    enum class Accept {
        own_files, ///< Only files that were encrypted under their present name.
        any_file,  ///< Any file can be opened for reading. This is for converting a folder.
    };
    explicit EncryptedDisk(platform::Disk& under, Accept accept = Accept::own_files)
        : underlying_(under), accept_(accept) {}

    /// Enables encryption of the files below `data_dir`. REQUIRES: no file is open.
    void enable_encryption(std::shared_ptr<SharedKeyring> keys, std::filesystem::path data_dir);
    /// Null if encryption is not enabled.
    const std::shared_ptr<SharedKeyring>& keys() const { return keys_; }

    base::Duration injected_latency(const std::filesystem::path& folder) override {
        return underlying_.injected_latency(folder);
    }
    base::Result<std::shared_ptr<platform::File>> open(const std::filesystem::path& path,
                                                       platform::OpenMode mode) override;
    bool near_open_file_limit() override { return underlying_.near_open_file_limit(); }
    bool exists(const std::filesystem::path& path) override { return underlying_.exists(path); }
    base::Result<std::vector<platform::DirectoryEntry>> list(const std::filesystem::path& folder) override {
        return list_with_sizes(folder, {});
    }
    base::Result<std::vector<platform::DirectoryEntry>> list_with_sizes(const std::filesystem::path& folder,
                                                                        std::string_view suffix) override;
    base::Result<> make_folder(const std::filesystem::path& folder) override {
        return underlying_.make_folder(folder);
    }
    base::Result<> rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        return underlying_.rename(from, to);
    }
    base::Result<> remove(const std::filesystem::path& path) override { return underlying_.remove(path); }
    base::Result<> sync_folder(const std::filesystem::path& folder) override {
        return underlying_.sync_folder(folder);
    }
    base::Result<> sync_all(const std::filesystem::path& folder) override {
        return underlying_.sync_all(folder);
    }
    base::Result<platform::Space> space(const std::filesystem::path& folder) override {
        return underlying_.space(folder);
    }
    base::Result<std::unique_ptr<platform::Lock>> lock(const std::filesystem::path& path) override {
        return underlying_.lock(path);
    }

    bool encrypts(const std::filesystem::path& path) const;

private:
    std::string recorded_name(const std::filesystem::path& path) const;

    platform::Disk& underlying_;
    const Accept accept_;
    std::shared_ptr<SharedKeyring> keys_; ///< If null, files are not encrypted.
    std::filesystem::path data_dir_;
};

} // namespace local
