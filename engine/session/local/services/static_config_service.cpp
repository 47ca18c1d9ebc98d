#include "session/local/services/static_config_service.h"

#include "api/documents/ineffective_configs.h"
#include "api/rows/remote_store.h"
#include "base/log.h"
#include "base/secrets/secrets.h"
#include "kafka/metadata/configs/configs.h"
#include "session/local/security/approval_scan.h"
#include "session/local/security/cluster_approvals.h"
#include "session/local/security/enforced_settings.h"

namespace local {

namespace {

bool is_read_at_start(const std::string& name) {
    const metadata::ConfigDefinition* key = metadata::find_broker_config(name);
    return key && key->scope == metadata::DynamicScope::read_only && !key->layout_derived;
}

void mark_static_entries_editable(api::ConfigResponse& response, api::ClusterLayout layout) {
    const auto overrides = std::exchange(layout.broker_config, {});
    const metadata::StaticConfig defaults = node_settings(layout);

    for (api::ConfigEntry& entry : response.entries) {
        if (!is_read_at_start(entry.name)) continue;

        entry.read_only = false;
        entry.restarts = true;

        if (!overrides.contains(entry.name)) continue;
        entry.source = api::ConfigSource::dynamic_default_broker;
        entry.default_source = api::ConfigSource::default_value;
        entry.default_value = metadata::resolve_broker_config(*metadata::find_broker_config(entry.name),
                                                              {.static_broker = &defaults})
                                  .value;
    }
}

base::Result<> validate_static_settings(const api::ClusterLayout& layout) {
    const auto valid =
        metadata::validate_static_broker_configs({layout.broker_config.begin(), layout.broker_config.end()});
    if (!valid) return valid;
    if (auto enforced = check_security_enforced(layout); !enforced) return enforced;
    if (const auto problem = api::tiered_storage_problem(layout))
        return base::Error(base::ErrorCategory::invalid_config, problem->message);

    auto settings = node_settings(layout);
    if (metadata::parse_integer(settings["broker.heartbeat.interval.ms"]) <
        metadata::parse_integer(settings["broker.session.timeout.ms"]))
        return {};
    return base::Error(base::ErrorCategory::invalid_config,
                       "Brokers would be fenced between two heartbeats: broker.heartbeat.interval.ms must be "
                       "less than broker.session.timeout.ms.");
}

} // namespace

void report_ineffective_configs(ClusterContext& cluster, const std::map<std::string, std::string>& configs) {
    for (const auto& [key, value] : configs) {
        const auto warning = api::no_effect_warning(key, api::ConfigUse::at_start);
        if (!warning) continue;

        base::log::warn("config", "{}", *warning);

        const metadata::ConfigDefinition* definition = metadata::find_listener_config(key);
        const bool sensitive = !definition || definition->sensitive();
        cluster.state.event(api::BrokerConfigChanged{
            {}, key, sensitive ? std::string(base::secret_mask) : base::mask_message(value)});
    }
}

void StaticConfigService::register_commands(router::CommandRouter& router) {
    router.decorate<api::DescribeConfig>(cluster_.when_running(),
                                         std::bind_front(&StaticConfigService::describe, this));
    router.decorate<api::AlterConfig>(cluster_.when_running(),
                                      std::bind_front(&StaticConfigService::alter, this));
}

void StaticConfigService::describe(api::RequestId request_id, api::DescribeConfig command,
                                   const Handler& next) {
    if (command.owner.kind != api::ConfigResource::all_brokers) return next(request_id, std::move(command));
    const auto forward = [this, request_id](api::ResponseBody body) {
        if (auto* response = body.get_if<api::ConfigResponse>())
            mark_static_entries_editable(*response, cluster_.layout);
        cluster_.responder.respond(request_id, std::move(body));
    };
    next(cluster_.responder.request_with_callback(forward), std::move(command));
}

/// The dynamic settings of the command are applied first. If they fail, no node is restarted.
void StaticConfigService::alter(api::RequestId request_id, api::AlterConfig command, const Handler& next) {
    if (command.owner.kind != api::ConfigResource::all_brokers) return next(request_id, std::move(command));

    api::ClusterLayout changed = cluster_.layout;
    const auto is_static = [&](const auto& change) {
        return command.at_start || is_read_at_start(change.first);
    };

    for (const auto& change : command.changes) {
        if (!is_static(change)) continue;

        const auto& [name, value] = change;
        changed.broker_config.erase(name);
        if (value) changed.broker_config[name] = *value;

        // With at_start, the values come from an account's folder, and the gateway's handler has approved
        // them.
        if (name == metadata::custom_listeners_key && !command.at_start && !command.validate_only) {
            if (const auto approval = advertised_approval(cluster_.data_dir.path(), changed.broker_config))
                ClusterApprovals(cluster_).approve(*approval);
        }
    }

    if (std::erase_if(command.changes, is_static) == 0) return next(request_id, std::move(command));

    base::Result<> possible = validate_static_settings(changed);
    if (possible) possible = restarts_.check_can_apply();
    if (!possible) return cluster_.responder.respond(request_id, possible);

    const auto restart = [this, request_id, settings = changed.broker_config,
                          validate_only = command.validate_only](const api::ResponseBody& dynamic_result) {
        if (validate_only || dynamic_result.is<api::Failed>())
            return cluster_.responder.respond(request_id, dynamic_result);

        api::ClusterLayout wanted = cluster_.layout;
        wanted.broker_config = settings;
        report_ineffective_configs(cluster_, settings);
        restarts_.apply(request_id, std::move(wanted));
    };

    if (command.changes.empty()) return restart(api::Done{});
    next(cluster_.responder.request_with_callback(restart), std::move(command));
}

} // namespace local
