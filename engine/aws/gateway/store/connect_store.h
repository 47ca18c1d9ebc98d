// The stored state of MSK Connect. Times are ISO 8601. Plain values; any thread. Private to
// engine/aws/gateway. Source: the MSK Connect API Reference.
#pragma once

#include "aws/msk/catalogue.h"
#include "aws/msk/cluster_info.h"
#include "io/net/security_groups.h"

namespace gateway::msk_connect {

/// What plugins, worker configurations and connectors have in common.
struct NamedResource {
    std::string arn, name, description, creation_time;
    msk::Tags tags;

    /// The last part of the ARN. It is safe as a file name.
    std::string id() const { return arn.substr(arn.rfind('/') + 1); }

    void fields(base::JsonFields& f);
    bool operator==(const NamedResource&) const = default;
};

/// AWS's StateDescription. The message has the cause and the next step.
struct Problem {
    std::string code, message;

    explicit operator bool() const { return !message.empty(); }

    void fields(base::JsonFields& f);
    bool operator==(const Problem&) const = default;
};

enum class PluginState { creating, create_failed, active };
constexpr auto enum_names(PluginState) {
    return std::array{"CREATING", "CREATE_FAILED", "ACTIVE"};
}

struct S3Location {
    std::string bucket_arn, key, version;

    /// Whether it names a plugin that the user has installed, instead of an object.
    bool is_installed_plugin() const { return bucket_arn == "arn:aws:s3:::riparium-plugins"; }

    void fields(base::JsonFields& f);
    bool operator==(const S3Location&) const = default;
};

struct PluginFile {
    std::string md5;
    std::int64_t size = 0;
    std::int32_t java_version = 0; ///< The oldest Java release that can load it, or 0 if unknown.

    void fields(base::JsonFields& f);
    bool operator==(const PluginFile&) const = default;
};

struct CustomPlugin : NamedResource {
    PluginState state = PluginState::creating;
    std::string content_type;
    S3Location location;
    PluginFile file;
    Problem failure;

    void fields(base::JsonFields& f);
    bool operator==(const CustomPlugin&) const = default;
};

struct WorkerConfiguration : NamedResource {
    std::string content; ///< base64
    msk::Properties properties;

    void fields(base::JsonFields& f);
    bool operator==(const WorkerConfiguration&) const = default;
};

struct ProvisionedCapacity {
    std::int32_t mcus = 1, workers = 1;

    void fields(base::JsonFields& f);
    bool operator==(const ProvisionedCapacity&) const = default;
};

struct AutoScaling {
    std::int32_t mcus = 1, min_workers = 1, max_workers = 1;
    std::int32_t scale_in_percent = 20, scale_out_percent = 80;
    std::int32_t max_tasks = 0; ///< 0 for no limit.

    void fields(base::JsonFields& f);
    bool operator==(const AutoScaling&) const = default;
};

struct Capacity {
    std::optional<ProvisionedCapacity> provisioned;
    std::optional<AutoScaling> scaling;

    /// Fails unless exactly one member is set, and is within AWS's limits. The other methods require that.
    base::Result<> check() const;
    std::int32_t mcus() const { return scaling ? scaling->mcus : provisioned->mcus; }
    std::int32_t min_workers() const { return scaling ? scaling->min_workers : provisioned->workers; }
    std::int32_t max_workers() const { return scaling ? scaling->max_workers : provisioned->workers; }

    void fields(base::JsonFields& f);
    bool operator==(const Capacity&) const = default;
};

/// What UpdateConnector can change.
struct ConnectorSettings {
    Capacity capacity;
    msk::Properties config;
    std::string plugin_arn;
    std::string worker_configuration_arn; ///< Empty for the default.
    bool strict = false;                  ///< They were requested in strict mode, so nothing is repaired.

    void fields(base::JsonFields& f);
    bool operator==(const ConnectorSettings&) const = default;
};

enum class ConnectorOperationType { update_workers, update_config, pause, resume, restart };
constexpr auto enum_names(ConnectorOperationType) {
    return std::array{"UPDATE_WORKER_SETTING", "UPDATE_CONNECTOR_CONFIGURATION", "PAUSE_CONNECTOR",
                      "RESUME_CONNECTOR", "RESTART_CONNECTOR"};
}

enum class Progress { in_progress, complete, failed };
constexpr auto enum_names(Progress) {
    return std::array{"IN_PROGRESS", "COMPLETE", "FAILED"};
}

struct ConnectorOperation {
    std::string arn, creation_time, end_time;
    ConnectorOperationType type = ConnectorOperationType::restart;
    Progress progress = Progress::in_progress; ///< Of the rollback, if there is one.
    bool rolls_back = false, skips_validation = false, only_failed_tasks = false;
    ConnectorSettings origin, target; ///< Of an update.
    Problem failure;

    bool is_update() const { return type <= ConnectorOperationType::update_config; }
    /// AWS's ConnectorOperationState, such as "ROLLBACK_COMPLETE".
    std::string state() const;

    void fields(base::JsonFields& f);
    bool operator==(const ConnectorOperation&) const = default;
};

enum class ConnectorPhase { creating, created, failed, deleting };
constexpr auto enum_names(ConnectorPhase) {
    return std::array{"CREATING", "CREATED", "FAILED", "DELETING"};
}

struct Connector : NamedResource {
    ConnectorPhase phase = ConnectorPhase::creating;
    Problem failure; ///< In the phase `failed`.
    std::string current_version;
    ConnectorSettings settings; ///< What the workers should run now. During an update, that is its target.
    bool paused = false;
    std::int32_t scaled_workers = 1; ///< Autoscaling's last decision.
    std::string cluster_arn;
    std::vector<std::string> azs; ///< The cluster's names for the AZs of the subnets.
    net::Placement placement;     ///< Its first subnet and its groups.
    bool uses_tls = false, uses_iam = false;
    std::string role_arn; ///< Without its path.
    msk::BrokerLogs logs;
    std::map<std::string, std::int64_t> delivered_logs; ///< The last sequence number, by kind of destination.
    base::JsonObject request; ///< The members of CreateConnector that are returned as given.
    std::vector<ConnectorOperation> operations; ///< Oldest first. Only the last can be in progress.

    bool has_active_operation() const;
    /// AWS's ConnectorState.
    std::string_view state() const;
    std::int32_t workers() const;
    /// Whether it needs this plugin or worker configuration, now or for a rollback.
    bool uses(const std::string& resource_arn) const;

    void fields(base::JsonFields& f);
    bool operator==(const Connector&) const = default;
};

/// Every map is keyed by ARN.
struct ConnectStore {
    std::map<std::string, CustomPlugin> plugins;
    std::map<std::string, WorkerConfiguration> worker_configurations;
    std::map<std::string, Connector> connectors;

    /// Returns null if the ARN is unknown.
    NamedResource* find(const std::string& arn);
    /// Checks names, IDs, capacities and references. The error names the first broken resource.
    base::Result<> check() const;

    void fields(base::JsonFields& f);
    bool operator==(const ConnectStore&) const = default;
};

/// Whether the name can be part of an ARN, a topic name and a file name.
bool is_valid_name(std::string_view name);

} // namespace gateway::msk_connect
