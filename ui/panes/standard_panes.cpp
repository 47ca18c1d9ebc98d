#include "ui/panes/standard_panes.h"

#include "ui/applications/application_panes.h"
#include "ui/configuration/configuration_panes.h"
#include "ui/dashboards/watch_panes.h"
#include "ui/faults/fault_panes.h"
#include "ui/groups/group_panes.h"
#include "ui/home/home_panes.h"
#include "ui/msk/msk_panes.h"
#include "ui/partitions/partition_panes.h"
#include "ui/quotas/quota_panes.h"
#include "ui/records/record_panes.h"
#include "ui/security/security_panes.h"
#include "ui/timeline/timeline_panes.h"
#include "ui/topics/topic_panes.h"
#include "ui/transactions/transaction_panes.h"

namespace ui {

// One line per family of panes: a folder that brings its pages, docks and actions.
void addStandardPanes(PaneRegistry& registry) {
    addHomePanes(registry);
    addFaultPanes(registry);
    addTopicPanes(registry);
    addPartitionPanes(registry);
    addRecordPanes(registry);
    addGroupPanes(registry);
    addApplicationPanes(registry);
    addTransactionPanes(registry);
    addSecurityPanes(registry);
    addQuotaPanes(registry);
    addConfigurationPanes(registry);
    addWatchPanes(registry);
    addTimelinePanes(registry);
    addMskPanes(registry);
}

} // namespace ui
