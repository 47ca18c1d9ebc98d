#include "aws/gateway/pipelines/mapping_reconciler.h"

#include "aws/gateway/account_folder.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/mapping_registry.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/pipelines/source_connection.h"
#include "aws/gateway/service_sessions.h"
#include "aws/gateway/upstream/upstream.h"
#include "features/pipelines/lambda/mapping_problems.h"
#include "features/pipelines/lambda/poller.h"
#include "kafka/iam/cluster_access.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace gateway {
namespace {

using pipelines::MappingProblem;

std::string mapping_source(const MappingSettings& settings) {
    return settings.cluster_arn.empty() ? fmt::format("{}", fmt::join(settings.bootstrap_servers, ","))
                                        : settings.cluster_arn;
}

/// Reads the URIs "subnet:ID" and "security_group:ID" of a self-managed source.
net::Placement poller_placement(const MappingSettings& settings) {
    net::Placement placement;
    for (const SourceAccess& access : settings.source_access) {
        const std::string id = access.uri.substr(access.uri.find(':') + 1);
        if (access.type == "VPC_SECURITY_GROUP") placement.groups.push_back(id);
        if (access.type == "VPC_SUBNET" && placement.subnet.empty()) placement.subnet = id;
    }
    return placement;
}

/// Lambda finds the brokers with the function's role, and accepts either version of DescribeCluster.
std::string cluster_lookup_denial(AwsGateway& gateway, const std::string& role,
                                  const std::string& cluster_arn) {
    std::string denial = role_denial(gateway, role, "kafka:DescribeClusterV2", cluster_arn);
    if (denial.empty() || role_denial(gateway, role, "kafka:DescribeCluster", cluster_arn).empty())
        denial = role_denial(gateway, role, "kafka:GetBootstrapBrokers", cluster_arn);
    return denial;
}

/// The broker authorizes a Kafka destination.
std::string destination_denial(AwsGateway& gateway, const std::string& role, const std::string& destination) {
    if (destination.starts_with("arn:aws:s3:"))
        return role_denial(gateway, role, "s3:PutObject", destination + "/aws/lambda/*");
    if (destination.starts_with("arn:aws:sns:"))
        return role_denial(gateway, role, "sns:Publish", destination);
    if (destination.starts_with("arn:")) return role_denial(gateway, role, "sqs:SendMessage", destination);
    return {};
}

/// `text` consists of the cause and the next step.
MappingProblem access_problem(std::string reason, const std::string& text) {
    const std::size_t end = std::min(text.rfind(". "), text.size() - 1) + 1;
    return {std::move(reason), text.substr(0, end), text.substr(std::min(end + 1, text.size()))};
}

/// Fills in `config`, or returns why the mapping cannot run now.
std::optional<MappingProblem> configure_poller(AwsGateway& gateway, const EventSourceMapping& mapping,
                                               const std::string& role, pipelines::PollerConfig& config) {
    const MappingSettings& settings = mapping.settings;
    if (!config.function.blocked.empty()) {
        return MappingProblem{"Function call failed", config.function.blocked,
                              "Approve the local function if you trust it, or remove it."};
    }
    if (!settings.cluster_arn.empty()) {
        if (std::string denial = cluster_lookup_denial(gateway, role, settings.cluster_arn);
            !denial.empty()) {
            return MappingProblem{
                "Cluster failed to authorize Lambda", std::move(denial),
                "Attach the managed policy AWSLambdaMSKExecutionRole to the function's role."};
        }
    }

    auto connection = mapping_connection(gateway, settings, role);
    if (!connection) return access_problem("Connection error", connection.error().detail);

    if (!mapping.schema_registry.uri.empty()) {
        auto validation = schema_validation(gateway, mapping.schema_registry, role);
        if (!validation)
            return access_problem("Cannot access the schema registry", validation.error().detail);
        config.schemas = std::move(*validation);
    }

    config.cluster_arn = settings.cluster_arn;
    config.connection = std::move(*connection);
    config.group = mapping.group;
    config.topics = settings.topics;

    // account.json is untrusted, so the API's limits are applied again.
    config.batch_size = static_cast<std::size_t>(std::clamp(settings.batch_size, 1, 10'000));
    config.window =
        std::chrono::milliseconds(settings.window_s ? std::clamp(*settings.window_s, 0, 300) * 1000 : 500);
    for (const FilterPattern& filter : settings.filters) config.filters.push_back(filter.pattern);
    config.retry = {settings.max_retries.value_or(-1), settings.max_record_age_s.value_or(-1),
                    settings.bisect.value_or(false), !settings.destination.empty()};
    config.reports_item_failures = !settings.response_types.empty();
    config.destination = settings.destination;
    config.destination_denial = destination_denial(gateway, role, settings.destination);
    return std::nullopt;
}

/// The poller waits for the pin, so the ID is saved before the first record is read (decision 0145).
void reconcile_cluster_pin(AwsGateway& gateway, EventSourceMapping& mapping,
                           pipelines::MappingMonitor& monitor) {
    if (mapping.pinned_cluster_id.empty()) {
        mapping.pinned_cluster_id = monitor.found_cluster_id();
        if (mapping.pinned_cluster_id.empty()) return;
        gateway.save_progress();
    }

    monitor.pin_cluster_id(mapping.pinned_cluster_id);
}

} // namespace

void check_mapping_role(AwsGateway& gateway, const MappingSettings& settings, const std::string& role) {
    if (!settings.cluster_arn.empty()) {
        require_execution_role_access(cluster_lookup_denial(gateway, role, settings.cluster_arn));
        for (const char* action : {"ec2:DescribeSecurityGroups", "ec2:DescribeSubnets", "ec2:DescribeVpcs"})
            require_execution_role_access(role_denial(gateway, role, action, "*"));
    }
    require_execution_role_access(destination_denial(gateway, role, settings.destination));

    for (const SourceAccess& access : settings.source_access) {
        if (access.type.starts_with("VPC_")) continue;
        const Secret* secret = gateway.store().secrets_manager.find(access.uri, gateway.now());
        require_execution_role_access(
            role_denial(gateway, role, "secretsmanager:GetSecretValue", secret ? secret->arn : access.uri));
    }
}

base::Result<pipelines::SourceConnection>
mapping_connection(AwsGateway& gateway, const MappingSettings& settings, const std::string& role) {
    if (!settings.cluster_arn.empty()) {
        SourceLogin login{.role_arn = role};
        for (const SourceAccess& access : settings.source_access) {
            (access.type == "SASL_SCRAM_512_AUTH" ? login.scram_secret_arn : login.certificate_secret_arn) =
                access.uri;
        }
        return msk_connection(gateway, settings.cluster_arn, login, {ServiceRoute::Kind::cluster_interfaces});
    }

    auto connection =
        self_managed_connection(gateway, settings.bootstrap_servers, poller_placement(settings));
    if (!connection) return connection;
    for (const SourceAccess& access : settings.source_access) {
        if (!access.type.starts_with("VPC_")) {
            if (const auto added = add_source_secret(gateway, role, access.type, access.uri, *connection);
                !added)
                return added.error();
        }
    }
    return connection;
}

StartingPositionQuery starting_position_of(const EventSourceMapping& mapping) {
    return {mapping.arn, mapping.settings.topics, mapping.start_ms,
            mapping.settings.starting_position == "LATEST"};
}

MappingReconciler::MappingReconciler(AwsGateway& gateway) : gateway_(gateway), started_(gateway.now()) {}

MappingReconciler::~MappingReconciler() {
    for (const auto& [uuid, running] : running_)
        if (running.poller) running.poller->request_stop();
}

void MappingReconciler::reconcile() {
    auto& mappings = gateway_.store().lambda.mappings;
    for (const auto& entry : mappings) running_.try_emplace(entry.first);
    for (auto& [uuid, running] : running_) reconcile_mapping(uuid, find_in(mappings, uuid), running);

    std::erase_if(running_,
                  [&](const auto& it) { return !it.second.poller && !mappings.contains(it.first); });
    std::erase_if(functions_, [&](const auto& function) {
        return std::ranges::none_of(mappings,
                                    [&](const auto& it) { return it.second.function_arn == function.first; });
    });
}

void MappingReconciler::reconcile_mapping(const std::string& uuid, EventSourceMapping* mapping,
                                          Running& running) {
    pipelines::PollerConfig config{.uuid = uuid};
    if (mapping) config.losses = running.losses.reconcile(gateway_, mapping->losses);
    if (mapping) reconcile_cluster_pin(gateway_, *mapping, *running.monitor);

    std::optional<MappingProblem> problem;
    bool should_run = mapping && mapping->enabled;
    if (should_run) {
        config.function = function_target(mapping->function_arn);
        if (!config.function.is_local()) {
            const FunctionLookup& lookup = look_up_function(mapping->function_arn);
            should_run = lookup.configuration.has_value();
            if (!should_run && lookup.error)
                problem = pipelines::unavailable_function_problem(*lookup.error, mapping->function_arn);
        }
    }

    if (should_run) problem = configure_poller(gateway_, *mapping, role_of(*mapping), config);
    if (should_run && !problem) {
        if (const auto failure = running.start_lookup.poll(
                gateway_, config.connection, starting_position_of(*mapping), mapping->start_offsets))
            problem = pipelines::mapping_source_problem(*failure);
    }
    should_run = should_run && !problem && mapping->start_offsets;
    if (should_run) config.start = *mapping->start_offsets;

    if (running.poller) {
        if (!should_run || running.poller->config() != config) running.poller->request_stop();
        // The next poller waits for this one, so that a partition's batches never overlap.
        if (!running.poller->has_stopped()) return;
        running.poller.reset();
    }

    if (!should_run) return running.monitor->set_problem(gateway_.now(), problem);
    pipelines::SchemaLookup find_schema = schema_lookup(gateway_, config.schemas);
    running.poller = std::make_shared<pipelines::Poller>(
        std::move(config), gateway_.upstream().client(std::string(iam::region_of(mapping->arn))),
        std::move(find_schema), running.monitor,
        [&gateway = gateway_] { gateway.loop().post([&gateway] { gateway.schedule_reconcile(); }); });
}

const MappingReconciler::FunctionLookup& MappingReconciler::look_up_function(const std::string& arn) {
    FunctionLookup& lookup = functions_[arn];
    if (gateway_.clock().now() < lookup.due) return lookup;

    lookup.due = base::Instant::max();
    gateway_.upstream().run_in_background(
        [this, arn, aws = gateway_.upstream().client(std::string(iam::region_of(arn)))](
            const std::stop_token& stop) -> Upstream::Continuation {
            return [this, arn, found = pipelines::get_function_configuration(aws, arn, stop)] {
                FunctionLookup* known = find_in(functions_, arn);
                if (!known) return;

                if (found)
                    known->configuration = *found;
                else
                    known->error = found.error();
                known->due = gateway_.clock().now() + std::chrono::seconds(known->configuration ? 10 : 1);
                gateway_.schedule_reconcile();
            };
        });

    return lookup;
}

std::string MappingReconciler::role_of(const EventSourceMapping& mapping) const {
    if (const auto* own =
            find_in(gateway_.store().lambda.local_functions, pipelines::function_name(mapping.function_arn)))
        return own->role_arn.empty() ? mapping.role_arn : own->role_arn;

    const FunctionLookup* lookup = find_in(functions_, mapping.function_arn);
    if (!lookup || !lookup->configuration) return mapping.role_arn;

    const std::string& role = lookup->configuration->role_arn;
    return iam::role_arn(role.substr(role.rfind('/') + 1));
}

pipelines::FunctionTarget MappingReconciler::function_target(const std::string& function_arn) const {
    pipelines::FunctionTarget target{.arn = function_arn};
    const std::string name = pipelines::function_name(function_arn);
    const LocalFunction* own = find_in(gateway_.store().lambda.local_functions, name);
    if (!own) {
        if (const auto* lookup = find_in(functions_, function_arn); lookup && lookup->configuration)
            target.timeout = lookup->configuration->timeout;
        return target;
    }
    const std::filesystem::path& folder = gateway_.options().folder;
    target.command = own->command;
    target.url = own->url;
    target.timeout = std::chrono::seconds(std::max(1, own->timeout_s));
    if (!local::ApprovalStore().contains(local_function_approval(folder, *own))) {
        target.blocked = fmt::format(
            "The local function {} is not approved. Review it with 'ripariumctl approval list {}'.", name,
            folder.string());
    }
    if (target.command.empty()) return target;

    target.environment = gateway_.function_trust().environment(std::chrono::seconds(1));
    target.uses_deployed_vpc_config =
        !gateway_.store().ec2.upstream_ids.empty() && gateway_.upstream().may_have_resources();
    if (gateway_.endpoint().empty()) return target;

    // A changed target restarts its pipeline, so the session is renewed only once a week.
    constexpr base::TimestampMs week = 7 * 86'400'000LL;
    const base::TimestampMs expiry = started_ + ((gateway_.now() - started_) / week + 2) * week;
    const std::string access_key = service_session_key(gateway_.store(), name, own->role_arn);
    if (own->role_arn.empty()) {
        target.environment["AWS_SHARED_CREDENTIALS_FILE"] = folder / "credentials";
    } else {
        target.environment.merge(
            session_environment(gateway_, role_session_arn(own->role_arn, name), access_key, expiry));
    }
    target.environment["AWS_ENDPOINT_URL"] = gateway_.endpoint();
    return target;
}

std::string MappingReconciler::state(const std::string& uuid) const {
    const Running* running = find_in(running_, uuid);
    const bool is_stopping = running && running->poller && running->poller->is_stopping();
    if (gateway_.store().lambda.mappings.at(uuid).enabled) return is_stopping ? "Updating" : "Enabled";
    return is_stopping ? "Disabling" : "Disabled";
}

std::shared_ptr<const pipelines::MappingMonitor> MappingReconciler::monitor(const std::string& uuid) const {
    const Running* running = find_in(running_, uuid);
    return running ? running->monitor : Running().monitor;
}

std::vector<pipelines::PipelineStatus> MappingReconciler::statuses() const {
    std::vector<pipelines::PipelineStatus> all;
    for (const auto& [uuid, mapping] : gateway_.store().lambda.mappings) {
        pipelines::PipelineStatus& status = all.emplace_back(monitor(uuid)->status());
        if (const Running* running = find_in(running_, uuid)) running->losses.add_to(status);

        status.kind = "mapping";
        status.id = uuid;
        status.arn = mapping.arn;
        status.region = iam::region_of(mapping.arn);
        status.state = state(uuid);
        status.source = mapping_source(mapping.settings);
        status.topics = mapping.settings.topics;
        status.group = mapping.group;
        status.target = mapping.function_arn;
    }

    return all;
}

} // namespace gateway
