#pragma once
// The sections of a cluster document that declare resources: topics, users, acls, quotas and schemas. To add
// one, add a row to the table in resource_sections.cpp, and describe it in resources/cluster.schema.json.
// Pure; any thread.

#include "api/commands/resource_commands.h"
#include "session/local/document/document_field.h"

namespace local {

/// The top-level keys of these sections.
DocumentField::Words resource_section_keys();
/// Seeds are returned as written, and passwords are unset.
api::ClusterResources read_resource_sections(const DocumentField& root);
/// Appends the lists that are set.
void write_resource_sections(const api::ClusterResources& resources, DocumentNode& root);

} // namespace local
