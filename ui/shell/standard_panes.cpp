#include "ui/shell/standard_panes.h"

#include "ui/features/applications/applications_page.h"
#include "ui/features/brokers/broker_panes.h"
#include "ui/features/configuration/configuration_panes.h"
#include "ui/features/connectors/connectors_page.h"
#include "ui/features/faults/fault_panes.h"
#include "ui/features/groups/group_panes.h"
#include "ui/features/home/home_panes.h"
#include "ui/features/load_generators/load_generator_panes.h"
#include "ui/features/msk/msk_panes.h"
#include "ui/features/partitions/partition_panes.h"
#include "ui/features/pipelines/pipelines_page.h"
#include "ui/features/planning/planning_actions.h"
#include "ui/features/problems/problem_panes.h"
#include "ui/features/quotas/quota_panes.h"
#include "ui/features/replay/replay_bar.h"
#include "ui/features/schemas/schema_panes.h"
#include "ui/features/search/search_panes.h"
#include "ui/features/security/security_panes.h"
#include "ui/features/sql/sql_page.h"
#include "ui/features/storage/storage_page.h"
#include "ui/features/timeline/timeline_panes.h"
#include "ui/features/topics/topic_panes.h"
#include "ui/features/transactions/transaction_panes.h"
#include "ui/features/workspace/workspace_panes.h"
#include "ui/shell/monitoring_panes.h"

namespace ui {

// One line per feature, which registers its own pages, panel tabs and actions.
void addStandardPanes(PaneRegistry& registry) {
    addHomePanes(registry);
    addReplayActions(registry);
    addBrokerPanes(registry);
    addProblemPanes(registry);
    addFaultPanes(registry);
    addPlanningActions(registry);
    addTopicPanes(registry);
    addPartitionPanes(registry);
    addStoragePanes(registry);

    addWorkspacePanes(registry);
    addSearchPanes(registry);
    addSchemaPanes(registry);
    addConnectorPanes(registry);
    addSqlPanes(registry);

    addGroupPanes(registry);
    addLoadGeneratorPanes(registry);
    addTransactionPanes(registry);

    addSecurityPanes(registry);
    addQuotaPanes(registry);
    addConfigurationPanes(registry);

    addMonitoringPanes(registry);
    addTimelinePanes(registry);
    addApplicationPanes(registry);

    addMskPanes(registry);
    addPipelinePanes(registry);
}

std::vector<ServiceSettings> standardServices() {
    return {schemaRegistrySettings(), kafkaConnectSettings(), sqlSettings()};
}

} // namespace ui
