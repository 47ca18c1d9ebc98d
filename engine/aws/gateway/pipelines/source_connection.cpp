#include "aws/gateway/pipelines/source_connection.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/published_clusters.h"
#include "base/text.h"
#include "services/aws_sdk/msk_client.h"
#include "session/local/topology/timings.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace gateway {
namespace {

base::Error source_login_error(std::string message) {
    return {base::ErrorCategory::invalid_config, std::move(message)};
}

void add_iam_login(AwsGateway& gateway, const std::string& cluster_arn, const std::string& role_arn,
                   pipelines::SourceConnection& connection) {
    connection.properties["security.protocol"] = "SASL_SSL";
    connection.properties["sasl.mechanism"] = "OAUTHBEARER";
    connection.principal = role_session_arn(role_arn, "pipeline");

    connection.iam_token = [identities = std::make_shared<const iam::IdentityStore>(gateway.identity_store()),
                            principal = connection.principal,
                            region = std::string(iam::region_of(cluster_arn))] {
        constexpr base::TimestampMs session_ms = 3'600'000;
        const base::TimestampMs now = base::SystemClock().wall_ms();
        const iam::Credentials session =
            identities->issue_session_credentials(principal, "ASIA" + random_id(16), now + session_ms);
        return aws_sdk::msk_iam_token({session.access_key, session.secret, session.token, session.until},
                                      region, now);
    };
}

} // namespace

api::ListenerKind source_listener(const api::ListenerPlan& plan, const SourceLogin& login) {
    if (!login.scram_secret_arn.empty()) return api::ListenerKind::scram;
    if (!login.certificate_secret_arn.empty()) return api::ListenerKind::tls;
    if (plan.iam) return api::ListenerKind::iam;
    return plan.tls && plan.certificate != api::ClientCertificate::required ? api::ListenerKind::tls
                                                                            : api::ListenerKind::plaintext;
}

base::Result<pipelines::SourceConnection> msk_connection(AwsGateway& gateway, const std::string& cluster_arn,
                                                         const SourceLogin& login,
                                                         const ServiceRoute& route) {
    if (!gateway.store().msk.clusters.contains(cluster_arn)) {
        return base::Error(
            base::ErrorCategory::not_found,
            fmt::format(
                "The cluster {} does not exist. Delete this pipeline, and create one for another cluster.",
                cluster_arn));
    }

    const ClusterReconciler* reconciler = gateway.reconciler(cluster_arn);
    if (!reconciler || !reconciler->is_running() || reconciler->rows().cluster.security.listeners.empty())
        return base::Error(base::ErrorCategory::unavailable, "The cluster is not running. Start it.");

    const api::SecurityRow& security = reconciler->rows().cluster.security;
    const api::ListenerKind kind = source_listener(security.plan, login);
    const auto listener = std::ranges::find(security.listeners, kind, &api::ListenerRow::kind);
    if (listener == security.listeners.end() || listener->bootstrap.empty()) {
        return source_login_error(kind == api::ListenerKind::plaintext
                                      ? "The cluster requires SASL/SCRAM or a client certificate. Name a "
                                        "secret with the credentials, "
                                        "or enable IAM authentication on the cluster."
                                      : "The cluster does not accept the authentication method of the "
                                        "secret. Enable that method on "
                                        "the cluster, or remove the secret.");
    }
    if (const auto admitted = check_service_ingress(gateway, cluster_arn, route, listener->port); !admitted)
        return admitted.error();

    pipelines::SourceConnection connection{.bootstrap_servers = listener->bootstrap, .is_admitted = true};
    connection.cluster_id = reconciler->rows().cluster.cluster_id;
    connection.request_timeout = local::client_request_timeout(*reconciler->rows().cluster.layout);
    connection.requires_own_server = kind == api::ListenerKind::plaintext;
    if (kind == api::ListenerKind::plaintext) return connection;

    connection.properties = {{"security.protocol", "SSL"}, {"ssl.ca.location", security.authority_file}};
    base::Result<> added;
    if (kind == api::ListenerKind::iam) {
        add_iam_login(gateway, cluster_arn, login.role_arn, connection);
    } else if (kind == api::ListenerKind::scram) {
        added = add_source_secret(gateway, login.role_arn, "SASL_SCRAM_512_AUTH", login.scram_secret_arn,
                                  connection);
    } else if (!login.certificate_secret_arn.empty()) {
        added = add_source_secret(gateway, login.role_arn, "CLIENT_CERTIFICATE_TLS_AUTH",
                                  login.certificate_secret_arn, connection);
    }

    if (!added) return added.error();
    return connection;
}

base::Result<pipelines::SourceConnection> self_managed_connection(AwsGateway& gateway,
                                                                  const std::vector<std::string>& servers,
                                                                  const net::Placement& placement) {
    const ServiceRoute route{ServiceRoute::Kind::own_interfaces, placement};
    std::set<std::string> admitted_servers;
    for (const auto& [arn, cluster] : gateway.store().msk.clusters) {
        const ClusterReconciler* reconciler = gateway.reconciler(arn);
        if (!reconciler) continue;

        for (const api::ListenerRow& listener : reconciler->rows().cluster.security.listeners) {
            for (const std::string& broker : all_bootstrap_servers(gateway, cluster, listener)) {
                if (std::ranges::count(servers, broker) == 0) continue;
                if (const auto admitted = check_service_ingress(gateway, arn, route, listener.port);
                    !admitted)
                    return admitted.error();
                admitted_servers.insert(broker);
            }
        }
    }

    // Another address may be a removed broker, or lead to a cluster whose groups were not checked.
    const bool is_admitted = !admitted_servers.empty();
    std::vector<std::string> used = servers;
    if (is_admitted)
        std::erase_if(used, [&](const std::string& server) { return !admitted_servers.contains(server); });
    return pipelines::SourceConnection{.bootstrap_servers = fmt::format("{}", fmt::join(used, ",")),
                                       .is_admitted = is_admitted};
}

base::Result<> add_source_secret(AwsGateway& gateway, const std::string& role_arn, std::string_view type,
                                 const std::string& secret_arn, pipelines::SourceConnection& connection) {
    const Secret* secret = gateway.store().secrets_manager.find(secret_arn, gateway.now());
    if (const std::string denial = role_denial(gateway, role_arn, "secretsmanager:GetSecretValue",
                                               secret ? secret->arn : secret_arn);
        !denial.empty())
        return source_login_error(denial + ". Allow it in the role's policy.");
    if (!secret || secret->deleted) {
        return source_login_error(
            fmt::format("The secret {} does not exist. Create or restore it.", secret_arn));
    }
    if (const KmsKey* key = gateway.store().kms.find(secret->kms_key); key && key->disabled) {
        return source_login_error(
            fmt::format("The KMS key of the secret {} is disabled. Enable the key.", secret_arn));
    }

    const JsonObject content = base::parse_object(secret->current.value).value_or(JsonObject());
    auto& properties = connection.properties;
    std::vector<std::pair<const char*, const char*>>
        required; // The secret's member and the client's property.
    if (type == "SERVER_ROOT_CA_CERTIFICATE") {
        required = {{"certificate", "ssl.ca.pem"}};
    } else if (type == "CLIENT_CERTIFICATE_TLS_AUTH") {
        required = {{"certificate", "ssl.certificate.pem"}, {"privateKey", "ssl.key.pem"}};
        // Without a password, OpenSSL would ask for one on the terminal.
        properties["ssl.key.password"] = text_at(content, "privateKeyPassword", "none");
    } else {
        required = {{"username", "sasl.username"}, {"password", "sasl.password"}};
        properties["sasl.mechanism"] = type == "BASIC_AUTH"            ? "PLAIN"
                                       : type == "SASL_SCRAM_256_AUTH" ? "SCRAM-SHA-256"
                                                                       : "SCRAM-SHA-512";
    }

    for (const auto& [member, property] : required) {
        if ((properties[property] = text_at(content, member)).empty()) {
            return source_login_error(
                fmt::format("The secret {} must be a JSON object with the member \"{}\". Change its value.",
                            secret_arn, member));
        }
    }
    properties["security.protocol"] = properties.contains("sasl.mechanism") ? "SASL_SSL" : "SSL";
    return {};
}

} // namespace gateway
