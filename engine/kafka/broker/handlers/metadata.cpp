// APIs served from the metadata image: Metadata (API 3), DescribeAcls (29), DescribeConfigs (32),
// DescribeCluster (60), ListConfigResources (74), DescribeTopicPartitions (75).

#include "api/documents/ineffective_configs.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/broker/controller_channel/topic_creation.h"
#include "kafka/broker/handlers/delayed_metadata.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/broker/security_configs.h"
#include "kafka/metadata/client_quotas.h"
#include "kafka/metadata/metadata_api.h"
#include "kafka/node/advertised_host.h"
#include "kafka/node/codes.h"
#include "kafka/node/identity.h"
#include "kafka/wire/messages/admin/topics.h"

namespace broker {

using kafka::ErrorCode;
using Operation = wire::AclOperation;

namespace {

/// The permissions of one request's caller. Valid while the request is being handled.
class RequestPermissions final : public metadata::CallerPermissions {
public:
    RequestPermissions(node::AccessControl& access, const node::Request& request)
        : access_(access), request_(request) {}
    /// Returns null if the caller is allowed everything.
    const CallerPermissions* if_any() const { return access_.allows_everything(request_) ? nullptr : this; }

    bool to_topic(Operation operation, const std::string& name) const override {
        return access_.is_allowed_on_topic(request_, operation, name);
    }
    bool allows_describe(const std::string& name) const override {
        return access_.authorize_topic(request_, Operation::describe, name) == ErrorCode::none;
    }
    bool allows_on_cluster(Operation operation) const override {
        return access_.is_allowed_on_cluster(request_, operation);
    }
    std::int32_t topic_operations(const std::string& name) const override {
        return access_.operations(request_, wire::ResourceType::topic, name);
    }
    std::int32_t cluster_operations() const override {
        return access_.operations(request_, wire::ResourceType::cluster, wire::cluster_resource);
    }

private:
    node::AccessControl& access_;
    const node::Request& request_;
};

metadata::MetadataContext request_context_of(const BrokerContext& broker, const node::Request& request,
                                             const RequestPermissions& rights) {
    metadata::MetadataContext context;
    context.cluster_id = broker.config().cluster_id.text();
    context.listener = request.connection().listener();
    context.own = broker.config().id;
    context.rights = rights.if_any();

    const auto layers = metadata::config_layers(broker.image(), context.own, broker.config().settings);
    context.auto_create = metadata::broker_boolean("auto.create.topics.enable", layers);
    return context;
}

/// Auto-creates topics without waiting, since clients poll for them. This counts against the caller's quota.
void create_topics(BrokerContext& broker, const std::vector<std::string>& names,
                   const node::Request& client_request) {
    wire::CreateTopicsRequest request;
    for (const std::string& name : names) {
        auto& topic = request.topics.emplace_back();
        topic.name = name;
        topic.num_partitions = -1;
        topic.replication_factor = -1;
    }

    create_topics_as(broker, client_request, std::move(request), [](const auto&) {});
}

ErrorCode authorize_describe_configs(BrokerContext& broker, const node::Request& request,
                                     const wire::DescribeConfigsRequest::DescribeConfigsResource& resource) {
    switch (static_cast<metadata::ConfigResourceType>(resource.resource_type)) {
    case metadata::ConfigResourceType::topic:
        return broker.access().authorize_topic(request, Operation::describe_configs, resource.resource_name);
    case metadata::ConfigResourceType::group:
        return broker.access().authorize_group(request, Operation::describe_configs, resource.resource_name);
    case metadata::ConfigResourceType::broker:
    case metadata::ConfigResourceType::broker_logger:
    case metadata::ConfigResourceType::client_metrics:
        return broker.access().authorize_cluster(request, Operation::describe_configs);
    default:
        return ErrorCode::none; // Describing the resource reports the unknown type.
    }
}

/// Returns false, after sending the error response, if the operation on the cluster is not allowed.
template <class Response>
bool authorize_or_reject(BrokerContext& broker, node::Request& request, Operation operation) {
    const ErrorCode code = broker.access().authorize_cluster(request, operation);
    if (code == ErrorCode::none) return true;
    Response refused;
    refused.error_code = node::to_wire(code);
    if constexpr (requires { refused.error_message; })
        refused.error_message = std::string(kafka::message(code));
    request.reply(refused);
    return false;
}

template <class Response>
void reply_with_brokers(BrokerContext& broker, node::Request& request, Response& response) {
    for (auto& entry : response.brokers)
        entry.host = node::advertised_host(broker.config(), request.connection(), entry.host);
    node::warn_of_advertised_localhost(broker.config(), request.connection(), broker.loop().turn_time());
    request.reply(response);
}

} // namespace

void handle_metadata(BrokerContext& broker, node::Request request) {
    wire::MetadataRequest body;
    if (request.read(body))
        broker.delayed_metadata().delay_for_this_turn(std::move(request), std::move(body));
}

void respond_with_metadata(BrokerContext& broker, node::Request request, wire::MetadataRequest body) {
    const RequestPermissions rights(broker.access(), request);
    const metadata::MetadataContext context = request_context_of(broker, request, rights);
    auto answer = metadata::metadata_response(broker.image(), body, context, request.version());
    if (broker.delayed_metadata().names_suspected_leader(answer.response))
        return broker.delayed_metadata().delay(std::move(request), std::move(body));
    if (!answer.to_create.empty()) create_topics(broker, answer.to_create, request);
    Clients::record_metadata(request.connection(), answer.response, context.auto_create);
    reply_with_brokers(broker, request, answer.response);
}

void handle_describe_configs(BrokerContext& broker, node::Request request) {
    wire::DescribeConfigsRequest body;
    if (!request.read(body)) return;

    metadata::StaticConfig settings = broker.config().settings;
    for (auto& [key, value] : node::identity_settings(broker.config(), true))
        settings.insert_or_assign(std::string(key), std::move(value));
    settings["broker.id"] = settings["node.id"]; // Kafka has two names for this setting.
    add_security_configs(settings, broker.config(), broker.image());

    const auto response = std::make_shared<wire::DescribeConfigsResponse>();
    auto resources = std::exchange(body.resources, {});
    const std::size_t rows = resources.size();

    auto add_row = [&broker, response, body = std::move(body), resources = std::move(resources),
                    settings = std::move(settings)](const node::Request& client_request,
                                                    std::size_t index) mutable -> AddedRow {
        auto& result = response->results.emplace_back();
        if (const ErrorCode code = authorize_describe_configs(broker, client_request, resources[index]);
            code != ErrorCode::none) {
            result.resource_type = resources[index].resource_type;
            result.resource_name = resources[index].resource_name;
            result.error_code = node::to_wire(code);
            result.error_message = std::string(kafka::message(code));
            return result;
        }

        body.resources.clear();
        body.resources.push_back(std::move(resources[index]));
        result = std::move(
            metadata::describe_configs(broker.image(), body, broker.config().id, settings).results.at(0));

        if (body.include_documentation) {
            for (auto& entry : result.configs) {
                if (const auto warning = api::no_effect_warning(entry.name))
                    entry.documentation = *warning + " In Kafka: " + entry.documentation.value_or("");
            }
        }
        return result;
    };

    reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
}

void handle_describe_client_quotas(BrokerContext& broker, node::Request request) {
    wire::DescribeClientQuotasRequest body;
    if (!request.read(body)) return;
    if (!authorize_or_reject<wire::DescribeClientQuotasResponse>(broker, request,
                                                                 Operation::describe_configs))
        return;
    request.reply(metadata::describe_client_quotas(broker.image(), body));
}

void handle_describe_acls(BrokerContext& broker, node::Request request) {
    wire::DescribeAclsRequest body;
    if (!request.read(body)) return;
    if (!authorize_or_reject<wire::DescribeAclsResponse>(broker, request, Operation::describe)) return;
    request.reply(metadata::describe_acls(broker.image(), body));
}

void handle_list_config_resources(BrokerContext& broker, node::Request request) {
    wire::ListConfigResourcesRequest body;
    if (!request.read(body)) return;
    if (!authorize_or_reject<wire::ListConfigResourcesResponse>(broker, request, Operation::describe_configs))
        return;
    request.reply(metadata::list_config_resources(broker.image(), body, request.version()));
}

void handle_describe_topic_partitions(BrokerContext& broker, node::Request request) {
    wire::DescribeTopicPartitionsRequest body;
    if (!request.read(body)) return;
    const RequestPermissions rights(broker.access(), request);
    request.reply(metadata::describe_topic_partitions(broker.image(), body,
                                                      request_context_of(broker, request, rights)));
}

void handle_describe_cluster(BrokerContext& broker, node::Request request) {
    wire::DescribeClusterRequest body;
    if (!request.read(body)) return;
    const RequestPermissions rights(broker.access(), request);
    auto response =
        metadata::describe_cluster(broker.image(), body, request_context_of(broker, request, rights));
    reply_with_brokers(broker, request, response);
}

} // namespace broker
