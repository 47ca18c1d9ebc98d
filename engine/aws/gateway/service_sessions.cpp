#include "aws/gateway/service_sessions.h"

#include "aws/gateway/call.h"
#include "kafka/iam/identity_store.h"

namespace gateway {
namespace {

std::string service_session_name(const std::string& owner, const std::string& role_arn) {
    return owner + ' ' + role_arn;
}

} // namespace

void update_service_sessions(AccountStore& store) {
    std::set<std::string> names;
    for (const auto& [arn, connector] : store.connect.connectors)
        names.insert(service_session_name(arn, connector.role_arn));
    for (const auto& [name, function] : store.lambda.local_functions)
        names.insert(service_session_name(name, function.role_arn));

    auto& sessions = store.iam.service_sessions;
    std::erase_if(sessions, [&](const auto& session) { return !names.contains(session.first); });
    for (const std::string& name : names) {
        if (!sessions.contains(name)) sessions[name] = iam::service_key_prefix + random_id(12);
    }
}

std::string service_session_key(const AccountStore& store, const std::string& owner,
                                const std::string& role_arn) {
    const auto& sessions = store.iam.service_sessions;
    const auto found = sessions.find(service_session_name(owner, role_arn));
    return found == sessions.end() ? iam::service_key_prefix : found->second;
}

} // namespace gateway
