#include "features/sql/client/script_plan.h"

#include "base/topics/service_topics.h"
#include "features/sql/api/sql_settings.h"
#include "kafka/iam/sigv4.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace sql {
namespace {

using StepAction = api::ResourceChange::Action;
using LogState = api::ApplyLogEntry::State;
using OutlineKind = api::SqlOutline::Kind;

/// A stream, a table or an INSERT query on the server.
struct ExistingObject {
    std::string statement;
    std::string removal;             ///< DROP or TERMINATE.
    api::SqlProperties properties{}; ///< Of its query.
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

/// The server declares this stream itself.
bool is_processing_log(const api::SqlSource& source, const api::SqlCatalogResponse& catalog) {
    return source.name == "KSQL_PROCESSING_LOG" &&
           (catalog.rewrites_statements || base::is_topic_of(base::TopicService::sql, source.topic));
}

std::vector<ExistingObject> existing_objects(const api::SqlCatalogResponse& catalog) {
    std::vector<ExistingObject> objects;
    for (const api::SqlSource& source : catalog.sources) {
        if (is_processing_log(source, catalog)) continue;
        objects.push_back({source.statement, fmt::format("DROP {} {};", source.table ? "TABLE" : "STREAM",
                                                         api::quote_sql_name(source.name))});
        objects.back().outline.name = source.name;
    }

    objects = in_dependency_order(objects);

    for (const api::SqlQuery& query : catalog.queries) {
        if (api::sql_statement_kind(query.statement) == api::SqlStatementKind::insert_query) {
            objects.push_back({query.statement, fmt::format("TERMINATE {};", api::quote_sql_name(query.id)),
                               query.properties});
        } else if (!query.sinks.empty()) {
            const auto sink = std::ranges::find(objects, query.sinks.front(),
                                                [](const ExistingObject& it) { return it.outline.name; });
            if (sink != objects.end()) sink->properties = query.properties;
        }
    }

    return objects;
}

/// What a server returns for a secret.
bool is_hidden_property(std::string_view value) {
    return value.find("[hidden]") != value.npos;
}

/// The offset reset is not compared, because it only matters when a query starts.
std::vector<api::FieldChange> changed_properties(const ExistingObject& existing,
                                                 const api::SqlProperties& declared) {
    constexpr std::string_view optional_prefix = "ksql.streams.";

    std::vector<api::FieldChange> fields;
    if (existing.properties.empty()) return fields; // It has no query.

    for (const auto& [name, value] : declared) {
        if (name.ends_with(api::sql_offset_reset)) continue;

        const auto old = existing.properties.find(
            name.substr(name.starts_with(optional_prefix) ? optional_prefix.size() : 0));
        if (old == existing.properties.end())
            fields.push_back({name, std::nullopt, value});
        else if (old->second != value && !is_hidden_property(old->second))
            fields.push_back({name, old->second, value});
    }

    return fields;
}

/// A setting lasts until the end of the document, so each is reset after the statement.
std::string statement_with_properties(const ExistingObject& object) {
    std::string before, after;
    for (const auto& [name, value] : object.properties) {
        const bool is_reset = name == api::sql_offset_reset;
        if ((is_reset && value == "earliest") || is_hidden_property(value)) continue;

        const std::string key = api::quote_sql_string(name);
        before += fmt::format("SET {} = {}; ", key, api::quote_sql_string(value));
        after += is_reset ? fmt::format(" SET {} = 'earliest';", key) : fmt::format(" UNSET {};", key);
    }

    if (after.empty()) return object.statement;
    return before + object.statement + (object.statement.ends_with(';') ? "" : "\n;") + after;
}

/// Returns the statement's properties that select a schema by ID, such as "VALUE_SCHEMA_ID = 7".
std::vector<std::string> schema_id_properties(const api::SqlOutline& outline) {
    const auto tokens = api::sql_tokens(outline.canonical);
    std::vector<std::string> properties;
    for (std::size_t i = 0; i + 2 < tokens.size() && !tokens[i].is("SELECT"); ++i) {
        const std::string name = tokens[i].value();
        if ((name == "KEY_SCHEMA_ID" || name == "VALUE_SCHEMA_ID") && tokens[i + 1].is("="))
            properties.push_back(name + " = " + tokens[i + 2].value());
    }
    return properties;
}

/// Distinguishes a dump's statement from one whose IDs the user has chosen for the target's registry.
constexpr std::string_view unchecked_ids_comment = "/* unchecked schema IDs */";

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
        // It comes first, because any other entry of a topic would make its skipped rows look new.
        if (!skipped_.log_entries.empty()) steps_.insert(steps_.begin(), std::move(skipped_));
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

        for (auto it = existing_.rbegin(); it != existing_.rend(); ++it) {
            if (it->is_declared ||
                (it->outline.kind != OutlineKind::insert_query && needed.contains(it->outline.name))) {
                need(it->outline);
            } else {
                steps_.push_back({{prune ? StepAction::remove : StepAction::keep, api::ResourceType::sql,
                                   it->outline.label()},
                                  {it->removal}});
            }
        }
    }

    api::ResourceChange& add(StepAction action, const api::SqlDeclaration& declaration) {
        api::ResourceChange change{action, api::ResourceType::sql, declaration.outline.label()};
        change.fields.push_back({"statement", std::nullopt, declaration.outline.canonical});

        const auto ids = schema_id_properties(declaration.outline);
        if (!ids.empty() && declaration.command.statement.find(unchecked_ids_comment) != std::string::npos) {
            change.action = StepAction::impossible;
            change.note = declaration.located(
                {.message = fmt::format("{} comes from a dump, and can select another schema in this "
                                        "registry. Register the schema, set its ID here, and remove {}.",
                                        fmt::join(ids, ", "), unchecked_ids_comment)});
        }

        steps_.push_back({std::move(change), declaration.command, declaration});
        return steps_.back().change;
    }

    /// Equal statements are numbered, so that a document can repeat a row.
    api::ApplyLogEntry log_entry_of(const api::SqlOutline& outline) {
        const std::string topic = outline.kind == OutlineKind::row ? topics_[outline.name] : "";
        const std::string hash = iam::sha256_hex(outline.canonical).substr(0, 32);
        const std::string key = fmt::format("{}-{}", hash, ++occurrences_[hash]);
        const auto entries = state_.log.entries.find(topic);
        if (entries != state_.log.entries.end() && entries->second.contains(key))
            return entries->second.at(key);
        return {topic, key};
    }

    /// True for an interrupted row whose topic has grown since. Also true for the first n rows of a topic
    /// that has n records and no entries: it may be a copy, or have been filled by a version without the log.
    bool may_be_written(const api::ApplyLogEntry& row) {
        if (!state_.log.entries.contains(row.topic)) return unmatched_records_[row.topic]-- > 0;
        return row.state == LogState::abandoned && row.records != unmatched_records_[row.topic];
    }

    void skip_row(const api::SqlOutline& outline, api::ApplyLogEntry entry) {
        if (skipped_.log_entries.empty()) {
            skipped_.change.fields.push_back(
                {"reason", std::nullopt,
                 "These rows are not inserted, because their topics may already have them. Insert any that "
                 "is missing with 'ripariumctl sql'."});
        }
        skipped_.change.fields.push_back(
            {fmt::format("row {}", skipped_.change.fields.size()), std::nullopt, outline.canonical});

        entry.state = LogState::done;
        skipped_.log_entries.push_back(std::move(entry));
    }

    void add_if_missing(const api::SqlDeclaration& declaration) {
        const api::SqlOutline& outline = declaration.outline;
        if (outline.kind == OutlineKind::type && state_.types.contains(outline.name)) return;

        api::ApplyLogEntry entry = log_entry_of(outline);
        ++entry.version;
        if (outline.kind == OutlineKind::row && entry.state == LogState::done) return;
        if (outline.kind == OutlineKind::row && may_be_written(entry)) return skip_row(outline, entry);

        api::ResourceChange& change = add(StepAction::create, declaration);
        if (!outline.inputs.empty()) {
            for (const auto& [name, value] : declaration.command.properties)
                change.fields.push_back({name, std::nullopt, value});
        }

        if (outline.kind != OutlineKind::row && outline.kind != OutlineKind::insert_query) return;
        if (std::exchange(entry.state, LogState::started) == LogState::started) {
            change.action = StepAction::impossible;
            change.note = declaration.located(
                {.message = "Another apply has started this statement. Apply again when it has finished, or "
                            "in three minutes if it was interrupted."});
        }

        steps_.back().log_entries.push_back(std::move(entry));
    }

    void add_if_changed(const api::SqlDeclaration& declaration, const ExistingObject& existing) {
        const api::SqlOutline& outline = declaration.outline;
        const auto properties = changed_properties(existing, declaration.command.properties);
        const bool same_text = outline.canonical == existing.outline.canonical;
        if (state_.catalog.rewrites_statements || (same_text && properties.empty())) return;

        api::ResourceChange& change =
            add(outline.or_replace ? StepAction::update : StepAction::impossible, declaration);
        change.fields[0].before = existing.outline.canonical;
        change.fields.insert(change.fields.end(), properties.begin(), properties.end());

        if (outline.or_replace) return;
        change.note = declaration.located(
            {.message = fmt::format("{} exists with another {}. {} it first with: {}", change.name,
                                    same_text ? properties[0].field : "statement",
                                    outline.kind == OutlineKind::source ? "Write CREATE OR REPLACE, or remove"
                                                                        : "Remove",
                                    existing.removal)});
    }

    const ServerState& state_;
    const Declarations& declared_;
    std::vector<ExistingObject> existing_;
    std::map<std::string, std::string> topics_;
    std::vector<const ExistingObject*> matches_; ///< For each declaration, or null.
    std::map<std::string, std::int64_t> unmatched_records_ = state_.log.record_counts;
    std::map<std::string, int> occurrences_;
    ScriptStep skipped_{{StepAction::update, api::ResourceType::sql, "Skipped INSERT VALUES"}, {}};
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

    for (ExistingObject& object : existing_objects(state.catalog)) {
        // The comment follows the first word, so that splitting the script keeps it in the statement.
        if (!schema_id_properties(object.outline).empty() &&
            object.statement.find(unchecked_ids_comment) == std::string::npos) {
            object.statement.insert(api::sql_tokens_without_comments(object.statement).front().end(),
                                    fmt::format(" {}", unchecked_ids_comment));
        }
        scripts.push_back({statement_with_properties(object)});
    }

    return scripts;
}

} // namespace sql
