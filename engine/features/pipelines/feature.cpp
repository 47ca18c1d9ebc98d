#include "features/feature.h"

#include "features/pipelines/pipeline_resource_service.h"
#include "features/pipelines/pipeline_sections.h"
#include "session/local/feature_host.h"

namespace pipelines {
namespace {

class LocalPipelineService final : public local::ClusterService {
public:
    LocalPipelineService(local::ClusterContext& cluster, const local::AccountService& account)
        : resources_(cluster, account) {}
    void register_commands(router::CommandRouter& router) override { resources_.register_commands(router); }

private:
    PipelineResourceService resources_;
};

void add_local_services(local::FeatureHost& host) {
    host.add<LocalPipelineService>(host.core.account);
}

} // namespace
} // namespace pipelines

namespace features {

Feature pipelines_feature() {
    using namespace pipelines;
    Feature feature{.local = local::Extension{add_local_services}};
    for (const api::PipelineSection& section : api::pipeline_sections) {
        feature.document_sections.push_back(document_section(section));
        feature.compared_resources.emplace_back(section.type, section.list, compared_fields);
    }
    return feature;
}

} // namespace features
