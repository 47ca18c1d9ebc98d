#include "features/schemas/schema_registry_service.h"

#include "api/rows/schema_registry_row.h"
#include "base/log.h"
#include "features/schemas/client/confluent_client.h"
#include "io/net/peer_user.h"
#include "io/net/tls/secure_random.h"

#include <algorithm>

namespace schema_registry {
namespace {

const std::string registry_topic(api::schemas_topic);
const std::string helper_user_prefix = "__riparium_";

bool accepts_only_certificates(const api::ListenerPlan& plan) {
    return plan.tls && !plan.allows_unauthenticated() && !plan.scram && !plan.sasl_plaintext;
}

bool registry_needs_password(const api::ListenerPlan& plan) {
    return !plan.allows_unauthenticated() && !accepts_only_certificates(plan);
}

std::uint16_t published_port(const local::EmbeddedOptions& options) {
    return options.published_registry_port != 0 ? options.published_registry_port : default_port;
}

} // namespace

void SchemaRegistryService::register_commands(router::CommandRouter& router) {
    router.add_immediate<api::EnableSchemaRegistry>(
        {}, [this](const api::EnableSchemaRegistry& command) { return enable(command.enabled); });
}

base::Result<> SchemaRegistryService::enable(bool enabled) {
    const auto topic = cluster_.state.topic_row(registry_topic);
    if (enabled && topic && base::is_foreign_topic(topic->id)) return foreign_topic_error();

    const bool previous = cluster_.layout.features.is_enabled(api::schema_registry_setting);
    const auto saved = cluster_.change_layout([&](api::ClusterLayout& layout) {
        layout.features.set_enabled(api::schema_registry_setting, enabled);
    });
    if (!saved) return saved;
    update_reservation();

    if (!cluster_.fleet)
        choice_for_next_start_ = enabled;
    else if (enabled != previous)
        enabled ? start() : on_stopping();

    update_row();
    cluster_.publish_row();
    return {};
}

base::Result<> SchemaRegistryService::prepare() {
    if (choice_for_next_start_) {
        cluster_.layout.features.set_enabled(api::schema_registry_setting, *choice_for_next_start_);
        cluster_.refresh_row();
    }

    update_reservation();
    return {};
}

void SchemaRegistryService::update_reservation() {
    if (cluster_.layout.features.is_enabled(api::schema_registry_setting))
        cluster_.reserved_names->reserve(base::TopicService::schema_registry, registry_topic);
    else
        cluster_.reserved_names->release(base::TopicService::schema_registry);
}

void SchemaRegistryService::start() {
    choice_for_next_start_.reset();
    if (!cluster_.layout.features.is_enabled(api::schema_registry_setting)) return client_.disconnect();

    LogConnection connection = log_connection();
    const auto max_id = max_id_file_.load(cluster_.data_dir.path());
    max_id_problem_ = max_id ? "" : max_id.error().detail;
    connection.max_id = max_id ? *max_id : 0;

    server_ = std::make_shared<Server>(std::move(connection),
                                       [this] { cluster_.control.post([this] { publish(); }); });
    client_.connect(std::make_shared<ConfluentClient>(http::ClientRequest(),
                                                      std::bind_front(&Server::call, server_.get())));
    open_listeners();
    publish();
}

void SchemaRegistryService::on_stopping() {
    if (!server_) return;
    client_.disconnect(cluster_.layout.features.is_enabled(api::schema_registry_setting)
                           ? router::not_running()
                           : no_registry());
    (void)max_id_file_.save(server_->store().status().max_id);
    server_.reset();
    listeners_.clear();
    access_ = {};
    update_row();
}

void SchemaRegistryService::tick() {
    if (!server_) return;
    (void)max_id_file_.save(server_->store().status().max_id); // After a failure, the next tick tries again.

    const auto topic = cluster_.state.topic_row(registry_topic);
    const std::pair log_end(topic ? topic->id : base::TopicId(), topic ? topic->records : 0);
    if (std::exchange(seen_log_end_, log_end) != log_end) server_->store().refresh();
    follow_default_port();
    follow_container_addresses();
    publish();
}

void SchemaRegistryService::on_brokers_changed() {
    if (!server_) return;
    server_->store().reconnect(log_connection());
    if (plan_ != cluster_.layout.listeners || public_host_ != cluster_.public_host) open_listeners();
    publish();
}

LogConnection SchemaRegistryService::log_connection() const {
    return {
        admin_.client_options(),
        static_cast<std::int16_t>(std::min<std::size_t>(3, cluster_.layout.broker_count())),
        [&state = cluster_.state] { return state.topic_row(registry_topic).value_or(api::TopicRow()).id; },
        cluster_.row.cluster_id};
}

base::Result<> SchemaRegistryService::configure_access(const std::string& host) {
    access_ = {.network_rules = cluster_.network_rules, .check_right = right_check()};
    if (!cluster_.options.published.empty()) access_.container = cluster_.options.published.front().container;

    if (plan_.plaintext) return {};
    if (registry_needs_password(plan_))
        access_.users = std::bind_front(&SchemaRegistryService::credentials_of, this);

    // The registry gets its certificate as a node does, so it is renewed and reloaded with theirs.
    node::Config identity;
    identity.name = "schema-registry";
    identity.endpoint.host = host;
    identity.account = cluster_.plan.brokers.front().account;
    identity.settings = cluster_.plan.brokers.front().settings;

    identity.listeners.push_back({cluster_.public_host.empty() ? "SSL" : "SSL_PUBLIC",
                                  base::SecurityProtocol::ssl,
                                  {cluster_.public_host, 0},
                                  nullptr});
    identity.listeners.front().container = access_.container;
    for (const node::Listener& listener : cluster_.plan.brokers.front().listeners) {
        if (listener.advertised) // Only for the names in the certificate.
            identity.listeners.emplace_back(listener).protocol = base::SecurityProtocol::plaintext;
    }

    const auto certificates = accepts_only_certificates(plan_) ? net::ClientCertificate::required
                              : plan_.tls && access_.users     ? net::ClientCertificate::requested
                                                               : net::ClientCertificate::none;
    const auto configured = security_.tls().configure_tls(identity, certificates);
    access_.tls = identity.listeners.front().tls;
    return configured;
}

std::string SchemaRegistryService::helper_user_info(const std::string& helper) {
    const std::string user = helper_user_prefix + helper;
    const std::lock_guard lock(helpers_mutex_);
    HelperLogin& login = helpers_[user];

    if (login.password.empty()) {
        constexpr auto mechanism = security::ScramMechanism::sha512;
        login.password = net::secure_nonce();
        // The password is random, so more iterations would add no protection.
        login.credentials = {
            {mechanism, security::scram_credential(mechanism, login.password, net::secure_random(16), 1)}};
    }
    return user + ':' + login.password;
}

void SchemaRegistryService::revoke_helper(const std::string& helper) {
    const std::lock_guard lock(helpers_mutex_);
    helpers_.erase(helper_user_prefix + helper);
}

security::ScramCredentials SchemaRegistryService::credentials_of(const std::string& user) {
    if (const std::lock_guard lock(helpers_mutex_); helpers_.contains(user))
        return helpers_.at(user).credentials;
    return cluster_.state.scram_credentials(user);
}

/// Connect and SQL act for the owner, as they do on the brokers.
bool SchemaRegistryService::is_helper(const std::string& principal, const ClientConnection& client) {
    const std::string user = principal.substr(principal.find(':') + 1);
    if (const std::lock_guard lock(helpers_mutex_); !client.has_certificate && helpers_.contains(user))
        return true;

    const net::PeerKind peer = net::identify_peer(client.local, client.remote);
    return peer == net::PeerKind::connect_worker || peer == net::PeerKind::sql_server;
}

RightCheck SchemaRegistryService::right_check() {
    return
        [this, server = std::weak_ptr(server_)](const api::AccessQuery& right, const ClientConnection& client,
                                                std::function<void(base::Result<bool>)> done) {
            // It runs on the control thread, which also destroys the server.
            const auto conclude = [=, this, done = std::move(done)](const base::Result<bool>& allowed) {
                if (server.expired()) return;

                // The search for a helper's process is slow, so it comes last.
                if ((allowed && *allowed) || is_helper(right.principal, client)) return done(true);
                done(allowed);
            };
            cluster_.control.post([this, right, conclude] { check_right(right, conclude); });
        };
}

void SchemaRegistryService::check_right(const api::AccessQuery& right,
                                        const std::function<void(base::Result<bool>)>& done) {
    const auto summary = cluster_.state.authorization();
    if (summary && !summary->has_users_or_acls && cluster_.row.security.open_without_acl) return done(true);

    // Beside an anonymous listener, the registry has no login by which to recognize the other producers.
    if (right.operation == api::Operation::write && plan_.allows_unauthenticated() && plan_.authenticates())
        return done(true);

    const auto on_response = [done](const api::ResponseBody& body) {
        if (const auto* failed = body.get_if<api::Failed>()) return done(base::Error(*failed));

        const auto* response = body.get_if<api::AccessResponse>();
        done(response && response->verdicts.at(0).allowed);
    };
    cluster_.commands.dispatch(cluster_.responder.request_with_callback(on_response),
                               api::CheckAccess{{right}});
}

void SchemaRegistryService::open_listeners() {
    for (const Listener& listener : std::exchange(listeners_, {})) server_->close(listener.requested);

    plan_ = cluster_.layout.listeners;
    public_host_ = cluster_.public_host;
    listener_problem_.clear();
    localhost_attempts_ = 0;

    const net::Endpoint wanted = cluster_.addresses.plan.service_endpoint(default_port);
    if (const auto configured = configure_access(wanted.host); !configured) {
        listener_problem_ = "The schema registry has no certificate: " + configured.error().detail;
        return;
    }

    if (const auto opened = listen(wanted); !opened) {
        listener_problem_ = opened.error().detail;
        if (!listen({wanted.host, 0})) return;
        listener_problem_ += " The schema registry uses another port until that one is free at a start.";
    }

    follow_default_port();
    follow_container_addresses();

    if (cluster_.public_host.empty() ||
        (plan_.reach == api::ListenerReach::network && plan_.allows_unauthenticated()))
        return;
    const auto port =
        static_cast<std::uint16_t>(local::first_public_port(cluster_.plan.brokers.front().endpoint) + 1);
    if (const auto opened = listen({cluster_.public_host, port}); !opened) {
        listener_problem_ =
            opened.error().detail + " The schema registry is reachable from this machine only.";
    }
}

void SchemaRegistryService::follow_container_addresses() {
    if (listeners_.empty()) return; // It has no certificate.

    std::set<std::string> addresses;
    for (const local::PublishedListener& listener : cluster_.options.published) {
        // A registry without a login must not be reachable from where the brokers require one.
        api::ListenerPlan alone{.plaintext = false, .certificate = plan_.certificate};
        alone.open(listener.kind, plan_.is_open(listener.kind));
        if (alone.allows_unauthenticated() || !plan_.allows_unauthenticated())
            addresses.insert(listener.addresses.begin(), listener.addresses.end());
    }
    if (addresses.erase(net::any_address) > 0)
        for (const std::string& address : access_.container->addresses()) addresses.insert(address);

    for (const std::string& address : addresses) {
        const net::Endpoint endpoint(address, published_port(cluster_.options));
        if (std::ranges::count(listeners_, endpoint, &Listener::requested) > 0) continue;
        if (const auto opened = listen(endpoint); !opened) listener_problem_ = opened.error().detail;
    }
}

base::Result<> SchemaRegistryService::listen(const net::Endpoint& endpoint) {
    const auto port = server_->listen(endpoint, access_);
    if (!port) return port.error();
    listeners_.push_back({endpoint, fmt::format("{}://{}", access_.tls ? "https" : "http",
                                                net::Endpoint(endpoint.host, *port).text())});
    return {};
}

void SchemaRegistryService::follow_default_port() {
    constexpr int max_attempts = 5; // The previous owner closes the port within a tick.

    const net::Endpoint localhost("127.0.0.1", default_port);
    const auto open = std::ranges::find(listeners_, localhost, &Listener::requested);
    if (!cluster_.options.published.empty()) return;
    if (listeners_.empty()) return;

    if (cluster_.row.default_port.listening && !access_.tls) {
        if (open != listeners_.end() || localhost_attempts_ == max_attempts) return;
        if (const auto opened = listen(localhost); !opened && ++localhost_attempts_ == max_attempts) {
            base::log::warn("cluster", "{} Use {} for the schema registry.", opened.error().detail,
                            listeners_.front().url);
        }
        return;
    }

    localhost_attempts_ = 0;
    if (open == listeners_.end()) return;

    server_->close(localhost);
    listeners_.erase(open);
}

std::string SchemaRegistryService::current_problem() const {
    const StoreStatus status = server_->store().status();
    if (!status.unavailable.empty()) return status.unavailable;
    if (const auto topic = cluster_.state.topic_row(registry_topic);
        topic && topic->records > 0 && topic->cleanup_policy != "compact") {
        return fmt::format(
            "The topic _schemas has cleanup.policy={}, so retention will delete schemas. Set it to compact.",
            topic->cleanup_policy);
    }
    if (!max_id_problem_.empty()) return max_id_problem_;
    return status.damage.empty() ? listener_problem_ : status.damage;
}

void SchemaRegistryService::update_row() {
    api::SchemaRegistryRow& row = cluster_.row.features.edit<api::SchemaRegistryRow>();
    row = {};
    if (!cluster_.layout.features.is_enabled(api::schema_registry_setting)) return;

    row.kind = api::SchemaRegistryRow::Kind::confluent;
    row.basic_auth = registry_needs_password(cluster_.layout.listeners);
    if (!server_) return;

    for (const Listener& listener : listeners_)
        (row.url.empty() ? row.url : row.other_urls.emplace_back()) = listener.url;
    if (access_.container && listeners_.size() > 1) {
        row.other_urls.push_back(fmt::format(
            "{}://{}:{}", access_.tls ? "https" : "http",
            cluster_.options.published.front().advertised.host_of(cluster_.plan.brokers.front().id.value),
            published_port(cluster_.options)));
    }

    row.authentication = access_.users ? api::Authentication::password : api::Authentication::none;
    if (accepts_only_certificates(plan_)) row.authentication = api::Authentication::certificate;

    row.problem = current_problem();
    row.revision = server_->store().status().revision;
}

void SchemaRegistryService::publish() {
    const api::SchemaRegistryRow before = cluster_.row.features.get<api::SchemaRegistryRow>();
    update_row();
    const api::SchemaRegistryRow& row = cluster_.row.features.get<api::SchemaRegistryRow>();
    if (!row.problem.empty() && before.problem.empty()) base::log::warn("cluster", "{}", row.problem);
    if (row != before) cluster_.publish_row();
}

} // namespace schema_registry
