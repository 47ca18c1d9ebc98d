// The user's approvals (api/rows/approvals.h), stored outside the folders that they are about. Each is a
// file named by a SHA-256 digest, so the store holds no webhook URL and needs no lock. Any thread or
// process; every call accesses the file system. An approval ends when its folder is replaced by another one.
// Source: decision 0053.
#pragma once

#include "api/rows/approvals.h"
#include "base/result.h"

#include <filesystem>
#include <thread>
#include <vector>

namespace local {

class ApprovalStore {
public:
    /// Uses $XDG_STATE_HOME/riparium/approvals.
    ApprovalStore();
    explicit ApprovalStore(std::filesystem::path root) : root_(std::move(root)) {}

    bool contains(const api::Approval& approval) const;
    api::ApprovalStatus status_of(api::Approval approval) const;
    /// Grants or revokes an approval. A grant creates a missing folder. Fails if the store cannot be written.
    base::Result<> set(const api::Approval& approval, bool approved) const;
    /// Approves what the user has just configured. If the store cannot be written, logs a warning, and the
    /// approval lasts until this process ends.
    void grant(const api::Approval& approval) const;
    /// Drops the approvals of a folder that is being deleted, so that its successor does not inherit them.
    void revoke_all(const std::filesystem::path& folder) const;

    // Stored code, such as connectors, changes while it is in use, so the approval's value cannot name it.

    /// Limits a granted approval to content whose fingerprint starts with `fingerprint`, until the next
    /// grant or begin_use(). Call it when Riparium stops using the content.
    void pin(const api::Approval& approval, std::string_view fingerprint) const;
    /// Revokes the approval if it is pinned to other content. After a crash there is no complete pin, and it
    /// is revoked if a file at or below `paths` has changed since the last use. Keep the returned thread,
    /// which records the time of use, until Riparium stops using the content.
    [[nodiscard]] std::jthread begin_use(const api::Approval& approval, std::string_view fingerprint,
                                         const std::vector<std::filesystem::path>& paths) const;

    /// A short identifier that changes with the folder, the kind and the value.
    static std::string id_of(const api::Approval& approval);

private:
    std::filesystem::path file_of(const api::Approval& approval) const;

    std::filesystem::path root_; ///< empty if the user has no home folder
};

/// A digest that changes when a file at or below `path` is added, removed, replaced or written. It uses the
/// kernel's change times, which an archive cannot set, and reads no content.
std::string files_fingerprint(const std::filesystem::path& path);

/// Differs between a folder and each of its copies, even at the same path.
std::string folder_identity(const std::filesystem::path& folder);

} // namespace local
