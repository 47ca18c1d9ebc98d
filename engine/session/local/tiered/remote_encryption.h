#pragma once
// The remote tier's part in the operations of security/at_rest.h. They do nothing for a cluster without
// remote segments. Any thread that may block. Source: decision 0103.

#include "io/crypto/keyring.h"

#include <filesystem>
#include <functional>

namespace local {

/// Relative to the data folder. No remote object has a key older than the one whose ID this file holds.
inline constexpr const char* oldest_remote_key_file = "security/oldest-remote-key";

enum class RewriteGoal {
    encrypt, ///< With the current key.
    convert, ///< Like encrypt, but leaves unreadable files and encrypted remote objects as they are.
    verify,  ///< Only opens each file.
    decrypt,
};

/// Replaces each object atomically, after calling `on_object`. It can be repeated after a crash or an error.
/// Unless it continues a conversion, it first fails if the store lacks a segment.
/// REQUIRES: the caller holds DataDir::lock().
base::Result<> rewrite_remote_objects(const std::filesystem::path& data_dir, const crypto::Keyring& ring,
                                      RewriteGoal goal, const std::function<void()>& on_object);

/// Fails if the remote objects cannot be listed, are incomplete, or belong to another data folder.
/// REQUIRES: the folder is not encrypted, and no node runs in it.
base::Result<> check_remote_objects_reachable(const std::filesystem::path& data_dir);

/// Fails unless all remote objects were re-encrypted with a newer key. It does not access the store.
base::Result<> check_key_unused_remotely(const std::filesystem::path& data_dir, std::uint32_t key);

/// Counts the remote segments of each key, with one request per segment.
base::Result<std::map<std::uint32_t, std::int64_t>>
remote_segments_by_key(const std::filesystem::path& data_dir);

} // namespace local
