// MSK topic operations. Topics live in the cluster, not in the account store.
#include "api/commands/config_commands.h"
#include "api/commands/topic_commands.h"
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/gateway/service_topic_guard.h"
#include "base/text.h"
#include "kafka/iam/cluster_access.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

using kafka::ErrorCode;

ClusterReconciler& topic_reconciler(const Call& call, bool has_not_found = true) {
    const Cluster& cluster = cluster_of(call, has_not_found);
    if (cluster.info.serverless)
        throw_bad_request(
            "clusterArn",
            "Topic operations require a provisioned cluster. For a serverless cluster, use a Kafka client.");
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

JsonObject topic_names(const Call& call, const std::string& name) {
    return {{"topicArn", iam::resource_arn(call.text("clusterArn"), wire::ResourceType::topic, name)},
            {"topicName", name}};
}

const api::TopicRow& topic_of(const Call& call, const ClusterReconciler& reconciler) {
    const auto found = reconciler.rows().topics.find({call.text("topicName")});
    if (found == reconciler.rows().topics.end())
        throw_not_found("topicName", fmt::format("The topic {} does not exist.", call.text("topicName")));
    return found->second;
}

/// Lines of key=value, or a JSON object as AWS's own examples have it.
msk::Properties configs_of(const Call& call) {
    const std::string text = decode_blob(call, "configs");
    msk::Properties configs;
    if (const auto object = base::parse_object(text)) {
        for (const auto& one : *object)
            configs[one.key()] = one.value().is_string() ? std::string(one.value().get_string())
                                                         : base::json_text(one.value());
        return configs;
    }
    const auto lines = msk::parse_properties(text);
    if (!lines) throw_bad_request("configs", lines.error().detail);
    return *lines;
}

/// Responds once the cluster's rows show the change, because a caller often describes the topic next.
JsonObject respond_when_visible(Call& call, const char* status, std::int64_t partitions,
                                base::TimestampMs until) {
    ClusterReconciler& reconciler = topic_reconciler(call);
    const std::string name = call.text("topicName");
    const auto& rows = reconciler.rows();
    const bool shown = partitions == 0 ? !rows.topics.contains({name})
                                       : rows.topics.contains({name}) &&
                                             rows.partitions.contains({name, std::int32_t(partitions - 1)});
    if (!shown && call.now < until) {
        reconciler.on_next_update([self = call.shared_from_this(), status, partitions, until] {
            self->gateway.run(
                self, [=](Call& again) { return respond_when_visible(again, status, partitions, until); });
        });
        call.is_deferred = true;
    }
    JsonObject out = topic_names(call, name);
    out["status"] = status;
    return out;
}

JsonObject change_topic(Call& call, Call::ClusterRequests requests, const char* status,
                        std::int64_t partitions) {
    reject_service_topic(call.text("topicName"), "BadRequestException");
    return call.send_command(std::move(requests), [=](Call& again, const Call::ClusterResponses& responses) {
        throw_failures(responses);
        return respond_when_visible(again, status, partitions, again.now + 3000);
    });
}

JsonObject create_topic(Call& call) {
    const api::CreateTopic topic{
        call.text("topicName"), static_cast<std::int32_t>(call.number("partitionCount")),
        static_cast<std::int16_t>(call.number("replicationFactor")), configs_of(call)};
    return change_topic(call, {{&topic_reconciler(call, false), topic}}, "CREATING", topic.partitions);
}

JsonObject update_topic(Call& call) {
    ClusterReconciler& reconciler = topic_reconciler(call);
    const api::TopicRow& topic = topic_of(call, reconciler);
    if (call.in.contains("configs") == call.in.contains("partitionCount"))
        throw_bad_request("configs", "Specify either configs or partitionCount.");
    if (call.in.contains("partitionCount")) {
        const auto total = static_cast<std::int32_t>(call.number("partitionCount"));
        return change_topic(call, {{&reconciler, api::AddPartitions{topic.name, total}}}, "UPDATING", total);
    }
    api::AlterConfig alter{.owner = {api::ConfigResource::topic, topic.name}};
    for (const auto& [key, value] : configs_of(call)) alter.changes[key] = value;
    return change_topic(call, {{&reconciler, alter}}, "UPDATING", 1);
}

JsonObject delete_topic(Call& call) {
    ClusterReconciler& reconciler = topic_reconciler(call);
    const api::TopicRow& topic = topic_of(call, reconciler);
    if (topic.internal) throw_bad_request("topicName", "Internal topics cannot be deleted.");
    return change_topic(call, {{&reconciler, api::DeleteTopic{topic.name}}}, "DELETING", 0);
}

JsonObject topic_summary(const Call& call, const api::TopicRow& topic) {
    JsonObject summary = topic_names(call, topic.name);
    summary["replicationFactor"] = topic.replication_factor;
    summary["partitionCount"] = topic.partitions;
    return summary;
}

JsonObject describe_topic(Call& call) {
    ClusterReconciler& reconciler = topic_reconciler(call);
    const api::TopicRow& topic = topic_of(call, reconciler);
    return call.send_command(
        {{&reconciler, api::DescribeConfig{{api::ConfigResource::topic, topic.name}}}},
        [summary = topic_summary(call, topic)](Call&, const Call::ClusterResponses& responses) {
            throw_failures(responses);
            JsonObject configs; // Terraform's AWS provider reads them as JSON.
            for (const api::ConfigEntry& entry : responses[0].get<api::ConfigResponse>().entries)
                if (entry.value) configs[entry.name] = *entry.value;
            JsonObject out = summary;
            out["configs"] = encode_blob(base::json_text(configs));
            out["status"] = "ACTIVE";
            return out;
        });
}

JsonObject list_topics(Call& call) {
    const api::RowStore& rows = topic_reconciler(call, false).rows();
    std::map<std::string_view, std::int64_t> behind;
    for (const auto& [key, row] : rows.partitions)
        behind[key.topic] += std::ssize(row.replicas) - std::ssize(row.isr);
    JsonArray all;
    for (const auto& [key, topic] : rows.topics)
        if (topic.name.starts_with(call.text("topicNameFilter")) && may_describe(call, topic.name))
            all.emplace_back(topic_summary(call, topic)).get_object()["outOfSyncReplicaCount"] =
                behind[topic.name];
    return call.page("topics", all);
}

JsonObject describe_partitions(Call& call) {
    const ClusterReconciler& reconciler = topic_reconciler(call);
    const std::string name = topic_of(call, reconciler).name;
    JsonArray all;
    for (const auto& [key, row] : reconciler.rows().partitions)
        if (key.topic == name)
            all.push_back(JsonObject{{"partition", key.partition},
                                     {"leader", row.leader},
                                     {"replicas", JsonArray(row.replicas.begin(), row.replicas.end())},
                                     {"isr", JsonArray(row.isr.begin(), row.isr.end())}});
    return call.page("partitions", all);
}

} // namespace

std::vector<Operation> topic_operations() {
    using enum Protocols;
    using enum Effect;
    using enum wire::AclOperation;
    constexpr TopicAction add_partitions{.operation = alter, .if_given = "partitionCount"};
    constexpr TopicAction change_configs{.operation = alter_configs, .unless_given = "partitionCount"};
    // ListTopics needs no topic action: its handler omits the topics that the caller may not describe.
    return {
        {"CreateTopic", rest_json, writes, needs_on_topic({{create}}), create_topic},
        {"UpdateTopic", rest_json, writes, needs_on_topic({add_partitions, change_configs}), update_topic},
        {"DeleteTopic", rest_json, writes, needs_on_topic({{describe}, {delete_}}), delete_topic},
        {"DescribeTopic", rest_json, reads, needs_on_topic({{describe}, {describe_configs}}), describe_topic},
        {"DescribeTopicPartitions", rest_json, reads, needs_on_topic({{describe}}), describe_partitions},
        {"ListTopics", rest_json, reads, needs_on_topic({}), list_topics},
    };
}

} // namespace gateway
