#pragma once
// A schema registry in memory that responds to the schema commands of a ScriptedSession. It checks schemas
// with the real parsers. Used on the test's thread.

#include "api/commands/schema_commands.h"

namespace support {

class ScriptedSchemas {
public:
    /// REQUIRES: the command is one of api::SchemaCommands.
    api::ResponseBody run(const api::Command& command);

    /// Adds the next version of a subject without any check. IDs count from 1.
    api::SchemaVersion& add(const std::string& subject, serde::SchemaDefinition definition);
    /// Adds shop.Money (Avro, ID 1), orders-value (Avro, IDs 2 and 3; the second references shop.Money),
    /// payments-value (Protobuf), clicks-value (JSON Schema) and the soft-deleted legacy-value.
    void add_samples();

    std::map<std::string, std::vector<api::SchemaVersion>> subjects;
    /// By subject; "" has the global settings.
    std::map<std::string, api::SchemaSettings> settings{
        {"", {serde::CompatibilityLevel::backward, serde::RegistryMode::read_write}}};
    std::int64_t revision = 0;

private:
    const api::SchemaVersion* find(const api::GetSchema& query) const;
    serde::SchemaSource source_of(const serde::SchemaDefinition& definition) const;
    api::SubjectsResponse list(bool include_deleted) const;
    api::ReferrersResponse referrers(const api::SubjectVersion& target) const;
    api::SchemaCheckResponse check(const std::string& subject, const serde::SchemaDefinition& definition);
    api::ResponseBody write(const api::Command& command);

    std::int32_t last_id_ = 0;
};

} // namespace support
