#include "aws/gateway/msk_connect/lifecycle.h"

#include "aws/gateway/msk_connect/worker_settings.h"
#include "base/times.h"

#include <algorithm>

namespace gateway::msk_connect {
namespace {

using Action = api::ControlConnector::Action;
using Health = api::ConnectorHealth;

bool is_changing(const Connector& connector) {
    return connector.phase == ConnectorPhase::creating || connector.has_active_operation();
}

std::string attempt_key(const Connector& connector) {
    if (!connector.has_active_operation()) return std::string(connector.state());
    return connector.operations.back().arn + connector.operations.back().state();
}

void end_connector_operation(Connector& connector, Progress result, base::TimestampMs now) {
    connector.operations.back().progress = result;
    connector.operations.back().end_time = base::iso_time(now);
}

void fail_connector(Connector& connector, const Problem& cause, base::TimestampMs now) {
    if (connector.has_active_operation()) {
        connector.operations.back().failure = cause;
        end_connector_operation(connector, Progress::failed, now);
    }
    connector.phase = ConnectorPhase::failed;
    connector.failure = cause;
}

/// A failed operation leaves the workers running, so that another one can repair the connector.
void fail_attempt(Connector& connector, const Problem& cause, base::TimestampMs now) {
    if (connector.phase == ConnectorPhase::creating) return fail_connector(connector, cause, now);
    ConnectorOperation& operation = connector.operations.back();
    if (!operation.failure) operation.failure = cause;

    if (operation.is_update() && !operation.rolls_back) {
        operation.rolls_back = true;
        connector.settings = operation.origin;
        return;
    }

    if (operation.type == ConnectorOperationType::pause) connector.paused = false;
    end_connector_operation(connector, Progress::failed, now);
}

/// Returns why a worker is not running, if it has already been restarted `min_restarts` times.
Problem worker_problem(const api::WorkerGroupStatus& group, std::int32_t min_restarts) {
    if (!group.problem.empty()) return {"WorkerFailed", group.problem};
    for (const api::WorkerStatus& worker : group.workers) {
        if (worker.state == api::WorkerStatus::State::backing_off && worker.restarts >= min_restarts)
            return {"WorkerFailed", worker.problem};
    }
    return {};
}

Problem observed_problem(const Observation& seen) {
    if (const Problem of_workers = seen.group ? worker_problem(*seen.group, 0) : Problem()) return of_workers;
    if (!seen.status || !seen.status->failure) return {};
    Problem problem{"ConnectorUnhealthy", seen.status->failure->cause + ' ' + seen.status->failure->fix};
    // The worker's notice names the repairs that it has withheld. See StrictMode.java.
    for (const std::string& notice : seen.status->notices)
        if (notice.starts_with("Strict mode")) problem.message += ' ' + notice;
    return problem;
}

} // namespace

void begin_connector_operation(Connector& connector, ConnectorOperation operation) {
    constexpr std::size_t max_operations = 50;
    connector.scaled_workers = connector.workers();
    if (operation.is_update())
        operation.origin = std::exchange(connector.settings, operation.target);
    else
        connector.paused = operation.type == ConnectorOperationType::pause;

    if (connector.operations.size() >= max_operations)
        connector.operations.erase(connector.operations.begin());
    connector.operations.push_back(std::move(operation));
}

std::optional<api::Command> Lifecycle::step(Connector& connector, const api::WorkerGroupSpec& spec,
                                            const Observation& seen) {
    const bool has_ended =
        connector.phase == ConnectorPhase::failed || connector.phase == ConnectorPhase::deleting;
    if (seen.fatal && !has_ended) fail_connector(connector, seen.fatal, seen.wall_ms);
    if (has_ended || seen.fatal || seen.suspension) {
        *this = {};
        problem_ = seen.suspension;
        return seen.group ? std::optional<api::Command>(api::DeleteWorkerGroup{spec.name}) : std::nullopt;
    }

    if (std::string key = attempt_key(connector); key != attempt_.key)
        attempt_ = {.key = std::move(key), .began = seen.now};
    if (seen.rejection && is_changing(connector)) {
        fail_attempt(connector, seen.rejection, seen.wall_ms);
        return std::nullopt;
    }

    if (!seen.group) applied_ = {};
    const bool has_workers = applied_.spec == spec, is_ready = has_workers && is_settled(*seen.group);
    const auto health = seen.status ? std::optional(seen.status->health) : std::nullopt;
    if (std::exchange(attempt_.health, health) != health || !is_ready) attempt_.health_since = seen.now;

    // Somebody has deleted the connector through Connect's REST API.
    if (!health && seen.now - attempt_.health_since >= failed_period) applied_ = {.spec = spec};
    problem_ = attempt_.error ? attempt_.error : observed_problem(seen);
    const bool cannot_start =
        has_workers && running_workers(*seen.group) == 0 && worker_problem(*seen.group, 2);

    if (is_changing(connector) &&
        (attempt_.is_rejected || cannot_start || seen.now - attempt_.began > timeout)) {
        const Problem timed_out{"ConnectorNotReady",
                                "The connector was not ready within five minutes. Read its worker log."};
        fail_attempt(connector, problem_ ? problem_ : timed_out, seen.wall_ms);
        return std::nullopt;
    }

    if (auto command = missing_command(connector, spec, seen))
        return seen.now < attempt_.retry_at ? std::nullopt : std::move(command);
    if (is_changing(connector) && is_ready)
        validate(connector, seen);
    else if (const auto& policy = connector.settings.capacity.scaling; policy && !connector.paused)
        connector.scaled_workers = autoscaler_.decide(*policy, connector.workers(), *seen.group, seen.now);
    return std::nullopt;
}

std::optional<api::Command> Lifecycle::missing_command(const Connector& connector,
                                                       const api::WorkerGroupSpec& spec,
                                                       const Observation& seen) const {
    if (applied_.spec != spec) return api::PutWorkerGroup{spec};
    if (!is_settled(*seen.group)) return std::nullopt;

    const api::ConnectorRef ref{connector.name, spec.name};
    const auto control = [&](Action action) {
        return api::ControlConnector{.ref = ref, .action = action, .as_owner = true};
    };

    if (auto config = effective_config(connector); applied_.config != config)
        return api::PutConnector{.ref = ref, .config = std::move(config), .replace = true, .as_owner = true};
    if (connector.phase == ConnectorPhase::creating) return std::nullopt;
    if (applied_.paused != connector.paused)
        return control(connector.paused ? Action::pause : Action::resume);

    if (connector.has_active_operation() &&
        connector.operations.back().type == ConnectorOperationType::restart && !attempt_.has_restarted) {
        return control(connector.operations.back().only_failed_tasks ? Action::restart_failed
                                                                     : Action::restart);
    }
    return std::nullopt;
}

void Lifecycle::validate(Connector& connector, const Observation& seen) const {
    const base::Duration lasted = seen.now - attempt_.health_since;
    const bool is_healthy = attempt_.health == Health::running || attempt_.health == Health::stalled,
               has_failed = attempt_.health == Health::failed;

    if (connector.phase == ConnectorPhase::creating) {
        if (has_failed)
            fail_attempt(connector, problem_, seen.wall_ms);
        else if (is_healthy && lasted >= std::chrono::seconds(1))
            connector.phase = ConnectorPhase::created;
        return;
    }

    const ConnectorOperation& operation = connector.operations.back();
    const bool is_paused =
                   attempt_.health == Health::paused || (has_failed && seen.status->state == "PAUSED"),
               is_running = is_healthy &&
                            (lasted >= healthy_period || operation.type == ConnectorOperationType::resume);
    if (operation.skips_validation || (connector.paused ? is_paused : is_running))
        end_connector_operation(connector, Progress::complete, seen.wall_ms);
    else if (has_failed && lasted >= failed_period)
        fail_attempt(connector, problem_, seen.wall_ms);
}

void Lifecycle::on_response(const api::Command& command, const api::ResponseBody& response,
                            base::Instant now) {
    attempt_.health_since = now;
    autoscaler_ = {};

    if (const auto* failed = response.get_if<api::Failed>()) {
        const bool is_invalid = failed->is(base::ErrorCategory::invalid_config);
        attempt_.error = {is_invalid ? "InvalidInput.InvalidConnectorConfiguration" : "ConnectorNotReady",
                          failed->detail};
        attempt_.is_rejected = is_invalid || failed->is(base::ErrorCategory::invalid_argument);
        attempt_.retry_at = now + retry_delay;
        // A request that timed out may still have taken effect.
        if (!attempt_.is_rejected) applied_ = {.spec = applied_.spec};
        return;
    }

    attempt_.error = {};
    if (const auto* group = command.get_if<api::PutWorkerGroup>()) {
        // The stored configuration has the repairs of the old workers, which may not have been strict.
        if (applied_.spec && applied_.spec->properties != group->spec.properties) applied_.config.reset();
        applied_.spec = group->spec;
    }
    if (const auto* put = command.get_if<api::PutConnector>()) applied_.config = put->config;

    if (const auto* control = command.get_if<api::ControlConnector>()) {
        applied_.paused = control->action == Action::pause;
        attempt_.has_restarted =
            control->action == Action::restart || control->action == Action::restart_failed;
    }
}

} // namespace gateway::msk_connect
