#include "support/scripted_schemas.h"

#include "serde/schema/compatibility.h"

namespace support {

api::SchemaVersion& ScriptedSchemas::add(const std::string& subject, serde::SchemaDefinition definition) {
    auto& versions = subjects[subject];
    versions.push_back({.subject = subject,
                        .version = versions.empty() ? 1 : versions.back().version + 1,
                        .id = ++last_id_,
                        .definition = std::move(definition)});
    ++revision;
    return versions.back();
}

void ScriptedSchemas::add_samples() {
    using enum serde::SchemaType;
    add("shop.Money", {avro, R"({"type":"record","name":"Money","namespace":"shop","fields":[)"
                             R"({"name":"cents","type":"long"},{"name":"currency","type":"string"}]})"});

    const std::string order = R"({"type":"record","name":"Order","namespace":"shop","fields":[)"
                              R"({"name":"order","type":"string"},)";
    add("orders-value", {avro, order + R"({"name":"quantity","type":"int"}]})"});
    add("orders-value", {avro,
                         order + R"({"name":"quantity","type":"long"},)"
                                 R"({"name":"total","type":["null","shop.Money"],"default":null}]})",
                         {{"shop.Money", "shop.Money", 1}}});

    add("payments-value", {protobuf, "syntax = \"proto3\";\npackage shop;\n\n// One card payment.\n"
                                     "message Payment {\n  string order = 1;\n  int64 cents = 2;\n}\n"});
    add("clicks-value",
        {json, R"({"title":"Click","type":"object","properties":{"url":{"type":"string"}}})"});
    add("legacy-value", {avro, R"("string")"}).deleted = true;
}

const api::SchemaVersion* ScriptedSchemas::find(const api::GetSchema& query) const {
    const auto matches = [&](const api::SchemaVersion& it) {
        if (query.id) return *query.id == serde::SchemaId(it.id) || *query.id == serde::SchemaId(it.guid);
        return it.subject == query.subject &&
               (query.version == serde::latest_version ? !it.deleted : it.version == query.version);
    };

    const api::SchemaVersion* found = nullptr;
    for (const auto& [name, versions] : subjects) {
        for (const api::SchemaVersion& it : versions)
            if (matches(it)) found = &it;
    }
    return found;
}

serde::SchemaSource ScriptedSchemas::source_of(const serde::SchemaDefinition& definition) const {
    serde::SchemaSource source{definition.type, definition.text, {}};
    for (auto pending = definition.references; !pending.empty();) {
        const serde::SchemaReference next = pending.back();
        pending.pop_back();

        const api::SchemaVersion* it = find({{}, next.subject, next.version});
        if (it && source.dependencies.emplace(next.name, it->definition.text).second)
            pending.insert(pending.end(), it->definition.references.begin(), it->definition.references.end());
    }

    return source;
}

api::SubjectsResponse ScriptedSchemas::list(bool include_deleted) const {
    api::SubjectsResponse response;
    for (const auto& [name, versions] : subjects) {
        const api::SchemaVersion* latest = &versions.back();
        for (const api::SchemaVersion& it : versions)
            if (!it.deleted) latest = &it;

        if (include_deleted || !latest->deleted) {
            response.subjects.push_back(
                {name, latest->definition.type, latest->version, latest->id, latest->deleted});
        }
    }

    return response;
}

api::ReferrersResponse ScriptedSchemas::referrers(const api::SubjectVersion& target) const {
    api::ReferrersResponse response;
    for (const auto& [name, versions] : subjects) {
        for (const api::SchemaVersion& it : versions) {
            for (const serde::SchemaReference& reference : it.definition.references) {
                if (!it.deleted && reference.subject == target.subject && reference.version == target.version)
                    response.referrers.push_back({name, it.version});
            }
        }
    }
    return response;
}

api::SchemaCheckResponse ScriptedSchemas::check(const std::string& subject,
                                                const serde::SchemaDefinition& definition) {
    const auto proposed = serde::parse_schema(source_of(definition));
    if (!proposed) return {proposed.error(), {}};

    const api::SchemaVersion* latest = find({.subject = subject});
    if (!latest) return {};
    const auto earlier = serde::parse_schema(source_of(latest->definition));
    if (!earlier) return {earlier.error(), {}};

    const auto global = settings[""].compatibility.value_or(serde::CompatibilityLevel::backward);
    return {{},
            serde::check_compatibility(settings[subject].compatibility.value_or(global), **proposed,
                                       **earlier, latest->version)};
}

api::ResponseBody ScriptedSchemas::write(const api::Command& command) {
    if (const auto* request = command.get_if<api::RegisterSchema>()) {
        const api::SchemaVersion& added = add(request->subject, request->definition);
        return api::RegisteredSchemaResponse{added.version, added.id, added.guid};
    }

    if (const auto* request = command.get_if<api::DeleteSchema>()) {
        auto& versions = subjects[request->subject];
        const auto matches = [&](const auto& it) {
            return request->version.value_or(it.version) == it.version;
        };

        for (api::SchemaVersion& it : versions) it.deleted = it.deleted || matches(it);
        if (request->permanent) std::erase_if(versions, matches);
        if (versions.empty()) subjects.erase(request->subject);
    }

    if (const auto* request = command.get_if<api::SetSchemaCompatibility>())
        settings[request->subject].compatibility = request->level;
    if (const auto* request = command.get_if<api::SetSchemaMode>())
        settings[request->subject].mode = request->mode;

    ++revision;
    return api::Done{};
}

api::ResponseBody ScriptedSchemas::run(const api::Command& command) {
    const api::Failed missing{kafka::ErrorCode::resource_not_found, "The schema does not exist."};

    if (const auto* query = command.get_if<api::ListSubjects>()) return list(query->include_deleted);
    if (const auto* query = command.get_if<api::ListSchemaReferrers>()) return referrers(query->target);
    if (const auto* query = command.get_if<api::CheckSchema>())
        return check(query->subject, query->definition);
    if (const auto* query = command.get_if<api::DescribeSchemaSettings>()) {
        return api::SchemaSettingsResponse{settings[""], query->subject.empty() ? api::SchemaSettings()
                                                                                : settings[query->subject]};
    }

    if (const auto* query = command.get_if<api::DescribeSubject>()) {
        if (!subjects.contains(query->subject)) return missing;
        return api::SubjectResponse{subjects[query->subject]};
    }
    if (const auto* query = command.get_if<api::GetSchema>()) {
        const api::SchemaVersion* found = find(*query);
        if (!found) return missing;
        return api::SchemaResponse{*found, source_of(found->definition)};
    }

    return write(command);
}

} // namespace support
