#include "aws/gateway/account_folder.h"

#include "kafka/iam/sigv4.h"
#include "platform/posix_disk.h"
#include "session/local/security/account_file.h"
#include "session/local/security/approval_scan.h"
#include "session/local/topology/data_format.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace gateway {

namespace fs = std::filesystem;

void confine_clusters(MskStore& store, const fs::path& account) {
    const auto confine = [&](std::string& path, const char* folder, const char* suffix) {
        std::erase(path, '\0');
        path = (account / folder / (fs::path(path).stem().string() + suffix)).string();
    };

    for (auto& [arn, cluster] : store.clusters) {
        if (cluster.adopted) continue;
        confine(cluster.document, "clusters", ".riparium");
        confine(cluster.folder, "clusters", ".data");
        if (!cluster.master_key.empty()) confine(cluster.master_key, "keys", ".key");
    }
}

void relocate_account(AccountStore& store, const fs::path& account) {
    const std::string before = std::exchange(store.journal.folder, account.string());
    if (before == account.string()) return;

    std::error_code error;
    const bool is_copy = exists(fs::path(before) / local::account_store_file, error) &&
                         !equivalent(fs::path(before), account, error);

    std::vector<std::string> of_original;
    for (auto& [arn, cluster] : store.msk.clusters) {
        if (cluster.adopted && is_copy) of_original.push_back(arn);

        // The log bucket is inside the account's folder, so delivery must be reconfigured.
        const msk::ClusterInfo& info = cluster.info;
        if (info.state == msk::ClusterState::active && info.provisioned &&
            (info.provisioned->broker_logs().to_s3 == true ||
             info.provisioned->authorizer_logs().to_s3 == true))
            cluster.work = PendingWork{.wanted = info.provisioned, .monitoring = true};
    }

    for (const std::string& arn : of_original) store.erase_cluster(arn);
}

base::Result<AccountStore> load_account_store(const fs::path& account) {
    const fs::path file = account / local::account_store_file;
    platform::PosixDisk disk;
    const auto bytes = platform::read_file(disk, file, 1U << 30U);
    if (!bytes) return bytes.error();

    auto document = base::parse_object(base::as_text(*bytes));
    if (document) {
        const auto supported =
            base::check_stored_version(file.string(), *document, local::account_store_version);
        if (!supported) return supported.error();
    }

    auto store = document ? read_store(std::move(*document))
                          : base::Error(base::ErrorCategory::invalid_argument, "It is not a JSON object.");
    if (!store) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("{} is damaged: {} Nothing was changed. Repair "
                                       "the file, or open its clusters directly from the folder beside it.",
                                       file.string(), store.error().detail));
    }

    confine_clusters(store->msk, account);
    return store;
}

std::string log_delivery_folder(const fs::path& account, const msk::BrokerLogs& logs) {
    const std::string below =
        fmt::format("/buckets/{}/{}", logs.bucket.value_or(""), logs.prefix.value_or(""));
    const bool escapes =
        (below + '/').find("/../") != std::string::npos || below.find('\0') != std::string::npos;
    return logs.to_s3 == true && !escapes ? account.string() + below : std::string();
}

fs::path log_group_folder(const fs::path& account, const LogGroup& group) {
    return account / "log-groups" /
           iam::sha256_hex(fmt::format("{} {}", group.created, group.name)).substr(0, 32);
}

api::Approval connectors_approval(const fs::path& account) {
    return {api::ApprovalKind::command, account, "the custom plugins and connectors of MSK Connect"};
}

fs::path plugins_folder(const fs::path& account) {
    return account / "custom-plugins";
}

std::string connectors_fingerprint(const fs::path& account) {
    return local::files_fingerprint(account / local::account_store_file) +
           local::files_fingerprint(plugins_folder(account));
}

api::Approval adoption_approval(const fs::path& account, const Cluster& cluster) {
    return {api::ApprovalKind::cluster, account, cluster.folder};
}

fs::path emulator_folder(const fs::path& account) {
    return account / "aws-emulator";
}

api::Approval emulator_approval(const fs::path& account) {
    return {api::ApprovalKind::command, account, "the Lambda functions and other code in aws-emulator/"};
}

api::Approval local_function_approval(const fs::path& account, const LocalFunction& function) {
    if (!function.command.empty()) return {api::ApprovalKind::command, account, function.command};
    return {api::ApprovalKind::webhook, account, function.url};
}

base::Result<std::vector<api::ApprovalStatus>> scan_account(const fs::path& account) {
    const local::ApprovalStore store;
    const auto links = local::find_symlinks(account, store);
    if (!links) return links.error();

    const auto stored = load_account_store(account);
    if (!stored) return stored.error();

    std::vector<api::ApprovalStatus> found;
    for (const api::Approval& link : *links) found.push_back(store.status_of(link));
    if (std::error_code error; exists(emulator_folder(account), error))
        found.push_back(store.status_of(emulator_approval(account)));
    if (!stored->connect.plugins.empty()) found.push_back(store.status_of(connectors_approval(account)));

    std::set<std::pair<std::string, std::string>> listed; // Functions with the same target share an approval.
    for (const auto& [name, function] : stored->lambda.local_functions) {
        if (listed.emplace(function.command, function.url).second)
            found.push_back(store.status_of(local_function_approval(account, function)));
    }

    for (const auto& [arn, member] : stored->msk.clusters) {
        if (member.adopted) {
            found.push_back(store.status_of(adoption_approval(account, member)));
            continue;
        }

        const auto own = local::scan_cluster(member.document, member.folder, store);
        if (!own) return own.error();
        std::ranges::copy_if(*own, std::back_inserter(found), [](const api::ApprovalStatus& status) {
            return status.approval.kind != api::ApprovalKind::symlink; // listed above
        });
    }
    return found;
}

} // namespace gateway
