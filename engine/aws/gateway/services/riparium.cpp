// Riparium's own service, for what AWS has no API for: account settings, adopting clusters created in the UI,
// policy linting, export and import. Cost estimates are in riparium_cost.cpp.
#include "aws/types/riparium.h"
#include "analysis/reach.h"
#include "api/acl_text.h"
#include "api/commands/config_commands.h"
#include "api/commands/quota_commands.h"
#include "api/commands/security_commands.h"
#include "aws/gateway/account_folder.h"
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/components/component_installs.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/pipelines/firehose_reconciler.h"
#include "aws/gateway/pipelines/mapping_reconciler.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/unsupported_parameters.h"
#include "aws/gateway/upstream/upstream.h"
#include "aws/msk/description.h"
#include "aws/msk/export.h"
#include "aws/msk/import.h"
#include "aws/types/kafka.h"
#include "base/assert.h"
#include "base/enum_names.h"
#include "base/text.h"
#include "kafka/iam/cluster_access.h"
#include "kafka/iam/policy_lint.h"
#include "kafka/metadata/configs/tiered_configs.h"
#include "kafka/metadata/kafka_release.h"
#include "session/local/control/remote_access.h"
#include "session/local/security/account_file.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

auto get_account(Call& call, const aws::riparium::GetAccount&) {
    auto out = from_store<aws::riparium::GetAccount::Response>(call.store().settings);
    out.endpoint = call.gateway.endpoint();
    out.folder = call.gateway.options().folder.string();
    out.any_credentials = call.gateway.identity_store().any_credentials;
    out.upstream.edit() = {call.gateway.upstream().url(), call.gateway.upstream().is_available()};

    auto& notes = out.notes.edit();
    for (const JournalNote& note : call.store().journal.notes)
        notes.push_back(from_store<aws::riparium::Note>(note));

    for (const msk::BrokerType& type : msk::broker_types()) {
        out.instance_types.edit().push_back(
            {type.name, type.vcpus, type.memory_gib, type.recommended_partitions});
    }
    for (const iam::ClusterAction& action : iam::cluster_actions())
        out.actions.edit().push_back({action.name, iam::arn_resource_type(action.resource)});
    return out;
}

void put_settings(Call& call, const aws::riparium::PutSettings& in) {
    if (*in.any_credentials && !call.gateway.is_local()) {
        throw_api_error(
            "ValidationException",
            "Unknown access keys cannot act as the root when the endpoint is reachable from other machines.");
    }
    call.require_valid(call.store().change_settings(call.in));
}

aws::riparium::PutEndpoint::Response put_endpoint(Call& call, const aws::riparium::PutEndpoint& in) {
    if (!call.by_owner) {
        throw ApiError{403,
                       "AccessDeniedException",
                       "The endpoint can be enabled or disabled only in the Riparium window.",
                       {}};
    }
    if (const auto done = call.gateway.set_listening(in.enabled); !done)
        throw_api_error("ValidationException", done.error().detail);
    return {.endpoint = call.gateway.endpoint()};
}

/// Adopting another account's cluster would replace its identities and policies with ours.
void reject_foreign_cluster(const Call& call, const std::filesystem::path& folder) {
    const auto kept = local::read_account_file(folder);
    const std::filesystem::path other = kept ? text_at(*kept, "account") : std::string();
    if (std::error_code error;
        !other.empty() && exists(other, error) && !equivalent(other, call.gateway.options().folder, error)) {
        throw_api_error("ValidationException",
                        fmt::format("This cluster belongs to the account in {0}. To open that account here, "
                                    "stop the process that serves it and run: riparium --account {0}",
                                    other.string()));
    }
}

/// Returns the ARN of the account's entry for the cluster in `folder`, or an empty string. The user has
/// opened that cluster, so an unapproved entry is approved if the cluster's iam.json has the same ARN.
/// Otherwise the entry is removed.
std::string confirm_cluster_membership(const Call& call, const std::string& folder) {
    const auto& clusters = call.store().msk.clusters;
    const auto entry = std::ranges::find(clusters, folder, [](const auto& it) { return it.second.folder; });
    if (entry == clusters.end()) return {};

    std::string arn = entry->first;
    const local::ApprovalStore approvals;
    const api::Approval approval = adoption_approval(call.gateway.options().folder, entry->second);
    if (!entry->second.adopted || approvals.contains(approval)) return arn;
    if (const auto own = local::read_account_file(folder); own && text_at(*own, "arn") == arn) {
        approvals.grant(approval);
        return arn;
    }

    call.store().erase_cluster(arn);
    return confirm_cluster_membership(call, folder); // Several entries may name this folder.
}

/// Appends -2, -3 and so on if a cluster in any region has this name.
std::string unused_cluster_name(const MskStore& store, const std::string& stem) {
    std::string name = stem;
    const auto has_name = [&](const auto& other) { return other.second.info.name == name; };
    for (int number = 2; std::ranges::any_of(store.clusters, has_name); ++number)
        name = fmt::format("{}-{}", stem, number);
    return name;
}

/// If the account is stored in the cluster's folder, the cluster keeps the ARN in its iam.json (decision
/// 0138). In any other account, a chosen ARN could match the policies that were written for another cluster.
Cluster& add_adopted_entry(const Call& call, const std::string& name, const std::filesystem::path& folder) {
    Cluster& added = add_cluster_entry(call, name, msk::ClusterType::provisioned);

    const auto link = local::read_account_file(folder);
    const std::string arn = link ? text_at(*link, "arn") : "";
    const std::vector<std::string> parts = base::split(arn, '/');
    auto& clusters = call.store().msk.clusters;
    if (call.gateway.options().folder.parent_path() != folder || parts.size() != 3 || clusters.contains(arn))
        return added;

    auto entry = clusters.extract(added.info.arn);
    entry.key() = entry.mapped().info.arn = arn;
    entry.mapped().info.name = parts[1];
    return clusters.insert(std::move(entry)).position->second;
}

/// Returns the ARN of the cluster in a folder, adding the cluster to the account if needed.
aws::riparium::AdoptCluster::Response adopt_cluster(Call& call, const aws::riparium::AdoptCluster& in) {
    if (!call.by_owner) {
        throw ApiError{
            403, "AccessDeniedException", "Folders can be specified only from the Riparium window.", {}};
    }

    const std::string folder = in.folder, document = in.document;
    // The account would send its keys to another machine, and replace the cluster's own policies.
    if (!local::check_not_attached(folder)) {
        throw_api_error("ValidationException",
                        "An attached cluster cannot join this machine's AWS account. Start its "
                        "container with --aws, and use the endpoint on its port 4590.");
    }
    if (const std::string arn = confirm_cluster_membership(call, folder); !arn.empty())
        return {.cluster_arn = arn};
    reject_foreign_cluster(call, folder);

    const auto layout =
        document == folder ? local::load_stored_layout(folder) : local::load_document(document);
    if (!layout) throw_api_error("ValidationException", layout.error().detail);
    std::string stem = layout->name.substr(0, 60);
    std::ranges::replace(stem, '_', '-');

    aws::kafka::ProvisionedRequest request{.kafka_version = msk::newest_standard_version};
    auto& brokers = request.broker_node_group_info.edit();
    brokers.instance_type = "kafka.m5.large";
    msk::Provisioned provisioned = msk::provisioned_from_request(to_json(request), call.region).value();
    msk::use_placeholder_subnets(provisioned, layout->azs.size(), call.region);
    msk::update_from_layout(provisioned, *layout);

    Cluster& cluster = add_adopted_entry(call, unused_cluster_name(call.store().msk, stem), folder);
    cluster.info.provisioned = std::move(provisioned);
    cluster.info.state = msk::ClusterState::active;
    cluster.adopted = true;
    cluster.folder = folder;
    cluster.document = document;

    local::ApprovalStore().grant(adoption_approval(call.gateway.options().folder, cluster));
    return {.cluster_arn = cluster.info.arn};
}

/// Removes the cluster in a folder from the account. Unlike kafka:DeleteCluster, it touches none of its
/// files.
void forget_cluster(Call& call, const aws::riparium::ForgetCluster& in) {
    if (!call.by_owner)
        throw ApiError{403, "AccessDeniedException", "Only the account's owner can forget a cluster.", {}};
    std::vector<std::string> arns;
    for (const auto& [arn, cluster] : call.store().msk.clusters)
        if (cluster.folder == in.folder) arns.push_back(arn);
    for (const std::string& arn : arns) call.store().erase_cluster(arn);
}

/// Starts a FAILED cluster again. On AWS such a cluster can only be deleted, but here the cause is usually
/// temporary, such as an address range that another process was using.
aws::riparium::RestartCluster::Response restart_cluster(Call& call, const aws::riparium::RestartCluster& in) {
    Cluster& cluster = cluster_of(call, in.cluster_arn);
    const msk::ClusterState state = live_cluster_info(call.gateway, cluster).state;
    if (state != msk::ClusterState::failed) {
        throw_api_error("ValidationException",
                        fmt::format("Only a FAILED cluster can be restarted, and {} is {}.",
                                    cluster.info.name, base::enum_name(state)));
    }

    if (cluster.info.state == msk::ClusterState::failed) { // Its creation has not finished.
        cluster.info.state = msk::ClusterState::creating;
        cluster.info.state_info = {};
        cluster.work = PendingWork{.since = call.now,
                                   .wanted = cluster.info.provisioned,
                                   .monitoring = cluster.info.provisioned.has_value()};
    }

    if (ClusterReconciler* reconciler = call.gateway.reconciler(cluster.info.arn))
        reconciler->request_restart();
    call.gateway.schedule_reconcile(); // The store may be unchanged, which triggers no pass.
    return {.cluster_arn = cluster.info.arn};
}

/// Lists users and roles with their policies, but without secret keys.
aws::riparium::ListIdentities::Response list_all_identities(Call& call,
                                                            const aws::riparium::ListIdentities&) {
    std::vector<aws::riparium::Identity> all;
    for (const bool users : {true, false}) {
        for (const auto& [name, identity] : users ? call.store().iam.users : call.store().iam.roles) {
            aws::riparium::Identity one{.name = name, .kind = users ? "User" : "Role"};
            one.arn = call.store().iam.arn_of(users ? "user" : "role", name);

            if (!identity.inline_policies.empty()) one.policies = identity.inline_policies;
            if (!identity.attached_policies.empty()) one.attached = identity.attached_policies;
            if (!identity.trust_policy.empty()) one.trust = identity.trust_policy;
            for (const auto& [id, secret] : identity.access_keys) one.keys.edit().push_back(id);
            all.push_back(std::move(one));
        }
    }

    return {.identities = all};
}

aws::riparium::CheckPolicy::Response check_policy(Call&, const aws::riparium::CheckPolicy& in) {
    const auto policy = iam::Policy::parse(in.policy, iam::Policy::Kind::identity);
    if (!policy) return {.error = policy.error().detail};
    return {.advice = iam::lint_policy(*policy)};
}

aws::riparium::GetPolicyTemplate::Response policy_template(Call& call,
                                                           const aws::riparium::GetPolicyTemplate& in) {
    constexpr std::string_view uses[] = {"producer", "consumer", "admin"};
    return {.policy = iam::build_policy_template(*base::parse_enum<iam::PolicyTemplateKind>(uses, in.use),
                                                 cluster_of(call, in.cluster_arn).info.arn,
                                                 in.topics.value_or("*"), in.groups.value_or("*"))};
}

msk::Properties settings_from_sources(const api::ResponseBody& response,
                                      std::initializer_list<api::ConfigSource> sources) {
    msk::Properties settings;
    for (const api::ConfigEntry& entry : response.get<api::ConfigResponse>().entries) {
        if (entry.value && std::ranges::count(sources, entry.source) > 0 &&
            !entry.name.ends_with("throttled.replicas"))
            settings[entry.name] = *entry.value;
    }
    return settings;
}

/// Keeps only the configs that an MSK configuration allows and that differ from MSK's defaults.
void keep_exportable_settings(msk::ExportModel& plan, const msk::ClusterInfo& info) {
    if (info.serverless) return plan.settings.clear();
    plan.settings.erase(std::string(metadata::msk_tiered_limits_key));
    plan.settings.erase(std::string(metadata::kafka_version_key));    // The request has the version.
    plan.settings.emplace("unclean.leader.election.enable", "false"); // Kafka's default differs from MSK's.

    const msk::Properties defaults = msk::default_settings(info);
    std::erase_if(plan.settings, [&](const auto& one) {
        if (msk::is_settable(one.first)) return std::ranges::count(defaults, one) > 0;
        plan.remarks.push_back(
            fmt::format("Not exported: {}, which an MSK configuration cannot contain.", one.first));
        return true;
    });
}

/// An export reveals users, ACLs, quotas, topics and configurations, so the caller needs the permissions that
/// a Kafka client would need to read them.
void authorize_export(const Call& call, const Cluster& cluster, const api::RowStore& rows) {
    using enum wire::AclOperation;
    for (const auto operation : {unknown, describe})
        require_cluster_action(call, wire::ResourceType::cluster, operation);
    if (!cluster.info.serverless) require_cluster_action(call, wire::ResourceType::cluster, describe_configs);
    for (const auto& [key, topic] : rows.topics) {
        if (!topic.internal && may_describe(call, topic.name))
            require_cluster_action(call, wire::ResourceType::topic, describe_configs, topic.name);
    }
}

JsonObject export_cluster(Call& call, const aws::riparium::ExportCluster& in) {
    const Cluster& cluster = cluster_of(call, in.cluster_arn);
    ClusterReconciler& reconciler = running_reconciler(call, cluster);
    authorize_export(call, cluster, reconciler.rows());

    const msk::ClusterInfo info = live_cluster_info(call.gateway, cluster);
    msk::ExportModel plan{.request = msk::request_of(info)};

    Call::ClusterRequests requests{{&reconciler, api::DescribeUsers()},
                                   {&reconciler, api::DescribeAcls()},
                                   {&reconciler, api::DescribeConfig{{api::ConfigResource::all_brokers, {}}}},
                                   {&reconciler, api::DescribeQuotas()}};
    const std::size_t first_topic = requests.size();
    for (const auto& [key, topic] : reconciler.rows().topics) {
        if (topic.internal || !may_describe(call, topic.name)) continue;
        plan.topics.push_back({topic.name, topic.partitions, topic.replication_factor, {}});
        requests.emplace_back(&reconciler, api::DescribeConfig{{api::ConfigResource::topic, topic.name}});
    }

    const api::Reach reach(reconciler.rows());
    for (const auto& [key, broker] : reconciler.rows().brokers) {
        if (broker.state == api::NodeState::online && reach.is_reachable(broker.id)) {
            requests.emplace_back(
                &reconciler, api::DescribeConfig{{api::ConfigResource::broker, std::to_string(broker.id)}});
        }
    }
    if (info.provisioned && !info.provisioned->encryption.kms_key.empty()) {
        plan.remarks.emplace_back("The volumes are encrypted with a local key. Specify one of your KMS keys "
                                  "for encryption at rest, or MSK uses an AWS managed key.");
    }
    plan.settings = reconciler.rows().cluster.layout->broker_config;
    const msk::Tool tool = *base::parse_enum<msk::Tool>(msk::tool_names, in.tool);

    return call.send_command(
        std::move(requests),
        [plan, info, first_topic, tool](Call& again, const Call::ClusterResponses& responses) mutable {
            for (const api::ResponseBody& response : responses) {
                if (const auto* failed = response.get_if<api::Failed>())
                    throw ApiError{409, "ClusterConnectivityException", failed->detail, {}};
            }

            if (info.provisioned && info.provisioned->authentication.scram == true) {
                for (const api::User& user : responses[0].get<api::UsersResponse>().users)
                    plan.users.push_back(user.name);
            }
            plan.acls = responses[1].get<api::AclsResponse>().acls;
            for (const auto& [key, value] :
                 settings_from_sources(responses[2], {api::ConfigSource::dynamic_default_broker}))
                plan.settings[key] = value;
            keep_exportable_settings(plan, info);

            if (!responses[3].get<api::QuotasResponse>().quotas.empty())
                plan.remarks.emplace_back("Not exported: client quotas. Set them with a Kafka client.");
            for (std::size_t i = first_topic + plan.topics.size(); i < responses.size(); ++i) {
                for (const auto& [key, value] :
                     settings_from_sources(responses[i], {api::ConfigSource::dynamic_broker})) {
                    plan.remarks.push_back(
                        fmt::format("Not exported: {}, which is set for an individual broker.", key));
                }
            }
            for (std::size_t i = 0; i < plan.topics.size(); ++i) {
                plan.topics[i].configs =
                    settings_from_sources(responses[first_topic + i], {api::ConfigSource::topic});
            }

            aws::riparium::ExportCluster::Response out{.text = msk::export_text(tool, plan)};
            if (const auto violation =
                    info.provisioned ? msk::validate_provisioned(*info.provisioned) : std::nullopt)
                out.objection = violation->message;
            return again.encode(out);
        });
}

/// A validation error gets the line of its parameter.
Cluster& create_imported_cluster(Call& call, const msk::Imported& imported) try {
    aws::kafka::CreateClusterV2 request;
    call.require_valid(base::read_json(
        validate_as("kafka", "CreateClusterV2", imported.request, "ValidationException"), request, {}));
    const Service& kafka = service_by_name("kafka");
    check_unsupported_parameters(call, kafka, kafka.operation("CreateClusterV2"), imported.request);

    const std::string name = request.cluster_name;
    request.cluster_name = unused_cluster_name(call.store().msk, name);

    if (!imported.settings.empty() && request.provisioned.is_set()) {
        require_api_action(call, "kafka:CreateConfiguration");
        const Configuration& configuration = create_configuration(
            call, {.name = fmt::format("{}-{}", name.substr(0, 56), random_id(6)),
                   .server_properties = encode_blob(msk::print_properties(imported.settings))});
        request.provisioned.edit().configuration_info.edit() = {.arn = configuration.arn, .revision = 1};
    }

    return create_cluster(call, request);
} catch (ApiError& error) {
    const int line = error.parameter == "serverProperties" ? imported.settings_line
                                                           : imported.cluster_lines.line_of(error.parameter);
    if (error.status == 400) error.message = msk::at_line(line, error.message);
    throw;
}

aws::riparium::ImportCluster::Response import_cluster(Call& call, const aws::riparium::ImportCluster& in) {
    require_api_action(call, "kafka:CreateClusterV2");
    auto imported = msk::import_text(in.text);
    if (!imported) throw_api_error("ValidationException", imported.error().detail);

    Cluster& cluster = create_imported_cluster(call, *imported);
    RIPARIUM_ASSERT(cluster.work, "a new cluster has pending work");
    if (const std::string name = base::text_at(imported->request, "clusterName"); name != cluster.info.name) {
        imported->warnings.push_back(
            fmt::format("A cluster {} exists, so this one is named {}.", name, cluster.info.name));
    }

    // Creating its topics and ACLs needs the same permissions as for a Kafka client. A denial rolls back the
    // whole call.
    const std::string cluster_arn = cluster.info.arn;
    if (!imported->topics.empty() || !imported->acls.empty())
        require_action_in(call, cluster_arn, wire::ResourceType::cluster, wire::AclOperation::unknown);
    if (!imported->acls.empty())
        require_action_in(call, cluster_arn, wire::ResourceType::cluster, wire::AclOperation::alter);

    for (const msk::ExportModel::Topic& topic : imported->topics) {
        require_action_in(call, cluster_arn, wire::ResourceType::topic, wire::AclOperation::create,
                          topic.name);
        cluster.work->topics.push_back({topic.name, topic.partitions,
                                        static_cast<std::int16_t>(topic.replication_factor), topic.configs});
    }
    if (!imported->acls.empty()) cluster.work->acls = api::acl_list(imported->acls);

    for (const std::string& guess : imported->warnings) call.add_note(guess);
    return {.cluster_arn = cluster_arn, .document = cluster.document, .guesses = imported->warnings};
}

/// Lists the pipelines of all regions.
aws::riparium::DescribePipelines::Response describe_pipelines(Call& call,
                                                              const aws::riparium::DescribePipelines&) {
    std::vector<pipelines::PipelineStatus> all = call.gateway.mappings().statuses();
    std::ranges::move(call.gateway.firehose().statuses(), std::back_inserter(all));
    return {.pipelines = std::move(all)};
}

} // namespace

Service riparium_service() {
    using enum Effect;
    Service service{"riparium",
                    "ValidationException",
                    {{reads, needs("riparium:GetAccount", any_resource), get_account},
                     {writes, needs("riparium:PutSettings", any_resource), put_settings},
                     {writes, needs("riparium:PutEndpoint", any_resource), put_endpoint},
                     {writes, needs("riparium:AdoptCluster", any_resource), adopt_cluster},
                     {writes, needs("riparium:ForgetCluster", any_resource), forget_cluster},
                     {writes, needs("riparium:RestartCluster", cluster_resource), restart_cluster},
                     {reads, needs("riparium:ListIdentities", any_resource), list_all_identities},
                     {reads, needs("riparium:DescribePipelines", any_resource), describe_pipelines},
                     {reads, needs("riparium:CheckPolicy", any_resource), check_policy},
                     {reads, needs("riparium:GetPolicyTemplate", cluster_resource), policy_template},
                     {reads, needs("riparium:ExportCluster", cluster_resource), export_cluster},
                     {writes, needs("riparium:ImportCluster", any_resource), import_cluster}}};

    std::ranges::move(upstream_operations(), std::back_inserter(service.operations));
    std::ranges::move(stack_operations(), std::back_inserter(service.operations));
    std::ranges::move(function_operations(), std::back_inserter(service.operations));
    std::ranges::move(component_operations(), std::back_inserter(service.operations));
    std::ranges::move(cost_operations(), std::back_inserter(service.operations));
    return service;
}

} // namespace gateway
