#include "kafka/client/admin_call.h"

#include "kafka/wire/messages/admin/reassignments.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/messages/quorum_state.h"
#include "kafka/wire/messages/sasl.h"

#include <algorithm>

namespace client {
namespace {

bool is_controller_request(const wire::Api& api) {
    constexpr std::int16_t keys[] = {wire::CreateTopicsRequest::api.key,
                                     wire::DeleteTopicsRequest::api.key,
                                     wire::CreatePartitionsRequest::api.key,
                                     wire::ElectLeadersRequest::api.key,
                                     wire::AlterPartitionReassignmentsRequest::api.key,
                                     wire::ListPartitionReassignmentsRequest::api.key,
                                     wire::AlterUserScramCredentialsRequest::api.key};
    return std::ranges::count(keys, api.key) > 0;
}

} // namespace

Awaitable<base::Result<>> send_admin_request(std::shared_ptr<ClusterClient::State> state,
                                             std::optional<std::int32_t> node, const wire::Message& request,
                                             wire::Message& response, bool& was_sent) {
    was_sent = false;
    if (!node && is_controller_request(request.info())) {
        const auto any = co_await state->any_connection();
        if (!any) co_return any.error();

        // KRaft brokers, which have DescribeQuorum, forward these requests to the controller (KIP-590).
        if (!(*any)->version_for(wire::DescribeQuorumRequest::api) &&
            (*any)->version_for(wire::MetadataRequest::api)) {
            const std::vector<std::string> no_topics;
            const auto metadata = co_await state->refresh_metadata(no_topics);
            if (!metadata) co_return metadata.error();

            if (const auto endpoint = state->endpoint_of(metadata->controller)) {
                const auto controller = co_await state->connection_to(*endpoint);
                if (!controller) co_return controller.error();
                node = metadata->controller;
            }
        }
    }

    was_sent = true;
    co_return co_await state->send_request(node, request, response);
}

} // namespace client
