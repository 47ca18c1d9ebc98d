#include "session/sql_client/sql_resource_service.h"

#include "api/commands/group_commands.h"
#include "api/commands/metadata_commands.h"
#include "session/sql_client/script_plan.h"

namespace sql_client {
namespace {

/// REQUIRES: `body` is Failed.
base::Error error_in(const api::ResponseBody& body) {
    return {body.get<api::Failed>().code, body.get<api::Failed>().detail};
}

base::Result<> check_script_step(const ScriptStep& step, const api::ResponseBody& body) {
    const auto* result = body.get_if<api::SqlResultResponse>();
    if (result && !result->error) return {};
    const api::SqlError error = result ? *result->error : api::SqlError{.message = error_in(body).detail};
    return base::Error(result ? kafka::ErrorCode::invalid_request : error_in(body).code,
                       step.declaration ? step.declaration->located(error)
                                        : "Cannot prune " + step.change.name + ": " + error.message);
}

} // namespace

struct SqlResourceService::Planning {
    void finish() const {
        Plan result;
        for (const auto& [source, topic] : topics) result.retained_topics.push_back(topic);
        if (has_section)
            for (const ScriptStep& step : plan_scripts(state, declared, prune))
                result.steps.push_back({step.change, step.command, std::bind_front(check_script_step, step)});
        callback(std::move(result));
    }

    Declarations declared;
    bool has_section, prune;
    PlanCallback callback;
    ServerState state{};
    std::map<std::string, std::string> topics{}; ///< By stream or table.
};

void SqlResourceService::read_state(const std::function<void(const base::Result<ServerState>&)>& callback) {
    send(api::DescribeSqlCatalog{}, [=, this](const api::ResponseBody& catalog) {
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
    read_state([this, planning](const base::Result<ServerState>& state) {
        if (!state && planning->declared.empty() &&
            state.error().code == kafka::ErrorCode::unsupported_version)
            return planning->finish();
        if (!state) return planning->callback(state.error());
        planning->state = *state;
        planning->topics = topics_by_source(state->catalog, planning->declared);
        count_records(planning);
    });
}

void SqlResourceService::count_records(const std::shared_ptr<Planning>& planning) {
    std::set<std::string> targets;
    for (const api::SqlDeclaration& it : planning->declared)
        if (it.outline.kind == api::SqlOutline::Kind::row && planning->topics.contains(it.outline.name))
            targets.insert(planning->topics.at(it.outline.name));
    if (targets.empty()) return planning->finish();
    send(api::DescribeTopics{}, [=, this](const api::ResponseBody& listing) {
        if (listing.is<api::Failed>()) return planning->callback(error_in(listing));
        api::FindOffsets ends{.timestamp_ms = -1}; // In ListOffsets, -1 asks for the end.
        for (const api::TopicMetadata& topic : listing.get<api::TopicsResponse>().topics)
            for (const api::PartitionMetadata& partition : topic.partitions)
                if (targets.contains(topic.name)) ends.places.push_back({topic.name, partition.index});
        send(ends, [planning](const api::ResponseBody& offsets) {
            if (offsets.is<api::Failed>()) return planning->callback(error_in(offsets));
            for (const api::GroupOffset& end : offsets.get<api::OffsetsResponse>().offsets)
                planning->state.record_counts[end.topic] += std::min<std::int64_t>(end.offset, INT32_MAX);
            planning->finish();
        });
    });
}

void SqlResourceService::add_to_dump(api::ResourcesResponse dump,
                                     const router::Responder::Callback& callback) {
    read_state([callback, extended = std::move(dump)](const base::Result<ServerState>& state) {
        api::ResourcesResponse result = extended;
        if (state)
            result.resources.sql = scripts_of(*state);
        else if (state.error().code != kafka::ErrorCode::unsupported_version)
            result.warnings.push_back("The SQL statements were left out. " + state.error().detail);
        callback(std::move(result));
    });
}

} // namespace sql_client
