// What a hosted cluster knows of the account that it belongs to. It is kept in the data folder, so that who
// had a key gets in, and who had none does not, whoever hosts the cluster next.
#include "cluster/host.h"

#include "storage/private_files.h"

#include <fmt/format.h>

namespace cluster {

base::Result<> EmbeddedCluster::Host::recall_account() {
    const auto file = data_dir_.path() / account_file;
    if (account_document_.empty() && bare_disk_.exists(file)) {
        auto kept = storage::read_private_file(file);
        if (!kept) return kept.error();
        account_document_ = std::move(*kept);
    }
    const auto taken = follow_account(account_document_.empty() ? "{}" : account_document_);
    if (!taken)
        return base::Error(
            taken.error().code,
            fmt::format("{} cannot be used: {} Without the file any credentials will do for IAM.",
                        file.string(), taken.error().detail));
    return keep_account();
}

/// In the local network not everybody is a friend.
base::Result<> EmbeddedCluster::Host::follow_account(const std::string& document) {
    return account_->set(document, layout_.listeners.reach != view::ListenerReach::network);
}

base::Result<> EmbeddedCluster::Host::keep_account() {
    if (account_document_.empty()) return {};
    return storage::write_private_file(data_dir_.path() / account_file, account_document_);
}

base::Result<> EmbeddedCluster::Host::use_account(std::string document) {
    if (const auto taken = follow_account(document); !taken) return taken;
    account_document_ = std::move(document);
    return fleet_ ? keep_account() : base::Result<>(); // a start keeps it
}

} // namespace cluster
