#include "aws/gateway/pipelines/firehose_reconciler.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/mapping_reconciler.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/pipelines/source_connection.h"
#include "aws/gateway/upstream/upstream.h"
#include "aws/types/pipeline_rules.h"
#include "features/pipelines/firehose/delivery_worker.h"
#include "features/pipelines/firehose/object_key.h"
#include "kafka/iam/cluster_access.h"

#include <fmt/format.h>

namespace gateway {
namespace {

using pipelines::DeliveryProblem;

std::filesystem::path spools_folder(const AwsGateway& gateway) {
    return gateway.options().folder / "firehose";
}

pipelines::StreamIdentity stream_identity(const AwsGateway& gateway, const std::string& arn,
                                          const DeliveryStream& stream) {
    return {.name = stream.name,
            .arn = arn,
            .region = std::string(iam::region_of(arn)),
            .cluster_arn = *stream.msk_source->msk_cluster_arn,
            .topic = *stream.msk_source->topic_name,
            .group = stream.msk_source.is_set() ? fmt::format("firehose-{}-{}", stream.name, stream.id) : "",
            .spool_folder = spools_folder(gateway) / stream.id};
}

/// Empty for the root's permissions.
std::string effective_role(const DeliveryStream& stream, const std::string& named_role) {
    const std::string* role = find_in(stream.roles, named_role);
    return role ? *role : named_role;
}

DeliveryProblem denial_problem(const std::string& named_role, std::string code, std::string_view action,
                               std::string_view resource) {
    return {std::move(code),
            fmt::format("The role {} is not authorized to perform {} on {}.", named_role, action, resource),
            fmt::format("Allow {} in the role's policy. Delivery resumes by itself.", action)};
}

DeliveryProblem stream_denial(AwsGateway& gateway, const DeliveryStream& stream,
                              const std::string& named_role, std::string code, std::string_view action,
                              const std::string& resource, std::string_view shown_resource = {}) {
    if (role_denial(gateway, effective_role(stream, named_role), action, resource).empty()) return {};
    return denial_problem(named_role, std::move(code), action,
                          shown_resource.empty() ? resource : shown_resource);
}

/// Decides as a broker would, which includes the cluster policy.
DeliveryProblem source_denial(AwsGateway& gateway, const DeliveryStream& stream, const std::string& cluster) {
    using wire::AclOperation;
    using wire::ResourceType;
    const std::string named_role = *stream.msk_source->authentication_configuration->role_arn,
                      role = effective_role(stream, named_role), topic = *stream.msk_source->topic_name;
    if (role.empty()) return {};

    const auto access = gateway.cluster_access(cluster);
    const base::Caller caller{{std::string(iam::principal_type), role_session_arn(role, "pipeline")},
                              "127.0.0.1"};
    for (const iam::ClusterAction* action : {iam::action_for(ResourceType::cluster, AclOperation::unknown),
                                             iam::action_for(ResourceType::topic, AclOperation::describe),
                                             iam::action_for(ResourceType::topic, AclOperation::read)}) {
        if (!access->decide(caller, *action, topic, gateway.now()).allowed) {
            return denial_problem(named_role, "MSK.AccessDenied", action->name,
                                  iam::resource_arn(cluster, action->resource, topic));
        }
    }
    return {};
}

/// On AWS, Firehose keeps its position itself, so its role has no permission to commit offsets. The role's
/// permissions are therefore checked here, and the consumer group belongs to the service.
void add_msk_source(AwsGateway& gateway, const DeliveryStream& stream, pipelines::DeliveryConfig& config) {
    const std::string cluster = *stream.msk_source->msk_cluster_arn;
    if (!gateway.store().msk.clusters.contains(cluster)) {
        config.cannot_read = {"MSK.ClusterNotFound", fmt::format("The cluster {} has been deleted.", cluster),
                              "Delete this stream, and create one for another cluster."};
        return;
    }

    config.cannot_read = source_denial(gateway, stream, cluster);
    if (config.cannot_read) return;

    auto connection = msk_connection(gateway, cluster, {}, {ServiceRoute::Kind::private_link});
    if (connection) {
        config.connection = std::move(*connection);
    } else if (connection.error().is(base::ErrorCategory::unavailable)) {
        config.cannot_read = {"MSK.ConnectionFailed", "The cluster is not running.",
                              "Start the cluster. Delivery resumes by itself."};
    } else if (connection.error().is(base::ErrorCategory::permission_denied)) {
        config.cannot_read = {"MSK.ConnectionFailed", connection.error().detail,
                              "Delivery resumes by itself."};
    } else {
        config.cannot_read = {"MSK.AccessDenied", "The cluster has no listener that Firehose can use.",
                              "Enable IAM authentication on the cluster. Delivery resumes by itself."};
    }
}

} // namespace

StartingPositionQuery starting_position_of(const std::string& arn, const DeliveryStream& stream) {
    return {arn,
            {*stream.msk_source->topic_name},
            stream.msk_source->read_from_timestamp.value_or(stream.created).ms,
            !stream.msk_source->read_from_timestamp.is_set()};
}

FirehoseReconciler::FirehoseReconciler(AwsGateway& gateway) : gateway_(gateway) {}

FirehoseReconciler::~FirehoseReconciler() {
    request_stop();
}

void FirehoseReconciler::request_stop() {
    for (const auto& [id, running] : running_) running.worker->request_stop();
}

pipelines::DeliveryConfig FirehoseReconciler::current_config(const DeliveryStream& stream,
                                                             const Running& running) const {
    pipelines::DeliveryConfig config;
    config.version = stream.version;
    if (!running.settings) {
        config.cannot_read = {"InvalidArgumentException", running.settings.error().detail,
                              "Correct the stream with UpdateDestination."};
        return config;
    }

    config.settings = *running.settings;
    for (const pipelines::Output output : pipelines::all_outputs) {
        const pipelines::S3Output* target = config.settings->output(output);
        if (!target) continue;

        // A policy may allow only some prefixes, so it is evaluated for a key that could be written now.
        const std::string bucket = aws::bucket_arn(target->bucket),
                          key = pipelines::object_key(*target, config.settings->time_zone,
                                                      {stream.name, stream.version, gateway_.now()});
        config.cannot_write[static_cast<std::size_t>(output)] = stream_denial(
            gateway_, stream, target->role_arn, "S3.AccessDenied", "s3:PutObject", bucket + '/' + key,
            bucket + '/' + target->prefix.substr(0, target->prefix.find("!{")) + '*');
    }

    if (const auto& transformation = config.settings->transformation) {
        config.function = gateway_.mappings().function_target(transformation->function_arn);
        config.function.timeout = std::min<base::Duration>(config.function.timeout, std::chrono::minutes(5));
        config.cannot_invoke =
            stream_denial(gateway_, stream, transformation->role_arn, "Lambda.InvokeAccessDenied",
                          "lambda:InvokeFunction", transformation->function_arn);
    }

    if (stream.msk_source.is_set()) add_msk_source(gateway_, stream, config);
    return config;
}

void FirehoseReconciler::reconcile() {
    std::set<std::string> ids;
    for (auto& [arn, stream] : gateway_.store().firehose.streams) {
        ids.insert(stream.id);
        Running& running = running_[stream.id];
        if (!running.worker || running.version != stream.version || !running.settings) {
            running.version = stream.version;
            if (auto settings = pipelines::read_delivery_settings(stream.destination))
                running.settings = std::make_shared<const pipelines::DeliverySettings>(std::move(*settings));
            else
                running.settings = settings.error();
        }

        pipelines::DeliveryConfig config = current_config(stream, running);
        config.losses = running.losses.reconcile(gateway_, stream.losses);
        if (stream.msk_source.is_set() && !config.cannot_read) {
            const StartingPositionQuery query = starting_position_of(arn, stream);
            if (const auto failure =
                    running.start_lookup.poll(gateway_, config.connection, query, stream.start_offsets))
                config.cannot_read = pipelines::firehose_source_problem(*failure, query.topics[0]);
            config.start = stream.start_offsets;
        }

        if (running.worker) {
            running.worker->configure(std::move(config));
        } else {
            running.worker = std::make_unique<pipelines::DeliveryWorker>(
                stream_identity(gateway_, arn, stream),
                gateway_.upstream().client(std::string(iam::region_of(arn))), std::move(config));
        }
    }

    for (auto& [id, running] : running_)
        if (!ids.contains(id)) stopping_.emplace_back(std::move(running.worker))->request_stop();
    std::erase_if(running_, [](const auto& entry) { return !entry.second.worker; });

    if (std::erase_if(stopping_, [](const auto& worker) { return worker->has_stopped(); }) > 0)
        may_have_unused_spools_ = true;
    if (stopping_.empty() && std::exchange(may_have_unused_spools_, false)) remove_unused_spools();
}

void FirehoseReconciler::remove_unused_spools() const {
    platform::PosixDisk disk;
    const auto entries = disk.list(spools_folder(gateway_));
    if (!entries) return;
    std::error_code ignored;
    for (const platform::DirectoryEntry& entry : *entries) {
        if (!running_.contains(entry.name))
            std::filesystem::remove_all(spools_folder(gateway_) / entry.name, ignored);
    }
}

pipelines::DeliveryWorker* FirehoseReconciler::worker_of(const std::string& stream_arn) const {
    const DeliveryStream* stream = find_in(gateway_.store().firehose.streams, stream_arn);
    const Running* running = stream ? find_in(running_, stream->id) : nullptr;
    return running ? running->worker.get() : nullptr;
}

std::vector<pipelines::PipelineStatus> FirehoseReconciler::statuses() const {
    std::vector<pipelines::PipelineStatus> all;
    for (const auto& [arn, stream] : gateway_.store().firehose.streams) {
        const pipelines::DeliveryWorker* worker = worker_of(arn);
        pipelines::PipelineStatus& status =
            all.emplace_back(worker ? worker->status() : pipelines::PipelineStatus());
        const pipelines::StreamIdentity identity = stream_identity(gateway_, arn, stream);
        const std::string bucket = text_at(stream.destination, "BucketARN");
        if (const Running* running = find_in(running_, stream.id)) running->losses.add_to(status);

        status.kind = "firehose";
        status.id = stream.name;
        status.arn = arn;
        status.region = identity.region;
        status.state = "ACTIVE";
        status.source = identity.cluster_arn;
        if (!identity.topic.empty()) status.topics = {identity.topic};
        status.group = identity.group;
        status.target =
            fmt::format("s3://{}/{}", aws::bucket_name(bucket), text_at(stream.destination, "Prefix"));
    }

    return all;
}

std::string FirehoseReconciler::problem(const std::string& stream_arn) const {
    const pipelines::DeliveryWorker* worker = worker_of(stream_arn);
    const pipelines::PipelineStatus status = worker ? worker->status() : pipelines::PipelineStatus();
    return status.problem.empty() ? "" : status.problem + ' ' + status.fix;
}

base::Result<> FirehoseReconciler::put_records(const std::string& stream_arn,
                                               const std::vector<std::string>& records) {
    pipelines::DeliveryWorker* worker = worker_of(stream_arn);
    if (!worker || gateway_.store().firehose.streams.at(stream_arn).msk_source.is_set()) {
        return base::Error(base::ErrorCategory::not_found,
                           fmt::format("There is no Direct PUT stream {}. Create it.", stream_arn));
    }
    return worker->put_records(records);
}

} // namespace gateway
