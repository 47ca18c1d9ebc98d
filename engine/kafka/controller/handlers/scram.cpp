// AlterUserScramCredentials (API 51). The client sends a salted password, and only the keys derived from it
// are stored. Source: KIP-554.

#include "kafka/security/scram.h"
#include "kafka/controller/controller.h"
#include "kafka/controller/handlers/authorization.h"
#include "kafka/controller/handlers/handlers.h"
#include "kafka/wire/messages/sasl.h"

#include <memory>
#include <set>

namespace controller {
namespace {

metadata::ScramStoredKeys derive_stored_keys(std::int8_t mechanism, base::Bytes salted_password) {
    security::ScramKeys keys = security::scram_keys(*security::scram_mechanism(mechanism), salted_password);
    return {std::move(keys.stored_key), std::move(keys.server_key)};
}

/// Lists each user once, as Kafka does.
wire::AlterUserScramCredentialsResponse refused_users(const wire::AlterUserScramCredentialsRequest& body,
                                                      kafka::ErrorCode code) {
    std::set<std::string> users;
    for (const auto& entry : body.deletions) users.insert(entry.name);
    for (const auto& entry : body.upsertions) users.insert(entry.name);

    wire::AlterUserScramCredentialsResponse refused;
    for (const std::string& user : users) {
        auto& result = refused.results.emplace_back();
        result.user = user;
        result.error_code = node::to_wire(code);
        result.error_message = std::string(kafka::message(code));
    }
    return refused;
}

} // namespace

void handle_alter_user_scram_credentials(Controller& controller, node::Request request) {
    wire::AlterUserScramCredentialsRequest body;
    if (!request.read(body)) return;

    // The response has no field for NOT_CONTROLLER. Clients go through a broker, which finds the active one.
    if (!controller.active()) return request.close_connection("this is not the active controller");
    const auto authz_error = authorize_cluster(controller, request, wire::AclOperation::alter);
    if (authz_error != kafka::ErrorCode::none) return request.reply(refused_users(body, authz_error));

    auto decision = controller.core().alter_scram_credentials(body, derive_stored_keys);
    auto waiting = std::make_shared<node::Request>(std::move(request));
    controller.commit(
        decision.records,
        [waiting, response = std::move(decision.response)](const base::Result<>& committed) {
            if (committed)
                waiting->reply(response);
            else
                waiting->reply_error(committed.error());
        },
        node::Batching::user_operation);
}

} // namespace controller
