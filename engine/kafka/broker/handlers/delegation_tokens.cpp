// CreateDelegationToken (API 38), RenewDelegationToken (39) and ExpireDelegationToken (40), which are
// forwarded to the controller, and DescribeDelegationToken (41). Source: KIP-48;
// KafkaApis.allowTokenRequests.

#include "kafka/wire/messages/admin/delegation_tokens.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/logins.h"
#include "kafka/node/codes.h"

namespace broker {
namespace {

/// Token requests need a principal that authenticated without a token, on a listener other than PLAINTEXT.
bool token_requests_allowed(BrokerContext& broker, const node::Request& request) {
    const base::Caller& caller = request.caller();
    const bool known = caller.principal != base::Principal();
    return caller.protocol != base::SecurityProtocol::plaintext && known &&
           !broker.logins().used_delegation_token(request.connection());
}

template <class Response>
void refuse_tokens(node::Request& request) {
    Response response;
    response.error_code = node::to_wire(kafka::ErrorCode::delegation_token_request_not_allowed);
    request.reply(response);
}

} // namespace

void handle_change_delegation_token(BrokerContext& broker, node::Request request) {
    if (token_requests_allowed(broker, request)) return broker.forward(std::move(request));
    if (request.key() == wire::CreateDelegationTokenRequest::api.key)
        refuse_tokens<wire::CreateDelegationTokenResponse>(request);
    else if (request.key() == wire::RenewDelegationTokenRequest::api.key)
        refuse_tokens<wire::RenewDelegationTokenResponse>(request);
    else
        refuse_tokens<wire::ExpireDelegationTokenResponse>(request);
}

void handle_describe_delegation_token(BrokerContext& broker, node::Request request) {
    wire::DescribeDelegationTokenRequest body;
    if (!request.read(body)) return;
    if (!token_requests_allowed(broker, request))
        return refuse_tokens<wire::DescribeDelegationTokenResponse>(request);

    const metadata::TokenRequestContext requester{request.caller().principal.text(), broker.clock().wall_ms(),
                                                  broker.logins().token_secret_of()};
    const auto may_see = [&](const metadata::DelegationTokenRecord& token) {
        using Operation = wire::AclOperation;
        return broker.access().is_allowed(request, Operation::describe, wire::ResourceType::delegation_token,
                                          token.token_id) ||
               broker.access().is_allowed(request, Operation::describe_tokens, wire::ResourceType::user,
                                          token.owner);
    };

    request.reply(metadata::describe_delegation_tokens(broker.image(), body, requester, may_see));
}

} // namespace broker
