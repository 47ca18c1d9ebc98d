#pragma once
// AccessService collects the facts that decide who can use the cluster. It logs the result of
// api::access_of() at the start and whenever it changes. Thread: control. Source: decision 0146.

#include "session/local/cluster_context.h"
#include "session/local/services/account_service.h"

#include <set>

namespace local {

class AccessService final : public ClusterService {
public:
    AccessService(ClusterContext& cluster, const AccountService& account)
        : cluster_(cluster), account_(account) {}

    void register_commands(router::CommandRouter&) override {}
    base::Result<> prepare() override;
    void tick() override;
    void update_row() override;

private:
    /// Reads the facts that change without a call of update_row().
    void read_rules(api::AccessFacts& facts) const;
    void log_changes();

    ClusterContext& cluster_;
    const AccountService& account_;
    std::vector<std::string> widened_at_start_; ///< Without the keys that have been narrowed again.
    std::set<std::string> logged_;              ///< The lines that are still true.
};

} // namespace local
