#include "ui/shell/standard_panes.h"

#include "ui/applications/groups/group_panes.h"
#include "ui/applications/list/applications_page.h"
#include "ui/applications/load_generators/load_generator_panes.h"
#include "ui/applications/producers/producer_page.h"
#include "ui/applications/quotas/quota_panes.h"
#include "ui/applications/transactions/transaction_panes.h"
#include "ui/aws/msk/msk_panes.h"
#include "ui/aws/s3/s3_page.h"
#include "ui/cluster/brokers/broker_panes.h"
#include "ui/cluster/canvas_page/home_panes.h"
#include "ui/cluster/configuration/configuration_panes.h"
#include "ui/cluster/faults/fault_panes.h"
#include "ui/cluster/partitions/log_segments_page.h"
#include "ui/cluster/partitions/partition_panes.h"
#include "ui/cluster/planner/planning_actions.h"
#include "ui/cluster/problems/problem_panes.h"
#include "ui/cluster/replay/replay_bar.h"
#include "ui/cluster/tiered_storage/storage_page.h"
#include "ui/monitoring/events/timeline_panes.h"
#include "ui/monitoring/monitoring_panes.h"
#include "ui/pipelines/connect/connectors_page.h"
#include "ui/pipelines/pipelines/pipelines_page.h"
#include "ui/pipelines/sql/sql_page.h"
#include "ui/security/security_panes.h"
#include "ui/topics/list/topic_panes.h"
#include "ui/topics/schemas/schema_panes.h"
#include "ui/topics/search/search_panes.h"
#include "ui/topics/workspace/workspace_panes.h"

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

    addLogSegmentsPage(registry);
    addMonitoringPanes(registry);
    addTimelinePanes(registry);
    addApplicationPanes(registry);
    addProducerPane(registry);

    addMskPanes(registry);
    addPipelinePanes(registry);
    addS3Page(registry);
}

std::vector<ServiceSettings> standardServices() {
    return {schemaRegistrySettings(), kafkaConnectSettings(), sqlSettings()};
}

} // namespace ui
