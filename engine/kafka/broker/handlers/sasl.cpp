// DescribeUserScramCredentials (API 50), and SaslHandshake (17) and SaslAuthenticate (36) on connections that
// need no authentication or have completed it. The SASL exchange itself is in kafka/broker/logins.h.

#include "kafka/wire/messages/sasl.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/metadata/scram_credentials.h"
#include "kafka/node/codes.h"

namespace broker {

void handle_sasl_handshake(BrokerContext&, node::Request request) {
    wire::SaslHandshakeRequest body;
    if (!request.read(body)) return;
    wire::SaslHandshakeResponse response;
    response.error_code = node::to_wire(kafka::ErrorCode::illegal_sasl_state);
    request.reply(response);
}

void handle_sasl_authenticate(BrokerContext&, node::Request request) {
    wire::SaslAuthenticateRequest body;
    if (!request.read(body)) return;
    wire::SaslAuthenticateResponse response;
    response.error_code = node::to_wire(kafka::ErrorCode::illegal_sasl_state);
    response.error_message = "SaslAuthenticate request received after successful authentication";
    request.reply(response);
}

void handle_describe_user_scram_credentials(BrokerContext& broker, node::Request request) {
    wire::DescribeUserScramCredentialsRequest body;
    if (!request.read(body)) return;

    const auto authz_error = broker.access().authorize_cluster(request, wire::AclOperation::describe);
    if (authz_error == kafka::ErrorCode::none)
        return request.reply(metadata::describe_scram_credentials(broker.image(), body));

    wire::DescribeUserScramCredentialsResponse refused;
    refused.error_code = node::to_wire(authz_error);
    refused.error_message = std::string(kafka::message(authz_error));
    request.reply(refused);
}

} // namespace broker
