#pragma once
// AccountService gives the brokers the IAM data and the security groups of the AWS account that the cluster
// belongs to. The data folder names the account, so the same keys are accepted whichever process runs the
// cluster next. Thread: control. Source: decision 0055.

#include "session/local/cluster_context.h"

namespace local {

class AccountService final : public ClusterService {
public:
    explicit AccountService(ClusterContext& cluster) : cluster_(cluster) {}

    void register_commands(router::CommandRouter& router) override;
    base::Result<> prepare() override;
    void on_stopped() override;
    void update_row() override;

    /// Shared with every node.
    const std::shared_ptr<node::Account>& account() const { return account_; }
    /// The JSON of api::UseAccount. Empty if the cluster belongs to no account.
    const std::string& document() const { return document_; }
    /// The URL of the account's AWS endpoint. Empty unless the account has reported one during this run.
    const std::string& endpoint() const { return endpoint_; }
    /// Applies the account again after the reach of the listeners has changed.
    void reapply();

private:
    base::Result<> apply(const std::string& document);
    base::Result<> save() const;
    base::Result<> use_account(std::string document);

    ClusterContext& cluster_;
    std::shared_ptr<node::Account> account_ = std::make_shared<node::Account>();
    std::string endpoint_;
    std::string document_; ///< JSON. Empty if the cluster belongs to no account.
};

} // namespace local
