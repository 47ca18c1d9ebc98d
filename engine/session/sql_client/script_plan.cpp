#include "session/sql_client/script_plan.h"

#include "api/analysis/sql_settings.h"

#include <algorithm>
#include <fmt/format.h>

namespace sql_client {
namespace {

using StepAction = api::ResourceChange::Action;
using OutlineKind = api::SqlOutline::Kind;

/// A stream, a table or an INSERT query on the server.
struct ExistingObject {
    std::string statement;
    std::string removal; ///< DROP or TERMINATE.
    api::SqlOutline outline{statement};
    bool is_declared = false;
};

/// Returns each object after its inputs. A cycle, which no real server has, comes last.
std::vector<ExistingObject> in_dependency_order(const std::vector<ExistingObject>& objects) {
    std::set<std::string> names;
    for (const ExistingObject& object : objects) names.insert(object.outline.name);
    std::map<std::string, std::vector<std::size_t>> readers;
    std::vector<std::size_t> missing(objects.size()), order;
    for (std::size_t i = 0; i < objects.size(); ++i) {
        for (const std::string& input : objects[i].outline.inputs) {
            readers[input].push_back(i);
            missing[i] += names.count(input);
        }
        if (missing[i] == 0) order.push_back(i);
    }
    std::vector<ExistingObject> sorted;
    while (sorted.size() < order.size()) {
        sorted.push_back(objects[order[sorted.size()]]);
        for (const std::size_t reader : std::exchange(readers[sorted.back().outline.name], {}))
            if (--missing[reader] == 0) order.push_back(reader);
    }
    for (std::size_t i = 0; i < objects.size(); ++i)
        if (missing[i] > 0) sorted.push_back(objects[i]);
    return sorted;
}

std::vector<ExistingObject> existing_objects(const api::SqlCatalogResponse& catalog) {
    std::vector<ExistingObject> objects;
    for (const api::SqlSource& source : catalog.sources) {
        if (catalog.rewrites_statements && source.name == "KSQL_PROCESSING_LOG") continue; // ksqlDB's own.
        objects.push_back({source.statement, fmt::format("DROP {} {};", source.table ? "TABLE" : "STREAM",
                                                         api::quote_sql_name(source.name))});
        objects.back().outline.name = source.name;
    }
    objects = in_dependency_order(objects);
    for (const api::SqlQuery& query : catalog.queries)
        if (api::sql_statement_kind(query.statement) == api::SqlStatementKind::insert_query)
            objects.push_back({query.statement, fmt::format("TERMINATE {};", api::quote_sql_name(query.id))});
    return objects;
}

class ScriptPlanner {
public:
    ScriptPlanner(const ServerState& state, const Declarations& declared)
        : state_(state), declared_(declared), existing_(existing_objects(state.catalog)),
          topics_(topics_by_source(state.catalog, declared)), matches_(declared.size()) {
        // Several INSERT queries can have one label, so the unchanged ones are paired first.
        match_by([](const api::SqlOutline& it) { return it.canonical; });
        match_by([](const api::SqlOutline& it) { return it.label(); });
    }

    std::vector<ScriptStep> plan(bool prune) {
        add_undeclared(prune);
        for (std::size_t i = 0; i < declared_.size(); ++i)
            matches_[i] ? add_if_changed(declared_[i], *matches_[i]) : add_if_missing(declared_[i]);
        return std::move(steps_);
    }

private:
    void match_by(std::string (*key_of)(const api::SqlOutline&)) {
        std::multimap<std::string, ExistingObject*> unmatched;
        for (ExistingObject& object : existing_)
            if (!object.is_declared) unmatched.emplace(key_of(object.outline), &object);
        for (std::size_t i = 0; i < declared_.size(); ++i) {
            if (matches_[i]) continue;
            if (const auto found = unmatched.extract(key_of(declared_[i].outline))) {
                found.mapped()->is_declared = true;
                matches_[i] = found.mapped();
            }
        }
    }

    /// A source that a declared statement needs, directly or not, cannot be dropped.
    void add_undeclared(bool prune) {
        std::set<std::string> needed;
        const auto need = [&](const api::SqlOutline& outline) {
            needed.insert(outline.name);
            needed.insert(outline.inputs.begin(), outline.inputs.end());
        };
        for (const api::SqlDeclaration& declaration : declared_) need(declaration.outline);
        for (auto it = existing_.rbegin(); it != existing_.rend(); ++it)
            if (it->is_declared ||
                (it->outline.kind != OutlineKind::insert_query && needed.contains(it->outline.name)))
                need(it->outline);
            else
                steps_.push_back({{prune ? StepAction::remove : StepAction::keep, api::ResourceType::sql,
                                   it->outline.label()},
                                  {it->removal}});
    }

    api::ResourceChange& add(StepAction action, const api::SqlDeclaration& declaration) {
        api::ResourceChange change{action, api::ResourceType::sql, declaration.outline.label()};
        change.fields.push_back({"statement", std::nullopt, declaration.outline.canonical});
        steps_.push_back({std::move(change), declaration.command, declaration});
        return steps_.back().change;
    }

    void add_if_missing(const api::SqlDeclaration& declaration) {
        const api::SqlOutline& outline = declaration.outline;
        if (outline.kind == OutlineKind::type && state_.types.contains(outline.name)) return;
        if (outline.kind == OutlineKind::row && unmatched_records_[topics_[outline.name]]-- > 0) return;
        api::ResourceChange& change = add(StepAction::create, declaration);
        const api::SqlProperties& properties = declaration.command.properties;
        if (!outline.inputs.empty() && properties.contains(api::sql_offset_reset))
            change.fields.push_back(
                {api::sql_offset_reset, std::nullopt, properties.at(api::sql_offset_reset)});
    }

    void add_if_changed(const api::SqlDeclaration& declaration, const ExistingObject& existing) {
        const api::SqlOutline& outline = declaration.outline;
        if (state_.catalog.rewrites_statements || outline.canonical == existing.outline.canonical) return;
        api::ResourceChange& change =
            add(outline.or_replace ? StepAction::update : StepAction::impossible, declaration);
        change.fields[0].before = existing.outline.canonical;
        if (outline.or_replace) return;
        change.note = declaration.located(
            {.message = fmt::format("{} exists with another statement. {} it first with: {}", change.name,
                                    outline.kind == OutlineKind::source ? "Write CREATE OR REPLACE, or remove"
                                                                        : "Remove",
                                    existing.removal)});
    }

    const ServerState& state_;
    const Declarations& declared_;
    std::vector<ExistingObject> existing_;
    std::map<std::string, std::string> topics_;
    std::vector<const ExistingObject*> matches_; ///< For each declaration, or null.
    std::map<std::string, std::int64_t> unmatched_records_ = state_.record_counts;
    std::vector<ScriptStep> steps_;
};

} // namespace

std::map<std::string, std::string> topics_by_source(const api::SqlCatalogResponse& catalog,
                                                    const Declarations& declared) {
    std::map<std::string, std::string> topics;
    for (const api::SqlSource& source : catalog.sources) topics.emplace(source.name, source.topic);
    for (const api::SqlDeclaration& it : declared)
        if (it.outline.kind == OutlineKind::source) topics.emplace(it.outline.name, it.outline.topic);
    return topics;
}

std::vector<ScriptStep> plan_scripts(const ServerState& state, const Declarations& declared, bool prune) {
    return ScriptPlanner(state, declared).plan(prune);
}

std::vector<api::SqlScriptSpec> scripts_of(const ServerState& state) {
    std::vector<api::SqlScriptSpec> scripts;
    for (const auto& [name, type] : state.types)
        scripts.push_back({fmt::format("CREATE TYPE {} AS {};", api::quote_sql_name(name), type)});
    for (const ExistingObject& object : existing_objects(state.catalog))
        scripts.push_back({object.statement});
    return scripts;
}

} // namespace sql_client
