#pragma once
// FeatureHost owns the services that features add to a local cluster, and gives them the cluster's own. Their
// hooks run after those of the cluster's own services. Thread: the one that constructs the cluster.

#include "base/assert.h"
#include "session/local/services/local_admin_service.h"
#include "session/local/services/security_service.h"

namespace local {

class FeatureHost {
public:
    struct Core {
        ClusterContext& cluster;
        ClusterApprovals& approvals;
        AccountService& account;
        SecurityService& security;
        LocalAdminService& admin;
    };

    explicit FeatureHost(Core services) : core(services) {}
    ~FeatureHost() {
        while (!services_.empty()) services_.pop_back();
    }

    /// A service is destroyed before those that were added earlier, so it may keep references to them.
    template <class Service, class... Arguments>
    Service& add(Arguments&... arguments) {
        services_.push_back(std::make_unique<Service>(core.cluster, arguments...));
        core.cluster.services.push_back(services_.back().get());
        return static_cast<Service&>(*services_.back());
    }

    /// REQUIRES: an earlier feature has added it.
    template <class Service>
    Service& find() const {
        const auto found = std::ranges::find_if(
            services_, [](const auto& service) { return dynamic_cast<Service*>(service.get()) != nullptr; });
        RIPARIUM_ASSERT(found != services_.end(), "a feature is listed before one that it needs");
        return static_cast<Service&>(**found);
    }

    const Core core;

private:
    std::vector<std::unique_ptr<ClusterService>> services_;
};

} // namespace local
