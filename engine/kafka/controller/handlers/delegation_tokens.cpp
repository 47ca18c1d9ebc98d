// CreateDelegationToken (API 38), RenewDelegationToken (39), ExpireDelegationToken (40). Source: KIP-48.

#include "kafka/wire/messages/admin/delegation_tokens.h"
#include "kafka/controller/controller.h"
#include "kafka/controller/handlers/handlers.h"
#include "kafka/node/codes.h"
#include "kafka/node/token_secrets.h"

#include <memory>

namespace controller {
namespace {

/// Creating a token for another user requires the CreateTokens permission on that user (KIP-373).
kafka::ErrorCode authorize_create_token(Controller& controller, const node::Request& request,
                                        const wire::CreateDelegationTokenRequest& body) {
    if (!body.owner_principal_name || body.owner_principal_name->empty()) return kafka::ErrorCode::none;
    const std::string owner = body.owner_principal_type.value_or("User") + ":" + *body.owner_principal_name;
    if (owner == request.caller().principal.text()) return kafka::ErrorCode::none;
    return controller.access().authorize_user(request, wire::AclOperation::create_tokens, owner);
}

/// Decodes the request, decides on behalf of its caller, and responds once the result is committed.
template <class Body, class Response>
void decide_on_token(
    Controller& controller, node::Request request,
    metadata::Decision<Response> (metadata::ControllerCore::*decide)(const Body&,
                                                                     const metadata::TokenRequestContext&),
    kafka::ErrorCode (*authorize)(Controller&, const node::Request&, const Body&) = nullptr) {
    Body body;
    if (!request.read(body)) return;

    const auto refuse_with = [](node::Request& rejected, kafka::ErrorCode code) {
        Response response;
        response.error_code = node::to_wire(code);
        rejected.reply(response);
    };

    if (!controller.active()) return refuse_with(request, kafka::ErrorCode::not_controller);
    const auto authz_error = authorize ? authorize(controller, request, body) : kafka::ErrorCode::none;
    if (authz_error != kafka::ErrorCode::none) return refuse_with(request, authz_error);

    const metadata::TokenRequestContext requester{request.caller().principal.text(),
                                                  controller.clock().wall_ms(),
                                                  node::token_secrets(controller.config().settings)};
    auto decision = (controller.core().*decide)(body, requester);

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    controller.commit(
        decision.records,
        [waiting, refuse_with, response = std::move(decision.response)](const base::Result<>& committed) {
            if (committed)
                waiting->reply(response);
            else
                refuse_with(*waiting, committed.error().code);
        },
        node::Batching::atomic);
}

} // namespace

void handle_create_delegation_token(Controller& controller, node::Request request) {
    decide_on_token(controller, std::move(request), &metadata::ControllerCore::create_token,
                    authorize_create_token);
}

void handle_renew_delegation_token(Controller& controller, node::Request request) {
    decide_on_token(controller, std::move(request), &metadata::ControllerCore::renew_token);
}

void handle_expire_delegation_token(Controller& controller, node::Request request) {
    decide_on_token(controller, std::move(request), &metadata::ControllerCore::expire_token);
}

} // namespace controller
