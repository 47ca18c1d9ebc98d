#pragma once
// Feature is everything that one folder of features/ adds to the engine. Each member is optional.
// Source: decision 0121.

#include "api/documents/resource_diff.h"
#include "api/rows/feature_settings.h"
#include "session/contexts/service_check.h"
#include "session/external/extension.h"
#include "session/ipc/message_types.h"
#include "session/local/document/resource_sections.h"
#include "session/local/extension.h"

namespace features {

struct Feature {
    /// Its commands, responses and row, so that they reach a cluster in another process.
    std::optional<ipc::MessageTypes> messages{};
    std::optional<local::Extension> local{};
    std::optional<external::Extension> external{};
    std::optional<contexts::ServiceCheck> context_check{};
    /// Cluster documents read, validate, write and merge them.
    std::vector<api::FeatureSetting> cluster_settings{};
    std::vector<local::ResourceSection> document_sections{};
    std::vector<api::ComparedResource> compared_resources{};
};

} // namespace features
