#pragma once
// Authorizes admin requests item by item. The allowed items go to the core, and the others get an
// authorization error that does not reveal whether the resource exists. Thread: the node's loop. Source:
// Apache Kafka's ControllerApis.

#include "kafka/metadata/controller/controller.h"
#include "kafka/node/codes.h"
#include "kafka/node/request.h"
#include "kafka/wire/acl_codes.h"

namespace controller {

class Controller;

/// Fails a request because this controller is not active, could not write, or the caller is not authorized.
template <class Response>
void refuse(node::Request& request, const base::Error& error) {
    if constexpr (requires(Response response) { response.error_code; }) {
        if (request.forwarded() && error.code == kafka::ErrorCode::not_controller)
            return request.reply_error(error);

        Response response;
        response.error_code = node::to_wire(error.code);
        request.reply(response);
    } else {
        request.reply_error(error);
    }
}

kafka::ErrorCode authorize_cluster(Controller& controller, const node::Request& request,
                                   wire::AclOperation operation);

/// Returns false, after sending the error response, if the operation on the cluster is not allowed.
template <class Response>
bool authorize_or_reply(Controller& controller, node::Request& request, wire::AclOperation operation) {
    const kafka::ErrorCode code = authorize_cluster(controller, request, operation);
    if (code == kafka::ErrorCode::none) return true;
    refuse<Response>(request, base::Error(code, std::string(kafka::message(code))));
    return false;
}

metadata::Decision<wire::CreateTopicsResponse> create_topics(Controller& controller,
                                                             const node::Request& request,
                                                             const wire::CreateTopicsRequest& body,
                                                             const metadata::MutationQuota& quota);
metadata::Decision<wire::DeleteTopicsResponse> delete_topics(Controller& controller,
                                                             const node::Request& request,
                                                             const wire::DeleteTopicsRequest& body,
                                                             const metadata::MutationQuota& quota);
metadata::Decision<wire::CreatePartitionsResponse>
create_partitions(Controller& controller, const node::Request& request,
                  const wire::CreatePartitionsRequest& body, const metadata::MutationQuota& quota);
metadata::Decision<wire::AlterConfigsResponse>
alter_configs(Controller& controller, const node::Request& request, const wire::AlterConfigsRequest& body);
metadata::Decision<wire::IncrementalAlterConfigsResponse>
alter_configs(Controller& controller, const node::Request& request,
              const wire::IncrementalAlterConfigsRequest& body);
metadata::Decision<wire::AlterClientQuotasResponse>
alter_client_quotas(Controller& controller, const node::Request& request,
                    const wire::AlterClientQuotasRequest& body);
metadata::Decision<wire::ElectLeadersResponse>
elect_leaders(Controller& controller, const node::Request& request, const wire::ElectLeadersRequest& body);
metadata::Decision<wire::CreateAclsResponse> create_acls(Controller& controller, const node::Request& request,
                                                         const wire::CreateAclsRequest& body);
metadata::Decision<wire::DeleteAclsResponse> delete_acls(Controller& controller, const node::Request& request,
                                                         const wire::DeleteAclsRequest& body);

} // namespace controller
