// MSK topic operations. Topics live in the cluster, not in the account store.
#include "api/commands/config_commands.h"
#include "api/commands/topic_commands.h"
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/gateway/service_topic_guard.h"
#include "aws/types/kafka.h"
#include "base/text.h"
#include "kafka/iam/cluster_access.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

using kafka::ErrorCode;

ClusterReconciler& topic_reconciler(const Call& call, const std::string& cluster_arn,
                                    bool has_not_found = true) {
    const Cluster& cluster = cluster_of(call, cluster_arn, has_not_found);
    if (cluster.info.serverless) {
        throw_bad_request(
            "clusterArn",
            "Topic operations require a provisioned cluster. For a serverless cluster, use a Kafka client.");
    }
    return running_reconciler(call, cluster);
}

void throw_failures(const Call::ClusterResponses& responses) {
    for (const api::ResponseBody& response : responses) {
        const auto* failed = response.get_if<api::Failed>();
        if (!failed) continue;

        const auto is = [&](ErrorCode code, int status, const char* type) {
            if (failed->code == code) throw ApiError{status, type, failed->detail, {}};
        };
        is(ErrorCode::topic_already_exists, 409, "TopicExistsException");
        is(ErrorCode::unknown_topic_or_partition, 404, "UnknownTopicOrPartitionException");
        is(ErrorCode::request_timed_out, 409, "KafkaTimeoutException");
        is(ErrorCode::not_controller, 409, "NotControllerException");
        is(ErrorCode::reassignment_in_progress, 409, "ReassignmentInProgressException");
        is(ErrorCode::broker_not_available, 409, "ClusterConnectivityException");
        is(ErrorCode::network_exception, 409, "ClusterConnectivityException");
        is(failed->code, 400, "KafkaRequestException");
    }
}

std::string topic_arn_of(const std::string& cluster_arn, const std::string& name) {
    return iam::resource_arn(cluster_arn, wire::ResourceType::topic, name);
}

const api::TopicRow& topic_of(const ClusterReconciler& reconciler, const std::string& name) {
    const auto found = reconciler.rows().topics.find({name});
    if (found == reconciler.rows().topics.end())
        throw_not_found("topicName", fmt::format("The topic {} does not exist.", name));
    return found->second;
}

/// Lines of key=value, or a JSON object as AWS's own examples have it.
msk::Properties configs_of(const Call& call, const std::string& base64) {
    const std::string text = decode_blob(call, "configs", base64);

    msk::Properties configs;
    if (const auto object = base::parse_object(text)) {
        for (const auto& one : *object) {
            configs[one.key()] = one.value().is_string() ? std::string(one.value().get_string())
                                                         : base::json_text(one.value());
        }
        return configs;
    }

    const auto lines = msk::parse_properties(text);
    if (!lines) throw_bad_request("configs", lines.error().detail);
    return *lines;
}

/// Responds once the cluster's rows show the change, because a caller often describes the topic next.
template <class Request>
JsonObject respond_when_visible(Call& call, const Request& in, const char* status, std::int64_t partitions,
                                base::TimestampMs until) {
    ClusterReconciler& reconciler = topic_reconciler(call, in.cluster_arn);
    const std::string& name = in.topic_name;
    const auto& rows = reconciler.rows();
    const bool shown = partitions == 0 ? !rows.topics.contains({name})
                                       : rows.topics.contains({name}) &&
                                             rows.partitions.contains({name, std::int32_t(partitions - 1)});

    if (!shown && call.now < until) {
        reconciler.on_next_update([self = call.shared_from_this(), in, status, partitions, until] {
            self->gateway.run(self, [=](Call& again) {
                return respond_when_visible(again, in, status, partitions, until);
            });
        });
        call.is_deferred = true;
    }

    return call.encode(typename Request::Response{
        .topic_arn = topic_arn_of(in.cluster_arn, name), .topic_name = name, .status = status});
}

JsonObject change_topic(Call& call, const auto& in, Call::ClusterRequests requests, const char* status,
                        std::int64_t partitions) {
    reject_service_topic(in.topic_name, "BadRequestException");
    return call.send_command(std::move(requests), [=](Call& again, const Call::ClusterResponses& responses) {
        throw_failures(responses);
        return respond_when_visible(again, in, status, partitions, again.now + 3000);
    });
}

JsonObject create_topic(Call& call, const aws::kafka::CreateTopic& in) {
    const api::NewTopic topic{in.topic_name, static_cast<std::int32_t>(in.partition_count),
                              static_cast<std::int16_t>(in.replication_factor),
                              configs_of(call, *in.configs)};
    return change_topic(call, in,
                        {{&topic_reconciler(call, in.cluster_arn, false), api::CreateTopics{{topic}}}},
                        "CREATING", topic.partitions);
}

JsonObject update_topic(Call& call, const aws::kafka::UpdateTopic& in) {
    ClusterReconciler& reconciler = topic_reconciler(call, in.cluster_arn);
    const api::TopicRow& topic = topic_of(reconciler, in.topic_name);
    if (in.configs.is_set() == in.partition_count.is_set())
        throw_bad_request("configs", "Specify either configs or partitionCount.");

    if (in.partition_count.is_set()) {
        const auto total = static_cast<std::int32_t>(*in.partition_count);
        return change_topic(call, in, {{&reconciler, api::AddPartitions{topic.name, total}}}, "UPDATING",
                            total);
    }

    api::AlterConfig alter{.owner = {api::ConfigResource::topic, topic.name}};
    for (const auto& [key, value] : configs_of(call, *in.configs)) alter.changes[key] = value;
    return change_topic(call, in, {{&reconciler, alter}}, "UPDATING", 1);
}

JsonObject delete_topic(Call& call, const aws::kafka::DeleteTopic& in) {
    ClusterReconciler& reconciler = topic_reconciler(call, in.cluster_arn);
    const api::TopicRow& topic = topic_of(reconciler, in.topic_name);
    if (topic.internal) throw_bad_request("topicName", "Internal topics cannot be deleted.");
    return change_topic(call, in, {{&reconciler, api::DeleteTopics{{topic.name}}}}, "DELETING", 0);
}

template <class Summary>
Summary topic_summary(const std::string& cluster_arn, const api::TopicRow& topic) {
    return {.topic_arn = topic_arn_of(cluster_arn, topic.name),
            .topic_name = topic.name,
            .replication_factor = topic.replication_factor,
            .partition_count = topic.partitions};
}

JsonObject describe_topic(Call& call, const aws::kafka::DescribeTopic& in) {
    ClusterReconciler& reconciler = topic_reconciler(call, in.cluster_arn);
    const api::TopicRow& topic = topic_of(reconciler, in.topic_name);
    auto out = topic_summary<aws::kafka::DescribeTopic::Response>(in.cluster_arn, topic);

    return call.send_command({{&reconciler, api::DescribeConfig{{api::ConfigResource::topic, topic.name}}}},
                             [out](Call& again, const Call::ClusterResponses& responses) mutable {
                                 throw_failures(responses);

                                 JsonObject configs; // Terraform's AWS provider reads them as JSON.
                                 for (const api::ConfigEntry& entry :
                                      responses[0].get<api::ConfigResponse>().entries)
                                     if (entry.value) configs[entry.name] = *entry.value;
                                 out.configs = encode_blob(base::json_text(configs));
                                 out.status = "ACTIVE";
                                 return again.encode(out);
                             });
}

JsonObject list_topics(Call& call, const aws::kafka::ListTopics& in) {
    const api::RowStore& rows = topic_reconciler(call, in.cluster_arn, false).rows();
    std::map<std::string_view, std::int64_t> behind;
    for (const auto& [key, row] : rows.partitions)
        behind[key.topic] += std::ssize(row.replicas) - std::ssize(row.isr);

    std::vector<aws::kafka::TopicInfo> all;
    for (const auto& [key, topic] : rows.topics) {
        if (topic.name.starts_with(*in.topic_name_filter) && may_describe(call, topic.name)) {
            all.emplace_back(topic_summary<aws::kafka::TopicInfo>(in.cluster_arn, topic))
                .out_of_sync_replica_count = behind[topic.name];
        }
    }
    return call.page(aws::kafka::ListTopics::Response{.topics = all});
}

JsonObject describe_partitions(Call& call, const aws::kafka::DescribeTopicPartitions& in) {
    const ClusterReconciler& reconciler = topic_reconciler(call, in.cluster_arn);
    const std::string name = topic_of(reconciler, in.topic_name).name;

    std::vector<aws::kafka::TopicPartitionInfo> all;
    for (const auto& [key, row] : reconciler.rows().partitions) {
        if (key.topic == name) {
            all.push_back({.partition = key.partition,
                           .leader = row.leader,
                           .replicas = std::vector<std::int64_t>(row.replicas.begin(), row.replicas.end()),
                           .isr = std::vector<std::int64_t>(row.isr.begin(), row.isr.end())});
        }
    }
    return call.page(aws::kafka::DescribeTopicPartitions::Response{.partitions = all});
}

} // namespace

std::vector<Operation> topic_operations() {
    using enum Effect;
    using enum wire::AclOperation;
    constexpr TopicAction add_partitions{.operation = alter, .if_given = "partitionCount"};
    constexpr TopicAction change_configs{.operation = alter_configs, .unless_given = "partitionCount"};

    // ListTopics needs no topic action: its handler omits the topics that the caller may not describe.
    return {
        {writes, needs_on_topic({{create}}), create_topic},
        {writes, needs_on_topic({add_partitions, change_configs}), update_topic},
        {writes, needs_on_topic({{describe}, {delete_}}), delete_topic},
        {reads, needs_on_topic({{describe}, {describe_configs}}), describe_topic},
        {reads, needs_on_topic({{describe}}), describe_partitions},
        {reads, needs_on_topic({}), list_topics},
    };
}

} // namespace gateway
