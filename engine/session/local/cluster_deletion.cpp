#include "session/local/cluster_deletion.h"

#include "base/extensions.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "services/monitoring/monitor.h"
#include "session/admin/changes/change_log.h"
#include "session/admin/plans/plan_journal.h"
#include "session/local/control/control_socket.h"
#include "session/local/data_dir.h"
#include "session/local/extension.h"
#include "session/local/faults/loss_list.h"
#include "session/local/faults/replaced_quotas.h"
#include "session/local/history/binary_history.h"
#include "session/local/history/event_history.h"
#include "session/local/security/account_file.h"
#include "session/local/security/at_rest.h"
#include "session/local/snapshots/snapshot_store.h"
#include "session/local/tiered/remote_store_factory.h"
#include "session/local/tiered/store_fence.h"
#include "session/local/tiered/store_lifecycle.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/document.h"
#include "session/local/topology/kafka_export.h"
#include "session/local/topology/node_list.h"
#include "session/router/template_store.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;

namespace {

/// Whether `name` is `prefix`, a number and `suffix`.
bool is_numbered_name(std::string_view name, std::string_view prefix, std::string_view suffix = {}) {
    if (!name.starts_with(prefix)) return false;
    name.remove_prefix(prefix.size());
    const std::size_t digits = std::min(name.find_first_not_of("0123456789"), name.size());
    return digits > 0 && name.substr(digits) == suffix;
}

/// Returns the entry's name. For a regular file, the suffixes of temporary and SQLite files are removed.
std::string name_without_temporary_suffix(const fs::path& entry) {
    std::string name = entry.filename().string();
    if (std::error_code error; is_regular_file(fs::symlink_status(entry, error))) {
        for (const std::string_view suffix : {".tmp", "-wal", "-shm", "-journal", ".damaged"})
            while (name.ends_with(suffix)) name.erase(name.size() - suffix.size());
    }
    return name;
}

/// Whether `entry` is a folder and not a symbolic link to one.
bool is_real_folder(const fs::path& entry) {
    std::error_code error;
    return is_directory(fs::symlink_status(entry, error));
}

/// Whether `folder` is the account that `--aws` opened for this cluster (decision 0138); only that has a
/// "profiles" file. An account that is in use, or that holds other clusters, is not the cluster's alone.
bool is_own_account(const fs::path& folder) {
    const auto link = read_account_file(folder.parent_path());
    std::error_code error;
    return link && is_real_folder(folder) && fs::equivalent(base::text_at(*link, "account"), folder, error) &&
           fs::exists(folder / "profiles", error) && read_account_store(folder) &&
           (!fs::exists(folder / "clusters", error) || fs::is_empty(folder / "clusters", error)) &&
           platform::PosixDisk().lock(folder / ".lock");
}

/// The user may have chosen a data folder that holds other files too, so only known names are deleted.
bool belongs_to_cluster(const fs::path& entry) {
    const std::string exact = entry.filename().string();
    std::error_code error;
    if (exact == own_account_folder) return is_own_account(entry);
    // "kafka" is also a common name for an installation of Apache Kafka, which has a "bin" folder.
    if (exact == kafka_export_folder)
        return !fs::exists(entry / "bin", error) && fs::exists(entry / "controller-101.properties", error);
    if (exact == snapshots_folder) return is_real_folder(entry);
    if (exact == "security" || exact == remote_storage_folder ||
        std::ranges::count(base::extensions<Extension>(), exact, &Extension::data_folder) > 0 ||
        is_numbered_name(exact, "broker-") || is_numbered_name(exact, "lost-broker-") ||
        is_numbered_name(exact, "former-broker-") || is_numbered_name(exact, "controller-"))
        return !is_regular_file(fs::symlink_status(entry, error));

    if (is_real_folder(entry)) return false;

    const std::string name = name_without_temporary_suffix(entry);
    for (const std::string_view known :
         {node_list_name, loss_list_name, event_history_name, binary_history_name, control_socket_name,
          account_file, remote_folder_marker, remote_generations_file, monitoring::store_name,
          monitoring::settings_name, replaced_quotas_file, admin::plan_journal_name, admin::plan_status_name,
          admin::change_log_name, router::template_file_name, ".turn", "audit.jsonl", "schema-ids.json"})
        if (name == known) return true;
    return is_numbered_name(name, "audit.", ".jsonl");
}

/// The files of the `security` folder; see security/secrets.h and security/at_rest.cpp.
bool is_security_file(std::string_view name) {
    for (const std::string_view known :
         {"ca.pem", "ca.key", "ca.crl", "ca.cross", "trusted.pem", "account-ca.pem", "account.signers",
          "client-cas.pem", "keyring.json", "master-key-place", "oldest-remote-key", ".turn", "owner.pem",
          "owner.key"})
        if (name == known) return true;

    for (const Extension& extension : base::extensions<Extension>()) {
        if (const std::string stem(extension.certificate);
            !stem.empty() && (name == stem + ".pem" || name == stem + ".key"))
            return true;
    }

    for (const std::string_view prefix : {"broker-", "controller-", "former-ca-"}) {
        for (const std::string_view suffix : {".pem", ".key", ".own.pem", ".own.key", ".signers"})
            if (is_numbered_name(name, prefix, suffix)) return true;
    }
    return false;
}

/// An issued certificate is named after its hexadecimal serial number.
bool is_issued_certificate(std::string_view name) {
    const std::size_t digits = std::min(name.find_first_not_of("0123456789abcdefABCDEF"), name.size());
    return digits > 0 && name.substr(digits) == ".pem";
}

base::Error deletion_error(const fs::path& path, const std::error_code& error) {
    return {base::ErrorCategory::io,
            fmt::format("Cannot delete {}: {}. Check its permissions, then delete the cluster again.",
                        path.string(), error.message())};
}

/// Deletes the files in `folder` whose names are known, and then the folder if it is empty.
base::Result<> delete_known_files(const fs::path& folder, bool (*is_known)(std::string_view)) {
    if (!is_real_folder(folder)) return {};

    std::vector<fs::path> own;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
        if (!is_real_folder(at->path()) && is_known(name_without_temporary_suffix(at->path())))
            own.push_back(at->path());
    }
    if (error) return deletion_error(folder, error);

    for (const fs::path& path : own)
        if (fs::remove(path, error); error) return deletion_error(path, error);
    platform::remove_empty_folder(folder);
    return {};
}

/// An unreachable store must not prevent the deletion, so a file then tells the user what remains.
base::Result<> delete_or_note_remote_segments(const fs::path& data_dir) {
    const auto deleted = delete_remote_segments_of(data_dir);
    if (deleted) return {};
    return platform::write_private_file(data_dir / "remote-segments-not-deleted.txt",
                                        deleted.error().detail + '\n');
}

/// Deletes the cluster's entries except `.lock`, and returns the sorted names of the others.
base::Result<std::vector<std::string>> delete_entries(const fs::path& data_dir, bool is_cluster) {
    if (is_cluster)
        if (const auto done = delete_or_note_remote_segments(data_dir); !done) return done.error();
    std::vector<fs::path> own;
    std::vector<std::string> kept;
    std::error_code error;
    for (fs::directory_iterator at(data_dir, error), end; !error && at != end; at.increment(error)) {
        if (is_cluster && belongs_to_cluster(at->path()))
            own.push_back(at->path());
        else
            kept.push_back(at->path().filename().string());
    }
    if (error) return deletion_error(data_dir, error);

    // The keys and the link to the account are deleted after the data. The node list is deleted last, so that
    // an interrupted deletion leaves a folder that is still recognized.
    std::ranges::sort(own, {}, [](const fs::path& path) {
        const fs::path name = path.filename();
        return name == node_list_name ? 2 : name == "security" || name == account_file ? 1 : 0;
    });
    for (const fs::path& path : own) {
        if (path.filename() != "security" || !is_real_folder(path)) {
            if (fs::remove_all(path, error); error) return deletion_error(path, error);
            continue;
        }
        if (const auto done = delete_known_files(path / "issued", is_issued_certificate); !done)
            return done.error();
        if (const auto done = delete_known_files(path, is_security_file); !done) return done.error();
        if (is_real_folder(path)) kept.emplace_back("security");
    }
    std::ranges::sort(kept);
    return kept;
}

} // namespace

/// A cluster that has never started has no node list, but it may have keys or certificates.
bool holds_cluster(const fs::path& data_dir) {
    platform::PosixDisk disk;
    const auto has_file = [&](const char* name) {
        std::error_code error;
        return is_regular_file(fs::symlink_status(data_dir / name, error));
    };
    return (has_file(node_list_name) && (load_node_list(disk, data_dir) || !check_folder_format(data_dir))) ||
           has_file(keyring_file) || has_file("controller-101/meta.properties") ||
           (has_file("security/ca.pem") && has_file("security/ca.key") && data_dir.extension() == ".data");
}

base::Result<std::vector<std::string>>
delete_cluster_files(const fs::path& document, const fs::path& data_dir, const ApprovalStore& approvals) {
    const fs::path folder = data_dir.has_filename() ? data_dir : data_dir.parent_path();
    std::error_code error;

    if (fs::is_symlink(folder, error)) {
        return base::Error(
            base::ErrorCategory::refused,
            fmt::format("The data folder {} is a symbolic link, so nothing was deleted. Delete "
                        "its target and the link yourself.",
                        folder.string()));
    }
    if (const auto supported = check_folder_format(folder); !supported) return supported.error();
    if (fs::exists(document, error) && (!fs::is_regular_file(document, error) || !load_document(document))) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("{} is not a valid cluster file, so nothing was deleted. Delete the "
                                       "cluster without its cluster file.",
                                       document.string()));
    }
    platform::PosixDisk disk;
    const bool has_folder = fs::exists(folder, error), is_cluster = has_folder && holds_cluster(folder);
    // The first start locks the folder before it writes anything else.
    const bool locks = is_cluster || (has_folder && disk.exists(folder / ".lock"));
    const auto lock = locks ? DataDir(disk, folder).lock() : base::Result<DataDirLock>(DataDirLock());
    if (!lock) return lock.error();

    std::vector<std::string> kept;
    if (has_folder) {
        auto rest = delete_entries(folder, is_cluster);
        if (!rest) return rest;
        kept = std::move(*rest);
    }

    approvals.revoke_all(folder);
    if (!fs::exists(folder / own_account_folder, error)) approvals.revoke_all(folder / own_account_folder);

    std::error_code document_error;
    if (!document.empty()) {
        fs::remove(document, document_error);
        if (document.parent_path() == folder) std::erase(kept, document.filename().string());
    }

    // The lock file goes last: once it is unlinked, another process can lock the folder. An interrupted
    // deletion may have left nothing else.
    if (is_cluster || (kept.size() == 1 && kept.front() == ".lock")) {
        if (fs::remove(folder / ".lock", error); error) return deletion_error(folder / ".lock", error);
        std::erase(kept, std::string(".lock"));
    }
    if (document_error) return deletion_error(document, document_error);
    // rmdir(2) removes only empty folders. A new cluster's document is in a folder of the same name.
    platform::remove_empty_folder(folder);
    if (!document.empty() && document.parent_path().filename() == document.stem())
        platform::remove_empty_folder(document.parent_path());
    return kept;
}

} // namespace local
