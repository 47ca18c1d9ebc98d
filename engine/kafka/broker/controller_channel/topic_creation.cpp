#include "kafka/broker/controller_channel/topic_creation.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/groups/streams/topology.h"

#include <fmt/format.h>

namespace broker {

using kafka::ErrorCode;

namespace {

base::Buffer joined_parts(const base::Buffers& parts) {
    std::vector<base::Byte> bytes;
    for (const base::Buffer& part : parts)
        bytes.insert(bytes.end(), part.bytes().begin(), part.bytes().end());
    return base::Buffer::of(std::move(bytes));
}

wire::CreateTopicsRequest::CreatableTopic to_creatable(const wire::StreamsTopicInfo& info) {
    wire::CreateTopicsRequest::CreatableTopic topic;
    topic.name = info.name;
    topic.num_partitions = info.partitions;
    topic.replication_factor = info.replication_factor == 0 ? std::int16_t{-1} : info.replication_factor;

    for (const auto& entry : info.topic_configs) {
        topic.configs.emplace_back().name = entry.key;
        topic.configs.back().value = entry.value;
    }
    return topic;
}

} // namespace

void create_topics_as(BrokerContext& broker, const node::Request& client, wire::CreateTopicsRequest request,
                      std::function<void(const base::Result<wire::CreateTopicsResponse>&)> done) {
    static constexpr wire::Api api = wire::CreateTopicsRequest::api;
    request.timeout_ms = 30'000;
    const base::Buffers frame = wire::encode_request(0, client.header().client_id, request, api.versions.max);

    broker.channel().forward(joined_parts(frame), client, [done](const base::Result<base::Buffers>& encoded) {
        if (!encoded) return done(encoded.error());

        const auto parsed = wire::parse_response(joined_parts(*encoded), api, api.versions.max);
        if (!parsed) return done(parsed.error());

        wire::CreateTopicsResponse response;
        if (const auto read = wire::decode(parsed->body, api.versions.max, response); !read)
            return done(read.error());
        done(std::move(response));
    });
}

std::string StreamsTopicCreator::create(const node::Request& client,
                                        const std::vector<wire::StreamsTopicInfo>& topics,
                                        base::Duration backoff) {
    constexpr auto create = wire::AclOperation::create;
    std::vector<std::string> denied, failed;
    if (!broker_.access().is_allowed_on_cluster(client, create)) {
        for (const auto& topic : topics) {
            if (broker_.access().authorize_topic(client, create, topic.name) != ErrorCode::none)
                denied.push_back(topic.name);
        }
    }
    if (!denied.empty())
        return fmt::format("; Unauthorized to CREATE on topics {}.", groups::summarize_topics(denied));

    const base::Instant now = broker_.clock().now();
    wire::CreateTopicsRequest request;
    for (const auto& topic : topics) {
        const auto [entry, is_new] = attempts_->try_emplace(topic.name);
        Attempt& attempt = entry->second;
        if (!attempt.error.empty()) failed.push_back(fmt::format("{} ({:.1000})", topic.name, attempt.error));
        if (!is_new && attempt.retry_at > now) continue;
        attempt.retry_at = base::Instant::max();
        request.topics.push_back(to_creatable(topic));
    }
    std::erase_if(*attempts_, [now](const auto& entry) { return entry.second.retry_at <= now; });
    if (!request.topics.empty()) send(client, std::move(request), backoff);
    return failed.empty() ? "" : fmt::format("; Creation failed: {}.", groups::summarize_topics(failed));
}

void StreamsTopicCreator::send(const node::Request& client, wire::CreateTopicsRequest request,
                               base::Duration backoff) {
    std::vector<std::string> names;
    for (const auto& topic : request.topics) names.push_back(topic.name);

    const auto done = [this, alive = std::weak_ptr(attempts_), names,
                       backoff](const base::Result<wire::CreateTopicsResponse>& response) {
        if (alive.expired()) return;
        for (const std::string& name : names)
            (*attempts_)[name] = {broker_.clock().now() + backoff, response ? "" : response.error().detail};

        if (!response) return;
        for (const auto& topic : response->topics) {
            if (const ErrorCode code{topic.error_code};
                code != ErrorCode::none && code != ErrorCode::topic_already_exists) {
                (*attempts_)[topic.name].error =
                    topic.error_message.value_or(std::string(kafka::message(code)));
            }
        }
    };

    create_topics_as(broker_, client, std::move(request), done);
}

} // namespace broker
