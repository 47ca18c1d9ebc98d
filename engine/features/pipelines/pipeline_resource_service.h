#pragma once
// PipelineResourceService extends DumpResources, PlanResources and ApplyResources with the Lambda mappings
// and Firehose streams that read the cluster. Its AWS account does the work. Thread: control. Source:
// decision 0071.

#include "session/local/services/account_service.h"
#include "session/router/job_queue.h"
#include "session/router/resource_extension.h"

namespace pipelines {

class PipelineResourceService final : public router::ResourceExtension {
public:
    PipelineResourceService(local::ClusterContext& cluster, const local::AccountService& account)
        : ResourceExtension(cluster.responder), cluster_(cluster), account_(account) {}

private:
    void plan(const api::ClusterResources& resources, bool prune, const PlanCallback& callback) override;
    void add_to_dump(api::ResourcesResponse dump, const router::Responder::Callback& callback) override;
    void ask_account(const api::Command& command, const router::Responder::Callback& callback);

    local::ClusterContext& cluster_;
    const local::AccountService& account_;
    router::JobQueue jobs_{cluster_.control, cluster_.responder, "account"};
};

} // namespace pipelines
