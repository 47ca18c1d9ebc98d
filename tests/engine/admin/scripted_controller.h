// One listener that responds to the requests of a plan for brokers 1 to 4. It stores configs, and only logs
// reassignments and elections. Use its members between calls of run().
#pragma once

#include "kafka/client/cluster_client.h"
#include "kafka/wire/messages/admin/cluster.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/admin/reassignments.h"
#include "kafka/wire/messages/metadata.h"
#include "support/scripted_broker.h"

#include <boost/asio/post.hpp>
#include <fmt/ranges.h>

namespace plan_rounds_test {

enum class Request { reassign, elect, describe_configs, alter_configs };
using Changes = std::vector<std::string>;

class ScriptedController {
public:
    ScriptedController() {
        broker_.on(wire::MetadataRequest::api, [this](Call call) { list_brokers(call); });
        broker_.on(wire::AlterPartitionReassignmentsRequest::api, [this](Call call) { reassign(call); });
        broker_.on(wire::ElectLeadersRequest::api, [this](Call call) { elect(call); });
        broker_.on(wire::DescribeConfigsRequest::api, [this](Call call) { describe_configs(call); });
        broker_.on(wire::IncrementalAlterConfigsRequest::api, [this](Call call) { alter_configs(call); });

        client::ClusterOptions options;
        options.bootstrap = {broker_.endpoint()};
        client_.emplace(context_, clock_, options);
    }

    ~ScriptedController() {
        client_->close();
        context_.restart();
        context_.poll();
    }

    client::ClusterClient& client() { return *client_; }

    /// Completes an operation. Afterwards, `changes` has only its requests.
    base::Result<> run(client::Awaitable<base::Result<>> operation) {
        // The two calls of the loop also order the accesses of its thread and of this one.
        broker_.loop().run([this] { changes.clear(); });
        const base::Result<> result = test_support::run(context_, std::move(operation));
        broker_.loop().run([] {});
        return result;
    }

    Changes changes; ///< One entry for each request, and one for consecutive changes of configs.
    std::map<std::string, std::map<std::string, std::string>> configs; ///< By topic or broker ID.
    std::map<Request, kafka::ErrorCode> errors;
    std::map<std::int32_t, kafka::ErrorCode> partition_errors;
    std::map<Request, std::function<void()>> before_response; ///< They run on the client's thread.
    bool hides_rates = false;

private:
    using Call = test_support::ScriptedBroker::Call;

    /// Returns the error code for the response.
    std::int16_t receive(Request request) {
        if (before_response.contains(request)) boost::asio::post(context_, before_response[request]);
        return static_cast<std::int16_t>(errors[request]);
    }

    void list_brokers(Call& call) {
        wire::MetadataResponse response;
        for (std::int32_t id = 1; id <= 4; ++id) {
            auto& broker = response.brokers.emplace_back();
            broker.node_id = id;
            broker.host = broker_.endpoint().host;
            broker.port = broker_.endpoint().port;
        }
        call.answer(response);
    }

    void reassign(Call& call) {
        const auto request = call.body<wire::AlterPartitionReassignmentsRequest>();
        wire::AlterPartitionReassignmentsResponse response;
        response.error_code = receive(Request::reassign);

        std::string& change = changes.emplace_back("reassign");
        for (const auto& topic : request.topics) {
            response.responses.emplace_back().name = topic.name;
            for (const auto& partition : topic.partitions) {
                change += fmt::format(" {}-{} ", topic.name, partition.partition_index);
                change +=
                    partition.replicas ? fmt::format("to {}", fmt::join(*partition.replicas, ",")) : "back";

                auto& result = response.responses.back().partitions.emplace_back();
                result.partition_index = partition.partition_index;
                result.error_code = static_cast<std::int16_t>(partition_errors[partition.partition_index]);
            }
        }
        call.answer(response);
    }

    void elect(Call& call) {
        const auto topics = call.body<wire::ElectLeadersRequest>().topic_partitions;
        changes.push_back(
            topics ? fmt::format("elect {}-{}", topics->at(0).topic, fmt::join(topics->at(0).partitions, ","))
                   : "elect all");

        wire::ElectLeadersResponse response;
        response.error_code = receive(Request::elect);
        call.answer(response);
    }

    void describe_configs(Call& call) {
        constexpr std::int8_t topic_source = 1, broker_source = 2;
        const auto request = call.body<wire::DescribeConfigsRequest>();

        wire::DescribeConfigsResponse response;
        for (const auto& resource : request.resources) {
            auto& result = response.results.emplace_back();
            result.resource_name = resource.resource_name;
            result.error_code = receive(Request::describe_configs);
            if (result.error_code != 0 || !configs.contains(resource.resource_name)) continue;

            const bool is_topic = resource.resource_type == client::ConfigResource::topic("").type;
            for (const auto& [name, value] : configs[resource.resource_name]) {
                auto& config = result.configs.emplace_back();
                config.name = name;
                config.value = value;
                if (hides_rates && !is_topic) config.value.reset();
                config.config_source = is_topic ? topic_source : broker_source;
            }
        }
        call.answer(response);
    }

    void alter_configs(Call& call) {
        const auto request = call.body<wire::IncrementalAlterConfigsRequest>();

        wire::IncrementalAlterConfigsResponse response;
        for (const auto& resource : request.resources) {
            auto& result = response.responses.emplace_back();
            result.resource_name = resource.resource_name;
            result.error_code = receive(Request::alter_configs);
            if (result.error_code != 0 || request.validate_only) continue;

            if (changes.empty() || changes.back() != "configs") changes.emplace_back("configs");
            auto& stored = configs[resource.resource_name];
            for (const auto& config : resource.configs) {
                stored.erase(config.name);
                if (config.value) stored[config.name] = *config.value;
            }
            if (stored.empty()) configs.erase(resource.resource_name);
        }
        call.answer(response);
    }

    boost::asio::io_context context_{1};
    base::SystemClock clock_;
    test_support::ScriptedBroker broker_;
    std::optional<client::ClusterClient> client_;
};

} // namespace plan_rounds_test
