#include "kafka/node/error_response.h"

#include "kafka/node/codes.h"
#include "kafka/wire/messages/admin/acls.h"
#include "kafka/wire/messages/admin/cluster.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/admin/delegation_tokens.h"
#include "kafka/wire/messages/admin/features.h"
#include "kafka/wire/messages/admin/quotas.h"
#include "kafka/wire/messages/admin/reassignments.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/quorum_state.h"
#include "kafka/wire/messages/registration.h"
#include "kafka/wire/messages/sasl.h"

#include <set>

namespace node {
namespace {

using base::Error;

template <class Part>
Part& with_error(Part& part, const Error& error) {
    if constexpr (requires { part.error_code; }) part.error_code = to_wire(error.code);
    if constexpr (requires { part.error_message; }) part.error_message = error.detail;
    return part;
}

/// APIs without an overload below have only a top-level error.
void fail_items(const wire::Message&, wire::Message&, const Error&) {}

void fail_items(const wire::CreateTopicsRequest& request, wire::CreateTopicsResponse& response,
                const Error& error) {
    for (const auto& topic : request.topics)
        with_error(response.topics.emplace_back(), error).name = topic.name;
}

void fail_items(const wire::DeleteTopicsRequest& request, wire::DeleteTopicsResponse& response,
                const Error& error) {
    for (const auto& name : request.topic_names)
        with_error(response.responses.emplace_back(), error).name = name;
    for (const auto& topic : request.topics) {
        auto& result = with_error(response.responses.emplace_back(), error);
        result.name = topic.name;
        result.topic_id = topic.topic_id;
    }
}

void fail_items(const wire::CreatePartitionsRequest& request, wire::CreatePartitionsResponse& response,
                const Error& error) {
    for (const auto& topic : request.topics)
        with_error(response.results.emplace_back(), error).name = topic.name;
}

void fail_items(const wire::CreateAclsRequest& request, wire::CreateAclsResponse& response,
                const Error& error) {
    response.results.resize(request.creations.size());
    for (auto& result : response.results) with_error(result, error);
}

void fail_items(const wire::DeleteAclsRequest& request, wire::DeleteAclsResponse& response,
                const Error& error) {
    response.filter_results.resize(request.filters.size());
    for (auto& result : response.filter_results) with_error(result, error);
}

/// AlterConfigs and IncrementalAlterConfigs.
template <class Request, class Response>
    requires requires(Request request) { request.resources; }
void fail_items(const Request& request, Response& response, const Error& error) {
    for (const auto& resource : request.resources) {
        auto& result = with_error(response.responses.emplace_back(), error);
        result.resource_type = resource.resource_type;
        result.resource_name = resource.resource_name;
    }
}

void fail_items(const wire::ElectLeadersRequest& request, wire::ElectLeadersResponse& response,
                const Error& error) {
    if (!request.topic_partitions) return;
    for (const auto& topic : *request.topic_partitions) {
        auto& result = response.replica_election_results.emplace_back();
        result.topic = topic.topic;
        for (const std::int32_t partition : topic.partitions)
            with_error(result.partition_result.emplace_back(), error).partition_id = partition;
    }
}

void fail_items(const wire::AlterClientQuotasRequest& request, wire::AlterClientQuotasResponse& response,
                const Error& error) {
    for (const auto& entry : request.entries) {
        auto& result = with_error(response.entries.emplace_back(), error);
        for (const auto& part : entry.entity) {
            auto& copy = result.entity.emplace_back();
            copy.entity_type = part.entity_type;
            copy.entity_name = part.entity_name;
        }
    }
}

void fail_items(const wire::AlterUserScramCredentialsRequest& request,
                wire::AlterUserScramCredentialsResponse& response, const Error& error) {
    std::set<std::string_view> users;
    for (const auto& deletion : request.deletions) users.insert(deletion.name);
    for (const auto& upsertion : request.upsertions) users.insert(upsertion.name);
    for (const std::string_view user : users) with_error(response.results.emplace_back(), error).user = user;
}

template <class Request, class Response>
std::unique_ptr<wire::Message> failed_response(const wire::Message& request, const Error& error) {
    auto response = std::make_unique<Response>();
    with_error(*response, error);
    // The message is not repeated per item: a large request would multiply it.
    fail_items(static_cast<const Request&>(request), *response,
               Error(error.code, std::string(kafka::message(error.code))));
    return response;
}

struct ForwardedApi {
    std::int16_t key;
    std::unique_ptr<wire::Message> (*fail)(const wire::Message&, const Error&);
};

template <class Request, class Response>
constexpr ForwardedApi forwarded_api{Request::api.key, failed_response<Request, Response>};

constexpr ForwardedApi forwarded_apis[] = {
    forwarded_api<wire::CreateTopicsRequest, wire::CreateTopicsResponse>,
    forwarded_api<wire::DeleteTopicsRequest, wire::DeleteTopicsResponse>,
    forwarded_api<wire::CreateAclsRequest, wire::CreateAclsResponse>,
    forwarded_api<wire::DeleteAclsRequest, wire::DeleteAclsResponse>,
    forwarded_api<wire::AlterConfigsRequest, wire::AlterConfigsResponse>,
    forwarded_api<wire::CreatePartitionsRequest, wire::CreatePartitionsResponse>,
    forwarded_api<wire::CreateDelegationTokenRequest, wire::CreateDelegationTokenResponse>,
    forwarded_api<wire::RenewDelegationTokenRequest, wire::RenewDelegationTokenResponse>,
    forwarded_api<wire::ExpireDelegationTokenRequest, wire::ExpireDelegationTokenResponse>,
    forwarded_api<wire::ElectLeadersRequest, wire::ElectLeadersResponse>,
    forwarded_api<wire::IncrementalAlterConfigsRequest, wire::IncrementalAlterConfigsResponse>,
    forwarded_api<wire::AlterPartitionReassignmentsRequest, wire::AlterPartitionReassignmentsResponse>,
    forwarded_api<wire::ListPartitionReassignmentsRequest, wire::ListPartitionReassignmentsResponse>,
    forwarded_api<wire::AlterClientQuotasRequest, wire::AlterClientQuotasResponse>,
    forwarded_api<wire::AlterUserScramCredentialsRequest, wire::AlterUserScramCredentialsResponse>,
    forwarded_api<wire::DescribeQuorumRequest, wire::DescribeQuorumResponse>,
    forwarded_api<wire::UpdateFeaturesRequest, wire::UpdateFeaturesResponse>,
    forwarded_api<wire::UnregisterBrokerRequest, wire::UnregisterBrokerResponse>,
};

} // namespace

std::unique_ptr<wire::Message> error_response(const wire::Message& request, const Error& error) {
    for (const ForwardedApi& api : forwarded_apis)
        if (api.key == request.info().key) return api.fail(request, error);
    return nullptr;
}

} // namespace node
