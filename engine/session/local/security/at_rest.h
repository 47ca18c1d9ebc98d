#pragma once
// Encryption at rest. A cluster's data keys are in `security/keyring.json`, encrypted by a master key that is
// kept in a private file elsewhere or in the desktop keyring. Thread: control, or a command-line tool's.
// Error messages include the next step, and a failed call changes nothing.

#include "api/commands/security_commands.h"
#include "session/local/security/encrypted_disk.h"

#include <filesystem>
#include <functional>

namespace local {

/// Relative to the data folder.
inline constexpr const char* keyring_file = "security/keyring.json";

class AtRest {
public:
    /// `master_key` is the path of the key file, or empty.
    AtRest(std::filesystem::path data_dir, std::filesystem::path master_key, const base::Clock& clock);
    /// Sets the master key without validating it.
    void set_master_key(api::UseMasterKey key) { master_key_ = std::move(key); }
    /// Called with the number of files so far, before each file is re-encrypted or decrypted.
    using ProgressCallback = std::function<void(std::size_t)>;
    void set_progress_callback(ProgressCallback callback) { on_progress_ = std::move(callback); }
    const ProgressCallback& progress_callback() const { return on_progress_; }

    /// Whether the cluster is encrypted, which means that it has a keyring.
    bool is_encrypted() const;
    /// Returns the keyring. For an unencrypted cluster with a master key, creates the keyring and, if needed,
    /// the key file. Fails if the master key is missing, wrong or readable by other users.
    base::Result<crypto::Keyring> open() const;
    /// Like open(), but also encrypts plaintext files, unless
    /// encryption is already enforced. Resumes after a crash. REQUIRES: the caller holds DataDir::lock().
    base::Result<crypto::Keyring> open_and_encrypt() const;
    /// Returns nullopt if the cluster is not encrypted. Reads small files.
    std::optional<api::AtRestRow> row() const;
    base::Result<> change_key(const api::ChangeKey& command) const;
    /// The key ID under which unreadable files are counted.
    static constexpr std::uint32_t unreadable = 0;
    /// Counts the files of each key. Opens every file of the nodes whose names have the prefix `nodes`.
    std::map<std::uint32_t, std::int64_t> files_by_key(std::string_view nodes = {}) const;
    /// Fails if files are encrypted but the keyring is missing. A node would truncate them as corrupt.
    base::Result<> check_keyring() const;
    /// Fails if a file needs an unusable key, so that a node could not restart.
    base::Result<> check_readable() const;
    /// Modifies the keyring under a lock. A running cluster reloads it within a second.
    template <class Change>
    base::Result<> change(Change&& with) const {
        return modify_keyring(std::function<base::Result<>(crypto::Keyring&)>(std::forward<Change>(with)));
    }

    /// Reloads the keyring if another process has changed it. On an error, `keys` is unchanged.
    base::Result<> refresh(SharedKeyring& keys);

    const std::filesystem::path& file() const { return file_; }

private:
    base::Result<> modify_keyring(const std::function<base::Result<>(crypto::Keyring&)>& with) const;
    base::Result<crypto::SecretKey> load_master_key() const;
    base::Result<crypto::SecretKey> load_or_create_master() const;
    base::Result<> save_key_location() const;
    base::Result<> re_encrypt() const;
    base::Result<> check_unused(std::uint32_t key) const;
    base::Result<crypto::Keyring> read() const;

    std::filesystem::path data_dir_, file_;
    api::UseMasterKey master_key_;
    ProgressCallback on_progress_;
    const base::Clock& clock_;
    std::filesystem::file_time_type keyring_modified_at_{}; ///< As of the last refresh().
};

/// Decrypts all files of a stopped cluster, deletes the keyring and returns the number of files. It can be
/// repeated after a crash. Fails if the cluster is running.
base::Result<std::size_t> decrypt_cluster(const std::filesystem::path& data_dir, const AtRest& keys);

} // namespace local
