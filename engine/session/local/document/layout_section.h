#pragma once
// The keys of a cluster document that declare a local cluster's layout. Pure; any thread.

#include "api/rows/layout.h"
#include "serde/document/document_field.h"

namespace local {

using serde::DocumentField;
using serde::DocumentNode;

/// The top-level keys of the layout.
DocumentField::Words layout_keys();
/// Returns nothing if the document has neither `azs` nor a `preset`.
std::optional<api::ClusterLayout> read_layout_section(const DocumentField& root);
void write_layout_section(const api::ClusterLayout& layout, DocumentNode& root);

/// Applies the default of a document that does not name `listeners.plaintext`: any other listener closes it.
void apply_plaintext_default(api::ListenerPlan& plan);

} // namespace local
