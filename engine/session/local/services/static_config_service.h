#pragma once
// StaticConfigService makes the broker settings that Kafka calls read-only editable for the whole cluster.
// It extends DescribeConfig and AlterConfig, and applies a change by a rolling restart. Thread: control.

#include "api/commands/config_commands.h"
#include "session/local/services/rolling_restart_service.h"

namespace local {

class StaticConfigService final : public ClusterService {
public:
    StaticConfigService(ClusterContext& cluster, RollingRestartService& restarts)
        : cluster_(cluster), restarts_(restarts) {}

    /// REQUIRES: the admin commands are registered.
    void register_commands(router::CommandRouter& router) override;

private:
    using Handler = router::CommandRouter::Handler;
    void describe(api::RequestId request_id, api::DescribeConfig command, const Handler& next);
    void alter(api::RequestId request_id, api::AlterConfig command, const Handler& next);

    ClusterContext& cluster_;
    RollingRestartService& restarts_;
};

/// Reports the static broker configs that have no effect, in the log and as events.
void report_ineffective_configs(ClusterContext& cluster, const std::map<std::string, std::string>& configs);

} // namespace local
