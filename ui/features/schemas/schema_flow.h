#pragma once
// The topics' schemas in the data flow graph. UI thread.

#include "ui/features/dataflow/flow_sources.h"

namespace ui {

FlowContributor* makeSchemaFlow(FlowSources& sources);

} // namespace ui
