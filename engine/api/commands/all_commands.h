#pragma once
// Every command and response type, except those of features. Only the IPC codec and tests should include
// this, because a source that does is recompiled whenever any command changes.

#include "api/commands/change_commands.h"
#include "api/commands/cleanup_commands.h"
#include "api/commands/config_commands.h"
#include "api/commands/fault_commands.h"
#include "api/commands/group_commands.h"
#include "api/commands/layout_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/load_generator_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/metric_commands.h"
#include "api/commands/plan_commands.h"
#include "api/commands/profile_commands.h"
#include "api/commands/progress_commands.h"
#include "api/commands/quota_commands.h"
#include "api/commands/record_commands.h"
#include "api/commands/resource_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/session_commands.h"
#include "api/commands/snapshot_commands.h"
#include "api/commands/storage_commands.h"
#include "api/commands/template_commands.h"
#include "api/commands/topic_commands.h"
#include "api/commands/traffic_commands.h"
#include "api/commands/transaction_commands.h"
#include "api/commands/wire_commands.h"

namespace api {

using AllCommands =
    decltype(LifecycleCommands() + LayoutCommands() + TopicCommands() + RecordCommands() + ConfigCommands() +
             FaultCommands() + GroupCommands() + MetricCommands() + QuotaCommands() + SecurityCommands() +
             TransactionCommands() + FaultRuleCommands() + CaptureCommands() + LoadGeneratorCommands() +
             MetadataCommands() + SessionCommands() + ResourceCommands() + TrafficCommands() +
             StorageCommands() + CleanupCommands() + PlanCommands() + TemplateCommands() + ProfileCommands() +
             ProgressCommands() + SnapshotCommands() + ChangeCommands());
using AllResponses =
    decltype(GenericResponses() + RecordResponses() + ConfigResponses() + TopicResponses() +
             FaultResponses() + GroupResponses() + MetricResponses() + QuotaResponses() + LayoutResponses() +
             SecurityResponses() + TransactionResponses() + CaptureResponses() + MetadataResponses() +
             ResourceResponses() + TrafficResponses() + CleanupResponses() + PlanResponses() +
             TemplateResponses() + ProfileResponses() + ProgressResponses() + SnapshotResponses() +
             ChangeResponses());

} // namespace api
