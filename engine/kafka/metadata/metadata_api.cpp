#include "kafka/metadata/metadata_api.h"

#include "kafka/metadata/topic_names.h"

#include <algorithm>
#include <set>

namespace metadata {
namespace {

using kafka::ErrorCode;
using Operation = wire::AclOperation;
using Topic = wire::MetadataResponse::MetadataResponseTopic;
using PageTopic = wire::DescribeTopicPartitionsResponse::DescribeTopicPartitionsResponseTopic;

constexpr std::int16_t wire_error_code(ErrorCode code) {
    return static_cast<std::int16_t>(code);
}

Replicas offline_replicas(const ClusterImage& image, const PartitionInfo& partition,
                          std::string_view listener) {
    Replicas offline;
    for (const BrokerId id : partition.replicas) {
        const BrokerRegistration* broker = image.broker(id);
        if (broker == nullptr || broker->fenced || broker->endpoint(listener) == nullptr)
            offline.push_back(id);
    }
    return offline;
}

/// Fills the fields that Metadata and DescribeTopicPartitions share. A leader that has no endpoint on the
/// client's listener is reported as no leader.
template <class Partition>
void describe_partition(const ClusterImage& image, const PartitionInfo& info, std::size_t index,
                        std::string_view listener, bool knows_listener_error, Partition& out) {
    const BrokerRegistration* leader = image.broker(info.leader);
    const bool reachable = leader != nullptr && leader->endpoint(listener) != nullptr;

    out.partition_index = static_cast<std::int32_t>(index);
    out.leader_id = reachable ? info.leader.value : base::no_broker.value;
    out.leader_epoch = info.leader_epoch.value;
    if (!reachable) {
        out.error_code =
            wire_error_code(leader != nullptr && knows_listener_error ? ErrorCode::listener_not_found
                                                                      : ErrorCode::leader_not_available);
    }

    out.replica_nodes = to_wire_ids(info.replicas);
    out.isr_nodes = to_wire_ids(info.isr);
    out.offline_replicas = to_wire_ids(offline_replicas(image, info, listener));
}

class MetadataBuilder {
public:
    MetadataBuilder(const ClusterImage& image, const wire::MetadataRequest& request,
                    const MetadataContext& context, std::int16_t version)
        : image_(image), request_(request), context_(context), version_(version) {}

    MetadataResult build() {
        auto& response = result_.response;
        brokers(response);
        response.cluster_id = context_.cluster_id;
        response.controller_id = any_live_broker(image_, context_.own).value;
        if (version_ >= 8 && version_ <= 10 && request_.include_cluster_authorized_operations)
            response.cluster_authorized_operations = context_.operations_on_cluster();

        const bool all = version_ == 0 ? !request_.topics || request_.topics->empty() : !request_.topics;
        if (all) {
            for (const auto& [name, topic] : image_.topics())
                if (context_.may(Operation::describe, name)) add_known_topic(topic);
        } else {
            add_requested_topics(*request_.topics);
        }
        return std::move(result_);
    }

private:
    using RequestedTopic = wire::MetadataRequest::MetadataRequestTopic;

    void brokers(wire::MetadataResponse& response) const {
        for (const auto& [id, broker] : image_.brokers()) {
            const Endpoint* endpoint = broker.endpoint(context_.listener);
            if (broker.fenced || endpoint == nullptr) continue;

            auto& node = response.brokers.emplace_back();
            node.node_id = id.value;
            node.host = endpoint->host;
            node.port = endpoint->port;
            node.rack = broker.rack;
        }
    }

    Topic& add(ErrorCode code, std::optional<std::string> name, TopicId id) {
        Topic& topic = result_.response.topics.emplace_back();
        topic.error_code = wire_error_code(code);
        topic.is_internal = name && is_internal_topic(*name);

        const bool visible =
            code != ErrorCode::topic_authorization_failed && code != ErrorCode::invalid_request;
        if (name && visible && version_ >= 8 && request_.include_topic_authorized_operations)
            topic.topic_authorized_operations = context_.operations_on(*name);

        topic.name = std::move(name);
        topic.topic_id = id;
        return topic;
    }

    void add_known_topic(const TopicInfo& info) {
        Topic& topic = add(ErrorCode::none, info.name, info.id);
        topic.partitions.resize(info.partitions.size());
        for (std::size_t i = 0; i < info.partitions.size(); ++i) {
            describe_partition(image_, info.partitions[i], i, context_.listener, version_ >= 6,
                               topic.partitions[i]);
        }
    }

    void add_requested_topics(const std::vector<RequestedTopic>& topics) {
        const auto impossible = [](const RequestedTopic& t) { return !t.name || !t.topic_id.is_zero(); };
        if (version_ < 12 && std::any_of(topics.begin(), topics.end(), impossible)) {
            for (const RequestedTopic& t : topics)
                add(ErrorCode::invalid_request, t.name.value_or(""), t.topic_id);
            return;
        }

        std::set<TopicId> ids;
        std::set<std::string_view> names;
        for (const RequestedTopic& t : topics) {
            if (!t.topic_id.is_zero()) {
                if (ids.insert(t.topic_id).second) by_id(t.topic_id);
            } else if (!t.name) {
                add(ErrorCode::invalid_request, std::nullopt, {});
            } else if (names.insert(*t.name).second) {
                by_name(*t.name);
            }
        }
    }

    void by_id(TopicId id) {
        const TopicInfo* info = image_.topic(id);
        if (!info)
            add(ErrorCode::unknown_topic_id, std::nullopt, id);
        else if (!context_.may_describe(info->name))
            add(ErrorCode::topic_authorization_failed, std::nullopt, id);
        else
            add_known_topic(*info);
    }

    void by_name(const std::string& name) {
        if (!context_.may_describe(name))
            return add_denied_topic(name); // Do not reveal whether the topic exists.
        if (const TopicInfo* info = image_.topic(name)) return add_known_topic(*info);
        if (!validate_topic_name(name)) {
            add(ErrorCode::invalid_topic_exception, name, {});
            return;
        }

        const bool creates = context_.auto_create && (version_ < 4 || request_.allow_auto_topic_creation);
        const bool may_create = !context_.rights || context_.rights->allows_on_cluster(Operation::create) ||
                                context_.may(Operation::create, name);
        if (creates && !may_create) return add_denied_topic(name);

        add(ErrorCode::unknown_topic_or_partition, name, {});
        if (creates) result_.to_create.push_back(name);
    }

    void add_denied_topic(const std::string& name) {
        add(ErrorCode::topic_authorization_failed, name, {}).is_internal = false;
    }

    const ClusterImage& image_;
    const wire::MetadataRequest& request_;
    const MetadataContext& context_;
    std::int16_t version_;
    MetadataResult result_;
};

/// Builds one page of a DescribeTopicPartitions response.
class PageBuilder {
public:
    PageBuilder(const ClusterImage& image, const MetadataContext& context, std::int32_t limit)
        : image_(image), context_(context), remaining_partitions_(static_cast<std::size_t>(limit)) {}

    /// Returns false when the page is full.
    bool add(const std::string& name, std::size_t first) {
        if (remaining_partitions_ == 0) {
            next(name, 0);
            return false;
        }

        const TopicInfo* info = image_.topic(name);
        PageTopic& topic = response_.topics.emplace_back();
        topic.name = name;
        if (!context_.may_describe(name)) {
            topic.error_code = wire_error_code(ErrorCode::topic_authorization_failed);
            return true;
        }

        topic.is_internal = is_internal_topic(name);
        topic.topic_authorized_operations = context_.operations_on(name);
        if (info == nullptr) {
            topic.error_code =
                wire_error_code(validate_topic_name(name) ? ErrorCode::unknown_topic_or_partition
                                                          : ErrorCode::invalid_topic_exception);
            return true;
        }

        topic.topic_id = info->id;
        std::size_t i = first;
        for (; i < info->partitions.size() && remaining_partitions_ > 0; ++i, --remaining_partitions_) {
            const PartitionInfo& partition = info->partitions[i];
            auto& out = topic.partitions.emplace_back();
            describe_partition(image_, partition, i, context_.listener, true, out);
            out.eligible_leader_replicas = to_wire_ids(partition.elr);
            out.last_known_elr = to_wire_ids(partition.last_known_elr);
        }

        if (i >= info->partitions.size()) return true;
        next(name, i);
        return false;
    }
    wire::DescribeTopicPartitionsResponse take() { return std::move(response_); }

private:
    void next(const std::string& topic, std::size_t partition) {
        auto& cursor = response_.next_cursor.emplace(wire::DescribeTopicPartitionsResponse::Cursor());
        cursor.topic_name = topic;
        cursor.partition_index = static_cast<std::int32_t>(partition);
    }

    const ClusterImage& image_;
    const MetadataContext& context_;
    std::size_t remaining_partitions_;
    wire::DescribeTopicPartitionsResponse response_;
};

} // namespace

BrokerId any_live_broker(const ClusterImage& image, BrokerId preferred) {
    const BrokerRegistration* own = image.broker(preferred);
    if (own != nullptr && !own->fenced) return preferred;
    for (const auto& [id, broker] : image.brokers())
        if (!broker.fenced) return id;
    return base::no_broker;
}

MetadataResult metadata_response(const ClusterImage& image, const wire::MetadataRequest& request,
                                 const MetadataContext& context, std::int16_t version) {
    return MetadataBuilder(image, request, context, version).build();
}

wire::DescribeTopicPartitionsResponse
describe_topic_partitions(const ClusterImage& image, const wire::DescribeTopicPartitionsRequest& request,
                          const MetadataContext& context) {
    const auto is_at_cursor = [&](const auto& topic) { return topic.name == request.cursor->topic_name; };
    if (request.cursor && (request.cursor->partition_index < 0 ||
                           (!request.topics.empty() && std::ranges::none_of(request.topics, is_at_cursor)))) {
        wire::DescribeTopicPartitionsResponse refused;
        for (const auto& wanted : request.topics) {
            PageTopic& topic = refused.topics.emplace_back();
            topic.error_code = wire_error_code(ErrorCode::invalid_request);
            topic.name = wanted.name;
        }
        return refused;
    }

    const std::string from = request.cursor ? request.cursor->topic_name : std::string();
    const auto first_of = [&](const std::string& name) {
        return request.cursor && name == from ? static_cast<std::size_t>(request.cursor->partition_index)
                                              : std::size_t{0};
    };

    PageBuilder page(image, context,
                     std::max(1, std::min(context.page_limit, request.response_partition_limit)));
    if (request.topics.empty()) {
        for (auto it = image.topics().lower_bound(from); it != image.topics().end(); ++it) {
            if (context.may(Operation::describe, it->first) && !page.add(it->first, first_of(it->first)))
                break;
        }
        return page.take();
    }

    std::set<std::string> names;
    for (const auto& wanted : request.topics) names.insert(wanted.name);
    for (auto it = names.lower_bound(from); it != names.end(); ++it)
        if (!page.add(*it, first_of(*it))) break;
    return page.take();
}

wire::DescribeClusterResponse describe_cluster(const ClusterImage& image,
                                               const wire::DescribeClusterRequest& request,
                                               const MetadataContext& context) {
    wire::DescribeClusterResponse response;
    response.cluster_id = context.cluster_id;
    response.endpoint_type = request.endpoint_type;

    constexpr std::int8_t brokers = 1;
    if (request.endpoint_type != brokers) {
        const bool controllers = request.endpoint_type == 2; // The request came to a broker listener.
        response.error_code = wire_error_code(controllers ? ErrorCode::mismatched_endpoint_type
                                                          : ErrorCode::unsupported_endpoint_type);
        response.error_message = kafka::message(static_cast<ErrorCode>(response.error_code));
        return response;
    }

    response.controller_id = any_live_broker(image, context.own).value;
    if (request.include_cluster_authorized_operations)
        response.cluster_authorized_operations = context.operations_on_cluster();

    for (const auto& [id, broker] : image.brokers()) {
        const Endpoint* endpoint = broker.endpoint(context.listener);
        if (endpoint == nullptr || (broker.fenced && !request.include_fenced_brokers)) continue;

        auto& node = response.brokers.emplace_back();
        node.broker_id = id.value;
        node.host = endpoint->host;
        node.port = endpoint->port;
        node.rack = broker.rack;
        node.is_fenced = broker.fenced;
    }

    return response;
}

} // namespace metadata
