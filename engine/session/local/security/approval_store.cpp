#include "session/local/security/approval_store.h"

#include "base/log.h"
#include "io/crypto/digest.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/security/approval_text.h"
#include "session/local/topology/address_registry.h"

#include <algorithm>
#include <condition_variable>
#include <fmt/ranges.h>
#include <mutex>
#include <set>

namespace local {

namespace fs = std::filesystem;

namespace {

std::string approval_digest(std::string_view text) {
    return fmt::format("{:02x}", fmt::join(crypto::hash(crypto::Digest::sha256, base::as_bytes(text)), ""));
}

/// Equivalent paths give the same digest, whether or not the folder exists yet.
std::string folder_digest(const fs::path& folder) {
    std::error_code error;
    const fs::path canonical = fs::weakly_canonical(fs::absolute(folder, error), error);
    return approval_digest(((error ? folder : canonical) / "").native());
}

std::string digest_of(const api::Approval& approval) {
    return approval_digest(fmt::format("{} {} {}", folder_digest(approval.folder),
                                       api::approval_kind_names.at(static_cast<std::size_t>(approval.kind)),
                                       approval.value));
}

/// The modification time of an approval's file is the time of its grant or its last use.
void record_use(const fs::path& file) {
    platform::touch_file(file);
}

/// Returns the status of each file and folder at or below `path`.
std::vector<platform::FileStatus> stat_tree(const fs::path& path, std::error_code& error) {
    std::vector<platform::FileStatus> entries;
    const auto add = [&](const fs::path& entry) {
        if (const auto status = platform::file_status(entry)) entries.push_back(*status);
    };
    add(path);
    for (fs::recursive_directory_iterator at(path, error), end; !error && at != end; at.increment(error))
        add(at->path());
    return entries;
}

/// Folders count too, up to the approval's own, because moving one does not change the files in it.
bool changed_since_last_use(const fs::path& approval_file, const fs::path& approval_folder,
                            const std::vector<fs::path>& paths) {
    constexpr int margin_seconds = 40; // Helpers save their state after Riparium has crashed.
    const auto approval = platform::file_status(approval_file);
    if (!approval) return true;
    const auto is_newer = [&](const platform::FileStatus& entry) {
        return entry.changed.seconds > approval->modified.seconds + margin_seconds;
    };

    for (const fs::path& path : paths) {
        std::error_code error;
        if (std::ranges::any_of(stat_tree(path, error), is_newer) || error == std::errc::permission_denied)
            return true;

        fs::path ancestor = approval_folder;
        for (const fs::path& name : path.lexically_relative(approval_folder).parent_path()) {
            ancestor /= name;
            if (const auto status = platform::file_status(ancestor); status && is_newer(*status)) return true;
        }
    }

    return false;
}

/// Approvals that could not be stored, by digest. The control, watch and gateway threads share them.
std::mutex unstored_mutex;
std::set<std::string> unstored_approvals;

} // namespace

ApprovalStore::ApprovalStore() : root_(AddressRegistry::default_path().parent_path()) {
    if (!root_.empty()) root_ /= "approvals";
}

fs::path ApprovalStore::file_of(const api::Approval& approval) const {
    return root_ / folder_digest(approval.folder) /
           (digest_of(approval) + '-' + folder_identity(approval.folder));
}

std::string ApprovalStore::id_of(const api::Approval& approval) {
    return digest_of(approval).substr(0, 16);
}

bool ApprovalStore::contains(const api::Approval& approval) const {
    const fs::path file = file_of(approval);
    if (std::error_code error; !root_.empty() && fs::exists(file, error)) return true;
    const std::lock_guard lock(unstored_mutex);
    return unstored_approvals.contains(file.filename());
}

api::ApprovalStatus ApprovalStore::status_of(api::Approval approval) const {
    const bool approved = contains(approval);
    const std::string shown = approval.kind == api::ApprovalKind::symlink
                                  ? approval.folder + '/' + approval.value
                                  : masked_value(approval);
    return {std::move(approval), approved, fmt::format("{:?}", shown)};
}

base::Result<> ApprovalStore::set(const api::Approval& approval, bool approved) const {
    if (platform::PosixDisk disk; approved && !disk.exists(approval.folder)) {
        if (auto made = disk.make_folder(approval.folder); !made) return made;
        platform::restrict_to_owner(approval.folder);
    }

    if (root_.empty()) {
        return base::Error(
            base::ErrorCategory::io,
            "Approvals cannot be stored, because there is no home folder. Set XDG_STATE_HOME.");
    }

    const fs::path file = file_of(approval);
    std::error_code error;
    if (approved)
        fs::create_directories(file.parent_path(), error);
    else
        fs::remove(file, error);
    if (error) {
        return base::Error(base::ErrorCategory::io,
                           fmt::format("Approvals cannot be stored in {}: {}. Make it writable, or set "
                                       "XDG_STATE_HOME.",
                                       root_.string(), error.message()));
    }

    if (!approved) return {};
    if (const auto hidden = platform::make_private_folder(root_); !hidden) return hidden;
    return platform::write_private_file(file, {});
}

void ApprovalStore::grant(const api::Approval& approval) const {
    if (contains(approval)) return pin(approval, {});
    const auto stored = set(approval, true);
    if (stored) return;
    base::log::warn("cluster", "{} This approval lasts until the process ends.", stored.error().detail);
    const std::lock_guard lock(unstored_mutex);
    unstored_approvals.insert(file_of(approval).filename());
}

void ApprovalStore::pin(const api::Approval& approval, std::string_view fingerprint) const {
    const fs::path file = file_of(approval);
    std::error_code error;
    if (root_.empty() || !fs::exists(file, error)) return;
    record_use(file);
    if (fingerprint.empty()) return fs::resize_file(file, 0, error); // This works on a full disk.
    if (const auto saved = platform::write_private_file(file, fingerprint); !saved) {
        base::log::warn("cluster", "a change of the code in {} will not need a new approval: {}",
                        approval.folder, saved.error().detail);
    }
}

std::jthread ApprovalStore::begin_use(const api::Approval& approval, std::string_view fingerprint,
                                      const std::vector<fs::path>& paths) const {
    const fs::path file = file_of(approval);
    const auto pinned = platform::read_private_file(file);
    if (pinned && fingerprint.starts_with(*pinned) &&
        (fingerprint == *pinned || !changed_since_last_use(file, approval.folder, paths)))
        pin(approval, {});
    else
        (void)set(approval, false);

    return std::jthread([file](const std::stop_token& stop) {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any wake;
        while (!wake.wait_for(lock, stop, std::chrono::seconds(2), [&] { return stop.stop_requested(); }))
            record_use(file);
    });
}

void ApprovalStore::revoke_all(const fs::path& folder) const {
    if (std::error_code error; !root_.empty()) fs::remove_all(root_ / folder_digest(folder), error);
}

std::string files_fingerprint(const fs::path& path) {
    std::set<std::string> files;
    std::error_code error;
    for (const platform::FileStatus& info : stat_tree(path, error)) {
        if (info.type == platform::FileType::regular) {
            files.insert(fmt::format("{} {} {}.{}", info.inode, info.size, info.changed.seconds,
                                     info.changed.nanoseconds));
        }
    }
    return approval_digest(fmt::format("{} {}", error.value(), fmt::join(files, "\n")));
}

std::string folder_identity(const fs::path& folder) {
    const auto [inode, created] = platform::identity_of_folder(folder);
    return fmt::format("{}-{}.{}", inode, created.seconds, created.nanoseconds);
}

} // namespace local
