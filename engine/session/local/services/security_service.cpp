#include "session/local/services/security_service.h"

#include "base/log.h"
#include "kafka/client/connection.h"
#include "kafka/security/sasl.h"
#include "session/local/security/certificate_commands.h"

namespace local {

using base::ErrorCategory;

namespace {

using CertificateChanges = base::TypeList<api::ImportCa, api::ResetCertificate, api::IssueCertificate,
                                          api::RenewCertificate, api::RevokeCertificate>;

client::Awaitable<base::Result<>> connect_to_all(boost::asio::io_context& context,
                                                 std::vector<net::Endpoint> endpoints,
                                                 client::ConnectionOptions options) {
    for (const net::Endpoint& endpoint : endpoints) {
        const auto connection = co_await client::Connection::connect(context, endpoint, options);
        if (!connection) co_return connection.error();

        const auto negotiated = co_await (*connection)->negotiate();
        if (!negotiated) co_return negotiated;
    }

    co_return base::Result<>();
}

/// In a container, clients read the CA certificate from a shared volume, often as another user.
void share_ca_certificate(const ClusterContext& cluster, const Secrets& secrets) {
    if (cluster.options.published.empty() || !secrets.exists()) return;
    if (const auto shared = secrets.share_trusted(); !shared)
        base::log::warn("cluster", "{}", shared.error().detail);
}

} // namespace

void SecurityService::register_commands(router::CommandRouter& router) {
    const auto certificates = [this](api::RequestId request_id, const api::Command& command) {
        manage_certificates(request_id, command);
    };

    router.add_all(base::TypeList<api::DescribeCertificates>(), {}, certificates);
    router.add_all(CertificateChanges(), approvals_.when_safe_to_write(), certificates);
    router.add_immediate<api::SetNetworkRules>(
        cluster_.when_running(),
        [this](const api::SetNetworkRules& command) { return set_network_rules(command.rules); });
    router.add<api::TryConnection>(cluster_.when_running(),
                                   std::bind_front(&SecurityService::test_connection, this));
}

base::Result<> SecurityService::prepare() {
    if (const auto applied = apply_network_rules(cluster_.layout.network_rules); !applied) return applied;
    if (auto approved = approvals_.check_advertised(cluster_.layout); !approved) return approved;

    if (!cluster_.options.published.empty())
        cluster_.network_rules->security_groups.treat_all_clients_as_local();
    tls_.emplace(cluster_.data_dir.path(), cluster_.clock);

    // The cluster must still start on a laptop that is no longer connected to its network.
    const auto host = public_host(approvals_.approved_reach(cluster_.layout.listeners.reach));
    cluster_.public_host = host ? *host : std::string();
    if (!host) {
        base::log::warn("cluster", "{} is reachable from this machine only: {}", cluster_.row.name,
                        host.error().detail);
    }

    for (auto* const nodes : {&cluster_.plan.controllers, &cluster_.plan.brokers}) {
        for (node::Config& node : *nodes)
            if (const auto configured = configure_node(node); !configured) return configured;
    }

    share_ca_certificate(cluster_, tls_->secrets());
    cluster_.refresh_row(); // The CA may have just been created.
    return {};
}

void SecurityService::tick() {
    if (update_network_rule_rows()) cluster_.publish_row();
    reload_certificates();
}

void SecurityService::update_row() {
    api::SecurityRow& row = cluster_.row.security;
    row.plan.reach = approvals_.effective_reach();
    update_network_rule_rows();
    const std::filesystem::path& folder = cluster_.data_dir.path();
    if (const Secrets secrets(folder, cluster_.clock); !folder.empty() && secrets.exists())
        row.authority_file = secrets.trusted().string();
    if (tls_) row.certificate_issues = tls_->certificate_issues(cluster_.clock.wall_ms());
}

void SecurityService::on_brokers_changed() {
    if (!cluster_.fleet) return;
    share_ca_certificate(cluster_, tls_->secrets());
    tls_->revoke_removed_brokers(cluster_.plan.brokers);
    reload_certificates(); // Listeners must reject the certificate before the removal is reported as done.
}

base::Result<> SecurityService::configure_node(node::Config& node) {
    node.network_rules = cluster_.network_rules;
    node.reserved_names = cluster_.reserved_names;
    node.unreported_client = cluster_.options.unreported_client;
    node.restored_ms = cluster_.restored_ms;
    node.account = account_.account();
    add_public_listeners(node, cluster_.layout.listeners, cluster_.public_host);
    if (auto done = advertise_listeners(node, cluster_.layout, cluster_.options.published); !done)
        return done;
    return tls_->configure_tls(node,
                               static_cast<net::ClientCertificate>(cluster_.layout.listeners.certificate));
}

void SecurityService::reload_certificates() {
    if (const auto reloaded = tls_->reload_if_changed(); !reloaded)
        base::log::warn("cluster", "certificates were not reloaded: {}", reloaded.error().detail);
    const auto problems = tls_->certificate_issues(cluster_.clock.wall_ms());
    if (std::exchange(cluster_.row.security.certificate_issues, problems) != problems) cluster_.publish_row();
}

base::Result<> SecurityService::apply_network_rules(const RuleTexts& texts) {
    std::optional<std::vector<net::NetworkRule>> rules;
    if (texts) rules.emplace();
    for (const std::string& text : texts.value_or(std::vector<std::string>())) {
        auto rule = net::parse_network_rule(text);
        if (!rule) return rule.error();
        rules->push_back(std::move(*rule));
    }
    return cluster_.network_rules->set(rules);
}

base::Result<> SecurityService::set_network_rules(const RuleTexts& texts) {
    const RuleTexts previous = cluster_.layout.network_rules;
    base::Result<> result = apply_network_rules(texts);
    if (result) {
        cluster_.layout.network_rules = texts;
        result = cluster_.save_topology();
    }

    if (!result) {
        cluster_.layout.network_rules = previous;
        (void)apply_network_rules(previous);
    }

    cluster_.brokers_changed();
    return result;
}

bool SecurityService::update_network_rule_rows() {
    std::optional<std::vector<api::NetworkRuleRow>> rules;
    if (cluster_.layout.network_rules) {
        rules.emplace();
        for (const net::NetworkRules::Count& count : cluster_.network_rules->counts())
            rules->push_back({net::text_of(count.rule), static_cast<std::int64_t>(count.admitted)});
    }

    const auto denied = static_cast<std::int64_t>(cluster_.network_rules->refused());
    api::SecurityRow& row = cluster_.row.security;

    const auto policy = cluster_.network_rules->security_groups.policy();
    std::vector<std::string> ingress;
    for (const net::IngressRule& rule : policy->rules)
        ingress.push_back(net::text_of({rule.source, rule.first_port, rule.last_port}));

    const bool changed = row.network_rules != rules || row.denied_connections != denied ||
                         row.security_groups != policy->groups || row.ingress_rules != ingress;

    row.security_groups = policy->groups;
    row.ingress_rules = std::move(ingress);
    row.network_rules = std::move(rules);
    row.denied_connections = denied;
    return changed;
}

/// Also works on a stopped cluster that has a CA, because a certificate may be why it does not start.
void SecurityService::manage_certificates(api::RequestId request_id, const api::Command& command) {
    if (!cluster_.fleet && (cluster_.data_dir.temporary() || cluster_.row.security.authority_file.empty()))
        return cluster_.responder.respond(request_id, base::Result<>(router::not_running()));

    const auto& settings = cluster_.layout.broker_config;
    const auto rules = settings.find("ssl.principal.mapping.rules");
    Secrets secrets(cluster_.data_dir.path(), cluster_.clock);
    api::ResponseBody response =
        handle_certificate_command(secrets, rules == settings.end() ? "DEFAULT" : rules->second, command);

    if (cluster_.fleet) reload_certificates();
    cluster_.responder.respond(request_id, std::move(response));
}

/// Connects like an outside client, with only the credentials in the command.
void SecurityService::test_connection(api::RequestId request_id, const api::TryConnection& command) {
    router::Responder& responder = cluster_.responder;
    if (command.certificate.ends_with(".p12")) {
        return responder.fail(request_id, ErrorCategory::invalid_argument,
                              "Choose the .pem file beside it: it has the same certificate.");
    }

    client::ConnectionOptions options;
    options.client_id = "riparium-trial";
    if (api::encrypts(command.listener)) {
        auto context = net::TlsContext::client(
            {command.certificate, command.certificate, tls_->secrets().trusted(), {}});
        if (!context) return responder.fail(request_id, context.error());
        options.tls = std::move(*context);
    }

    if (!command.user.empty()) {
        security::Credentials login;
        login.mechanism = command.mechanism;
        login.user = command.user;
        login.password = command.password;
        options.login = std::make_shared<const security::Credentials>(std::move(login));
    }

    // A real client must reach every broker that leads a partition.
    std::vector<net::Endpoint> endpoints;
    std::string missing_rule; // The listeners would not block this process.
    for (const node::Config& broker : cluster_.active_broker_configs()) {
        for (const node::Listener& listener : broker.listeners) {
            if (listener.name == listener_name(command.listener) &&
                cluster_.state.online({api::NodeKind::broker, broker.id.value})) {
                endpoints.push_back(listener.endpoint);
                missing_rule =
                    cluster_.network_rules->security_groups.missing_local_rule(listener.security_group_port);
            }
        }
    }

    if (!missing_rule.empty()) {
        return responder.fail(request_id, ErrorCategory::network,
                              "The security groups block local clients: " + missing_rule + '.');
    }
    if (endpoints.empty()) {
        return responder.fail(request_id, ErrorCategory::invalid_argument,
                              cluster_.layout.listeners.is_open(command.listener)
                                  ? "No broker is online."
                                  : "This listener is closed.");
    }

    const auto connect = [this, endpoints, options](client::ClusterClient&) {
        return connect_to_all(cluster_.control.context(), endpoints, options);
    };

    admin_.execute(connect, [this, request_id, denied_before = cluster_.network_rules->refused()](
                                const base::Result<>& result) {
        if (result || !result.error().is(ErrorCategory::network) ||
            cluster_.network_rules->refused() == denied_before)
            return cluster_.responder.respond(request_id, result);
        cluster_.responder.fail(request_id, ErrorCategory::network,
                                "No network rule allows the connection. Add one under Security, Network.");
    });
}

} // namespace local
