#include "session/router/capabilities.h"

#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/plan_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/topic_commands.h"

namespace router {

api::Capabilities capabilities_of(const CommandRouter& router) {
    return {.local_cluster = router.handles<api::StartCluster>(),
            .manage_topics = router.handles<api::CreateTopics>(),
            .produce = router.handles<api::ProduceRecords>(),
            .consume = router.handles<api::ScanRecords>(),
            .move_replicas = router.handles<api::ExecutePlan>()};
}

api::SecurityCapabilities security_capabilities_of(const CommandRouter& router) {
    return {.listeners = router.handles<api::SwitchListeners>(),
            .users = router.handles<api::SetUser>(),
            .certificates = router.handles<api::IssueCertificate>(),
            .acls = router.handles<api::AddAcls>(),
            .trials = router.handles<api::TryConnection>(),
            .network_rules = router.handles<api::SetNetworkRules>(),
            .keys = router.handles<api::ChangeKey>()};
}

} // namespace router
