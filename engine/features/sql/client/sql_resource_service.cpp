#include "features/sql/client/sql_resource_service.h"

#include "api/commands/metadata_commands.h"
#include "api/documents/dump_gaps.h"
#include "api/documents/resource_diff.h"
#include "base/log.h"
#include "features/sql/client/script_plan.h"

#include <algorithm>

namespace sql {
namespace {

/// REQUIRES: `body` is Failed.
base::Error error_in(const api::ResponseBody& body) {
    return body.get<api::Failed>();
}

base::Result<> check_script_step(const ScriptStep& step, const api::ResponseBody& body) {
    const auto* result = body.get_if<api::SqlResultResponse>();
    if (result && !result->error) return {};
    const api::SqlError error = result ? *result->error : api::SqlError{.message = error_in(body).detail};
    return base::Error(result ? base::Error(base::ErrorCategory::invalid_argument, {}) : error_in(body),
                       step.declaration ? step.declaration->located(error)
                                        : (step.log_entries.empty() ? "Cannot prune " : "") +
                                              step.change.name + ": " + error.message);
}

std::set<std::string> insert_targets(const ServerState& state, const Declarations& declared) {
    auto topics = topics_by_source(state.catalog, declared);
    std::set<std::string> targets;
    for (const api::SqlDeclaration& it : declared) {
        if (it.outline.kind == api::SqlOutline::Kind::row ||
            it.outline.kind == api::SqlOutline::Kind::insert_query)
            targets.insert(topics[it.outline.name]);
    }
    return targets;
}

} // namespace

struct SqlResourceService::Planning {
    Declarations declared;
    bool has_section, prune;
    PlanCallback callback;
    api::ApplyLogResponse log{};
};

void SqlResourceService::read_state(const std::function<void(const base::Result<ServerState>&)>& callback) {
    if (const std::string command_topic = unstarted_ ? unstarted_() : ""; !command_topic.empty()) {
        return send(api::DescribeTopics{}, [=](const api::ResponseBody& listing) {
            if (listing.is<api::Failed>()) return callback(error_in(listing));
            if (std::ranges::count(listing.get<api::TopicsResponse>().topics, command_topic,
                                   &api::TopicMetadata::name) == 0)
                return callback(ServerState());
            callback(base::Error(
                base::ErrorCategory::refused,
                "Reading the stored statements needs a SQL server, which would also run their queries. To "
                "allow that for a writable context, add --start-sql to dump or apply."));
        });
    }

    send(api::DescribeSqlCatalog{.with_properties = true}, [=, this](const api::ResponseBody& catalog) {
        if (catalog.is<api::Failed>()) return callback(error_in(catalog));

        send(api::ExecuteSql{"SHOW TYPES;"}, [=](const api::ResponseBody& types) {
            if (types.is<api::Failed>()) return callback(error_in(types));

            ServerState state{catalog.get<api::SqlCatalogResponse>()};
            for (const api::SqlResultRow& row : types.get<api::SqlResultResponse>().rows)
                state.types[api::sql_value_text(row.values.front())] = api::sql_value_text(row.values.back());
            callback(std::move(state));
        });
    });
}

void SqlResourceService::plan(const api::ClusterResources& resources, bool prune,
                              const PlanCallback& callback) {
    // Pruning spares the topics of streams and tables, even if the document declares none.
    if (!resources.sql && !(prune && (resources.topics || resources.schemas))) return callback(Plan());

    auto declared = resources.sql ? api::sql_declarations(resources) : Declarations();
    if (!declared) return callback(declared.error());

    const auto planning = std::make_shared<Planning>(
        Planning{std::move(*declared), resources.sql.has_value(), prune, callback});

    // The catalog is read again after the log, so that it has every query that the log shows as done.
    const auto on_log = [this, planning](const api::ResponseBody& log) {
        if (log.is<api::Failed>()) return planning->callback(error_in(log));
        planning->log = log.get<api::ApplyLogResponse>();
        read_state(
            [this, planning](const base::Result<ServerState>& state) { finish_plan(*planning, state); });
    };

    read_state([=, this](const base::Result<ServerState>& state) {
        const auto targets = state ? insert_targets(*state, planning->declared) : std::set<std::string>();
        if (targets.empty()) return finish_plan(*planning, state);
        send(api::ReadApplyLog{{targets.begin(), targets.end()}}, on_log);
    });
}

void SqlResourceService::finish_plan(const Planning& planning, base::Result<ServerState> state) {
    if (!state && planning.declared.empty() && state.error().is(base::ErrorCategory::not_supported))
        return planning.callback(Plan());
    if (!state) return planning.callback(state.error());

    state->log = planning.log;
    Plan result;
    for (const auto& [source, topic] : topics_by_source(state->catalog, planning.declared))
        result.retained_topics.push_back(topic);

    if (planning.has_section) {
        for (const ScriptStep& step : plan_scripts(*state, planning.declared, planning.prune)) {
            result.steps.push_back({step.change, step.command, std::bind_front(check_script_step, step)});
            if (!step.log_entries.empty())
                result.steps.back().run = std::bind_front(&SqlResourceService::run_logged, this, step);
        }
    }

    planning.callback(std::move(result));
}

void SqlResourceService::run_logged(const ScriptStep& step, const router::Responder::Callback& callback) {
    send(api::WriteApplyLog{step.log_entries}, [=, this](const api::ResponseBody& written) {
        if (written.is<api::Failed>()) return callback(written);
        if (step.declaration) {
            return send(step.command,
                        std::bind_front(&SqlResourceService::log_outcome, this, step, callback));
        }

        for (const api::FieldChange& field : step.change.fields) { // A start shows no plan.
            base::log::warn("cluster", "{}: {}", step.change.name,
                            api::located_message({}, step.change.type, {}, {}, *field.after));
        }
        callback(api::SqlResultResponse());
    });
}

void SqlResourceService::log_outcome(const ScriptStep& step, const router::Responder::Callback& callback,
                                     const api::ResponseBody& body) {
    using State = api::ApplyLogEntry::State;

    const auto* result = body.get_if<api::SqlResultResponse>();
    if (!result) return callback(body); // The statement may still run, so the claim stays.

    api::ApplyLogEntry entry = step.log_entries.front();
    ++entry.version;
    entry.state = result->error ? State::not_run : State::done;
    send(api::WriteApplyLog{{entry}},
         [=](const api::ResponseBody& written) { callback(written.is<api::Failed>() ? written : body); });
}

void SqlResourceService::add_to_dump(api::ResourcesResponse dump,
                                     const router::Responder::Callback& callback) {
    read_state([callback, extended = std::move(dump)](const base::Result<ServerState>& state) {
        api::ResourcesResponse result = extended;
        if (state) {
            result.resources.sql = scripts_of(*state);
        } else if (!state.error().is(base::ErrorCategory::not_supported)) {
            api::add_unread_part(result, api::DumpGap::Part::jobs, state.error(),
                                 "The SQL statements cannot be read. " + state.error().detail);
        }

        callback(std::move(result));
    });
}

} // namespace sql
