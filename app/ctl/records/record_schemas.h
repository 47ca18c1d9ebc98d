#pragma once
// Fetches the schemas that `consume` and `produce` use from the selected cluster's registry. One thread.

#include "analysis/topic_sample.h"
#include "app/ctl/cluster_selection.h"
#include "kafka/client/scan/schema_resolver.h"
#include "serde/files/import_encoder.h"
#include "serde/templates/record_template.h"

namespace ctl {

/// The resolver connects at its first lookup, and each lookup blocks. `call` must outlive it.
std::shared_ptr<client::SchemaResolver> make_schema_resolver(const Invocation& call,
                                                             const std::string& topic);
std::shared_ptr<client::SchemaResolver> make_schema_resolver(ClusterSelection cluster,
                                                             const std::string& topic);

/// Reads --PART-subject, --PART-version and --PART-message, where `part` is "key" or "value".
void read_subject_options(const Invocation& call, const std::string& part, serde::TemplatePart& into);

struct RecordParts {
    bool has_keys = true, has_values = true;
};

/// Encodes with the subjects that the options name. Other parts get the topic's subjects, unless --raw is
/// given or the sampled records have no schema. `call` must outlive the result.
serde::ImportEncoder make_import_encoder(const Invocation& call, const std::string& topic,
                                         const api::TopicSample& sample, RecordParts parts);

} // namespace ctl
