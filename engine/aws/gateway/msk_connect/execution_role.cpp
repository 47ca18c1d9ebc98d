#include "aws/gateway/msk_connect/execution_role.h"

#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/service_sessions.h"
#include "session/local/security/secrets.h"

#include <fmt/ranges.h>

namespace gateway::msk_connect {

api::ConnectProperties worker_environment(AwsGateway& gateway, const Connector& connector) {
    // A process cannot get a new environment, so the session does not expire. It ends with the connector.
    constexpr base::TimestampMs year_3000 = 32'503'680'000'000;
    const std::string access_key = service_session_key(gateway.store(), connector.arn, connector.role_arn);
    auto environment = session_environment(gateway, role_session_arn(connector.role_arn, connector.name),
                                           access_key, year_3000);

    environment["AWS_REGION"] = environment["AWS_DEFAULT_REGION"] = iam::region_of(connector.arn);
    // Without a URL, an SDK would send the records to AWS while the endpoint is off.
    environment["AWS_ENDPOINT_URL"] = gateway.endpoint().empty() ? "http://127.0.0.1:1" : gateway.endpoint();

    const net::Placement& placement = connector.placement;
    if (!placement.subnet.empty()) environment[net::subnet_variable] = placement.subnet;
    if (!placement.groups.empty())
        environment[net::security_groups_variable] = fmt::format("{}", fmt::join(placement.groups, ","));

    // The workers trust every cluster of the account, as Amazon's CA makes them do. See RipariumWorker.java.
    environment["RIPARIUM_ACCOUNT_CA_FILE"] =
        local::Secrets(gateway.options().folder, gateway.clock()).trusted();
    return environment;
}

Problem missing_worker_permission(AwsGateway& gateway, const Connector& connector,
                                  const api::WorkerGroupSpec& spec) {
    using wire::AclOperation;
    using wire::ResourceType;
    if (!connector.uses_iam) return {};

    const std::string session = role_session_arn(connector.role_arn, connector.name);
    std::string denial;
    const auto require = [&](ResourceType type, AclOperation operation, std::string_view name) {
        if (denial.empty())
            denial = session_denial(gateway, session, connector.cluster_arn, type, operation, name);
    };

    require(ResourceType::cluster, AclOperation::unknown, {});
    require(ResourceType::topic, AclOperation::create, spec.properties.at("config.storage.topic"));
    for (const char* key : {"config.storage.topic", "offset.storage.topic", "status.storage.topic"}) {
        for (const AclOperation operation : {AclOperation::describe, AclOperation::read, AclOperation::write})
            require(ResourceType::topic, operation, spec.properties.at(key));
    }
    for (const AclOperation operation : {AclOperation::describe, AclOperation::read})
        require(ResourceType::group, operation, spec.properties.at("group.id"));

    if (denial.empty()) return {};
    return {"AccessDenied",
            denial +
                ". Allow it in the policy of the service execution role, and create the connector again."};
}

} // namespace gateway::msk_connect
