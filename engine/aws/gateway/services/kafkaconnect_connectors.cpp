// MSK Connect's connectors and their operations. msk_connect/connect_reconciler.h carries them out.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/msk_connect/connect_reconciler.h"
#include "aws/gateway/msk_connect/worker_settings.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/services/kafkaconnect.h"
#include "base/text.h"
#include "kafka/iam/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway::msk_connect {
namespace {

Connector& connector_of(const Call& call) {
    Connector& connector = resource_in(call, call.store().connect.connectors, call.text("connectorArn"));
    if (call.text("currentVersion", connector.current_version) != connector.current_version)
        throw_bad_request(
            {}, "currentVersion is not the connector's current version. Get it from DescribeConnector.");
    return connector;
}

// ---- Settings

/// Returns the ARN in a reference to a plugin or a worker configuration.
std::string referenced_arn(const JsonObject& reference, std::string_view member) {
    if (number_at(reference, "revision") != 1)
        throw_bad_request({}, fmt::format("{} has only revision 1.", text_at(reference, member)));
    return text_at(reference, member);
}

std::string requested_plugin(const Call& call, const Connector& connector) {
    const JsonArray& plugins = array_at(call.in, "plugins");
    if (plugins.size() != 1)
        throw_bad_request({}, "Specify exactly one plugin. To use several, put them into one ZIP file.");
    const CustomPlugin& plugin =
        resource_in(call, call.store().connect.plugins,
                    referenced_arn(object_at(plugins[0].as_object(), "customPlugin"), "customPluginArn"));
    if (plugin.state != PluginState::active)
        throw_bad_request({}, fmt::format("The plugin {} is {}. A connector needs an ACTIVE plugin.",
                                          plugin.name, base::enum_name(plugin.state)));
    const std::string version = text_at(connector.request, "kafkaConnectVersion");
    if (const int java = version == "2.7.1" ? 11 : 17; plugin.file.java_version > java)
        call.add_note(
            fmt::format("The plugin {} needs Java {}, but on AWS, Kafka Connect {} runs on Java {}.",
                        plugin.name, plugin.file.java_version, version, java));
    return plugin.arn;
}

void check_worker_quota(const Call& call, const Connector& connector, const Capacity& capacity) {
    constexpr std::int32_t quota = 60;
    std::int32_t workers = capacity.max_workers();
    for (const Connector* other : resources_in(call, call.store().connect.connectors))
        if (other != &connector) workers += other->settings.capacity.max_workers();
    if (workers > quota)
        throw_bad_request({}, fmt::format("The connectors could have {} workers, but the quota is {}. Delete "
                                          "a connector, or lower its capacity.",
                                          workers, quota));
}

/// Returns the connector's settings with those of the request in their place.
ConnectorSettings requested_settings(const Call& call, const Connector& connector) {
    ConnectorSettings settings = connector.settings;
    if (call.in.contains("capacity")) settings.capacity = {};
    call.read("capacity", settings.capacity);
    if (call.in.contains("connectorConfiguration")) settings.config.clear();
    call.read("connectorConfiguration", settings.config);
    if (call.in.contains("plugins")) settings.plugin_arn = requested_plugin(call, connector);
    if (flag_at(call.in, "useDefaultWorkerConfiguration")) settings.worker_configuration_arn.clear();
    if (call.in.contains("workerConfiguration")) {
        const std::string arn =
            referenced_arn(object_at(call.in, "workerConfiguration"), "workerConfigurationArn");
        require_resource(call, arn, call.store().connect.worker_configurations.contains(arn));
        settings.worker_configuration_arn = arn;
    }
    call.require_valid(check_connector_settings(settings));
    check_worker_quota(call, connector, settings.capacity);
    return settings;
}

JsonObject worker_setting_json(const ConnectorSettings& settings) {
    JsonObject out, plugin;
    out["capacity"] = to_json(settings.capacity);
    plugin["customPlugin"] = JsonObject{{"customPluginArn", settings.plugin_arn}, {"revision", 1}};
    make_array_at(out, "plugins").push_back(std::move(plugin));
    if (!settings.worker_configuration_arn.empty())
        out["workerConfiguration"] =
            JsonObject{{"workerConfigurationArn", settings.worker_configuration_arn}, {"revision", 1}};
    return out;
}

// ---- The cluster

/// Returns the ARN of the running cluster that has one of the request's bootstrap servers, and the listener.
std::pair<std::string, api::ListenerKind> find_bootstrap_servers(const Call& call) {
    const std::string given = call.text("kafkaCluster.apacheKafkaCluster.bootstrapServers");
    std::set<std::string> addresses;
    for (const std::string& address : base::split(given, ',')) addresses.emplace(base::trimmed(address));
    for (const auto& [arn, entry] : call.store().msk.clusters) {
        const ClusterReconciler* cluster = call.gateway.reconciler(arn);
        if (!cluster || !cluster->is_running()) continue;
        for (const api::ListenerRow& listener : cluster->rows().cluster.security.listeners)
            for (const std::string& address :
                 base::split(listener.bootstrap + ',' + listener.public_bootstrap, ','))
                if (!address.empty() && addresses.contains(address)) return {arn, listener.kind};
    }
    throw_bad_request(
        {}, fmt::format("The bootstrap servers {} belong to no running cluster of this account. Riparium "
                        "runs connectors only on its own clusters: use a result of GetBootstrapBrokers.",
                        given));
}

void resolve_connector_cluster(const Call& call, Connector& connector) {
    using api::ListenerKind;
    connector.uses_iam = call.text("kafkaClusterClientAuthentication.authenticationType") == "IAM";
    connector.uses_tls = call.text("kafkaClusterEncryptionInTransit.encryptionType") == "TLS";
    if (connector.uses_iam && !connector.uses_tls)
        throw_bad_request({}, "IAM authentication needs the encryptionType TLS.");
    const auto [arn, listener] = find_bootstrap_servers(call);
    const auto [needed, suffix] = connector.uses_iam   ? std::pair(ListenerKind::iam, "SaslIam")
                                  : connector.uses_tls ? std::pair(ListenerKind::tls, "Tls")
                                                       : std::pair(ListenerKind::plaintext, "");
    if (listener != needed)
        throw_bad_request(
            {}, fmt::format("The bootstrap servers do not match authenticationType and encryptionType. "
                            "Change those, or use the cluster's BootstrapBrokerString{}.",
                            suffix));
    if (needed == ListenerKind::tls &&
        call.gateway.reconciler(arn)->rows().cluster.security.plan.certificate ==
            api::ClientCertificate::required)
        throw_bad_request({}, "The cluster requires a client certificate, which MSK Connect does not "
                              "support. Use IAM authentication.");
    connector.cluster_arn = arn;
}

/// A subnet in an AZ that the cluster lacks counts as one of the cluster's AZs, because only those can have
/// faults.
void resolve_worker_azs(const Call& call, Connector& connector) {
    const JsonObject& vpc = object_at(call.in, "kafkaCluster.apacheKafkaCluster.vpc");
    const std::vector<std::string> subnets = texts_at(vpc, "subnets");
    resolve_network(call, subnets, texts_at(vpc, "securityGroups"));
    const auto& azs = call.gateway.reconciler(connector.cluster_arn)->rows().cluster.layout.azs;
    const std::vector<std::string> zones = zone_ids_of(call, subnets);
    const auto indexes = call.store().ec2.all_subnet_azs();
    for (std::size_t i = 0; i < zones.size() && !azs.empty(); ++i) {
        const bool is_shared = std::ranges::count(azs, zones[i], &api::AzLayout::name) > 0;
        connector.azs.push_back(
            is_shared ? zones[i] : azs[static_cast<std::size_t>(indexes.at(subnets[i])) % azs.size()].name);
    }
}

// ---- Connectors

JsonObject connector_json(const Connector& connector) {
    JsonObject out = connector.request;
    base::merge(out, worker_setting_json(connector.settings));
    base::merge(out, {{"connectorArn", connector.arn},
                      {"connectorName", connector.name},
                      {"connectorDescription", connector.description},
                      {"connectorState", connector.state()},
                      {"creationTime", connector.creation_time},
                      {"currentVersion", connector.current_version}});
    return out;
}

JsonObject create_connector(Call& call) {
    Connector& connector =
        add_resource(call, call.store().connect.connectors, "connector", call.text("connectorName"));
    connector.role_arn = check_service_role(call, call.text("serviceExecutionRoleArn"),
                                            "kafkaconnect.amazonaws.com", connector.arn);
    connector.request =
        only(call.in, {"kafkaCluster", "kafkaClusterClientAuthentication", "kafkaClusterEncryptionInTransit",
                       "kafkaConnectVersion", "logDelivery", "serviceExecutionRoleArn"});
    connector.request["networkType"] = call.text("networkType", "IPV4");
    if (const std::string version = call.text("kafkaConnectVersion");
        call.is_strict() && version != "2.7.1" && version != "3.7.x")
        throw_bad_request({}, "kafkaConnectVersion must be 2.7.1 or 3.7.x.");
    connector.current_version = 'C' + random_id(13);
    connector.settings = requested_settings(call, connector);
    resolve_connector_cluster(call, connector);
    resolve_worker_azs(call, connector);
    call.read("logDelivery.workerLogDelivery", connector.logs);
    resolve_log_destinations(call, connector.logs);
    return only(connector_json(connector), {"connectorArn", "connectorName", "connectorState"});
}

JsonObject describe_connector(Call& call) {
    const Connector& connector = connector_of(call);
    JsonObject out = connector_json(connector);
    out["connectorConfiguration"] = to_json(connector.settings.config);
    if (const Problem problem = call.gateway.connectors().problem(connector))
        out["stateDescription"] = to_json(problem);
    return out;
}

JsonObject list_connectors(Call& call) {
    JsonArray all;
    for (const Connector* connector :
         resources_in(call, call.store().connect.connectors, call.text("connectorNamePrefix")))
        all.push_back(connector_json(*connector));
    return call.page("connectors", all);
}

JsonObject delete_connector(Call& call) {
    Connector& connector = connector_of(call);
    connector.phase = ConnectorPhase::deleting;
    return {{"connectorArn", connector.arn}, {"connectorState", connector.state()}};
}

// ---- Operations

JsonObject start_operation(const Call& call, std::string_view required_state, ConnectorOperation operation) {
    Connector& connector = connector_of(call);
    if (connector.state() != required_state)
        throw_bad_request({}, fmt::format("The connector is {}, but {} needs the state {}.",
                                          connector.state(), call.operation->name, required_state));
    operation.arn =
        fmt::format("arn:aws:kafkaconnect:{}:{}:connector-operation/{}/{}/{}", iam::region_of(connector.arn),
                    iam::account_id, connector.name, connector.id(), random_uuid());
    operation.creation_time = iam::iso_time(call.now);
    begin_connector_operation(connector, operation);
    return {{"connectorArn", connector.arn}, {"connectorOperationArn", operation.arn}};
}

JsonObject update_connector(Call& call) {
    Connector& connector = connector_of(call);
    const bool uses_default = flag_at(call.in, "useDefaultWorkerConfiguration"),
               skips_validation = flag_at(call.in, "skipHealthValidation"),
               of_workers =
                   uses_default || !only(call.in, {"capacity", "plugins", "workerConfiguration"}).empty();
    if (of_workers == call.in.contains("connectorConfiguration"))
        throw_bad_request({}, "Specify either connectorConfiguration or a worker setting: capacity, plugins "
                              "or the worker configuration.");
    if (uses_default && call.in.contains("workerConfiguration"))
        throw_bad_request({}, "Specify either workerConfiguration or useDefaultWorkerConfiguration.");
    if (connector.paused && !skips_validation)
        throw_bad_request({}, "To update a paused connector, set skipHealthValidation.");
    JsonObject out = start_operation(
        call, connector.paused ? "PAUSED" : "RUNNING",
        {.type = of_workers ? ConnectorOperationType::update_workers : ConnectorOperationType::update_config,
         .skips_validation = skips_validation,
         .target = requested_settings(call, connector)});
    connector.current_version = 'C' + random_id(13);
    out["connectorState"] = connector.state();
    return out;
}

JsonObject pause_connector(Call& call) {
    return start_operation(call, "RUNNING", {.type = ConnectorOperationType::pause});
}

JsonObject resume_connector(Call& call) {
    return start_operation(call, "PAUSED", {.type = ConnectorOperationType::resume});
}

JsonObject restart_connector(Call& call) {
    return start_operation(
        call, "RUNNING",
        {.type = ConnectorOperationType::restart, .only_failed_tasks = flag_at(call.in, "onlyFailedTasks")});
}

JsonObject connector_operation_json(const ConnectorOperation& operation) {
    JsonObject out{{"connectorOperationArn", operation.arn},
                   {"connectorOperationType", base::enum_name(operation.type)},
                   {"connectorOperationState", operation.state()},
                   {"creationTime", operation.creation_time}};
    if (!operation.end_time.empty()) out["endTime"] = operation.end_time;
    return out;
}

JsonObject update_details_json(const ConnectorOperation& operation) {
    const bool is_complete = operation.progress == Progress::complete;
    const char* const later = operation.failure ? "CANCELLED" : is_complete ? "COMPLETED" : "PENDING";
    JsonArray steps;
    const auto add = [&](std::string_view type, const char* state) {
        steps.push_back(JsonObject{{"stepType", type}, {"stepState", state}});
    };
    add("INITIALIZE_UPDATE", "COMPLETED");
    add(base::enum_name(operation.type), operation.failure ? "FAILED"
                                         : is_complete     ? "COMPLETED"
                                                           : "IN_PROGRESS");
    if (!operation.skips_validation) add("VALIDATE_UPDATE", later);
    add("FINALIZE_UPDATE", later);
    if (operation.type == ConnectorOperationType::update_config)
        return {{"operationSteps", steps},
                {"originConnectorConfiguration", to_json(operation.origin.config)},
                {"targetConnectorConfiguration", to_json(operation.target.config)}};
    return {{"operationSteps", steps},
            {"originWorkerSetting", worker_setting_json(operation.origin)},
            {"targetWorkerSetting", worker_setting_json(operation.target)}};
}

JsonObject describe_connector_operation(Call& call) {
    const std::string arn = call.text("connectorOperationArn");
    for (const Connector* connector : resources_in(call, call.store().connect.connectors)) {
        const auto found = std::ranges::find(connector->operations, arn, &ConnectorOperation::arn);
        if (found == connector->operations.end()) continue;
        JsonObject out = connector_operation_json(*found);
        out["connectorArn"] = connector->arn;
        if (found->failure) out["errorInfo"] = to_json(found->failure);
        if (found->is_update()) base::merge(out, update_details_json(*found));
        return out;
    }
    throw_not_found({}, fmt::format("The operation {} does not exist.", arn));
}

JsonObject list_connector_operations(Call& call) {
    JsonArray all;
    for (const ConnectorOperation& operation : connector_of(call).operations)
        all.insert(all.begin(), connector_operation_json(operation));
    return call.page("connectorOperations", all);
}

} // namespace

std::vector<Operation> connector_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource connector{Resource::Type::arn, "connectorArn"},
        operation{Resource::Type::arn, "connectorOperationArn"};
    return {{"CreateConnector", rest_json, writes,
             needs_to_run_code("kafkaconnect:CreateConnector", any_resource), create_connector},
            {"DescribeConnector", rest_json, reads, needs("kafkaconnect:DescribeConnector", connector),
             describe_connector},
            {"ListConnectors", rest_json, reads, needs("kafkaconnect:ListConnectors", any_resource),
             list_connectors},
            {"DeleteConnector", rest_json, writes, needs("kafkaconnect:DeleteConnector", connector),
             delete_connector},
            {"UpdateConnector", rest_json, writes,
             needs_to_run_code("kafkaconnect:UpdateConnector", connector), update_connector},
            {"PauseConnector", rest_json, writes, needs("kafkaconnect:PauseConnector", connector),
             pause_connector},
            {"ResumeConnector", rest_json, writes, needs("kafkaconnect:ResumeConnector", connector),
             resume_connector},
            {"RestartConnector", rest_json, writes, needs("kafkaconnect:RestartConnector", connector),
             restart_connector},
            {"DescribeConnectorOperation", rest_json, reads,
             needs("kafkaconnect:DescribeConnectorOperation", operation), describe_connector_operation},
            {"ListConnectorOperations", rest_json, reads,
             needs("kafkaconnect:ListConnectorOperations", connector), list_connector_operations}};
}

} // namespace gateway::msk_connect
