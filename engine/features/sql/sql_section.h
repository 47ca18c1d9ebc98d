#pragma once
// The section "sql" of a cluster document. Any thread.

#include "api/documents/resource_diff.h"
#include "session/local/document/resource_sections.h"

namespace sql {

local::ResourceSection document_section();
api::ResourceTable compared_fields(const std::vector<api::SqlScriptSpec>& scripts);

} // namespace sql
