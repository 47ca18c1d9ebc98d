#include "features/sql/external_sql.h"

#include "base/topics/service_topics.h"
#include "features/sql/api/sql_row.h"
#include "session/contexts/cluster_identity.h"

#include <fmt/format.h>

namespace sql {

ExternalSql::ExternalSql(const external::FeatureHost& host)
    : model_(host.model), options_(host.options),
      resources_(host.responder, [this] { return unstarted_command_topic(); }),
      client_(host.loop, host.clock, host.responder, [this] { publish(); }),
      servers_(host.loop, host.responder, [this] { publish(); }) {}

void ExternalSql::register_commands(router::CommandRouter& session_router,
                                    router::CommandRouter& cluster_router) {
    resources_.register_commands(cluster_router);
    servers_.register_commands(session_router);
    session_router.add_immediate<api::EnableSql>(
        {}, [this](api::EnableSql command) { return enable(command.servers); });

    client_.register_commands(cluster_router);

    const auto start_first = [this](api::RequestId request_id, api::Command command,
                                    const router::CommandRouter::Handler& next) {
        if (!std::exchange(is_needed_, true)) refresh();
        next(request_id, std::move(command));
    };

    cluster_router.decorate<api::ExecuteSql>({}, start_first);
    cluster_router.decorate<api::DescribeSqlCatalog>({}, start_first);
    cluster_router.decorate<api::DiagnoseSqlQuery>({}, start_first);
    cluster_router.decorate<api::InferSqlStream>({}, start_first);
}

void ExternalSql::configure(const api::Context&, const std::any& settings) {
    settings_ = std::any_cast<base::Result<SqlSettings>>(settings);
    if (settings_ && settings_->ksqldb) client_.connect(*settings_->ksqldb);
    refresh();
}

void ExternalSql::refresh() {
    servers_.update(make_plan());
    publish();
}

void ExternalSql::tick(bool) {
    refresh();
    if (is_needed_ || options_.polls) client_.tick();
}

std::string ExternalSql::unstarted_command_topic() const {
    if (!settings_ || settings_->ksqldb || !settings_->config || settings_->servers == 0 ||
        (is_needed_ && !options_.context.read_only))
        return {};
    return fmt::format("{}{}_command_topic", base::sql_prefix,
                       settings_->config->properties.at("ksql.service.id"));
}

base::Result<> ExternalSql::enable(std::int32_t servers) {
    if (const auto valid = validate_server_count(servers); !valid) return valid;
    if (settings_ && settings_->ksqldb) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "This context names a ksqlDB server, which Riparium does not start or stop. "
                           "Change that in the connection settings.");
    }

    chosen_servers_ = servers;
    is_needed_ = true;

    servers_.retry();
    refresh();
    return {};
}

base::Result<PoolPlan> ExternalSql::make_plan() const {
    if (!settings_) return settings_.error();
    // A failed session may lead to a different cluster now.
    if (options_.context.read_only || model_.cluster.state != api::ClusterState::running)
        return PoolPlan{{}, {}, true};
    const auto count = static_cast<std::size_t>(chosen_servers_.value_or(settings_->servers));
    if (count == 0 || !is_needed_ || settings_->ksqldb) return PoolPlan();
    if (!settings_->config) return settings_->config.error();

    const auto allowed =
        contexts::check_other_contexts(options_.context, model_.cluster.cluster_id, api::Effect::changes);
    if (!allowed) return allowed.error();

    ServerConfig config = *settings_->config;
    config.environment[components::cluster_id_variable] = model_.cluster.cluster_id;
    return PoolPlan{std::move(config), std::vector(count, ServerPlacement{{"127.0.0.1", 0}})};
}

base::Error ExternalSql::why_off() const {
    const api::Context& context = options_.context;
    if (context.read_only) {
        return {base::ErrorCategory::not_supported,
                "A SQL server creates topics and runs the stored queries, so none runs for a read-only "
                "connection. Allow writes, or name a ksqlDB server in the context."};
    }

    return {base::ErrorCategory::not_supported,
            context.name.empty()
                ? "This connection has no SQL server. Run one on this machine with -X sql.servers=1, or name "
                  "a ksqlDB server with -X ksql.url=URL."
                : fmt::format("This context has no SQL server. Run one on this machine with 'ripariumctl "
                              "context set {} --sql-servers 1', or name a ksqlDB server with --ksql-url.",
                              context.name)};
}

void ExternalSql::publish() {
    api::SqlRow row;
    if (settings_ && settings_->ksqldb) {
        row.state = api::SqlRow::State::starting;
        row.managed = false;
        row.url = settings_->url;
        client_.update_row(row);
    } else {
        row = servers_.connect_client(client_, why_off());
        if (row.state == api::SqlRow::State::off && options_.context.read_only)
            row.problem = why_off().detail;
    }

    if (std::exchange(model_.cluster.features.edit<api::SqlRow>(), row) != row) model_.publish_cluster_row();
}

} // namespace sql
