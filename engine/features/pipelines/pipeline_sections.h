#pragma once
// The sections "functions", "mappings" and "firehose" of a cluster document. Any thread.

#include "api/documents/pipeline_specs.h"
#include "api/documents/resource_diff.h"
#include "session/local/document/resource_sections.h"

namespace pipelines {

local::ResourceSection document_section(const api::PipelineSection& section);
api::ResourceTable compared_fields(const std::vector<api::PipelineSpec>& pipelines);

} // namespace pipelines
